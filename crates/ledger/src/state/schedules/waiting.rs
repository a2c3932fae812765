//! Looking up waiting-list entries and checking whether they are still valid.

use crate::model::{
    CommitmentId, Deed, Ending, Feature, Moment, PersonId, Place, Role, Service, ServiceId,
    ServiceStatus, Status, Waiter,
};
use crate::state::{State, Step};
use crate::{Refusal, Scheduled};

impl State {
    /// Returns a person's entry on a service's waiting list, under this ID or any other of theirs.
    pub fn waiter<'a>(&self, service: &'a Service, person: PersonId) -> Option<&'a Waiter> {
        let under = |number| service.waiters().iter().find(|one| one.person == number);
        under(person).or_else(|| {
            let (now, _) = self.people.person(person).ok()?;
            let theirs = |one: &&Waiter| self.people.numbers_of(now).any(|n| n == one.person);
            service.waiters().iter().find(theirs)
        })
    }

    /// Returns the hold that a waiting patient can accept now.
    pub fn held_for(&self, waiter: &Waiter, now: Moment) -> Option<CommitmentId> {
        let hold = self.commitments.get(waiter.hold?.0)?;
        waiter.hold.filter(|_| hold.status == Status::Held && hold.deadline > now)
    }

    /// Whether a waiting patient neither accepted nor released their last offer.
    pub fn was_silent(&self, waiter: &Waiter) -> bool {
        let status = |hold: CommitmentId| self.commitments.get(hold.0).map(|known| known.status);
        waiter.hold.is_some_and(|hold| status(hold) != Some(Status::Ended(Ending::Released)))
    }

    /// Checks that the person could book at this service, which is required to wait for it.
    pub fn may_wait(&self, id: ServiceId, person: PersonId, now: Moment) -> Result<(), Refusal> {
        let patient = self.patient(Some(person), now)?;
        self.living(Some(person))?;
        let Some(patient) = patient else { return Ok(()) };
        // No slot is known yet, so `Place::Bed` is used only to identify the service.
        patient.permit(&self.wish(Place::Bed(id), Deed::Book, now, 0)?).map(drop)
    }

    /// Whether a waiting-list entry has no hold and cannot get another one.
    pub fn waits_in_vain(&self, id: ServiceId, waiter: &Waiter, now: Moment) -> bool {
        let gone = match self.people.person(waiter.person) {
            Ok((_, person)) => person.has_died(),
            Err(refusal) => refusal == Refusal::PersonErased,
        };
        let service = self.services.get(u64::from(id.0));
        let closed = service.is_none_or(|service| service.status != ServiceStatus::Open);
        let unlawful = self.level.supports(Feature::Quotas)
            && self.may_wait(id, waiter.person, now).is_err_and(|why| why.denial().is_some());
        let is_spent =
            waiter.is_spent(now) || self.wanted_until(id, waiter) <= waiter.wants_from(now);
        (gone || closed || unlawful || is_spent) && self.held_for(waiter, now).is_none()
    }
}

impl Step<'_> {
    /// Checks that the caller may change an entry: the patient, its author, the facility or an
    /// operator.
    pub fn judge_waiter(&self, service: &Service, waiter: &Waiter) -> Result<(), Refusal> {
        let here = self.presence.facility.0.is_none_or(|office| office == service.facility);
        let may = self.author.is_some_and(|mine| {
            mine == waiter.author
                || mine.role == Role::Operator
                || (mine.role == Role::Facility && here)
                || self.asks_for(Some(waiter.person))
        });
        if may { Ok(()) } else { Err(Refusal::NotYours) }
    }

    /// Removes a patient from the waiting list when they confirm the offered slot, unless it was
    /// blocked since. Any other hold counts as a direct booking.
    pub fn taken_by_waiter(&mut self, hold: CommitmentId, place: Place) {
        let Place::Slot(slot) = place else { return };
        if self.state.agenda_of(slot).is_ok_and(|agenda| agenda.blocked.contains(&slot.index)) {
            return;
        }
        let Ok((service, known)) = self.state.service_of(place) else { return };
        let Some(waiter) = known.waiters().iter().find(|one| one.hold == Some(hold)).cloned()
        else {
            return self.booked_directly(hold);
        };
        self.scheduled(Scheduled::Left { service, person: waiter.person });
        self.replace_with_offer(service, &waiter, (hold, place));
    }
}
