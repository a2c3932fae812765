//! Generates the operations of devices that work without a connection.

use super::draft::CommandDraft;
use ledger::Operation;
use ledger::model::{
    FacilityId, Moment, OfflineEntry, OfflineKind, OfflineProblem, Place, Status, Text,
};
use ledger::operations::{PutOfflineDevice, RecordOfflineEntry, SettleOfflineEntry};

/// The range of entries' numbers, which is small enough for repetitions.
const ENTRY_NUMBERS: u32 = 60;

impl CommandDraft<'_> {
    /// Generates an entry, or enables the device that it needs.
    pub fn offline_entry(&mut self) -> Operation {
        let kind = self.rng.one_of(OfflineKind::ALL);
        let booking = self.pick_commitment(|it| {
            it.status == Status::Booked && matches!(it.place, Place::Slot(_))
        });
        let place = match (kind, self.model.commitments.get(&booking)) {
            (OfflineKind::BedCount, _) => {
                Place::Bed(self.pick_service(|service| service.profile.kind.is_bed()))
            }
            (OfflineKind::Arrival | OfflineKind::NoShow, Some(booking)) => booking.place,
            _ => Place::Slot(self.pick_slot()),
        };
        let service = self.model.service_of(place);
        let owner = service.and_then(|id| self.model.services.get(&id)).map(|it| it.facility);
        let facility = match owner {
            Some(owner) if !self.rng.once_in(10) => owner,
            _ => self.pick_facility(),
        };
        let device = u64::from(self.rng.once_in(10));
        if !self.model.offline_devices.contains_key(&(facility, device)) && self.rng.once_in(2) {
            return self.put_offline_device(facility, device);
        }

        let report =
            service.filter(|_| kind == OfflineKind::BedCount).map(|it| self.valid_report(it));
        let ago = self.rng.one_of([0, 1, 200, 4_000, 700_000]);
        let entry = OfflineEntry {
            id: self.rng.below(ENTRY_NUMBERS).into(),
            facility,
            device,
            kind,
            time: Moment::from_seconds(self.now.seconds().saturating_sub(ago)),
            booking: Some(booking),
            service,
            quantity: report.as_ref().map_or(0, |report| report.available),
        };
        Operation::RecordOfflineEntry(RecordOfflineEntry {
            entry,
            problem: self.rng.once_in(12).then_some(OfflineProblem::PatientUnclear),
            person: self.optional_person(),
            note: self.reason(),
            slots: vec![place],
            beds: report.map(|report| report.beds),
        })
    }

    /// Settles or reopens an entry, or changes a device.
    pub fn manage_offline_work(&mut self) -> Operation {
        let facility = self.pick_facility();
        if self.rng.once_in(3) {
            return self.put_offline_device(facility, 0);
        }

        let first = self.rng.below(ENTRY_NUMBERS).into();
        let known = self.model.offline_records.range(first..).next().map(|(_, it)| it.entry);
        let (facility, entry) = known.map_or((facility, first), |it| (it.facility, it.id));
        let reopen = self.rng.once_in(3);
        Operation::SettleOfflineEntry(SettleOfflineEntry { facility, entry, reopen })
    }

    fn put_offline_device(&mut self, facility: FacilityId, device: u64) -> Operation {
        let name = Text::new(self.rng.one_of(["Ventanilla", "Urgencias"]))
            .ok()
            .filter(|_| !self.rng.once_in(6));
        Operation::PutOfflineDevice(PutOfflineDevice { facility, device, name })
    }
}
