//! Prints records to stdout, as a table or in a machine-readable format. Everything else goes to
//! stderr.
//!
//! Start at [`Printer`]. Column keys and enum codes are the same in every language; only the table
//! is translated.

mod cell;
mod formula;
mod printer;
mod progress;
mod sheet;

pub use cell::Cell;
pub use formula::{escape_formula, unescape_formula};
pub use printer::{Column, Format, Printer, terminal_width};
pub use progress::progress;
pub use sheet::{Row, Rows, TableSchema, concat_columns};

#[cfg(test)]
mod tests;
