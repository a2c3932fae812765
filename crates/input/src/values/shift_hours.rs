//! Parses the start and end times of a shift, as people type them.
//!
//! Many people write 12-hour times without a.m. or p.m.: "de 8 a 2" means 8:00 to 14:00. Such a
//! time is rejected if both the a.m. and the p.m. interpretation would give a plausible shift.

use crate::values::error::{ValueError, invalid};
use i18n::t;

pub(crate) const NOON_MINUTE: u32 = 12 * 60;
pub(crate) const DAY_MINUTES: u32 = 2 * NOON_MINUTE;

/// A shift that starts at this minute or later is a night shift and ends in the morning.
const NIGHT_START_MINUTE: u32 = 18 * 60;

/// The placeholder dates that spreadsheets put before a time of day when they export a cell that
/// has no date.
const PLACEHOLDER_DATES: [&str; 4] = ["1899-12-31", "1899-12-30", "1900-01-01", "1904-01-01"];

const INVALID_TIME: ValueError = invalid(t!("input-invalid-shift-time"));

const INVALID_RANGE: ValueError = invalid(t!("input-invalid-hours"));

const AMBIGUOUS_TIME: ValueError = invalid(t!("input-afternoon-night"));

const AMBIGUOUS_LENGTH: ValueError = invalid(t!("input-shift-length-ambiguous"));

/// A time of day as it was typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ParsedTime {
    /// Minutes since midnight, on the 24-hour clock.
    minute_of_day: u32,
    form: TimeNotation,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum TimeNotation {
    /// An hour from 1 to 11 with no leading zero and no a.m. or p.m., which could be morning or
    /// afternoon.
    Bare,
    /// With p.m., which shows that the writer uses the 12-hour clock.
    Afternoon,
    /// Any other form, such as `08:00`, `14:00` or `8 a.m.`, which is unambiguous.
    Explicit,
}

impl ParsedTime {
    /// Returns whether the time is from 1:00 to 5:59 and was typed without a leading zero, a.m. or
    /// p.m. Such a time more likely means the afternoon.
    fn is_likely_afternoon(self) -> bool {
        self.form == TimeNotation::Bare && self.minute_of_day < 6 * 60
    }

    /// Returns the minutes since midnight, as the time was typed.
    pub(crate) fn minute_of_day(self) -> u32 {
        self.minute_of_day
    }

    /// Whether it is from 1:00 to 11:59, and was typed without a leading zero, a.m. or p.m.
    pub(crate) fn is_bare(self) -> bool {
        self.form == TimeNotation::Bare
    }

    /// Whether it was typed with p.m.
    pub(crate) fn has_pm(self) -> bool {
        self.form == TimeNotation::Afternoon
    }
}

/// Parses a time of day into minutes since midnight: `8`, `8:30`, `8:30 hrs.`, `2:30 p.m.`,
/// `24:00`.
///
/// # Errors
/// Fails if the text is not a time, or could be either a.m. or p.m.
pub fn parse_minute_of_day(text: &str) -> Result<u32, ValueError> {
    let hour = parse_time(text)?;
    if hour.is_likely_afternoon() { Err(AMBIGUOUS_TIME) } else { Ok(hour.minute_of_day) }
}

/// Parses one time of day.
///
/// # Errors
/// Fails if the text is not a time.
pub fn parse_time(text: &str) -> Result<ParsedTime, ValueError> {
    let text = match PLACEHOLDER_DATES.iter().find_map(|day| text.strip_prefix(day)) {
        Some("") => "0:00",
        Some(time) => time.trim_start_matches('T'),
        None => text,
    };
    parse(&tokenize(text)).ok_or(INVALID_TIME)
}

/// Parses the start and end of a time range such as `07:30 a 14:00 hrs.` or `8-14`.
pub(crate) fn parse_range(text: &str) -> Result<[ParsedTime; 2], ValueError> {
    let tokens = tokenize(text);
    let is_separator =
        |token: &String| ["-", "–", "—", "a", "hasta", "to"].contains(&token.as_str());
    let ends: Option<Vec<_>> = tokens.split(is_separator).map(parse).collect();
    ends.and_then(|ends| ends.try_into().ok()).ok_or(INVALID_RANGE)
}

/// Returns the start and end of a shift, in minutes since midnight.
///
/// # Errors
/// Returns the index of the ambiguous time: 0 for the start, 1 for the end.
pub fn resolve_shift_minutes([from, to]: [ParsedTime; 2]) -> Result<[u32; 2], (usize, ValueError)> {
    let could_start_later =
        from.form == TimeNotation::Bare && from.minute_of_day + NOON_MINUTE < to.minute_of_day;
    let is_from_ambiguous = (from.is_likely_afternoon()
        && (could_start_later || to.minute_of_day < NOON_MINUTE))
        || (could_start_later && to.form == TimeNotation::Afternoon);
    if is_from_ambiguous {
        return Err((0, AMBIGUOUS_TIME));
    }

    if to.form == TimeNotation::Bare && to.minute_of_day == from.minute_of_day {
        return Err((1, AMBIGUOUS_LENGTH));
    }

    let could_end_later =
        to.form == TimeNotation::Bare && from.minute_of_day < to.minute_of_day + NOON_MINUTE;
    if could_end_later
        && from.minute_of_day < NIGHT_START_MINUTE
        && (to.is_likely_afternoon() || to.minute_of_day < from.minute_of_day)
    {
        return Err((1, AMBIGUOUS_TIME));
    }
    Ok([from.minute_of_day, to.minute_of_day])
}

