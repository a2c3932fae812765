//! The availability index. Searches use it to filter services, and to find scarce places without
//! scanning the whole country.

use super::State;
use crate::collections::persistent_array::PersistentArray;
use crate::model::{Moment, ServiceClass, ServiceId, Vacancy};
use imbl::{OrdMap, OrdSet};

/// Services per 64-bit word, at four bits each.
const PER_WORD: u64 = 16;

/// Words per record, chosen to keep the tree shallow for a quarter of a million services.
const WORDS: u64 = 8;

/// Services refreshed per batch after their first free slot has passed. At ten batches a second,
/// all 310,000 services are covered within an hour.
const RENEWED_AT_ONCE: usize = 16;

/// The availability summaries of all services. Derived.
#[derive(Clone, Debug, Default)]
pub(crate) struct Vacancies {
    roomy: OrdMap<ServiceClass, OrdSet<ServiceId>>,
    bits: PersistentArray<[u64; WORDS as usize], 8>,
    /// A lower bound for the start of each appointment service's next free slot.
    opens: PersistentArray<Moment, 64>,
    /// The same bounds by class, sorted and rounded to the hour so that most bookings do not change
    /// them.
    soonest: OrdMap<ServiceClass, OrdSet<(Moment, ServiceId)>>,
}

impl Vacancies {
    /// Returns the services of a class that have availability.
    pub fn roomy(&self, class: ServiceClass) -> Option<&OrdSet<ServiceId>> {
        self.roomy.get(&class)
    }

    pub fn of(&self, id: ServiceId) -> Vacancy {
        let (record, word, shift) = at(id);
        let words = self.bits.get(record);
        words.map_or(Vacancy::Nothing, |words| Vacancy::from_bits(words[word] >> shift))
    }

    /// Returns a lower bound for the start of a service's next free slot. It may be too early, as
    /// it always is for bed services.
    pub fn opens(&self, id: ServiceId) -> Moment {
        self.opens.get(u64::from(id.0)).copied().unwrap_or(Moment::ZERO)
    }

    /// Returns the services of a class that may have a free slot, sorted by the hour of their lower
    /// bound.
    pub fn soonest(&self, class: ServiceClass) -> impl Iterator<Item = (Moment, ServiceId)> {
        self.soonest.get(&class).into_iter().flatten().copied()
    }

    fn set_opens(&mut self, class: ServiceClass, id: ServiceId, first: Moment) {
        let before = self.opens.derive(id.0.into(), |opens| core::mem::replace(opens, first));
        if before.is_none() {
            self.opens.insert(id.0.into(), first);
        }
        if before.map(hour) != Some(hour(first)) {
            let listed = self.soonest.entry(class).or_default();
            listed.remove(&(hour(before.unwrap_or(Moment::MAX)), id));
            listed.extend((first < Moment::MAX).then_some((hour(first), id)));
        }
    }

    /// Returns the number of services in the per-class lists, independently of the summary bits.
    pub fn listed(&self) -> usize {
        self.roomy.values().map(OrdSet::len).sum()
    }

    fn set(&mut self, class: ServiceClass, id: ServiceId, vacancy: Vacancy) {
        let had_room = self.of(id).has_room();
        if vacancy.has_room() && !had_room {
            self.roomy.entry(class).or_default().insert(id);
        } else if had_room && !vacancy.has_room() {
            self.roomy.entry(class).or_default().remove(&id);
        }
        let (record, word, shift) = at(id);
        let bits = vacancy.bits() << shift;
        let set = |words: &mut [u64; _]| words[word] = words[word] & !(15 << shift) | bits;
        if self.bits.derive(record, set).is_none() {
            let mut words = [0; _];
            set(&mut words);
            self.bits.insert(record, words);
        }
    }
}

/// Rounds a timestamp down to the hour.
const fn hour(moment: Moment) -> Moment {
    Moment::from_seconds(moment.seconds() / 3_600 * 3_600)
}

/// Returns the record index, word index and bit offset of a service's summary.
const fn at(id: ServiceId) -> (u64, usize, u64) {
    let (number, word) = (id.0 as u64, id.0 as u64 / PER_WORD);
    (word / WORDS, (word % WORDS) as usize, number % PER_WORD * 4)
}

impl State {
    /// Must be called whenever the availability of a slot starting at `start` may have changed.
    /// Recomputes the service's lower bound if it may be wrong or has passed.
    pub fn note_slot(&mut self, id: ServiceId, start: Moment, now: Moment) {
        let known = self.vacancies.opens(id);
        if known <= now || (now < start && start <= known) {
            self.find_opening(id, now);
        }
    }

    /// Must be called when a service gets a new agenda whose first slot starts at `start`.
    pub fn note_agenda(&mut self, id: ServiceId, start: Moment, now: Moment) {
        let known = self.vacancies.opens(id);
        if known <= now || start < known {
            self.find_opening(id, now);
        }
    }

    /// Recomputes the start of a service's first free slot after `now`.
    pub fn find_opening(&mut self, id: ServiceId, now: Moment) {
        let number = u64::from(id.0);
        let Some(service) = self.services.get(number) else {
            return;
        };
        let next = Moment::from_micros(now.micros().saturating_add(1));
        let agendas = service.agendas.iter().filter_map(|id| self.agendas.get(u64::from(id.0)));
        let first = agendas
            .fold(Moment::MAX, |first, agenda| agenda.first_open(next, first).unwrap_or(first));
        self.vacancies.set_opens(service.profile.kind.class(), id, first);
    }

    /// Refreshes a batch of services whose first free slot passed unused. Otherwise every search
    /// that evening would treat them as available now. Call this before advancing the time to
    /// `now`.
    pub fn renew_openings(&mut self, now: Moment) {
        if now.micros() / 100_000 == self.moment.micros() / 100_000 {
            return;
        }
        let all = self.vacancies.soonest.values();
        let past = all.flat_map(|class| class.iter().take_while(|(at, _)| *at < hour(now)));
        for (_, id) in past.take(RENEWED_AT_ONCE).copied().collect::<alloc::vec::Vec<_>>() {
            self.find_opening(id, now);
        }
    }

    /// Must be called whenever a service's availability summary may have changed.
    pub fn note_vacancy(&mut self, id: ServiceId) {
        let Some(service) = self.services.get(u64::from(id.0)) else {
            return;
        };
        let vacancy = service.vacancy();
        if vacancy != self.vacancies.of(id) {
            self.vacancies.set(service.profile.kind.class(), id, vacancy);
        }
    }
}
