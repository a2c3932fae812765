//! The ward's portal: offers and arrivals first, then beds, admitted patients and the clinic.

mod bed_board;
mod beds;
mod board;
mod called_off;
mod cases;
mod clinic;
mod count;
mod disputes;
mod incoming;
mod menu;
mod notice;
mod offers;
mod patients;
mod queue;
mod record;
mod referral;
mod wards;

pub use clinic::period::is_ward;
pub use clinic::schedule::settings_line;
pub use clinic::stranded::impact_fingerprint;
pub use clinic::timetable::format_hours;

use crate::components::{facility_status, live, teleconsultation};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use wire::v1;

routes! {
    GET "" => board::page;
    GET "refuse" => offers::decline_form;
    POST "offer" => offers::answer;
    POST "acknowledge" => incoming::acknowledge;
    GET "withdraw" => record::confirm_withdrawal;
    POST "tap" => beds::move_bed;
    POST "restore" => beds::restore;
    POST "same" => beds::report_unchanged;
    GET "count" => beds::form;
    POST "count" => beds::submit_count;
    GET "beds" => bed_board::page;
    GET "beds-live" => bed_board::stream;
    GET "patients" => patients::admitted_page;
    GET "downtime" => crate::downtime::page;
    GET "queue" => queue::page;
    POST "queue" => queue::save;
    GET "disputes" => disputes::page;
    POST "disputes" => disputes::resolve;
    POST "record" => record::submit;
    GET "referral" => referral::page;
    GET "booking" => clinic::appointments::page;
    GET "book" => clinic::book::services;
    GET "hours" => clinic::book::times;
    GET "keep" => clinic::book::patient_form;
    POST "keep" => clinic::book::hold;
    POST "answer" => crate::components::consent::answer;
    POST "confirm" => crate::components::booking::confirm;
    POST "release" => crate::components::booking::release;
    POST "reschedule" => crate::reschedule::move_to;
    GET "cancel" => crate::components::booking::confirm_cancellation;
    POST "cancel" => crate::components::booking::cancel;
    GET "connect" => teleconsultation::connect;
    POST "modality" => teleconsultation::set_modality;
    GET "exchange" => clinic::appointments::confirm_exchange;
    POST "exchange" => clinic::appointments::exchange;
    GET "services" => clinic::services::list;
    GET "orders" => clinic::orders::page;
    POST "orders" => clinic::orders::save;
    GET "subscription" => crate::components::subscription::page;
    POST "subscription" => crate::components::subscription::create_or_revoke;
    GET "schedule" => clinic::schedule::page;
    POST "schedule" => clinic::schedule::change;
    POST "reopen" => clinic::schedule::reopen;
    POST "move" => clinic::stranded::move_one;
    POST "move-all" => clinic::stranded::move_all;
    GET "recompute" => clinic::stranded::confirm_recompute;
    POST "recompute" => clinic::stranded::recompute;
    GET "week" => clinic::week::page;
    GET "day" => clinic::day::page;
    POST "day" => clinic::day::filter;
    GET "practitioner" => clinic::day::redirect_practitioner;
    POST "visit" => clinic::visits::record;
    GET "check-in" => clinic::check_in::page;
    POST "check-in" => clinic::check_in::submit;
    GET "details" => clinic::details::page;
    POST "details" => clinic::details::save;
    GET "calls" => clinic::calls::page;
    POST "calls" => clinic::calls::record;
    GET "practitioners" => clinic::practitioners::page;
    POST "practitioners" => clinic::practitioners::save;
    GET "absences" => clinic::absences::page;
    POST "absences" => clinic::absences::submit;
    GET "add-service" => clinic::services::form;
    POST "add-service" => clinic::services::add;
    GET "menu" => menu::page;
    POST "menu" => menu::choose_job;
    GET "live" => stream;
    GET "status" => facility_status::page;
    GET "status-live" => facility_status::stream;
    GET "suspend" => facility_status::form;
    POST "suspend" => facility_status::suspend;
    POST "resume" => facility_status::resume;
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::resource_stream(context, context.caller.facility.clone())
}

/// Fetches this facility's active holds and bookings.
async fn fetch_active_bookings(
    context: &RequestContext<'_>,
    consistency: Option<v1::Consistency>,
) -> Result<Vec<v1::Commitment>, PageError> {
    Ok(rpc_list!(
        context,
        Bookings
            .list_bookings(ListBookingsRequest {
                parent: context.caller.facility.clone(),
                consistency,
            })
            .commitments
    ))
}
