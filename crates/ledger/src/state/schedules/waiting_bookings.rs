//! How a patient's bookings affect their entry on the waiting list of the same service.
//!
//! Once the patient has booked a visit (not part of a group or series), only earlier slots are
//! offered to them. This cutoff is computed from the live bookings, so later slots are offered
//! again when the visit is cancelled or its slot is closed.

use crate::limits::WAITING_LEAD_TIME_SECONDS;
use crate::model::{
    Commitment, CommitmentId, Ending, Feature, Moment, Place, ServiceId, SlotId, Status,
    WaitingEntry,
};
use crate::state::{ApplyContext, State};
use crate::{Rejection, ScheduleEvent};
use alloc::vec::Vec;

impl State {
    /// Returns the patient's booked visits at `service` that could satisfy their waiting-list
    /// entry, as (start, booking, whether its slot is blocked). Groups and series are excluded. A
    /// visit that was about to start when the patient joined the list is also excluded, because the
    /// patient is evidently waiting for a different visit.
    fn booked_visits_for_entry(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
    ) -> impl Iterator<Item = (Moment, CommitmentId, bool)> {
        let is_enabled = self.level.supports(Feature::LinkedWaitingLists);
        let owned =
            is_enabled.then(|| self.live_commitments_of_person(entry.person)).into_iter().flatten();
        owned.filter_map(move |id| {
            let visit = self.commitments.get(id.0).filter(|item| item.status != Status::Held)?;
            let Place::Slot(slot) = visit.place else { return None };
            let agenda = self.agenda_of(slot).ok().filter(|agenda| agenda.service == service)?;
            let start = agenda.shape.slot_start(slot.index);
            let is_related = visit.granted > entry.since
                || start > entry.since.plus_seconds(WAITING_LEAD_TIME_SECONDS);
            let is_single = visit.group.count == 1 && visit.series().is_none();
            (is_single && is_related && start >= entry.earliest)
                .then(|| (start, id, agenda.is_blocked(slot.index)))
        })
    }

    /// Returns the time before which a slot must start to be worth offering to a waiting patient:
    /// the end of their entry's time window or, if earlier, the start of a visit that they have
    /// already booked.
    pub fn latest_offer_start(&self, service: ServiceId, entry: &WaitingEntry) -> Moment {
        let open =
            self.booked_visits_for_entry(service, entry).filter(|(.., is_closed)| !is_closed);
        open.map(|(start, ..)| start).fold(entry.latest, Moment::min)
    }

    /// Returns the booking that an offer starting at `offered` would replace: the patient's
    /// earliest booking that starts later than the offer or whose slot is blocked.
    pub fn booking_to_replace(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
        offered: Moment,
    ) -> Option<CommitmentId> {
        let visits =
            self.booked_visits_for_entry(service, entry).filter(|&(start, id, is_closed)| {
                (is_closed || start > offered)
                    && self.find_commitment(id).is_ok_and(|visit| visit.status == Status::Booked)
            });
        visits.min().map(|(_, id, _)| id)
    }

    /// Whether `booking` is the visit that the patient was waiting to bring forward, moved to
    /// before the entry's first date.
    fn is_moved_before_window(&self, booking: &Commitment, entry: &WaitingEntry) -> bool {
        let Some(old) = booking.extras().transferred_from.and_then(|id| self.commitments.get(id.0))
        else {
            return false;
        };
        self.level.supports(Feature::NoDuplicateVisits)
            && self.slot_start_of(booking.place) < entry.earliest
            && self.slot_start_of(old.place) >= entry.earliest
    }

    /// The waiting-list offers of a service that can still be accepted, with their slots.
    pub fn open_offers(
        &self,
        service: ServiceId,
        now: Moment,
    ) -> impl Iterator<Item = (&WaitingEntry, CommitmentId, SlotId)> {
        let is_enabled = self.level.supports(Feature::LinkedWaitingLists);
        let record = if is_enabled { self.services.get(u64::from(service.0)) } else { None };
        record.into_iter().flat_map(|record| record.waiting_entries()).filter_map(move |entry| {
            let hold = self.offered_hold(entry, now)?;
            let Place::Slot(slot) = self.commitments.get(hold.0)?.place else { return None };
            Some((entry, hold, slot))
        })
    }
}

