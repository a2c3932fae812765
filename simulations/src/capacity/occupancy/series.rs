//! One hospital's numbers, day by day, cleaned.

/// A day without a number repeats the last one for at most so many days.
pub const CARRIED_DAYS: usize = 14;

/// Fewer numbers than this say too little.
pub const REPORTS_MIN: usize = 30;

/// What one hospital said of its beds, in percent, for every day of the replay.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Series(Vec<Option<u8>>);

impl Series {
    /// Nothing yet, for so many days.
    pub fn of(days: u32) -> Self {
        Self(vec![None; days as usize])
    }

    /// A day's number: it was from −400 to 567, and is a percentage.
    pub fn put(&mut self, day: u32, percent: i32) {
        if let Some(at) = self.0.get_mut(day as usize) {
            *at = u8::try_from(percent.clamp(0, 100)).ok();
        }
    }

    /// Whether it says enough: so many numbers, or one for every other day of a short replay, and
    /// not only that nobody was there, which is what hospitals without such beds said.
    pub fn is_told(&self) -> bool {
        let wanted = REPORTS_MIN.min(self.0.len() / 2).max(1);
        self.0.iter().flatten().count() >= wanted && self.0.iter().flatten().any(|day| *day > 0)
    }

    /// Every day's number; none where the hospital is silent. Before the first it repeats that one
    /// as it repeats the last, for a hospital had its patients before it began to report.
    pub fn filled(&self) -> Vec<Option<u8>> {
        let mut filled = Vec::with_capacity(self.0.len());
        let mut last: Option<(usize, u8)> = None;
        for (day, percent) in self.0.iter().enumerate() {
            last = percent.map(|percent| (day, percent)).or(last);
            filled.push(last.filter(|(then, _)| day - then <= CARRIED_DAYS).map(|(_, p)| p));
        }
        if let Some(first) = self.0.iter().position(Option::is_some) {
            let from = first.saturating_sub(CARRIED_DAYS);
            filled[from..first].fill(self.0[first]);
        }
        filled
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_percentages_and_gaps_are_short() {
        let mut series = Series::of(40);
        series.put(2, -400);
        series.put(3, 567);
        series.put(20, 50);
        series.put(99, 1);
        let filled = series.filled();
        assert_eq!(filled[..4], [Some(0), Some(0), Some(0), Some(100)]);
        assert_eq!((filled[17], filled[18], filled[20]), (Some(100), None, Some(50)));
        assert_eq!((filled[34], filled[35]), (Some(50), None));
    }

    #[test]
    fn who_said_too_little_is_not_told() {
        let mut series = Series::of(100);
        (0..29).for_each(|day| series.put(day, 10));
        assert!(!series.is_told());
        series.put(50, 10);
        assert!(series.is_told());
        let mut nobody = Series::of(100);
        (0..100).for_each(|day| nobody.put(day, 0));
        assert!(!nobody.is_told(), "it has no such beds");
        let mut short = Series::of(4);
        short.put(0, 10);
        assert!(!short.is_told());
        short.put(1, 10);
        assert!(short.is_told());
    }
}
