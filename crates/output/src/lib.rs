//! Renders results for people and programs: tables, JSON, CSV and printable documents.
//!
//! Start at [`Printer`]. [`tables`] defines the columns of each API record, [`documents`] lays out
//! slips and sheets, and [`drawing`] produces QR codes, SVG and PDF.
//!
//! Invariant: data go to stdout and everything else to stderr.
//!
//! Must not use: the network.

pub mod changes;
pub mod documents;
pub mod drawing;
pub mod edits;
mod formats;

pub use api_columns::{Cell, Column, Row, Rows, TableSchema, sheet, tables};
pub use formats::{Format, Printer, progress, terminal_width};

use std::fmt::Display;

/// Prints a line to stderr. Errors are ignored, since there is nowhere left to report them.
pub fn print_stderr(text: &dyn Display) {
    use std::io::Write;
    let _ = writeln!(std::io::stderr(), "{text}");
}
