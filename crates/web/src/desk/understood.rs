//! What was understood from the text of a need for a bed, as chips that correct it. Their buttons
//! submit the [editor's](super::editor) form.

use super::editor;
use super::need::{self, CaseWithNeed, PatientFacts};
use crate::components::near;
use crate::components::pathway::{capability_names, onset_label};
use crate::components::patients::reason_start;
use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Icon, NextStep};
use api::v1::{self, AgeClass, BedArea, Sex, Triage};
use i18n::{Message, t};
use input::values::need::ParsedNeed;
use maud::{Html, Output, ToHtml, html};
use output::tables::{diversion, labels, pathways};

const AGE_CLASSES: [(AgeClass, Message); 4] = [
    (AgeClass::Newborn, t!("web-decision-newborn")),
    (AgeClass::Child, t!("web-decision-child")),
    (AgeClass::Adolescent, t!("web-decision-adolescent")),
    (AgeClass::Adult, t!("web-decision-adult")),
];

const AREAS: [BedArea; 6] = [
    BedArea::Emergency,
    BedArea::Intensive,
    BedArea::Intermediate,
    BedArea::General,
    BedArea::Labour,
    BedArea::Burns,
];

/// Returns the hidden fields of a form that corrects the need and searches again.
pub fn form_fields(context: &RequestContext<'_>) -> Fields {
    context.fields.only(&["case", "near"]).with("search", 1)
}

/// Asks for the age class. No answer has the focus, so Enter alone decides nothing.
pub fn age_question(context: &RequestContext<'_>, text: &str) -> Html {
    let answers = html! { div.chips { @for (class, label) in AGE_CLASSES {
        (Button::submit(context.translate(label)).large().value("age_class", class as i32))
    } } };
    let question = NextStep {
        turn: "",
        title: t!(context, "web-decision-age-question"),
        detail: html! { (t!(context, "web-decision-age-hint")) },
        action: answers,
    };

    let form = ui::form("case", form_fields(context).with("need", text), question);
    html! { div id="age-question" { (form) } }
}

/// The chips of one need.
pub struct Understood<'a> {
    pub context: &'a RequestContext<'a>,
    pub request: &'a CaseWithNeed,
    /// What the text means, completed from the patient's record.
    pub typed: &'a ParsedNeed,
    pub known: &'a PatientFacts,
    pub zone: &'a str,
}

