//! Limits an import to the facilities of some states.

use super::columns::Column;
use super::row::{Row, first_clues};
use crate::table::TableLine;
use crate::values::parse_state;
use geography::STATES;
use ledger::model::Clues;
use std::collections::BTreeMap;

/// The states to import. As in `facility list`, the first two letters of a facility's current CLUES
/// give its state. The default filter includes every state.
#[derive(Clone, Debug, Default)]
pub struct StateFilter {
    /// The number of rows of each selected state, by CLUES prefix.
    row_counts: BTreeMap<String, u64>,
    /// The number of rows of other states.
    pub excluded_count: u64,
}

impl StateFilter {
    pub(super) fn new(prefixes: &[String]) -> Self {
        let row_counts = prefixes.iter().map(|prefix| (prefix.clone(), 0)).collect();
        Self { row_counts, excluded_count: 0 }
    }

    /// Returns whether only some states are included.
    #[must_use]
    pub fn is_active(&self) -> bool {
        !self.row_counts.is_empty()
    }

    /// Returns the CLUES prefixes of the selected states that have no row.
    #[must_use]
    pub fn unmatched(&self) -> Vec<&str> {
        let empty = self.row_counts.iter().filter(|(_, count)| **count == 0);
        empty.map(|(prefix, _)| prefix.as_str()).collect()
    }

    /// Returns whether the facility with this code is included.
    pub(super) fn includes(&self, clues: &str) -> bool {
        !self.is_active() || self.row_counts.keys().any(|prefix| clues.starts_with(prefix.as_str()))
    }

    /// Counts a line, and returns whether to read it. `row` is `None` for a malformed line. A line
    /// whose state is unknown is read, so that its problem is reported.
    pub(super) fn admit(&mut self, line: &TableLine<'_>, row: Option<&Row<'_>>) -> bool {
        if !self.is_active() {
            return true;
        }
        let state = match row {
            Some(row) => state_of_row(row),
            None => state_of_code(&first_clues(line.cells)),
        };
        let Some(state) = state else { return true };
        let Some(count) = self.row_counts.get_mut(&state) else {
            self.excluded_count += 1;
            return false;
        };
        *count += 1;
        true
    }
}

/// Returns the state of a row's code. If the code is invalid, the state column takes precedence.
fn state_of_row(row: &Row<'_>) -> Option<String> {
    let code = match row.get(Column::CluesCurrent) {
        "" => row.get(Column::Clues),
        current => current,
    };
    let by_column = || parse_state(row.get(Column::State)).ok();
    if Clues::parse(code).is_ok() {
        state_of_code(code).or_else(by_column)
    } else {
        by_column().or_else(|| state_of_code(code))
    }
}

fn state_of_code(code: &str) -> Option<String> {
    let prefix = code.get(..2)?.to_ascii_uppercase();
    STATES.iter().any(|state| state.clues_prefix == prefix).then_some(prefix)
}
