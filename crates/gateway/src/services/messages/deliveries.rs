//! The delivery status of messages to a facility's patients, the list of unreached patients whom
//! staff should telephone, and the record of those calls.

use crate::access::Resource;
use crate::admission::CallContext;
use crate::bookings::live::live_commitments;
use crate::errors::ApiError;
use crate::limits::PAGE_SIZE_MAX;
use crate::messaging::recipient::Recipient;
use crate::messaging::transport::kind_and_name;
use crate::messaging::{pickups, results};
use crate::pagination;
use crate::pagination::encode_page_token;
use crate::recovery;
use crate::state::GatewayState;
use api::names::Numbered;
use api::v1::{DeliveryStatus, MessageKind};
use api::validate::check_max_count;
use api::{FieldError, Problem, names, time, v1};
use ledger::model::{
    AttachmentId, CommitmentId, Delivery, FacilityId, LineId, Moment, Status, Topic,
};
use ledger::operations::RecordCall;
use ledger::{Operation, View};
use notifications::channels::Providers;
use std::collections::BTreeSet;
use workers::limits::PHONE_FALLBACK_SECONDS;
use workers::messages::visit::{Visit, is_stranded};
use workers::messages::{plan, series};

/// Lists the message delivery status of a facility's appointments and offered slots, or of its
/// results or prescription lines, by ID.
pub(super) async fn list(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ListDeliveriesRequest,
) -> Result<v1::ListDeliveriesResponse, ApiError> {
    if input.results && input.medicines {
        let problem = Problem::MutuallyExclusive { other: "results" };
        return Err(FieldError::new("medicines", problem).into());
    }

    if !input.bookings.is_empty() && (input.results || input.medicines) {
        let other = if input.results { "results" } else { "medicines" };
        return Err(FieldError::new("bookings", Problem::MutuallyExclusive { other }).into());
    }
    check_max_count("bookings", input.bookings.len(), PAGE_SIZE_MAX)?;
    let selected = input.bookings.iter().map(|name| names::commitment("bookings", name));
    let selected: BTreeSet<_> = selected.collect::<Result<_, _>>()?;

    let size = pagination::page_size(input.page_size, PAGE_SIZE_MAX)?;
    let parent = input.parent.clone();
    let unreached_only = input.unreached_only;
    let filter = v1::ListDeliveriesRequest {
        parent,
        unreached_only,
        results: input.results,
        medicines: input.medicines,
        bookings: input.bookings.clone(),
        ..Default::default()
    };
    let filter = pagination::filter_fingerprint(&filter);
    let page =
        gateway.page_view_and_start::<u64>(call, &input.page_token, filter, input.consistency);
    let (view, from) = page.await?;
    let facility = names::facility(&view, "parent", &input.parent)?;
    gateway.check_access(call, &view, &Resource::Facility(facility))?;

    let all: Box<dyn Iterator<Item = _>> = if input.results {
        let rows = view.rows_at(view.attachments(), facility, from);
        Box::new(rows.map(|(id, row)| (id.0, results::delivery_status(gateway, &view, id, row))))
    } else if input.medicines {
        let rows = view
            .rows_at(view.lines(), facility, from)
            .filter(|(_, line)| view.surviving_facility(line.issuer) == facility);
        Box::new(rows.map(|(id, row)| (id.0, pickups::delivery_status(gateway, &view, id, row))))
    } else {
        let mut ids = listed_bookings(&view, facility, &selected);
        ids.retain(|id| id.0 >= from);
        ids.sort_unstable();
        Box::new(ids.into_iter().map(|id| match view.commitment(id) {
            Some(_) => (id.0, delivery_status(gateway, &view, id)),
            None => (id.0, Some((recovery::missing_delivery(id), true))),
        }))
    };
    let mut listed = all.filter_map(|(id, status)| {
        let (delivery, needs_call) = status?;
        (needs_call || !unreached_only).then_some((id, delivery))
    });

    let deliveries = listed.by_ref().take(size).map(|(_, delivery)| delivery).collect();
    let next_page_token = encode_page_token(&view, listed.next().map(|(id, _)| id), filter);
    gateway.record_list_read(call, facility);
    Ok(v1::ListDeliveriesResponse { deliveries, next_page_token, revision: view.revision().0 })
}

/// Returns a facility's live, cancelled and missing bookings: those `selected`, or else all.
fn listed_bookings(
    view: &View,
    facility: FacilityId,
    selected: &BTreeSet<CommitmentId>,
) -> Vec<CommitmentId> {
    let mut ids = recovery::missing_appointments(view, facility);
    if selected.is_empty() {
        ids.extend(live_commitments(view, facility));
        ids.extend(view.cancelled_visits(facility));
        return ids;
    }

    let is_listed = |id: &&CommitmentId| {
        view.commitment(**id)
            .filter(|booking| booking.status.is_live() || booking.cancelled_visit().is_some())
            .and_then(|booking| view.service_of_commitment(booking))
            .is_some_and(|(_, service)| view.surviving_facility(service.facility) == facility)
    };
    ids.retain(|id| selected.contains(id));
    ids.extend(selected.iter().filter(is_listed));
    ids
}

