//! Reads user-supplied tables as exported by spreadsheets, databases and scripts: workbooks, and
//! text in any common encoding with any common separator.
//!
//! [`load`] loads a file's bytes and [`read`] iterates over its rows. A [`Column`] type defines the
//! table's columns; the caller interprets the cells.
//!
//! Invariants: line numbers match those that a spreadsheet shows. An ambiguous cell is reported
//! with its line and column, never guessed. Every unused column and sheet is listed in the
//! [`Warnings`].

mod archive;
mod cell;
pub mod encoding;
pub(crate) mod error;
mod heading;
mod limits;
mod lines;
mod load;
mod search;
pub(crate) mod sheet;
mod sheet_value;
mod warnings;

#[cfg(test)]
mod tests;

pub use error::{Broken, Faults, TableError};
pub use heading::{Column, Row};
pub use limits::{LINE_BYTES_MAX, TABLE_BYTES_MAX};
pub use load::{load, load_list};
pub use warnings::Warnings;

use crate::table::encoding::text;
use csv::StringRecord;
use i18n::t;
use search::Search;
use sheet::Workbook;
use std::ops::ControlFlow;

/// The magic bytes of gzip and zstd files, and the command that decompresses each.
const PACKED: [(&[u8], &str); 2] = [(&load::GZIP, "zcat"), (&[0x28, 0xb5, 0x2f, 0xfd], "zstdcat")];

/// An unparsed line of the file.
#[derive(Clone, Copy, Debug)]
pub struct Line<'a> {
    /// The 1-based line number, as a spreadsheet shows it.
    pub number: u64,
    /// The text of the cells.
    pub cells: &'a StringRecord,
    /// The original line, for text files.
    raw: &'a str,
    /// The field separator.
    separator: u8,
    /// Indexes of the cells that continue a merged cell from a row above.
    merged: &'a [usize],
}

/// Reads a table, calling `each` for every non-empty line below the heading with its row or its
/// error. Titles above the heading and total rows are skipped.
///
/// Returns the warnings that the caller must show to the user.
///
/// # Errors
/// Fails if no sheet or text has the required columns, without calling `each`. A corrupt workbook
/// can also fail after some rows were read.
pub fn read<C: Column>(
    bytes: &[u8],
    mut each: impl FnMut(&Line<'_>, Result<Row<'_, C>, Broken>),
) -> Result<Warnings, TableError> {
    if let Some((_, with)) = PACKED.iter().find(|(magic, _)| bytes.starts_with(magic)) {
        return Err(TableError::Packed { with });
    }
    if sheet::is_workbook(bytes) {
        return read_workbook(bytes, each);
    }
    let mut search = Search::default();
    let text = text(bytes);
    let (separators, text) = lines::separators(&text);
    for separator in separators {
        lines::each_line(text, *separator, |line| search.take(line, &mut each))?;
        if search.is_found() {
            break;
        }
        search.restart();
    }
    search.end()
}

/// Reads the first visible sheet that has the columns, and warns of every other sheet that has
/// them.
fn read_workbook<C: Column>(
    bytes: &[u8],
    mut each: impl FnMut(&Line<'_>, Result<Row<'_, C>, Broken>),
) -> Result<Warnings, TableError> {
    let mut book = Workbook::open(bytes)?;
    let (mut search, mut chosen, mut skipped) = (Search::default(), None, Vec::new());
    for (name, is_visible) in book.sheets() {
        if is_visible && chosen.is_none() {
            search.restart();
            book.each_row(&name, |line| search.take(line, &mut each))?;
            chosen = search.is_found().then_some(name);
        } else if has_columns::<C>(&mut book, &name) {
            skipped.push(name);
        }
    }
    let Some(chosen) = chosen else {
        return match skipped.first() {
            Some(sheet) => Err(TableError::HiddenSheet { sheet: cell::excerpt(sheet) }),
            None => search.end(),
        };
    };
    let mut warnings = search.end()?;
    warnings.skipped_sheets(&chosen, &skipped);
    if book.has_hidden_rows() {
        warnings.add(t!("import-workbook-hidden-filtered"));
    }
    Ok(warnings)
}

/// Returns whether a sheet has the required columns; `false` if it is corrupt.
fn has_columns<C: Column>(book: &mut Workbook<'_>, name: &str) -> bool {
    let mut search = Search::<C>::default();
    let read = book.each_row(name, |line| {
        search.take(line, &mut |_, _| ())?;
        if search.is_found() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    });
    read.is_ok() && search.is_found()
}
