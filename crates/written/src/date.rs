//! Days as people write them.

use crate::values::{ValueError, wrong};
use calendar::LocalDate;
use std::borrow::Cow;
use terminal::language::Texts;

/// What is said of a text that is no day.
pub const NO_DAY: ValueError =
    wrong("un día del calendario se escribe 2026-11-22", "a calendar day is written 2026-11-22");

/// What is said of a text that may be either of two days.
#[must_use]
pub fn either([day_first, month_first]: [LocalDate; 2]) -> ValueError {
    let said =
        |or: &str, write: &str| Cow::Owned(format!("{day_first} {or} {month_first}: {write}"));
    ValueError(Texts {
        es: said("o", "puede ser cualquiera de los dos; escríbelo así"),
        en: said("or", "it may be either; write it like this"),
    })
}

/// How a table writes its days: whether some can only be read with the day first, and some only
/// with the month first.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Order([bool; 2]);

impl Order {
    /// Takes in the [`readings`] of one more day.
    pub fn learn(&mut self, [day_first, month_first]: [Option<LocalDate>; 2]) {
        self.0[0] |= month_first.is_none() && day_first.is_some();
        self.0[1] |= day_first.is_none() && month_first.is_some();
    }

    /// Which of two readings is like the others.
    pub fn settle(self, days: [LocalDate; 2]) -> Result<LocalDate, ValueError> {
        match self.0 {
            [true, false] => Ok(days[0]),
            [false, true] => Ok(days[1]),
            _ => Err(either(days)),
        }
    }

    /// The day of a text.
    pub fn day(self, text: &str) -> Result<LocalDate, ValueError> {
        match readings(text) {
            [Some(day), Some(other)] if day != other => self.settle([day, other]),
            [day, other] => day.or(other).ok_or(NO_DAY),
        }
    }
}

/// A day as it is said from today on; none where it is said otherwise.
#[must_use]
pub fn said_from(text: &str, today: LocalDate) -> Option<LocalDate> {
    let said = crate::plain::plain(text);
    let ahead = match said.as_str() {
        "HOY" | "TODAY" => 0,
        "MANANA" | "TOMORROW" => 1,
        "PASADO MANANA" => 2,
        _ => {
            let wanted = u16::try_from(crate::hours::weekday(text).ok()?).ok()?;
            // Monday is the first day of both.
            (wanted + 6 - today.weekday() as u16) % 7
        }
    };
    today.plus_days(ahead)
}

/// The months by how they begin, in Spanish and English.
const MONTHS: [&[&str]; 12] = [
    &["ENE", "JAN"],
    &["FEB"],
    &["MAR"],
    &["ABR", "APR"],
    &["MAY"],
    &["JUN"],
    &["JUL"],
    &["AGO", "AUG"],
    &["SEP", "SET"],
    &["OCT"],
    &["NOV"],
    &["DIC", "DEC"],
];

/// The two readings of a day: with the day first, as Mexico writes it, and with the month first.
/// Both are the same where the text leaves no doubt: `2027-01-05`, `2027/1/5`, `05-ene-2027`,
/// `5 de enero de 2027`. `05/01/2027` has two, `31/01/2027` only the first, and what is no day
/// neither.
#[must_use]
pub fn readings(text: &str) -> [Option<LocalDate>; 2] {
    let parts = text.split(['/', '-', '.', ' ', ',']).filter(|part| !part.is_empty());
    let parts: Vec<&str> = parts.filter(|part| !["de", "del", "of"].contains(part)).collect();
    let day = |[year, month, day]: [&str; 3]| {
        let number = |part: &str| part.parse::<u16>().ok().map(u32::from);
        let is_year = year.len() == 4;
        let year = number(year).filter(|_| is_year)?;
        LocalDate::new(i32::try_from(year).ok()?, month_of(month)?, number(day)?).ok()
    };
    let Ok([first, second, third]) = <[&str; 3]>::try_from(parts) else { return [None; 2] };
    if first.len() == 4 {
        return [day([first, second, third]); 2];
    }
    let both = [day([third, second, first]), day([third, first, second])];
    match [first, second].iter().any(|part| part.parse::<u16>().is_err()) {
        // A month in letters leaves no doubt.
        true => [both[0].or(both[1]); 2],
        false => both,
    }
}

fn month_of(text: &str) -> Option<u32> {
    if let Ok(number) = text.parse::<u8>() {
        return Some(number.into());
    }
    let name = crate::plain::plain(text);
    let month = MONTHS.iter().position(|names| names.iter().any(|start| name.starts_with(start)));
    u32::try_from(month? + 1).ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_day_is_said_from_today_on() {
        // A Tuesday.
        let today = LocalDate::parse("2027-01-05").expect("a day");
        let said = |text| said_from(text, today).map_or(String::new(), |day| day.to_string());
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
            assert_eq!(said(text), expected, "{text}");
        }
    }

    #[test]
    fn a_day_has_the_readings_that_people_may_mean() {
        #[track_caller]
        fn check(text: &str, expected: [&str; 2]) {
            let found = readings(text).map(|day| day.map_or(String::new(), |day| day.to_string()));
            assert_eq!(found, expected, "{text}");
        }
        for text in [
            "2027-01-05",
            "2027/1/5",
            "5 de enero de 2027",
            "05-ene-2027",
            "5 Jan 2027",
            "January 5, 2027",
        ] {
            check(text, ["2027-01-05"; 2]);
        }
        check("05/01/2027", ["2027-01-05", "2027-05-01"]);
        check("5.1.2027", ["2027-01-05", "2027-05-01"]);
        check("31/01/2027", ["2027-01-31", ""]);
        check("1/31/2027", ["", "2027-01-31"]);
        check("07/07/2027", ["2027-07-07"; 2]);
        for text in ["", "soon", "2027-02-30", "05/01/27", "40/40/2027", "1 2 3 2027", "12027-1-1"]
        {
            check(text, ["", ""]);
        }
    }
}
