//! Prefetches the records that commands are about to need into the CPU cache.

use crate::ledger::Ledger;
use crate::model::{FacilityId, PersonId, Place, ServiceId};
use crate::operations::command::{Command, Operation};
use crate::state::State;
use crate::state::consent::basis_index::BasisRecord;
use core::hint::black_box;

impl Ledger {
    /// Prefetches the services and facilities that a search is about to read.
    pub fn prefetch(&self, candidates: impl Iterator<Item = (ServiceId, FacilityId)> + Clone) {
        let intake = |id| self.service(id).map_or(0, |service| service.intake.reserved.into());
        let status = |id| self.facility(id).map_or(0, |facility| facility.status as u32);
        black_box(candidates.clone().fold(0, |sum, (service, _)| sum ^ intake(service)));
        black_box(candidates.fold(0, |sum, (_, facility)| sum ^ status(facility)));
    }
}

impl State {
    /// Prefetches the records that a batch of bookings will need. These loads are independent, so
    /// the CPU overlaps their cache misses instead of stalling on each in turn. This raises booking
    /// throughput by over a quarter (`cargo bench -p ledger --bench apply`).
    pub fn prefetch(&self, commands: &[Command]) {
        if commands.len() > 1 {
            black_box(
                commands
                    .iter()
                    .filter_map(likely_place)
                    .fold(0, |sum, at| sum ^ self.prefetch_place(at)),
            );
            black_box(
                commands
                    .iter()
                    .filter_map(person_of_command)
                    .fold(0, |sum, id| sum ^ self.prefetch_person(id)),
            );
        }
    }

    fn prefetch_place(&self, place: Place) -> u32 {
        let touched = match place {
            Place::Slot(slot) => {
                let agenda = self.agendas.get(u64::from(slot.agenda.0));
                agenda.map(|agenda| agenda.taken.count_at(slot.index).into())
            }
            Place::Bed(id) => self.services.get(u64::from(id.0)).map(|service| service.facility.0),
        };
        touched.unwrap_or_default()
    }

    fn prefetch_person(&self, person: PersonId) -> u32 {
        let status = self.people.record(person).map_or(0, |person| person.status as u32);
        let Some(BasisRecord::Consent(id)) = self.legal_bases.by_person.records_of(person).next()
        else {
            return status;
        };
        self.legal_bases.consents.get(id.0).map_or(status, |consent| consent.channel as u32)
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
