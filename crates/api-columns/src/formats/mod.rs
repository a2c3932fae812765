//! Cells, columns and rows.

mod cell;
mod column;
mod formula;
mod sheet;

pub use cell::Cell;
pub use column::{Column, local_time, local_time_key, record_fields, time_columns};
pub use formula::{escape_formula, unescape_formula};
pub use sheet::{Row, Rows, TableSchema, concat_columns};