impl Understood<'_> {
    fn chip(&self, value: impl ToHtml, corrections: &Html) -> Html {
        ui::correctable(value, t!(self.context, "web-decision-correct"), corrections)
    }

    fn editor_url(&self, field: &str) -> String {
        need::query(self.context).with("edit", field).to_url("case")
    }

    fn triage(&self) -> Html {
        let context = self.context;
        let levels = [Triage::Red, Triage::Orange, Triage::Yellow, Triage::Green, Triage::Blue];
        let others = levels.into_iter().map(i32::from).filter(|it| *it != self.typed.triage);
        let corrections = html! { @for level in others {
            (Button::submit(ui::triage(context, level)).value("triage", level))
        } };

        self.chip(ui::triage(context, self.typed.triage), &corrections)
    }

    fn pathway(&self) -> Html {
        let name = |pathway| self.context.cell_title(pathways::pathway(pathway));
        let all = self.known.rules().iter().map(|rule| rule.pathway).chain([0]);
        let corrections = html! { @for pathway in all.filter(|it| *it != self.typed.pathway) {
            (Button::submit(name(pathway)).value("pathway", pathway))
        } };

        html! { @if !ui::is_empty(&corrections) {
            (self.chip(name(self.typed.pathway), &corrections))
        } }
    }

    fn sex(&self) -> Html {
        let context = self.context;
        let sex = self.typed.summary.sex();
        let name = |sex| match sex {
            Sex::Female => t!(context, "web-decision-female"),
            Sex::Male => t!(context, "web-decision-male"),
            Sex::Unspecified => t!(context, "web-decision-sex-unknown"),
        };
        let pregnancy = |label| Button::submit(label).value("toggle", "pregnant");
        let pregnant = t!(context, "web-decision-pregnant");
        let corrections = html! {
            @for other in [Sex::Female, Sex::Male].into_iter().filter(|it| *it != sex) {
                (Button::submit(name(other)).value("sex", other as i32))
            }
            @if sex != Sex::Male && !self.typed.is_pregnant { (pregnancy(pregnant)) }
        };

        html! {
            (self.chip(name(sex), &corrections))
            @if self.typed.is_pregnant {
                @let correction = pregnancy(t!(context, "web-decision-not-pregnant"));
                (self.chip(pregnant, &correction.to_html()))
            }
        }
    }

    fn age(&self) -> Html {
        let context = self.context;
        let age_years = self.typed.summary.age_years;
        let class = AGE_CLASSES.into_iter().find(|(class, _)| *class == self.typed.age_class);
        let value = match (class, age_years) {
            (Some((AgeClass::Newborn, label)), _) | (Some((_, label)), None) => {
                context.translate(label).to_owned()
            }
            (_, Some(_)) => {
                context.age_and_sex(&v1::CaseSummary { age_years, ..Default::default() })
            }
            (None, None) => t!(context, "web-decision-age-unknown").to_owned(),
        };
        let corrections = html! {
            @for (class, label) in AGE_CLASSES {
                (Button::submit(context.translate(label)).value("age_class", class as i32))
            }
            a href="#need" { (t!(context, "web-decision-type-age")) }
        };

        self.chip(value, &corrections)
    }

    fn onset(&self, rule: &v1::PathwayRule) -> Button {
        let context = self.context;
        let onset = self.request.need.onset_time;
        let time = ui::optional(onset.map(|time| context.format_short_time(time, self.zone)));

        link_chip(onset_label(context, rule), time, self.editor_url("onset"))
    }

    fn care(&self) -> Html {
        let context = self.context;
        let bed = self.typed.bed;
        let change = |name: &str, is_needed: bool| {
            if is_needed {
                Button::submit(t!(context, "web-decision-remove", name))
            } else {
                Button::submit(t!(context, "web-decision-add", name))
            }
        };
        let corrections = html! {
            @for area in AREAS.into_iter().map(i32::from).filter(|it| *it != bed.area) {
                (Button::submit(context.cell_title(labels::area(area))).value("area", area))
            }
            hr;
            @let ventilator = t!(context, "web-desk-ventilator").to_lowercase();
            (change(&ventilator, bed.ventilator).value("toggle", "ventilator"))
            @let isolation = t!(context, "web-desk-isolation").to_lowercase();
            (change(&isolation, bed.isolation).value("toggle", "isolation"))
            @for code in &self.typed.capabilities {
                @let name = context.cell_text(diversion::capability(code));
                (change(&name, true).value("capability", code))
            }
            a href=(self.editor_url("need")) { (t!(context, "web-decision-edit-more")) }
        };

        let value = html! {
            span.soft { (t!(context, "web-decision-needs")) } " "
            (context.need_label(Some(&self.request.need)))
        };
        self.chip(value, &corrections)
    }
}

impl ToHtml for Understood<'_> {
    fn append_html_to(&self, output: &mut Output) {
        let Self { context, request, typed, .. } = *self;
        let title = t!(context, "web-decision-understood");
        let preferred = capability_names(context, &request.need.preferred_capabilities);
        let reason = reason_start(&typed.summary.reason);

        output.push(html! { div.chips.understood id="understood" role="group" aria-label=(title) {
            span.soft aria-hidden="true" { (title) } " "
            (self.triage())
            (self.pathway())
            (self.sex())
            (self.age())
            @if let Some(rule) = &request.rule { (self.onset(rule)) }
            (self.care())
            @if !preferred.is_empty() {
                (link_chip(t!(context, "web-decision-preferably"), preferred, "#need"))
            }
            @if let Some(name) = near::name(context) {
                (link_chip(t!(context, "web-decision-from"), name, self.editor_url("need")))
            }
            @if !reason.is_empty() {
                a.btn.kept href="#need" {
                    span.soft { (t!(context, "web-desk-reason")) } " «" (reason) "»" (Icon::Pen)
                }
            }
            (editor::corrections(context, typed))
        } });
    }
}

/// Returns a chip whose value is corrected elsewhere.
fn link_chip(label: &str, value: impl ToHtml, url: impl Into<String>) -> Button {
    Button::link(html! { span.soft { (label) } " " (value) (Icon::Pen) }, url)
}
