//! Parses user-entered times, either with a UTC offset or in local time.

use crate::values::Location;
use crate::values::error::{ValueError, invalid};
use api_columns::tables::now;
use calendar::{LocalDate, LocalTime, LocalTimeError, Zone, rfc3339, zone_of_municipality};
use geography::STATES;
use i18n::t;
use ledger::limits::BED_COUNT_SKEW_SECONDS;
use ledger::model::Moment;

/// The error for an invalid date and time.
const INVALID_DATE_TIME: ValueError = invalid(t!("input-invalid-date-time"));

/// The error for an invalid time of day.
const INVALID_TIME: ValueError = invalid(t!("input-invalid-time"));

/// How far into the future a time of day without a date can be. It is under 24 hours, so that a
/// time that has just passed is not read as tomorrow's.
const LOOKAHEAD_SECONDS_MAX: u64 = 22 * 3_600;

/// A parsed time that may still need a time zone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeInput {
    /// An absolute time.
    Moment(Moment),
    /// A local date and time.
    Local(LocalDate, LocalTime),
    /// The start of a local day.
    Day(LocalDate),
    /// The most recent occurrence of a local time of day.
    Last(LocalTime),
    /// The next occurrence of a local time of day.
    Next(LocalTime),
}

impl TimeInput {
    /// Resolves the time in the time zone of a position.
    ///
    /// # Errors
    /// As [`TimeInput::resolve_in`]. Without a position, also fails for a local time of day.
    pub fn resolve_near(self, position: Option<Location>) -> Result<Moment, ValueError> {
        match (self, position) {
            (Self::Moment(moment), _) => Ok(moment),
            (local, Some(position)) => local.resolve_in(zone_near(position)),
            // A date without a time can default to the Mexico City zone: at midnight there it is
            // night in every other Mexican zone too, so the difference does not matter.
            (day @ Self::Day(_), None) => day.resolve_in(Zone::MEXICO_CITY),
            (local, None) => {
                let here =
                    rfc3339::format_local(local.resolve_in(Zone::MEXICO_CITY)?, Zone::MEXICO_CITY);
                Err(ValueError::FormattedMessage(t!("input-time-zone-missing", here)))
            }
        }
    }

    /// Resolves the time in this time zone.
    ///
    /// # Errors
    /// Fails if a daylight saving change skips or repeats the local time. The error gives the next
    /// valid time, or both candidates.
    pub fn resolve_in(self, zone: Zone) -> Result<Moment, ValueError> {
        let (day, time) = match self {
            Self::Moment(moment) => return Ok(moment),
            Self::Local(day, time) => (day, time),
            Self::Last(time) => (last_occurrence(time, zone, now()), time),
            Self::Next(time) => {
                (last_occurrence(time, zone, now().plus_seconds(LOOKAHEAD_SECONDS_MAX)), time)
            }
            Self::Day(day) => {
                let midnight = LocalTime::new(0, 0, 0).map_err(|_| INVALID_DATE_TIME)?;
                return zone.to_moment_lenient(day, midnight).map_err(|_| INVALID_DATE_TIME);
            }
        };
        let format_local = |moment| rfc3339::format_local(moment, zone);
        let error = |texts| Err(ValueError::FormattedMessage(texts));
        match zone.moment(day, time) {
            Ok(moment) => Ok(moment),
            Err(LocalTimeError::Skipped { gap_end }) => {
                error(t!("input-time-skipped", time = format_local(gap_end)))
            }
            Err(LocalTimeError::Ambiguous { earlier, later }) => error(t!(
                "input-time-occurs-twice",
                earlier = format_local(earlier),
                later = format_local(later)
            )),
            Err(LocalTimeError::OutOfRange) => Err(INVALID_DATE_TIME),
        }
    }
}

/// Parses RFC 3339, or a local date and time such as `05-ene-2027 9:00`, optionally with `a.m.` or
/// `p.m.`
///
/// # Errors
/// Fails if the text is invalid or the date is ambiguous, in which case the error gives both
/// readings.
pub fn parse_time(text: &str) -> Result<TimeInput, ValueError> {
    let text = text.trim();
    if let Ok(moment) = rfc3339::parse(text) {
        return Ok(TimeInput::Moment(moment));
    }
    let colon = text.find(':').ok_or(INVALID_DATE_TIME)?;
    let time_start = text[..colon].rfind([' ', 'T', 't', ',']).ok_or(INVALID_DATE_TIME)?;
    let day = &text[..time_start];
    let clock = text[time_start + 1..].trim();
    let day = crate::values::parse_day(day)?;
    let time_end =
        clock.find(|one: char| !one.is_ascii_digit() && one != ':').unwrap_or(clock.len());
    let (clock, meridiem) = clock.split_at(time_end);
    let padded = if clock.find(':') == Some(1) { format!("0{clock}") } else { clock.to_owned() };
    let time = LocalTime::parse(&padded).map_err(|_| INVALID_DATE_TIME)?;
    let hour = time.second_of_day() / 3_600;
    let hour = match (crate::normalize::normalize(meridiem).replace(' ', "").as_str(), hour) {
        ("" | "H" | "HRS" | "HORAS", hour) => hour,
        ("AM", 12) => 0,
        ("AM", hour @ 1..12) | ("PM", hour @ 12) => hour,
        ("PM", hour @ 1..12) => hour + 12,
        _ => return Err(INVALID_DATE_TIME),
    };
    let minute = time.second_of_day() / 60 % 60;
    let second = time.second_of_day() % 60;
    LocalTime::new(hour, minute, second)
        .map(|time| TimeInput::Local(day, time))
        .map_err(|_| INVALID_DATE_TIME)
}

