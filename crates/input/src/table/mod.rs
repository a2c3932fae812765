//! One reader for every table that people bring, as spreadsheets, databases and scripts save them:
//! workbooks, and text in any usual encoding with any usual separator.
//!
//! Enter at [`load`] for a file's bytes and at [`read`] for its rows. Which columns a table has
//! says a list of [`Column`]s; what its cells mean is for whoever reads it.
//!
//! Invariants: a line has the number that a spreadsheet shows for it; a cell that cannot be read
//! for certain is told with its line and column, and never guessed. Every column and sheet that is
//! not read is named in the [`Warnings`].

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

/// How a compressed file begins, gzip and zstd, and what unpacks it.
const PACKED: [(&[u8], &str); 2] = [(&load::GZIP, "zcat"), (&[0x28, 0xb5, 0x2f, 0xfd], "zstdcat")];

/// A line as it stands in the file.
#[derive(Clone, Copy, Debug)]
pub struct Line<'a> {
    /// Its number, from 1, as a spreadsheet shows it.
    pub number: u64,
    /// What stands in its cells.
    pub cells: &'a StringRecord,
    /// The line itself, of a text.
    raw: &'a str,
    /// What stands between its cells.
    separator: u8,
    /// Indexes of the cells that continue a merged cell from a row above.
    merged: &'a [usize],
}

/// Reads a table: `each` is given every line under the heading that is not empty, with what its
/// cells say or why nobody can tell. Titles above the heading and totals are passed over.
///
/// Returns the warnings that the caller must show to the user.
///
/// # Errors
/// When no sheet or text with these columns is in it; then `each` was given nothing, unless the
/// workbook is damaged further on.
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

/// Whether a sheet has the required columns. A damaged sheet has none.
fn has_columns<C: Column>(book: &mut Workbook<'_>, name: &str) -> bool {
    let mut search = Search::<C>::default();
    let read = book.each_row(name, |line| {
        search.take(line, &mut |_, _| ())?;
        if search.is_found() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    });
    read.is_ok() && search.is_found()
}
