//! The counts of several hospitals, side by side.

use crate::catalogue::Scope;
use crate::counts::{Key, Measure, Wait};
use crate::totals::Totals;
use ledger::model::{FacilityId, Specialty};
use std::collections::BTreeMap;

/// The counts of each hospital in a period, and their sum.
#[derive(Clone)]
pub struct Comparison {
    /// The hospitals that had any case. Each keeps only the compared specialty apart, so that the
    /// whole country takes little memory.
    pub hospitals: BTreeMap<FacilityId, Totals>,
    /// All of them together.
    pub total: Totals,
    members: BTreeMap<FacilityId, FacilityId>,
    specialty: Option<Specialty>,
}

impl Comparison {
    /// Creates an empty comparison. `members` maps each facility to the hospital that it counts
    /// for: itself, or the one that it was merged into.
    #[must_use]
    pub fn new(members: BTreeMap<FacilityId, FacilityId>, specialty: Option<Specialty>) -> Self {
        Self { hospitals: BTreeMap::new(), total: Totals::default(), members, specialty }
    }

    /// Whether both compare the same hospitals in the same way.
    pub(crate) fn has_same_subject(&self, other: &Self) -> bool {
        self.specialty == other.specialty && self.members == other.members
    }

    /// Returns the facilities whose counts it needs.
    #[must_use]
    pub fn scope(&self) -> Scope {
        Scope::Facilities(self.members.keys().copied().collect())
    }

    pub(crate) fn add(&mut self, key: Key, count: i64) {
        let Some(hospital) = self.members.get(&FacilityId(key.facility)) else { return };
        if matches!(key.measure, Measure::Served(Wait::Acceptance)) {
            // It is not compared, and has the longest histograms.
            return;
        }
        self.total.add(key, count);

        let detail = if self.specialty == Some(Specialty(key.detail)) { key.detail } else { 0 };
        self.hospitals.entry(*hospital).or_default().add(Key { detail, ..key }, count);
    }
}
