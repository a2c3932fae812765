//! Prefetches the records that commands and searches are about to need into the CPU cache.
//!
//! Each pass follows one pointer for every item of a batch. Those loads are independent, so the CPU
//! overlaps their cache misses instead of stalling on each in turn.

use crate::collections::hint::hint;
use crate::ledger::Ledger;
use crate::model::{Agenda, CommitmentId, FacilityId, PersonId, Place, ServiceId};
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
        let mut openings = state.availability.agenda_opening_lookups(ids.clone());
        let mut services = state.services.lookups(ids.map(|id| id.0.into()));
        let mut facilities = state.facilities.lookups(candidates.map(|(_, id)| id.0.into()));
        while openings.step() | services.step() | facilities.step() {}
        let ids = openings.finish().flat_map(|openings| openings.iter().take(agendas_each));
        prefetch_slots(state.agendas.lookups(ids.map(|(_, id)| id.0.into())).finish());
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
        let mut wards = self.services.lookups(wards);
        let mut agendas = self.agendas.lookups(places.filter_map(|place| match place {
            Place::Bed(_) => None,
            Place::Slot(slot) => Some(slot.agenda.0.into()),
        }));
        while wards.step() | agendas.step() {}
        let agendas = agendas.finish();
        let services = agendas.clone().map(|agenda| agenda.service);
        self.availability.prefetch_earliest_openings(services.clone());
        let mut openings = self.availability.agenda_opening_lookups(services);
        while openings.step() {}
        prefetch_slots(agendas.clone());
        // A booking appends to this list.
        agendas.filter_map(|agenda| agenda.taken.live().last()).for_each(hint);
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

/// Prefetches what a scan for these agendas' free slots reads: their sessions and counts.
fn prefetch_slots<'a>(agendas: impl Iterator<Item = &'a Agenda>) {
    for agenda in agendas {
        agenda.sessions.as_deref().into_iter().for_each(hint);
        agenda.taken.prefetch();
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
