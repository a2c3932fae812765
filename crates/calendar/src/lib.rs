//! Converts between a facility's local time and UTC, for the twelve Mexican zones and any other
//! IANA zone.
//!
//! Start at [`Zone::parse`] and [`zone_of_municipality`]. [`schedule::SlotLayout`] turns
//! opening hours into slots, and [`rfc3339`] is the machine-readable time format.
//!
//! Invariants: converting a timestamp to local time and back gives the same timestamp. The slots of
//! a pattern never overlap, even across clock changes. A skipped or repeated local time is an error
//! that carries the alternatives, never a silent guess.
//!
//! Must not use: the current time, threads, I/O.

mod error;
mod holidays;
mod hours;
mod lane;
pub mod limits;
mod local;
mod mexico;
mod pattern;
mod quiet_hours;
pub mod recurrence;
pub mod rfc3339;
pub mod schedule;
mod working_days;
mod zone;

#[cfg(test)]
mod tests;

pub use error::{DateError, LocalTimeError, PatternError, UnknownZone};
pub use holidays::{Holiday, official_holiday_on};
pub use hours::{DAY_MINUTES, DayInterval, Hours};
pub use local::{LocalDate, LocalDateTime, LocalTime, Weekday, Weekdays};
pub use mexico::{BORDER_MUNICIPALITIES, MEXICAN_ZONES, zone_of_municipality};
pub use pattern::WeeklyPattern;
pub use quiet_hours::QuietHours;
pub use zone::Zone;

/// The version of the IANA time zone database in this binary, such as `2026a`. It is displayed
/// because nodes with different versions may interpret the same local time differently.
pub const TZ_DATA_VERSION: &str = chrono_tz::IANA_TZDB_VERSION;