/// Parses a local time of day: `9:00`, `2:30 p.m.`
///
/// # Errors
/// Fails if the text is not a time of day.
pub fn parse_time_of_day(text: &str) -> Result<LocalTime, ValueError> {
    match parse_time(&format!("2027-01-01 {}", text.trim())) {
        Ok(TimeInput::Local(_, time)) => Ok(time),
        _ => Err(INVALID_TIME),
    }
}

/// Parses a past time. A bare time of day means its most recent occurrence.
///
/// # Errors
/// As [`parse_time`].
pub fn parse_past_time(text: &str) -> Result<TimeInput, ValueError> {
    parse_time(text)
        .or_else(|error| parse_time_of_day(text).map(TimeInput::Last).map_err(|_| error))
}

/// Returns the date on which this local time last occurred, allowing a few minutes of clock skew.
fn last_occurrence(time: LocalTime, zone: Zone, now: Moment) -> LocalDate {
    let ahead = zone.to_local(now.plus_seconds(BED_COUNT_SKEW_SECONDS));
    if time.second_of_day() <= ahead.time.second_of_day() {
        return ahead.date;
    }
    let yesterday = Moment::from_seconds(now.seconds().saturating_sub(86_400));
    zone.to_local(yesterday).date
}

/// Parses the start of a range. A bare date means the start of that day.
///
/// # Errors
/// As [`parse_time`].
pub fn parse_range_start(text: &str) -> Result<TimeInput, ValueError> {
    if text.contains(':') {
        parse_time(text)
    } else {
        crate::values::parse_day(text).map(TimeInput::Day)
    }
}

/// Parses the end of a range. A bare date means the end of that day.
///
/// # Errors
/// As [`parse_time`].
pub fn parse_range_end(text: &str) -> Result<TimeInput, ValueError> {
    match parse_range_start(text)? {
        TimeInput::Day(day) => day.plus_days(1).map(TimeInput::Day).ok_or(INVALID_DATE_TIME),
        time => Ok(time),
    }
}

/// Parses the start of a range that has no location, in Mexico City time, which is also how cupo
/// displays it.
///
/// # Errors
/// As [`parse_range_start`].
pub fn parse_start_mexico_city(text: &str) -> Result<Moment, ValueError> {
    parse_range_start(text)?.resolve_in(Zone::MEXICO_CITY)
}

/// Parses the end of a range that has no location, in Mexico City time.
///
/// # Errors
/// As [`parse_range_end`].
pub fn parse_end_mexico_city(text: &str) -> Result<Moment, ValueError> {
    parse_range_end(text)?.resolve_in(Zone::MEXICO_CITY)
}

/// Parses a future time. A bare time of day means its next occurrence.
///
/// # Errors
/// As [`parse_time`].
pub fn parse_future_time(text: &str) -> Result<TimeInput, ValueError> {
    parse_time(text)
        .or_else(|error| parse_time_of_day(text).map(TimeInput::Next).map_err(|_| error))
}

/// Parses an absolute time, for use where no time zone is known.
///
/// # Errors
/// Fails if the text is invalid or is a local time. In that case the error suggests the Mexico City
/// equivalent.
pub fn parse_moment(text: &str) -> Result<Moment, ValueError> {
    parse_time(text)?.resolve_near(None)
}

/// Returns the time zone of the main town nearest to a position.
fn zone_near(near: Location) -> Zone {
    let towns =
        (1..).zip(&STATES).flat_map(|(state, info)| info.towns.iter().map(move |t| (state, t)));
    let distance = |north_e2: i32, west_e2: i32| {
        let north = near.latitude - f64::from(north_e2) / 100.0;
        let east = (near.longitude + f64::from(west_e2) / 100.0) * near.latitude.to_radians().cos();
        (north.powi(2) + east.powi(2)).sqrt()
    };
    let nearest = towns.min_by(|(_, one), (_, other)| {
        distance(one.north_centidegrees, one.west_centidegrees)
            .total_cmp(&distance(other.north_centidegrees, other.west_centidegrees))
    });
    let code = nearest.map_or(9_015, |(state, town): (u16, _)| state * 1_000 + town.municipality);
    zone_of_municipality(code).unwrap_or(Zone::UTC)
}

