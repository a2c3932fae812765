//! Conversions for timestamps, dates and durations.

use crate::input::{FieldError, Problem};
use crate::limits::{DURATION_SECONDS_MAX, TIMESTAMP_SECONDS_MAX};
use i18n::{Texts, t};
use ledger::model::{Day, Moment};
use prost_types::Timestamp;
use std::time::Duration;

/// Converts a time to a protobuf timestamp. Returns `None` for the minimum and maximum values,
/// which mean "unset".
#[must_use]
pub fn timestamp(moment: Moment) -> Option<Timestamp> {
    if moment == Moment::ZERO || moment == Moment::MAX {
        return None;
    }
    let micros = moment.micros() % 1_000_000;
    Some(Timestamp {
        seconds: i64::try_from(moment.seconds()).unwrap_or(i64::MAX),
        nanos: i32::try_from(micros * 1_000).unwrap_or_default(),
    })
}

/// Formats a time as RFC 3339 in UTC. Returns an empty string for the minimum and maximum values,
/// which mean "unset".
#[must_use]
pub fn text(at: Moment) -> String {
    timestamp(at).map_or_else(String::new, |at| at.to_string())
}

/// Formats a day as YYYY-MM-DD. Returns an empty string for the maximum value, which means "no end
/// date".
#[must_use]
pub fn day_text(day: Day) -> String {
    if day == Day::MAX {
        return String::new();
    }
    // A `Day` starts at midnight in central Mexico. That is the morning of the same date in UTC all
    // year, so the date can be cut from the UTC timestamp.
    let text = text(day.start());
    text.get(..DATE_CHARACTERS).unwrap_or_default().to_owned()
}

/// Length of a YYYY-MM-DD date.
const DATE_CHARACTERS: usize = 10;

/// Parses a YYYY-MM-DD date. An empty string means "no end date".
///
/// # Errors
/// Fails if the date is malformed, before 2000-01-01 or after 2179-06-05.
pub fn parse_day(field: &str, given: &str) -> Result<Day, FieldError> {
    let invalid = || FieldError::new(field, Problem::InvalidDate);
    if given.is_empty() {
        return Ok(Day::MAX);
    }
    if given.len() != DATE_CHARACTERS {
        return Err(invalid());
    }
    let noon: Timestamp = format!("{given}T12:00:00Z").parse().map_err(|_| invalid())?;
    let day = Day::from_moment(moment(field, &noon).map_err(|_| invalid())?);
    if day_text(day) == given { Ok(day) } else { Err(invalid()) }
}

/// Parses a protobuf timestamp, rounding down to the microsecond.
///
/// # Errors
/// Fails if it is before 1970 or after 9999, or has invalid nanoseconds.
pub fn moment(field: &str, input: &Timestamp) -> Result<Moment, FieldError> {
    let invalid = || FieldError::new(field, Problem::InvalidTime);
    if !(0..=TIMESTAMP_SECONDS_MAX).contains(&input.seconds)
        || !(0..1_000_000_000).contains(&input.nanos)
    {
        return Err(invalid());
    }
    let seconds = u64::try_from(input.seconds).map_err(|_| invalid())?;
    let micros = u64::try_from(input.nanos / 1_000).map_err(|_| invalid())?;
    Ok(Moment::from_micros(seconds * 1_000_000 + micros))
}

/// Parses a protobuf duration. The range is checked here because prost's own conversion overflows
/// on the minimum integer.
///
/// # Errors
/// Fails if it is negative, exceeds 10,000 years, or has invalid nanoseconds.
pub fn duration(field: &str, input: &prost_types::Duration) -> Result<Duration, FieldError> {
    let invalid = || FieldError::new(field, Problem::InvalidDuration);
    if !(0..=DURATION_SECONDS_MAX).contains(&input.seconds)
        || !(0..1_000_000_000).contains(&input.nanos)
    {
        return Err(invalid());
    }
    let seconds = u64::try_from(input.seconds).map_err(|_| invalid())?;
    let nanos = u32::try_from(input.nanos).map_err(|_| invalid())?;
    Ok(Duration::new(seconds, nanos))
}

/// Returns the display name of a valid IANA time zone, such as `hora de Tijuana`.
#[must_use]
pub fn zone_label(zone: &str) -> Texts<String> {
    let accents = [
        ("ncun", "ncún"),
        ("Meri", "Méri"),
        ("tlan", "tlán"),
        ("Jua", "Juá"),
        ("Bahia", "Bahía de"),
    ];
    let texts = match zone {
        "America/Mexico_City" => t!("output-mexico-city").into(),
        zone => {
            let city = zone.rsplit('/').next().unwrap_or(zone).replace('_', " ");
            let city =
                accents.iter().fold(city, |city, (bare, accented)| city.replace(bare, accented));
            Texts::untranslated(city)
        }
    };
    t!("output-city-time", city = texts)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn dates_round_trip_and_invalid_ones_are_rejected() {
        for text in ["2000-01-01", "2026-04-13", "2024-02-29", "2179-06-05"] {
            assert_eq!(parse_day("from", text).map(day_text), Ok(text.to_owned()));
        }
        assert_eq!(parse_day("from", ""), Ok(Day::MAX));
        assert_eq!(day_text(Day::MAX), "");
        let invalid =
            ["1999-12-31", "2026-02-30", "26-04-13", "2026-4-13x", "2179-06-06", "ñ-04-13"];
        for text in invalid {
            assert_eq!(
                parse_day("from", text),
                Err(FieldError::new("from", Problem::InvalidDate)),
                "{text}"
            );
        }
    }

    #[test]
    fn durations_out_of_range_are_rejected() {
        #[track_caller]
        fn check(seconds: i64, nanos: i32, expected: Option<Duration>) {
            let given = prost_types::Duration { seconds, nanos };
            let expected = expected.ok_or(FieldError::new("length", Problem::InvalidDuration));
            assert_eq!(duration("length", &given), expected, "{given:?}");
        }
        check(0, 0, Some(Duration::ZERO));
        check(1, 500_000_000, Some(Duration::from_millis(1_500)));
        check(DURATION_SECONDS_MAX, 0, Some(Duration::from_secs(315_576_000_000)));
        check(DURATION_SECONDS_MAX + 1, 0, None);
        check(i64::MAX, i32::MAX, None);
        check(0, 1_000_000_000, None);
        check(0, -1, None);
        check(-1, 0, None);
        check(1, i32::MIN, None);
        check(i64::MIN, 0, None);
        check(i64::MIN, i32::MIN, None);
    }
}
