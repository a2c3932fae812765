//! A whole file: its rows, and what they have in common.

use super::remark::{Problem, Refusal, Skip, Warning};
use super::row::{Reading, is_bare, read};
use crate::table::{self, Line, TableError, Warnings};
use ledger::model::{Clues, InstitutionCode, Moment};
use ledger::operations::PutFacility;
use std::collections::{BTreeMap, BTreeSet};

/// A catalogue as it was read.
#[derive(Clone, Debug, Default)]
pub struct Catalogue {
    /// Facilities to register, each with its line.
    pub facilities: Vec<(u64, PutFacility)>,
    /// How many of them the cluster knew just so; none before they are sent.
    pub unchanged: u64,
    /// What is to be said, by line.
    pub remarks: Vec<Remark>,
    /// How many rows there were.
    pub rows: u64,
    /// Whether the file says nothing of what its establishments are, as lists of hospitals do.
    /// What is known of them already is then better.
    pub bare: bool,
    /// The columns and sheets that were not read.
    pub warnings: Warnings,
}

/// What is to be said of a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// The line, counted from 1, the heading's.
    pub line: u64,
    /// The code on it, as far as there is one.
    pub clues: String,
    /// What.
    pub finding: Finding,
}

/// What was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Finding {
    /// The row is imported, and this is worth telling.
    Warned(Warning),
    /// The row is no place of care.
    Skipped(Skip),
    /// The row cannot be imported.
    Refused(Refusal),
}

impl Catalogue {
    /// Reads the bytes of a file. `since` is the day from which former codes are former.
    ///
    /// # Errors
    /// When the file as a whole cannot be understood; single rows are remarked upon.
    pub fn read(bytes: &[u8], since: Moment) -> Result<Self, TableError> {
        let mut catalogue = Self::default();
        let warnings = table::read(bytes, |line, row| {
            catalogue.rows += 1;
            let reading = match row {
                Ok(row) => {
                    catalogue.bare = is_bare(&row);
                    read(&row, since)
                }
                Err(broken) => {
                    Reading::Refused(Refusal { column: None, problem: Problem::Line(broken) })
                }
            };
            catalogue.take(line, reading);
        })?;
        catalogue.warnings = warnings;
        catalogue.settle_codes();
        Ok(catalogue)
    }

    /// How many facilities came out of it.
    #[must_use]
    pub fn accepted(&self) -> u64 {
        u64::try_from(self.facilities.len()).unwrap_or(u64::MAX)
    }

    /// The institutions its facilities belong to, by code.
    #[must_use]
    pub fn institutions(&self) -> BTreeSet<InstitutionCode> {
        self.facilities.iter().map(|(_, facility)| facility.profile.institution).collect()
    }

    fn take(&mut self, line: &Line<'_>, reading: Reading) {
        let (line, shown) = (line.number, || code_among(line.cells));
        match reading {
            Reading::Facility(facility, warnings) => {
                let clues = facility.clues.to_string();
                for warning in warnings {
                    let finding = Finding::Warned(warning);
                    self.remarks.push(Remark { line, clues: clues.clone(), finding });
                }
                self.facilities.push((line, *facility));
            }
            Reading::Skipped(skip) => {
                let finding = Finding::Skipped(skip);
                self.remarks.push(Remark { line, clues: shown(), finding });
            }
            Reading::Refused(refusal) => {
                let finding = Finding::Refused(refusal);
                self.remarks.push(Remark { line, clues: shown(), finding });
            }
        }
    }

    /// Settles codes that appear twice: of two rows with one code the first counts, and a former
    /// code that is another row's code stays that row's.
    fn settle_codes(&mut self) {
        let mut lines: BTreeMap<Clues, u64> = BTreeMap::new();
        let mut remarks = Vec::new();
        self.facilities.retain(|(line, facility)| {
            let first = *lines.entry(facility.clues).or_insert(*line);
            if first != *line {
                let problem = Problem::Duplicate { line: first };
                let finding = Finding::Refused(Refusal { column: None, problem });
                remarks.push(Remark { line: *line, clues: facility.clues.to_string(), finding });
            }
            first == *line
        });
        for (line, facility) in &mut self.facilities {
            let clues = facility.clues.to_string();
            facility.aliases.retain(|alias| {
                let owner = *lines.entry(alias.clues).or_insert(*line);
                if owner != *line {
                    let code = alias.clues.to_string();
                    let finding = Finding::Warned(Warning::FormerTaken { code, line: owner });
                    remarks.push(Remark { line: *line, clues: clues.clone(), finding });
                }
                owner == *line
            });
        }
        self.remarks.extend(remarks);
        self.remarks.sort_by_key(|remark| remark.line);
    }
}

/// The first code among some fields; empty for none.
fn code_among<'a>(fields: impl IntoIterator<Item = &'a str>) -> String {
    let mut fields = fields.into_iter().map(|field| field.trim().trim_matches('"'));
    fields.find(|field| Clues::parse(field).is_ok()).unwrap_or_default().to_owned()
}
