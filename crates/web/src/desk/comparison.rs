//! Compares hospitals for one patient: what each can do, how soon, and what it lacks.

use crate::components::datetime::{self, format_duration};
use crate::components::pathway::capability_names;
use crate::components::places;
use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Destination, Icon, Tag, TimeBar};
use api::v1::{self, TreatmentTier};
use i18n::t;
use maud::{Markup, html};
use output::tables::{diversion, pathways};

/// A hospital that the clerk can choose.
pub struct Hospital<'a> {
    pub facility: &'a v1::Facility,
    pub travel_seconds: u32,
    /// Without a road, the travel time means nothing.
    pub has_road: bool,
    pub wait_seconds: u32,
    pub treatment: Option<&'a v1::Treatment>,
    /// The capabilities that the search checked, besides those of the treatment.
    pub checked: &'a [String],
    /// The reasons against it that do not follow from the other fields.
    pub caveats: Vec<String>,
}

impl Hospital<'_> {
    pub const fn seconds_to_treatment(&self) -> u32 {
        self.travel_seconds.saturating_add(self.wait_seconds)
    }

    /// Returns the time limit, which only a pathway's preferred treatment has.
    fn limit_seconds(&self) -> Option<u32> {
        self.treatment.filter(|it| it.tier() == TreatmentTier::Primary).map(|it| it.limit_seconds)
    }

    /// Splits the needed capabilities into those that the hospital has declared, and the others.
    fn capabilities(&self) -> (Vec<&String>, Vec<&String>) {
        let treated = self.treatment.iter().flat_map(|it| &it.capabilities);
        let needed = treated.filter(|code| !self.checked.contains(code)).chain(self.checked);
        needed.partition(|code| is_declared(self.facility, code))
    }
}

/// Whether a facility has declared that it has a capability.
pub fn is_declared(facility: &v1::Facility, code: &str) -> bool {
    facility.capabilities.iter().any(|it| it.code == code && !it.absent)
}

/// The form that sends the patient to a hospital.
pub struct SendForm<'a> {
    pub id: &'a str,
    pub action: &'a str,
    pub fields: Fields,
    pub label: &'a str,
    pub is_recommended: bool,
}

impl SendForm<'_> {
    fn label(&self, hospital: &Hospital<'_>) -> Markup {
        html! { (self.label) span.sr { ": " (hospital.facility.display_name) } }
    }

    fn render(&self, hospital: &Hospital<'_>, button: Button) -> Markup {
        let fields = self.fields.clone().with("tier", hospital.treatment.map_or(0, |it| it.tier));
        button.icon(Icon::Ambulance).main().post(self.action, fields)
    }
}

/// What the rows of one list share.
pub struct Comparison<'a> {
    pub context: &'a RequestContext<'a>,
    /// The capabilities of the pathway's preferred treatment.
    pub preferred: &'a [String],
    /// The part of the pathway's time limit that has passed; `None` if it cannot be compared.
    pub elapsed_seconds: Option<u32>,
    /// The time that a full bar stands for.
    pub scale_seconds: u32,
    pub zone: &'a str,
}

