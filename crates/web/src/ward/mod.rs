//! The ward's portal: offers and arrivals first, then beds, admitted patients and the clinic.

mod appointments;
mod beds;
mod board;
mod cases;
mod count;
mod endings;
mod incoming;
mod notice;
mod offers;
mod patients;
mod practitioner;
mod record;
mod schedule;
mod shifts;
mod stranded;
mod wards;

use crate::components::{live, teleconsultation};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use wire::v1;

routes! {
    GET "" => board::page;
    GET "refuse" => offers::decline_form;
    POST "offer" => offers::answer;
    GET "withdraw" => record::confirm_withdrawal;
    POST "tap" => beds::move_bed;
    POST "restore" => beds::restore;
    POST "same" => beds::report_unchanged;
    GET "count" => beds::form;
    POST "count" => beds::submit_count;
    GET "patients" => patients::admitted;
    GET "day" => patients::today;
    GET "practitioner" => practitioner::day;
    POST "record" => record::submit;
    GET "booking" => appointments::page;
    GET "cancel" => crate::components::booking::confirm_cancellation;
    POST "cancel" => crate::components::booking::cancel;
    POST "modality" => teleconsultation::set_modality;
    GET "exchange" => appointments::confirm_exchange;
    POST "exchange" => appointments::exchange;
    GET "services" => schedule::services;
    GET "subscription" => crate::components::subscription::page;
    POST "subscription" => crate::components::subscription::create_or_revoke;
    GET "schedule" => schedule::page;
    POST "schedule" => schedule::change;
    POST "reopen" => schedule::reopen;
    POST "move" => stranded::move_one;
    POST "move-all" => stranded::move_all;
    GET "recompute" => stranded::confirm_recompute;
    POST "recompute" => stranded::recompute;
    GET "live" => stream;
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
