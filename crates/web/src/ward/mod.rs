//! The ward's portal: offers and arrivals first, then beds, admitted patients and the clinic.

mod alerts;
mod bed_board;
mod beds;
mod board;
mod cases;
mod clinic;
mod count;
mod departure;
mod disputes;
mod hospital;
mod inbox;
mod incoming;
mod menu;
mod notice;
mod offers;
mod offline;
mod overflow;
mod patient;
mod patients;
mod queue;
mod record;
mod referral;
mod wards;

pub use clinic::period::{fetch_schedules, is_ward};
pub use clinic::schedule_form::shift_facts;
pub use clinic::stranded::{confirmation_bar, impact_fingerprint};
pub use clinic::timetable::shift_title;

use crate::components::{datetime, facility_status, live, teleconsultation};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use api::Order as _;
use api::v1;
use output::Cell;
use std::cmp::Reverse;

routes! {
    GET "" => board::page;
    GET "refuse" => offers::decline_form;
    POST "offer" => offers::answer;
    GET "inbox" => inbox::page;
    POST "inbox" => inbox::answer::submit;
    POST "acknowledge" => alerts::acknowledge;
    POST "acknowledge-incident" => alerts::acknowledge_incident;
    GET "overflow" => overflow::form;
    POST "overflow" => overflow::submit;
    GET "withdraw" => departure::confirm_withdrawal;
    GET "discharge" => departure::page;
    GET "transfer" => departure::transfer;
    POST "transfer" => departure::transfer;
    GET "death" => departure::death_form;
    POST "death" => departure::record_death;
    POST "undo-death" => departure::undo_death;
    POST "tap" => beds::move_bed;
    POST "restore" => beds::restore;
    POST "same" => beds::report_unchanged;
    GET "count" => beds::form;
    POST "count" => beds::submit_count;
    GET "beds" => bed_board::page;
    GET "beds-live" => bed_board::stream;
    GET "patients" => patients::admitted_page;
    GET "downtime" => crate::downtime::page;
    GET "offline" => offline::page::page;
    GET "offline-status.json" => offline::sync::status;
    GET "offline-lists.json" => offline::sync::lists;
    POST "offline-entry" => offline::sync::entry;
    GET "offline-conflicts" => offline::conflicts::page;
    POST "offline-conflicts" => offline::conflicts::settle;
    GET "offline-devices" => offline::devices::page;
    POST "offline-devices" => offline::devices::save;
    GET "queue" => queue::page;
    POST "queue" => queue::save;
    GET "disputes" => disputes::page;
    POST "disputes" => disputes::resolve;
    POST "record" => record::submit;
    GET "referral" => referral::page;
    POST "referral" => referral::withdraw;
    GET "booking" => clinic::appointments::page;
    POST "answer" => clinic::agenda::visit::answer_consent;
    POST "confirm" => clinic::agenda::visit::confirm_hold;
    POST "release" => clinic::agenda::visit::release_hold;
    GET "cancel" => crate::components::booking::confirm_cancellation;
    POST "cancel" => crate::components::booking::cancel;
    GET "connect" => teleconsultation::connect;
    POST "modality" => teleconsultation::set_modality;
    GET "exchange" => clinic::appointments::confirm_exchange;
    POST "exchange" => clinic::appointments::exchange;
    GET "hospital" => hospital::page;
    POST "hospital-beds" => hospital::beds::save;
    GET "hospital-contact" => hospital::contact::form;
    POST "hospital-contact" => hospital::contact::save;
    GET "hospital-capability" => hospital::capabilities::form;
    POST "hospital-capability" => hospital::capabilities::save;
    GET "service-status" => hospital::services::status;
    POST "service-status" => hospital::services::status;
    GET "services" => hospital::page;
    GET "orders" => hospital::page;
    POST "orders" => hospital::services::require_order;
    GET "subscription" => crate::components::subscription::page;
    POST "subscription" => crate::components::subscription::create_or_revoke;
    GET "schedule" => clinic::schedule::page;
    POST "schedule" => clinic::schedule::page;
    POST "reopen" => clinic::schedule::reopen;
    GET "schedule-undo" => clinic::schedule_undo::page;
    POST "schedule-undo" => clinic::schedule_undo::apply;
    POST "move" => clinic::stranded::move_bookings;
    POST "move-all" => clinic::stranded::move_bookings;
    GET "recompute" => clinic::stranded::recompute;
    POST "recompute" => clinic::stranded::recompute;
    GET "week" => clinic::week::page;
    GET "day" => clinic::agenda::page;
    POST "day" => clinic::agenda::page;
    GET "practitioner" => clinic::agenda::redirect;
    POST "visit" => clinic::agenda::visits::record;
    POST "book-again" => clinic::agenda::visit::book_again;
    POST "visit-messages" => clinic::messages::submit;
    GET "series-visits" => clinic::unbooked::page;
    POST "series-visits" => clinic::unbooked::cancel;
    GET "close-day" => clinic::close_day::page;
    POST "close-day" => clinic::close_day::submit;
    GET "consultations" => clinic::consulting::list;
    POST "consultations" => clinic::consulting::choose_practitioner;
    GET "consultation" => clinic::consulting::visit;
    POST "consultation" => clinic::consulting::visit;
    POST "consult" => clinic::consulting::record;
    GET "check-in" => clinic::agenda::page;
    POST "check-in" => clinic::agenda::page;
    GET "calls" => clinic::calls::page;
    POST "calls" => clinic::calls::record;
    POST "recovery" => crate::components::recovery::settle;
    GET "practitioners" => clinic::practitioners::page;
    POST "practitioners" => clinic::practitioners::page;
    GET "absences" => clinic::absences::page;
    POST "absences" => clinic::absences::page;
    GET "add-service" => hospital::services::add;
    POST "add-service" => hospital::services::add;
    GET "menu" => menu::page;
    POST "menu" => menu::choose_job;
    GET "live" => stream;
    POST "presence" => live::report_presence;
    GET "status" => board::status_page;
    GET "status-live" => facility_status::stream;
    GET "suspend" => facility_status::form;
    POST "suspend" => facility_status::suspend;
    POST "resume" => facility_status::resume;
}

