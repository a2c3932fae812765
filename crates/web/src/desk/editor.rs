//! The form for a patient's need, and its summary. One form holds everything that the clerk types,
//! so no button can leave a typed value behind.

use super::need::{self, PatientFacts};
use super::{case, onset, pathways, referral};
use crate::components::patients::reason_start;
use crate::components::{layout, near, pathway};
use crate::referrals::ward_fit;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::Flag;
use crate::ui::{self, Button, Field, Icon, Notice, Tag};
use api::v1::{AgeClass, AgeGroup, BedArea, Triage};
use i18n::t;
use input::values::need::ParsedNeed;
use ledger::model::Capability;
use maud::{Html, ToHtml, html};
use output::tables::{self, diversion, labels};
use serde::Deserialize;

/// The pressed button, and the time from which a pathway's limit runs.
#[derive(Deserialize)]
struct NeedForm {
    area: Option<i32>,
    triage: Option<i32>,
    pathway: Option<i32>,
    age_class: Option<i32>,
    sex: Option<i32>,
    capability: Option<String>,
    toggle: Option<String>,
    /// Whether the form corrects a search, so that every button leads to the results.
    search: Flag,
    onset: Option<String>,
    was_onset: Option<String>,
    onset_pathway: Option<i32>,
}

impl NeedForm {
    /// Changes the need according to the pressed button. Returns `None` if none was pressed, or if
    /// regenerating the need's text would drop a word that is still unclear.
    fn apply_button(&self, mut typed: ParsedNeed) -> Option<ParsedNeed> {
        if let Some(area) = self.area {
            typed.set_area(area.try_into().ok()?);
        } else if let Some(level) = self.triage {
            typed.set_triage(level.try_into().ok()?);
        } else if let Some(pathway) = self.pathway {
            pathways::toggle(&mut typed, pathway.try_into().ok()?);
        } else if let Some(class) = self.age_class {
            typed.set_age_class(class.try_into().ok()?);
        } else if let Some(sex) = self.sex {
            typed.set_sex(sex.try_into().ok()?);
        } else if let Some(code) = &self.capability {
            let code = Capability::parse(code)?.to_string();
            if typed.capabilities.contains(&code) {
                typed.capabilities.retain(|other| *other != code);
            } else {
                typed.capabilities.push(code);
            }
        } else {
            let is_child = typed.age_group() == AgeGroup::Paediatric;
            match self.toggle.as_deref()? {
                "ventilator" => typed.bed.ventilator ^= true,
                "isolation" => typed.bed.isolation ^= true,
                "pregnant" => typed.is_pregnant ^= true,
                "child" if is_child => typed.set_age_class(AgeClass::Unspecified),
                "child" => typed.set_age_class(AgeClass::Child),
                _ => return None,
            }
        }
        typed.triage_error().is_none().then_some(typed)
    }
}

/// Saves the form, and shows the results unless the clerk has more to choose.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let Some(mut case) = Case::from_request(context) else {
        return Box::pin(case::page(context)).await;
    };
    let form = context.form::<NeedForm>()?;
    let text = context.fields.text("need");
    let near = context.fields.text("near");
    let earlier = case.typed_text(case.0.text("need"));

    let typed = ParsedNeed::parse(text).ok();
    let lacks_triage = typed.as_ref().is_none_or(|typed| typed.triage == 0);
    let before = earlier.as_ref().and_then(|it| ParsedNeed::parse(it).ok());
    let mut reopened = None;
    if let (Some(typed), Some(before)) = (&typed, before) {
        reopened = Box::pin(without_outdated_refusal(context, typed, before)).await?;
    }
    let changed = reopened.clone().or(typed).and_then(|it| form.apply_button(it)).or(reopened);
    let text = changed.map_or_else(|| text.to_owned(), |typed| typed.to_text(context.language));

    let mut corrected = None;
    if let Some(pathway) = form.onset_pathway.filter(|_| form.onset != form.was_onset) {
        match Box::pin(onset::set(context, &mut case, pathway, form.onset.as_deref())).await {
            Ok(referral) => corrected = referral.filter(|_| earlier.as_ref() == Some(&text)),
            Err(failure) => {
                return Box::pin(case::show(context, case, text, Some((pathway, failure)))).await;
            }
        }
    } else {
        case = Box::pin(onset::with_typed(context, case, &text, earlier.as_deref())).await?;
    }

    let url = need::save(context, &case.with_start(near), &text);
    let has_more =
        form.toggle.is_some() || form.capability.is_some() || (form.area.is_some() && lacks_triage);
    if has_more && !form.search.is_set() {
        return layout::redirect(&format!("{url}&edit=need"));
    }
    layout::redirect(&corrected.map_or(url, referral::url))
}

/// Returns a need without the refusal that it kept from `earlier`, if its reason now suggests a
/// pathway that the clerk was not asked about.
async fn without_outdated_refusal(
    context: &RequestContext<'_>,
    typed: &ParsedNeed,
    mut earlier: ParsedNeed,
) -> Result<Option<ParsedNeed>, PageError> {
    if !typed.declines_pathway || !earlier.declines_pathway || typed.triage_error().is_some() {
        return Ok(None);
    }

    let mut reopened = typed.clone();
    reopened.declines_pathway = false;
    earlier.declines_pathway = false;
    let declined = need::unanswered_pathways(context, &earlier).await?;
    let suggested = need::unanswered_pathways(context, &reopened).await?;
    Ok(suggested.iter().any(|it| !declined.contains(it)).then_some(reopened))
}

