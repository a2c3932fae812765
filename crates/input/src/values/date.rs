//! Parses dates in the formats that people use.

use crate::normalize::normalize;
use crate::values::error::{ValueError, invalid};
use crate::values::weekdays;
use calendar::LocalDate;
use i18n::t;
use ledger::model::Day;

/// The error for text that is not a date.
pub const NOT_A_DATE: ValueError = invalid(t!("input-invalid-date"));

/// Returns the error for an ambiguous date.
#[must_use]
pub fn ambiguous_date_error([day_first, month_first]: [LocalDate; 2]) -> ValueError {
    ValueError::FormattedMessage(t!("input-ambiguous-date", day_first, month_first))
}

/// Evidence of a table's date order: whether some dates are valid only day-first, and whether some
/// are valid only month-first.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct DateOrder([bool; 2]);

impl DateOrder {
    /// Updates the evidence with one date's day-first and month-first interpretations, as returned
    /// by [`interpretations`].
    pub fn learn(&mut self, readings: [Option<LocalDate>; 2]) {
        self.learn_validity(readings.map(|date| date.is_some()));
    }

    /// Like [`Self::learn`], given only whether each interpretation is valid.
    pub fn learn_validity(&mut self, [day_first, month_first]: [bool; 2]) {
        self.0[0] |= day_first && !month_first;
        self.0[1] |= month_first && !day_first;
    }

    /// Whether no date has shown an order.
    pub fn is_unknown(self) -> bool {
        self.0 == [false, false]
    }

    /// Whether all dates that show an order have the day first.
    pub fn is_day_first(self) -> bool {
        self.0 == [true, false]
    }

    /// Whether all dates that show an order have the month first.
    pub fn is_month_first(self) -> bool {
        self.0 == [false, true]
    }

    /// Picks the day-first or the month-first date from `days`, whichever order the table's other
    /// dates use. Fails if they show neither order, or both.
    pub fn resolve(self, days: [LocalDate; 2]) -> Result<LocalDate, ValueError> {
        match self.0 {
            [true, false] => Ok(days[0]),
            [false, true] => Ok(days[1]),
            _ => Err(ambiguous_date_error(days)),
        }
    }

    /// Parses a date. An ambiguous date is resolved with the order that [`Self::learn`] has
    /// inferred.
    pub fn parse_date(self, text: &str) -> Result<LocalDate, ValueError> {
        match interpretations(text) {
            [Some(day), Some(other)] if day != other => self.resolve([day, other]),
            [day, other] => day.or(other).ok_or_else(|| date_error(text)),
        }
    }
}

/// Parses a relative date such as "tomorrow" or a weekday. Returns `None` for other text.
#[must_use]
pub fn parse_relative(text: &str, today: LocalDate) -> Option<LocalDate> {
    let normalized = normalize(text);
    let ahead = match normalized.as_str() {
        "HOY" | "TODAY" => 0,
        "MANANA" | "TOMORROW" => 1,
        "PASADO MANANA" => 2,
        _ => {
            let wanted = u16::try_from(crate::values::hours::parse_weekday(text).ok()?).ok()?;
            // Both weekday numberings start on Monday, but `wanted` counts from 1 and
            // `today.weekday()` from 0.
            (wanted + 6 - today.weekday() as u16) % 7
        }
    };
    today.plus_days(ahead)
}

/// The names of the months, in Spanish and English.
pub(crate) const MONTHS: [&[&str]; 12] = [
    &["ENERO", "JANUARY"],
    &["FEBRERO", "FEBRUARY"],
    &["MARZO", "MARCH"],
    &["ABRIL", "APRIL"],
    &["MAYO"],
    &["JUNIO", "JUNE"],
    &["JULIO", "JULY"],
    &["AGOSTO", "AUGUST"],
    &["SEPTIEMBRE", "SETIEMBRE", "SEPTEMBER"],
    &["OCTUBRE", "OCTOBER"],
    &["NOVIEMBRE", "NOVEMBER"],
    &["DICIEMBRE", "DECEMBER"],
];

/// The highest year that may be written with two digits. A higher one could be in either century:
/// `31/12/99` is both an old affiliation's start and a placeholder for "no end".
const SHORT_YEAR_MAX: u16 = 49;

const SERIAL_NUMBER_ERROR: ValueError = invalid(t!("input-date-is-serial-number"));

const WRONG_WEEKDAY: ValueError = invalid(t!("input-weekday-mismatch"));

