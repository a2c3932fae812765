//! Finds the patients of visits that the ledger has evicted, so that an agenda keeps its names.

use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use ledger::model::{CommitmentId, Ending, FacilityId, PersonId, Place};
use ledger::{Event, EventKind};
use replica::Replica;
use replica::history::{HistoryQuery, HistorySubject, PAGE_ENTRIES_MAX};
use std::collections::BTreeMap;

/// An appointment that was still booked at its time.
#[derive(Clone, Copy)]
pub(super) struct PastVisit {
    pub facility: FacilityId,
    pub person: PersonId,
}

/// Returns the past visits among these bookings, as far as this node's history has them.
pub(super) async fn find(
    gateway: &GatewayState,
    ids: Vec<CommitmentId>,
) -> Result<BTreeMap<CommitmentId, PastVisit>, ApiError> {
    if ids.is_empty() {
        return Ok(BTreeMap::new());
    }

    let replica = gateway.replica.clone();
    let visits = spawn_blocking(move || {
        ids.into_iter().filter_map(|id| Some((id, read(&replica, id)?))).collect::<BTreeMap<_, _>>()
    });
    Ok(visits.await.map_err(|_| ErrorReason::Stopping)?)
}

fn read(replica: &Replica, id: CommitmentId) -> Option<PastVisit> {
    let query = HistoryQuery {
        subject: HistorySubject::Commitment(id),
        merged_person_ids: Vec::new(),
        after: None,
        limit: PAGE_ENTRIES_MAX,
    };
    let page = replica.history(&query).ok()?;
    let entry = page.entries.first()?;
    Some(PastVisit {
        facility: entry.events.iter().find_map(facility_of_visit)?,
        person: entry.person()?,
    })
}

fn facility_of_visit(event: &Event) -> Option<FacilityId> {
    let EventKind::Ended { place: Place::Slot(_), ending, .. } = event.kind else {
        return None;
    };
    event
        .facility
        .filter(|_| matches!(ending, Ending::Fulfilled | Ending::NoShow | Ending::Unreported))
}
