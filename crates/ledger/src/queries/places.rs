//! Queries about availability and appointments that avoid scanning every place.

use crate::ledger::Ledger;
use crate::model::{
    Author, Booker, Commitment, CommitmentId, FacilityId, Feature, Holiday, Moment, PersonId,
    Place, Service, ServiceClass, ServiceId, Status, Vacancy, Waiter,
};
use crate::{Act, Command, Outcome, Refusal};
use alloc::vec::Vec;

impl Ledger {
    /// Returns a copy of the ledger with an internal operation applied at `now`, as a dry run.
    ///
    /// # Errors
    /// The rejection that the operation would get.
    pub fn after(&self, act: Act, now: Moment) -> Result<Self, Refusal> {
        let (mut trial, now) = (self.clone(), now.max(self.moment()));
        let applied = trial.apply(now, &[Command::natural(act)], &mut Vec::new()).pop();
        match applied.map(|applied| applied.outcome) {
            Some(Outcome::Refused(refusal)) => Err(refusal),
            _ => Ok(trial),
        }
    }

    /// Returns the patient's other commitments that conflict with this one: another bed, or an
    /// overlapping visit. At most [`NAMED_COMMITMENTS_MAX`](crate::limits::NAMED_COMMITMENTS_MAX).
    #[must_use]
    pub fn in_the_way(&self, id: CommitmentId) -> Vec<CommitmentId> {
        self.state().in_the_way(id)
    }

    /// Returns a person's live holds and bookings, under all of their IDs.
    pub fn owned_by(&self, person: PersonId) -> impl Iterator<Item = CommitmentId> + use<'_> {
        self.state().owned_by(person)
    }

    /// Returns the quota-related properties of a caller who works at `office`.
    #[must_use]
    pub fn booker(&self, author: Option<Author>, office: Option<FacilityId>) -> Booker {
        self.state().booker(author, office)
    }

    /// Returns the participants of an appointment: the commitments of its group that are at the
    /// same time, including itself.
    pub fn sides(&self, id: CommitmentId) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        self.state().sides(id)
    }

    /// Returns the first participant that is a teleconsultation.
    #[must_use]
    pub fn specialist(&self, id: CommitmentId) -> Option<CommitmentId> {
        self.state().specialist(id)
    }

    /// Returns the services of a class that have a free bed or published slots.
    pub fn roomy(&self, class: ServiceClass) -> impl Iterator<Item = ServiceId> + use<'_> {
        self.state().vacancies.roomy(class).into_iter().flatten().copied()
    }

    /// Returns the number of services of a class that have a free bed or published slots.
    #[must_use]
    pub fn roomy_count(&self, class: ServiceClass) -> usize {
        self.state().vacancies.roomy(class).map_or(0, |services| services.len())
    }

    /// Returns a service's availability summary.
    #[must_use]
    pub fn vacancy(&self, id: ServiceId) -> Vacancy {
        self.state().vacancies.of(id)
    }

    /// Returns a lower bound for the start of a service's next free slot, without scanning its
    /// agendas. The actual slot may be later. Walk-in slots are ignored.
    #[must_use]
    pub fn opens(&self, id: ServiceId) -> Moment {
        self.state().vacancies.opens(id)
    }

    /// Returns the services of a class that may have a free slot, each with the hour of its
    /// [`Ledger::opens`], sorted by that hour.
    pub fn soonest(&self, class: ServiceClass) -> impl Iterator<Item = (Moment, ServiceId)> {
        self.state().vacancies.soonest(class)
    }

    /// Whether a slot needed by this commitment, or by another participant, was blocked before it
    /// ended. The patient must then be rescheduled.
    #[must_use]
    pub fn is_stranded(&self, id: CommitmentId) -> bool {
        self.state().is_stranded(id)
    }

    /// Whether an appointment can move to this slot: the other participants can move with it, and
    /// the patient has no overlapping visit.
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

    /// Returns the holidays of a facility's institution, excluding statutory ones.
    #[must_use]
    pub fn holidays_at(&self, id: FacilityId) -> &[Holiday] {
        let code = self.facility(id).map(|facility| facility.profile.institution);
        code.and_then(|code| self.state().institutions.get(&code)).map_or(&[], |one| one.holidays())
    }

    /// Whether a waiting patient neither accepted nor released their last offer.
    #[must_use]
    pub fn was_silent(&self, waiter: &Waiter) -> bool {
        self.state().was_silent(waiter)
    }

    /// Returns a person's entry on a service's waiting list, under any of their IDs.
    #[must_use]
    pub fn waiter<'a>(&self, service: &'a Service, person: PersonId) -> Option<&'a Waiter> {
        self.state().waiter(service, person)
    }

    /// Returns the hold that a waiting patient can accept now.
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

    /// Returns the retained visits of a series, including those that ended recently.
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

    /// Whether a person has the legal basis needed to wait for a service.
    #[must_use]
    pub fn may_wait(&self, service: ServiceId, person: PersonId, now: Moment) -> bool {
        self.state().may_wait(service, person, now).is_ok()
    }

    /// Whether a waiting-list entry has no hold and cannot get another one.
    #[must_use]
    pub fn waits_in_vain(&self, service: ServiceId, waiter: &Waiter, now: Moment) -> bool {
        self.state().waits_in_vain(service, waiter, now)
    }
}
