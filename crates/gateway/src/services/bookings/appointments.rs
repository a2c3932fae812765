//! Appointment management: attendance confirmation, exchanges and waiting lists.

use super::created_commitments;
use crate::access::Resource;
use crate::access::operations::waiting_entry;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::search::slots::{parse_hours, service_zone};
use crate::state::GatewayState;
use api::convert::{commitment, request, schedule};
use api::{FieldError, InputError, Problem, names, time, v1};
use calendar::{DAY_MINUTES, Hours, Zone};
use ledger::limits::{WAITING_OFFERS_MAX, WAITING_SECONDS_MAX, WEEK_SECONDS};
use ledger::model::{CommitmentId, Moment, PersonId, ServiceId, WaitingEntry, WaitingHours};
use ledger::operations::{Attend, Cancel, CancelVisit, Exchange, JoinWaiting, LeaveWaiting};
use ledger::{Operation, Rejection, View};
use prost::bytes::Bytes;
use std::sync::Arc;

/// Records a patient's answer about attendance: confirms that they will attend or, if `attending`
/// is false, cancels the booking.
pub(super) async fn confirm_attendance(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ConfirmAttendanceRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    let attending =
        input.attending.ok_or_else(|| FieldError::new("attending", Problem::Missing))?;

    let operation = |_: &View, input: &v1::ConfirmAttendanceRequest| {
        if attending {
            Ok(Operation::Attend(Attend { commitment }))
        } else {
            Ok(cancellation(commitment, input.visit_only))
        }
    };
    gateway.change_without_result(call, input, operation).await
}

/// Returns the operation that cancels a booking with its group, or only with its visit.
pub(super) const fn cancellation(commitment: CommitmentId, visit_only: bool) -> Operation {
    if visit_only {
        Operation::CancelVisit(CancelVisit { commitment })
    } else {
        Operation::Cancel(Cancel { commitment })
    }
}

/// Swaps two patients' places. For appointments, returns the new bookings.
pub(super) async fn exchange_places(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ExchangeBookingsRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let first = names::commitment("name", &input.name)?;
    let other = names::commitment("other", &input.other)?;
    let changed = gateway
        .change(call, input, |_, _| Ok(Operation::Exchange(Exchange { one: first, other })))
        .await?;
    let view = gateway
        .view_at_least(call, changed.revision)
        .await
        .unwrap_or_else(|| gateway.replica.view());
    let to_message = |id: CommitmentId| match view.commitment(id) {
        Some(record) => v1::Commitment {
            person: Bytes::new(),
            ..commitment::message(gateway, &view, id, record)
        },
        None => v1::Commitment { name: names::booking_name(id), id: id.0, ..Default::default() },
    };
    Ok(v1::ChangeResponse {
        revision: changed.revision.0,
        exchanged: created_commitments(&changed).map(to_message).collect(),
        in_the_way: gateway.find_conflicts(call, &changed, created_commitments(&changed)).await,
        ..Default::default()
    })
}

/// Adds a patient to a waiting list.
pub(super) async fn join_waiting_list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::JoinWaitingListRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let person = required_patient(call, &input.person)?;
    let operation = |view: &View, input: &v1::JoinWaitingListRequest| {
        let (service, zone) = resolve_clinic(view, &input.service)?;
        let moment = |field, date: &str, minute, default| match date {
            "" => Ok(default),
            date => {
                calendar::schedule::moment_at_minute(zone, time::parse_day(field, date)?, minute)
                    .map_err(|_| FieldError::new(field, Problem::InvalidDate))
            }
        };
        let earliest = moment("first_date", &input.first_date, 0, Moment::ZERO)?;
        let latest = moment("last_date", &input.last_date, DAY_MINUTES, Moment::MAX)?;
        let hours = waiting_hours(input, zone)?;
        Ok(Operation::JoinWaiting(JoinWaiting { service, person, earliest, latest, hours }))
    };
    gateway.change_without_result(call, input, operation).await
}

