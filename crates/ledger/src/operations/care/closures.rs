//! How stock, reservations and owed documents follow the closure or merge of their facility.

use crate::model::{FacilityId, Feature, LineId, Pharmacy};
use crate::state::ApplyContext;
use alloc::vec::Vec;

impl ApplyContext<'_> {
    /// Empties a closed facility's pharmacy, and declines the documents that it owes, so that their
    /// readers stop waiting.
    pub(crate) fn close_care_at(&mut self, facility: FacilityId) {
        if !self.state.level.supports(Feature::DependentRecords) {
            return;
        }
        self.empty_pharmacy(facility);
        self.offer_due_stock();
        let state = &*self.state;
        let owed: Vec<_> = state
            .rows_at(&state.care.requests, facility, 0)
            .filter(|(_, request)| {
                request.is_owed() && state.surviving_facility(request.custodian) == facility
            })
            .map(|(id, request)| (id, request.clone()))
            .collect();
        for (id, request) in owed {
            self.decline_request(id, request);
        }
    }

    /// Moves a duplicate facility's reservations to the surviving one, as far as its stock covers
    /// them. Both records describe one shelf, so their counts are never added: the survivor takes
    /// the duplicate's only if it has none.
    pub(crate) fn merge_pharmacy(&mut self, duplicate: FacilityId, into: FacilityId) {
        if !self.state.level.supports(Feature::DependentRecords) {
            return;
        }
        let pharmacies = &self.state.care.pharmacies;
        if pharmacies.get(into.0.into()).is_none()
            && let Some(stock) = pharmacies.get(duplicate.0.into()).cloned()
        {
            self.state.care_mut().put_pharmacy(into, Pharmacy { sequence: 0, ..stock });
        }
        for line in self.empty_pharmacy(duplicate) {
            self.reserve_if_possible(line, into);
        }
        self.offer_due_stock();
    }

    /// Withdraws a pharmacy's stock and releases its reservations. Returns their lines.
    pub(crate) fn empty_pharmacy(&mut self, id: FacilityId) -> Vec<LineId> {
        let lines = self.release_reservations_at(id);
        self.state.care_mut().pharmacies.update(id.0.into(), |stock| stock.shelf = Vec::new());
        lines
    }
}
