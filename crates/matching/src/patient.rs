//! What is known about a patient.

use crate::{Name, Sex};
use identity::Day;

/// A stored patient, or one whom a clerk has just entered.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Patient {
    /// The name.
    pub name: Name,
    /// The date of birth.
    pub birth_date: Option<Day>,
    /// The sex.
    pub sex: Option<Sex>,
    /// The phone, in a canonical form.
    pub phone: Option<String>,
    /// The facility's chart numbers, from [`normalize_chart_number`].
    pub chart_numbers: Vec<String>,
    /// The NSS, as eleven digits.
    pub nss: Option<String>,
    /// Any value that is equal exactly for equal CURPs.
    pub curp: Option<u128>,
}

/// Returns a chart number without its case, separators and leading zeros. Spreadsheets drop those
/// zeros.
#[must_use]
pub fn normalize_chart_number(text: &str) -> String {
    let characters = text.chars().filter(|it| it.is_alphanumeric());
    characters.skip_while(|it| *it == '0').flat_map(char::to_lowercase).collect()
}
