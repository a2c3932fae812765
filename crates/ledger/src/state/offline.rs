//! The devices that may work without a connection, and the entries that they have sent.

use super::{ApplyContext, State};
use crate::digest::{Digest, record_hash};
use crate::limits::{
    EXPIRIES_PER_ENTRY_MAX, OFFLINE_DEVICE_NAME_BYTES_MAX, OFFLINE_ENTRY_RETENTION_SECONDS,
};
use crate::model::{
    FacilityId, Moment, OfflineDevice, OfflineEntry, OfflineProblem, OfflineRecord, Text,
};
use crate::{EventKind, StaffEvent};
use imbl::{OrdMap, OrdSet};

/// The keys that are hashed with the records, so that the two tables hash differently.
const DEVICE_DIGEST_KEY: u64 = 730;
const RECORD_DIGEST_KEY: u64 = 731;

/// The enabled devices and the received entries.
#[derive(Clone, Debug, Default)]
pub(crate) struct Offline {
    devices: OrdMap<(FacilityId, u64), OfflineDevice>,
    records: OrdMap<u64, OfflineRecord>,
    /// The number of records of each facility. Derived from `records`.
    counts: OrdMap<FacilityId, usize>,
    /// The open records, as (facility, entry). Derived from `records`.
    open: OrdSet<(FacilityId, u64)>,
    /// The closed records, oldest first. Derived from `records`.
    closed: OrdSet<(Moment, u64)>,
    /// The sum of the record hashes. Derived from `devices` and `records`.
    digest: Digest,
}

impl Offline {
    pub fn device(&self, facility: FacilityId, id: u64) -> Option<&OfflineDevice> {
        self.devices.get(&(facility, id))
    }

    pub fn devices(&self) -> impl Iterator<Item = (FacilityId, u64, &OfflineDevice)> {
        self.devices.iter().map(|((facility, id), device)| (*facility, *id, device))
    }

    pub fn devices_of(&self, facility: FacilityId) -> impl Iterator<Item = (u64, &OfflineDevice)> {
        let own = self.devices.range((facility, 0)..=(facility, u64::MAX));
        own.map(|((_, id), device)| (*id, device))
    }

    /// Replaces a device, or removes it.
    pub fn put_device(&mut self, facility: FacilityId, id: u64, device: Option<OfflineDevice>) {
        if let Some(former) = self.devices.remove(&(facility, id)) {
            self.digest = self.digest.minus(device_hash(facility, id, &former));
        }
        if let Some(device) = device {
            self.digest = self.digest.plus(device_hash(facility, id, &device));
            self.devices.insert((facility, id), device);
        }
    }

    pub fn record(&self, id: u64) -> Option<&OfflineRecord> {
        self.records.get(&id)
    }

    pub fn records(&self) -> impl Iterator<Item = &OfflineRecord> {
        self.records.values()
    }

    pub fn count(&self) -> usize {
        self.records.len()
    }

    pub fn count_of(&self, facility: FacilityId) -> usize {
        self.counts.get(&facility).copied().unwrap_or(0)
    }

    pub fn put_record(&mut self, record: OfflineRecord) {
        let OfflineEntry { id, facility, .. } = record.entry;
        self.remove_record(id);

        match record.closed {
            Some(closed) => drop(self.closed.insert((closed, id))),
            None => drop(self.open.insert((facility, id))),
        }
        self.counts.insert(facility, self.count_of(facility) + 1);
        self.digest = self.digest.plus(record_hash(RECORD_DIGEST_KEY, &record));
        self.records.insert(id, record);
    }

    fn remove_record(&mut self, id: u64) {
        let Some(record) = self.records.remove(&id) else { return };
        let facility = record.entry.facility;

        match record.closed {
            Some(closed) => drop(self.closed.remove(&(closed, id))),
            None => drop(self.open.remove(&(facility, id))),
        }
        self.counts.insert(facility, self.count_of(facility) - 1);
        self.digest = self.digest.minus(record_hash(RECORD_DIGEST_KEY, &record));
    }

    /// Evicts closed records that are past their retention.
    pub fn evict(&mut self, now: Moment) {
        for _ in 0..EXPIRIES_PER_ENTRY_MAX {
            match self.closed.get_min() {
                Some(&(closed, id))
                    if now.seconds_since(closed) > OFFLINE_ENTRY_RETENTION_SECONDS =>
                {
                    self.remove_record(id);
                }
                _ => break,
            }
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        let devices = self.devices().map(|(facility, id, it)| device_hash(facility, id, it));
        let records = self.records().map(|record| record_hash(RECORD_DIGEST_KEY, record));
        devices.chain(records).fold(Digest::default(), Digest::plus)
    }
}

fn device_hash(facility: FacilityId, id: u64, device: &OfflineDevice) -> u64 {
    record_hash(DEVICE_DIGEST_KEY, &(facility, id, device))
}

impl State {
    /// Iterates over a facility's worklist, which includes those of the facilities merged into it.
    pub fn offline_conflicts(&self, facility: FacilityId) -> impl Iterator<Item = &OfflineRecord> {
        let open = &self.offline.open;
        let first = open.get_min().map(|(owner, _)| *owner);
        let owners = core::iter::successors(first, move |last| {
            open.range((FacilityId(last.0 + 1), 0)..).next().map(|(owner, _)| *owner)
        });

        owners
            .filter(move |owner| self.responsible_facility(*owner) == facility)
            .flat_map(move |owner| open.range((owner, 0)..=(owner, u64::MAX)))
            .filter_map(move |(_, id)| self.offline.record(*id))
    }
}

impl ApplyContext<'_> {
    /// Enables a device under this name, or disables it, and journals that.
    pub fn put_offline_device(
        &mut self,
        facility: FacilityId,
        device: u64,
        name: Option<Text<OFFLINE_DEVICE_NAME_BYTES_MAX>>,
    ) {
        let enabled = self.moment;
        let record = name.clone().map(|name| OfflineDevice { name, enabled });
        self.state.offline.put_device(facility, device, record);

        self.emit(None, EventKind::Staff(StaffEvent::OfflineDevicePut { facility, device, name }));
    }

    /// Stores and journals the state of an entry. A known entry keeps its patient and its note.
    pub fn put_offline_entry(
        &mut self,
        entry: OfflineEntry,
        problem: Option<OfflineProblem>,
        is_open: bool,
    ) {
        let former = self.state.offline.record(entry.id);
        let person = former.and_then(|record| record.person);
        let note = former.map(|record| record.note.clone()).unwrap_or_default();
        let closed = (!is_open).then_some(self.moment);
        self.state.offline.put_record(OfflineRecord { entry, problem, closed, person, note });

        self.emit(None, EventKind::Staff(StaffEvent::OfflineEntryPut { entry, problem, is_open }));
    }
}