#[cfg(test)]
mod tests {
    use super::*;

    const CAPITAL: Location = Location { latitude: 19.43, longitude: -99.13 };
    const TIJUANA: Location = Location { latitude: 32.5, longitude: -117.0 };

    #[test]
    fn local_time_resolves_in_the_zone_of_the_position() {
        #[track_caller]
        fn assert_resolves_to(text: &str, near: Location, expected: &str) {
            let actual = parse_time(text).and_then(|time| time.resolve_near(Some(near)));
            assert_eq!(actual.map(rfc3339::format).as_deref(), Ok(expected), "{text}");
        }
        for text in [
            "2027-01-13T09:00:00-06:00",
            "13/01/2027 9:00",
            "13/01/2027, 09:00 hrs",
            "2027-01-13T09:00",
            "13 de enero de 2027 9:00 a. m.",
        ] {
            assert_resolves_to(text, CAPITAL, "2027-01-13T15:00:00Z");
        }
        assert_resolves_to("13/01/2027 9:00", TIJUANA, "2027-01-13T17:00:00Z");
        assert_resolves_to("2027-01-13 9:30 pm", CAPITAL, "2027-01-14T03:30:00Z");
        assert_resolves_to("2027-01-13 12:05 AM", CAPITAL, "2027-01-13T06:05:00Z");
    }

    #[test]
    fn bare_time_of_day_is_its_latest_occurrence() {
        let now = rfc3339::parse("2027-01-13T18:20:00Z").expect("a valid timestamp");
        let day = |text| {
            last_occurrence(
                parse_time_of_day(text).expect("a valid time of day"),
                Zone::MEXICO_CITY,
                now,
            )
            .to_string()
        };
        assert_eq!(
            [day("12:19"), day("12:23"), day("12:40")],
            ["2027-01-13", "2027-01-13", "2027-01-12"]
        );
        assert!(matches!(parse_past_time("12:23"), Ok(TimeInput::Last(_))));
        assert_eq!(parse_past_time("2027-01-13 9:00"), parse_time("2027-01-13 9:00"));
        assert_eq!(parse_past_time("soon"), Err(INVALID_DATE_TIME));
    }

    #[test]
    fn bare_date_covers_the_whole_day() {
        let resolve = |time: Result<TimeInput, ValueError>, position| {
            time.and_then(|time| time.resolve_near(position)).map(rfc3339::format)
        };
        let day = "2027-01-05";
        assert_eq!(
            resolve(parse_range_start(day), Some(TIJUANA)).as_deref(),
            Ok("2027-01-05T08:00:00Z")
        );
        assert_eq!(
            resolve(parse_range_end(day), Some(TIJUANA)).as_deref(),
            Ok("2027-01-06T08:00:00Z")
        );
        assert_eq!(
            resolve(parse_range_start("5 de enero de 2027"), None).as_deref(),
            Ok("2027-01-05T06:00:00Z")
        );
        assert_eq!(parse_range_end("2027-01-05 9:00"), parse_time("2027-01-05 9:00"));
        assert!(parse_range_start("05/01/2027").is_err(), "the date is ambiguous");
    }

    #[test]
    fn ambiguous_time_error_lists_both_readings() {
        #[track_caller]
        fn assert_ambiguous(result: Result<Moment, ValueError>, expected: [&str; 2]) {
            let message = result.expect_err("the time is ambiguous").texts().es;
            assert!(expected.iter().all(|reading| message.contains(reading)), "{message}");
        }
        let both = ["2027-01-05", "2027-05-01"];
        assert_ambiguous(
            parse_time("05/01/2027 9:00").and_then(|time| time.resolve_in(Zone::UTC)),
            both,
        );
        let twice =
            parse_time("2027-11-07 1:30").and_then(|time| time.resolve_in(zone_near(TIJUANA)));
        assert_ambiguous(twice, ["2027-11-07T01:30:00-07:00", "2027-11-07T01:30:00-08:00"]);
        let skipped =
            parse_time("2027-03-14 2:30").and_then(|time| time.resolve_in(zone_near(TIJUANA)));
        assert_ambiguous(skipped, ["2027-03-14T03:00:00-07:00", ""]);
        assert_ambiguous(parse_moment("2027-01-13 9:00"), ["2027-01-13T09:00:00-06:00", "zona"]);
        for text in ["", "9:00", "soon", "2027-01-13", "2027-01-13 25:00", "2027-01-13 13:00 am"] {
            assert_eq!(parse_time(text), Err(INVALID_DATE_TIME), "{text}");
        }
    }
}
