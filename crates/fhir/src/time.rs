//! FHIR dates and times.

use crate::error::{Error, Result};
use calendar::{LocalDate, Zone, rfc3339};
use ledger::model::Moment;
use prost_types::Timestamp;

/// Examples of the accepted dates and times.
pub const DATE_TIME_FORMS: &str = "2027 | 2027-03 | 2027-03-01 | 2027-03-01T09:00:00-06:00";

/// Returns the zone with this name, or that of Mexico City if there is none.
pub fn zone(name: &str) -> Zone {
    Zone::parse(name).unwrap_or(Zone::MEXICO_CITY)
}

/// Converts a message's timestamp.
pub fn moment(timestamp: Option<Timestamp>) -> Option<Moment> {
    api::time::moment("", &timestamp?).ok()
}

/// Formats a timestamp as an `instant` with the offset of the named zone.
pub fn instant(timestamp: Option<Timestamp>, zone_name: &str) -> Option<String> {
    Some(rfc3339::format_local(moment(timestamp)?, zone(zone_name)))
}

/// The times from `from`, inclusive, to `until`, exclusive. An absent end is open.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Window {
    /// The first time.
    pub from: Option<Moment>,
    /// The first time after the window.
    pub until: Option<Moment>,
}

impl Window {
    /// Parses the values of a date search parameter, all of which must hold.
    pub fn from_search<'a>(
        field: &str,
        values: impl Iterator<Item = &'a str>,
        zone: Zone,
    ) -> Result<Self> {
        let mut window = Self::default();
        for value in values {
            let has_prefix = value.starts_with(|c: char| c.is_ascii_alphabetic());
            let split = if has_prefix { value.split_at_checked(2) } else { None };
            let (prefix, text) = split.unwrap_or(("eq", value));
            let [start, end] = span(field, text, zone)?.map(Some);
            let (from, until) = match prefix {
                "eq" => (start, end),
                "ge" => (start, None),
                "gt" | "sa" => (end, None),
                "le" => (None, end),
                "lt" | "eb" => (None, start),
                _ => return Err(Error::invalid(field, "eq… | ge… | gt… | le… | lt…")),
            };
            window.from = window.from.max(from);
            window.until = window.until.into_iter().chain(until).min();
        }
        Ok(window)
    }

    /// Parses a period, which includes the whole of its end, such as a day.
    pub fn from_period(fields: [&str; 2], ends: [Option<&str>; 2], zone: Zone) -> Result<Self> {
        let parse = |side: usize| {
            ends[side].map(|text| Ok::<_, Error>(span(fields[side], text, zone)?[side])).transpose()
        };
        let window = Self { from: parse(0)?, until: parse(1)? };
        if window.from.zip(window.until).is_some_and(|(from, until)| until <= from) {
            let text = i18n::t!("fhir-empty-period", field = fields[1]);
            return Err(Error::bad_request(fields[1], text));
        }
        Ok(window)
    }

    /// Returns whether a time is in the window.
    pub fn contains(self, time: Moment) -> bool {
        self.from.is_none_or(|from| from <= time) && self.until.is_none_or(|until| time < until)
    }

    /// Returns both ends as the services take them.
    pub fn timestamps(self) -> [Option<Timestamp>; 2] {
        [self.from, self.until].map(|end| end.and_then(api::time::timestamp))
    }
}

/// Returns the start and the end of the time that `text` names, which depend on its precision.
pub fn span(field: &str, text: &str, zone: Zone) -> Result<[Moment; 2]> {
    let span = if text.contains(['T', 't']) { time_span(text) } else { date_span(text, zone) };
    span.ok_or_else(|| Error::invalid(field, DATE_TIME_FORMS))
}

/// Parses a year, a month or a day.
fn date_span(text: &str, zone: Zone) -> Option<[Moment; 2]> {
    // So many days after the first of a year or month is always a day of the next one.
    let (suffix, days) = match text.split('-').count() {
        1 => ("-01-01", 366),
        2 => ("-01", 31),
        _ => ("", 1),
    };
    let first_day = |prefix: &str| LocalDate::parse(&format!("{prefix}{suffix}")).ok();
    let first = first_day(text)?;
    let next = first_day(first.plus_days(days)?.to_string().get(..text.len())?)?;
    Some([zone.midnight(first)?, zone.midnight(next)?])
}

/// Parses a minute, a second or a fraction of one, with its offset.
fn time_span(text: &str) -> Option<[Moment; 2]> {
    // An offset's plus sign arrives as a space if the client does not escape it.
    let text = text.replace(' ', "+");
    let (clock, offset) = text.split_at(text.rfind(['Z', 'z', '+', '-'])?);
    if let Ok(start) = rfc3339::parse(&format!("{clock}:00{offset}")) {
        return Some([start, start.plus_seconds(60)]);
    }
    let start = rfc3339::parse(&text).ok()?;
    let decimals = clock.split_once('.').map_or(0, |(_, digits)| digits.len().min(6));
    Some([start, Moment::from_micros(start.micros() + 10_u64.pow(6 - decimals as u32))])
}

/// Returns the last local day of the time that `text` names.
pub fn last_day(field: &str, text: &str, zone: Zone) -> Result<String> {
    let [_, end] = span(field, text, zone)?;
    Ok(zone.to_local(Moment::from_micros(end.micros() - 1)).date.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn search_prefixes_bound_the_window_in_local_time() {
        let parse = |values: &[&str]| {
            let window =
                Window::from_search("start", values.iter().copied(), zone("America/Tijuana"));
            window
                .ok()
                .map(|it| [it.from, it.until].map(|end| end.map_or(String::new(), rfc3339::format)))
        };
        let first = "2027-01-04T08:00:00Z";
        let second = "2027-01-05T08:00:00Z";
        for (values, expected) in [
            (&["2027-01-04"][..], [first, second]),
            (&["gt2027-01-04"], [second, ""]),
            (&["ge2027-01-01", "ge2027-01-04", "le2027-01-04", "lt2027-02-01"], [first, second]),
            (&["lt2027-01-04T09:00:00 01:00"], ["", first]),
            (&["2028"], ["2028-01-01T08:00:00Z", "2029-01-01T08:00:00Z"]),
            (&["2027-02"], ["2027-02-01T08:00:00Z", "2027-03-01T08:00:00Z"]),
            (&["sa2027-12"], ["2028-01-01T08:00:00Z", ""]),
            (&["2027-01-04T08:00Z"], [first, "2027-01-04T08:01:00Z"]),
            (&["gt2027-01-04T08:00:00.250Z"], ["2027-01-04T08:00:00.251Z", ""]),
        ] {
            assert_eq!(parse(values), Some(expected.map(str::to_owned)), "{values:?}");
        }
        for value in
            ["ne2027-01-04", "2027-02-30", "2027-13", "27", "2027-01-04T09:00:00", "gñ", ""]
        {
            assert_eq!(parse(&[value]), None, "{value}");
        }
    }
}