impl ApplyContext<'_> {
    /// Adds or replaces a patient's entry on a waiting list.
    pub fn store_waiting_entry(&mut self, service: ServiceId, entry: WaitingEntry) {
        let has_visit = self.state.level.supports(Feature::ReportFacts)
            && self.state.booking_to_replace(service, &entry, Moment::ZERO).is_some();
        let has_visit = has_visit.then_some(true);
        self.apply_schedule_event(ScheduleEvent::Waiting { service, entry, has_visit });
    }

    /// Updates the patient's waiting-list entry after a booking that did not come from the list.
    /// The entry is removed if no offer could replace that booking (it is part of a group or
    /// series, or starts too soon). If the patient has a pending offer that is no better than the
    /// booking, that slot is offered to the next patient.
    pub fn on_direct_booking(&mut self, id: CommitmentId) {
        if self.state.waiting.is_empty() || !self.state.level.supports(Feature::LinkedWaitingLists)
        {
            return;
        }
        let Ok(booking) = self.state.find_commitment(id) else { return };
        let (Some(person), Place::Slot(_)) = (booking.person, booking.place) else { return };
        let Ok((service, record)) = self.state.service_of(booking.place) else { return };
        if record.waiting_entries().is_empty() {
            return;
        }
        let start = self.state.slot_start_of(booking.place);
        let Some(entry) = self.state.waiting_entry(record, person) else { return };
        if !(entry.earliest..entry.latest).contains(&start)
            && !self.state.is_moved_before_window(booking, entry)
        {
            return;
        }
        let ends = booking.group.count > 1
            || booking.series().is_some()
            || start <= entry.earliest_offer_start(self.moment);
        let hold = self.state.offered_hold(entry, self.moment);
        let offer =
            hold.and_then(|hold| Some((hold, self.state.find_commitment(hold).ok()?.place)));
        let useless = offer.filter(|(_, place)| ends || start <= self.state.slot_start_of(*place));

        if ends {
            self.apply_schedule_event(ScheduleEvent::Left { service, person: entry.person });
        }
        if let Some((hold, place)) = useless {
            self.end_commitment(hold, Ending::Released);
            self.offer_to_waiting_list(place);
        }
    }

    /// Rejects the acceptance of an offer that would replace a visit that the caller may not
    /// change.
    pub(crate) fn check_may_replace(
        &self,
        hold: CommitmentId,
        place: Place,
    ) -> Result<(), Rejection> {
        if self.state.waiting.is_empty() || !self.state.level.supports(Feature::NoDuplicateVisits) {
            return Ok(());
        }
        let (service, record) = self.state.service_of(place)?;
        let start = self.state.slot_start_of(place);
        let entry = record.waiting_entries().iter().find(|entry| entry.hold == Some(hold));
        match entry.and_then(|entry| self.state.booking_to_replace(service, entry, start)) {
            Some(old) if self.accessible_commitment(old).is_err() => Err(Rejection::CannotReplace),
            _ => Ok(()),
        }
    }

    /// After a waiting patient accepts the slot `offer`, ends their later booking at the same
    /// service and offers its slot to the waiting list. Below [`Feature::NoDuplicateVisits`], both
    /// bookings remain if the caller may not change the later one.
    pub(crate) fn replace_with_offer(
        &mut self,
        service: ServiceId,
        entry: &WaitingEntry,
        (offer, place): (CommitmentId, Place),
    ) {
        let later = self.state.booking_to_replace(service, entry, self.state.slot_start_of(place));
        let Some((old, freed)) =
            later.and_then(|id| Some((id, self.accessible_commitment(id).ok()?.place)))
        else {
            return;
        };
        self.on_booking_moved(old, offer);
        self.end_commitment(old, Ending::Transferred);
        self.record_replacement(old, offer);
        self.offer_to_waiting_list(freed);
    }

    /// Withdraws the waiting-list offers of the slots for which `closes` returns true. A withdrawn
    /// offer does not count against the patient's limit of offers.
    pub fn withdraw_offers(&mut self, service: ServiceId, closes: impl Fn(SlotId) -> bool) {
        let offers: Vec<_> = self
            .state
            .open_offers(service, self.moment)
            .filter(|offer| closes(offer.2))
            .map(|(entry, id, slot)| (entry.clone(), id, slot))
            .collect();
        for (mut entry, hold, slot) in offers {
            self.end_commitment(hold, Ending::Released);
            entry.hold = None;
            entry.offered.retain(|place| *place != Place::Slot(slot));
            self.store_waiting_entry(service, entry);
        }
    }
}
