//! Time cells in the local time of the facility concerned.
//!
//! Tables never show UTC to people: each column passes a time zone, or [`NO_FACILITY`].

use crate::formats::Cell;
use calendar::{LocalDate, Zone, rfc3339};
use i18n::Texts;
use ledger::model::Moment;
use prost_types::Timestamp;

/// The `zone` argument to pass for a time that belongs to no facility. Such times are shown in
/// Mexico City time.
pub const NO_FACILITY: &str = "";

/// Returns a time cell for a facility in `zone`. Machine-readable output gives the time with that
/// zone's UTC offset.
#[must_use]
pub fn time(time: Option<&Timestamp>, zone: &str) -> Cell {
    match moment(time, zone) {
        Cell::Time { local, zone: zone_name, .. } if Zone::parse(zone).is_ok() => {
            Cell::Time { timestamp: local.clone(), local, zone: zone_name }
        }
        cell => cell,
    }
}

/// Returns a time in `zone`, for a table that spans facilities. Machine-readable output is in UTC,
/// so that times can be compared.
#[must_use]
pub fn moment(time: Option<&Timestamp>, zone: &str) -> Cell {
    let Some(moment) = to_moment(time) else { return Cell::Empty };
    let zone = Zone::parse(zone).unwrap_or(Zone::MEXICO_CITY);
    let timestamp = rfc3339::format(moment);
    let local = rfc3339::format_local(moment, zone);
    Cell::Time { timestamp, local, zone: zone.name() }
}

fn to_moment(time: Option<&Timestamp>) -> Option<Moment> {
    api::time::moment("", time?).ok()
}

/// Returns the age of a timestamp at `now`.
#[must_use]
pub fn age(time: Option<&Timestamp>, now: Moment) -> Cell {
    to_moment(time).map_or(Cell::Empty, |moment| Cell::Age { seconds: now.seconds_since(moment) })
}

/// Returns the weekday of a `YYYY-MM-DD` date, from 1 for Monday, or 0 if the date is invalid.
#[must_use]
pub fn weekday(day: &str) -> i32 {
    LocalDate::parse(day).map_or(0, |day| day.weekday() as i32 + 1)
}

/// Returns the current time from the system clock.
#[must_use]
pub fn now() -> Moment {
    let since = std::time::SystemTime::now().duration_since(std::time::UNIX_EPOCH);
    let micros = since.map(|since| since.as_micros()).unwrap_or_default();
    Moment::from_micros(u64::try_from(micros).unwrap_or(u64::MAX))
}

/// Returns a time zone's display name, such as `hora de Tijuana`.
#[must_use]
pub fn zone_label(zone: &str) -> Texts<String> {
    api::time::zone_label(Zone::parse(zone).unwrap_or(Zone::MEXICO_CITY).name())
}
