//! Compares hospitals for one patient: what each can do, how soon, and what it lacks.

use crate::components::datetime::{self, format_duration};
use crate::components::pathway::capability_names;
use crate::components::pathway::is_declared;
use crate::components::places;
use crate::referrals::ward_fit::Drawback;
use crate::request::context::RequestContext;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Destination, Icon, Tag, TimeBar};
use api::v1::{self, TreatmentTier};
use i18n::t;
use maud::{Html, html};
use output::tables::{diversion, pathways};

/// A hospital that the clerk can choose.
pub struct Hospital<'a> {
    pub facility: &'a v1::Facility,
    pub travel_seconds: u32,
    /// Without a road, the travel time means nothing.
    pub has_road: bool,
    pub wait_seconds: u32,
    pub treatment: Option<&'a v1::Treatment>,
    /// Whether the preferred treatment starts within the limit, if the search says so.
    pub in_time: Option<bool>,
    /// The capabilities that the search checked, besides those of the treatment.
    pub checked: &'a [String],
    /// The reasons against it that do not follow from the other fields.
    pub caveats: Vec<String>,
}

impl Hospital<'_> {
    /// Adds the drawbacks of its ward to the reasons against it.
    pub fn with_drawbacks(mut self, drawbacks: &[Drawback]) -> Self {
        self.caveats.extend(drawbacks.iter().map(|it| it.title.to_owned()));
        self
    }

    /// Returns the time from the patient's turn to the start of a pathway's treatment.
    pub fn door_seconds(&self) -> u32 {
        self.treatment.map_or(0, |treatment| treatment.door_seconds)
    }

    /// Returns the time until the hospital sees the patient.
    pub const fn seconds_to_turn(&self) -> u32 {
        self.travel_seconds.saturating_add(self.wait_seconds)
    }

    /// Returns that time as the page shows it, with the travel and the wait each rounded up.
    pub const fn minutes_to_turn(&self) -> u32 {
        self.travel_seconds.div_ceil(60) + self.wait_seconds.div_ceil(60)
    }

    pub fn minutes_to_treatment(&self) -> u32 {
        self.minutes_to_turn() + self.door_seconds().div_ceil(60)
    }

    pub fn seconds_to_treatment(&self) -> u32 {
        self.seconds_to_turn().saturating_add(self.door_seconds())
    }

    /// Returns the needed capabilities that the hospital has declared.
    pub fn declared_capabilities(&self) -> Vec<String> {
        self.capabilities().0.into_iter().cloned().collect()
    }

    /// Whether it gives a pathway's patient less than the preferred treatment.
    fn is_fallback(&self) -> bool {
        self.treatment.is_some() && self.limit_seconds().is_none()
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

/// The form that sends the patient to a hospital.
pub struct SendForm<'a> {
    pub id: String,
    pub action: &'a str,
    pub fields: Fields,
    pub label: &'a str,
    pub is_recommended: bool,
}

impl SendForm<'_> {
    fn label(&self, hospital: &Hospital<'_>) -> Html {
        html! { (self.label) span.sr { ": " (hospital.facility.display_name) } }
    }

    fn render(&self, hospital: &Hospital<'_>, button: Button) -> Html {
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
    /// Whether a bar includes the time from the patient's turn to the treatment.
    pub has_preparation: bool,
    pub zone: &'a str,
}

