//! Models the devices that work without a connection, and their entries.

use super::Model;
use ledger::limits::{
    EXPIRIES_PER_ENTRY_MAX, OFFLINE_DEVICES_PER_FACILITY_MAX, OFFLINE_ENTRY_RETENTION_SECONDS,
};
use ledger::model::{
    Ending, OfflineDevice, OfflineEntry, OfflineKind, OfflineProblem as Problem, OfflineRecord,
    Place, Role, ServiceId, Status, Text, VisitFlags, VisitOptions,
};
use ledger::operations::{
    Arrive, CountBeds, Hold, HoldOrBook, NoShow, PutOfflineDevice, RecordOfflineEntry,
    SettleOfflineEntry,
};
use ledger::{Done, Rejection};
use std::sync::Arc;

impl Model {
    pub(super) fn put_offline_device(&mut self, put: &PutOfflineDevice) -> Result<Done, Rejection> {
        let caller = self
            .author
            .filter(|by| matches!(by.role, Role::Facility | Role::Operator))
            .ok_or(Rejection::RoleMissing)?;
        if self.account_for_login(caller).is_some_and(|account| !account.profile.manager) {
            return Err(Rejection::NotDeviceManager);
        }

        let key = (put.facility, put.device);
        let Some(name) = put.name.clone() else {
            self.offline_devices.remove(&key);
            return Ok(Done::Empty);
        };
        if self.offline_devices.get(&key).is_some_and(|device| device.name == name) {
            return Ok(Done::Empty);
        }
        self.require_open_facility(put.facility)?;
        let others = self.offline_devices.keys().filter(|it| it.0 == put.facility && **it != key);
        if others.count() == OFFLINE_DEVICES_PER_FACILITY_MAX {
            return Err(Rejection::TooManyDevices { max: OFFLINE_DEVICES_PER_FACILITY_MAX as u32 });
        }
        self.offline_devices.insert(key, OfflineDevice { name, enabled: self.moment });
        Ok(Done::Empty)
    }

    pub(super) fn record_offline_entry(
        &mut self,
        operation: &RecordOfflineEntry,
    ) -> Result<Done, Rejection> {
        let entry = operation.entry;
        self.author.filter(|by| by.role == Role::Facility).ok_or(Rejection::RoleMissing)?;
        self.facilities.get(&entry.facility).ok_or(Rejection::UnknownFacility)?;
        if let Some(record) = self.offline_records.get(&entry.id) {
            let is_repetition = record.entry.device == entry.device;
            return if is_repetition { Ok(Done::Empty) } else { Err(Rejection::RequestReused) };
        }

        let problem = self.apply_offline_entry(operation).err();
        let record = OfflineRecord {
            entry,
            problem,
            closed: problem.is_none().then_some(self.moment),
            person: problem.and(operation.person),
            note: if problem.is_some() { operation.note.clone() } else { Text::default() },
        };
        self.offline_records.insert(entry.id, record);
        Ok(Done::Empty)
    }

    fn apply_offline_entry(&mut self, operation: &RecordOfflineEntry) -> Result<(), Problem> {
        let OfflineEntry { facility, device, kind, time, service, .. } = operation.entry;
        if kind == OfflineKind::Discarded {
            return Err(Problem::Discarded);
        }
        self.offline_devices.get(&(facility, device)).ok_or(Problem::DeviceDisabled)?;
        operation.problem.map_or(Ok(()), Err)?;
        if time > self.moment || self.moment.seconds_since(time) > OFFLINE_ENTRY_RETENTION_SECONDS {
            return Err(Problem::UnknownTime);
        }

        let is_own =
            |id: &ServiceId| self.services.get(id).is_some_and(|it| it.facility == facility);
        let service = service.filter(is_own).ok_or(Problem::Rejected);
        match kind {
            OfflineKind::WalkIn => self.apply_offline_walk_in(operation, service?),
            OfflineKind::BedCount => self.apply_offline_count(operation, service?),
            _ => self.apply_offline_attendance(&operation.entry),
        }
    }

