//! Watches: the current state first, if requested, and then the changes.

use super::events::{self, EventFilter, WatchUpdate};
use super::{ResponseStream, is_operator_or_auditor, until_drained};
use crate::access::Resource;
use crate::admission::CallContext;
use crate::bookings::live::services_from;
use crate::errors::ApiError;
use crate::limits::INITIAL_STATE_BATCH_MAX;
use crate::state::GatewayState;
use api::convert::{capacity, event};
use api::{names, v1};
use futures::StreamExt;
use ledger::model::{ExportKind, FacilityId, Moment, Revision, ServiceId, Text};
use ledger::operations::RecordExport;
use ledger::{Event, EventKind, View};
use std::sync::Arc;
use v1::watch_capacity_response::Message as Capacity;
use v1::watch_response::Message as Anything;

/// A watch of beds and slots.
pub(crate) type CapacityWatch = ResponseStream<v1::WatchCapacityResponse>;
/// A watch of all events.
pub(crate) type Watch = ResponseStream<v1::WatchResponse>;

/// Opens a watch of beds and slots.
pub(crate) async fn open_capacity(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::WatchCapacityRequest,
) -> Result<CapacityWatch, ApiError> {
    let permit = gateway.resumable_stream_permit()?;
    let view = gateway.replica.view();
    let facility = read_facility(&view, &input.facility)?;
    let (from, current) = match input.resume_after_revision {
        Some(revision) => (Revision(revision), Vec::new()),
        None => (view.revision(), current_capacities(&view, facility, gateway.now(&view))),
    };
    let watch = gateway.watch_after(from, call.deadline).await?;
    let filter = EventFilter { facility, to_message: capacity_event_message };
    let language = call.language;
    let changes =
        events::watch_updates(Arc::clone(gateway), watch, from, filter).map(move |update| {
            let _permit = &permit;
            update.map_err(|error| error.status(language)).map(|update| match update {
                WatchUpdate::Events(events) => Capacity::Events(events),
                WatchUpdate::Bookmark(bookmark) => Capacity::Bookmark(bookmark),
            })
        });
    let current =
        futures::stream::iter(current.into_iter().map(|part| Ok(Capacity::Current(part))));
    let messages = current
        .chain(changes)
        .map(|message| Ok(v1::WatchCapacityResponse { message: Some(message?) }));
    Ok(until_drained(gateway, call, messages))
}

/// Opens a watch of all events.
pub(crate) async fn open(
    gateway: &Arc<GatewayState>,
    call: &CallContext,
    input: &v1::WatchRequest,
) -> Result<Watch, ApiError> {
    let permit = gateway.resumable_stream_permit()?;
    let view = gateway.replica.view();
    // If the request names no facility, default to the caller's own facility when the caller is
    // restricted to it.
    let own = if call.caller.own_resources_only { call.caller.facility } else { None };
    let own = own.and_then(|code| view.resolve_clues(&code));
    let facility = read_facility(&view, &input.facility)?.or(own);
    let from = input.resume_after_revision.map_or(view.revision(), Revision);
    let watch = gateway.watch_after(from, call.deadline).await?;
    if let Some(facility) = facility {
        gateway.check_access(call, &view, &Resource::Facility(facility))?;
        gateway.record_list_read(call, facility);
    }
    if facility.is_none() || is_operator_or_auditor(call, None)? {
        let kind = ExportKind::Watch;
        let last = view.revision();
        let to = Text::default();
        gateway.record_export(call, None, RecordExport { kind, first: from, last, to }).await?;
    }
    let filter = EventFilter { facility, to_message: events::any_event_message };
    let language = call.language;
    let messages =
        events::watch_updates(Arc::clone(gateway), watch, from, filter).map(move |update| {
            let _permit = &permit;
            let message = match update.map_err(|error| error.status(language))? {
                WatchUpdate::Events(events) => Anything::Events(events),
                WatchUpdate::Bookmark(bookmark) => Anything::Bookmark(bookmark),
            };
            Ok(v1::WatchResponse { message: Some(message) })
        });
    Ok(until_drained(gateway, call, messages))
}

fn read_facility(view: &View, name: &str) -> Result<Option<FacilityId>, ApiError> {
    if name.is_empty() {
        return Ok(None);
    }
    Ok(Some(names::facility(view, "facility", name)?))
}

/// Returns the current bed capacities, split into messages.
fn current_capacities(
    view: &View,
    facility: Option<FacilityId>,
    now: Moment,
) -> Vec<v1::CurrentCapacities> {
    let selected = services_from(view, facility, ServiceId(0));
    let capacities: Vec<_> =
        selected.filter_map(|(id, record)| capacity::message(view, id, record, now)).collect();
    let part = |part: &[v1::Capacity]| v1::CurrentCapacities {
        capacities: part.to_vec(),
        revision: 0,
        complete: false,
    };
    let mut parts: Vec<_> = capacities.chunks(INITIAL_STATE_BATCH_MAX).map(part).collect();
    if parts.is_empty() {
        parts.push(part(&[]));
    }
    if let Some(last) = parts.last_mut() {
        last.revision = view.revision().0;
        last.complete = true;
    }
    parts
}

/// Converts an event that changes bed or slot capacity to a message, with its personal data
/// removed. Returns `None` for all other events.
fn capacity_event_message(
    gateway: &GatewayState,
    view: &View,
    event_record: &Event,
) -> Option<v1::Event> {
    let changes_capacity = matches!(
        event_record.kind,
        EventKind::CapacityProposed { .. }
            | EventKind::CapacityConfirmed { .. }
            | EventKind::Staff(ledger::StaffEvent::BedsStated { .. })
            | EventKind::ClaimHeld { .. }
            | EventKind::BedsChanged { .. }
            | EventKind::Returned { .. }
            | EventKind::AgendaPublished { .. }
            | EventKind::SlotsBlocked { .. }
            | EventKind::Schedule(ledger::ScheduleEvent::SlotsDropped { .. })
            | EventKind::Schedule(ledger::ScheduleEvent::SlotsSuspended { .. })
            | EventKind::Schedule(ledger::ScheduleEvent::QuotasSet { .. })
            | EventKind::AgendaWithdrawn { .. }
            | EventKind::ServiceClosed { .. }
            | EventKind::Granted { .. }
            | EventKind::Ended { .. }
            | EventKind::Corrected { .. }
    );
    if !changes_capacity {
        return None;
    }
    let mut message = event::message(gateway, view, event_record);
    message.author = None;
    if let Some(v1::event::Happening::Commitment(commitment)) = &mut message.happening {
        commitment.person.clear();
        commitment.basis = None;
        commitment.reason.clear();
    }
    Some(message)
}
