//! The public holidays of the Ley Federal del Trabajo, artículo 74, as amended in the Diario
//! Oficial of 30 September 2024. Election days (fracción IX) are not included, because other laws
//! set their dates: an operator enters them as holidays of each institution.

use crate::local::{LocalDate, Weekday};

/// An official holiday.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Holiday {
    /// The holiday's common name.
    pub name: &'static str,
    law_subsection: &'static str,
}

impl Holiday {
    /// Returns the legal citation for the holiday.
    #[must_use]
    pub fn legal_citation(&self) -> String {
        format!("Ley Federal del Trabajo, art. 74, fr. {}", self.law_subsection)
    }
}

/// Returns the official holiday on a date, if any.
#[must_use]
pub fn official_holiday_on(date: LocalDate) -> Option<Holiday> {
    let monday = date.weekday() == Weekday::Monday;
    let (law_subsection, name) = match date.year_month_day() {
        (_, 1, 1) => ("I", "Año Nuevo"),
        (_, 2, 1..=7) if monday => ("II", "Día de la Constitución"),
        (_, 3, 15..=21) if monday => ("III", "Natalicio de Benito Juárez"),
        (_, 5, 1) => ("IV", "Día del Trabajo"),
        (_, 9, 16) => ("V", "Día de la Independencia"),
        (_, 11, 15..=21) if monday => ("VI", "Día de la Revolución"),
        (year @ 2024.., 10, 1) if (year - 2024) % 6 == 0 => {
            ("VII", "Transmisión del Poder Ejecutivo Federal")
        }
        (_, 12, 25) => ("VIII", "Navidad"),
        _ => return None,
    };
    Some(Holiday { name, law_subsection })
}
