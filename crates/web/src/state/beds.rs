//! Bed totals of the whole country, cached for all screens.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use tokio::sync::Mutex;
use tokio::time::Instant;
use wire::v1::{self, Freshness};

/// The totals of a group of wards.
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
    /// Returns whether fewer than one bed in ten is free.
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

/// A snapshot of every ward: its facility's CLUES, its area and its bed counts.
#[derive(Default)]
pub struct Country(Vec<(String, i32, Sum)>);

impl Country {
    pub(crate) fn of(wards: &[v1::Capacity]) -> Self {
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

    /// Sums the wards of a state (empty for all) and an area (0 for all), grouped by a range of
    /// CLUES characters: the first two are the state, the next three the institution.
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

/// A cache of the latest snapshot, and of earlier ones taken while a screen was open.
#[derive(Default)]
pub struct Shared(pub(crate) Mutex<VecDeque<(Instant, Arc<Country>)>>);
