//! A report's period, and its division for trends.

use crate::limits::{REPORT_DAYS_DEFAULT, REPORT_TREND_PARTS_MAX};
use api::{FieldError, Problem, time};
use i18n::t;
use ledger::model::Day;

/// The days from `first` to `last`, inclusive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Period {
    pub first: Day,
    pub last: Day,
}

impl Period {
    /// Parses a request's dates, either of which may be empty.
    pub fn parse(first: &str, last: &str, today: Day) -> Result<Self, FieldError> {
        let last = time::parse_day("last_date", last)?.min(today);
        let first = match first {
            "" => Day(last.0.saturating_sub(REPORT_DAYS_DEFAULT - 1)),
            text => time::parse_day("first_date", text)?,
        };
        if first > last {
            let text = t!("report-first-date-too-late", last = time::day_text(last));
            return Err(FieldError::new("first_date", Problem::MalformedValue(text)));
        }
        Ok(Self { first, last })
    }

    /// Parses a month as `YYYY-MM`. An empty text means the current month.
    pub fn parse_month(text: &str, today: Day) -> Result<Self, FieldError> {
        let current = month_text(today);
        let month = if text.is_empty() { current.as_str() } else { text };
        let day = |number: u8| time::parse_day("month", &format!("{month}-{number:02}")).ok();

        match day(1).zip((28..=31).rev().find_map(day)) {
            Some((first, last)) if first <= today => Ok(Self { first, last }),
            _ => {
                let text = t!("report-month-invalid", current);
                Err(FieldError::new("month", Problem::MalformedValue(text)))
            }
        }
    }

    pub const fn days(self) -> u16 {
        self.last.0.saturating_sub(self.first.0) + 1
    }

    /// Returns the preceding period of equal length.
    pub fn previous(self) -> Option<Self> {
        let first = Day(self.first.0.checked_sub(self.days())?);
        Some(Self { first, last: Day(self.first.0 - 1) })
    }

    /// Divides the period into days, or else into whole weeks, so that each part has the same share
    /// of weekends. The first part takes the remainder.
    pub fn parts(self) -> Vec<Self> {
        let length = match self.days().div_ceil(REPORT_TREND_PARTS_MAX) {
            1 => 1,
            days => days.next_multiple_of(7),
        };
        let part = |last: u16| Self {
            first: Day(last.saturating_sub(length - 1)).max(self.first),
            last: Day(last),
        };
        let ends = (self.first.0..=self.last.0).rev().step_by(length.into());
        let mut parts: Vec<Self> = ends.map(part).collect();
        parts.reverse();
        parts
    }
}

/// Formats a day's month as `YYYY-MM`.
pub(super) fn month_text(day: Day) -> String {
    time::day_text(day).chars().take("YYYY-MM".len()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_cover_each_day_once() {
        for last in 99..900 {
            let parts = Period { first: Day(100), last: Day(last) }.parts();
            assert!(parts.len() <= usize::from(REPORT_TREND_PARTS_MAX));
            assert!(parts.iter().flat_map(|part| part.first.0..=part.last.0).eq(100..=last));
        }
    }

    #[test]
    fn month_has_all_its_days_and_is_not_in_the_future() {
        let days = |text| Period::parse_month(text, Day(100)).ok().map(Period::days);
        assert_eq!(["", "2000-01", "2000-02"].map(days), [Some(30), Some(31), Some(29)]);
        assert_eq!(["2000-05", "2000-13", "2000-1", "enero"].map(days), [None; 4]);
    }

    #[test]
    fn default_period_is_four_weeks_up_to_today() {
        let period = Period::parse("", "", Day(100)).expect("a valid period");
        assert_eq!(period, Period { first: Day(73), last: Day(100) });
        assert_eq!(period.previous(), Some(Period { first: Day(45), last: Day(72) }));
    }
}
