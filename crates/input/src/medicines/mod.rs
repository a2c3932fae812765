//! Parses the catalogue of medicines and a pharmacy's stock from tables.

mod expiry;
mod stock;

#[cfg(test)]
mod tests;

pub use stock::read_stock;

use crate::normalize::normalize;
use crate::table::error::column_error;
use crate::table::{self, LineErrors, RowError, TableError, Warnings};
use crate::values::error::{ValueError, invalid};
use api::v1::Medicine;
use i18n::{Message, Texts, t};
use ledger::limits::{MEDICINE_NAME_BYTES_MAX, MEDICINES_MAX};
use ledger::model::Clave;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

const CLAVE_HEADINGS: &[&str] =
    &["clave", "clave cnis", "clave insumo", "clave medicamento", "key"];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum CatalogueColumn {
    Clave,
    Name,
    Description,
    Form,
    Strength,
    Unit,
    Group,
}

impl table::Column for CatalogueColumn {
    const HEADINGS: &'static [(Self, &'static [&'static str])] = &[
        (Self::Clave, CLAVE_HEADINGS),
        (Self::Description, &["description", "descripcion", "presentacion"]),
        (
            Self::Name,
            &[
                "name",
                "nombre generico",
                "nombre",
                "insumo",
                "medicamento",
                "generic_display",
                "generic",
            ],
        ),
        (Self::Form, &["form", "forma farmaceutica"]),
        (Self::Strength, &["strength", "concentracion", "strength_value"]),
        (Self::Unit, &["strength_unit"]),
        (Self::Group, &["group", "fraccion", "grupo articulo 226", "grupo control", "grupo"]),
    ];
    const RANKED: &'static [Self] = &[Self::Description, Self::Name, Self::Strength, Self::Group];
    const ASSUMPTIONS: &'static [(&'static str, Message)] =
        &[("grupo", t!("import-meaning-group"))];
    const REQUIRED: &'static [&'static [Self]] =
        &[&[Self::Clave], &[Self::Description, Self::Name]];
    const HEADING_STOP_WORDS: &'static [&'static str] = &["DE", "DEL"];

    fn output_columns() -> Vec<&'static str> {
        vec!["controlled"]
    }
}

/// Parses a catalogue key, also if a spreadsheet has dropped its leading zero.
///
/// # Errors
/// Fails if it does not have twelve digits.
pub fn parse_clave(text: &str) -> Result<Clave, ValueError> {
    let clave = Clave::parse(text.trim()).or_else(|| Clave::parse(&format!("0{}", text.trim())));
    clave.ok_or_else(|| invalid(t!("care-field-clave")))
}

/// Parses a group of article 226, in Arabic or Roman numerals. An empty cell is 0.
fn parse_group(text: &str) -> Result<u32, ValueError> {
    let text = normalize(text);
    let text = text.trim_start_matches("GRUPO ").trim_start_matches("FRACCION ");
    let roman = (0..).zip(["", "I", "II", "III", "IV", "V", "VI"]).find(|(_, it)| *it == text);
    let group = roman.map(|(group, _)| group).or_else(|| text.parse().ok());
    let max = u32::from(ledger::model::Medicine::GROUP_MAX);
    group.filter(|group| *group <= max).ok_or_else(|| invalid(t!("care-input-group")))
}

/// Parses a row's group. A column that is only headed "Grupo" may hold the catalogue's therapeutic
/// groups instead, so it must use the law's Roman numerals.
fn row_group(row: &table::Row<'_, CatalogueColumn>) -> Result<u32, ValueError> {
    let text = row.get(CatalogueColumn::Group);
    let group = parse_group(text);
    let is_roman = group.is_ok() && !text.contains(|letter: char| letter.is_ascii_digit());
    if !is_roman && row.headings().any(|(_, heading)| normalize(&heading) == "GRUPO") {
        return Err(invalid(t!("care-input-group-ambiguous")));
    }
    group
}

/// Reads a table, and combines the rows that have the same key with `merge`. `parse` returns `None`
/// for a row to skip.
fn read_by_clave<C: table::Column, T>(
    bytes: &[u8],
    warnings: &mut Warnings,
    key: C,
    mut parse: impl FnMut(&table::Row<'_, C>) -> Result<Option<T>, Texts<String>>,
    merge: impl Fn(&mut T, T),
) -> Result<BTreeMap<Clave, T>, TableError> {
    let mut all = BTreeMap::new();
    let mut errors = LineErrors::default();
    let mut is_empty = true;
    warnings.prepend(table::read(bytes, |line, row| {
        is_empty = false;
        let added = row.map_err(|broken: RowError| broken.texts()).and_then(|row| {
            let Some(value) = parse(&row)? else { return Ok(()) };
            let clave = row.parse(key, parse_clave)?;
            let is_full = all.len() == MEDICINES_MAX;
            match all.entry(clave) {
                Entry::Occupied(mut earlier) => merge(earlier.get_mut(), value),
                Entry::Vacant(_) if is_full => {
                    return Err(t!("care-input-too-many", max = MEDICINES_MAX));
                }
                Entry::Vacant(entry) => _ = entry.insert(value),
            }
            Ok(())
        });
        added.unwrap_or_else(|problem| errors.add(line.number, problem));
    })?);
    if is_empty { Err(TableError::Empty) } else { errors.into_result(all) }
}

/// Parses a catalogue. A long description is shortened. A key that is listed under several names
/// gets the first name and the strictest group.
///
/// # Errors
/// Returns all invalid lines, or an error if the file is not such a table.
pub fn read_catalogue(bytes: &[u8], warnings: &mut Warnings) -> Result<Vec<Medicine>, TableError> {
    use CatalogueColumn::{Description, Form, Group, Name, Strength, Unit};
    let parse = |row: &table::Row<'_, CatalogueColumn>| {
        let words = [Name, Description, Form, Strength, Unit]
            .into_iter()
            .flat_map(|it| row.get(it).split_whitespace());
        let mut text = words.collect::<Vec<_>>().join(" ");
        text.truncate(text.floor_char_boundary(MEDICINE_NAME_BYTES_MAX));
        if text.is_empty() || text.contains(char::is_control) {
            return Err(column_error(Description, t!("care-input-description")));
        }
        Ok(Some((text, row_group(row).map_err(|error| column_error(Group, &error))?)))
    };
    let merge = |(_, group): &mut (String, u32), (_, other)| {
        *group = [*group, other].into_iter().filter(|it| *it > 0).min().unwrap_or(0);
    };
    let all = read_by_clave(bytes, warnings, CatalogueColumn::Clave, parse, merge)?.into_iter();
    let medicine = |(clave, (description, group)): (Clave, _)| Medicine {
        clave: clave.to_string(),
        description,
        group,
        controlled: false,
    };
    Ok(all.map(medicine).collect())
}
