//! Errors for invalid zones, dates, local times and weekly patterns.

use crate::limits::{PATTERN_DAYS_MAX, SLOT_SECONDS_MAX, YEAR_MAX, YEAR_MIN};
use ledger::limits::SLOT_CAPACITY_MAX;
use ledger::model::Moment;

/// The zone is not in the time zone database built into this binary.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error(
    "`{name}` is not an IANA time zone (database {version}); use a name like America/Mexico_City"
)]
pub struct UnknownZone {
    /// The requested name, truncated to a readable length.
    pub name: String,
    /// The version of the time zone database.
    pub version: &'static str,
}

/// An invalid date or time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum DateError {
    /// The year is out of bounds, or the month has no such day.
    #[error("{year:04}-{month:02}-{day:02} is not a valid date between {YEAR_MIN} and {YEAR_MAX}")]
    NoSuchDate {
        /// The year given.
        year: i32,
        /// The month given.
        month: u32,
        /// The day given.
        day: u32,
    },
    /// The hour, minute or second is out of range.
    #[error(
        "{hour:02}:{minute:02}:{second:02} is not a valid time of day; use 00:00:00 to 23:59:59"
    )]
    NoSuchTime {
        /// The hour given.
        hour: u32,
        /// The minute given.
        minute: u32,
        /// The second given.
        second: u32,
    },
    /// The text is not in the date format.
    #[error("expected a date in the format YYYY-MM-DD")]
    NotADate,
    /// The text is not in the time-of-day format.
    #[error("expected a time of day in the format HH:MM or HH:MM:SS")]
    NotATime,
    /// The text is not an RFC 3339 timestamp.
    #[error("expected an RFC 3339 timestamp, like 2026-03-08T01:59:00-06:00")]
    NotRfc3339,
    /// The date and time are valid, but before 1970 or after 9999.
    #[error("the timestamp is outside the years {YEAR_MIN} to {YEAR_MAX}")]
    OutOfRange,
}

/// The reason why a local time does not map to exactly one timestamp.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LocalTimeError {
    /// The time was skipped when clocks went forward.
    #[error("that local time does not exist: it is skipped when clocks go forward")]
    Skipped {
        /// The first instant after the clocks went forward.
        gap_end: Moment,
    },
    /// The time was repeated when clocks went back.
    #[error("that local time is ambiguous: it occurs twice when clocks go back")]
    Ambiguous {
        /// The first occurrence.
        earlier: Moment,
        /// The second occurrence.
        later: Moment,
    },
    /// The time is before 1970 or after 9999 in UTC.
    #[error("that local time is outside the years {YEAR_MIN} to {YEAR_MAX}")]
    OutOfRange,
}

/// The reason why a weekly pattern cannot be turned into slots.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PatternError {
    /// The pattern has no weekdays.
    #[error("the pattern has no days of the week")]
    NoDays,
    /// The slot length is zero or longer than a day.
    #[error("a slot must last 1 to {SLOT_SECONDS_MAX} seconds, not {seconds}")]
    InvalidSlotLength {
        /// The given slot length, in seconds.
        seconds: u32,
    },
    /// The next slot would start before the previous one ends.
    #[error("slots of {length_seconds} s cannot begin every {step_seconds} s; they would overlap")]
    StepTooShort {
        /// The interval between slot starts, in seconds.
        step_seconds: u32,
        /// The slot length, in seconds.
        length_seconds: u32,
    },
    /// The slot capacity is zero or above the maximum.
    #[error("a slot's capacity must be 1 to {SLOT_CAPACITY_MAX} patients, not {capacity}")]
    InvalidCapacity {
        /// The given capacity, in patients.
        capacity: u8,
    },
    /// Not even one slot fits between opening and closing.
    #[error("no slot fits between opening and closing")]
    NothingFits,
    /// The period is empty or longer than can be generated at once.
    #[error("a pattern's period must be 1 to {PATTERN_DAYS_MAX} days, not {days}")]
    InvalidDayCount {
        /// The given period, in days.
        days: u16,
    },
    /// The period extends outside the supported years.
    #[error("the period is outside the years {YEAR_MIN} to {YEAR_MAX}")]
    OutOfRange,
}
