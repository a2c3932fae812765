//! Which services have something to be had: what a search asks before it looks, and where it looks
//! for what is rare, instead of at a nation.

use super::State;
use crate::collections::persistent_array::PersistentArray;
use crate::model::{Moment, ServiceClass, ServiceId, Vacancy};
use imbl::{OrdMap, OrdSet};

/// Services a word has room for, at four bits each.
const PER_WORD: u64 = 16;

/// Words that are one record, so that a quarter of a million services are two steps away.
const WORDS: u64 = 8;

/// Services whose first free slot has passed that are looked at again, ten times a second: a
/// nation's 310,000 within the hour.
const RENEWED_AT_ONCE: usize = 16;

/// What there is to be had, at a glance. Derived.
#[derive(Clone, Debug, Default)]
pub(crate) struct Vacancies {
    roomy: OrdMap<ServiceClass, OrdSet<ServiceId>>,
    bits: PersistentArray<[u64; WORDS as usize], 8>,
    /// For services with slots: none that has room begins earlier, but for what has begun.
    opens: PersistentArray<Moment, 64>,
    /// The same by class and in order, to the hour, so that most bookings leave it as it is.
    soonest: OrdMap<ServiceClass, OrdSet<(Moment, ServiceId)>>,
}

impl Vacancies {
    /// Those of a class that have room.
    pub fn roomy(&self, class: ServiceClass) -> Option<&OrdSet<ServiceId>> {
        self.roomy.get(&class)
    }

    pub fn of(&self, id: ServiceId) -> Vacancy {
        let (record, word, shift) = at(id);
        let words = self.bits.get(record);
        words.map_or(Vacancy::Nothing, |words| Vacancy::from_bits(words[word] >> shift))
    }

    /// Before this moment, none of a service's slots that are to come has room. It may be earlier
    /// than it could be said, and is for beds.
    pub fn opens(&self, id: ServiceId) -> Moment {
        self.opens.get(u64::from(id.0)).copied().unwrap_or(Moment::ZERO)
    }

    /// The services of a class that may have a free slot, by the hour before which they have none.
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

    /// How many are listed by class, whatever the bits say.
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

/// When the hour of a moment begins.
const fn hour(moment: Moment) -> Moment {
    Moment::from_seconds(moment.seconds() / 3_600 * 3_600)
}

/// In which record a service is, in which of its words, and where there.
const fn at(id: ServiceId) -> (u64, usize, u64) {
    let (number, word) = (id.0 as u64, id.0 as u64 / PER_WORD);
    (word / WORDS, (word % WORDS) as usize, number % PER_WORD * 4)
}

impl State {
    /// To be called whenever a slot that begins at `start` may have got room or lost it. What is
    /// known is found again if it may be wrong, or if the slot it speaks of has begun.
    pub fn note_slot(&mut self, id: ServiceId, start: Moment, now: Moment) {
        let known = self.vacancies.opens(id);
        if known <= now || (now < start && start <= known) {
            self.find_opening(id, now);
        }
    }

    /// To be called when a service has a new agenda, whose first slot begins at `start`.
    pub fn note_agenda(&mut self, id: ServiceId, start: Moment, now: Moment) {
        let known = self.vacancies.opens(id);
        if known <= now || start < known {
            self.find_opening(id, now);
        }
    }

    /// Finds a service's first slot with room after this moment.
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

    /// Finds the next free slot of some services whose first one went unused: all evening every
    /// search would else take them for having room now. To be called before time moves on to `now`.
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

    /// To be called whenever what there is to be had of a service may have changed.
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