/// Returns the day-first (Mexican) and month-first interpretations of a date. They are equal if the
/// text is unambiguous: `2027-01-05`, `2027/1/5`, `05-ene-2027`, `5 de enero de 2027`. `05/01/2027`
/// has two interpretations, `31/01/2027` only the first, and invalid text neither. If the text
/// names a weekday, an interpretation that falls on another weekday is dropped.
#[must_use]
pub fn interpretations(text: &str) -> [Option<LocalDate>; 2] {
    let (interpretations, weekday) = candidates_and_weekday(text, local_date).unwrap_or_default();
    let is_match =
        |day: &LocalDate| weekday.is_none_or(|weekday| day.weekday() as i32 + 1 == weekday);
    interpretations.map(|day| day.filter(is_match))
}

/// Returns the most specific error for text in which [`interpretations`] found no valid date.
pub(crate) fn date_error(text: &str) -> ValueError {
    match candidates_and_weekday(text, local_date) {
        Some((interpretations, Some(_))) if interpretations != [None; 2] => WRONG_WEEKDAY,
        _ if text.len() == 5 && text.parse::<u32>().is_ok() => SERIAL_NUMBER_ERROR,
        _ => NOT_A_DATE,
    }
}

/// Returns whether the end of a period means "no end": it is empty, a word with that meaning, or a
/// placeholder beyond the last date that cupo stores, such as `9999-12-31`.
pub(crate) fn is_open_ended(text: &str) -> bool {
    const OPEN_ENDED_WORDS: [&str; 6] =
        ["INDEFINIDO", "INDEFINIDA", "PERMANENTE", "SIN FIN", "NO END", "VIGENTE"];
    let is_beyond = |day: LocalDate| day.day_number() == Day::MAX;
    ["", "-"].contains(&text)
        || OPEN_ENDED_WORDS.contains(&normalize(text).as_str())
        || interpretations(split_time(text).0).into_iter().flatten().any(is_beyond)
}

/// Splits text into a date and a time of day, which may be empty.
pub(crate) fn split_time(text: &str) -> (&str, &str) {
    let time_start = text.find(':').map(|colon| text[..colon].rfind([' ', 'T']).unwrap_or(0));
    text.split_at(time_start.unwrap_or(text.len()))
}

/// Creates a date from its year, month and day.
type DateConstructor<T> = fn(i32, u32, u32) -> Option<T>;

fn local_date(year: i32, month: u32, day: u32) -> Option<LocalDate> {
    LocalDate::new(year, month, day).ok()
}

/// Like [`interpretations`], for a date of birth, which may be before 1970.
pub(crate) fn birth_interpretations(text: &str) -> [Option<identity::Day>; 2] {
    let new: DateConstructor<identity::Day> = |year, month, day| {
        identity::Day::from_ymd(year, month.try_into().ok()?, day.try_into().ok()?)
    };
    candidates_and_weekday(text, new).map_or([None; 2], |(dates, _)| dates)
}

fn candidates_and_weekday<T: Copy>(
    text: &str,
    new: DateConstructor<T>,
) -> Option<([Option<T>; 2], Option<i32>)> {
    let (date, time) = split_time(text);
    // Accept a midnight time, because database exports append it to plain dates. Reject any other
    // time of day.
    if !["", "T", "Z", "TZ", "12AM"].contains(&normalize(time).replace(['0', ' '], "").as_str()) {
        return None;
    }
    let date = normalize(date);
    let is_filler = |word: &&str| ["DE", "DEL", "EL", "OF", "THE"].contains(word);
    let words: Vec<&str> =
        date.split(' ').filter(|word| !is_filler(word)).map(strip_ordinal_suffix).collect();
    Some(match words[..] {
        [all] if all.len() == 8 => {
            (parse_both_orders([&all[..4], &all[4..6], &all[6..]], new), None)
        }
        [first, second, third] => (parse_both_orders([first, second, third], new), None),
        [first, second, third, last] => match weekdays::weekday_by_prefix(first) {
            Some(weekday) => (parse_both_orders([second, third, last], new), Some(weekday)),
            None => (
                parse_both_orders([first, second, third], new),
                Some(weekdays::weekday_by_prefix(last)?),
            ),
        },
        _ => return None,
    })
}

/// Strips the suffix from an ordinal such as `1RO` or `5TH`. Other words are unchanged.
fn strip_ordinal_suffix(word: &str) -> &str {
    let number = word.trim_end_matches(|letter: char| letter.is_ascii_alphabetic());
    match &word[number.len()..] {
        "PRIMERO" if number.is_empty() => "1",
        "O" | "RO" | "ERO" | "ST" | "ND" | "RD" | "TH" if !number.is_empty() => number,
        _ => word,
    }
}

