//! The worklist of a restore.

use crate::access::Resource;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::pagination;
use crate::pagination::encode_page_token;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::report_lost_booking_response::Status;
use api::{FieldError, InputError, Problem, names, time, v1};
use ledger::model::{
    CommitmentId, DroppedChanges, FacilityId, RecoveryAction, RecoveryItem, RecoveryReason,
    RecoverySubject, StaffMember,
};
use ledger::operations::{ReportLostBooking, SettleRecoveryItem};
use ledger::{Operation, View};
use replica::Consistency;

/// The start of the name of an item about dropped changes.
const DROPPED_CHANGES: &str = "droppedChanges/";

pub(crate) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListRecoveryItemsRequest,
) -> Result<v1::ListRecoveryItemsResponse, ApiError> {
    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let filter = pagination::filter_fingerprint(&v1::ListRecoveryItemsRequest {
        parent: input.parent.clone(),
        show_dismissed: input.show_dismissed,
        ..Default::default()
    });
    let page =
        gateway.page_view_and_start::<u64>(call, &input.page_token, filter, input.consistency);
    let (view, from) = page.await?;

    let facility = match &*input.parent {
        "" => None,
        parent => Some(names::facility(&view, "parent", parent)?),
    };
    gateway.check_access(call, &view, &facility.map_or(Resource::AllPeople, Resource::Facility))?;

    let mut listed = view
        .recovery_items(facility)
        .into_iter()
        .filter(|item| item.subject.key() >= from && (input.show_dismissed || !item.dismissed));
    let items = listed.by_ref().take(size).map(|item| item_message(&view, item)).collect();
    let next = listed.next().map(|item| item.subject.key());
    let next_page_token = encode_page_token(&view, next, filter);
    Ok(v1::ListRecoveryItemsResponse { items, next_page_token, revision: view.revision().0 })
}

fn item_message(view: &View, item: &RecoveryItem) -> v1::RecoveryItem {
    let name = match item.subject {
        RecoverySubject::AboutWard { service } => names::service_name(view, service),
        RecoverySubject::AboutBooking { commitment } => names::booking_name(commitment),
        RecoverySubject::AboutReferral { referral } => names::referral_name(referral),
        RecoverySubject::AboutChanges { number } => format!("{DROPPED_CHANGES}{number}"),
    };
    let facility = item.facility.map(|clues| format!("facilities/{clues}"));
    let service = facility.as_ref().zip(item.service.as_ref());
    let record = view.facility_of_item(item).and_then(|id| view.facility(id));

    v1::RecoveryItem {
        name,
        reason: item.reason.map_or(0, |reason| reason as i32),
        service: service.map(|(at, code)| format!("{at}/services/{code}")).unwrap_or_default(),
        facility: facility.unwrap_or_default(),
        slot_start_time: item.start.and_then(time::timestamp),
        time_zone: record.map(|it| it.profile.zone.to_string()).unwrap_or_default(),
        dismissed: item.dismissed,
        booking_missing: item.reason.is_some_and(RecoveryReason::is_missing_booking),
        changes: item.changes.as_ref().map(|changes| changes_message(view, changes)),
    }
}

fn changes_message(view: &View, changes: &DroppedChanges) -> v1::DroppedChanges {
    let name = changes.author.and_then(|author| view.display_name(StaffMember::Login { author }));
    v1::DroppedChanges {
        topic: changes.topic as i32,
        author: changes.author.map(request::author_message),
        author_display_name: name.map_or_else(String::new, |name| name.text.to_string()),
        event_count: changes.count,
        first_time: time::timestamp(changes.first),
        last_time: time::timestamp(changes.last),
        edits: changes.edits.iter().map(api::edits::message).collect(),
        more_edits: changes.has_more_edits,
    }
}

pub(crate) async fn settle(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SettleRecoveryItemRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let action = u8::try_from(input.action).ok().and_then(RecoveryAction::from_number);
    let problem = Problem::UndefinedEnumValue { actual: input.action };
    let action = action.ok_or_else(|| FieldError::new("action", problem))?;

    let operation = |view: &View, input: &v1::SettleRecoveryItemRequest| {
        let subject = parse_subject(view, &input.name)?;
        Ok(Operation::SettleRecoveryItem(SettleRecoveryItem { subject, action }))
    };
    gateway.change_without_result(call, input, operation).await
}

