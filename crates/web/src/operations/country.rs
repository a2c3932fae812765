//! The beds of the whole country, summed up once for all screens: anybody may read them.

use crate::calls::last_known;
use crate::failure::Failure;
use crate::limits::LIVE_PAUSE;
use crate::visit::Visit;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::Instant;
use wire::v1::{self, Freshness};

/// How far back a change of free beds is measured, and in what steps.
const TREND: [Duration; 2] = [Duration::from_secs(900), Duration::from_secs(60)];

/// Some wards together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Sum {
    /// Beds that can be booked now.
    pub free: u64,
    /// Registered beds.
    pub beds: u64,
    /// Wards whose report is late or missing.
    pub late: u64,
    /// Bookings without a bed.
    pub over: u64,
}

impl Sum {
    /// Whether fewer than one bed in ten is free.
    pub const fn is_short(&self) -> bool {
        self.free * 10 < self.beds
    }

    fn add(&mut self, other: &Self) {
        self.free += other.free;
        self.beds += other.beds;
        self.late += other.late;
        self.over += other.over;
    }
}

/// Every ward: its facility's CLUES, its area, and its beds.
#[derive(Default)]
pub struct Country(Vec<(String, i32, Sum)>);

impl Country {
    fn of(wards: &[v1::Capacity]) -> Self {
        let one = |ward: &v1::Capacity| {
            let v1::service_kind::Kind::Bed(bed) = ward.kind?.kind? else { return None };
            let is_heard = matches!(ward.freshness(), Freshness::Fresh | Freshness::Aged);
            let sum = Sum {
                free: if is_heard { ward.available.into() } else { 0 },
                beds: ward.registered.into(),
                late: (ward.freshness() != Freshness::Fresh).into(),
                over: ward.overcommitted.into(),
            };
            Some((ward.name.split('/').nth(1)?.to_owned(), bed.area, sum))
        };
        Self(wards.iter().filter_map(one).collect())
    }

    /// The wards of a state (empty for all) and an area (0 for all), by some letters of their
    /// CLUES: the first two are the state, the next three the institution.
    pub fn by(
        &self,
        letters: std::ops::Range<usize>,
        state: &str,
        area: i32,
    ) -> BTreeMap<&str, Sum> {
        let mut sums: BTreeMap<&str, Sum> = BTreeMap::new();
        for (clues, own, sum) in &self.0 {
            if clues.starts_with(state) && (area == 0 || area == *own) {
                sums.entry(clues.get(letters.clone()).unwrap_or_default()).or_default().add(sum);
            }
        }
        sums
    }
}

/// The country as it was read last, and at some moments before while a screen was open.
#[derive(Default)]
pub struct Shared(Mutex<VecDeque<(Instant, Arc<Country>)>>);

impl Shared {
    /// The country now, as it was a while ago, and how long ago that was.
    pub async fn read(&self, visit: &Visit<'_>) -> Result<([Arc<Country>; 2], Duration), Failure> {
        let mut kept = self.0.lock().await;
        if kept.back().is_none_or(|(then, _)| then.elapsed() >= LIVE_PAUSE / 2) {
            let wards = list!(
                visit,
                Capacities
                    .list_capacities(ListCapacitiesRequest {
                        parent: "facilities/-".to_owned(),
                        consistency: last_known(),
                    })
                    .capacities
            );
            kept.retain(|(then, _)| then.elapsed() < TREND[0]);
            let all = kept.make_contiguous();
            if matches!(all, [.., (one, _), (last, _)] if *last - *one < TREND[1]) {
                kept.pop_back();
            }
            kept.push_back((Instant::now(), Arc::new(Country::of(&wards))));
        }
        let ((then, before), (_, now)) = (&kept[0], &kept[kept.len() - 1]);
        Ok(([Arc::clone(now), Arc::clone(before)], then.elapsed()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn beds_of_a_silent_ward_are_not_free() {
        let ward = |clues: &str, area, freshness: Freshness| {
            let bed = v1::BedType { area, ..Default::default() };
            v1::Capacity {
                name: format!("facilities/{clues}/services/beds"),
                kind: Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) }),
                freshness: freshness.into(),
                registered: 10,
                available: 3,
                ..Default::default()
            }
        };
        let country = Country::of(&[
            ward("OCIMB000011", 1, Freshness::Fresh),
            ward("OCIMS000012", 2, Freshness::Silent),
            ward("DFIMS000013", 2, Freshness::Aged),
        ]);
        assert_eq!(country.by(0..2, "", 0)["OC"], Sum { free: 3, beds: 20, late: 1, over: 0 });
        let intensive: Vec<_> = country.by(2..5, "OC", 2).into_iter().collect();
        assert_eq!(intensive, [("IMS", Sum { free: 0, beds: 10, late: 1, over: 0 })]);
    }
}
