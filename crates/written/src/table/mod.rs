//! One reader for every table that people bring, as spreadsheets, databases and scripts save them:
//! workbooks, and text in any usual encoding with any usual separator.
//!
//! Enter at [`load`] for a file's bytes and at [`read`] for its rows. Which columns a table has
//! says a list of [`Column`]s; what its cells mean is for whoever reads it.
//!
//! Invariants: a line has the number that a spreadsheet shows for it; a cell that cannot be read
//! for certain is told with its line and column, and never guessed.

mod cell;
mod error;
mod heading;
mod lines;
mod sheet;

#[cfg(test)]
mod sheet_test;
#[cfg(test)]
mod table_test;

pub use error::{Broken, Faults, TableError};
pub use heading::{Column, Row};

use crate::text::text;
use csv::StringRecord;
use heading::Search;
use std::io::Read;

/// Bytes of a table. The whole national catalogue is about 60 MB, ten million affiliations 600.
pub const TABLE_BYTES_MAX: usize = 1 << 30;

/// Bytes of a line: 68 cells as long as a spreadsheet lets them be would be twice as many, and the
/// longest line of the catalogue has two thousand.
pub const LINE_BYTES_MAX: usize = 1 << 20;

/// How a compressed file begins, gzip and zstd, and what unpacks it.
const PACKED: [(&[u8], &str); 2] =
    [(&[0x1f, 0x8b], "zcat"), (&[0x28, 0xb5, 0x2f, 0xfd], "zstdcat")];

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
}

/// The bytes of a table. Reading stops at the first line that is too long to be one.
///
/// # Errors
/// When it cannot be read or is too large.
pub fn load(mut from: impl Read) -> Result<Vec<u8>, TableError> {
    let (mut bytes, mut begins) = (Vec::new(), 0);
    loop {
        let old = bytes.len();
        if from.by_ref().take(LINE_BYTES_MAX as u64).read_to_end(&mut bytes)? == 0 {
            return Ok(bytes);
        }
        if bytes.len() > TABLE_BYTES_MAX {
            return Err(TableError::TooLarge { bytes_max: TABLE_BYTES_MAX });
        }
        if sheet::is_workbook(&bytes) {
            continue;
        }
        let ends = |byte: &u8| matches!(byte, b'\n' | b'\r');
        let end = bytes[old..].iter().position(ends).map_or(bytes.len(), |at| old + at);
        if end - begins > LINE_BYTES_MAX {
            let line = 1 + bytes[..begins].iter().filter(|byte| **byte == b'\n').count();
            return Err(TableError::LineTooLong { line, bytes_max: LINE_BYTES_MAX });
        }
        begins = bytes[old..].iter().rposition(ends).map_or(begins, |at| old + at + 1);
    }
}

/// Reads a table: `each` is given every line under the heading that is not empty, with what its
/// cells say or why nobody can tell. Titles above the heading and totals are passed over.
///
/// # Errors
/// When no sheet or text with these columns is in it; then `each` was given nothing, unless the
/// workbook is damaged further on.
pub fn read<C: Column>(
    bytes: &[u8],
    mut each: impl FnMut(&Line<'_>, Result<Row<'_, C>, Broken>),
) -> Result<(), TableError> {
    if let Some((_, with)) = PACKED.iter().find(|(magic, _)| bytes.starts_with(magic)) {
        return Err(TableError::Packed { with });
    }
    let mut search = Search::default();
    if sheet::is_workbook(bytes) {
        sheet::each_row(bytes, |row| match row {
            Some((number, cells)) => {
                let line = Line { number, cells, raw: "", separator: b'\t' };
                search.take(&line, &mut each)
            }
            None => search.next(),
        })?;
        return search.end();
    }
    let text = text(bytes);
    let (separators, text) = lines::separators(&text);
    for separator in separators {
        lines::each_line(text, *separator, |line| search.take(line, &mut each))?;
        if search.next().is_break() {
            break;
        }
    }
    search.end()
}
