//! The availability index. Searches use it to filter services, and to find scarce places without
//! scanning the whole country.

use super::State;
use crate::collections::persistent_array::PersistentArray;
use crate::model::{AvailabilitySummary, Moment, ServiceClass, ServiceId};
use imbl::{OrdMap, OrdSet};

/// Services per 64-bit word, at four bits each.
const SERVICES_PER_WORD: u64 = 16;

/// The number of 64-bit words per record of `AvailabilityIndex::bits`, chosen to keep that array's
/// tree shallow for a quarter of a million services.
const WORDS_PER_RECORD: u64 = 8;

/// The most services that one call of `refresh_earliest_openings` updates, among those whose first
/// free slot is now in the past. At ten calls a second, all 310,000 services are covered within an
/// hour.
const OPENINGS_PER_REFRESH_MAX: usize = 16;

/// The availability summaries of all services. Derived from the services and their agendas.
#[derive(Clone, Debug, Default)]
pub(crate) struct AvailabilityIndex {
    available: OrdMap<ServiceClass, OrdSet<ServiceId>>,
    bits: PersistentArray<[u64; WORDS_PER_RECORD as usize], 8>,
    /// A lower bound for the start of each appointment service's next free slot.
    earliest_opening: PersistentArray<Moment, 64>,
    /// For each service class, its services sorted by their `earliest_opening`. The times are
    /// rounded down to the hour, so that most bookings do not change this index.
    by_opening: OrdMap<ServiceClass, OrdSet<(Moment, ServiceId)>>,
}

impl AvailabilityIndex {
    /// Returns the services of a class that have availability.
    pub fn available(&self, class: ServiceClass) -> Option<&OrdSet<ServiceId>> {
        self.available.get(&class)
    }

    pub fn summary_of(&self, id: ServiceId) -> AvailabilitySummary {
        let (record, word, shift) = bit_position(id);
        let words = self.bits.get(record);
        words.map_or(AvailabilitySummary::Unavailable, |words| {
            AvailabilitySummary::from_bits(words[word] >> shift)
        })
    }

    /// Returns a lower bound for the start of a service's next free slot. The actual start may be
    /// later. For a bed service, the result is always [`Moment::ZERO`].
    pub fn earliest_opening(&self, id: ServiceId) -> Moment {
        self.earliest_opening.get(u64::from(id.0)).copied().unwrap_or(Moment::ZERO)
    }

    /// Returns the services of a class that may have a free slot, sorted by the hour of their
    /// `earliest_opening`.
    pub fn services_by_opening(
        &self,
        class: ServiceClass,
    ) -> impl Iterator<Item = (Moment, ServiceId)> {
        self.by_opening.get(&class).into_iter().flatten().copied()
    }

    fn set_earliest_opening(&mut self, class: ServiceClass, id: ServiceId, first: Moment) {
        let before = self
            .earliest_opening
            .update_derived(id.0.into(), |opens| core::mem::replace(opens, first));
        if before.is_none() {
            self.earliest_opening.insert(id.0.into(), first);
        }
        if before.map(floor_to_hour) != Some(floor_to_hour(first)) {
            let listed = self.by_opening.entry(class).or_default();
            listed.remove(&(floor_to_hour(before.unwrap_or(Moment::MAX)), id));
            listed.extend((first < Moment::MAX).then_some((floor_to_hour(first), id)));
        }
    }

    /// Returns the number of services listed in `available`, across all classes. It does not read
    /// `bits`, so the two can be checked against each other.
    pub fn available_service_count(&self) -> usize {
        self.available.values().map(OrdSet::len).sum()
    }

    fn set(&mut self, class: ServiceClass, id: ServiceId, summary: AvailabilitySummary) {
        let was_available = self.summary_of(id).is_available();
        if summary.is_available() && !was_available {
            self.available.entry(class).or_default().insert(id);
        } else if was_available && !summary.is_available() {
            self.available.entry(class).or_default().remove(&id);
        }
        let (record, word, shift) = bit_position(id);
        let bits = summary.bits() << shift;
        let set = |words: &mut [u64; _]| words[word] = words[word] & !(15 << shift) | bits;
        if self.bits.update_derived(record, set).is_none() {
            let mut words = [0; _];
            set(&mut words);
            self.bits.insert(record, words);
        }
    }
}

/// Rounds a timestamp down to the hour.
const fn floor_to_hour(moment: Moment) -> Moment {
    Moment::from_seconds(moment.seconds() / 3_600 * 3_600)
}

/// Returns the record index, word index and bit offset of a service's summary.
const fn bit_position(id: ServiceId) -> (u64, usize, u64) {
    let (number, word) = (id.0 as u64, id.0 as u64 / SERVICES_PER_WORD);
    (word / WORDS_PER_RECORD, (word % WORDS_PER_RECORD) as usize, number % SERVICES_PER_WORD * 4)
}

impl State {
    /// Must be called whenever the availability of a slot starting at `start` may have changed.
    /// Recomputes the service's `earliest_opening` if that may now be wrong or is in the past.
    pub fn on_slot_changed(&mut self, id: ServiceId, start: Moment, now: Moment) {
        let bound = self.availability.earliest_opening(id);
        if bound <= now || (now < start && start <= bound) {
            self.recompute_earliest_opening(id, now);
        }
    }

    /// Updates a service's `earliest_opening` for a new agenda whose first slot starts at `start`.
    /// Must be called whenever an agenda is added.
    pub fn on_agenda_added(&mut self, id: ServiceId, start: Moment, now: Moment) {
        let bound = self.availability.earliest_opening(id);
        if bound <= now || start < bound {
            self.recompute_earliest_opening(id, now);
        }
    }

    /// Recomputes the start of a service's first free slot after `now`.
    pub fn recompute_earliest_opening(&mut self, id: ServiceId, now: Moment) {
        let number = u64::from(id.0);
        let Some(service) = self.services.get(number) else {
            return;
        };
        let next = Moment::from_micros(now.micros().saturating_add(1));
        let agendas = service.agendas.iter().filter_map(|id| self.agendas.get(u64::from(id.0)));
        let first = agendas.fold(Moment::MAX, |first, agenda| {
            agenda.first_available(next, first).unwrap_or(first)
        });
        self.availability.set_earliest_opening(service.profile.kind.class(), id, first);
    }

    /// Recomputes `earliest_opening` for a batch of services whose first free slot has passed
    /// without being booked. Otherwise later searches would treat these services as available
    /// immediately. Call this before advancing the time to `now`.
    pub fn refresh_earliest_openings(&mut self, now: Moment) {
        if now.micros() / 100_000 == self.moment.micros() / 100_000 {
            return;
        }
        let all = self.availability.by_opening.values();
        let past = all.flat_map(|class| {
            class.iter().take_while(|(opening, _)| *opening < floor_to_hour(now))
        });
        for (_, id) in past.take(OPENINGS_PER_REFRESH_MAX).copied().collect::<alloc::vec::Vec<_>>()
        {
            self.recompute_earliest_opening(id, now);
        }
    }

    /// Recomputes a service's entry in the availability index. Must be called whenever its
    /// availability may have changed.
    pub fn refresh_availability(&mut self, id: ServiceId) {
        let Some(service) = self.services.get(u64::from(id.0)) else {
            return;
        };
        let summary = service.availability();
        if summary != self.availability.summary_of(id) {
            self.availability.set(service.profile.kind.class(), id, summary);
        }
    }
}
