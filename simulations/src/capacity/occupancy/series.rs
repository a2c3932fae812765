//! One hospital's cleaned daily occupancy.

/// Maximum number of consecutive days without a report that are filled in with the last reported
/// value.
pub const GAP_DAYS_MAX: usize = 14;

/// Minimum number of days on which a hospital must have reported to be included in the simulation.
pub const REPORTS_MIN: usize = 30;

/// One hospital's reported occupancy, in percent, for every day of the replay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OccupancySeries(Vec<Option<u8>>);

impl OccupancySeries {
    /// Creates an empty series of `days` days.
    pub fn new(days: u32) -> Self {
        Self(vec![None; days as usize])
    }

    /// Sets a day's value, clamped to 0–100. The raw data ranges from −400 to 567.
    pub fn put(&mut self, day: u32, percent: i32) {
        if let Some(at) = self.0.get_mut(day as usize) {
            *at = u8::try_from(percent.clamp(0, 100)).ok();
        }
    }

    /// Returns whether there is enough data: `REPORTS_MIN` values, or values for half of the days
    /// if that is fewer. The values must not all be zero, because hospitals without this kind of
    /// bed reported zeros.
    pub fn has_enough_data(&self) -> bool {
        let required = REPORTS_MIN.min(self.0.len() / 2).max(1);
        self.0.iter().flatten().count() >= required && self.0.iter().flatten().any(|day| *day > 0)
    }

    /// Returns the series with short gaps filled, and `None` for the remaining days. The first
    /// value is also carried backwards, because a hospital had patients before it began to report.
    pub fn with_gaps_filled(&self) -> Vec<Option<u8>> {
        let mut filled = Vec::with_capacity(self.0.len());
        let mut last: Option<(usize, u8)> = None;
        for (day, percent) in self.0.iter().enumerate() {
            last = percent.map(|percent| (day, percent)).or(last);
            filled.push(last.filter(|(then, _)| day - then <= GAP_DAYS_MAX).map(|(_, p)| p));
        }
        if let Some(first) = self.0.iter().position(Option::is_some) {
            let from = first.saturating_sub(GAP_DAYS_MAX);
            filled[from..first].fill(self.0[first]);
        }
        filled
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_clamped_and_short_gaps_filled() {
        let mut series = OccupancySeries::new(40);
        series.put(2, -400);
        series.put(3, 567);
        series.put(20, 50);
        series.put(99, 1);
        let filled = series.with_gaps_filled();
        assert_eq!(filled[..4], [Some(0), Some(0), Some(0), Some(100)]);
        assert_eq!((filled[17], filled[18], filled[20]), (Some(100), None, Some(50)));
        assert_eq!((filled[34], filled[35]), (Some(50), None));
    }

    #[test]
    fn hospital_with_too_few_reports_is_excluded() {
        let mut series = OccupancySeries::new(100);
        (0..29).for_each(|day| series.put(day, 10));
        assert!(!series.has_enough_data());
        series.put(50, 10);
        assert!(series.has_enough_data());
        let mut all_zero = OccupancySeries::new(100);
        (0..100).for_each(|day| all_zero.put(day, 0));
        assert!(!all_zero.has_enough_data(), "a hospital with only zeros has no such beds");
        let mut short = OccupancySeries::new(4);
        short.put(0, 10);
        assert!(!short.has_enough_data());
        short.put(1, 10);
        assert!(short.has_enough_data());
    }
}
