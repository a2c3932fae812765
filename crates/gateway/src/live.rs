//! Lists a facility's live commitments: the holds and bookings that have not ended.

use ledger::View;
use ledger::model::{CommitmentId, FacilityId};

/// Returns the IDs of a facility's live commitments (holds and bookings that have not ended),
/// ordered by service and ID.
pub(crate) fn live_commitments(view: &View, facility: FacilityId) -> Vec<CommitmentId> {
    let services = view
        .facility(facility)
        .map(|record| record.services.as_slice())
        .unwrap_or_default()
        .iter()
        .filter_map(|(_, id)| view.service(*id));
    services.flat_map(|service| view.live_commitments_of(service)).collect()
}
