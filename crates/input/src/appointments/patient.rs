//! Reads a row's patient. A mistyped phone, date of birth, chart number or NSS is left out with a
//! remark, because the patient will come anyway. No message quotes a cell.

use super::columns::{Column, Row};
use super::entries::Entry;
use crate::values::date::{DateOrder, birth_interpretations};
use crate::values::date_column::DateColumn;
use crate::values::parse_curp;
use api::AGE_YEARS_MAX;
use api::convert::details::{canonical, normalize_phone, parse_chart_numbers};
use api::v1::PersonDetails;
use calendar::LocalDate;
use i18n::{Texts, t};
use identity::{Curp, Day, Nss};
use ledger::model::DetailField;

/// The starts of the generic CURPs, which other systems give to everyone who has none.
const GENERIC_CURP_PREFIXES: [&str; 3] = ["XXXX", "XEXX010101", "XAXX010101"];

/// The dialling prefixes that Mexico used until 2019.
const FORMER_PHONE_PREFIXES: [&str; 3] = ["044", "045", "01"];

pub(super) fn full_name(row: &Row<'_>) -> String {
    let columns = match row.get(Column::FullName) {
        "" => &[Column::Name, Column::FirstSurname, Column::SecondSurname][..],
        _ => &[Column::FullName][..],
    };
    let words = columns.iter().flat_map(|column| row.get(*column).split_whitespace());
    words.collect::<Vec<_>>().join(" ")
}

/// Whether a row describes a patient, apart from their name.
pub(super) fn has_details(row: &Row<'_>) -> bool {
    let others = [Column::Curp, Column::BirthDate, Column::Phone, Column::Reason];
    others.iter().any(|column| !row.get(*column).is_empty())
}

/// Whether a cell that needs digits has a filler such as `no tiene`, `S/N` or `0`.
pub(super) fn is_filler(text: &str) -> bool {
    !text.contains(|letter| matches!(letter, '1'..='9'))
}

/// Returns the CURP; empty if the row has none.
pub(super) fn curp(row: &Row<'_>) -> Result<String, Texts<String>> {
    let text = row.get(Column::Curp).to_uppercase();
    if is_filler(&text) || GENERIC_CURP_PREFIXES.iter().any(|prefix| text.starts_with(prefix)) {
        return Ok(String::new());
    }
    parse_curp(&text).map_err(|error| t!("import-visit-invalid-curp", problem = error.texts()))
}

/// What all of a file's dates of birth show about each one.
pub(super) struct BirthDates {
    order: DateOrder,
    /// Whether the spreadsheet seems to have swapped the days and months of its date cells.
    is_swapped: bool,
    today: Day,
}

