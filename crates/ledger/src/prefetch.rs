//! Prefetches the records that commands and searches are about to need into the CPU cache.
//!
//! Each pass follows one pointer for every item of a batch. Those loads are independent, so the CPU
//! overlaps their cache misses instead of stalling on each in turn.

use crate::ledger::Ledger;
use crate::model::{CommitmentId, Facility, FacilityId, PersonId, Place, ServiceId};
use crate::operations::command::{Command, Operation};
use crate::state::State;
use crate::state::consent::basis_index::BasisRecord;
use alloc::vec::Vec;
use core::hint::black_box;

impl Ledger {
    /// Prefetches the records that a search is about to read: these services, their facilities, and
    /// the first `agendas_each` agendas of each service that have free slots.
    pub fn prefetch(
        &self,
        candidates: impl Iterator<Item = (ServiceId, FacilityId)> + Clone,
        agendas_each: usize,
    ) {
        let state = self.state();
        let ids = candidates.clone().map(|(service, _)| service);
        let openings = state.availability.agenda_openings_of_many(ids.clone());
        let services = state.services.get_many(ids.map(|id| id.0.into()));
        let facilities = state.facilities.get_many(candidates.map(|(_, id)| id.0.into()));
        for service in services {
            black_box((service.intake, service.ward.is_some(), service.unreliability));
            black_box(service.code.as_str().bytes().next());
        }
        for Facility { clues, profile, .. } in facilities {
            black_box((*clues, profile.zone.bytes().next(), profile.name.bytes().next()));
        }
        let ids = openings.flat_map(|openings| openings.iter().take(agendas_each));
        let agendas = state.agendas.get_many(ids.map(|(_, id)| id.0.into()));
        let sessions = agendas.iter().filter_map(|agenda| agenda.sessions.0.as_ref());
        for agenda in &agendas {
            black_box((agenda.taken.live().len(), agenda.shape.start, agenda.blocked.len()));
        }
        black_box(sessions.clone().map(|sessions| sessions.list.len()).sum::<usize>());
        black_box(sessions.filter_map(|sessions| Some(sessions.list.first()?.from)).max());
        agendas.iter().for_each(|agenda| agenda.taken.prefetch());
    }

    /// Prefetches what [`Ledger::conflicts_of`] reads for these commitments.
    pub fn prefetch_conflicts(&self, commitments: impl Iterator<Item = CommitmentId>) {
        let people: Vec<_> = commitments.filter_map(|id| self.commitment(id)?.person).collect();
        self.state().commitments_by_person.prefetch(people.iter().copied());
        self.state().people.prefetch(people.into_iter());
    }
}

impl State {
    /// Prefetches the records that a batch of bookings will need.
    pub fn prefetch(&self, commands: &[Command]) {
        if commands.len() > 1 {
            self.prefetch_places(commands.iter().filter_map(likely_place));
            self.prefetch_people(commands.iter().filter_map(person_of_command));
        }
    }

    fn prefetch_places(&self, places: impl Iterator<Item = Place> + Clone) {
        let wards = places.clone().filter_map(|place| match place {
            Place::Bed(id) => Some(id.0.into()),
            Place::Slot(_) => None,
        });
        black_box(self.services.get_many(wards));
        let agendas = self.agendas.get_many(places.filter_map(|place| match place {
            Place::Bed(_) => None,
            Place::Slot(slot) => Some(slot.agenda.0.into()),
        }));
        for agenda in &agendas {
            black_box((agenda.taken.live().len(), agenda.shape.start, agenda.blocked.len()));
        }
        let services = agendas.iter().map(|agenda| agenda.service);
        for openings in self.availability.agenda_openings_of_many(services.clone()) {
            black_box(openings.first().copied());
        }
        self.availability.prefetch_earliest_openings(services);
        agendas.iter().for_each(|agenda| agenda.taken.prefetch());
    }

    fn prefetch_people(&self, people: impl Iterator<Item = PersonId> + Clone) {
        self.commitments_by_person.prefetch(people.clone());
        self.people.prefetch(people.clone());
        self.legal_bases.by_person.prefetch(people.clone());
        for person in people {
            let first = self.legal_bases.by_person.records_of(person).next();
            if let Some(BasisRecord::Consent(id)) = first {
                black_box(self.legal_bases.consents.get(id.0).map(|consent| consent.channel));
            }
        }
    }
}

/// Returns the place that a command will most likely take.
fn likely_place(command: &Command) -> Option<Place> {
    match &command.operation {
        Operation::Hold(hold) => hold.items.first()?.candidates.first().copied(),
        Operation::RequestReferral(request) => {
            request.initial_offering.0.as_ref()?.candidates.first().copied()
        }
        _ => None,
    }
}

fn person_of_command(command: &Command) -> Option<PersonId> {
    match &command.operation {
        Operation::Hold(hold) => hold.person,
        Operation::RequestReferral(request) => request.person,
        _ => None,
    }
}
