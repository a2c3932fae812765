//! Prefetches the records that commands are about to need into the CPU cache.

use crate::ledger::Ledger;
use crate::model::{FacilityId, PersonId, Place, ServiceId};
use crate::operations::command::{Act, Command};
use crate::state::State;
use crate::state::consent::papers::Paper;
use core::hint::black_box;

impl Ledger {
    /// Prefetches the services and facilities that a search is about to read.
    pub fn prefetch(&self, found: impl Iterator<Item = (ServiceId, FacilityId)> + Clone) {
        let intake = |id| self.service(id).map_or(0, |service| service.intake.reserved.into());
        let status = |id| self.facility(id).map_or(0, |facility| facility.status as u32);
        black_box(found.clone().fold(0, |sum, (service, _)| sum ^ intake(service)));
        black_box(found.fold(0, |sum, (_, facility)| sum ^ status(facility)));
    }
}

impl State {
    /// Prefetches the records that a batch of bookings will need. These loads are independent, so
    /// the CPU overlaps their cache misses instead of stalling on each in turn. This raises booking
    /// throughput by over a quarter (`cargo bench -p ledger --bench apply`).
    pub fn prefetch(&self, commands: &[Command]) {
        if commands.len() > 1 {
            black_box(commands.iter().filter_map(place).fold(0, |sum, at| sum ^ self.taken(at)));
            black_box(commands.iter().filter_map(person).fold(0, |sum, id| sum ^ self.permits(id)));
        }
    }

    fn taken(&self, place: Place) -> u32 {
        let taken = match place {
            Place::Slot(slot) => {
                let agenda = self.agendas.get(u64::from(slot.agenda.0));
                agenda.map(|agenda| agenda.taken.at(slot.index).into())
            }
            Place::Bed(id) => self.services.get(u64::from(id.0)).map(|service| service.facility.0),
        };
        taken.unwrap_or_default()
    }

    fn permits(&self, person: PersonId) -> u32 {
        let standing = self.people.record(person).map_or(0, |person| person.standing as u32);
        let Some(Paper::Consent(id)) = self.permissions.papers.of(person).next() else {
            return standing;
        };
        self.permissions.consents.get(id.0).map_or(standing, |consent| consent.channel as u32)
    }
}

/// Returns the place that a command will most likely take.
fn place(command: &Command) -> Option<Place> {
    match &command.act {
        Act::Hold(hold) => hold.legs.first()?.candidates.first().copied(),
        Act::RequestReferral(asked) => asked.advice.0.as_ref()?.candidates.first().copied(),
        _ => None,
    }
}

fn person(command: &Command) -> Option<PersonId> {
    match &command.act {
        Act::Hold(hold) => hold.person,
        Act::RequestReferral(asked) => asked.person,
        _ => None,
    }
}
