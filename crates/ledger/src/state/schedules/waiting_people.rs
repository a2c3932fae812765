//! How a person's waiting-list entries follow their death, erasure, merge or cancellation.

use crate::ScheduleEvent;
use crate::limits::WAITING_OFFERS_MAX;
use crate::model::{Ending, Feature, PersonId, Place, ServiceId, WaitingEntry};
use crate::state::{ApplyContext, State};
use alloc::vec::Vec;

impl State {
    /// Returns a person's entries, including those of their merged duplicates, by service.
    pub fn waiting_entries_of(&self, person: PersonId) -> Vec<(ServiceId, WaitingEntry)> {
        let lists = |id| self.waiting.range((id, ServiceId(0))..=(id, ServiceId(u32::MAX)));
        let mut entries: Vec<_> = self
            .ids_of(person)
            .flat_map(lists)
            .filter_map(|&(id, service)| {
                let entry = self.waiting_entry(self.services.get(service.0.into())?, id)?;
                Some((service, entry.clone()))
            })
            .collect();
        entries.sort_unstable_by_key(|(service, entry)| (*service, entry.since, entry.person));
        entries
    }
}

impl ApplyContext<'_> {
    /// Removes a person from all waiting lists, and releases the slots that were offered to them.
    pub fn leave_waiting_lists(&mut self, person: PersonId) {
        if self.state.level.supports(Feature::DependentRecords) {
            for (service, entry) in self.state.waiting_entries_of(person) {
                self.remove_waiting_entry(service, &entry);
            }
        }
    }

    /// Combines the entries that two records of a person have on the same list. The older entry
    /// stays, covers both time windows, gets the newer entry's hours if that has any, and takes
    /// over an open offer unless it has one.
    pub fn combine_waiting_entries(&mut self, one: PersonId, other: PersonId) {
        for (service, mut kept) in self.state.waiting_entries_of(one) {
            let mut others = self.state.waiting_entries_of(other).into_iter();
            let Some((_, mut removed)) = others.find(|(id, _)| *id == service) else { continue };
            if removed.since <= kept.since {
                core::mem::swap(&mut kept, &mut removed);
            }
            kept.earliest = kept.earliest.min(removed.earliest);
            kept.latest = kept.latest.max(removed.latest);
            kept.hours = removed.hours.clone().or_else(|| kept.hours.clone());
            if self.state.offered_hold(&kept, self.moment).is_none() {
                kept.hold = removed.hold.take();
            }
            self.remove_waiting_entry(service, &removed);
            self.store_waiting_entry(service, kept);
        }
    }

    /// Keeps a slot from being offered back to the waiting patient who cancelled it. It counts as a
    /// declined offer, unless that would end their entry.
    pub fn decline_cancelled_slot(&mut self, person: Option<PersonId>, place: Place) {
        if self.state.level.supports(Feature::DependentRecords)
            && let Ok((service, list)) = self.state.service_of(place)
            && !list.waiting_entries().is_empty()
            && let Some(entry) = person.and_then(|person| self.state.waiting_entry(list, person))
            && entry.offered.len() + 1 < WAITING_OFFERS_MAX
        {
            let mut entry = entry.clone();
            entry.offered.push(place);
            self.store_waiting_entry(service, entry);
        }
    }

    /// Offers the slot that a patient's visit has left to the other waiting patients. For this
    /// patient it counts as a declined offer, which replaces their oldest one rather than end their
    /// entry.
    pub fn offer_vacated_slot(&mut self, person: Option<PersonId>, place: Place) {
        let start = self.state.slot_start_of(place);
        if self.state.level.supports(Feature::VacatedSlots)
            && let Place::Slot(slot) = place
            && self.state.agenda_of(slot).is_ok_and(|agenda| !agenda.is_blocked(slot.index))
            && let Ok((service, list)) = self.state.service_of(place)
            && let Some(entry) = person.and_then(|person| self.state.waiting_entry(list, person))
            && entry.suits(start)
            && start < self.state.latest_offer_start(service, entry)
            && !entry.offered.contains(&place)
        {
            let mut entry = entry.clone();
            entry.offered.push(place);
            if entry.offered.len() >= WAITING_OFFERS_MAX {
                entry.offered.remove(0);
            }
            self.store_waiting_entry(service, entry);
        }
        self.offer_to_waiting_list(place);
    }

    pub fn remove_waiting_entry(&mut self, service: ServiceId, entry: &WaitingEntry) {
        if let Some(hold) = self.state.offered_hold(entry, self.moment) {
            self.end_commitment(hold, Ending::Released);
        }
        self.apply_schedule_event(ScheduleEvent::Left { service, person: entry.person });
    }
}
