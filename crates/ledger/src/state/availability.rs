//! The availability index. Searches use it to filter services, and to find scarce places without
//! scanning the whole country.

use super::State;
use super::opening_tree::{Opening, OpeningTree, Region};
use crate::collections::derived::Derived;
use crate::collections::persistent_array::{Lookups, PersistentArray};
use crate::model::{
    Agenda, AgendaId, AvailabilitySummary, Moment, Position, ServiceClass, ServiceId, SlotId,
};
use alloc::vec::Vec;
use imbl::{OrdMap, OrdSet};
use smallvec::SmallVec;

/// Services per 64-bit word, at four bits each.
const SERVICES_PER_WORD: u64 = 16;

/// The number of 64-bit words per record of `AvailabilityIndex::bits`, chosen to keep that array's
/// tree shallow for a quarter of a million services.
const WORDS_PER_RECORD: u64 = 8;

/// The most services that one call of `refresh_earliest_openings` updates, among those whose first
/// free slot is now in the past. At ten calls a second, all 310,000 services are covered within an
/// hour.
const OPENINGS_PER_REFRESH_MAX: usize = 16;

/// An agenda, and a lower bound for the start of its next free slot. As in
/// [`Agenda::first_available`], the slots for walk-ins and follow-ups do not count.
pub type AgendaOpening = (Moment, AgendaId);

/// The openings of a service's agendas. A service usually has one agenda for each working day, so
/// six are stored inline.
pub(crate) type AgendaOpenings = SmallVec<AgendaOpening, 6>;

/// A service's earliest opening, and where the service is listed in `AvailabilityIndex::by_region`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Listing {
    opens: Moment,
    class: ServiceClass,
    position: Position,
}

impl Listing {
    /// Returns the entry for the tree. Its time is rounded down to the hour, so that most bookings
    /// do not change the tree.
    fn opening(self, service: ServiceId) -> Opening {
        let opens = if self.opens < Moment::MAX { floor_to_hour(self.opens) } else { Moment::MAX };
        Opening { service, position: self.position, opens }
    }
}

