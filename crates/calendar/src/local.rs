//! Local (wall-clock) dates and times.

use crate::error::DateError;
use crate::limits::{DAY_SECONDS, YEAR_MAX, YEAR_MIN};
use chrono::{Datelike, Days, NaiveDate, NaiveDateTime, NaiveTime, Timelike};
use ledger::model::Day;
use std::fmt;

/// The date that the ledger numbers as day 0.
const EPOCH_DATE: NaiveDate = NaiveDate::from_ymd_opt(2000, 1, 1).expect("valid date");

/// A calendar date without a time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LocalDate(pub(crate) NaiveDate);

impl LocalDate {
    /// Creates a date from its year, month and day.
    ///
    /// # Errors
    /// Fails if the year is outside 1970 to 9999 or the month has no such day.
    pub fn new(year: i32, month: u32, day: u32) -> Result<Self, DateError> {
        let error = DateError::NoSuchDate { year, month, day };
        if !(YEAR_MIN..=YEAR_MAX).contains(&year) {
            return Err(error);
        }
        NaiveDate::from_ymd_opt(year, month, day).map(Self).ok_or(error)
    }

    /// Parses a date in the format `YYYY-MM-DD`.
    ///
    /// # Errors
    /// Fails if the format is wrong or the date is invalid.
    pub fn parse(text: &str) -> Result<Self, DateError> {
        let [year, month, day] = parse_numbers(text, '-', [4, 2, 2]).ok_or(DateError::NotADate)?;
        Self::new(i32::try_from(year).map_err(|_| DateError::NotADate)?, month, day)
    }

    /// Returns the date `days` later, or `None` if that is after the year 9999.
    #[must_use]
    pub fn plus_days(self, days: u16) -> Option<Self> {
        let later = self.0.checked_add_days(Days::new(u64::from(days)))?;
        (later.year() <= YEAR_MAX).then_some(Self(later))
    }

    /// Divides time since 1970 into periods of `days` days. Returns the first day of this date's
    /// period, and the number of days since then.
    pub(crate) fn round_down(self, days: u16) -> (Self, u16) {
        let offset = self.0.to_epoch_days().rem_euclid(days.into()) as u16;
        (Self(self.0 - Days::new(offset.into())), offset)
    }

    /// Converts a ledger day number to a date.
    #[must_use]
    pub fn from_day(day: Day) -> Self {
        Self(EPOCH_DATE + Days::new(day.0.into()))
    }

    /// Returns the Unix time, in seconds, at which a day starts in UTC.
    pub(crate) const fn utc_midnight_seconds(day: Day) -> u64 {
        (EPOCH_DATE.to_epoch_days() as u64 + day.0 as u64) * DAY_SECONDS as u64
    }

    /// Returns the ledger day number, clamped to the representable range.
    #[must_use]
    pub fn day_number(self) -> Day {
        Day(u16::try_from((self.0 - EPOCH_DATE).num_days().max(0)).unwrap_or(u16::MAX))
    }

    /// Returns the year, month and day of the month.
    #[must_use]
    pub fn year_month_day(self) -> (i32, u32, u32) {
        (self.0.year(), self.0.month(), self.0.day())
    }

    /// Returns the day of the week.
    #[must_use]
    pub fn weekday(self) -> Weekday {
        Weekday::ALL[self.0.weekday().num_days_from_monday() as usize]
    }

    /// Combines this date with a time of day.
    #[must_use]
    pub(crate) fn at(self, time: LocalTime) -> NaiveDateTime {
        self.0.and_time(time.0)
    }
}

impl fmt::Display for LocalDate {
    /// Writes `YYYY-MM-DD` in one piece. chrono writes each character separately, which is slow for
    /// the dozens of dates in a search's response.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (year, month, day) = self.year_month_day();
        let Ok(year @ ..=9_999) = u32::try_from(year) else { return self.0.fmt(f) };
        let mut text = *b"0000-00-00";
        let mut digits = year * 10_000 + month * 100 + day;
        for digit in text.iter_mut().rev().filter(|byte| **byte == b'0') {
            *digit += (digits % 10) as u8;
            digits /= 10;
        }
        f.write_str(std::str::from_utf8(&text).map_err(|_| fmt::Error)?)
    }
}

/// A time of day to the second.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct LocalTime(NaiveTime);

impl LocalTime {
    /// Creates a time from its hour, minute and second.
    ///
    /// # Errors
    /// Fails if it is not between 00:00:00 and 23:59:59. Leap seconds are not supported.
    pub fn new(hour: u32, minute: u32, second: u32) -> Result<Self, DateError> {
        NaiveTime::from_hms_opt(hour, minute, second).map(Self).ok_or(DateError::NoSuchTime {
            hour,
            minute,
            second,
        })
    }

    /// Parses a time in the format `HH:MM` or `HH:MM:SS`.
    ///
    /// # Errors
    /// Fails if the format is wrong or the time is invalid.
    pub fn parse(text: &str) -> Result<Self, DateError> {
        if let Some([hour, minute]) = parse_numbers(text, ':', [2, 2]) {
            return Self::new(hour, minute, 0);
        }
        let [hour, minute, second] =
            parse_numbers(text, ':', [2, 2, 2]).ok_or(DateError::NotATime)?;
        Self::new(hour, minute, second)
    }

    /// Returns the seconds since midnight, ignoring clock changes.
    #[must_use]
    pub fn second_of_day(self) -> u32 {
        self.0.num_seconds_from_midnight()
    }

    /// Returns the time `seconds` after midnight, modulo one day.
    #[must_use]
    pub(crate) fn from_second_of_day(seconds: u32) -> Self {
        let within = seconds % DAY_SECONDS;
        Self(NaiveTime::from_num_seconds_from_midnight_opt(within, 0).unwrap_or_default())
    }
}

