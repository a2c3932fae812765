//! Days of the calendar, for what holds by the day: affiliations and credentials.

use super::moment::Moment;
use core::fmt;

/// Seconds by which central Mexico's clocks are behind UTC, all year since October 2022. A day of
/// an administrative record is the capital's, wherever its person lives.
const BEHIND_UTC_SECONDS: u64 = 6 * 3_600;

/// Days from 1970-01-01 to 2000-01-01.
const EPOCH_DAYS: u64 = 10_957;

/// A day: how many there were since 2000-01-01, as central Mexico counts them. The last is in 2179
/// and means "without end".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Digestible)]
pub struct Day(pub u16);

impl Day {
    /// Without end.
    pub const MAX: Self = Self(u16::MAX);

    /// The day of a moment; the first for everything before it, the last for everything after it.
    #[must_use]
    pub fn of(moment: Moment) -> Self {
        let days = moment.seconds().saturating_sub(BEHIND_UTC_SECONDS) / 86_400;
        Self(u16::try_from(days.saturating_sub(EPOCH_DAYS)).unwrap_or(u16::MAX))
    }

    /// When it begins.
    #[must_use]
    pub const fn begins(self) -> Moment {
        Moment::from_seconds((EPOCH_DAYS + self.0 as u64) * 86_400 + BEHIND_UTC_SECONDS)
    }
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_begins_when_the_capital_says_so() {
        // 2026-04-13T06:00:00Z is midnight in Mexico City.
        let midnight = Moment::from_seconds(1_776_060_000);
        assert_eq!(Day::of(midnight), Day(9_599));
        assert_eq!(Day(9_599).begins(), midnight);
        assert_eq!(Day::of(Moment::from_seconds(1_776_059_999)), Day(9_598));
        assert_eq!(Day::of(Moment::ZERO), Day(0));
        assert_eq!(Day::of(Moment::MAX), Day::MAX);
    }
}
