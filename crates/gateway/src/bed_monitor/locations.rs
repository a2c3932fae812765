//! Finds the hospitals nearest to a position, without measuring the distance to all the others.

use api::Order as _;
use ledger::model::{FacilityId, Position};
use router::distance_metres;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Hospitals from south to north.
pub(crate) struct Locations(Vec<(Position, FacilityId)>);

impl Locations {
    pub fn new(mut hospitals: Vec<(Position, FacilityId)>) -> Self {
        hospitals.order_by_key(|(position, _)| position.latitude_e6);
        Self(hospitals)
    }

    /// Iterates over the hospitals and their distances in metres, nearest first. It reads only the
    /// band of latitudes that can hold the next one.
    pub fn nearest(&self, near: Position) -> impl Iterator<Item = (FacilityId, u32)> {
        let count = self.0.partition_point(|(at, _)| at.latitude_e6 < near.latitude_e6);
        let (south, north) = self.0.split_at(count);
        let mut south = south.iter().rev().peekable();
        let mut north = north.iter().peekable();
        let mut measured = BinaryHeap::<Reverse<(u32, FacilityId)>>::new();

        let gap = move |(at, _): &&(Position, FacilityId)| {
            distance_metres(near, Position { latitude_e6: at.latitude_e6, ..near })
        };
        std::iter::from_fn(move || {
            loop {
                let least = measured.peek().map_or(u32::MAX, |Reverse((metres, _))| *metres);
                let may_be_nearer = |hospital: &_| gap(hospital) <= least;
                let next = [south.next_if(may_be_nearer), north.next_if(may_be_nearer)];
                if next.iter().all(Option::is_none) {
                    return measured.pop().map(|Reverse((metres, id))| (id, metres));
                }

                for (at, id) in next.into_iter().flatten() {
                    measured.push(Reverse((distance_metres(near, *at), *id)));
                }
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn order_is_that_of_sorting_all_hospitals() {
        let position = |number: i32| Position {
            latitude_e6: 15_000_000 + number * 7_919 % 170 * 100_000,
            longitude_e6: -117_000_000 + number * 104_729 % 300 * 100_000,
        };
        let all: Vec<_> = (0..600).map(|it| (position(it / 2), FacilityId(it as u32))).collect();
        let locations = Locations::new(all.clone());

        for near in (290..310).map(position).chain([Position { latitude_e6: 0, longitude_e6: 0 }]) {
            let mut sorted: Vec<_> =
                all.iter().map(|(at, id)| (*id, distance_metres(near, *at))).collect();
            sorted.order_by_key(|(id, metres)| (*metres, *id));

            assert_eq!(Vec::from_iter(locations.nearest(near)), sorted);
        }
    }
}
