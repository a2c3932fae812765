//! Finds the visit of a walk-in whom another counter had noted too. The ledger rejects a second
//! visit only while the first one is open.

use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::journal::index_wait::require_index;
use crate::limits::OFFLINE_RECENT_BOOKINGS_MAX;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use ledger::model::{Ending, OfflineEntry, PersonId, Place};
use ledger::{Event, EventKind, View};
use replica::history::{HistoryQuery, HistorySubject};

/// Returns whether the person completed a visit to the entry's service after the entry was made.
pub(super) async fn was_seen_since(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
    entry: &OfflineEntry,
) -> Result<bool, ApiError> {
    // This entry has just registered the patient.
    if view.person(person).is_err() {
        return Ok(false);
    }

    let mut merged_person_ids = view.ids_of(person);
    let subject = HistorySubject::Person(merged_person_ids.remove(0));
    let query = HistoryQuery {
        subject,
        merged_person_ids,
        after: None,
        limit: OFFLINE_RECENT_BOOKINGS_MAX,
    };
    require_index(gateway, view.revision(), None).await?;
    let replica = gateway.replica.clone();
    let read = spawn_blocking(move || replica.history(&query));
    let page = read.await.map_err(|_| ErrorReason::Stopping)??;

    let is_visit = |event: &Event| match event.kind {
        EventKind::Ended { place: Place::Slot(slot), ending: Ending::Fulfilled, .. } => {
            let service = view.agenda(slot.agenda).map(|agenda| agenda.service);
            event.moment >= entry.time && service == entry.service
        }
        _ => false,
    };
    Ok(page.entries.iter().flat_map(|booking| &booking.events).any(is_visit))
}