impl Comparison<'_> {
    /// Widens the time bars' scale to fit a hospital.
    pub fn fit(&mut self, hospital: &Hospital<'_>) {
        let end = hospital.seconds_to_treatment().saturating_add(self.elapsed_seconds.unwrap_or(0));
        let end = hospital.limit_seconds().map_or(end, |limit| limit.max(end));
        self.scale_seconds = self.scale_seconds.max(end);
        self.has_preparation |= hospital.door_seconds() > 0;
    }

    /// Returns the minutes by which a hospital misses the limit of the preferred treatment.
    fn minutes_late(&self, hospital: &Hospital<'_>) -> Option<u32> {
        let seconds = hospital.seconds_to_treatment().saturating_add(self.elapsed_seconds?);
        let limit = hospital.limit_seconds().filter(|_| hospital.has_road)?;
        let minutes = seconds.saturating_sub(limit).div_ceil(60);

        match hospital.in_time {
            Some(true) => None,
            Some(false) => Some(minutes.max(1)),
            None => (minutes > 0).then_some(minutes),
        }
    }

    /// Returns the reasons against a hospital.
    pub fn warnings(&self, hospital: &Hospital<'_>) -> Vec<String> {
        let context = self.context;
        let lesser =
            hospital.treatment.filter(|it| it.tier() != TreatmentTier::Primary).map(|treatment| {
                let offered = capability_names(context, &treatment.capabilities);
                let mut missing = self.preferred.to_vec();
                missing.retain(|code| !treatment.capabilities.contains(code));
                let preferred = capability_names(context, &missing);
                if offered.is_empty() || preferred.is_empty() {
                    return context.cell_title(pathways::tier(treatment.tier));
                }
                t!(context, "pathway-fallback-only", offered, preferred)
            });
        let late = self
            .minutes_late(hospital)
            .map(|late| t!(context, "pathway-late", duration = format_duration(late)));
        let undeclared = hospital.capabilities().1.into_iter().map(|code| {
            let name = context.cell_text(diversion::capability(code));
            t!(context, "pathway-alternative-undeclared", name)
        });

        let offline = hospital.facility.offline_since_time.map(|since| {
            let time = context.format_short_time(since, self.zone);
            t!(context, "presence-offline-since", time)
        });

        let mut all: Vec<_> = offline.into_iter().chain(lesser).chain(late).collect();
        for text in undeclared.chain(hospital.caveats.clone()) {
            if !all.contains(&text) {
                all.push(text);
            }
        }
        all
    }

    fn warning_tags(&self, hospital: &Hospital<'_>) -> Html {
        html! { @for text in self.warnings(hospital) { (Tag::warning(text)) } }
    }

    /// Renders the needed capabilities that a hospital has. A warning names those of a fallback.
    pub fn capability_tags(&self, hospital: &Hospital<'_>) -> Html {
        html! { @for code in hospital.capabilities().0 {
            @if !hospital.is_fallback() || hospital.checked.contains(code) {
                (Tag::good(self.context.cell_title(diversion::capability(code))).icon(Icon::Ok))
            }
        } }
    }

    /// Returns the time of day at which the treatment would start.
    pub fn treatment_time(&self, hospital: &Hospital<'_>) -> String {
        let treated = self.context.now.plus_seconds(hospital.seconds_to_treatment().into());
        let treated = datetime::zone(self.zone).to_local(treated).time;
        datetime::format_time_of_day(treated.second_of_day() / 60)
    }

    /// Returns a hospital's row, without a rank or an action.
    pub fn row<'a>(&self, hospital: &Hospital<'a>) -> Destination<'a> {
        let context = self.context;
        let travel = hospital.travel_seconds.div_ceil(60);
        let wait = hospital.wait_seconds.div_ceil(60);
        let preparation = hospital.door_seconds().div_ceil(60);
        let bar = TimeBar {
            description: match preparation {
                0 => t!(context, "web-desk-time-bar", travel, wait),
                _ => t!(context, "web-decision-time-bar", travel, wait, preparation),
            },
            elapsed: self.elapsed_seconds.map_or(0, |seconds| seconds / 60),
            limit: self.elapsed_seconds.and(hospital.limit_seconds()).map(|seconds| seconds / 60),
            scale: self.scale_seconds.div_ceil(60),
            travel,
            wait,
            preparation,
            is_fallback: hospital.is_fallback(),
        };
        let duration = format_duration(hospital.minutes_to_treatment());

        Destination {
            rank: 0,
            is_recommended: false,
            name: &hospital.facility.display_name,
            meta: ui::meta(&[&places::institution_label(&hospital.facility.institution)]),
            chips: html! { (self.capability_tags(hospital)) (self.warning_tags(hospital)) },
            time_bar: html! { (bar) },
            time: self.treatment_time(hospital),
            caption: html! { (t!(context, "web-desk-treated-in", duration)) },
            action: html! {},
        }
    }

    /// Renders the button that sends the patient. It acts at once only for the recommended
    /// hospital, and only if there is no warning.
    pub fn send_button(&self, hospital: &Hospital<'_>, form: &SendForm<'_>) -> Html {
        if !form.is_recommended || !self.warnings(hospital).is_empty() {
            return self.confirm_button(hospital, form);
        }

        let button = Button::submit(form.label(hospital)).large().autofocus(true);
        form.render(hospital, button)
    }

    /// Renders a button that names the hospital and repeats its warnings before it sends.
    pub fn confirm_button(&self, hospital: &Hospital<'_>, form: &SendForm<'_>) -> Html {
        let context = self.context;
        let name = &hospital.facility.display_name;
        let warnings = self.warning_tags(hospital);
        let question = html! {
            b { (t!(context, "web-desk-send-question", name)) }
            @if !ui::is_empty(&warnings) {
                p.chips { (warnings) }
                p { (t!(context, "web-desk-send-ask-doctor")) }
            }
            div.chips {
                (form.render(hospital, Button::submit(t!(context, "web-desk-send-confirm"))))
                (ui::optional(Button::call(&hospital.facility.telephone)))
            }
        };
        ui::popover(&form.id, form.label(hospital), form.is_recommended, question)
    }

    /// Renders the legend of the time bars.
    pub fn legend(&self) -> Html {
        let context = self.context;

        html! { div.row.wrap {
            @if self.elapsed_seconds >= Some(60) {
                (ui::legend_entry("gone", t!(context, "web-desk-legend-elapsed")))
            }
            (ui::legend_entry("mark", t!(context, "web-desk-legend-travel")))
            (ui::legend_entry("queue", t!(context, "web-desk-legend-wait")))
            @if self.has_preparation {
                (ui::legend_entry("preparation", t!(context, "web-decision-preparation")))
            }
            @if self.elapsed_seconds.is_some() {
                small.threshold { (t!(context, "web-desk-legend-limit")) }
            }
        } }
    }
}