/// The form for a need.
pub struct Editor<'a> {
    pub case: &'a Case,
    pub text: &'a str,
    /// What `text` means, completed from the patient's record.
    pub typed: &'a ParsedNeed,
    pub known: &'a PatientFacts,
    /// The pathways that the clerk must choose from or decline.
    pub suggested: &'a [i32],
    pub error: Option<String>,
    pub onset: Option<Html>,
    pub has_focus: bool,
}

impl Editor<'_> {
    pub fn render(&self, context: &RequestContext<'_>) -> Html {
        let typed = self.typed;
        let rules = self.known.rules();
        let question = pathway::question(context, self.suggested);
        let search = Button::submit(t!(context, "web-desk-search")).icon(Icon::Find).main();
        let need = Field::text("need", t!(context, "web-desk-patient-need"))
            .hint(t!(context, "web-desk-example-icu-adult"))
            .value(self.text)
            .error(self.error.as_ref().filter(|_| question.is_none()))
            .autofocus(self.has_focus)
            .button(search);

        let codes = rules.iter().map(|rule| {
            let button = Button::submit(context.cell_text(tables::pathways::pathway(rule.pathway)));
            button.value("pathway", rule.pathway).selected(typed.pathway == rule.pathway).large()
        });
        let levels = [Triage::Red, Triage::Orange, Triage::Yellow, Triage::Green, Triage::Blue];
        let levels = levels.into_iter().map(i32::from).map(|level| {
            html! {
                button.tri.(labels::triage(level).to_csv_field()) name="triage" value=(level)
                    aria-pressed=(typed.triage == level) {
                    (context.cell_title(labels::triage(level)))
                }
            }
        });
        let capabilities = html! { div.chips {
            @for code in Capability::standard().map(|it| it.to_string()) {
                (Button::submit(context.cell_title(diversion::capability(&code)))
                    .selected(typed.capabilities.contains(&code)).value("capability", code))
            }
        } };
        let start = html! {
            (near::field(context, t!(context, "web-desk-start-here")))
            small { (t!(context, "web-desk-start-empty")) }
        };

        let content = html! { div.split {
            (ui::panel(html! {
                (need)
                (ui::optional(question))
                p.chips role="status" { (summary(context, typed)) }
                (button_group(t!(context, "pathway-choose"), codes))
                (ui::optional(self.onset.as_ref()))
                @if self.onset.is_some() && self.known.pathway() == Some(typed.pathway) {
                    (Notice::warning(t!(context, "pathway-onset-changes-referral")))
                }
                (bed_buttons(context, typed))
                (button_group(t!(context, "web-desk-triage"), levels))
            }))
            div.column {
                @if typed.bed.area != 0 {
                    (ui::disclosure("capabilities", t!(context, "diversion-require"),
                        !typed.capabilities.is_empty(), capabilities))
                }
                (ui::disclosure("start", t!(context, "web-desk-start-elsewhere"),
                    context.fields.has("near"), start))
            }
        } };
        ui::form("case", self.case.query(), content)
    }
}

fn button_group(legend: &str, buttons: impl ExactSizeIterator<Item = impl ToHtml>) -> Html {
    html! { @if buttons.len() > 0 {
        fieldset { legend { (legend) } div.chips { @for button in buttons { (button) } } }
    } }
}

/// Renders the common types of bed, and the requirements of the chosen one.
fn bed_buttons(context: &RequestContext<'_>, typed: &ParsedNeed) -> Html {
    let bed = typed.bed;
    let areas = [BedArea::Intensive, BedArea::Emergency, BedArea::General, BedArea::Labour];
    let areas = areas.into_iter().map(|area| {
        let button = match area {
            BedArea::Intensive => Button::submit(t!(context, "web-desk-icu")),
            BedArea::Labour => Button::submit(t!(context, "web-desk-labour")),
            _ => Button::submit(context.cell_title(labels::area(area.into()))),
        };
        button.value("area", area as i32).selected(bed.area() == area)
    });

    let toggle = |name, label, is_on| Button::submit(label).value("toggle", name).selected(is_on);
    let mut toggles = vec![
        toggle("ventilator", t!(context, "web-desk-ventilator"), bed.ventilator),
        toggle("isolation", t!(context, "web-desk-isolation"), bed.isolation),
    ];
    // A known age already determines the age group.
    if typed.summary.age_years.is_none() {
        let is_child = typed.age_group() == AgeGroup::Paediatric;
        toggles.push(toggle("child", t!(context, "web-desk-paediatric"), is_child));
    }

    html! {
        (button_group(t!(context, "web-desk-bed-type"), areas))
        @if bed.area != 0 {
            (button_group(t!(context, "web-desk-bed-requirements"), toggles.iter()))
        }
    }
}

/// Renders what is searched for, and what was guessed from the clerk's words.
pub fn summary(context: &RequestContext<'_>, typed: &ParsedNeed) -> Html {
    let need = typed.to_need().ok();
    let reason = reason_start(&typed.summary.reason);

    html! {
        @if need.is_some() { b { (context.need_label(need.as_ref())) } " " }
        (ward_fit::patient_tags(context, need.as_ref()))
        @if !reason.is_empty() { (Tag::plain(t!(context, "web-desk-reason-is", reason))) }
        @if let Some(name) = near::name(context) {
            (Tag::plain(t!(context, "web-desk-starts-at", name)).icon(Icon::Pin))
        }
        (corrections(context, typed))
    }
}

/// Renders each misspelt word with the word that it was read as.
pub fn corrections(context: &RequestContext<'_>, typed: &ParsedNeed) -> Html {
    html! { @for (word, meant) in &typed.corrections {
        (Tag::warning(t!(context, "web-desk-read-as", word, meant)))
    } }
}
