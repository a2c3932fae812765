//! The ward that an emergency's search recommends: why, how soon, and what to check first.

use super::Results;
use super::row::Listing;
use crate::components::datetime::format_duration;
use crate::components::pathway::capability_names;
use crate::components::pathway::own_ward_notice;
use crate::components::places;
use crate::desk::comparison::{Comparison, Hospital};
use crate::referrals::ward_fit::Drawback;
use crate::request::error::PageError;
use crate::ui::{self, Facts, Notice, Recommendation, Tag};
use api::v1::{self, TreatmentTier, WardFit};
use i18n::t;
use maud::{Html, ToHtml, html};

const LISTING: Listing = Listing::Ranked(0);

impl Results<'_> {
    pub(super) fn recommendation(
        &self,
        comparison: &Comparison<'_>,
        best: &v1::Candidate,
    ) -> Result<Html, PageError> {
        let context = self.context;
        let hospital = self.hospital(best, LISTING)?;
        let drawbacks = self.drawbacks(best);
        let chips = html! {
            (comparison.capability_tags(&hospital))
            (self.chips(best))
            (Tag::plain(places::institution_label(&best.institution)))
        };
        let warnings = html! {
            (self.warnings(best, comparison.warnings(&hospital), &drawbacks))
            (ui::optional(self.own_ward_notice()))
        };
        let reason = self.reason(best, &hospital)?;
        let times = self.times(comparison, &hospital);

        let door = format_duration(hospital.door_seconds().div_ceil(60));
        let has_wait = |it: &v1::Candidate| it.cost.is_some_and(|cost| cost.wait_seconds > 0);
        let note = html! {
            @if self.request.has_unapproved_queues && self.found.candidates.iter().any(has_wait) {
                (t!(context, "pathway-queues-unapproved")) " "
            }
            @if hospital.door_seconds() > 0 { (t!(context, "web-decision-includes", door)) " " }
            @if self.can_send(best) { (t!(context, "web-desk-sending-explained")) }
            @else { (t!(context, "web-desk-referral-explained")) }
        };

        let recommendation = Recommendation {
            label: t!(context, "web-decision-recommended"),
            name: &best.facility_display_name,
            action: self.main_action(comparison, best, hospital, &drawbacks),
            chips,
            reason,
            warnings,
            times,
            note,
        };
        Ok(recommendation.to_html())
    }

    /// Renders the button. It asks first if a doctor may prefer another course: the hospital has a
    /// warning, or the desk's own facility gives the pathway's treatment.
    fn main_action(
        &self,
        comparison: &Comparison<'_>,
        best: &v1::Candidate,
        mut hospital: Hospital<'_>,
        drawbacks: &[Drawback],
    ) -> Html {
        if !self.can_send(best) {
            return self.refer_form();
        }

        if self.found.own_ward_is_best {
            hospital.caveats.push(t!(self.context, "web-decision-own-can-treat").to_owned());
        }
        if !comparison.warnings(&hospital).is_empty() {
            hospital = hospital.with_drawbacks(drawbacks);
        }
        comparison.send_button(&hospital, &self.send_form(best, LISTING))
    }

    /// Says how the ward compares with the others that give the same care.
    fn reason(&self, best: &v1::Candidate, hospital: &Hospital<'_>) -> Result<String, PageError> {
        let context = self.context;
        let mut others = Vec::new();
        for other in self.found.candidates.iter().filter(|it| it.facility != best.facility) {
            others.push(self.hospital(other, Listing::Override)?.minutes_to_turn());
        }

        let treatment = best.treatment.as_ref();
        if best.ward_fit() == WardFit::Stabilising
            || treatment.is_some_and(|it| it.tier() == TreatmentTier::Stabilisation)
        {
            return Ok(t!(context, "web-decision-can-stabilise").to_owned());
        }

        let minutes = hospital.minutes_to_turn();
        let next = others.into_iter().min();
        if next.is_some_and(|next| next < minutes) {
            return Ok(t!(context, "web-decision-best-suited").to_owned());
        }

        let capabilities = capability_names(context, &hospital.declared_capabilities());
        let fastest = if capabilities.is_empty() {
            t!(context, "web-decision-fastest").to_owned()
        } else {
            t!(context, "web-decision-fastest-with", capabilities)
        };

        let lead = next.map(|next| next - minutes).filter(|lead| *lead > 0);
        Ok(match lead.map(format_duration) {
            Some(duration) => format!("{fastest} {}", t!(context, "web-decision-lead", duration)),
            None => fastest,
        })
    }

    fn times(&self, comparison: &Comparison<'_>, hospital: &Hospital<'_>) -> Facts {
        let context = self.context;
        let duration = |seconds: u32| format_duration(seconds.div_ceil(60));
        let label = match hospital.door_seconds() {
            0 => t!(context, "web-decision-seen-at"),
            _ => t!(context, "web-decision-treated-at"),
        };

        Facts::default()
            .with(t!(context, "web-desk-legend-travel"), duration(hospital.travel_seconds))
            .with(t!(context, "web-desk-legend-wait"), duration(hospital.wait_seconds))
            .with(label, comparison.treatment_time(hospital))
    }

    /// Renders the reasons against the hospital and its ward, with the number to call about them.
    fn warnings(
        &self,
        best: &v1::Candidate,
        mut warnings: Vec<String>,
        drawbacks: &[Drawback],
    ) -> Html {
        let context = self.context;
        warnings.retain(|text| drawbacks.iter().all(|it| it.title != text));
        if self.is_none_in_time() {
            warnings.insert(0, t!(context, "pathway-none-in-time").to_owned());
        }

        let lines = html! {
            @for text in &warnings { span { strong { (text.trim_end_matches('.')) "." } } " " }
            @for drawback in drawbacks { span { (drawback) } " " }
        };
        let telephone = ui::telephone(&self.directory.get(&best.facility).telephone);
        let contact =
            ui::meta(&[&telephone, &context.report_age(best.heard_time, best.freshness())]);

        if ui::is_empty(&lines) {
            contact
        } else {
            Notice::warning(lines).action(contact).to_html()
        }
    }

    /// Names what the desk's own facility has, if no other hospital is better for the patient.
    fn own_ward_notice(&self) -> Option<Notice> {
        let ward = self.found.own_ward.as_ref().filter(|_| self.found.own_ward_is_best)?;
        let treated = ward.treatment.iter().flat_map(|it| &it.capabilities);
        let needed = treated.chain(&self.request.need.capabilities);

        Some(own_ward_notice(self.context, &self.origin, &ward.service, needed))
    }
}
