//! What goes to stdout: records, as a table for people or in a form for programs.
//! Everything else goes to stderr.
//!
//! Enter at [`Printer`]. Keys of columns and codes of words are the same in every language; only
//! the table is translated.

mod cell;
mod formula;
mod printer;
mod progress;
mod sheet;

pub use cell::Cell;
pub use formula::{guarded, unguarded};
pub use printer::{Column, Format, Printer, width};
pub use progress::progress;
pub use sheet::{Row, Rows, Sheet, joined};

#[cfg(test)]
mod tests;