impl fmt::Display for LocalTime {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:02}:{:02}:{:02}", self.0.hour(), self.0.minute(), self.0.second())
    }
}

/// A timestamp in the local time of a zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LocalDateTime {
    /// The local date.
    pub date: LocalDate,
    /// The local time of day.
    pub time: LocalTime,
    /// The fraction of the second, in microseconds.
    pub micros: u32,
    /// The offset from UTC, in seconds. Negative west of Greenwich.
    pub offset_seconds: i32,
}

impl LocalDateTime {
    pub(crate) fn new(naive: NaiveDateTime, offset_seconds: i32) -> Self {
        let time = naive.time().with_nanosecond(0).unwrap_or_default();
        let micros = naive.and_utc().timestamp_subsec_micros();
        Self { date: LocalDate(naive.date()), time: LocalTime(time), micros, offset_seconds }
    }
}

/// A day of the week.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[repr(u8)]
pub enum Weekday {
    /// Monday.
    Monday = 0,
    /// Tuesday.
    Tuesday = 1,
    /// Wednesday.
    Wednesday = 2,
    /// Thursday.
    Thursday = 3,
    /// Friday.
    Friday = 4,
    /// Saturday.
    Saturday = 5,
    /// Sunday.
    Sunday = 6,
}

impl Weekday {
    /// Every day, Monday first (ISO 8601).
    pub const ALL: [Self; 7] = [
        Self::Monday,
        Self::Tuesday,
        Self::Wednesday,
        Self::Thursday,
        Self::Friday,
        Self::Saturday,
        Self::Sunday,
    ];
}

/// A set of days of the week.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Weekdays(u8);

impl Weekdays {
    /// The empty set.
    pub const NONE: Self = Self(0);
    /// Monday to Friday.
    pub const WORKING: Self = Self(0b001_1111);
    /// Every day.
    pub const ALL: Self = Self(0b111_1111);

    /// Returns this set with `day` added.
    #[must_use]
    pub const fn with(self, day: Weekday) -> Self {
        Self(self.0 | 1 << day as u8)
    }

    /// Returns whether the set contains `day`.
    #[must_use]
    pub const fn contains(self, day: Weekday) -> bool {
        self.0 & 1 << day as u8 != 0
    }

    /// Returns whether the set is empty.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Returns the bit mask, with Monday as the lowest bit.
    #[must_use]
    pub const fn bits(self) -> u8 {
        self.0
    }
}

/// Parses the numbers of a text like `2026-03-08`. Each must have exactly the given number of
/// digits.
fn parse_numbers<const N: usize>(
    text: &str,
    separator: char,
    digits: [usize; N],
) -> Option<[u32; N]> {
    let mut values = [0; N];
    let mut parts = text.split(separator);
    for (number, digits) in values.iter_mut().zip(digits) {
        let part = parts.next()?;
        if part.len() != digits || !part.bytes().all(|b| b.is_ascii_digit()) {
            return None;
        }
        *number = part.parse().ok()?;
    }
    parts.next().is_none().then_some(values)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_are_parsed_and_formatted() {
        #[track_caller]
        fn assert_date_parses_as(text: &str, expected: Result<&str, DateError>) {
            let parsed = LocalDate::parse(text).map(|date| date.to_string());
            assert_eq!(parsed, expected.map(str::to_owned), "{text}");
        }
        let no_such_date = |year, month, day| Err(DateError::NoSuchDate { year, month, day });
        assert_date_parses_as("2026-03-08", Ok("2026-03-08"));
        assert_date_parses_as("2028-02-29", Ok("2028-02-29"));
        assert_date_parses_as("2000-10-10", Ok("2000-10-10"));
        assert_date_parses_as("9999-12-31", Ok("9999-12-31"));
        assert_date_parses_as("2026-02-29", no_such_date(2026, 2, 29));
        assert_date_parses_as("1969-12-31", no_such_date(1969, 12, 31));
        assert_date_parses_as("2026-13-01", no_such_date(2026, 13, 1));
        assert_date_parses_as("2026-3-8", Err(DateError::NotADate));
        assert_date_parses_as("2026-03-08T00", Err(DateError::NotADate));
        assert_date_parses_as("+026-03-08", Err(DateError::NotADate));
        assert_date_parses_as("", Err(DateError::NotADate));
    }

    #[test]
    fn times_are_parsed_and_formatted() {
        #[track_caller]
        fn assert_time_parses_as(text: &str, expected: Result<&str, DateError>) {
            let parsed = LocalTime::parse(text).map(|time| time.to_string());
            assert_eq!(parsed, expected.map(str::to_owned), "{text}");
        }
        assert_time_parses_as("08:00", Ok("08:00:00"));
        assert_time_parses_as("23:59:59", Ok("23:59:59"));
        assert_time_parses_as(
            "24:00",
            Err(DateError::NoSuchTime { hour: 24, minute: 0, second: 0 }),
        );
        assert_time_parses_as("8:00", Err(DateError::NotATime));
        assert_time_parses_as("08:00:00:00", Err(DateError::NotATime));
    }

    #[test]
    fn weekdays_behave_as_a_set() {
        let weekend = Weekdays::NONE.with(Weekday::Saturday).with(Weekday::Sunday);
        for day in Weekday::ALL {
            assert_ne!(weekend.contains(day), Weekdays::WORKING.contains(day));
            assert!(Weekdays::ALL.contains(day));
        }
        assert_eq!(LocalDate::parse("2026-03-08").expect("valid date").weekday(), Weekday::Sunday);
    }
}
