//! Reads only the services of a sheet, and not their facilities' own data, so that the staff of
//! existing facilities can import it.

use super::compare::too_many_services;
use super::{SERVICE_COLUMNS, service};
use crate::import::columns::Column;
use crate::import::diagnostic::RowRejection;
use crate::import::row::{Row, read_clues};
use crate::table::{self, LineErrors, TableError, Warnings};
use api::convert::catalogue::service_record;
use api::v1::ServiceRecord;
use i18n::{Texts, t};
use ledger::limits::SERVICES_PER_FACILITY_MAX;
use ledger::model::Clues;
use std::collections::BTreeMap;

/// A facility's services, each with its line.
pub type ServiceRows = Vec<(u64, ServiceRecord)>;

/// Reads the services of each facility. A row without a CLUES belongs to `own`.
///
/// # Errors
/// Returns all invalid lines, or an error if the file is not a service sheet.
pub fn read(
    bytes: &[u8],
    own: Option<Clues>,
    warnings: &mut Warnings,
) -> Result<BTreeMap<Clues, ServiceRows>, TableError> {
    let mut all = BTreeMap::<Clues, ServiceRows>::new();
    let mut errors = LineErrors::default();
    let mut unread = None;
    let table_warnings = table::read::<Column>(bytes, |line, row| {
        let row = match row {
            Ok(row) => row,
            Err(error) => return errors.add(line.number, error.texts()),
        };
        unread.get_or_insert_with(|| unread_headings(&row));
        if !service::is_blank(&row, Column::BedArea) && service::is_blank(&row, Column::WardBeds) {
            return warnings.add_at(line.number, t!("import-ward-without-beds").into());
        }
        let added = match parse_row(&row, own) {
            Ok(Some((clues, record))) => add(all.entry(clues).or_default(), line.number, record),
            Ok(None) => Ok(()),
            Err(rejection) => Err(describe(&row, &rejection)),
        };
        added.unwrap_or_else(|problem| errors.add(line.number, problem));
    })?;
    warnings.prepend(table_warnings);
    if let Some(unread) = unread {
        warnings.add_unread_columns(&unread);
    }
    if all.is_empty() && errors.texts().en.is_empty() {
        errors.add(1, t!("import-no-services").into());
    }
    errors.into_result(all)
}

fn unread_headings(row: &Row<'_>) -> Vec<String> {
    let is_read = |column: &Column| {
        matches!(column, Column::Clues | Column::CluesCurrent | Column::Name)
            || SERVICE_COLUMNS.contains(column)
    };
    let unread = row.headings().filter(|(column, _)| !is_read(column));
    unread.map(|(_, heading)| heading.into_owned()).collect()
}

fn parse_row(
    row: &Row<'_>,
    own: Option<Clues>,
) -> Result<Option<(Clues, ServiceRecord)>, RowRejection> {
    let Some(service) = service::read(row)? else { return Ok(None) };
    let clues = match (own, row.get(Column::Clues), row.get(Column::CluesCurrent)) {
        (Some(own), "", "") => own,
        _ => read_clues(row)?,
    };
    Ok(Some((clues, service_record(&service))))
}

fn describe(row: &Row<'_>, rejection: &RowRejection) -> Texts<String> {
    let detail = rejection.texts();
    match row.headings().find(|(column, _)| Some(*column) == rejection.column) {
        Some((_, column)) => t!("input-column-detail", column, detail),
        None => detail,
    }
}

fn add(rows: &mut ServiceRows, line: u64, record: ServiceRecord) -> Result<(), Texts<String>> {
    if let Some((first, _)) = rows.iter().find(|(_, other)| other.code == record.code) {
        return Err(t!("setup-sheet-service-repeated", code = record.code, line = first));
    }
    if rows.len() == SERVICES_PER_FACILITY_MAX {
        return Err(too_many_services());
    }
    rows.push((line, record));
    Ok(())
}