/// Interprets the three words of a date both day-first and month-first, and returns the two
/// results.
fn parse_both_orders<T: Copy>(
    [first, second, third]: [&str; 3],
    new: DateConstructor<T>,
) -> [Option<T>; 2] {
    let is_number = |part: &str| part.parse::<u16>().is_ok();
    let day = |[year, month, day]: [&str; 3]| {
        let year = match (year.len(), year.parse::<u16>().ok()?) {
            (4, year) => year,
            // After a leading month, as in `March 24-26`, two digits are more likely a day.
            (2, year @ ..=SHORT_YEAR_MAX) if is_number(first) => 2000 + year,
            _ => return None,
        };
        new(year.into(), parse_month(month)?, day.parse().ok()?)
    };
    if first.len() == 4 && is_number(first) {
        return [day([first, second, third]); 2];
    }
    let interpretations = [day([third, second, first]), day([third, first, second])];
    if is_number(first) && is_number(second) {
        interpretations
    } else {
        // The month is written as a name, so at most one interpretation is valid. Return it for
        // both orders.
        [interpretations[0].or(interpretations[1]); 2]
    }
}

/// Parses a month from its number, its name, or at least the first three letters of its name.
fn parse_month(word: &str) -> Option<u32> {
    if let Ok(number) = word.parse::<u8>() {
        return Some(number.into());
    }
    let is_match = |name: &&str| word.len() >= 3 && name.starts_with(word);
    u32::try_from(MONTHS.iter().position(|names| names.iter().any(is_match))? + 1).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn relative_dates_count_from_today() {
        // This date is a Tuesday.
        let today = LocalDate::parse("2027-01-05").expect("valid date");
        let parse = |text| parse_relative(text, today).map_or(String::new(), |day| day.to_string());
        for (text, expected) in [
            ("hoy", "2027-01-05"),
            ("Mañana", "2027-01-06"),
            ("pasado mañana", "2027-01-07"),
            ("martes", "2027-01-05"),
            ("jueves", "2027-01-07"),
            ("Thursday", "2027-01-07"),
            ("lunes", "2027-01-11"),
            ("ayer", ""),
            ("2027-01-05", ""),
        ] {
            assert_eq!(parse(text), expected, "{text}");
        }
    }

    #[test]
    fn date_formats_give_expected_readings() {
        #[track_caller]
        fn assert_interpretations(text: &str, expected: [&str; 2]) {
            let actual =
                interpretations(text).map(|day| day.map_or(String::new(), |day| day.to_string()));
            assert_eq!(actual, expected, "{text}");
        }
        for text in [
            "2027-01-05",
            "2027/1/5",
            "5 de enero de 2027",
            "05-ene-2027",
            "05-ene-27",
            "5 Jan 2027",
            "January 5, 2027",
            "January 5th, 2027",
            "5 DE ENERO DEL 2027",
            "martes, 5 de enero de 2027",
            "2027-01-05 (mar)",
            "20270105",
            "2027-01-05T00:00:00.000",
            "5-ene-2027 12:00:00 a. m.",
        ] {
            assert_interpretations(text, ["2027-01-05"; 2]);
        }
        assert_interpretations("05/01/2027", ["2027-01-05", "2027-05-01"]);
        for text in ["1° de mayo de 2027", "1ro. de mayo de 2027", "primero de mayo de 2027"] {
            assert_interpretations(text, ["2027-05-01"; 2]);
        }
        assert_interpretations("Martes 05/01/2027", ["2027-01-05", ""]);
        let wrong_weekday = DateOrder::default().parse_date("lunes 5 de enero de 2027");
        assert_eq!(wrong_weekday, Err(WRONG_WEEKDAY));
        assert_eq!(DateOrder::default().parse_date("46392"), Err(SERIAL_NUMBER_ERROR));
        assert_interpretations("5.1.2027", ["2027-01-05", "2027-05-01"]);
        assert_interpretations("31/01/2027", ["2027-01-31", ""]);
        assert_interpretations("24/12/27", ["2027-12-24", ""]);
        assert_interpretations("05/01/27", ["2027-01-05", "2027-05-01"]);
        assert_interpretations("March 24-26", ["", ""]);
        assert_interpretations("1/31/2027", ["", "2027-01-31"]);
        assert_interpretations("07/07/2027", ["2027-07-07"; 2]);
        for text in ["martes 5 2027", "lunes 05/01/2027", "5 de enero", "2027-01-05 8:00"] {
            assert_interpretations(text, ["", ""]);
        }
        for text in ["", "soon", "2027-02-30", "31/12/99", "40/40/2027", "1 2 3 2027", "12027-1-1"]
        {
            assert_interpretations(text, ["", ""]);
        }
    }
}