impl BirthDates {
    /// `visits` is the order of the appointments' dates, which applies if this column shows none.
    pub fn survey(entries: &[Entry<'_>], visits: DateOrder, today: Day) -> Self {
        let mut order = DateOrder::default();
        let mut column = DateColumn::default();
        for Entry { row, .. } in entries {
            let text = row.get(Column::BirthDate);
            let readings = birth_readings(text).map(|dates| dates.first().copied());
            order.learn_validity(readings.map(|date| date.is_some()));
            column.learn_readings(
                readings.map(|it| postpone(it?)),
                row.format(Column::BirthDate).is_date,
            );
        }

        let order = if order.is_unknown() { visits } else { order };
        Self { order, is_swapped: column.swapped_example().is_some(), today }
    }

    /// Returns the reading that agrees with the CURP, or else the one in the column's order. A year
    /// of two digits is the latest that has passed.
    fn read(&self, row: &Row<'_>, curp: &str, remarks: &mut Vec<Texts<String>>) -> Option<Day> {
        let text = row.get(Column::BirthDate);
        let is_possible =
            |date: &Day| date.age_on(self.today).is_some_and(|age| age <= AGE_YEARS_MAX);
        let readings = birth_readings(text);

        let encoded = Curp::parse(curp).ok().map(|curp| curp.birth_date());
        if readings.iter().flatten().any(|date| Some(*date) == encoded) {
            return encoded;
        }

        let is_doubtful = self.is_swapped && row.format(Column::BirthDate).is_date;
        let date = match readings.map(|dates| dates.into_iter().find(is_possible)) {
            _ if is_doubtful => None,
            [Some(day_first), Some(month_first)] if day_first != month_first => {
                if self.order.is_month_first() {
                    return Some(month_first);
                }
                if !self.order.is_day_first() {
                    remarks.push(t!("import-visit-birth-date-day-first").into());
                }
                Some(day_first)
            }
            [one, other] => one.or(other),
        };

        if date.is_none() && !is_filler(text) && curp.is_empty() {
            let problem = if is_doubtful {
                t!("import-visit-birth-date-swapped")
            } else {
                t!("import-visit-birth-date-dropped")
            };
            remarks.push(problem.into());
        }
        date
    }
}

/// Moves a date of birth by 400 years, after which the calendar repeats, because a [`LocalDate`]
/// cannot precede 1970.
fn postpone(date: Day) -> Option<LocalDate> {
    let (year, month, day) = date.year_month_day();
    LocalDate::new(year + 400, month.into(), day.into()).ok()
}

/// Returns the day-first and month-first readings of a date of birth, each in every century.
fn birth_readings(text: &str) -> [Vec<Day>; 2] {
    let (start, year) = text.split_at(text.trim_end_matches(|it: char| it.is_ascii_digit()).len());
    let mut readings = vec![birth_interpretations(text)];
    if year.len() == 2 {
        let spellings = ["20", "19"].map(|century| format!("{start}{century}{year}"));
        readings.extend(spellings.iter().map(|text| birth_interpretations(text)));
    }
    [0, 1].map(|order| readings.iter().filter_map(|it| it[order]).collect())
}

pub(super) fn details(
    row: &Row<'_>,
    name: &str,
    curp: &str,
    births: &BirthDates,
    remarks: &mut Vec<Texts<String>>,
) -> Result<PersonDetails, Texts<String>> {
    let mut details = PersonDetails { full_name: name.to_owned(), ..Default::default() };
    let name = canonical(&details, DetailField::FullName);
    if name.map_err(|error| row.error(Column::Name, error.problem.texts()))?.is_none() {
        return Err(t!("import-visit-name-missing").into());
    }

    if let Some(date) = births.read(row, curp, remarks) {
        details.birth_date = date.to_string();
    }

    let text = row.get(Column::Phone);
    match phone(text) {
        Some(phone) => details.phone = phone,
        None if is_filler(text) => {}
        None => remarks.push(t!("import-visit-phone-dropped").into()),
    }

    let text = row.get(Column::ChartNumber);
    match parse_chart_numbers(&[text.to_owned()]) {
        Ok(numbers) => details.chart_numbers = numbers,
        Err(_) if is_filler(text) => {}
        Err(_) => remarks.push(t!("import-visit-chart-number-dropped").into()),
    }

    let text = row.get(Column::Nss);
    match nss(text) {
        Some(nss) => details.nss = nss,
        None if is_filler(text) => {}
        None => remarks.push(t!("import-visit-nss-dropped").into()),
    }
    Ok(details)
}

/// Returns a valid NSS as eleven digits. A spreadsheet drops its leading zero.
fn nss(text: &str) -> Option<String> {
    let digits = text.replace([' ', '-'], "");
    let digits = if digits.len() == 10 { format!("0{digits}") } else { digits };
    Nss::parse(&digits).is_ok().then_some(digits)
}

/// Returns the first valid number of a cell, which may have several, or words such as `cel`.
fn phone(text: &str) -> Option<String> {
    let is_separator = |letter: char| letter.is_alphabetic() || "/,;:".contains(letter);
    text.split(is_separator).map(str::trim).find_map(|number| {
        let national = FORMER_PHONE_PREFIXES.iter().find_map(|prefix| number.strip_prefix(prefix));
        normalize_phone(national.unwrap_or(number))
    })
}
