//! Follows holds and waiting lists, to find when each appointment was first requested. Times are
//! Unix seconds.

use crate::catalogue::Catalogue;
use crate::counts::{Counts, Key, Measure, Wait};
use ledger::model::{PersonId, Place, ServiceId};
use ledger::{Event, EventKind, ScheduleEvent};
use prost::Message;
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Message)]
struct Slot {
    #[prost(uint32, tag = "1")]
    service: u32,
    #[prost(uint64, tag = "2")]
    start: u64,
    #[prost(fixed64, optional, tag = "3")]
    patient: Option<u64>,
}

#[derive(Clone, PartialEq, Message)]
struct WaitingList {
    /// When each patient joined.
    #[prost(btree_map = "fixed64, uint64", tag = "1")]
    since: BTreeMap<u64, u64>,
}

/// An appointment that was just booked. Later events of its command may still amend it.
pub struct NewAppointment {
    pub booking: u64,
    pub requested: u64,
    slot: Slot,
}

impl NewAppointment {
    pub fn key(&self, catalogue: &dyn Catalogue) -> Option<Key> {
        let key = service_key(catalogue, self.slot.service, Measure::Served(Wait::Appointment))?;
        Some(key.lasting(self.requested, self.slot.start))
    }
}

/// The live holds by ID, and the waiting lists by service.
#[derive(Message)]
pub struct Appointments {
    #[prost(btree_map = "uint64, message", tag = "1")]
    holds: BTreeMap<u64, Slot>,
    #[prost(btree_map = "uint32, message", tag = "2")]
    lists: BTreeMap<u32, WaitingList>,
}

impl Appointments {
    /// Applies an event, and updates the appointments that its command has `booked`.
    pub fn apply(
        &mut self,
        catalogue: &dyn Catalogue,
        command: &[Event],
        event: &Event,
        booked: &mut Vec<NewAppointment>,
        counts: &mut Counts,
    ) {
        let now = event.moment.seconds();
        match &event.kind {
            EventKind::Granted {
                commitment,
                place: Place::Slot(_),
                service,
                start,
                booked: is_booked,
                person,
                transferred_from: None,
                visit,
                ..
            } => {
                let patient = person.map(patient_key);
                let slot = Slot { service: service.0, start: start.seconds(), patient };
                if visit.as_ref().is_some_and(|flags| flags.import.is_some()) {
                    // Nobody knows when the patient of an imported visit asked for it.
                    if let Some(patient) = patient {
                        self.leave(slot.service, patient);
                    }
                } else if *is_booked {
                    booked.push(self.book(commitment.0, slot, now));
                } else {
                    self.holds.insert(commitment.0, slot);
                }
            }
            EventKind::Booked { commitment, .. } => {
                if let Some(slot) = self.holds.remove(&commitment.0) {
                    booked.push(self.book(commitment.0, slot, now));
                }
            }
            EventKind::Ended { commitment, .. } => {
                self.holds.remove(&commitment.0);
            }
            EventKind::Schedule(ScheduleEvent::SeriesBooked { first, .. }) => {
                // The later visits are planned, not waited for.
                booked.retain(|appointment| appointment.booking <= first.0);
            }
            EventKind::Schedule(ScheduleEvent::SeriesContinued { commitment, .. }) => {
                booked.retain(|appointment| appointment.booking != commitment.0);
            }
            EventKind::Schedule(ScheduleEvent::Replaced { successor, .. }) => {
                // An accepted offer of an earlier date moves a visit that was already counted.
                booked.retain(|appointment| appointment.booking != successor.0);
            }
            EventKind::Schedule(ScheduleEvent::Waiting { service, entry, has_visit })
                if has_visit.is_some() =>
            {
                self.leave(service.0, patient_key(entry.person));
            }
            EventKind::Schedule(ScheduleEvent::Waiting { service, entry, .. }) => {
                let list = self.lists.entry(service.0).or_default();
                list.since.insert(patient_key(entry.person), entry.since.seconds());
            }
            EventKind::Schedule(ScheduleEvent::PlaceOffered { entry, .. }) => {
                // After a merge, the entry and its hold name the patient by different IDs.
                if let Some(slot) = entry.hold.and_then(|hold| self.holds.get_mut(&hold.0)) {
                    slot.patient = Some(patient_key(entry.person));
                }
            }
            EventKind::Schedule(ScheduleEvent::Left { service, person, .. }) => {
                let measure = Measure::Unserved(Wait::Appointment);
                if self.leave(service.0, patient_key(*person)).is_some()
                    && !combines_entries(command, *service)
                    && let Some(key) = service_key(catalogue, service.0, measure)
                {
                    counts.add(key, 1);
                }
            }
            _ => {}
        }
    }

    fn book(&mut self, booking: u64, slot: Slot, now: u64) -> NewAppointment {
        let since = slot.patient.and_then(|patient| self.leave(slot.service, patient));
        NewAppointment { booking, requested: since.unwrap_or(now), slot }
    }

    /// Removes a patient from a list, and returns when they joined it.
    fn leave(&mut self, service: u32, patient: u64) -> Option<u64> {
        let list = self.lists.get_mut(&service)?;
        let since = list.since.remove(&patient);
        if list.since.is_empty() {
            self.lists.remove(&service);
        }
        since
    }

    /// Counts the patients on waiting lists.
    pub fn count_waiting(&self, catalogue: &dyn Catalogue, now: u64, counts: &mut Counts) {
        for service in self.lists.keys() {
            self.count_waiting_for(catalogue, *service, now, counts);
        }
    }

    /// Counts the patients on one service's waiting list.
    pub fn count_waiting_for(
        &self,
        catalogue: &dyn Catalogue,
        service: u32,
        now: u64,
        counts: &mut Counts,
    ) {
        if let Some(list) = self.lists.get(&service)
            && let Some(key) = service_key(catalogue, service, Measure::Waiting(Wait::Appointment))
        {
            for since in list.since.values() {
                counts.add(key.lasting(*since, now), 1);
            }
        }
    }
}

/// Whether a command merges two records of a patient, who stays on a service's list.
fn combines_entries(command: &[Event], list: ServiceId) -> bool {
    let keeps_entry = |event: &Event| match event.kind {
        EventKind::Schedule(ScheduleEvent::Waiting { service, .. }) => service == list,
        _ => false,
    };
    command.iter().any(|event| matches!(event.kind, EventKind::PersonsMerged { .. }))
        && command.iter().any(keeps_entry)
}

fn service_key(catalogue: &dyn Catalogue, service: u32, measure: Measure) -> Option<Key> {
    let (facility, specialty) = catalogue.locate(ServiceId(service))?;
    Some(Key::new(facility.0, measure, specialty?.0))
}

/// Shortens a person's ID to what is needed to tell apart the patients of one list.
fn patient_key(person: PersonId) -> u64 {
    let id = person.0.get();
    ((id >> 64) as u64).wrapping_mul(31).wrapping_add(id as u64)
}
