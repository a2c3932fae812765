//! The service sheet: a table with one row for each ward or appointment service of a facility.
//!
//! [`compare()`] decides what a row means, for the CLI and the web UI alike. For an operator's
//! import, [`Reader`] groups the rows by facility and [`Catalogue::plan_services`] reports the
//! verdicts. [`service_rows`] reads only the services, and [`template`] writes a sheet to fill in.

mod compare;
mod plan;
mod service;
pub mod service_rows;
pub mod template;

#[cfg(test)]
mod tests;

pub use compare::{ConfirmedBeds, Verdict, compare};

use super::catalogue::{Catalogue, Diagnostic, DiagnosticKind};
use super::columns::Column;
use super::diagnostic::{Problem, RowRejection, SkipReason};
use super::row::{self, ParsedRow, Row};
use crate::normalize::normalize;
use api::Order as _;
use i18n::t;
use ledger::limits::SERVICES_PER_FACILITY_MAX;
use ledger::model::{Clues, Moment, ServiceCode};
use ledger::operations::PutService;
use std::collections::BTreeMap;

/// The CLUES of the template's sample rows, which are never imported. No state has these letters.
const SAMPLE_CLUES: &str = "XXSSA000000";

/// The columns that describe a service. All others describe its facility.
const SERVICE_COLUMNS: [Column; 8] = [
    Column::Service,
    Column::BedArea,
    Column::WardBeds,
    Column::AgeGroup,
    Column::Isolation,
    Column::Ventilator,
    Column::Specialty,
    Column::Teleconsultation,
];

/// Returns whether a table is a service sheet. A specialty alone does not make it one, because
/// lists of hospitals use that heading for the kind of hospital.
pub(super) fn is_service_sheet(row: &Row<'_>) -> bool {
    row.has(Column::BedArea) || (row.has(Column::Service) && row.has(Column::Specialty))
}

/// Returns the headings that only a service sheet uses.
pub(super) fn service_headings(row: &Row<'_>) -> Vec<String> {
    let headings = row.headings().filter(|(column, _)| SERVICE_COLUMNS.contains(column));
    headings.map(|(_, heading)| heading.into_owned()).collect()
}

/// The line numbers and original cells of a service sheet (a table with one row per service), kept
/// for comparing the sheet with the cluster.
#[derive(Clone, Debug, Default)]
pub struct ServiceSheet {
    headings: BTreeMap<Column, String>,
    /// The line of each service.
    service_lines: BTreeMap<(Clues, ServiceCode), u64>,
    /// The filled-in cells that describe each facility.
    details: BTreeMap<Clues, FacilityCells>,
}

/// A row's filled-in cells that describe its facility, by column.
type FacilityCells = BTreeMap<Column, String>;

impl ServiceSheet {
    pub(super) fn heading(&self, column: Column) -> Option<&str> {
        self.headings.get(&column).map(String::as_str)
    }
}

/// One row of a service sheet.
struct SheetRow {
    line: u64,
    details: FacilityCells,
    /// The facility, if this is the first row that gives its name.
    facility: Option<ParsedRow>,
    service: Option<PutService>,
}

/// Collects the rows of a service sheet, in any order.
pub(super) struct Reader {
    sheet: ServiceSheet,
    rows: BTreeMap<Clues, Vec<SheetRow>>,
    diagnostics: Vec<Diagnostic>,
}

impl Reader {
    /// Creates a reader for a service sheet. `row` may be any row of the sheet; it provides the
    /// headings.
    pub fn new(row: &Row<'_>) -> Self {
        let headings = row.headings().map(|(column, text)| (column, text.into_owned())).collect();
        let sheet = ServiceSheet { headings, ..ServiceSheet::default() };
        Self { sheet, rows: BTreeMap::new(), diagnostics: Vec::new() }
    }

