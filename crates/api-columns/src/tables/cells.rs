//! Cells that are empty when their field is unset, which hides an unused column.

use crate::formats::{Cell, Row, TableSchema};

/// Returns the label of an enum value, or an empty cell if it is unspecified.
pub(super) fn optional_label(number: i32, label: fn(i32) -> Cell) -> Cell {
    if number == 0 { Cell::Empty } else { label(number) }
}

pub(super) const fn nonzero_cell(number: u64) -> Cell {
    if number == 0 { Cell::Empty } else { Cell::Number(number) }
}

pub(super) fn count_cell(number: Option<u32>) -> Cell {
    number.map_or(Cell::Empty, |number| Cell::Count(number.into()))
}

pub(super) fn distance_cell(metres: Option<u32>) -> Cell {
    metres.map_or(Cell::Empty, |metres| Cell::Distance { metres: metres.into() })
}

pub(super) fn list(cells: Vec<Cell>) -> Cell {
    if cells.is_empty() { Cell::Empty } else { Cell::List(cells) }
}

pub(super) fn texts(texts: &[String]) -> Cell {
    list(texts.iter().map(Cell::text).collect())
}

/// Returns a nested table.
pub(super) fn records_cell<T>(
    sheet: &TableSchema<T>,
    rows: impl IntoIterator<Item = Row<T>>,
) -> Cell {
    let rows = sheet.with_rows(rows);
    if rows.is_empty() { Cell::Empty } else { Cell::Records(rows) }
}