async fn stream(context: &RequestContext<'_>) -> PageResult {
    live::resource_stream(context, context.caller.facility.clone())
}

/// A list of this facility's holds and bookings.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Bookings {
    Active,
    CalledOff,
    RecentlyEnded,
}

impl Bookings {
    /// Fetches the list, with the latest ending first.
    async fn fetch(
        self,
        context: &RequestContext<'_>,
        consistency: Option<v1::Consistency>,
    ) -> Result<Vec<v1::Commitment>, PageError> {
        let mut all = rpc_list!(
            context,
            Bookings
                .list_bookings(ListBookingsRequest {
                    parent: context.caller.facility.clone(),
                    consistency,
                    called_off: self == Self::CalledOff,
                    recently_ended: self == Self::RecentlyEnded,
                })
                .commitments
        );
        all.order_by_key(|booking| Reverse(booking.end_time.map(datetime::moment)));
        Ok(all)
    }
}

/// Fetches this facility's active holds and bookings.
async fn fetch_active_bookings(
    context: &RequestContext<'_>,
    consistency: Option<v1::Consistency>,
) -> Result<Vec<v1::Commitment>, PageError> {
    Bookings::Active.fetch(context, consistency).await
}

/// Returns the numbers and labels of an enumeration of the API.
fn options<T: TryFrom<i32>>(
    context: &RequestContext<'_>,
    label: fn(i32) -> Cell,
) -> Vec<(i32, String)> {
    let numbers = (1..).take_while(|number| T::try_from(*number).is_ok());
    numbers.map(|number| (number, context.cell_title(label(number)))).collect()
}
