//! Parses the optional detail columns of an affiliation feed. An invalid cell is left out with a
//! warning, because a mistyped phone must not stop a person's coverage from being reported.

use super::feed::{Column, Row};
use crate::values::choices;
use api::convert::details::{canonical, field_name, set_text};
use api::v1::{PersonDetails, Sex};
use i18n::{Texts, t};
use identity::{Curp, Day};
use ledger::model::DetailField;

/// Returns the valid personal details in a row, if it has any. Warnings never quote a cell's value.
pub(super) fn parse_details(
    row: &Row<'_>,
    mut warn: impl FnMut(Texts<String>),
) -> Option<PersonDetails> {
    let mut details = PersonDetails::default();
    for field in DetailField::ALL {
        let valid = cell_text(row, field).and_then(|text| {
            set_text(&mut details, field, text);
            canonical(&details, field).ok()
        });
        if valid.is_none() {
            warn(t!("details-feed-cell-ignored", column = field_name(field)));
        }
        set_text(&mut details, field, valid.flatten().unwrap_or_default());
    }
    (details != PersonDetails::default()).then_some(details)
}

/// Returns a field in the form that the API expects, or `None` if it cannot be read.
fn cell_text(row: &Row<'_>, field: DetailField) -> Option<String> {
    let cell = |column| row.get(column).to_owned();
    Some(match field {
        DetailField::FullName => {
            [Column::FullName, Column::FirstSurname, Column::SecondSurname].map(cell).join(" ")
        }
        DetailField::BirthDate => match row.get(Column::BirthDate) {
            "" => String::new(),
            text => birth_date(text, row.get(Column::Curp))?.to_string(),
        },
        DetailField::Sex => match row.get(Column::Sex) {
            "" => String::new(),
            text => sex(text, row.get(Column::Curp))?.as_str_name().to_owned(),
        },
        DetailField::Phone => cell(Column::Phone),
        DetailField::Email => cell(Column::Email),
        DetailField::Language => cell(Column::Language),
        DetailField::HomeFacility => match row.get(Column::HomeFacility) {
            "" => String::new(),
            clues => format!("facilities/{}", clues.to_uppercase()),
        },
        // Spreadsheets drop the leading zero of Mexico City's postcodes.
        DetailField::Postcode => match row.get(Column::Postcode) {
            text if text.len() == 4 => format!("0{text}"),
            text => text.to_owned(),
        },
    })
}

/// Parses a birth date as YYYY-MM-DD or DD/MM/YYYY. If the row has a CURP, the date must match the
/// birth date in the CURP, which also catches a date written month first.
fn birth_date(text: &str, curp: &str) -> Option<Day> {
    let text = text.split([' ', 'T']).next()?;
    let parts: Vec<String> = text.rsplit('/').map(|part| format!("{part:0>2}")).collect();
    let day = Day::parse(&parts.join("-"))?;
    let age = day.age_at(api_columns::tables::now());
    let is_plausible = age.is_some_and(|age| age <= api::AGE_YEARS_MAX);
    let agrees = Curp::parse(curp).ok().is_none_or(|curp| curp.birth_date().0 == day.0);
    (is_plausible && agrees).then_some(day)
}

/// Parses a person's sex. `M` can mean *mujer* (woman) or *masculino* (male), so it is resolved
/// with the sex letter in the person's CURP.
fn sex(text: &str, curp: &str) -> Option<Sex> {
    const CURP_SEX_INDEX: usize = 10;
    match (text.to_uppercase().as_str(), curp.as_bytes().get(CURP_SEX_INDEX)) {
        ("F" | "MUJER", _) | ("M", Some(b'M')) => Some(Sex::Female),
        ("H" | "HOMBRE", _) | ("M", Some(b'H')) => Some(Sex::Male),
        ("M", _) => None,
        _ => Sex::try_from(choices::sex(text).ok()?).ok(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::import::read_feed;
    use crate::table::Warnings;

    #[test]
    fn valid_details_are_read_and_invalid_ones_reported() {
        let text = "curp,coverage,from,nombre,apellido paterno,birth_date,sexo,celular,cp\n\
                    HEGG560427MVZRRL04,active,2026-01-01,Ana,Ejemplo,27/4/1956,M,12345,6700\n\
                    HEGG560427MVZRRL04,active,2026-01-01,,,,,,\n";
        let mut warnings = Warnings::default();
        let lines =
            read_feed(text.as_bytes(), ledger::model::Day(0), &mut warnings).expect("a valid feed");
        let expected = PersonDetails {
            full_name: "Ana Ejemplo".into(),
            birth_date: "1956-04-27".into(),
            sex: Sex::Female.into(),
            postcode: "06700".into(),
            ..Default::default()
        };
        assert_eq!((&lines[0].details, &lines[1].details), (&Some(expected), &None));
        let warning = warnings.to_english_text();
        assert!(warning.contains("line 2") && warning.contains("phone"), "{warning}");
        assert!(!warning.contains("12345"), "{warning}");
    }
}