/// Parses the days and hours that suit a patient. Returns `None` if all do.
fn waiting_hours(
    input: &v1::JoinWaitingListRequest,
    zone: Zone,
) -> Result<Option<Arc<WaitingHours>>, FieldError> {
    let hours = parse_hours(input.hours.as_ref())?.filter(|hours| *hours != Hours::ALL);
    let Some(Hours { days, from_minute, until_minute }) = hours else { return Ok(None) };

    // The offsets start at the time in the request's UUIDv7, so that a retry is the same command.
    let milliseconds = (request::parse_uuid("request_id", &input.request_id)? >> 80) as u64;
    let from = Moment::from_seconds(milliseconds / 1_000);
    let until = from.plus_seconds(WAITING_SECONDS_MAX + u64::from(WEEK_SECONDS));
    let offsets = calendar::schedule::utc_offsets(zone, from, until);

    Ok(Some(Arc::new(WaitingHours { weekdays: days.bits(), from_minute, until_minute, offsets })))
}

/// Removes a patient from a waiting list.
pub(super) async fn leave_waiting_list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::LeaveWaitingListRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let person = required_patient(call, &input.person)?;
    let operation = |view: &View, input: &v1::LeaveWaitingListRequest| {
        let service = names::service(view, "service", &input.service)?;
        Ok(Operation::LeaveWaiting(LeaveWaiting { service, person }))
    };
    gateway.change_without_result(call, input, operation).await
}

/// Returns a waiting list, or one patient's entry.
pub(super) async fn waiting_list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetWaitingListRequest,
) -> Result<v1::GetWaitingListResponse, ApiError> {
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    let (id, zone) = resolve_clinic(&view, &input.service)?;
    let service = view.service(id).ok_or(Rejection::UnknownService)?;
    let mut entries: Vec<_> = (1..).zip(service.waiting_entries()).collect();
    if let Some(person) = patient_or_caller(call, &input.person)? {
        gateway.check_access(call, &view, &waiting_entry(&view, id, person)?)?;
        let own_entry = view.waiting_entry(service, person);
        entries.retain(|(_, entry)| Some(*entry) == own_entry);
    } else {
        gateway.check_access(call, &view, &Resource::Facility(service.facility))?;
    }
    gateway.record_listed_people(call, entries.iter().map(|(_, entry)| entry.person));
    let now = gateway.now(&view);
    let date = |moment| zone.to_local(moment).date.to_string();
    let offer = |hold| Some(commitment::message(gateway, &view, hold, view.commitment(hold)?));
    let to_message = |(position, entry): (u32, &WaitingEntry)| v1::Waiter {
        position,
        person: request::person_bytes(Some(entry.person)),
        join_time: time::timestamp(entry.since),
        first_date: date(entry.earliest.max(entry.since)),
        last_date: date(Moment::from_micros(
            view.latest_offer_start(id, entry).micros().saturating_sub(1),
        )),
        offer: view.offered_hold(entry, now).and_then(offer),
        offers_left: WAITING_OFFERS_MAX.saturating_sub(entry.offered.len()) as u32,
        time_zone: zone.name().to_owned(),
        hours: entry.hours.as_deref().map(schedule::hours_message),
    };
    let waiting = entries.into_iter().map(to_message).collect();
    Ok(v1::GetWaitingListResponse { waiters: waiting, revision: view.revision().0 })
}

fn resolve_clinic(view: &View, name: &str) -> Result<(ServiceId, Zone), InputError> {
    let id = names::service(view, "service", name)?;
    let unknown = || InputError::unknown("service", name, Rejection::UnknownService);
    Ok((id, service_zone(view, view.service(id).ok_or_else(unknown)?)?))
}

/// Returns the specified patient, or else the calling citizen.
pub(super) fn patient_or_caller(
    call: &CallContext,
    specified: &Bytes,
) -> Result<Option<PersonId>, FieldError> {
    request::parse_person_id("person", &call.caller.patient(specified.clone()))
}

fn required_patient(call: &CallContext, specified: &Bytes) -> Result<PersonId, FieldError> {
    patient_or_caller(call, specified)?.ok_or_else(|| FieldError::new("person", Problem::Missing))
}
