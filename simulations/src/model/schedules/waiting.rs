//! How a patient's bookings and their waiting-list entries affect each other.

use crate::model::{Model, ModelMutant};
use ledger::Rejection;
use ledger::limits::WAITING_OFFERS_MAX;
use ledger::model::{
    CommitmentId, Ending, Moment, PersonId, Place, ServiceId, SlotId, Status, WaitingEntry,
};

impl Model {
    /// Returns the patient's booked visits at `service` that already meet the need of their
    /// waiting-list `entry`, ordered by start time. Visits in a group or a series are not included.
    fn matching_visits(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
    ) -> Vec<(Moment, CommitmentId, Place)> {
        let resolve = |id| if self.people.contains_key(&id) { self.merge_target(id) } else { id };
        let visits_of_patient = self.commitments.iter().filter(|(_, item)| {
            self.level.0 >= 9
                && matches!(
                    (item.status, item.place),
                    (Status::Booked | Status::Arrived, Place::Slot(_))
                )
                && item.person.map(resolve) == Some(resolve(entry.person))
                && self.service_of(item.place) == Some(service)
                && (item.group_position.count, item.extras.series) == (1, None)
                && self.start_time(item.place) >= entry.earliest
                && (item.granted_at > entry.since
                    || self.start_time(item.place) > entry.since.plus_seconds(7_200))
        });
        let mut all: Vec<_> = visits_of_patient
            .map(|(id, item)| (self.start_time(item.place), *id, item.place))
            .collect();
        all.sort_unstable();
        all
    }

    /// Returns the time before which a slot must start to be offered to a waiting patient: the
    /// entry's latest time, or the start of the patient's next booked visit if that is earlier.
    pub(crate) fn offer_start_limit(&self, service: ServiceId, entry: &WaitingEntry) -> Moment {
        let mut visits = self.matching_visits(service, entry).into_iter();
        let next = visits.find(|(.., place)| !self.is_blocked(*place));
        let next = if self.has_mutant(ModelMutant::EntryNotNarrowed) { None } else { next };
        next.map_or(entry.latest, |(start, ..)| start.min(entry.latest))
    }

    fn visit_to_replace(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
        offered: Place,
    ) -> Option<(Moment, CommitmentId, Place)> {
        self.matching_visits(service, entry).into_iter().find(|(start, old, at)| {
            self.commitments[old].status == Status::Booked
                && (*start > self.start_time(offered) || self.is_blocked(*at))
        })
    }

    /// Fails if hold `id` is an offer that replaces a visit that the caller may not change.
    pub(crate) fn check_may_replace(&self, id: CommitmentId) -> Result<(), Rejection> {
        let place = self.commitments[&id].place;
        if self.level.0 >= 10
            && let Some(service) = self.service_of(place)
            && let Some(entry) =
                self.services[&service].waiting_list.iter().find(|it| it.hold == Some(id))
            && let Some((_, old, _)) = self.visit_to_replace(service, entry, place)
            && self.authorised_commitment(old).is_err()
        {
            return Err(Rejection::CannotReplace);
        }
        Ok(())
    }

    /// Passes on an offer that is outside its entry's dates.
    pub(crate) fn release_unwanted_offer(&mut self, entry: &WaitingEntry) {
        let Some(offer) = self.offered_hold(entry) else { return };
        let place = self.commitments[&offer].place;
        let start = self.start_time(place);
        if self.level.0 >= 10 && !entry.suits(start) {
            self.end_commitment(offer, Ending::Released);
            self.offer_freed_slot(place);
        }
    }

    /// Whether an offer would replace a consultation whose result is due later.
    pub(crate) fn offer_precedes_result(
        &self,
        service: ServiceId,
        entry: &WaitingEntry,
        offered: Place,
    ) -> bool {
        let replaced = self.visit_to_replace(service, entry, offered);
        self.level.0 >= 10
            && replaced
                .is_some_and(|(_, id, _)| self.awaits_result_after(id, self.start_time(offered)))
    }

    /// Updates the waiting list when a hold is confirmed. If the hold was a waiting-list offer, the
    /// entry is removed and the new booking replaces the patient's later visit, if any. Any other
    /// hold is handled as a direct booking.
    pub(crate) fn on_hold_confirmed(&mut self, id: CommitmentId) {
        let place = self.commitments[&id].place;
        let Some(service) = self.service_of(place) else { return };
        if self.is_blocked(place) {
            return;
        }
        let Some(position) =
            self.waiting_list_mut(service).iter().position(|item| item.hold == Some(id))
        else {
            return self.on_direct_booking(id);
        };
        let entry = self.waiting_list_mut(service).remove(position);
        self.touch_details(Some(entry.person));
        let later = self.visit_to_replace(service, &entry, place);
        if let Some((_, old, freed)) =
            later.filter(|(_, old, _)| self.authorised_commitment(*old).is_ok())
        {
            self.on_transferred(old, id);
            self.end_commitment(old, Ending::Transferred);
            self.link_successor(old, id);
            self.offer_freed_slot(freed);
        }
    }

