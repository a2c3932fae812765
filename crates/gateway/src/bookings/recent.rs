//! Finds bookings through their recent events, where the ledger has no index of them.

use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::journal::index_wait::require_index;
use crate::limits::RECENT_EVENT_PAGES_MAX;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use ledger::limits::CORRECTION_WINDOW_SECONDS;
use ledger::model::{Author, CommitmentId, FacilityId, Moment, Revision, Status};
use ledger::{EventKind, View};
use replica::history::{AuditTrailKey, PAGE_ENTRIES_MAX};
use std::collections::BTreeSet;

/// Returns a facility's holds and bookings that ended within the correction window.
pub(crate) async fn ended_at(
    gateway: &GatewayState,
    view: &View,
    facility: FacilityId,
) -> Result<Vec<CommitmentId>, ApiError> {
    let since = gateway.now(view).seconds().saturating_sub(CORRECTION_WINDOW_SECONDS);
    let trail = AuditTrailKey::Facility(facility);
    let is_ending = |kind: &EventKind| matches!(kind, EventKind::Ended { .. });
    let ids =
        search(gateway, view.revision(), trail, Moment::from_seconds(since), is_ending).await?;
    // The trail also has what the facility's staff did elsewhere, and endings that were undone.
    let has_ended_here = |id: &CommitmentId| {
        view.commitment(*id).is_some_and(|booking| {
            let service = view.service_of(booking.place);
            matches!(booking.status, Status::Ended(_))
                && service.is_some_and(|(_, service)| service.facility == facility)
        })
    };
    Ok(ids.into_iter().filter(has_ended_here).collect())
}

/// Returns the holds and bookings that a staff member made recently, at any facility.
pub(crate) async fn made_by(
    gateway: &GatewayState,
    revision: Revision,
    author: Author,
) -> Result<BTreeSet<CommitmentId>, ApiError> {
    let is_grant = |kind: &EventKind| matches!(kind, EventKind::Granted { .. });
    search(gateway, revision, AuditTrailKey::Author(author), Moment::ZERO, is_grant).await
}

/// Returns the commitments of a trail's newest events that match and are not older than `since`.
async fn search(
    gateway: &GatewayState,
    revision: Revision,
    trail: AuditTrailKey,
    since: Moment,
    is_match: fn(&EventKind) -> bool,
) -> Result<BTreeSet<CommitmentId>, ApiError> {
    require_index(gateway, revision, None).await?;
    let replica = gateway.replica.clone();
    let read = move || -> Result<_, ApiError> {
        let mut ids = BTreeSet::new();
        let mut after = None;
        for _ in 0..RECENT_EVENT_PAGES_MAX {
            let page =
                replica.audit_trail_events(trail, revision, after.as_ref(), PAGE_ENTRIES_MAX)?;
            for event in &page.events {
                if event.moment < since {
                    return Ok(ids);
                } else if is_match(&event.kind) {
                    ids.extend(event.kind.commitment());
                }
            }
            after = page.next;
            if after.is_none() {
                break;
            }
        }
        Ok(ids)
    };
    spawn_blocking(read).await.map_err(|_| ErrorReason::Stopping)?
}
