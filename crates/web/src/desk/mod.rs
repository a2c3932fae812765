//! The referral desk's portal. Keyboard focus is always on the usual next step: the clerk enters
//! the credential and the need, then presses Enter to search and again to take the best place.

mod agreed;
mod case;
mod codes;
mod comparison;
mod consents;
mod death;
mod destination;
mod details;
mod duplicates;
mod editor;
mod ended_emergency;
mod multi_booking;
mod need;
mod onset;
mod outcome;
mod pathways;
mod patient;
pub mod referral;
mod representatives;
mod reschedule;
mod reservation;
mod results;
mod search;
mod series_consent;
mod summary;
mod take;
mod transfer;
mod understood;
mod ward_call;
mod worklists;

use crate::components::booking::{self, BookingView};
use crate::components::{consent, live, teleconsultation};
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use api::names::Name;

routes! {
    GET "" => worklists::home;
    POST "" => search::submit;
    GET "case" => case::page;
    POST "case" => editor::submit;
    POST "onset" => onset::submit;
    GET "hours" => take::hours_page;
    POST "keep" => take::hold;
    GET "agreed" => agreed::page;
    POST "agreed" => agreed::submit;
    GET "downtime" => crate::downtime::page;
    POST "move" => reschedule::move_to;
    GET "several" => multi_booking::page;
    POST "series" => multi_booking::submit_series;
    POST "series-consent" => multi_booking::submit_consent;
    POST "modality" => teleconsultation::set_modality;
    POST "refer" => take::refer;
    POST "outcome" => outcome::check;
    GET "booking" => reservation::page;
    GET "bookings" => reservation::patient_bookings;
    GET "justify" => reservation::justification_form;
    POST "justify" => reservation::justify;
    POST "answer" => consent::answer;
    GET "consent" => consents::record_consent_page;
    POST "consent" => consents::record;
    GET "permit" => consents::show;
    POST "countersign" => consents::countersign;
    POST "withdraw" => consents::withdraw;
    POST "dispute" => consents::dispute;
    POST "confirm" => booking::confirm;
    POST "release" => booking::release;
    GET "cancel" => booking::confirm_cancellation;
    POST "cancel" => booking::cancel;
    GET "referral" => transfer::page;
    POST "referral" => transfer::change;
    POST "ended-emergency" => ended_emergency::answer;
    POST "telephoned" => ward_call::record;
    POST "recovery" => crate::components::recovery::settle;
    GET "representatives" => representatives::page;
    POST "representatives" => representatives::add;
    POST "dismiss" => representatives::end_representation;
    GET "death" => death::page;
    POST "death" => death::record;
    POST "undo-death" => death::undo;
    GET "details" => details::page;
    POST "details" => details::save;
    POST "phone" => details::confirm_phone;
    POST "code" => codes::send;
    POST "summary" => summary::save;
    GET "live" => stream;
}

/// Finds the case (one patient's visit to the desk) that the URL path names, and marks its patient
/// as present at the desk in every call of this request. Returns whether the requested page may be
/// served under a case's path. Only pages about existing bookings and referrals may, so that no
/// other patient is served in this patient's name.
pub fn enter_case(context: &mut RequestContext<'_>) -> bool {
    let case =
        Case::all(context).into_iter().find(|entry| entry.0.text("case") == context.subject_key);
    let Some(person) = case.and_then(|case| case.0.parsed::<uuid::Uuid>("person")) else {
        return false;
    };
    context.present_patient = person.into();
    let pages = "booking answer code confirm release cancel modality hours move referral \
        telephoned live ended-emergency referral-triage attachment";
    pages.split(' ').any(|page| page == context.page)
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    let worklists = format!("{}/referrals", context.caller.facility);
    let case = match context.fields.text("of") {
        "booking" => {
            Name::Booking(BookingView::from_id_field(context).await?.commitment.id).to_string()
        }
        "referral" => referral::fetch_referral(context).await?.name,
        "suspensions" => api::names::ALL_SUSPENSIONS.to_owned(),
        _ => return live::resource_stream(context, worklists),
    };
    live::merged_stream(context, vec![case, worklists])
}
