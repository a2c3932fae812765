//! Warns that the patient already has an appointment for the specialty that the clerk searches.

use super::case;
use super::need::CaseWithNeed;
use crate::components::{booking, places};
use crate::request::context::RequestContext;
use crate::ui::{Button, Notice};
use api::v1::{self, CommitmentStatus, need, service_kind::Kind};
use i18n::t;

/// Warns of the patient's next appointment for the need's specialty, in person or remote. Returns
/// `None` if there is none, or if it cannot be read: a search must not depend on it.
pub async fn warning(context: &RequestContext<'_>, case_need: &CaseWithNeed) -> Option<Notice> {
    let specialty = match case_need.need.kind.as_ref()? {
        need::Kind::Outpatient(slot) | need::Kind::Teleconsultation(slot) => slot.specialty,
        need::Kind::Bed(_) => return None,
    };
    let case = &case_need.case;
    // A search is no reason to read the bookings of another institution's patient.
    if !case.0.has("covered") {
        return None;
    }
    let part = t!("web-unavailable-bookings");
    let mut visits =
        context.optional(part, context.fetch_permissions(&case.person()).await)?.commitments;
    visits.retain(|it| {
        // A referral holds its slot until the specialist answers.
        let is_referred = it.status() == CommitmentStatus::Held && !it.referral.is_empty();
        (it.status() == CommitmentStatus::Booked || is_referred) && it.slot_start_time.is_some()
    });
    let services = visits.iter().map(|it| &it.service).collect();
    let directory = context.optional(part, context.fetch_directory(services).await)?;
    visits.retain(|it| specialty_of(directory.get(&it.service), &it.service) == Some(specialty));
    let next = visits.iter().min_by_key(|it| it.slot_start_time.map(|time| time.seconds))?;
    let when = context.date_time(next.slot_start_time?, &next.time_zone);
    let facility = &directory.get(&next.service).display_name;
    let text = if next.status() == CommitmentStatus::Booked {
        t!(context, "web-desk-specialty-booked", when, facility)
    } else {
        t!(context, "web-desk-specialty-referred", when, facility)
    };

    let url = case::url_in_case(case, &booking::url(next.id));
    let link = Button::link(t!(context, "web-desk-open-existing", id = next.id), url);
    Some(Notice::warning(text).action(link.main()))
}

fn specialty_of(facility: &v1::Facility, service: &str) -> Option<i32> {
    match places::service_kind(facility, service)?.kind? {
        Kind::Outpatient(specialty) | Kind::Teleconsultation(specialty) => Some(specialty),
        Kind::Bed(_) => None,
    }
}
