//! Parses weekdays and parts of the day.

use crate::normalize::normalize;
use crate::values::choices::match_label;
use crate::values::error::{ValueError, invalid};
use api_columns::tables;
use calendar::{DAY_MINUTES, LocalTime};
use i18n::t;

/// A part of the day, in minutes since midnight.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DayPart {
    /// The first minute of this part of the day.
    pub from_minute: u32,
    /// The end, exclusive; 0 for the end of the day.
    pub until_minute: u32,
}

/// The error for text that is not a part of the day.
const NOT_A_DAY_PART: ValueError = invalid(t!("input-invalid-part-of-day"));

/// Parses a weekday in Spanish or English.
///
/// # Errors
/// Fails if the text is not a weekday.
pub fn parse_weekday(text: &str) -> Result<i32, ValueError> {
    let no_match = invalid(t!("input-invalid-weekday"));
    match_label(text, &[tables::weekday], no_match)
}

/// Parses a part of the day from its name or a time range.
///
/// # Errors
/// Fails if the text is invalid or the range ends before it starts.
pub fn parse_day_part(text: &str) -> Result<DayPart, ValueError> {
    let hours =
        |from: u32, until: u32| DayPart { from_minute: 60 * from, until_minute: 60 * until };
    match normalize(text).as_str() {
        "MANANA" | "MATUTINO" | "MORNING" => return Ok(hours(0, 12)),
        "TARDE" | "VESPERTINO" | "AFTERNOON" => return Ok(hours(12, 19)),
        "NOCHE" | "NOCTURNO" | "EVENING" | "NIGHT" => return Ok(hours(19, 0)),
        _ => {}
    }
    let (from, until) = text.split_once(['-', '–']).ok_or(NOT_A_DAY_PART)?;
    let from_minute = parse_minute_of_day(from)?;
    let until_minute = parse_minute_of_day(until)?;
    let ends = if until_minute == 0 { u32::from(DAY_MINUTES) } else { until_minute };
    (from_minute < ends).then_some(DayPart { from_minute, until_minute }).ok_or(NOT_A_DAY_PART)
}

/// Parses `8`, `8:30` or `08:30` into minutes since midnight. `24:00` gives 0.
pub(crate) fn parse_minute_of_day(text: &str) -> Result<u32, ValueError> {
    let text = text.trim();
    let (hour, minute) = text.split_once(':').unwrap_or((text, "00"));
    let time = LocalTime::parse(&format!("{hour:0>2}:{minute}"));
    match (hour, minute) {
        ("24", "00") => Ok(0),
        _ => time.map(|time| time.second_of_day() / 60).map_err(|_| NOT_A_DAY_PART),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weekdays_and_day_parts_are_parsed() {
        for text in ["jueves", "Jueves", "thursday", "THURSDAY"] {
            assert_eq!(parse_weekday(text), Ok(4), "{text}");
        }
        assert_eq!(parse_weekday("miercoles"), Ok(3));
        assert!(parse_weekday("mañana").is_err());
        let parse = |text| parse_day_part(text).map(|part| [part.from_minute, part.until_minute]);
        assert_eq!(parse("mañana"), Ok([0, 720]));
        assert_eq!(parse("Evening"), Ok([1_140, 0]));
        assert_eq!(parse("8-12:30"), Ok([480, 750]));
        assert_eq!(parse("08:00 - 24:00"), Ok([480, 0]));
        for text in ["", "8", "12-8", "8-8", "8:60-9", "25-26"] {
            assert_eq!(parse(text), Err(NOT_A_DAY_PART), "{text}");
        }
    }
}
