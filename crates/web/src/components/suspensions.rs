//! Describes suspensions, for staff and for the public, and the other reasons why a hospital may
//! be unable to treat a patient for whom it has a bed.

use crate::request::context::RequestContext;
use crate::ui::Tag;
use api::v1::{self, BedAlert};
use i18n::t;
use maud::{Html, html};
use output::tables::{diversion, labels};

/// Describes a suspension's end time and reason.
pub fn terms(context: &RequestContext<'_>, suspension: &v1::Suspension) -> String {
    let reason = context.cell_text(diversion::reason(suspension.reason));
    let Some(end) = suspension.end_time else { return reason };
    let time = context.format_short_time(end, &suspension.time_zone);
    t!(context, "diversion-until", time, reason)
}

/// Describes what is suspended, until when and why.
pub fn describe(context: &RequestContext<'_>, suspension: &v1::Suspension) -> String {
    let target = match suspension.ward_kind {
        Some(kind) => context.kind_label(Some(kind)),
        None => context.cell_title(diversion::target(suspension)),
    };
    format!("{target}. {}", terms(context, suspension))
}

/// Renders one line for each of a facility's suspensions.
pub fn render_all(context: &RequestContext<'_>, suspensions: &[v1::Suspension]) -> Html {
    html! { @for suspension in suspensions { p { (Tag::warning(describe(context, suspension))) } } }
}

/// Whether an alert puts the patient's treatment in doubt, rather than their bed or whereabouts.
pub const fn concerns_treatment(alert: BedAlert) -> bool {
    matches!(
        alert,
        BedAlert::Suspended
            | BedAlert::LacksCapability
            | BedAlert::OutsideHours
            | BedAlert::Unsuitable
            | BedAlert::PastTimeLimit
    )
}

/// Describes such an alert to the receiving ward.
pub fn ward_warning(context: &RequestContext<'_>, bed: &v1::Commitment) -> Option<String> {
    let advice = match bed.alert() {
        alert if !concerns_treatment(alert) => return None,
        _ if bed.status() == v1::CommitmentStatus::Arrived => {
            t!(context, "diversion-advice-arrived")
        }
        BedAlert::Suspended => return Some(t!(context, "pathway-ward-suspended").to_owned()),
        _ => t!(context, "diversion-call-sender"),
    };
    Some(format!("{}. {advice}", context.cell_title(labels::bed_alert(bed.alert))))
}
