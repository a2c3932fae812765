//! Calendar days as numbers. Dates are always arguments; this crate reads no clock.

use std::fmt;

/// Days in 400 years, the period of the Gregorian calendar.
const DAYS_PER_400_YEARS: i32 = 146_097;

/// Seconds per day.
pub(crate) const DAY_SECONDS: u64 = 86_400;

/// Formats a Unix time in seconds as a readable UTC date and time.
pub(crate) fn format_utc(seconds: u64) -> String {
    let day = Day(i32::try_from(seconds / DAY_SECONDS).unwrap_or(i32::MAX));
    let second = seconds % DAY_SECONDS;
    format!("{day} {:02}:{:02}:{:02} UTC", second / 3_600, second / 60 % 60, second % 60)
}

/// A date as the number of days since 1 January 1970; negative for earlier dates.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Day(pub i32);

/// Converts a ledger day, which counts from 2000, to this crate's day, which counts from 1970.
impl From<ledger::model::Day> for Day {
    fn from(day: ledger::model::Day) -> Self {
        Self(Self::days_since_epoch(2000, 1, 1) + i32::from(day.0))
    }
}

impl Day {
    /// Returns the day of a valid date in years 1 to 9999.
    #[must_use]
    pub fn from_ymd(year: i32, month: u8, day: u8) -> Option<Self> {
        let number = Self::days_since_epoch(year, i32::from(month), i32::from(day));
        let candidate = Self(number);
        let exists = (1..=9999).contains(&year)
            && (1..=12).contains(&month)
            && candidate.year_month_day() == (year, month, day);
        exists.then_some(candidate)
    }

    /// Parses a date of the form `YYYY-MM-DD`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let bytes = text.as_bytes();
        let is_dashed = bytes.len() == 10 && bytes[4] == b'-' && bytes[7] == b'-';
        let is_number = |part: &[u8]| part.iter().all(u8::is_ascii_digit);
        let is_well_formed = is_dashed
            && is_number(&bytes[..4])
            && is_number(&bytes[5..7])
            && is_number(&bytes[8..]);
        if !is_well_formed {
            return None;
        }
        let year = text[..4].parse().ok()?;
        Self::from_ymd(year, text[5..7].parse().ok()?, text[8..].parse().ok()?)
    }

    /// Returns the age in whole years of a person born on this day, or `None` before their birth.
    #[must_use]
    pub fn age_on(self, today: Self) -> Option<u32> {
        let (year, month, day) = self.year_month_day();
        let (this_year, this_month, this_day) = today.year_month_day();
        u32::try_from(this_year - year - i32::from((this_month, this_day) < (month, day))).ok()
    }

    /// Like [`Self::age_on`], with the latest date anywhere in Mexico. That is Quintana Roo's, an
    /// hour ahead of Mexico City, so that no newborn's birth is in the future.
    #[must_use]
    pub fn age_at(self, now: ledger::model::Moment) -> Option<u32> {
        self.age_on(ledger::model::Day::from_moment(now.plus_seconds(3_600)).into())
    }

    /// Returns the year, month and day of the month.
    #[must_use]
    pub fn year_month_day(self) -> (i32, u8, u8) {
        // Count days from 1 March of year 0, so that a leap day is the last day of its year (Howard
        // Hinnant's `civil_from_days` algorithm).
        let shifted = i64::from(self.0) + 719_468;
        let era = shifted.div_euclid(i64::from(DAYS_PER_400_YEARS));
        let day_of_era = shifted.rem_euclid(i64::from(DAYS_PER_400_YEARS));
        let year_of_era =
            (day_of_era - day_of_era / 1_460 + day_of_era / 36_524 - day_of_era / 146_096) / 365;
        let day_of_year = day_of_era - (365 * year_of_era + year_of_era / 4 - year_of_era / 100);
        let month_from_march = (5 * day_of_year + 2) / 153;
        let day = day_of_year - (153 * month_from_march + 2) / 5 + 1;
        let month = if month_from_march < 10 { month_from_march + 3 } else { month_from_march - 9 };
        let year = year_of_era + era * 400 + i64::from(month <= 2);
        let narrow = |n: i64| u8::try_from(n).expect("a month or day of the month fits in u8");
        let year = i32::try_from(year).expect("the year of an i32 day fits in i32");
        (year, narrow(month), narrow(day))
    }

    /// Adds a number of days; `None` on overflow.
    #[must_use]
    pub fn plus(self, days: u32) -> Option<Self> {
        self.0.checked_add_unsigned(days).map(Self)
    }

    fn days_since_epoch(year: i32, month: i32, day: i32) -> i32 {
        let year = year.clamp(-1, 10_000) - i32::from(month <= 2);
        let era = year.div_euclid(400);
        let year_of_era = year.rem_euclid(400);
        let month_from_march = if month > 2 { month - 3 } else { month + 9 };
        let day_of_year = (153 * month_from_march + 2) / 5 + day - 1;
        let day_of_era = year_of_era * 365 + year_of_era / 4 - year_of_era / 100 + day_of_year;
        era * DAYS_PER_400_YEARS + day_of_era - 719_468
    }
}

impl fmt::Display for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (year, month, day) = self.year_month_day();
        write!(f, "{year:04}-{month:02}-{day:02}")
    }
}

impl fmt::Debug for Day {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn dates_parse_to_day_numbers() {
        #[track_caller]
        fn assert_parsed_day(text: &str, expected: Option<i32>) {
            assert_eq!(Day::parse(text).map(|day| day.0), expected, "{text}");
        }
        assert_parsed_day("1970-01-01", Some(0));
        assert_parsed_day("1969-12-31", Some(-1));
        assert_parsed_day("2000-02-29", Some(11_016));
        assert_parsed_day("2026-04-13", Some(20_556));
        assert_parsed_day("9999-12-31", Some(2_932_896));
        assert_parsed_day("1900-02-29", None);
        assert_parsed_day("2026-02-30", None);
        assert_parsed_day("2026-13-01", None);
        assert_parsed_day("2026-00-01", None);
        assert_parsed_day("2026-01-00", None);
        assert_parsed_day("0000-01-01", None);
        assert_parsed_day("2026/01/01", None);
        assert_parsed_day("2026-1-1", None);
        assert_parsed_day("+026-01-01", None);
        assert_parsed_day("2026-01-0é", None);
    }

    #[test]
    fn timestamp_is_formatted_as_utc() {
        assert_eq!(format_utc(0), "1970-01-01 00:00:00 UTC");
        assert_eq!(format_utc(1_797_491_288), "2026-12-17 07:08:08 UTC");
        assert!(format_utc(u64::MAX).ends_with(" UTC"));
    }

    proptest! {
        #[test]
        fn day_round_trips_through_text(number in -719_162..=2_932_896_i32) {
            let day = Day(number);
            prop_assert_eq!(Day::parse(&day.to_string()), Some(day));
        }

        #[test]
        fn arbitrary_numbers_and_text_do_not_panic(
            number: i32, year: i32, month: u8, day: u8, text: String
        ) {
            let _ = Day(number).year_month_day();
            let _ = Day::parse(&text);
            if let Some(candidate) = Day::from_ymd(year, month, day) {
                prop_assert_eq!(candidate.year_month_day(), (year, month, day));
            }
        }
    }
}
