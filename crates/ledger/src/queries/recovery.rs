//! Queries on the worklist of a restore.

use crate::ledger::Ledger;
use crate::model::{FacilityId, RecoveryItem, RecoverySubject, ServiceId};
use alloc::vec::Vec;

impl Ledger {
    /// Iterates over all stored items, for a checkpoint.
    pub fn recovery_records(&self) -> impl Iterator<Item = &RecoveryItem> {
        self.state().worklist.iter()
    }

    /// Returns the stored item about a subject, even if it needs no attention.
    #[must_use]
    pub fn recovery_record(&self, subject: RecoverySubject) -> Option<&RecoveryItem> {
        self.state().worklist.get(subject)
    }

    /// Returns the item about a subject, if it is open.
    #[must_use]
    pub fn open_recovery_item(&self, subject: RecoverySubject) -> Option<&RecoveryItem> {
        let item = self.recovery_record(subject)?;
        (!item.dismissed && self.state().is_item_current(item)).then_some(item)
    }

    /// Returns the open and the dismissed items of one facility or of all, in the order of their
    /// subjects' keys.
    #[must_use]
    pub fn recovery_items(&self, facility: Option<FacilityId>) -> Vec<&RecoveryItem> {
        let state = self.state();
        let mut items = match facility {
            Some(facility) => state.recovery_items_at(facility),
            None => state.worklist.listed().collect(),
        };

        items.retain(|item| item.until > state.moment || item.start.is_none());
        items.retain(|item| state.is_item_current(item));
        items.sort_unstable_by_key(|item| item.subject.key());
        items
    }

    /// Returns the facility that must settle an item, unless the catalogue lacks it.
    #[must_use]
    pub fn facility_of_item(&self, item: &RecoveryItem) -> Option<FacilityId> {
        self.state().facility_of_item(item)
    }

    /// Returns an item's ward or clinic, unless the catalogue lacks it.
    #[must_use]
    pub fn service_of_item(&self, item: &RecoveryItem) -> Option<ServiceId> {
        self.state().service_of_item(item)
    }
}