fn parse_subject(view: &View, name: &str) -> Result<RecoverySubject, InputError> {
    Ok(if name.starts_with("facilities/") {
        RecoverySubject::AboutWard { service: names::service(view, "name", name)? }
    } else if name.starts_with("referrals/") {
        RecoverySubject::AboutReferral { referral: names::referral("name", name)? }
    } else if let Some(Ok(number)) = name.strip_prefix(DROPPED_CHANGES).map(str::parse) {
        RecoverySubject::AboutChanges { number }
    } else {
        RecoverySubject::AboutBooking { commitment: names::commitment("name", name)? }
    })
}

pub(crate) async fn report(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReportLostBookingRequest,
) -> Result<v1::ReportLostBookingResponse, ApiError> {
    let commitment = names::commitment("name", &input.name)?;
    let start =
        input.slot_start_time.as_ref().map(|it| time::moment("slot_start_time", it)).transpose()?;
    let mut view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let service = names::service(&view, "service", &input.service)?;
    let facility = view.service(service).ok_or(ledger::Rejection::UnknownService)?.facility;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;

    // An agent repeats its report until the booking is settled, which must not grow the log.
    if input.ended || booking_status(&view, commitment, facility).is_none() {
        let v1::ReportLostBookingRequest { practitioner, ended, .. } = *input;
        let report = ReportLostBooking { commitment, service, start, practitioner, ended };
        let operation = |_: &View, _: &_| Ok(Operation::ReportLostBooking(report.clone()));
        gateway.change(call, input, operation).await?;
        view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    }

    let status = booking_status(&view, commitment, facility).unwrap_or(Status::Settled);
    Ok(v1::ReportLostBookingResponse { status: status.into(), revision: view.revision().0 })
}

/// Returns what became of a facility's booking; `None` if the cluster has no record of it there.
fn booking_status(view: &View, commitment: CommitmentId, facility: FacilityId) -> Option<Status> {
    let is_here = |id| view.surviving_facility(id) == view.surviving_facility(facility);
    if let Some(booking) = view.commitment(commitment) {
        let service = view.service_of_commitment(booking);
        let status = if booking.status.is_live() { Status::InForce } else { Status::Ended };
        return service.is_none_or(|(_, service)| is_here(service.facility)).then_some(status);
    }

    let subject = RecoverySubject::AboutBooking { commitment };
    let item = view.recovery_record(subject)?;
    if !item.reason.is_some_and(RecoveryReason::is_missing_booking) {
        return Some(Status::Ended);
    }
    let is_open = view.open_recovery_item(subject).is_some();
    let status = if is_open { Status::Listed } else { Status::Settled };
    view.facility_of_item(item).is_none_or(is_here).then_some(status)
}

/// Returns the missing appointments of a facility whose patients staff must telephone.
pub(crate) fn missing_appointments(view: &View, facility: FacilityId) -> Vec<CommitmentId> {
    let items = view.recovery_items(Some(facility)).into_iter();
    let appointments = items.filter(|item| item.awaits_entry() && item.start.is_some());
    let ids = appointments.filter_map(|item| match item.subject {
        RecoverySubject::AboutBooking { commitment } => Some(commitment),
        _ => None,
    });
    ids.collect()
}

/// Returns the call list's entry for a missing appointment.
pub(crate) fn missing_delivery(commitment: CommitmentId) -> v1::Delivery {
    v1::Delivery {
        name: names::booking_name(commitment),
        kind: v1::MessageKind::Change.into(),
        status: v1::DeliveryStatus::NoContact.into(),
        ..Default::default()
    }
}

/// Returns the operation that records a call about a booking, if that booking is missing.
pub(crate) fn call_about_missing(
    view: &View,
    commitment: CommitmentId,
    reached: bool,
) -> Option<Operation> {
    let subject = RecoverySubject::AboutBooking { commitment };
    view.recovery_record(subject)?.reason.filter(|reason| reason.is_missing_booking())?;

    let action = if reached { RecoveryAction::Dismiss } else { RecoveryAction::Reopen };
    Some(Operation::SettleRecoveryItem(SettleRecoveryItem { subject, action }))
}
