//! Queries about availability and appointments that avoid scanning every place.

use crate::ledger::Ledger;
use crate::model::{
    Author, AvailabilitySummary, Booker, Commitment, CommitmentId, FacilityId, Holiday, Moment,
    PersonId, Place, Service, ServiceClass, ServiceId, Status, WaitingEntry,
};
use crate::state::{AgendaOpening, Region};
use crate::{Command, Operation, Outcome, Rejection};
use alloc::vec::Vec;

impl Ledger {
    /// Applies `operation` at `now` to a copy of the ledger, without an author or request ID, and
    /// returns the copy.
    ///
    /// # Errors
    /// The rejection that the operation would get.
    pub fn dry_run(&self, operation: Operation, now: Moment) -> Result<Self, Rejection> {
        let mut copy = self.clone();
        let now = now.max(self.moment());
        let applied =
            copy.apply(now, &[Command::without_request_id(operation)], &mut Vec::new()).pop();
        match applied.map(|applied| applied.outcome) {
            Some(Outcome::Rejected(rejection)) => Err(rejection),
            _ => Ok(copy),
        }
    }

    /// Returns the patient's other commitments that conflict with this one: another bed, or an
    /// overlapping visit. At most [`LISTED_CONFLICTS_MAX`](crate::limits::LISTED_CONFLICTS_MAX).
    #[must_use]
    pub fn conflicts_of(&self, id: CommitmentId) -> Vec<CommitmentId> {
        self.state().conflicts_of(id)
    }

    /// Whether one patient cannot have both places: two beds, or two overlapping slots.
    #[must_use]
    pub fn places_conflict(&self, one: Place, other: Place) -> bool {
        self.state().places_conflict(one, other)
    }

