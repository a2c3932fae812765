//! Reads user-supplied tables as exported by spreadsheets, databases and scripts: workbooks, and
//! text with any common separator.
//!
//! [`load`] loads a file's bytes and [`read`] iterates over its rows. A [`Column`] type defines the
//! table's columns; the caller interprets the cells.
//!
//! Invariants: line numbers match those that a spreadsheet shows. An ambiguous cell is reported
//! with its line and column, never guessed. Every unused column is listed in the [`Warnings`], and
//! so is every unused sheet that has the table's columns.

mod archive;
pub(crate) mod cell;
pub(crate) mod error;
pub(crate) mod format;
pub(crate) mod grid;
pub(crate) mod heading;
mod limits;
mod lines;
mod load;
pub(crate) mod search;
pub(crate) mod sheet;
mod sheet_value;
mod warnings;
pub(crate) mod workbook;

#[cfg(test)]
mod tests;

pub use error::{LineErrors, RowError, TableError};
pub use heading::{Column, Row};
pub use limits::{LINE_BYTES_MAX, TABLE_BYTES_MAX};
pub use load::{is_json, load, load_table_or_json};
pub use warnings::Warnings;

use characters::decode;
use csv::StringRecord;
use format::CellFormat;
use search::HeadingSearch;
use sheet::Workbook;
use std::borrow::Cow;
use std::ops::ControlFlow;

/// The magic bytes of gzip and zstd files, and the command that decompresses each.
const COMPRESSED_FORMATS: [(&[u8], &str); 2] =
    [(&load::GZIP_MAGIC_BYTES, "zcat"), (&[0x28, 0xb5, 0x2f, 0xfd], "zstdcat")];

/// An unparsed line of the file.
#[derive(Clone, Copy, Debug)]
pub struct TableLine<'a> {
    /// The 1-based line number, as a spreadsheet shows it.
    pub number: u64,
    /// The text of the cells.
    pub cells: &'a StringRecord,
    /// The original line, for text files.
    raw: &'a str,
    /// The field separator.
    separator: u8,
    /// The formats of the cells, for workbooks.
    formats: &'a [CellFormat],
}

impl<'a> TableLine<'a> {
    /// Returns the cleaned text of a cell; empty past the end of the line.
    pub(crate) fn text(&self, index: usize) -> Cow<'a, str> {
        self.cells.get(index).map_or(Cow::Borrowed(""), cell::clean)
    }

    /// Returns the format of a cell. A cell of a text file is plain.
    pub(crate) fn format(&self, index: usize) -> CellFormat {
        self.formats.get(index).copied().unwrap_or(CellFormat::PLAIN)
    }

    pub(crate) fn is_from_workbook(&self) -> bool {
        self.raw.is_empty()
    }

    /// Whether the line has no values, or is the Markdown fence of a pasted table.
    fn is_blank(&self) -> bool {
        self.cells.iter().all(|cell| cell.trim().is_empty()) || self.raw.starts_with("```")
    }
}

/// Reads a table. For every non-empty line below the heading, calls `on_row` with the parsed row or
/// the line's error. Titles above the heading and rows of totals are skipped.
///
/// Returns the warnings that the caller must show to the user.
///
/// # Errors
/// Fails if no sheet or text has the required columns, without calling `on_row`. A workbook can
/// also fail after some rows were read, if it is corrupt or ambiguous.
pub fn read<C: Column>(
    bytes: &[u8],
    mut on_row: impl FnMut(&TableLine<'_>, Result<Row<'_, C>, RowError>),
) -> Result<Warnings, TableError> {
    check_uncompressed(bytes)?;
    if sheet::is_workbook(bytes) {
        return read_workbook(bytes, on_row);
    }
    let mut search = HeadingSearch::default();
    let text = decode(bytes);
    let (separators, text) = lines::candidate_separators(&text);
    for separator in separators {
        lines::for_each_line(text, *separator, |line| search.process_line(line, &mut on_row))?;
        if search.is_found() {
            break;
        }
        search.restart();
    }
    search.finish()
}

fn check_uncompressed(bytes: &[u8]) -> Result<(), TableError> {
    match COMPRESSED_FORMATS.iter().find(|(magic, _)| bytes.starts_with(magic)) {
        Some((_, command)) => Err(TableError::NeedsDecompression { command }),
        None => Ok(()),
    }
}

/// Reads the visible sheet that has the table, and warns about the hidden ones that also have it.
fn read_workbook<C: Column>(
    bytes: &[u8],
    mut on_row: impl FnMut(&TableLine<'_>, Result<Row<'_, C>, RowError>),
) -> Result<Warnings, TableError> {
    let mut book = Workbook::open(bytes)?;
    let mut search = HeadingSearch::default();
    let mut chosen: Option<String> = None;
    let mut skipped = Vec::new();
    for (name, is_visible) in book.sheets() {
        if is_visible && chosen.is_none() {
            search.restart();
            book.for_each_row(&name, |line| search.process_line(line, &mut on_row))?;
            chosen = search.is_found().then_some(name);
        } else if has_rows::<C>(&mut book, &name) {
            if let Some(first) = chosen.as_ref().filter(|_| is_visible && !C::READS_FIRST_SHEET) {
                let sheets = [first, &name].map(|it| cell::excerpt(it));
                return Err(TableError::SeveralSheets { sheets });
            }
            skipped.push(name);
        }
    }

    let Some(chosen) = chosen else {
        return match skipped.first() {
            Some(sheet) => Err(TableError::HiddenSheet { sheet: cell::excerpt(sheet) }),
            None => search.finish(),
        };
    };

    let mut warnings = search.finish()?;
    warnings.add_skipped_sheets(&chosen, &skipped);
    book.warn_of_hidden_rows(&mut warnings);
    Ok(warnings)
}

/// Returns whether a sheet has a row under the required columns; `false` if it is corrupt.
fn has_rows<C: Column>(book: &mut Workbook<'_>, name: &str) -> bool {
    let mut search = HeadingSearch::<C>::default();
    let mut has_row = false;
    let read = book.for_each_row(name, |line| {
        search.process_line(line, &mut |_, _| has_row = true)?;
        if has_row { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    });
    read.is_ok() && has_row
}
