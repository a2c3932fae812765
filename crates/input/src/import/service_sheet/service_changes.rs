//! Reads the services of a sheet, and compares them with those of existing facilities. The
//! facilities' own data is not read, so their staff can import the result.

use super::{SERVICE_COLUMNS, service};
use crate::import::columns::Column;
use crate::import::diagnostic::RowRejection;
use crate::import::row::{Row, read_clues};
use crate::table::{self, LineErrors, TableError, Warnings};
use api::convert::catalogue::service_record;
use api::names::last_segment;
use api::v1::service_kind::Kind;
use api::v1::{
    BedType, Capacity, Facility, RegistrationStatus, ServiceKind, ServiceRecord, ServiceStatus,
};
use i18n::{Texts, t};
use ledger::limits::SERVICES_PER_FACILITY_MAX;
use ledger::model::Clues;
use std::collections::BTreeMap;

/// A facility's services, each with its line.
pub type ServiceRows = Vec<(u64, ServiceRecord)>;

/// How a row differs from the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Difference {
    /// The facility has no service with this code.
    New,
    /// The ward has this other number of confirmed beds.
    Beds(u32),
    /// No operator has confirmed the ward's beds.
    Unconfirmed,
}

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
    warnings.add_unread_columns(&unread.unwrap_or_default());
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

fn too_many_services() -> Texts<String> {
    t!("setup-sheet-too-many-services", most = SERVICES_PER_FACILITY_MAX)
}

/// Returns the rows that differ from the facility's services, and adds an error for each conflict.
pub fn compare(
    rows: ServiceRows,
    facility: &Facility,
    wards: &[Capacity],
    errors: &mut LineErrors,
) -> Vec<(ServiceRecord, Difference)> {
    let mut changes = Vec::new();
    let mut total = facility.services.len();
    for (line, record) in rows {
        let code = record.code.as_str();
        match facility.services.iter().find(|it| last_segment(&it.name) == code) {
            None if total >= SERVICES_PER_FACILITY_MAX => errors.add(line, too_many_services()),
            None => {
                total += 1;
                changes.push((record, Difference::New));
            }
            Some(stored) if stored.status() != ServiceStatus::Open => {
                errors.add(line, t!("import-row-service-closed", code));
            }
            Some(stored) if stated_kind(stored.kind) != stated_kind(record.kind) => {
                errors.add(line, t!("setup-sheet-kind-fixed", code));
            }
            Some(stored) => {
                let ward = wards
                    .iter()
                    .find(|ward| ward.name == stored.name)
                    .filter(|ward| ward.registration() == RegistrationStatus::Confirmed);
                let confirmed = ward.map(|ward| ward.registered);
                if record.beds.is_some() && record.beds != confirmed {
                    let difference = confirmed.map_or(Difference::Unconfirmed, Difference::Beds);
                    changes.push((record, difference));
                }
            }
        }
    }
    changes
}

/// Returns the code of each new row that may be an existing service under another name, with that
/// service's code. Such a service is open, has the same kind, and has no row of its own.
#[must_use]
pub fn possible_duplicates(
    rows: &[(u64, ServiceRecord)],
    facility: &Facility,
) -> Vec<(String, String)> {
    let mut pairs = Vec::new();
    for (_, record) in rows {
        if facility.services.iter().any(|it| last_segment(&it.name) == record.code) {
            continue;
        }
        let similar = facility.services.iter().find(|it| {
            it.status() == ServiceStatus::Open
                && stated_kind(it.kind) == stated_kind(record.kind)
                && rows.iter().all(|(_, row)| row.code != last_segment(&it.name))
        });
        if let Some(stored) = similar {
            pairs.push((record.code.clone(), last_segment(&stored.name).to_owned()));
        }
    }
    pairs
}

/// Returns a kind without `censable`, for which the sheet has no column.
fn stated_kind(kind: Option<ServiceKind>) -> Option<Kind> {
    Some(match kind?.kind? {
        Kind::Bed(bed) => Kind::Bed(BedType { censable: false, ..bed }),
        other => other,
    })
}