    pub(crate) fn on_direct_booking(&mut self, id: CommitmentId) {
        let booking = self.commitments[&id].clone();
        let (Some(person), Place::Slot(slot), 9..) = (booking.person, booking.place, self.level.0)
        else {
            return;
        };
        let service = self.agendas[&slot.agenda].service;
        let start = self.start_time(booking.place);
        let Some(position) = self.waiting_position(service, person) else { return };
        let entry = self.waiting_list_mut(service)[position].clone();
        let old = booking.extras.transferred_from.and_then(|old| self.commitments.get(&old));
        let was_awaited = self.level.0 >= 10
            && old.is_some_and(|old| self.slot_start_or_zero(old.place) >= entry.earliest);
        if (start < entry.earliest && !was_awaited) || start >= entry.latest {
            return;
        }
        let is_single = booking.group_position.count == 1 && booking.extras.series.is_none();
        let keeps_waiting = is_single && start > entry.earliest_offer_start(self.moment);
        if !keeps_waiting {
            self.waiting_list_mut(service).remove(position);
            self.touch_details(Some(entry.person));
        }
        let Some(offer) = self.offered_hold(&entry) else { return };
        let offered = self.commitments[&offer].place;
        if !keeps_waiting || self.start_time(offered) >= start {
            self.end_commitment(offer, Ending::Released);
            self.offer_freed_slot(offered);
        }
    }

    /// Returns whether hold `id` is an offer of a slot to a patient on the service's waiting list.
    /// When its slot is closed, such a hold is withdrawn, whereas other commitments wait to be
    /// rescheduled.
    pub(crate) fn is_waitlist_offer(&self, service: ServiceId, id: CommitmentId) -> bool {
        let mut entries = self.services[&service].waiting_list.iter();
        self.level.0 >= 9 && entries.any(|entry| self.offered_hold(entry) == Some(id))
    }

    pub(crate) fn waiting_entries_of(&self, person: PersonId) -> Vec<(ServiceId, WaitingEntry)> {
        let mut found = Vec::new();
        for (id, service) in &self.services {
            let own =
                service.waiting_list.iter().filter(|it| self.is_same_person(it.person, person));
            found.extend(own.map(|entry| (*id, entry.clone())));
        }
        found.sort_by_key(|(id, entry)| (*id, entry.since, entry.person));
        found
    }

    pub(crate) fn leave_waiting_lists(&mut self, person: PersonId) {
        if self.level.0 >= 10 {
            for (service, entry) in self.waiting_entries_of(person) {
                self.remove_waiting_entry(service, &entry);
            }
        }
    }

    /// Leaves one entry, the older, on each list that both records of a person are on.
    pub(crate) fn combine_waiting_entries(&mut self, from: PersonId, into: PersonId) {
        for (service, one) in self.waiting_entries_of(from) {
            let other = self.waiting_entries_of(into).into_iter().find(|(id, _)| *id == service);
            let Some((_, other)) = other else { continue };
            let mut both = [other, one];
            both.sort_by_key(|entry| entry.since);
            let [older, mut newer] = both;
            let hold = self.offered_hold(&older).or_else(|| newer.hold.take());
            self.remove_waiting_entry(service, &newer);
            for entry in self.waiting_list_mut(service).iter_mut().filter(|it| **it == older) {
                entry.earliest = older.earliest.min(newer.earliest);
                entry.latest = older.latest.max(newer.latest);
                entry.hours = newer.hours.clone().or_else(|| older.hours.clone());
                entry.hold = hold;
            }
        }
    }

    pub(crate) fn decline_cancelled_slot(&mut self, person: Option<PersonId>, place: Place) {
        if self.level.0 >= 10
            && let Some(service) = self.service_of(place)
            && let Some(position) = person.and_then(|id| self.waiting_position(service, id))
        {
            let offered = &mut self.waiting_list_mut(service)[position].offered;
            offered.push(place);
            if offered.len() >= WAITING_OFFERS_MAX {
                offered.pop();
            }
        }
    }

    pub(crate) fn offer_vacated_slot(&mut self, person: Option<PersonId>, place: Place) {
        if self.level.0 >= 12
            && matches!(place, Place::Slot(_))
            && !self.is_blocked(place)
            && let Some(service) = self.service_of(place)
            && let Some(position) = person.and_then(|id| self.waiting_position(service, id))
        {
            let entry = &self.services[&service].waiting_list[position];
            let start = self.start_time(place);
            let is_wanted = entry.suits(start) && start < self.offer_start_limit(service, entry);
            let offered = &mut self.waiting_list_mut(service)[position].offered;
            if is_wanted && !offered.contains(&place) {
                offered.push(place);
                if offered.len() >= WAITING_OFFERS_MAX {
                    offered.remove(0);
                }
            }
        }
        self.offer_freed_slot(place);
    }

    fn remove_waiting_entry(&mut self, service: ServiceId, entry: &WaitingEntry) {
        if let Some(hold) = self.offered_hold(entry) {
            self.end_commitment(hold, Ending::Released);
        }
        self.waiting_list_mut(service).retain(|it| it.person != entry.person);
        self.touch_details(Some(entry.person));
    }

    pub(crate) fn withdraw_offers(&mut self, service: ServiceId, closed: impl Fn(SlotId) -> bool) {
        for position in 0..self.waiting_list_mut(service).len() {
            let Some(hold) = self.waiting_list_mut(service)[position]
                .hold
                .filter(|hold| self.is_waitlist_offer(service, *hold))
            else {
                continue;
            };
            let place = self.commitments[&hold].place;
            if matches!(place, Place::Slot(slot) if closed(slot)) {
                self.end_commitment(hold, Ending::Released);
                let entry = &mut self.waiting_list_mut(service)[position];
                entry.hold = None;
                entry.offered.retain(|offered| *offered != place);
            }
        }
    }
}