/// Splits text into numbers, lower-case words and punctuation, and drops filler words. `a. m.`
/// becomes the single token `am`.
fn tokenize(text: &str) -> Vec<String> {
    let letters: Vec<char> = text.to_lowercase().replace('í', "i").chars().collect();
    let is_same_token = |one: &char, next: &char| {
        (one.is_ascii_digit() && next.is_ascii_digit())
            || (one.is_alphabetic() && next.is_alphabetic())
    };
    let mut tokens: Vec<String> = Vec::new();
    for token in letters.chunk_by(is_same_token).map(String::from_iter) {
        match (token.trim(), tokens.last_mut()) {
            ("m", Some(last)) if last == "a" || last == "p" => last.push('m'),
            ("" | "." | ":" | "de" | "del" | "desde" | "from" | "la" | "las", _) => {}
            ("h" | "hr" | "hs" | "hrs" | "hora" | "horas", _) => {}
            _ => tokens.push(token),
        }
    }
    tokens
}

fn parse(tokens: &[String]) -> Option<ParsedTime> {
    let tokens: Vec<&str> = tokens.iter().map(String::as_str).collect();
    let is_number = |token: &&&str| token.starts_with(|letter: char| letter.is_ascii_digit());
    let (numbers, words) = tokens.split_at(tokens.iter().take_while(is_number).count());
    let (hour, minute) = match (numbers, words) {
        ([], ["mediodia" | "noon"]) => {
            return Some(ParsedTime { minute_of_day: NOON_MINUTE, form: TimeNotation::Explicit });
        }
        ([], ["medianoche" | "midnight"]) => {
            return Some(ParsedTime { minute_of_day: 0, form: TimeNotation::Explicit });
        }
        ([both], _) if both.len() == 4 => both.split_at(2),
        ([hour], _) => (*hour, "00"),
        ([hour, minute], _) => (*hour, *minute),
        ([hour, minute, second], _) if second.len() == 2 && *second < "60" => (*hour, *minute),
        _ => return None,
    };
    let is_padded = hour.starts_with('0');
    let is_well_formed = hour.len() <= 2 && minute.len() == 2 && minute < "60";
    if !is_well_formed {
        return None;
    }
    let hour: u32 = hour.parse().ok()?;
    let (hour, form) = match (words, hour) {
        ([], 1..12) if !is_padded => (hour, TimeNotation::Bare),
        ([], _) | (["mañana" | "madrugada"], 1..12) | (["dia"], 12) => {
            (hour, TimeNotation::Explicit)
        }
        (["am"], 1..=12) | (["noche"], 12) => (hour % 12, TimeNotation::Explicit),
        (["pm" | "tarde"], 1..=12) | (["noche"], 6..12) => {
            (hour % 12 + 12, TimeNotation::Afternoon)
        }
        // Accept p.m. after a 24-hour time, as in `14:00 p.m.`, which is redundant but common.
        (["pm"], 13..24) => (hour, TimeNotation::Explicit),
        _ => return None,
    };
    let minute = hour * 60 + minute.parse::<u32>().ok()?;
    (minute <= DAY_MINUTES).then_some(ParsedTime { minute_of_day: minute % DAY_MINUTES, form })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parses_times_with_units_and_suffixes() {
        for text in ["14", "14:00", "2:00 p.m.", "2 PM", "14:00:00", "1899-12-31 14:00:00"] {
            assert_eq!(parse_minute_of_day(text), Ok(840), "{text}");
        }
        for text in ["14 hrs.", "14.00 h", "14h00", "1400", "2 de la tarde", "2:00 p. m."] {
            assert_eq!(parse_minute_of_day(text), Ok(840), "{text}");
        }
        assert_eq!(
            ["24:00", "12 a.m.", "02:30", "mediodía"].map(parse_minute_of_day),
            [0, 0, 150, 720].map(Ok)
        );
        for text in ["", "25", "24:30", "8.5", "8:60", "13 am", "-8", "8 y media", "0.3333", "800"]
        {
            assert_eq!(parse_minute_of_day(text), Err(INVALID_TIME), "{text}");
        }
        for text in ["2", "2:30", "2:30 hrs", "2:30:00"] {
            assert_eq!(parse_minute_of_day(text), Err(AMBIGUOUS_TIME), "{text}");
        }
    }

    #[test]
    fn range_is_rejected_only_if_both_readings_are_plausible() {
        let read = |text| {
            resolve_shift_minutes(parse_range(text).expect("a range")).map_err(|(end, _)| end)
        };
        for (text, expected) in [
            ("07:30 a 14:00 hrs.", Ok([450, 840])),
            ("de las 8 a las 14", Ok([480, 840])),
            ("8 a. m. a 2 p. m.", Ok([480, 840])),
            ("8-2pm", Ok([480, 840])),
            ("5:00 – 13:00", Ok([300, 780])),
            ("20:00 a 2:00", Ok([1_200, 120])),
            ("19:00 a 8:00", Ok([1_140, 480])),
            ("08:00 a 08:00", Ok([480, 480])),
            ("8 am a 8 am", Ok([480, 480])),
            ("08:00 a 02:00", Ok([480, 120])),
            ("8 a 8", Err(1)),
            ("8:00 a 8:00", Err(1)),
            ("8 a 2", Err(1)),
            ("8:00 a 2:00 hrs", Err(1)),
            ("9 a 6", Err(1)),
            ("14:00 a 8:00", Err(1)),
            ("2 a 8", Err(0)),
            ("2:00 a 20:00", Err(0)),
            ("6 a 9 pm", Err(0)),
        ] {
            assert_eq!(read(text), expected, "{text}");
        }
        for text in ["matutino", "8", "8 a", "8 a 12 y 16 a 19"] {
            assert_eq!(parse_range(text), Err(INVALID_RANGE), "{text}");
        }
    }
}