/// Returns a booking's message delivery status, and whether staff should telephone its patient.
/// Returns `None` if the patient can be reached and no message has been due yet, if the patient
/// has died or was erased, or if a message has announced the cancellation.
fn delivery_status(
    gateway: &GatewayState,
    view: &View,
    id: CommitmentId,
) -> Option<(v1::Delivery, bool)> {
    let booking = view.commitment(id)?;
    let visit = Visit::for_commitment(view, id)?;
    let now = gateway.now(view);
    if !visit.has_patient(view) || (booking.status == Status::Held && !visit.is_offer(view)) {
        return None;
    }
    let is_cancelled = booking.cancelled_visit().is_some();
    let is_silent = booking.visit_flags().silent;
    let is_moved = visit.replaced_booking().is_some();
    let carrier = series::carrier(view, &visit, now);
    let carrier = carrier.as_ref().unwrap_or(&visit);
    let revoked = carrier.links_revoked(view, now);
    // Neither a message from before a cancellation counts, nor one to a former recipient.
    let delivery = carrier.booking.delivery().filter(|Delivery { message, .. }| {
        message.links_revoked == revoked && (!is_cancelled || message.topic == Topic::Cancelled)
    });
    // The notice of a closure can wait for hours, and an earlier change must not pass for it.
    let delivery = delivery.filter(|delivery| {
        let is_other_change = matches!(delivery.message.topic, Topic::Moved | Topic::Reconfirmed);
        !(is_other_change && delivery.accepted && is_stranded(view, id))
    });
    let is_overdue = delivery.is_some_and(|delivery| is_receipt_overdue(gateway, &delivery, now));
    if is_cancelled && !is_overdue && delivery.is_some_and(|delivery| delivery.accepted) {
        return None;
    }
    let queued = delivery.map(|delivery| delivery.queued).or(revoked).unwrap_or(Moment::ZERO);
    // The deadline of an ended booking is the time at which it ended.
    let changed = if is_cancelled { booking.deadline } else { queued };
    let extras = || [booking, visit.booking].into_iter().map(|it| it.extras());
    let called = extras().filter_map(|extras| extras.called).max().filter(|at| *at >= changed);
    let media = || Recipient::for_visit(gateway, view, &visit, None, now).map_or(0, |it| it.media);
    let (status, topic, updated) = match delivery {
        Some(delivery) => {
            let status = match delivery {
                _ if awaits_receipt(&delivery) => DeliveryStatus::Accepted,
                _ if delivery.accepted => DeliveryStatus::Delivered,
                // The patient has become reachable since, so the message will be queued again.
                _ if delivery.message.media == 0 && !is_silent && media() != 0 => {
                    DeliveryStatus::Pending
                }
                _ if delivery.message.media == 0 => DeliveryStatus::NoContact,
                _ if plan::awaits_sending(&delivery, now) => DeliveryStatus::Pending,
                _ => DeliveryStatus::Failed,
            };
            (status, Some(delivery.message.topic), delivery.updated)
        }
        None if is_silent && !is_cancelled && !is_moved && !is_stranded(view, id) => return None,
        None if is_silent || media() == 0 => (
            DeliveryStatus::NoContact,
            is_cancelled.then_some(Topic::Cancelled),
            booking.granted.max(changed),
        ),
        None => {
            let messenger = gateway.settings.messenger.borrow().clone()?;
            let due = plan::due_message(view, &visit, messenger.timing(), &media, now)?;
            (DeliveryStatus::Pending, Some(due.topic), now)
        }
    };
    let (status, updated) = called.map_or((status, updated), |at| (DeliveryStatus::Called, at));
    let is_unreached = match status {
        DeliveryStatus::Pending => {
            delivery.is_some() && now.seconds_since(queued) >= PHONE_FALLBACK_SECONDS
        }
        DeliveryStatus::Accepted => is_overdue,
        _ => matches!(status, DeliveryStatus::Failed | DeliveryStatus::NoContact),
    };
    let mut confirmations = extras().filter_map(|extras| extras.attendance_confirmed_at);
    let has_confirmed =
        confirmations.any(|at| at >= changed) && !is_cancelled && !is_stranded(view, id);
    let is_expected = now < visit.start && booking.status != Status::Arrived;
    let delivery = v1::Delivery {
        name: names::commitment_name(booking.status, id),
        kind: topic.map_or(MessageKind::Unspecified, |topic| kind_and_name(topic).0).into(),
        status: status.into(),
        update_time: time::timestamp(updated),
        ..Default::default()
    };
    // One call covers all slots of a long visit.
    let slots = view.visit_bookings_in_service(id).into_iter();
    let mut alike =
        slots.filter(|it| view.commitment(*it).is_some_and(|it| it.status == booking.status));
    let is_first_slot = alike.next() == Some(id);
    Some((delivery, is_unreached && is_expected && is_first_slot && !has_confirmed))
}

/// If no receipt is expected, an accepted message counts as delivered.
fn awaits_receipt(delivery: &Delivery) -> bool {
    delivery.accepted && delivery.receipts.is_some_and(Providers::awaits_receipt)
}

fn is_receipt_overdue(gateway: &GatewayState, delivery: &Delivery, now: Moment) -> bool {
    let receipts = delivery.receipts.unwrap_or_default();
    let age = now.seconds_since(delivery.updated);
    let messenger = gateway.settings.messenger.borrow();
    awaits_receipt(delivery)
        && messenger.as_ref().is_some_and(|it| it.providers.is_receipt_overdue(receipts, age))
}

pub(super) async fn record_call(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RecordCallRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    if input.name.starts_with(LineId::prefix()) {
        let operation = |_: &View, input: &_| Ok(pickups::record_call(input)?);
        return gateway.change_without_result(call, input, operation).await;
    }
    if input.name.starts_with(AttachmentId::prefix()) {
        let operation = |view: &View, input: &_| Ok(results::record_call(view, input)?);
        return gateway.change_without_result(call, input, operation).await;
    }

    let commitment = names::commitment("name", &input.name)?;
    let reached = input.reached;
    let operation = |view: &View, _: &_| {
        let call = Operation::RecordCall(RecordCall { commitment, reached });
        Ok(recovery::call_about_missing(view, commitment, reached).unwrap_or(call))
    };
    gateway.change_without_result(call, input, operation).await
}
