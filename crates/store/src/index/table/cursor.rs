//! Reads a table's rows in key order.

use super::{Location, Table};
use crate::index::encoding::RowDecoder;
use crate::index::{IndexError, Row};
use std::sync::Arc;

/// A position in a table.
pub(in crate::index) struct Cursor {
    table: Arc<Table>,
    /// The blocks from the root to the current row. Empty after the last row.
    path: Vec<RowDecoder>,
}

impl Cursor {
    /// Returns a cursor at the first row whose key is at least `start`.
    pub fn seek(table: &Arc<Table>, start: &[u8]) -> Result<Self, IndexError> {
        let root = RowDecoder::new(table.read_block(table.footer.root)?);
        let mut cursor = Self { table: Arc::clone(table), path: vec![root] };
        cursor.advance_to(Some(start))?;
        Ok(cursor)
    }

    /// Returns the current row, or `None` at the end.
    pub fn row(&self) -> Option<&Row> {
        self.path.last().map(|block| &block.row)
    }

    pub fn key(&self) -> Option<&[u8]> {
        self.row().map(|row| row.key.as_slice())
    }

    pub fn advance(&mut self) -> Result<(), IndexError> {
        self.advance_to(None)
    }

    fn advance_to(&mut self, start: Option<&[u8]>) -> Result<(), IndexError> {
        let table = &self.table;
        loop {
            let is_leaf = self.path.len() as u64 >= table.footer.height;
            let Some(block) = self.path.last_mut() else { return Ok(()) };
            if block.is_finished() {
                self.path.pop();
                continue;
            }
            let row = block.decode().ok_or_else(|| table.mark_damaged())?;
            if start.is_some_and(|start| row.key.as_slice() < start) {
                continue;
            }
            if is_leaf {
                return Ok(());
            }
            let child =
                Location::decode(&mut row.value.as_slice()).ok_or_else(|| table.mark_damaged())?;
            self.path.push(RowDecoder::new(table.read_block(child)?));
        }
    }
}
