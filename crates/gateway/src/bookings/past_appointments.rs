//! Rebuilds appointments that the ledger has evicted from their events.

use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::{commitment, request};
use api::v1::ErrorReason;
use api::{names, time, v1};
use ledger::model::{CommitmentId, Place, Status};
use ledger::{EventKind, ScheduleEvent, View};
use replica::history::{HistoryEntry, HistoryQuery, HistorySubject, PAGE_ENTRIES_MAX};

/// Returns the current state of the appointment in a history entry; `None` for a bed.
pub(crate) async fn current_state(
    gateway: &GatewayState,
    view: &View,
    entry: &HistoryEntry,
) -> Result<Option<v1::Commitment>, ApiError> {
    let id = entry.commitment;
    // A cancelled booking can outlive its agenda. Only its events then describe its slots.
    let record = view.commitment(id).filter(|record| view.service_of(record.place).is_some());
    let retained = record.map(|record| commitment::message(gateway, view, id, record));
    if let Some(appointment) = retained.filter(|it| it.slot_start_time.is_some()) {
        return Ok(Some(appointment));
    }
    let Some(mut appointment) = replay(view, entry) else { return Ok(None) };
    if appointment.joint_count > 1 {
        appointment.joint_slots = joint_slots(gateway, view, &appointment).await?;
    }
    Ok(Some(appointment))
}

/// Returns an appointment's final state; `None` unless the events have its grant and its end.
fn replay(view: &View, entry: &HistoryEntry) -> Option<v1::Commitment> {
    let mut appointment = v1::Commitment { id: entry.commitment.0, ..Default::default() };
    for event in &entry.events {
        match &event.kind {
            EventKind::Granted { place: place @ Place::Slot(_), service, start, group, .. } => {
                let slot = commitment::granted_slot(view, *place, *start);
                appointment.place = slot.name;
                appointment.slot_start_time = slot.start_time;
                appointment.slot_end_time = slot.end_time;
                appointment.service = names::service_name(view, *service);
                appointment.joint_index = group.index.into();
                appointment.joint_count = group.count.into();
                appointment.grant_time = time::timestamp(event.moment);
                appointment.time_zone = commitment::time_zone_name(view, event.facility);
            }
            EventKind::Ended { ending, .. } => {
                let status = Status::Ended(*ending);
                appointment.name = names::commitment_name(status, entry.commitment);
                appointment.set_status(commitment::status_message(status));
                appointment.end_time = time::timestamp(event.moment);
                appointment.person = request::person_bytes(entry.person());
            }
            EventKind::Corrected { .. } => appointment.end_time = None,
            EventKind::Schedule(ScheduleEvent::Replaced { successor, .. }) => {
                appointment.transferred_to = names::booking_name(*successor);
            }
            EventKind::Referral { referral, .. } => {
                appointment.referral = names::referral_name(*referral);
            }
            _ => {}
        }
    }
    (appointment.grant_time.is_some() && appointment.end_time.is_some()).then_some(appointment)
}

/// Returns the slots of an appointment's service that were granted together with it.
async fn joint_slots(
    gateway: &GatewayState,
    view: &View,
    appointment: &v1::Commitment,
) -> Result<Vec<v1::Slot>, ApiError> {
    let first = appointment.id.saturating_sub(appointment.joint_index.into());
    let members = first..first + u64::from(appointment.joint_count);
    let replica = gateway.replica.clone();
    let read = move |id| {
        replica.history(&HistoryQuery {
            subject: HistorySubject::Commitment(CommitmentId(id)),
            merged_person_ids: Vec::new(),
            after: None,
            limit: PAGE_ENTRIES_MAX,
        })
    };
    let pages = spawn_blocking(|| members.map(read).collect::<Result<Vec<_>, _>>())
        .await
        .map_err(|_| ErrorReason::Stopping)??;
    let events = pages.iter().flat_map(|page| &page.entries).flat_map(|entry| &entry.events);
    let slots = events.filter_map(|event| match event.kind {
        EventKind::Granted { place, service, start, .. }
            if names::service_name(view, service) == appointment.service =>
        {
            Some(commitment::granted_slot(view, place, start))
        }
        _ => None,
    });
    Ok(slots.collect())
}
