//! What may be asked of a view about free places, without a look at each.

use crate::ledger::Ledger;
use crate::words::{
    Author, Booker, Commitment, CommitmentId, FacilityId, Moment, PersonId, Place, Service,
    ServiceClass, ServiceId, Status, Vacancy, Waiter,
};
use crate::{Act, Command, Outcome, Refusal};
use alloc::vec::Vec;

impl Ledger {
    /// What the ledger would be after an act that the cluster itself asks for at this moment.
    ///
    /// # Errors
    /// The refusal that it would meet.
    pub fn after(&self, act: Act, now: Moment) -> Result<Self, Refusal> {
        let (mut trial, now) = (self.clone(), now.max(self.moment()));
        let applied = trial.apply(now, &[Command::natural(act)], &mut Vec::new()).pop();
        match applied.map(|applied| applied.outcome) {
            Some(Outcome::Refused(refusal)) => Err(refusal),
            _ => Ok(trial),
        }
    }

    /// The holds and bookings of the same person that are in the way of this one: another bed, or a
    /// visit at the same time. At most
    /// [`NAMED_COMMITMENTS_MAX`](crate::limits::NAMED_COMMITMENTS_MAX).
    #[must_use]
    pub fn in_the_way(&self, id: CommitmentId) -> Vec<CommitmentId> {
        self.state().in_the_way(id)
    }

    /// The live holds and bookings of somebody, under all of their numbers.
    pub fn owned_by(&self, person: PersonId) -> impl Iterator<Item = CommitmentId> + use<'_> {
        self.state().owned_by(person)
    }

    /// What somebody who works at this facility is to quotas.
    #[must_use]
    pub fn booker(&self, author: Option<Author>, office: Option<FacilityId>) -> Booker {
        self.state().booker(author, office)
    }

    /// What was granted with a commitment and is at its time, itself included.
    pub fn sides(&self, id: CommitmentId) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        self.state().sides(id)
    }

    /// The first of these sides that is a teleconsultation.
    #[must_use]
    pub fn specialist(&self, id: CommitmentId) -> Option<CommitmentId> {
        self.state().specialist(id)
    }

    /// Services of a class that have room: a free bed, or slots at all.
    pub fn roomy(&self, class: ServiceClass) -> impl Iterator<Item = ServiceId> + use<'_> {
        self.state().vacancies.roomy(class).into_iter().flatten().copied()
    }

    /// How many services of a class have room.
    #[must_use]
    pub fn roomy_count(&self, class: ServiceClass) -> usize {
        self.state().vacancies.roomy(class).map_or(0, |services| services.len())
    }

    /// What there is to be had of a service, at a glance.
    #[must_use]
    pub fn vacancy(&self, id: ServiceId) -> Vacancy {
        self.state().vacancies.of(id)
    }

    /// A moment before which a service has no free slot that is still to come, known without a look
    /// at its agendas. There may be none after it for a while either. Walk-in tickets do not count.
    #[must_use]
    pub fn opens(&self, id: ServiceId) -> Moment {
        self.state().vacancies.opens(id)
    }

    /// The services of a class that may have a free slot, each after the hour of its
    /// [`Ledger::opens`], in that order.
    pub fn soonest(&self, class: ServiceClass) -> impl Iterator<Item = (Moment, ServiceId)> {
        self.state().vacancies.soonest(class)
    }

    /// Whether the slot of a hold or booking was taken out of use before it is over: its patient
    /// needs another place.
    #[must_use]
    pub fn is_stranded(&self, commitment: &Commitment) -> bool {
        let Place::Slot(slot) = commitment.place else { return false };
        let waits = matches!(commitment.status, Status::Held | Status::Booked);
        waits
            && self.agenda(slot.agenda).is_some_and(|agenda| {
                let over = agenda.shape.slot_end(slot.index) <= self.moment();
                agenda.blocked.contains(&slot.index) && !over
            })
    }

    /// Somebody on the waiting list of a service, by any of their numbers.
    #[must_use]
    pub fn waiter<'a>(&self, service: &'a Service, person: PersonId) -> Option<&'a Waiter> {
        self.state().waiter(service, person)
    }

    /// The hold that somebody who waits can take now.
    #[must_use]
    pub fn held_for(&self, waiter: &Waiter, now: Moment) -> Option<CommitmentId> {
        self.state().held_for(waiter, now)
    }

    /// Whether nothing is held for somebody who waits, and nothing more can be.
    #[must_use]
    pub fn waits_in_vain(&self, service: ServiceId, waiter: &Waiter, now: Moment) -> bool {
        self.state().waits_in_vain(service, waiter, now)
    }
}
