//! Limits on the holds and bookings that one patient may have.

use crate::model::{Mistake, Model};
use ledger::Refusal;
use ledger::model::{CommitmentId, PersonId, Place, ServiceClass, Status};
use std::collections::BTreeSet;

impl Model {
    /// Rejects a second hold of the same kind for a patient, including two such beds in one
    /// command.
    pub(crate) fn holds_no_other(
        &self,
        person: PersonId,
        place: Place,
        together: &[Place],
    ) -> Result<(), Refusal> {
        let Some(class) = self.class_of(place) else { return Ok(()) };
        if self.errs(Mistake::SecondHoldAllowed) {
            return Ok(());
        }
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let held = self.commitments.iter().filter(|(_, hold)| {
            hold.status == Status::Held
                && hold.rare.referral.is_none()
                && hold.deadline > self.moment
                && hold.person.map(whose) == Some(whose(person))
                && self.class_of(hold.place) == Some(class)
        });
        let oldest: Option<CommitmentId> = held.map(|(id, _)| *id).min();
        let mut beds = together.iter().filter(|place| matches!(place, Place::Bed(_)));
        if oldest.is_some() || beds.any(|bed| self.class_of(*bed) == Some(class)) {
            return Err(Refusal::HoldsAnother { hold: oldest });
        }
        Ok(())
    }

    /// Rejects a second commitment of a patient in the same slot.
    pub(crate) fn comes_once(
        &self,
        person: Option<PersonId>,
        place: Place,
        together: &[Place],
    ) -> Result<(), Refusal> {
        let (Some(person), Place::Slot(_)) = (person, place) else { return Ok(()) };
        if self.level.0 < 2 || self.errs(Mistake::SlotTwiceAllowed) {
            return Ok(());
        }
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let mut theirs = self.commitments.iter().filter(|(_, one)| {
            let over = one.status == Status::Held && one.deadline <= self.moment;
            let there = one.place == place && one.status.is_live() && !over;
            there && one.person.map(whose) == Some(whose(person))
        });
        let booking: Vec<CommitmentId> = theirs.next().map(|(id, _)| *id).into_iter().collect();
        if booking.is_empty() && !together.contains(&place) {
            return Ok(());
        }
        Err(Refusal::SlotTwice { booking })
    }

    /// Rejects a second bed of the same kind, or a visit that overlaps another one of the patient.
    pub(crate) fn clashes_with_nothing(
        &self,
        person: PersonId,
        place: Place,
        together: &[Place],
    ) -> Result<(), Refusal> {
        if self.level.0 < 4 || self.errs(Mistake::ClashAllowed) {
            return Ok(());
        }
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let theirs = self.commitments.iter().filter(|(_, one)| {
            matches!(one.status, Status::Booked | Status::Arrived)
                && one.person.map(whose) == Some(whose(person))
                && self.clash(one.place, place)
        });
        let booking: Vec<CommitmentId> = theirs.map(|(id, _)| *id).take(32).collect();
        let is_bed = |place: &&Place| matches!(place, Place::Bed(_));
        let beside = together.iter().filter(is_bed).any(|other| self.clash(*other, place));
        if booking.is_empty() && !beside {
            return Ok(());
        }
        Err(Refusal::HasAnother { booking })
    }

    /// Rejects a third visit to a service within twelve hours of two others.
    pub(crate) fn comes_at_most_twice(
        &self,
        person: PersonId,
        place: Place,
    ) -> Result<(), Refusal> {
        let whose = |id| if self.people.contains_key(&id) { self.end_of(id) } else { id };
        let theirs = self.commitments.iter().filter(|(_, one)| {
            matches!((one.status, place), (Status::Booked | Status::Arrived, Place::Slot(_)))
                && one.person.map(whose) == Some(whose(person))
                && self.service_of(one.place) == self.service_of(place)
                && self.begins(one.place).seconds().abs_diff(self.begins(place).seconds()) < 43_200
        });
        let visits: BTreeSet<_> = theirs.map(|(id, one)| one.together(*id)[0]).collect();
        if self.level.0 < 9 || visits.len() < 2 {
            return Ok(());
        }
        Err(Refusal::TooManyVisits { booking: visits.into_iter().take(32).collect() })
    }

    pub(crate) fn clash(&self, one: Place, other: Place) -> bool {
        match (one, other) {
            (Place::Bed(_), Place::Bed(_)) => self.class_of(one) == self.class_of(other),
            (Place::Slot(one), Place::Slot(other)) => {
                let hours = |slot: ledger::model::SlotId| {
                    let shape = self.agendas[&slot.agenda].shape;
                    let start = shape.slot_start(slot.index).seconds();
                    start..start + u64::from(shape.length_seconds)
                };
                let (one, other) = (hours(one), hours(other));
                one.start.max(other.start) < one.end.min(other.end)
            }
            _ => false,
        }
    }

    fn class_of(&self, place: Place) -> Option<ServiceClass> {
        if let Place::Slot(slot) = place
            && !self.agendas.get(&slot.agenda)?.has(slot.index)
        {
            return None;
        }
        let service = self.service_of(place).and_then(|id| self.services.get(&id));
        service.map(|service| service.profile.kind.class())
    }
}
