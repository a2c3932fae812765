//! Finding somebody on a waiting list, and whether they still wait.

use crate::model::{
    CommitmentId, Deed, Ending, Feature, Moment, PersonId, Place, Role, Service, ServiceId,
    ServiceStatus, Status, Waiter,
};
use crate::state::{State, Step};
use crate::{Refusal, Scheduled};

impl State {
    /// Somebody on the list of a service, under this number or else under another of theirs.
    pub fn waiter<'a>(&self, service: &'a Service, person: PersonId) -> Option<&'a Waiter> {
        let under = |number| service.waiters().iter().find(|one| one.person == number);
        under(person).or_else(|| {
            let (now, _) = self.people.person(person).ok()?;
            let theirs = |one: &&Waiter| self.people.numbers_of(now).any(|n| n == one.person);
            service.waiters().iter().find(theirs)
        })
    }

    /// The hold that somebody who waits can take now.
    pub fn held_for(&self, waiter: &Waiter, now: Moment) -> Option<CommitmentId> {
        let hold = self.commitments.get(waiter.hold?.0)?;
        waiter.hold.filter(|_| hold.status == Status::Held && hold.deadline > now)
    }

    /// Whether somebody neither took their last offer nor gave it back.
    pub fn was_silent(&self, waiter: &Waiter) -> bool {
        let status = |hold: CommitmentId| self.commitments.get(hold.0).map(|known| known.status);
        waiter.hold.is_some_and(|hold| status(hold) != Some(Status::Ended(Ending::Released)))
    }

    /// Nobody waits for what they could not be given.
    pub fn may_wait(&self, id: ServiceId, person: PersonId, now: Moment) -> Result<(), Refusal> {
        let patient = self.patient(Some(person), now)?;
        self.living(Some(person))?;
        let Some(patient) = patient else { return Ok(()) };
        // No slot is known yet, so the service is named as that of a bed is.
        patient.permit(&self.wish(Place::Bed(id), Deed::Book, now, 0)?).map(drop)
    }

    /// Whether nothing is held for somebody, and nothing more can be.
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
    /// An entry is for its person to change, for who entered it, the facility and the operators.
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

    /// Who takes the place that was offered to them waits no longer, unless it was closed since.
    /// Any other hold counts as a direct booking.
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