    /// Parses a row. Former codes become aliases as of `since`.
    pub fn add_row(&mut self, line: u64, row: &Row<'_>, since: Moment) {
        if row.get(Column::Clues).eq_ignore_ascii_case(SAMPLE_CLUES) {
            return self.report(line, SAMPLE_CLUES, DiagnosticKind::Skipped(SkipReason::Sample));
        }
        let clues = match row::read_clues(row) {
            Ok(clues) => clues,
            Err(rejection) => return self.report(line, "", DiagnosticKind::Rejected(rejection)),
        };
        let service = service::read(row).unwrap_or_else(|rejection| {
            self.report(line, clues.as_str(), DiagnosticKind::Rejected(rejection));
            None
        });
        let columns = self.sheet.headings.keys().filter(|key| !SERVICE_COLUMNS.contains(key));
        let cells = columns.map(|column| (*column, row.get(*column).to_owned()));
        let details: FacilityCells = cells.filter(|(_, text)| !text.is_empty()).collect();
        let has_name =
            [Column::Name, Column::CommercialName].iter().any(|c| details.contains_key(c));
        let rows = self.rows.entry(clues).or_default();
        let is_first_named = has_name && rows.iter().all(|other| other.facility.is_none());
        let facility = is_first_named.then(|| row::read(row, since));
        rows.push(SheetRow { line, details, facility, service });
    }

    /// Adds each facility with its services to the catalogue.
    pub fn finish(mut self, catalogue: &mut Catalogue) {
        for (clues, mut rows) in std::mem::take(&mut self.rows) {
            let named = rows.iter_mut().find_map(|row| {
                Some((row.facility.take()?, row.line, std::mem::take(&mut row.details)))
            });
            let Some((facility, line, details)) = named else {
                self.reject(rows[0].line, clues, Column::Name, Problem::MissingValue);
                continue;
            };
            self.check_details(clues, line, &details, &rows);
            let services = self.collect_services(clues, rows);
            let findings = match facility {
                ParsedRow::Facility(mut facility, warnings) => {
                    facility.services = services;
                    catalogue.facilities.push((line, *facility));
                    warnings.into_iter().map(DiagnosticKind::Warned).collect()
                }
                ParsedRow::Skipped(skip) => vec![DiagnosticKind::Skipped(skip)],
                ParsedRow::Rejected(rejection) => vec![DiagnosticKind::Rejected(rejection)],
            };
            findings.into_iter().for_each(|kind| self.report(line, clues.as_str(), kind));
            self.sheet.details.insert(clues, details);
        }
        catalogue.facilities.order_by_key(|(line, _)| *line);
        catalogue.diagnostics.extend(self.diagnostics);
        catalogue.service_sheet = Some(self.sheet);
    }

    /// Rejects each row whose facility cells contradict `details`, the facility cells of the row at
    /// `line`.
    fn check_details(
        &mut self,
        clues: Clues,
        line: u64,
        details: &FacilityCells,
        rows: &[SheetRow],
    ) {
        for row in rows {
            let differs = |(column, text): &(&Column, &String)| {
                details.get(column).is_none_or(|first| normalize(first) != normalize(text))
            };
            if let Some((column, _)) = row.details.iter().find(differs) {
                let problem = Problem::Conflict(t!("setup-sheet-details-differ", line));
                self.reject(row.line, clues, *column, problem);
            }
        }
    }

    /// Returns a facility's services, and rejects repeated ones and those past the limit.
    fn collect_services(&mut self, clues: Clues, rows: Vec<SheetRow>) -> Vec<PutService> {
        let mut services = Vec::new();
        for (line, service) in rows.into_iter().filter_map(|row| Some((row.line, row.service?))) {
            let code = service.code.to_string();
            let first =
                *self.sheet.service_lines.entry((clues, service.code.clone())).or_insert(line);
            if first != line {
                let texts = t!("setup-sheet-service-repeated", code, line = first);
                self.reject(line, clues, Column::Service, Problem::Conflict(texts));
            } else if services.len() == SERVICES_PER_FACILITY_MAX {
                self.reject(
                    line,
                    clues,
                    Column::Service,
                    Problem::Conflict(compare::too_many_services()),
                );
                break;
            } else {
                services.push(service);
            }
        }
        services
    }

    fn reject(&mut self, line: u64, clues: Clues, column: Column, problem: Problem) {
        let kind = DiagnosticKind::Rejected(RowRejection::in_column(column, problem));
        self.report(line, clues.as_str(), kind);
    }

    fn report(&mut self, line: u64, clues: &str, kind: DiagnosticKind) {
        self.diagnostics.push(Diagnostic { line, clues: clues.to_owned(), kind });
    }
}
