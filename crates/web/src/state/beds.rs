//! Bed totals of the whole country, cached for all screens.

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use tokio::sync::Mutex;
use tokio::time::Instant;
use wire::v1::{self, Freshness};

/// The totals of a group of wards.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BedTotals {
    /// Beds that can be booked now.
    pub free: u64,
    /// Registered beds.
    pub beds: u64,
    /// Wards whose report is late or missing.
    pub late_wards: u64,
    /// The number of bookings in excess of the beds that the wards have for them.
    pub overcommitted: u64,
}

impl BedTotals {
    /// Returns whether fewer than one bed in ten is free.
    pub const fn is_low(&self) -> bool {
        self.free * 10 < self.beds
    }

    fn add(&mut self, other: &Self) {
        self.free += other.free;
        self.beds += other.beds;
        self.late_wards += other.late_wards;
        self.overcommitted += other.overcommitted;
    }
}

/// A snapshot of every ward: its facility's CLUES, its area and its bed counts.
#[derive(Default)]
pub struct CountrySnapshot(Vec<(String, i32, BedTotals)>);

impl CountrySnapshot {
    pub(crate) fn from_capacities(wards: &[v1::Capacity]) -> Self {
        let entry = |ward: &v1::Capacity| {
            let v1::service_kind::Kind::Bed(bed) = ward.kind?.kind? else { return None };
            let has_recent_report = matches!(ward.freshness(), Freshness::Fresh | Freshness::Aged);
            let sum = BedTotals {
                free: if has_recent_report { ward.available.into() } else { 0 },
                beds: ward.registered.into(),
                late_wards: (ward.freshness() != Freshness::Fresh).into(),
                overcommitted: ward.overcommitted.into(),
            };
            Some((ward.name.split('/').nth(1)?.to_owned(), bed.area, sum))
        };
        Self(wards.iter().filter_map(entry).collect())
    }

    /// Sums the bed totals of the wards in `state` (empty for all states) and `area` (0 for all
    /// areas). The sums are grouped by the `letters` range of the facility's CLUES code: `0..2`
    /// groups by state, `2..5` by institution.
    pub fn group_by(
        &self,
        letters: std::ops::Range<usize>,
        state: &str,
        area: i32,
    ) -> BTreeMap<&str, BedTotals> {
        let mut sums: BTreeMap<&str, BedTotals> = BTreeMap::new();
        for (clues, ward_area, sum) in &self.0 {
            if clues.starts_with(state) && (area == 0 || area == *ward_area) {
                sums.entry(clues.get(letters.clone()).unwrap_or_default()).or_default().add(sum);
            }
        }
        sums
    }
}

/// A cache of the latest snapshot of nationwide bed totals, and of earlier snapshots from which the
/// trend is computed. Snapshots are taken only while someone views the dashboard.
#[derive(Default)]
pub struct SnapshotCache(pub(crate) Mutex<VecDeque<(Instant, Arc<CountrySnapshot>)>>);