    fn apply_offline_attendance(&mut self, entry: &OfflineEntry) -> Result<(), Problem> {
        let id = entry.booking.ok_or(Problem::Rejected)?;
        let booking = self.commitments.get(&id).ok_or(Problem::Ended)?;
        let service = self.service_of(booking.place);
        let facility = service.map(|id| self.services[&id].facility);
        if matches!(booking.place, Place::Bed(_)) || facility != Some(entry.facility) {
            return Err(Problem::Rejected);
        }

        let came = entry.kind == OfflineKind::Arrival;
        match (booking.status, came) {
            (Status::Booked, true) => {}
            (Status::Booked, false) if entry.time >= self.slot_start_or_zero(booking.place) => {}
            (Status::Booked | Status::Held, _) => return Err(Problem::Rejected),
            (Status::Arrived | Status::Ended(Ending::Fulfilled), true)
            | (Status::Ended(Ending::NoShow), false) => return Ok(()),
            (Status::Arrived | Status::Ended(Ending::Fulfilled), _) => {
                return Err(Problem::Arrived);
            }
            (Status::Ended(Ending::NoShow), _) => return Err(Problem::MarkedAbsent),
            (Status::Ended(Ending::Cancelled | Ending::Withdrawn), _) => {
                return Err(Problem::Cancelled);
            }
            (Status::Ended(Ending::Transferred), _) => return Err(Problem::Moved),
            (Status::Ended(_), _) => return Err(Problem::Ended),
        }

        let mut parts = self.visit_of(id);
        parts.retain(|part| self.service_of(self.commitments[part].place) == service);
        parts.sort_by_key(|it| (*it != id, self.slot_start_or_zero(self.commitments[it].place)));
        for commitment in parts {
            let result = if came {
                self.arrive_at(&Arrive::now(commitment), entry.time)
            } else {
                self.no_show(&NoShow { commitment })
            };
            if commitment == id {
                result.map_err(|rejection| problem_of(&rejection))?;
            }
        }
        Ok(())
    }

    fn apply_offline_walk_in(
        &mut self,
        operation: &RecordOfflineEntry,
        service: ServiceId,
    ) -> Result<(), Problem> {
        let person = operation.person.ok_or(Problem::PatientUnclear)?;
        let slots = operation.slots.clone();
        let is_own =
            |it: &Place| matches!(it, Place::Slot(_)) && self.service_of(*it) == Some(service);
        if slots.is_empty() || !slots.iter().all(is_own) {
            return Err(Problem::NoRoom);
        }

        let flags = VisitFlags { walk_in: true, ..VisitFlags::default() };
        let visit = VisitOptions { flags, overbook: true, reject_second_visit: true };
        let hold = Hold::with_defaults(slots, HoldOrBook::Book, Some(person));
        let done = self.hold(&Hold { visit: Some(Arc::new(visit)), ..hold });
        if let Done::Granted(granted) = done.map_err(|rejection| problem_of(&rejection))? {
            let arrived = Some(operation.entry.time);
            self.change_commitment(granted.first, |booking| booking.extras.arrived = arrived);
        }
        Ok(())
    }

    fn apply_offline_count(
        &mut self,
        operation: &RecordOfflineEntry,
        service: ServiceId,
    ) -> Result<(), Problem> {
        let OfflineEntry { time, quantity: available, .. } = operation.entry;
        let beds = operation.beds.ok_or(Problem::Rejected)?;
        let ward = self.services[&service].ward.as_ref().ok_or(Problem::Rejected)?;
        if time < ward.counted_at.unwrap_or(ward.reported_at) {
            return Err(Problem::NewerCount);
        }
        let admitted = self.commitments.values().filter(|it| {
            (it.place, it.status) == (Place::Bed(service), Status::Arrived)
                && it.extras.arrived.is_none_or(|arrived| arrived <= time)
        });
        if admitted.count() > beds.occupied as usize {
            return Err(Problem::CountTooLow);
        }

        let count = CountBeds { service, beds: Some(beds), available, counted: Some(time) };
        self.count_beds(&count).map(drop).map_err(|_| Problem::Rejected)
    }

    pub(super) fn settle_offline_entry(
        &mut self,
        settle: &SettleOfflineEntry,
    ) -> Result<Done, Rejection> {
        self.author.filter(|by| by.role == Role::Facility).ok_or(Rejection::RoleMissing)?;
        let mut record = self
            .offline_records
            .get(&settle.entry)
            .filter(|it| {
                it.problem.is_some()
                    && self.responsible_facility(it.entry.facility) == settle.facility
            })
            .ok_or(Rejection::UnknownOfflineConflict)?
            .clone();

        record.closed = if settle.reopen { None } else { record.closed.or(Some(self.moment)) };
        self.offline_records.insert(settle.entry, record);
        Ok(Done::Empty)
    }

    pub(super) fn evict_offline_records(&mut self) {
        let closed = self.offline_records.iter().filter_map(|(id, it)| Some((it.closed?, *id)));
        let mut old: Vec<_> = closed
            .filter(|(at, _)| self.moment.seconds_since(*at) > OFFLINE_ENTRY_RETENTION_SECONDS)
            .collect();
        old.sort_unstable();

        for (_, id) in old.into_iter().take(EXPIRIES_PER_ENTRY_MAX) {
            self.offline_records.remove(&id);
        }
    }
}

fn problem_of(rejection: &Rejection) -> Problem {
    use Rejection::*;
    match rejection {
        Taken | Reserved | OtherQuota | PractitionerBusy | SlotBegun | Blocked => Problem::NoRoom,
        SecondVisit { .. } | HasAnother { .. } | SlotTwice { .. } | TooManyVisits { .. } => {
            Problem::OtherVisit
        }
        _ if rejection.denial().is_some() => Problem::NoLegalBasis,
        _ => Problem::Rejected,
    }
}
