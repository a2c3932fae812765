//! Splits delimited text (CSV, TSV) into rows.

use super::Line;
use super::error::TableError;
use csv::{ReaderBuilder, StringRecord};
use std::ops::ControlFlow;

/// The supported field separators.
const SEPARATORS: &[u8] = b",;\t|";

/// Returns the separators to try and the text to parse. A leading `sep=;` line selects the
/// separator and is removed.
pub(super) fn separators(text: &str) -> (&[u8], &str) {
    let end = text.find(['\r', '\n']).unwrap_or(text.len());
    let (first, rest) = text.split_at(end);
    let told = first.trim_matches(['"', ' ']);
    match told.get(..4).filter(|start| start.eq_ignore_ascii_case("sep=")) {
        Some(_) if told.len() == 5 => {
            let rest = rest.strip_prefix('\r').unwrap_or(rest);
            (&told.as_bytes()[4..], rest.strip_prefix('\n').unwrap_or(rest))
        }
        // Some programs omit the separator if it is whitespace.
        Some(_) if told.len() == 4 => (b"\t", rest.trim_start_matches(['\r', '\n'])),
        _ => (SEPARATORS, text),
    }
}

/// Calls `take` for each row, numbered as in a spreadsheet: empty rows count, and a cell may
/// contain line breaks.
pub(super) fn each_line(
    text: &str,
    separator: u8,
    mut take: impl FnMut(&Line<'_>) -> ControlFlow<()>,
) -> Result<(), TableError> {
    let mut reader = ReaderBuilder::new()
        .delimiter(separator)
        .flexible(true)
        .has_headers(false)
        .from_reader(text.as_bytes());
    let place = |byte: u64| usize::try_from(byte).unwrap_or(text.len());
    let (mut cells, mut number) = (StringRecord::new(), 0);
    loop {
        let from = place(reader.position().byte());
        let is_one = reader.read_record(&mut cells);
        if !is_one.map_err(|error| TableError::Unreadable(error.into()))? {
            return Ok(());
        }
        let (empty, begins) = empty_lines(text, from);
        number += 1 + empty;
        let raw = text.get(begins..place(reader.position().byte())).unwrap_or_default();
        if take(&Line { number, cells: &cells, raw, separator, merged: &[] }).is_break() {
            return Ok(());
        }
    }
}

/// Counts the empty lines from this offset and returns where the next line starts. The offset may
/// be in the middle of the previous line's CRLF.
fn empty_lines(text: &str, from: usize) -> (u64, usize) {
    let mut rest = text.get(from..).unwrap_or_default();
    if text[..from].ends_with('\r') {
        rest = rest.strip_prefix('\n').unwrap_or(rest);
    }
    let mut empty = 0;
    while let Some(next) = rest.strip_prefix("\r\n").or_else(|| rest.strip_prefix(['\r', '\n'])) {
        rest = next;
        empty += 1;
    }
    (empty, text.len() - rest.len())
}
