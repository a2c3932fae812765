//! Looking up waiting-list entries and checking whether they are still valid.

use crate::model::{
    Action, CommitmentId, Ending, Feature, Moment, PersonId, Place, Role, Service, ServiceId,
    ServiceStatus, Status, WaitingEntry,
};
use crate::state::{ApplyContext, State};
use crate::{Rejection, ScheduleEvent};

impl State {
    /// Returns a person's entry on a service's waiting list, even if it was made under the ID of a
    /// merged duplicate.
    pub fn waiting_entry<'a>(
        &self,
        service: &'a Service,
        person: PersonId,
    ) -> Option<&'a WaitingEntry> {
        let find_by_id =
            |number| service.waiting_entries().iter().find(|candidate| candidate.person == number);
        find_by_id(person).or_else(|| {
            let (now, _) = self.people.person(person).ok()?;
            let is_same_person =
                |candidate: &&WaitingEntry| self.people.ids_of(now).any(|n| n == candidate.person);
            service.waiting_entries().iter().find(is_same_person)
        })
    }

    /// Returns the hold that a waiting patient can accept now.
    pub fn offered_hold(&self, entry: &WaitingEntry, now: Moment) -> Option<CommitmentId> {
        let hold = self.commitments.get(entry.hold?.0)?;
        if hold.status == Status::Held && hold.deadline > now { entry.hold } else { None }
    }

    /// Whether a patient on a waiting list neither accepted nor released the last slot that was
    /// offered to them.
    pub fn ignored_last_offer(&self, entry: &WaitingEntry) -> bool {
        let status = |hold: CommitmentId| self.commitments.get(hold.0).map(|record| record.status);
        entry.hold.is_some_and(|hold| status(hold) != Some(Status::Ended(Ending::Released)))
    }

    /// Checks that the person has a legal basis for booking at this service, or needs none. That is
    /// a precondition for joining its waiting list.
    pub fn check_may_join_waiting(
        &self,
        id: ServiceId,
        person: PersonId,
        now: Moment,
    ) -> Result<(), Rejection> {
        let patient = self.patient(Some(person), now)?;
        self.check_alive_before_basis(Some(person))?;
        if let Some(patient) = patient {
            // No slot is known yet, so `Place::Bed` is used only to identify the service.
            patient.authorise(&self.access_request(Place::Bed(id), Action::Book, now, 0)?)?;
        }
        self.check_alive(Some(person))
    }

    /// Whether a waiting-list entry has no current hold and cannot get any further offer.
    pub fn is_waiting_entry_exhausted(
        &self,
        id: ServiceId,
        entry: &WaitingEntry,
        now: Moment,
    ) -> bool {
        let gone = match self.people.person(entry.person) {
            Ok((_, person)) => person.has_died(),
            Err(rejection) => rejection == Rejection::PersonErased,
        };
        let service = self.services.get(u64::from(id.0));
        let closed = service.is_none_or(|service| service.status != ServiceStatus::Open);
        let unlawful = self.level.supports(Feature::Quotas)
            && self
                .check_may_join_waiting(id, entry.person, now)
                .is_err_and(|rejection| rejection.denial().is_some());
        let is_exhausted = entry.is_exhausted(now)
            || self.latest_offer_start(id, entry) <= entry.earliest_offer_start(now);
        (gone || closed || unlawful || is_exhausted) && self.offered_hold(entry, now).is_none()
    }
}

impl ApplyContext<'_> {
    /// Checks that the caller may change an entry: the patient, its author, the facility or an
    /// operator.
    pub fn check_waiting_entry_access(
        &self,
        service: &Service,
        entry: &WaitingEntry,
    ) -> Result<(), Rejection> {
        let here =
            self.caller.facility.is_none_or(|caller_facility| caller_facility == service.facility);
        let allowed = self.author.is_some_and(|caller| {
            caller == entry.author
                || caller.role == Role::Operator
                || (caller.role == Role::Facility && here)
                || self.caller_acts_for(Some(entry.person))
        });
        if allowed { Ok(()) } else { Err(Rejection::NotYours) }
    }

    /// Updates the waiting list after a hold was confirmed. If the hold was an offer from the list,
    /// the patient leaves the list; any other hold is handled as a direct booking. Does nothing if
    /// the slot has been blocked in the meantime.
    pub fn on_hold_confirmed(&mut self, hold: CommitmentId, place: Place) {
        let Place::Slot(slot) = place else { return };
        if self.state.agenda_of(slot).is_ok_and(|agenda| agenda.is_blocked(slot.index)) {
            return;
        }
        let Ok((service, record)) = self.state.service_of(place) else { return };
        let Some(entry) =
            record.waiting_entries().iter().find(|candidate| candidate.hold == Some(hold)).cloned()
        else {
            return self.on_direct_booking(hold);
        };
        self.apply_schedule_event(ScheduleEvent::Left { service, person: entry.person });
        self.replace_with_offer(service, &entry, (hold, place));
    }
}
