//! What may be asked of a view about free places, without a look at each.

use crate::ledger::Ledger;
use crate::model::{
    Author, Booker, Commitment, CommitmentId, FacilityId, Feature, Holiday, Moment, PersonId,
    Place, Service, ServiceClass, ServiceId, Status, Vacancy, Waiter,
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

    /// Whether a slot that a hold or booking needs, its own or another side's, was taken out of use
    /// before it is over: its patient needs another place.
    #[must_use]
    pub fn is_stranded(&self, id: CommitmentId) -> bool {
        self.state().is_stranded(id)
    }

    /// Whether an appointment would do well at this slot: its other sides can follow, and its
    /// patient has no other visit then.
    #[must_use]
    pub fn fits(&self, id: CommitmentId, to: Place, booker: Booker, now: Moment) -> bool {
        let (state, Some(own)) = (self.state(), self.commitment(id)) else { return false };
        let mut others = own.person.map_or_else(Vec::new, |person| state.booked_for(person));
        others.retain(|(_, other)| own.joined(id).all(|one| Some(one) != *other));
        let is_booked = |id| self.commitment(id).is_some_and(|one| one.status == Status::Booked);
        let is_group = state.level.supports(Feature::GroupMoves)
            && own.joint.count > 1
            && own.joined(id).all(is_booked);
        let is_alone = self.sides(id).count() == 1 && !is_group;
        state.no_clash(to, &others).is_ok()
            && (is_alone || state.followed(booker, id, to, now).is_ok())
    }

    /// The days of rest of a facility's institution, beside those of the law.
    #[must_use]
    pub fn holidays_at(&self, id: FacilityId) -> &[Holiday] {
        let code = self.facility(id).map(|facility| facility.profile.institution);
        code.and_then(|code| self.state().institutions.get(&code)).map_or(&[], |one| one.holidays())
    }

    /// Whether somebody who waits neither took their last offer nor gave it back.
    #[must_use]
    pub fn was_silent(&self, waiter: &Waiter) -> bool {
        self.state().was_silent(waiter)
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

    /// The moment before which a slot must start to be of use to a waiting patient: the end of
    /// their entry, or the start of the visit that they have booked.
    #[must_use]
    pub fn wanted_until(&self, service: ServiceId, waiter: &Waiter) -> Moment {
        self.state().wanted_until(service, waiter)
    }

    /// The booking that a waiting patient gives up by accepting an offer that starts at `offered`.
    #[must_use]
    pub fn replaceable(
        &self,
        service: ServiceId,
        waiter: &Waiter,
        offered: Moment,
    ) -> Option<CommitmentId> {
        self.state().replaceable(service, waiter, offered)
    }

    /// The practitioner of a slot; none for a bed.
    #[must_use]
    pub fn practitioner(&self, place: Place) -> Option<u32> {
        self.state().practitioner(place)
    }

    /// The remembered visits of a series, including those that ended recently.
    pub fn visits_of(
        &self,
        series: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        self.state().visits_of(series)
    }

    /// A visit and the later visits of its series that have the same status, by time. Empty if it
    /// is not part of a series.
    #[must_use]
    pub fn this_and_following(&self, id: CommitmentId) -> Vec<CommitmentId> {
        self.state().this_and_following(id)
    }

    /// Whether the law lets somebody wait for a service.
    #[must_use]
    pub fn may_wait(&self, service: ServiceId, person: PersonId, now: Moment) -> bool {
        self.state().may_wait(service, person, now).is_ok()
    }

    /// Whether nothing is held for somebody who waits, and nothing more can be.
    #[must_use]
    pub fn waits_in_vain(&self, service: ServiceId, waiter: &Waiter, now: Moment) -> bool {
        self.state().waits_in_vain(service, waiter, now)
    }
}
