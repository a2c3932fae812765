//! Chooses adjacent tables, and merges them a few rows at a time.

use crate::index::table::{Cursor, Table, TableWriter};
use crate::index::{IndexError, Span};
use crate::limits::{INDEX_MERGE_FACTOR, INDEX_MERGE_TIERS};
use std::sync::Arc;

/// Returns the tables to merge next: one that has expired rows, or else neighbours that are each
/// smaller than a tier's size and together reach it. A row is thus rewritten once per tier.
pub(super) fn choose(
    tables: &[Arc<Table>],
    expired: u64,
    window_rows: u64,
) -> Option<&[Arc<Table>]> {
    if tables.first()?.span.after < expired {
        return Some(&tables[..1]);
    }
    for tier in 0..INDEX_MERGE_TIERS {
        let tier_rows = window_rows * INDEX_MERGE_FACTOR.pow(tier);
        let smaller = tables.split(|table| table.rows() >= tier_rows);
        let are_adjacent =
            |one: &Arc<Table>, next: &Arc<Table>| one.span.through == next.span.after;
        for neighbours in smaller.flat_map(|tables| tables.chunk_by(are_adjacent)) {
            let mut rows = 0;
            for (last, table) in neighbours.iter().enumerate() {
                rows += table.rows();
                if rows >= tier_rows {
                    return Some(&neighbours[..=last]);
                }
            }
        }
    }
    None
}

/// An unfinished merge.
pub(super) struct Merge {
    pub inputs: Vec<Arc<Table>>,
    pub output: TableWriter,
    /// The cursors, sorted by their current keys. Finished ones sort first.
    cursors: Vec<Cursor>,
}

impl Merge {
    pub fn new(inputs: &[Arc<Table>], output: TableWriter) -> Result<Self, IndexError> {
        let mut cursors =
            inputs.iter().map(|table| Cursor::seek(table, &[])).collect::<Result<Vec<_>, _>>()?;
        cursors.sort_by(|one, other| one.key().cmp(&other.key()));
        Ok(Self { inputs: inputs.to_vec(), output, cursors })
    }

    /// Returns whether the merge reads a table in `span`.
    pub fn reads(&self, span: Span) -> bool {
        self.inputs.iter().any(|table| table.span.overlaps(span))
    }

    /// Merges up to `rows` rows. Returns whether the inputs are exhausted.
    pub fn advance(&mut self, rows: u64) -> Result<bool, IndexError> {
        for _ in 0..rows {
            let Some(cursor) = self.cursors.first_mut() else { break };
            let Some(row) = cursor.row() else {
                self.cursors.remove(0);
                continue;
            };
            self.output.push(&row.key, row.revision, &row.value)?;
            cursor.advance()?;
            for next in 1..self.cursors.len() {
                if self.cursors[next - 1].key() <= self.cursors[next].key() {
                    break;
                }
                self.cursors.swap(next - 1, next);
            }
        }
        Ok(self.cursors.is_empty())
    }
}
