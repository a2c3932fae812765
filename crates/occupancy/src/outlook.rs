//! Early warning of high occupancy, by two rules: forecast a range from how occupancy changed in
//! the past, and warn when occupancy is within a fixed margin below a limit.
//!
//! There is deliberately no trend model. On Mexico's daily occupancy data of 2020, trends forecast
//! a state's occupancy at most a few percent better than assuming no change. `tests/replay.rs`
//! checks both rules against that data.

use crate::limits::{FORECAST_DAYS, FORECAST_ERRORS_MIN};
use std::collections::BTreeMap;

/// A state's occupancy in percent, by day number. Days may be missing.
pub type OccupancyByDay = BTreeMap<u64, f64>;

/// The 10th and 90th percentiles of past three-day changes in occupancy, in percentage points.
/// These changes are the errors of forecasting that occupancy stays the same.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ForecastSpread([f64; 2]);

impl ForecastSpread {
    /// Computes the spread from the three-day occupancy changes of all states together. Returns
    /// `None` if there are fewer than [`FORECAST_ERRORS_MIN`] changes.
    #[must_use]
    pub fn from_history(states: &[OccupancyByDay]) -> Option<Self> {
        let mut errors = Vec::new();
        for days in states {
            let change = |(day, before)| Some(days.get(&(day + FORECAST_DAYS))? - before);
            errors.extend(days.iter().map(|(day, percent)| (*day, *percent)).filter_map(change));
        }
        errors.sort_unstable_by(f64::total_cmp);
        let tenth = errors.len() / 10;
        (errors.len() >= FORECAST_ERRORS_MIN)
            .then(|| Self([errors[tenth], errors[errors.len() - 1 - tenth]]))
    }

    /// Forecasts the occupancy three days from now, given today's occupancy `percent`. The actual
    /// value falls within the returned range about 80% of the time.
    #[must_use]
    pub fn range(self, percent: f64) -> [f64; 2] {
        self.0.map(|error| (percent + error).clamp(0.0, 100.0))
    }
}

/// The occupancy levels at which a state gets a warning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Thresholds {
    /// The occupancy limits, in percent.
    pub limits: [u32; 2],
    /// An occupancy counts as near a limit if it is at most this many percentage points below it.
    pub margin: u32,
}

/// Counts of past occupancy warnings, and of those that came true.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct WarningAccuracy {
    /// The number of warnings: one for each state and day on which occupancy was near a limit.
    pub warnings: u32,
    /// The number of warnings after which the state reached the limit within three days.
    pub right: u32,
}

impl Default for Thresholds {
    fn default() -> Self {
        Self { limits: [70, 90], margin: 5 }
    }
}

impl Thresholds {
    /// Returns the lowest limit above the occupancy `percent`, if that limit is at most `margin`
    /// points away.
    #[must_use]
    pub fn approaching_threshold(&self, percent: f64) -> Option<u32> {
        let next = self.limits.into_iter().filter(|limit| percent < f64::from(*limit)).min()?;
        (percent + f64::from(self.margin) >= f64::from(next)).then_some(next)
    }

    /// Returns the highest limit that the occupancy has reached.
    #[must_use]
    pub fn reached_threshold(&self, percent: f64) -> Option<u32> {
        self.limits.into_iter().filter(|limit| percent >= f64::from(*limit)).max()
    }

    /// Counts past warnings, and those that came true within three days. Warnings less than three
    /// days old are left out.
    #[must_use]
    pub fn warning_accuracy(&self, states: &[OccupancyByDay]) -> WarningAccuracy {
        let mut record = WarningAccuracy::default();
        for days in states {
            let last = days.last_key_value().map_or(0, |(day, _)| *day);
            for (day, percent) in days.iter().filter(|(day, _)| **day + FORECAST_DAYS <= last) {
                let Some(limit) = self.approaching_threshold(*percent) else { continue };
                let next = days.range(day + 1..=day + FORECAST_DAYS).map(|(_, percent)| *percent);
                if let Some(peak) = next.reduce(f64::max) {
                    record.warnings += 1;
                    record.right += u32::from(peak >= f64::from(limit));
                }
            }
        }
        record
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn range_leaves_out_a_tenth_of_the_errors_on_each_side() {
        let state = |change: i32| OccupancyByDay::from([(1, 50.0), (4, 50.0 + f64::from(change))]);
        let states: Vec<_> = (-20..30).map(state).collect();
        let spread = ForecastSpread::from_history(&states).expect("fifty errors are enough");
        assert_eq!(spread.range(50.0), [35.0, 74.0]);
        assert_eq!(spread.range(90.0), [75.0, 100.0]);
        assert_eq!(ForecastSpread::from_history(&states[1..]), None);
    }

    #[test]
    fn occupancy_is_near_a_limit_only_within_the_margin_below_it() {
        let thresholds = Thresholds::default();
        for (percent, near, reached) in [
            (64.9, None, None),
            (65.0, Some(70), None),
            (70.0, None, Some(70)),
            (85.0, Some(90), Some(70)),
            (100.0, None, Some(90)),
        ] {
            assert_eq!(
                (thresholds.approaching_threshold(percent), thresholds.reached_threshold(percent)),
                (near, reached)
            );
        }
    }

    #[test]
    fn warning_accuracy_ignores_warnings_with_unknown_outcome() {
        let days = (1..).zip([66.0, 60.0, 60.0, 67.0, 71.0, 68.0, 69.0]).collect();
        let record = Thresholds::default().warning_accuracy(&[days]);
        assert_eq!(record, WarningAccuracy { warnings: 2, right: 1 });
    }
}
