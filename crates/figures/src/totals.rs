//! The counts of a period, and the formula of each figure.

use crate::counts::{Key, Measure, Wait};
use crate::histogram::Histogram;
use ledger::model::{DeclineReason, FacilityId, Pathway, Specialty};
use std::collections::{BTreeMap, BTreeSet};

/// How long patients waited, in the unit of their [`Wait`].
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WaitSummary {
    /// The patients who were served in the period, or still waited at its end.
    pub count: u64,
    /// Those of them who still waited. They enter the percentiles with their time so far.
    pub waiting: u64,
    /// The further patients whose wait ended without a place.
    pub unserved: u64,
    /// The median; `None` without patients.
    pub median: Option<u32>,
    /// The 90th percentile; `None` without patients.
    pub p90: Option<u32>,
}

/// A part of a whole.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Share {
    /// The part.
    pub count: u64,
    /// The whole.
    pub total: u64,
}

const ANSWERS: [Measure; 3] = [Measure::Accepted, Measure::Declined, Measure::Unanswered];

/// The counts of some facilities in a period. Nothing is suppressed here.
#[derive(Clone, Debug, Default)]
pub struct Totals {
    series: BTreeMap<(Measure, u16), Histogram>,
    per_hospital: BTreeMap<Key, i64>,
}

impl Totals {
    pub(crate) fn add(&mut self, key: Key, count: i64) {
        self.series.entry((key.measure, key.detail)).or_default().add(key.bucket.into(), count);
        if key.measure.is_per_hospital() {
            *self.per_hospital.entry(key).or_default() += count;
        }
    }

    /// Extends the period with the one that follows it.
    pub fn append(&mut self, later: &Self) {
        self.series.retain(|(measure, _), _| !measure.is_snapshot());
        for (series, histogram) in &later.series {
            self.series.entry(*series).or_default().merge(histogram);
        }
        for (key, count) in &later.per_hospital {
            *self.per_hospital.entry(*key).or_default() += count;
        }
    }

    fn sum(&self, measures: &[Measure], detail: Option<u16>) -> Histogram {
        let mut sum = Histogram::default();
        for ((measure, other), histogram) in &self.series {
            if measures.contains(measure) && detail.is_none_or(|detail| detail == *other) {
                sum.merge(histogram);
            }
        }
        sum
    }

    fn count(&self, measures: &[Measure], detail: Option<u16>) -> u64 {
        measures.iter().map(|measure| self.sum(&[*measure], detail).count()).sum()
    }

    /// Returns a wait, for one specialty or for all patients.
    #[must_use]
    pub fn wait(&self, wait: Wait, specialty: Option<Specialty>) -> WaitSummary {
        let detail = specialty.map(|specialty| specialty.0);
        let measures = [Measure::Served(wait), Measure::Waiting(wait)];
        let times = self.sum(&measures, detail);
        WaitSummary {
            count: self.count(&measures, detail),
            waiting: self.count(&[Measure::Waiting(wait)], detail),
            unserved: self.count(&[Measure::Unserved(wait)], detail),
            median: times.percentile(50),
            p90: times.percentile(90),
        }
    }

    /// Returns the specialties that have patients with this wait.
    #[must_use]
    pub fn specialties(&self, wait: Wait) -> BTreeSet<Specialty> {
        let measures = [Measure::Served(wait), Measure::Waiting(wait), Measure::Unserved(wait)];
        let series = self
            .series
            .keys()
            .filter(|(measure, detail)| measures.contains(measure) && *detail != 0);
        series.map(|(_, detail)| Specialty(*detail)).collect()
    }

    /// Returns the no-shows among the appointments with a recorded outcome.
    #[must_use]
    pub fn no_shows(&self) -> Share {
        let count = self.count(&[Measure::NoShow], None);
        Share { count, total: count + self.count(&[Measure::Attended], None) }
    }

    /// Returns the offers that were declined, for one reason or for any.
    #[must_use]
    pub fn declines(&self, reason: Option<DeclineReason>) -> Share {
        let count = self.count(&[Measure::Declined], reason.map(|reason| reason as u16));
        Share { count, total: self.count(&ANSWERS, None) }
    }

    /// Returns the offers that timed out.
    #[must_use]
    pub fn unanswered(&self) -> Share {
        Share { count: self.count(&[Measure::Unanswered], None), total: self.count(&ANSWERS, None) }
    }

    /// Returns the time with any suspension, added up over the facilities.
    #[must_use]
    pub fn diversion_seconds(&self) -> u64 {
        self.count(&[Measure::DiversionSeconds], None)
    }

    /// Returns the patients who reached the preferred treatment in time, for one pathway or all.
    #[must_use]
    pub fn pathways(&self, pathway: Option<Pathway>) -> Share {
        let detail = pathway.map(|pathway| pathway as u16);
        let count = self.count(&[Measure::PathwayMet], detail);
        let late = self.count(&[Measure::PathwayMissed, Measure::PathwayOverdue], detail);
        Share { count, total: count + late }
    }

    /// Returns each hospital's offers and diversion. `survivor` resolves merged duplicates.
    pub fn by_hospital(
        &self,
        survivor: impl Fn(FacilityId) -> FacilityId,
    ) -> BTreeMap<FacilityId, Self> {
        let mut hospitals = BTreeMap::<FacilityId, Self>::new();
        for (key, count) in &self.per_hospital {
            hospitals.entry(survivor(FacilityId(key.facility))).or_default().add(*key, *count);
        }
        hospitals
    }
}
