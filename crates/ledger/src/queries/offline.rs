//! Queries about the devices that may work without a connection, and their entries.

use crate::ledger::Ledger;
use crate::model::{Author, FacilityId, OfflineDevice, OfflineRecord};

impl Ledger {
    /// Returns a device, if it is enabled at this facility.
    #[must_use]
    pub fn offline_device(&self, facility: FacilityId, id: u64) -> Option<&OfflineDevice> {
        self.state().offline.device(facility, id)
    }

    /// Iterates over a facility's enabled devices.
    pub fn offline_devices_of(
        &self,
        facility: FacilityId,
    ) -> impl Iterator<Item = (u64, &OfflineDevice)> {
        self.state().offline.devices_of(facility)
    }

    /// Iterates over all enabled devices.
    pub fn offline_devices(&self) -> impl Iterator<Item = (FacilityId, u64, &OfflineDevice)> {
        self.state().offline.devices()
    }

    /// Whether a login may enable its facility's devices.
    #[must_use]
    pub fn manages_offline_devices(&self, login: Author) -> bool {
        self.state().manages_offline_devices(login)
    }

    /// Returns a received entry, while it is retained.
    #[must_use]
    pub fn offline_record(&self, id: u64) -> Option<&OfflineRecord> {
        self.state().offline.record(id)
    }

    /// Iterates over all retained entries.
    pub fn offline_records(&self) -> impl Iterator<Item = &OfflineRecord> {
        self.state().offline.records()
    }

    /// Iterates over a facility's worklist.
    pub fn offline_conflicts(&self, facility: FacilityId) -> impl Iterator<Item = &OfflineRecord> {
        self.state().offline_conflicts(facility)
    }
}