impl Comparison<'_> {
    /// Widens the time bars' scale to fit a hospital.
    pub fn fit(&mut self, hospital: &Hospital<'_>) {
        let end = hospital.seconds_to_treatment().saturating_add(self.elapsed_seconds.unwrap_or(0));
        let end = hospital.limit_seconds().map_or(end, |limit| limit.max(end));
        self.scale_seconds = self.scale_seconds.max(end);
    }

    /// Returns the minutes by which a hospital misses the limit of the preferred treatment.
    pub fn minutes_late(&self, hospital: &Hospital<'_>) -> Option<u32> {
        let seconds = hospital.seconds_to_treatment().saturating_add(self.elapsed_seconds?);
        let limit = hospital.limit_seconds().filter(|_| hospital.has_road)?;
        Some(seconds.saturating_sub(limit).div_ceil(60))
    }

    /// Renders a tag for each reason against a hospital.
    fn warnings(&self, hospital: &Hospital<'_>) -> Markup {
        let context = self.context;
        let lesser = hospital.treatment.filter(|it| it.tier() != TreatmentTier::Primary);
        let lesser = lesser.map(|treatment| {
            let offered = capability_names(context, &treatment.capabilities);
            let preferred = capability_names(context, self.preferred);
            if offered.is_empty() || preferred.is_empty() {
                return context.cell_title(pathways::tier(treatment.tier));
            }
            t!(context, "pathway-fallback-only", offered, preferred)
        });
        let late = self.minutes_late(hospital).filter(|minutes| *minutes > 0);
        let late = late.map(|late| t!(context, "pathway-late", duration = format_duration(late)));
        let undeclared = hospital.capabilities().1.into_iter().map(|code| {
            let name = context.cell_text(diversion::capability(code));
            t!(context, "pathway-alternative-undeclared", name)
        });

        let offline = hospital.facility.offline_since_time.map(|since| {
            let time = context.format_short_time(since, self.zone);
            t!(context, "presence-offline-since", time)
        });

        let all = offline.into_iter().chain(lesser).chain(late).chain(undeclared);
        let all = all.chain(hospital.caveats.clone());
        html! { @for text in all { (Tag::warning(text)) } }
    }

    /// Returns a hospital's row, without a rank or an action.
    pub fn row<'a>(&self, hospital: &Hospital<'a>) -> Destination<'a> {
        let context = self.context;
        let travel = hospital.travel_seconds.div_ceil(60);
        let wait = hospital.wait_seconds.div_ceil(60);
        let is_fallback = hospital.treatment.is_some() && hospital.limit_seconds().is_none();
        let bar = TimeBar {
            description: t!(context, "web-desk-time-bar", travel, wait),
            elapsed: self.elapsed_seconds.map_or(0, |seconds| seconds / 60),
            limit: self.elapsed_seconds.and(hospital.limit_seconds()).map(|seconds| seconds / 60),
            scale: self.scale_seconds.div_ceil(60),
            travel,
            wait,
            is_fallback,
        };

        let treated = context.now.plus_seconds(hospital.seconds_to_treatment().into());
        let treated = datetime::zone(self.zone).to_local(treated).time;
        let duration = format_duration(travel + wait);

        Destination {
            rank: 0,
            is_recommended: false,
            name: &hospital.facility.display_name,
            meta: ui::meta(&[&places::institution_label(&hospital.facility.institution)]),
            chips: html! {
                @for code in hospital.capabilities().0 {
                    @if !is_fallback || hospital.checked.contains(code) {
                        (Tag::good(context.cell_title(diversion::capability(code))).icon(Icon::Ok))
                    }
                }
                (self.warnings(hospital))
            },
            time_bar: html! { (bar) },
            time: datetime::format_time_of_day(treated.second_of_day() / 60),
            caption: html! { (t!(context, "web-desk-treated-in", duration)) },
            action: html! {},
        }
    }

    /// Renders the button that sends the patient. It acts at once only for the recommended
    /// hospital, and only if there is no warning.
    pub fn send_button(&self, hospital: &Hospital<'_>, form: &SendForm<'_>) -> Markup {
        if !form.is_recommended || !self.warnings(hospital).0.is_empty() {
            return self.confirm_button(hospital, form);
        }

        let button = Button::submit(form.label(hospital)).large().autofocus(true);
        form.render(hospital, button)
    }

    /// Renders a button that names the hospital and repeats its warnings before it sends.
    pub fn confirm_button(&self, hospital: &Hospital<'_>, form: &SendForm<'_>) -> Markup {
        let context = self.context;
        let name = &hospital.facility.display_name;
        let warnings = self.warnings(hospital);
        let question = html! {
            b { (t!(context, "web-desk-send-question", name)) }
            @if !warnings.0.is_empty() {
                p.chips { (warnings) }
                p { (t!(context, "web-desk-send-ask-doctor")) }
            }
            div.chips {
                (form.render(hospital, Button::submit(t!(context, "web-desk-send-confirm"))))
                (ui::optional(Button::call(&hospital.facility.telephone)))
            }
        };
        ui::popover(form.id, form.label(hospital), form.is_recommended, question)
    }

    /// Renders the legend of the time bars.
    pub fn legend(&self) -> Markup {
        let context = self.context;

        html! { div.row.wrap {
            @if self.elapsed_seconds >= Some(60) {
                (ui::legend_entry("gone", t!(context, "web-desk-legend-elapsed")))
            }
            (ui::legend_entry("mark", t!(context, "web-desk-legend-travel")))
            (ui::legend_entry("queue", t!(context, "web-desk-legend-wait")))
            @if self.elapsed_seconds.is_some() {
                small.threshold { (t!(context, "web-desk-legend-limit")) }
            }
        } }
    }
}
