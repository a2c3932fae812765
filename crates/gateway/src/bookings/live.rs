//! Lists a facility's services, and its live commitments.

use ledger::View;
use ledger::model::{CommitmentId, FacilityId, Service, ServiceId};
use std::collections::BTreeSet;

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

/// Iterates in ID order, starting at `from`, over the services of one facility or of all.
pub(crate) fn services_from(
    view: &View,
    facility: Option<FacilityId>,
    from: ServiceId,
) -> Box<dyn Iterator<Item = (ServiceId, &Service)> + '_> {
    let Some(facility) = facility else { return Box::new(view.services_from(from)) };
    let services = view.facility(facility).into_iter().flat_map(|record| &record.services);
    let ids: BTreeSet<_> = services.map(|(_, id)| *id).filter(|id| *id >= from).collect();
    Box::new(ids.into_iter().filter_map(|id| Some((id, view.service(id)?))))
}
