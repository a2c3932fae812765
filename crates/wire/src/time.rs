//! Moments as timestamps, and back; lengths of time.

use crate::input::{FieldError, Problem};
use crate::limits::{LENGTH_SECONDS_MAX, SECONDS_MAX};
use ledger::model::{Day, Moment};
use prost_types::Timestamp;
use std::time::Duration;

/// A moment as a timestamp; `None` for the first and the last moment, which mean "none".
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

/// A moment as text (RFC 3339, UTC); empty for the first and the last moment, which mean "none".
#[must_use]
pub fn text(at: Moment) -> String {
    timestamp(at).map_or_else(String::new, |at| at.to_string())
}

/// A day as YYYY-MM-DD; empty for the last one, which means "without end".
#[must_use]
pub fn day_text(day: Day) -> String {
    if day == Day::MAX {
        return String::new();
    }
    // A day begins at the same hour of UTC all year, before noon: UTC's date is the day's.
    let text = text(day.begins());
    text.get(..DATE_CHARACTERS).unwrap_or_default().to_owned()
}

/// The characters of a date.
const DATE_CHARACTERS: usize = 10;

/// A day from YYYY-MM-DD; the one without end when empty.
///
/// # Errors
/// When it is no such date, or lies before 2000-01-01 or after 2179-06-05.
pub fn day(field: &str, given: &str) -> Result<Day, FieldError> {
    let wrong = || FieldError::new(field, Problem::Date);
    if given.is_empty() {
        return Ok(Day::MAX);
    }
    if given.len() != DATE_CHARACTERS {
        return Err(wrong());
    }
    let noon: Timestamp = format!("{given}T12:00:00Z").parse().map_err(|_| wrong())?;
    let day = Day::of(moment(field, &noon).map_err(|_| wrong())?);
    if day_text(day) == given { Ok(day) } else { Err(wrong()) }
}

/// A timestamp as a moment, rounded down to the microsecond.
///
/// # Errors
/// When it lies before 1970 or after 9999, or its nanoseconds are none.
pub fn moment(field: &str, given: &Timestamp) -> Result<Moment, FieldError> {
    let wrong = || FieldError::new(field, Problem::Time);
    if !(0..=SECONDS_MAX).contains(&given.seconds) || !(0..1_000_000_000).contains(&given.nanos) {
        return Err(wrong());
    }
    let seconds = u64::try_from(given.seconds).map_err(|_| wrong())?;
    let micros = u64::try_from(given.nanos / 1_000).map_err(|_| wrong())?;
    Ok(Moment::from_micros(seconds * 1_000_000 + micros))
}

/// A length of time. The bounds are checked here, because the conversion that comes with the
/// message overflows on the smallest of all numbers.
///
/// # Errors
/// When it is negative or longer than 10,000 years, or its nanoseconds are none.
pub fn length(field: &str, given: &prost_types::Duration) -> Result<Duration, FieldError> {
    let wrong = || FieldError::new(field, Problem::Length);
    if !(0..=LENGTH_SECONDS_MAX).contains(&given.seconds)
        || !(0..1_000_000_000).contains(&given.nanos)
    {
        return Err(wrong());
    }
    let seconds = u64::try_from(given.seconds).map_err(|_| wrong())?;
    let nanos = u32::try_from(given.nanos).map_err(|_| wrong())?;
    Ok(Duration::new(seconds, nanos))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_are_read_as_they_are_written() {
        for text in ["2000-01-01", "2026-04-13", "2024-02-29", "2179-06-05"] {
            assert_eq!(day("from", text).map(day_text), Ok(text.to_owned()));
        }
        assert_eq!(day("from", ""), Ok(Day::MAX));
        assert_eq!(day_text(Day::MAX), "");
        let wrong = ["1999-12-31", "2026-02-30", "26-04-13", "2026-4-13x", "2179-06-06", "ñ-04-13"];
        for text in wrong {
            assert_eq!(day("from", text), Err(FieldError::new("from", Problem::Date)), "{text}");
        }
    }

    #[test]
    fn lengths_of_time_are_taken_within_their_bounds_and_refused_beyond() {
        #[track_caller]
        fn check(seconds: i64, nanos: i32, expected: Option<Duration>) {
            let given = prost_types::Duration { seconds, nanos };
            let expected = expected.ok_or(FieldError::new("length", Problem::Length));
            assert_eq!(length("length", &given), expected, "{given:?}");
        }
        check(0, 0, Some(Duration::ZERO));
        check(1, 500_000_000, Some(Duration::from_millis(1_500)));
        check(LENGTH_SECONDS_MAX, 0, Some(Duration::from_secs(315_576_000_000)));
        check(LENGTH_SECONDS_MAX + 1, 0, None);
        check(i64::MAX, i32::MAX, None);
        check(0, 1_000_000_000, None);
        check(0, -1, None);
        check(-1, 0, None);
        check(1, i32::MIN, None);
        check(i64::MIN, 0, None);
        check(i64::MIN, i32::MIN, None);
    }
}
