//! Parses a whole catalogue file and resolves conflicts between its rows.

use super::columns::Column;
use super::diagnostic::{Problem, RowRejection, SkipReason, Warning};
use super::row::{ParsedRow, first_clues, lacks_type_columns, read};
use super::service_sheet::{self, ServiceSheet};
use super::state_filter::StateFilter;
use crate::table::{self, TableError, TableLine, Warnings};
use api::Order as _;
use ledger::model::{Clues, InstitutionCode, Moment};
use ledger::operations::PutFacility;
use std::collections::{BTreeMap, BTreeSet};

/// A parsed catalogue.
#[derive(Clone, Debug, Default)]
pub struct Catalogue {
    /// The facilities to register, each with its line number.
    pub facilities: Vec<(u64, PutFacility)>,
    /// The number of `facilities` that the cluster already had with the same data. It is 0 until
    /// the facilities are sent to the cluster.
    pub unchanged_count: u64,
    /// The warnings, skips and rejections, ordered by line.
    pub diagnostics: Vec<Diagnostic>,
    /// The total number of rows.
    pub row_count: u64,
    /// The states whose rows were read.
    pub states: StateFilter,
    /// Whether the file has no columns for the facility type or level, as is the case in plain
    /// lists of hospitals. If so, the cluster's existing data takes precedence.
    pub lacks_types: bool,
    /// Present if the file has a row for each service, instead of one for each facility.
    pub service_sheet: Option<ServiceSheet>,
    /// The columns and sheets that were not read.
    pub warnings: Warnings,
}

/// A diagnostic about one line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Diagnostic {
    /// The line number; the heading is line 1.
    pub line: u64,
    /// The line's CLUES, if it has one.
    pub clues: String,
    /// Whether the row got a warning, was skipped or was rejected, and why.
    pub kind: DiagnosticKind,
}

/// The kind of diagnostic for a row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiagnosticKind {
    /// The row is imported with a warning.
    Warned(Warning),
    /// The row is skipped, for example because the facility provides no care.
    Skipped(SkipReason),
    /// The row cannot be imported.
    Rejected(RowRejection),
}

impl Catalogue {
    /// Parses a catalogue file. Each facility's former codes are recorded as aliases that are valid
    /// from `since`.
    ///
    /// # Errors
    /// Fails if the file as a whole cannot be parsed. Problems in single rows become diagnostics.
    pub fn read(bytes: &[u8], since: Moment) -> Result<Self, TableError> {
        Self::read_states(bytes, since, &[])
    }

    /// Like [`Self::read`], but only for the states with these CLUES prefixes, or for all if there
    /// are none. Rows of other states are counted, but not validated.
    ///
    /// # Errors
    /// Fails if the file as a whole cannot be parsed.
    pub fn read_states(bytes: &[u8], since: Moment, states: &[String]) -> Result<Self, TableError> {
        let mut catalogue = Self { states: StateFilter::new(states), ..Self::default() };
        let mut unread = Vec::new();
        let mut sheet: Option<service_sheet::Reader> = None;
        let warnings = table::read::<Column>(bytes, |line, row| {
            catalogue.row_count += 1;
            if !catalogue.states.admit(line, row.as_ref().ok()) {
                return;
            }
            let reading = match row {
                Ok(row) if service_sheet::is_service_sheet(&row) => {
                    let sheet = sheet.get_or_insert_with(|| service_sheet::Reader::new(&row));
                    return sheet.add_row(line.number, &row, since);
                }
                Ok(row) => {
                    catalogue.lacks_types = lacks_type_columns(&row);
                    unread = service_sheet::service_headings(&row);
                    read(&row, since)
                }
                Err(broken) => ParsedRow::Rejected(RowRejection {
                    column: None,
                    problem: Problem::MalformedLine(broken),
                }),
            };
            catalogue.add_row(line, reading);
        })?;
        catalogue.warnings = warnings;
        catalogue.warnings.add_unread_columns(&unread);
        if let Some(sheet) = sheet {
            sheet.finish(&mut catalogue);
        }
        catalogue.resolve_duplicate_codes();
        Ok(catalogue)
    }

    /// Returns whether any row was rejected.
    #[must_use]
    pub fn has_rejections(&self) -> bool {
        self.diagnostics.iter().any(|entry| matches!(entry.kind, DiagnosticKind::Rejected(_)))
    }

    /// Returns the heading of a rejected cell's column. For a service sheet, which may be in either
    /// language, it is spelled as in the file.
    #[must_use]
    pub fn heading(&self, rejection: &RowRejection) -> Option<&str> {
        let sheet = self.service_sheet.as_ref();
        sheet.and_then(|sheet| sheet.heading(rejection.column?)).or(rejection.heading())
    }

    /// Returns the number of facilities accepted.
    #[must_use]
    pub fn accepted_count(&self) -> u64 {
        u64::try_from(self.facilities.len()).unwrap_or(u64::MAX)
    }

    /// Returns the codes of the facilities' institutions.
    #[must_use]
    pub fn institutions(&self) -> BTreeSet<InstitutionCode> {
        self.facilities.iter().map(|(_, facility)| facility.profile.institution).collect()
    }

    fn add_row(&mut self, line: &TableLine<'_>, reading: ParsedRow) {
        let line_clues = || first_clues(line.cells);
        let line = line.number;
        match reading {
            ParsedRow::Facility(facility, warnings) => {
                let clues = facility.clues.to_string();
                for warning in warnings {
                    let kind = DiagnosticKind::Warned(warning);
                    self.diagnostics.push(Diagnostic { line, clues: clues.clone(), kind });
                }
                self.facilities.push((line, *facility));
            }
            ParsedRow::Skipped(skip) => {
                let kind = DiagnosticKind::Skipped(skip);
                self.diagnostics.push(Diagnostic { line, clues: line_clues(), kind });
            }
            ParsedRow::Rejected(rejection) => {
                let kind = DiagnosticKind::Rejected(rejection);
                self.diagnostics.push(Diagnostic { line, clues: line_clues(), kind });
            }
        }
    }

    /// Resolves duplicate CLUES codes. If two rows have the same code, the later row is rejected.
    /// If a row lists a former code that already belongs to another row, that alias is dropped with
    /// a warning.
    fn resolve_duplicate_codes(&mut self) {
        let mut lines: BTreeMap<Clues, u64> = BTreeMap::new();
        let mut diagnostics = Vec::new();
        self.facilities.retain(|(line, facility)| {
            let first = *lines.entry(facility.clues).or_insert(*line);
            if first != *line {
                let problem = Problem::Duplicate { line: first };
                let kind = DiagnosticKind::Rejected(RowRejection { column: None, problem });
                diagnostics.push(Diagnostic {
                    line: *line,
                    clues: facility.clues.to_string(),
                    kind,
                });
            }
            first == *line
        });
        for (line, facility) in &mut self.facilities {
            let clues = facility.clues.to_string();
            facility.aliases.retain(|alias| {
                let owner = *lines.entry(alias.clues).or_insert(*line);
                if owner != *line {
                    let code = alias.clues.to_string();
                    let kind =
                        DiagnosticKind::Warned(Warning::FormerCodeInUse { code, line: owner });
                    diagnostics.push(Diagnostic { line: *line, clues: clues.clone(), kind });
                }
                owner == *line
            });
        }
        self.diagnostics.extend(diagnostics);
        self.diagnostics.order_by_key(|diagnostic| diagnostic.line);
    }
}
