//! Follows a booking's moves, so that the number on an old slip still finds the appointment.

use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::bookings::read::read_booking;
use crate::errors::ApiError;
use crate::journal::index_wait::require_index;
use crate::limits::MOVES_FOLLOWED_MAX;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::{names, v1};
use ledger::model::CommitmentId;
use ledger::{EventKind, Rejection, ScheduleEvent, View};
use replica::Replica;
use replica::history::{HistoryError, HistoryQuery, HistorySubject, PAGE_ENTRIES_MAX};

/// Handles `GetCurrentBooking`.
pub(super) async fn find_current(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetCurrentBookingRequest,
) -> Result<v1::GetBookingResponse, ApiError> {
    let mut id = names::commitment("name", &input.name)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    for _ in 0..MOVES_FOLLOWED_MAX {
        let Some(next) = successor(gateway, &view, id).await? else { break };
        id = next;
    }
    read_booking(gateway, call, &view, id, &input.name)
}

async fn successor(
    gateway: &GatewayState,
    view: &View,
    id: CommitmentId,
) -> Result<Option<CommitmentId>, ApiError> {
    if let Some(booking) = view.commitment(id) {
        return Ok(booking.extras().successor);
    }
    if view.missing_commitment_error(id) != Rejection::Forgotten {
        return Ok(None);
    }
    require_index(gateway, view.revision(), None).await?;
    let replica = gateway.replica.clone();
    let read = spawn_blocking(move || successor_in_history(&replica, id));
    Ok(read.await.map_err(|_| ErrorReason::Stopping)??)
}

fn successor_in_history(
    replica: &Replica,
    id: CommitmentId,
) -> Result<Option<CommitmentId>, HistoryError> {
    let mut query = HistoryQuery {
        subject: HistorySubject::Commitment(id),
        merged_person_ids: Vec::new(),
        after: None,
        limit: PAGE_ENTRIES_MAX,
    };
    // The last move counts, because a restore to an earlier time can undo one.
    let mut last = None;
    loop {
        let page = replica.history(&query)?;
        for event in page.entries.iter().flat_map(|entry| &entry.events) {
            if let EventKind::Schedule(ScheduleEvent::Replaced { successor, .. }) = &event.kind {
                last = Some(*successor);
            }
        }
        if page.next.is_none() {
            return Ok(last);
        }
        query.after = page.next;
    }
}
