//! Parses the service in one row of a service sheet.

use super::SERVICE_COLUMNS;
use crate::catalogue::{clinic_record, ward_record};
use crate::import::columns::Column;
use crate::import::diagnostic::{Problem, RowRejection};
use crate::import::row::Row;
use crate::normalize::normalize;
use crate::service::code_from_name;
use crate::shifts::parse_bool;
use crate::values::{self, ValueError, invalid, units};
use api::convert::catalogue::read_service;
use api::v1::{BedType, ServiceRecord};
use api_columns::Cell;
use api_columns::tables::{self, labels};
use i18n::{Texts, t};
use ledger::limits::{BEDS_PER_SERVICE_MAX, SERVICE_CODE_BYTES_MAX};
use ledger::operations::PutService;

/// Returns the row's service, or `None` if the row only describes a facility.
pub(super) fn read(row: &Row<'_>) -> Result<Option<PutService>, RowRejection> {
    if let Some((column, error)) = row.ignored_formula_error() {
        return Err(RowRejection::in_column(column, Problem::MalformedLine(error)));
    }
    let mut record = match (is_blank(row, Column::BedArea), is_blank(row, Column::Specialty)) {
        (false, true) => read_ward(row)?,
        (true, false) => read_clinic(row)?,
        (false, false) => return Err(reject(Column::Specialty, t!("setup-sheet-kind-both"))),
        _ if SERVICE_COLUMNS.iter().all(|column| is_blank(row, *column)) => return Ok(None),
        _ => return Err(reject(Column::BedArea, t!("setup-sheet-kind-missing"))),
    };
    let bad_name =
        || reject(Column::Service, t!("setup-sheet-name", most = SERVICE_CODE_BYTES_MAX));
    if !is_blank(row, Column::Service) {
        record.code = code_from_name(row.get(Column::Service)).ok_or_else(bad_name)?.to_string();
    }
    read_service(&record).map(Some).map_err(|_| bad_name())
}

/// Parses a ward. Its default code describes its beds: `bed-intensive-adult-ventilator`.
fn read_ward(row: &Row<'_>) -> Result<ServiceRecord, RowRejection> {
    if parse(row, Column::Teleconsultation, parse_flag)? {
        return Err(reject(Column::Teleconsultation, t!("setup-sheet-only-for-clinics")));
    }
    let bed = BedType {
        area: parse(row, Column::BedArea, values::parse_bed_area)?,
        age_group: parse(row, Column::AgeGroup, parse_age_group)?,
        isolation: parse(row, Column::Isolation, parse_flag)?,
        ventilator: parse(row, Column::Ventilator, parse_flag)?,
        ..BedType::default()
    };
    // Reject a bed count in a merged cell: it may be the total of several wards, and each of them
    // would get the whole total.
    if row.is_merged(Column::WardBeds) {
        return Err(reject(Column::WardBeds, t!("setup-sheet-beds-merged")));
    }
    let beds = units::parse_count(row.get(Column::WardBeds))
        .filter(|beds| (1..=BEDS_PER_SERVICE_MAX).contains(beds))
        .ok_or_else(|| {
            reject(Column::WardBeds, t!("setup-sheet-beds", most = BEDS_PER_SERVICE_MAX))
        })?;
    let words: Vec<String> = [labels::area(bed.area)]
        .into_iter()
        .chain(tables::attributes(&bed))
        .map(|label| label_code(&label))
        .collect();
    Ok(ward_record(&format!("bed-{}", words.join("-")), bed, beds))
}

/// Parses a service with appointments. Its default code is its specialty: `cardiology`, or
/// `tele-cardiology`.
fn read_clinic(row: &Row<'_>) -> Result<ServiceRecord, RowRejection> {
    let ward_cells = [
        (Column::WardBeds, !is_blank(row, Column::WardBeds) && row.get(Column::WardBeds) != "0"),
        (Column::AgeGroup, parse(row, Column::AgeGroup, parse_age_group)? != 0),
        (Column::Isolation, parse(row, Column::Isolation, parse_flag)?),
        (Column::Ventilator, parse(row, Column::Ventilator, parse_flag)?),
    ];
    if let Some((column, _)) = ward_cells.into_iter().find(|(_, is_set)| *is_set) {
        return Err(reject(column, t!("setup-sheet-only-for-wards")));
    }
    let specialty = parse(row, Column::Specialty, values::specialty)?;
    let is_remote = parse(row, Column::Teleconsultation, parse_flag)?;
    let prefix = if is_remote { "tele-" } else { "" };
    let code = format!("{prefix}{}", label_code(&labels::specialty(specialty)));
    Ok(clinic_record(&code, specialty, is_remote))
}

pub(super) fn is_blank(row: &Row<'_>, column: Column) -> bool {
    let text = row.get(column);
    ["", "-", "–", "—"].contains(&text) || normalize(text) == "NO APLICA"
}

fn parse<T>(
    row: &Row<'_>,
    column: Column,
    parser: fn(&str) -> Result<T, ValueError>,
) -> Result<T, RowRejection> {
    let text = if is_blank(row, column) { "" } else { row.get(column) };
    parser(text).map_err(|error| reject(column, error.texts()))
}

fn reject(column: Column, texts: impl Into<Texts<String>>) -> RowRejection {
    RowRejection::in_column(column, Problem::InvalidValue(texts.into()))
}

/// Parses yes or no. An empty cell means no.
fn parse_flag(text: &str) -> Result<bool, ValueError> {
    parse_bool(text).map_err(|_| invalid(t!("setup-sheet-flag")))
}

/// Parses an age group. It is 0 for a ward that admits all ages.
fn parse_age_group(text: &str) -> Result<i32, ValueError> {
    let all_ages = ["todas", "todos", "ambos", "all", "any", "both"];
    if text.is_empty() || all_ages.contains(&text.to_lowercase().as_str()) {
        return Ok(0);
    }
    values::age_group(text)
}

fn label_code(label: &Cell) -> String {
    match label {
        Cell::Label { code, .. } => code.replace('_', "-"),
        _ => String::new(),
    }
}
