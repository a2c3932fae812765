//! Reads a row's patient. A mistyped phone, date of birth, chart number or NSS is left out with a
//! remark, because the patient will come anyway. No message quotes a cell.

use super::columns::{Column, Row};
use crate::normalize::normalize;
use crate::values::date::{DateOrder, birth_interpretations};
use crate::values::parse_curp;
use api::AGE_YEARS_MAX;
use api::convert::details::{canonical, normalize_phone, parse_chart_numbers};
use api::v1::PersonDetails;
use i18n::{Texts, t};
use identity::{Curp, Day, Nss};
use ledger::model::DetailField;

/// What clerks write in place of a name in an unused slot.
const FREE_SLOT_WORDS: [&str; 11] = [
    "",
    "LIBRE",
    "DISPONIBLE",
    "BLOQUEADO",
    "CANCELADA",
    "CANCELADO",
    "COMIDA",
    "DESCANSO",
    "JUNTA",
    "VACACIONES",
    "FREE",
];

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

/// Whether a row is an unused slot or a subheading.
pub(super) fn is_absent(row: &Row<'_>, name: &str) -> bool {
    let others = [Column::Curp, Column::BirthDate, Column::Phone, Column::Reason];
    name.is_ascii()
        && FREE_SLOT_WORDS.contains(&normalize(name).as_str())
        && others.iter().all(|column| row.get(*column).is_empty())
}

/// Whether a cell that needs digits has a filler such as `no tiene`, `S/N` or `0`.
fn is_filler(text: &str) -> bool {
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

pub(super) fn details(
    row: &Row<'_>,
    curp: &str,
    order: DateOrder,
    today: Day,
    remarks: &mut Vec<Texts<String>>,
) -> Result<PersonDetails, Texts<String>> {
    let mut details = PersonDetails { full_name: full_name(row), ..Default::default() };
    let name = canonical(&details, DetailField::FullName);
    if name.map_err(|error| row.error(Column::Name, error.problem.texts()))?.is_none() {
        return Err(t!("import-visit-name-missing").into());
    }

    if !details.full_name.contains(' ') {
        remarks.push(t!("import-visit-one-word").into());
    }

    let text = row.get(Column::BirthDate);
    match birth_date(text, curp, order, today) {
        Some(date) => details.birth_date = date.to_string(),
        None if is_filler(text) || !curp.is_empty() => {}
        None => remarks.push(t!("import-visit-birth-date-dropped").into()),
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

/// Returns the reading that agrees with the CURP, or else the one in the sheet's order. A year of
/// two digits is the latest that has passed.
fn birth_date(text: &str, curp: &str, order: DateOrder, today: Day) -> Option<Day> {
    let (start, year) = text.split_at(text.trim_end_matches(|it: char| it.is_ascii_digit()).len());
    let centuries = ["20", "19"].map(|century| format!("{start}{century}{year}"));
    let mut spellings = vec![text];
    if year.len() == 2 {
        spellings.extend(centuries.iter().map(String::as_str));
    }

    let mut dates = Vec::new();
    for mut readings in spellings.into_iter().map(birth_interpretations) {
        if order.is_month_first() {
            readings.reverse();
        }
        dates.extend(readings.into_iter().flatten());
    }
    dates.retain(|date| *date <= today && date.plus(AGE_YEARS_MAX * 365) >= Some(today));

    let encoded = Curp::parse(curp).ok().map(|curp| curp.birth_date());
    dates.iter().find(|date| Some(**date) == encoded).or(dates.first()).copied()
}

/// Returns the first valid number of a cell, which may have several, or words such as `cel`.
fn phone(text: &str) -> Option<String> {
    let is_separator = |letter: char| letter.is_alphabetic() || "/,;:".contains(letter);
    text.split(is_separator).map(str::trim).find_map(|number| {
        let national = FORMER_PHONE_PREFIXES.iter().find_map(|prefix| number.strip_prefix(prefix));
        normalize_phone(national.unwrap_or(number))
    })
}
