//! A pool of places to book. Each place appears once per unit of its capacity.

use demo::bootstrap::{PublishedAgenda, slot_number};
use std::sync::atomic::{AtomicUsize, Ordering};

/// Place numbers, interleaved across all agendas to resemble nationwide demand.
#[derive(Debug)]
pub struct PlacePool {
    places: Vec<u64>,
    next: AtomicUsize,
}

impl PlacePool {
    /// Builds a pool from the slots of these agendas.
    #[must_use]
    pub fn from_agendas(agendas: &[PublishedAgenda]) -> Self {
        let longest = agendas.iter().map(|agenda| agenda.shape.slot_count()).max().unwrap_or(0);
        let max_capacity = agendas.iter().map(|agenda| agenda.shape.capacity).max().unwrap_or(0);
        let mut places = Vec::new();
        for round in 0..max_capacity {
            for index in 0..longest {
                let index = u16::try_from(index).unwrap_or(u16::MAX);
                let has_capacity = |a: &&PublishedAgenda| {
                    u32::from(index) < a.shape.slot_count() && round < a.shape.capacity
                };
                let matching = agendas.iter().filter(has_capacity);
                places.extend(matching.map(|agenda| slot_number(agenda.number, index)));
            }
        }
        Self { places, next: AtomicUsize::new(0) }
    }

    /// Returns the next place with free capacity, or `None` if the pool is exhausted.
    pub fn take(&self) -> Option<u64> {
        self.places.get(self.next.fetch_add(1, Ordering::Relaxed)).copied()
    }

    /// Like `take`, but starts over when the pool is exhausted. This suits callers that soon cancel
    /// their bookings, which frees the places again. Returns `None` only if the pool is empty.
    pub fn take_wrapping(&self) -> Option<u64> {
        let next = self.next.fetch_add(1, Ordering::Relaxed);
        self.places.get(next.checked_rem(self.places.len())?).copied()
    }

    /// Restarts from the first place. Call it after all bookings were cancelled.
    pub fn rewind(&self) {
        self.next.store(0, Ordering::Relaxed);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::{AgendaShape, Moment};
    use std::collections::BTreeMap;

    #[test]
    fn each_place_is_returned_as_often_as_its_capacity() {
        let agenda = |number, columns, capacity| PublishedAgenda {
            number,
            shape: AgendaShape {
                start: Moment::from_seconds(1_000),
                step_seconds: 600,
                length_seconds: 600,
                columns,
                row_seconds: 86_400,
                rows: 2,
                capacity,
            },
        };
        let pool = PlacePool::from_agendas(&[agenda(1, 3, 1), agenda(2, 2, 3)]);
        let mut seen: BTreeMap<u64, u32> = BTreeMap::new();
        while let Some(place) = pool.take() {
            *seen.entry(place).or_default() += 1;
        }
        assert_eq!(seen.len(), 6 + 4);
        assert!(seen.iter().all(|(place, times)| *times == if place >> 17 == 1 { 1 } else { 3 }));
        assert_eq!(seen.values().sum::<u32>(), 6 + 12);
        assert_eq!(pool.take(), None);
        assert_eq!(pool.take_wrapping(), Some(slot_number(1, 1)));
        assert_eq!(PlacePool::from_agendas(&[]).take_wrapping(), None);
        pool.rewind();
        assert_eq!(pool.take(), Some(slot_number(1, 0)));
    }
}
