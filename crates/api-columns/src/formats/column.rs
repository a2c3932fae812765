//! A table's columns, and the machine-readable fields that they give a record.

use super::cell::Cell;
use i18n::Message;
use serde_json::Value;

/// One column of a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Column {
    /// The column's key in JSON and CSV, the same in every language.
    pub key: &'static str,
    /// The column's title in a human-readable table.
    pub titles: Message,
}

impl Column {
    /// Creates a column from its key and title.
    #[must_use]
    pub const fn new(key: &'static str, titles: Message) -> Self {
        Self { key, titles }
    }

    /// Returns whether the column holds times.
    #[must_use]
    pub fn is_time(&self) -> bool {
        self.key == "moment" || self.key == "time" || self.key.ends_with("_time")
    }
}

/// Returns a record's machine-readable fields: its columns, then the local time of each time
/// column.
pub fn record_fields<'a>(
    columns: &'a [Column],
    row: &'a [Cell],
) -> impl Iterator<Item = (String, Value)> + 'a {
    let fields = columns.iter().zip(row).map(|(column, cell)| (column.key.to_owned(), cell.json()));
    fields.chain(
        time_columns(columns)
            .map(|(index, column)| (local_time_key(column), local_time(&row[index]).into())),
    )
}

/// Returns the time columns with their indexes.
pub fn time_columns(columns: &[Column]) -> impl Iterator<Item = (usize, &Column)> {
    columns.iter().enumerate().filter(|(_, column)| column.is_time())
}

/// Returns the key of a time column's local time.
pub fn local_time_key(column: &Column) -> String {
    format!("{}_local", column.key)
}

/// Returns a cell's local time, or `None` if it is not a time.
pub fn local_time(cell: &Cell) -> Option<&str> {
    match cell {
        Cell::Time { local, .. } => Some(local),
        _ => None,
    }
}