    /// Returns a person's live holds and bookings, under all of their IDs.
    pub fn live_commitments_of_person(
        &self,
        person: PersonId,
    ) -> impl Iterator<Item = CommitmentId> + use<'_> {
        self.state().live_commitments_of_person(person)
    }

    /// Returns the `Booker` for a caller who works at `caller_facility`. It determines which slot
    /// quotas the caller may use.
    #[must_use]
    pub fn booker(&self, author: Option<Author>, caller_facility: Option<FacilityId>) -> Booker {
        self.state().booker(author, caller_facility)
    }

    /// Returns the participants of an appointment: the commitment `id`, and the commitments granted
    /// together with it for the same time (such as a teleconsultation's specialist and room).
    pub fn participants(
        &self,
        id: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        self.state().participants(id)
    }

    /// Returns the bookings of the [visit](crate::model::BookedSlot::visit_in) that `id` belongs
    /// to, in time order. It always includes `id`.
    #[must_use]
    pub fn visit_bookings(&self, id: CommitmentId) -> Vec<CommitmentId> {
        self.state().visit_bookings(id)
    }

    /// Returns those bookings of a visit that are in the same service as `id`, in time order.
    #[must_use]
    pub fn visit_bookings_in_service(&self, id: CommitmentId) -> Vec<CommitmentId> {
        self.state().visit_bookings_in_service(id)
    }

    /// Returns the specialist's commitment in a teleconsultation: the first of the appointment's
    /// [participants](Ledger::participants) whose service is a teleconsultation service.
    #[must_use]
    pub fn specialist_commitment(&self, id: CommitmentId) -> Option<CommitmentId> {
        self.state().specialist_commitment(id)
    }

    /// Returns the services of a class that have a free bed or published slots.
    pub fn available_services(
        &self,
        class: ServiceClass,
    ) -> impl Iterator<Item = ServiceId> + use<'_> {
        self.state().availability.available(class).into_iter().flatten().copied()
    }

    /// Returns the number of services of a class that have a free bed or published slots.
    #[must_use]
    pub fn available_service_count(&self, class: ServiceClass) -> usize {
        self.state().availability.available(class).map_or(0, |services| services.len())
    }

    /// Returns a service's availability summary.
    #[must_use]
    pub fn availability(&self, id: ServiceId) -> AvailabilitySummary {
        self.state().availability.summary_of(id)
    }

    /// Returns a lower bound for the start of a service's next free slot, without scanning its
    /// agendas. The actual slot may be later. Slots for walk-ins and follow-ups are ignored.
    #[must_use]
    pub fn earliest_opening(&self, id: ServiceId) -> Moment {
        self.state().availability.earliest_opening(id)
    }

    /// Returns a service's agendas, each with a time before which `booker` can book none of its
    /// future slots, earliest first.
    pub fn agenda_openings(
        &self,
        id: ServiceId,
        booker: Booker,
    ) -> impl Iterator<Item = AgendaOpening> + Clone + use<'_> {
        // The index ignores walk-in and follow-up slots, so it gives no bound to a booker who may
        // take them.
        let is_own = |counter| self.service(id).is_some_and(|service| service.facility == counter);
        let is_unbounded = booker.is_follow_up || booker.counter.is_some_and(is_own);
        let latest = if is_unbounded { Moment::ZERO } else { Moment::MAX };
        let openings = self.state().availability.agenda_openings(id).iter();
        openings.map(move |(opens, agenda)| (latest.min(*opens), *agenda))
    }

    /// Returns the region that contains all services of a class that may have a free slot. Its
    /// smallest parts are those services, each with the hour of its [`Ledger::earliest_opening`].
    #[must_use]
    pub fn openings_by_region(&self, class: ServiceClass) -> Option<Region<'_>> {
        self.state().availability.root_region(class)
    }

    /// Whether a service has agendas. It is faster than reading the service's record.
    #[must_use]
    pub fn has_agendas(&self, id: ServiceId) -> bool {
        !self.state().availability.agenda_openings(id).is_empty()
    }

    /// Iterates in ID order, starting at `id`, over the services that have a waiting list or a
    /// schedule. Each comes with the time from which it needs the clinic worker.
    pub fn clinic_work_from(&self, id: ServiceId) -> impl Iterator<Item = (ServiceId, Moment)> {
        let listed = self.state().clinic_work_due.iter_from(id.0.into());
        listed.map(|(number, due)| (ServiceId(number as u32), *due))
    }

    /// Whether the patient must be rescheduled because a slot that their appointment needs is
    /// blocked and has not ended yet. This includes slots booked together with `id` for the same
    /// time.
    #[must_use]
    pub fn is_stranded(&self, id: CommitmentId) -> bool {
        self.state().is_stranded(id)
    }

    /// Whether the appointment `id` can move to the slot `to`: any slots booked together with it
    /// can move too, and the patient has no overlapping visit.
    #[must_use]
    pub fn can_move_to(&self, id: CommitmentId, to: Place, booker: Booker, now: Moment) -> bool {
        let (state, Some(commitment)) = (self.state(), self.commitment(id)) else { return false };
        let mut others =
            commitment.person.map_or_else(Vec::new, |person| state.booked_places_of(person));
        others.retain(|(_, other)| commitment.group_ids(id).all(|member| Some(member) != *other));
        let is_booked =
            |id| self.commitment(id).is_some_and(|member| member.status == Status::Booked);
        let is_group =
            state.moving_members(id).count() > 1 && state.moving_members(id).all(is_booked);
        let is_alone = self.participants(id).count() == 1 && !is_group;
        state.check_no_conflict(to, &others).is_ok()
            && (is_alone || state.plan_move(booker, id, to, now).is_ok())
    }

    /// Whether a facility's building is closed, as after an evacuation.
    #[must_use]
    pub fn is_building_closed(&self, id: FacilityId) -> bool {
        self.state().building_closure(id).is_some()
    }

    /// Returns the holidays of a facility's institution, excluding statutory ones.
    #[must_use]
    pub fn holidays_at(&self, id: FacilityId) -> &[Holiday] {
        let code = self.facility(id).map(|facility| facility.profile.institution);
        code.and_then(|code| self.state().institutions.get(&code))
            .map_or(&[], |institution| institution.holidays())
    }

    /// Whether a patient on a waiting list neither accepted nor released the last slot that was
    /// offered to them.
    #[must_use]
    pub fn ignored_last_offer(&self, entry: &WaitingEntry) -> bool {
        self.state().ignored_last_offer(entry)
    }

    /// Returns a person's entry on a service's waiting list, under any of their IDs.
    #[must_use]
    pub fn waiting_entry<'a>(
        &self,
        service: &'a Service,
        person: PersonId,
    ) -> Option<&'a WaitingEntry> {
        self.state().waiting_entry(service, person)
    }

    /// Returns the hold that a waiting patient can accept now.
    #[must_use]
    pub fn offered_hold(&self, entry: &WaitingEntry, now: Moment) -> Option<CommitmentId> {
        self.state().offered_hold(entry, now)
    }

    /// Returns the time before which a slot must start to be useful to a waiting patient: the end
    /// of their entry's time window, or the start of the visit that they have already booked.
    #[must_use]
    pub fn latest_offer_start(&self, service: ServiceId, entry: &WaitingEntry) -> Moment {
        self.state().latest_offer_start(service, entry)
    }

    /// Returns the booking that a waiting patient would give up by accepting an offered slot that
    /// starts at `offered`.
    #[must_use]
    pub fn booking_to_replace(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
        offered: Moment,
    ) -> Option<CommitmentId> {
        self.state().booking_to_replace(service, entry, offered)
    }

    /// Returns how the patient of a live commitment prepares; empty if they need not.
    #[must_use]
    pub fn preparation(&self, id: CommitmentId) -> &str {
        let service = self.state().live_commitment(id).and_then(|it| self.service_of(it.place));
        service.map_or("", |(_, service)| service.profile.preparation_text())
    }

    /// Returns the staff number of a slot's practitioner, or `None` for a bed or a slot without
    /// one.
    #[must_use]
    pub fn practitioner(&self, place: Place) -> Option<u32> {
        self.state().practitioner(place)
    }

    /// Returns the retained visits of a series, including those that ended recently.
    pub fn series_visits(
        &self,
        series: CommitmentId,
    ) -> impl Iterator<Item = (CommitmentId, &Commitment)> {
        self.state().series_visits(series)
    }

    /// Returns a visit and the later visits of its series that have the same status, in time order.
    /// Empty if the visit is not part of a series.
    #[must_use]
    pub fn this_and_later_visits(&self, id: CommitmentId) -> Vec<CommitmentId> {
        self.state().this_and_later_visits(id)
    }

    /// Whether the person may join the service's waiting list as far as legal bases are concerned:
    /// either no basis is needed, or a valid one exists.
    #[must_use]
    pub fn may_join_waiting_list(&self, service: ServiceId, person: PersonId, now: Moment) -> bool {
        self.state().check_may_join_waiting(service, person, now).is_ok()
    }

    /// Whether a waiting-list entry has no current hold and cannot get any further offer.
    #[must_use]
    pub fn is_waiting_entry_exhausted(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
        now: Moment,
    ) -> bool {
        self.state().is_waiting_entry_exhausted(service, entry, now)
    }
}