/// The availability summaries of all services. Derived from the services and their agendas.
#[derive(Clone, Debug, Default)]
pub(crate) struct AvailabilityIndex {
    available: OrdMap<ServiceClass, OrdSet<ServiceId>>,
    bits: PersistentArray<[u64; WORDS_PER_RECORD as usize], 32>,
    /// The openings of each appointment service's agendas, earliest first. With them, a search
    /// reads only the agendas that it needs, and skips the slots that are already booked.
    agenda_openings: PersistentArray<Derived<AgendaOpenings>>,
    /// The earliest of each service's `agenda_openings`, packed for searches that compare many.
    listings: PersistentArray<Derived<Listing>, 128>,
    /// For each service class, the same openings by position.
    by_region: OrdMap<ServiceClass, OpeningTree>,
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
        self.listings.get(id.0.into()).map_or(Moment::ZERO, |listing| listing.opens)
    }

    /// Returns the openings of a service's agendas, earliest first.
    pub fn agenda_openings(&self, id: ServiceId) -> &[AgendaOpening] {
        self.agenda_openings.get(u64::from(id.0)).map_or(&[], |openings| openings)
    }

    /// Starts to look up the openings of these services' agendas.
    pub fn agenda_opening_lookups(
        &self,
        ids: impl Iterator<Item = ServiceId>,
    ) -> Lookups<'_, Derived<AgendaOpenings>> {
        self.agenda_openings.lookups(ids.map(|id| id.0.into()))
    }

    /// Starts to load these services' earliest openings into the CPU cache.
    pub fn prefetch_earliest_openings(&self, ids: impl Iterator<Item = ServiceId>) {
        let mut lookups = self.listings.lookups(ids.map(|id| id.0.into()));
        while lookups.step() {}
    }

    /// Returns the region that contains all services of a class that may have a free slot.
    pub fn root_region(&self, class: ServiceClass) -> Option<Region<'_>> {
        self.by_region.get(&class)?.root()
    }

    fn set_listing(&mut self, id: ServiceId, listing: Listing) {
        let replace = |old: &mut Derived<Listing>| core::mem::replace(&mut old.0, listing);
        match self.listings.update_derived(id.0.into(), replace) {
            None => self.listings.insert(id.0.into(), Derived(listing)),
            Some(old) if (old.class, old.position) != (listing.class, listing.position) => {
                let removed = Listing { opens: Moment::MAX, ..old };
                self.by_region.entry(old.class).or_default().put(removed.opening(id));
            }
            Some(old) if old.opening(id) == listing.opening(id) => return,
            Some(_) => {}
        }
        self.by_region.entry(listing.class).or_default().put(listing.opening(id));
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

/// Returns the start of an agenda's first free slot after `now`, or [`Moment::MAX`] if there is
/// none.
fn next_opening(agenda: &Agenda, now: Moment) -> Moment {
    let next = Moment::from_micros(now.micros().saturating_add(1));
    agenda.first_available(next, Moment::MAX).unwrap_or(Moment::MAX)
}

/// Rounds a timestamp down to the hour.
const fn floor_to_hour(moment: Moment) -> Moment {
    Moment::from_seconds(moment.seconds() / 3_600 * 3_600)
}

/// Returns the record index, word index and bit offset of a service's summary.
const fn bit_position(id: ServiceId) -> (u64, usize, u64) {
    let number = id.0 as u64;
    let word = id.0 as u64 / SERVICES_PER_WORD;
    (word / WORDS_PER_RECORD, (word % WORDS_PER_RECORD) as usize, number % SERVICES_PER_WORD * 4)
}

impl State {
    /// Updates the openings after a slot was taken or freed. Must be called whenever the
    /// availability of a single slot may have changed.
    pub fn on_slot_changed(&mut self, slot: SlotId, now: Moment) {
        let Some(agenda) = self.agendas.get(u64::from(slot.agenda.0)) else { return };
        let service = agenda.service;
        let start = agenda.shape.slot_start(slot.index);
        let openings = self.availability.agenda_openings(service);
        let at = openings.iter().position(|(_, id)| *id == slot.agenda);
        let at = match at {
            Some(at) if openings[0].0 > now => at,
            _ => return self.recompute_openings(service, now),
        };
        let before = openings[at].0;
        if start <= now || start > before {
            return;
        }
        // No slot before this one is free, so the scan does not grow as the agenda fills.
        let opens = agenda.first_available(start, Moment::MAX).unwrap_or(Moment::MAX);
        if opens != before {
            self.move_opening(service, at, opens);
        }
    }

    /// Sets the opening of one agenda. Must be called whenever an agenda is added or removed, or
    /// the availability of many of its slots may have changed.
    pub fn on_agenda_changed(&mut self, service: ServiceId, id: AgendaId, now: Moment) {
        let others = self
            .availability
            .agenda_openings(service)
            .iter()
            .filter(|(_, other)| *other != id)
            .copied();
        let agenda = self.agendas.get(u64::from(id.0));
        let openings = others.chain(agenda.map(|agenda| (next_opening(agenda, now), id)));
        self.set_openings(service, openings.collect());
    }

    /// Recomputes the openings of all agendas of a service.
    pub fn recompute_openings(&mut self, id: ServiceId, now: Moment) {
        let Some(service) = self.services.get(u64::from(id.0)) else { return };
        let opening =
            |id: &AgendaId| Some((next_opening(self.agendas.get(id.0.into())?, now), *id));
        self.set_openings(id, service.agendas.iter().filter_map(opening).collect());
    }

    fn set_openings(&mut self, id: ServiceId, mut openings: AgendaOpenings) {
        openings.sort_unstable();
        let table = &mut self.availability.agenda_openings;
        table.remove(id.0.into());
        table.insert(id.0.into(), Derived(openings));
        self.list_service(id);
    }

    /// Changes the time of the opening at position `at` in a service's list.
    fn move_opening(&mut self, id: ServiceId, at: usize, opens: Moment) {
        let index = &mut self.availability;
        let first = index.agenda_openings.update_derived(id.0.into(), |openings| {
            openings[at].0 = opens;
            openings.sort_unstable();
            openings[0].0
        });
        if let Some((opens, listing)) = first.zip(index.listings.get(id.0.into()))
            && opens != listing.opens
        {
            index.set_listing(id, Listing { opens, ..listing.0 });
        }
    }

    /// Lists a service's earliest opening under its class and position. Must be called whenever
    /// either may have changed.
    pub fn list_service(&mut self, id: ServiceId) {
        if let Some(listing) = self.listing_of(id) {
            self.availability.set_listing(id, listing);
        }
    }

    /// Whether a service that has had agendas is listed under its current class and position.
    pub fn is_service_listed(&self, id: ServiceId) -> bool {
        let index = &self.availability;
        self.listing_of(id).is_none_or(|listing| {
            let is_found = |tree: &OpeningTree| tree.contains(listing.opening(id));
            index.listings.get(id.0.into()).is_some_and(|listed| listed.0 == listing)
                && (listing.opens == Moment::MAX
                    || index.by_region.get(&listing.class).is_some_and(is_found))
        })
    }

    fn listing_of(&self, id: ServiceId) -> Option<Listing> {
        let openings = self.availability.agenda_openings.get(id.0.into())?;
        let service = self.services.get(id.0.into())?;
        Some(Listing {
            opens: openings.first().map_or(Moment::MAX, |(opens, _)| *opens),
            class: service.profile.kind.class(),
            position: self.facilities.get(service.facility.0.into())?.profile.position,
        })
    }

    /// Recomputes `earliest_opening` for a batch of services whose first free slot has passed
    /// without being booked. Otherwise later searches would treat these services as available
    /// immediately. Call this before advancing the time to `now`.
    pub fn refresh_earliest_openings(&mut self, now: Moment) {
        if now.micros() / 100_000 == self.moment.micros() / 100_000 {
            return;
        }
        let mut past = Vec::new();
        for root in self.availability.by_region.values().filter_map(OpeningTree::root) {
            root.collect_before(floor_to_hour(now), OPENINGS_PER_REFRESH_MAX, &mut past);
        }
        for id in past {
            self.recompute_openings(id, now);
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
