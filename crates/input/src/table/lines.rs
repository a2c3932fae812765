//! Splits delimited text (CSV, TSV) into rows.

use super::TableLine;
use super::error::TableError;
use csv::{ReaderBuilder, StringRecord};
use std::ops::ControlFlow;

/// The supported field separators.
const SEPARATORS: &[u8] = b",;\t|";

/// Returns the separators to try and the text to parse. A leading `sep=;` line selects the
/// separator and is removed.
pub(super) fn candidate_separators(text: &str) -> (&[u8], &str) {
    let end = text.find(['\r', '\n']).unwrap_or(text.len());
    let (first, rest) = text.split_at(end);
    let directive = first.trim_matches(['"', ' ']);
    match directive.get(..4).filter(|start| start.eq_ignore_ascii_case("sep=")) {
        Some(_) if directive.len() == 5 => {
            let rest = rest.strip_prefix('\r').unwrap_or(rest);
            (&directive.as_bytes()[4..], rest.strip_prefix('\n').unwrap_or(rest))
        }
        // Treat `sep=` with nothing after it as a tab separator, because some programs trim the tab
        // from this line.
        Some(_) if directive.len() == 4 => (b"\t", rest.trim_start_matches(['\r', '\n'])),
        _ => (SEPARATORS, text),
    }
}

/// Calls `on_line` for each row, numbered as in a spreadsheet: empty rows count, and a cell may
/// contain line breaks.
pub(super) fn for_each_line(
    text: &str,
    separator: u8,
    mut on_line: impl FnMut(&TableLine<'_>) -> ControlFlow<()>,
) -> Result<(), TableError> {
    let mut reader = ReaderBuilder::new()
        .delimiter(separator)
        .flexible(true)
        .has_headers(false)
        .from_reader(text.as_bytes());
    let offset = |byte: u64| usize::try_from(byte).unwrap_or(text.len());
    let mut cells = StringRecord::new();
    let mut number = 0;
    loop {
        let from = offset(reader.position().byte());
        let has_record = reader.read_record(&mut cells);
        if !has_record.map_err(|error| TableError::Unreadable(error.into()))? {
            return Ok(());
        }
        let (empty, start) = skip_empty_lines(text, from);
        number += 1 + empty;
        let raw = text.get(start..offset(reader.position().byte())).unwrap_or_default();
        if on_line(&TableLine { number, cells: &cells, raw, separator, formats: &[] }).is_break() {
            return Ok(());
        }
    }
}

/// Counts the empty lines from this offset and returns where the next line starts. The offset may
/// be in the middle of the previous line's CRLF.
fn skip_empty_lines(text: &str, from: usize) -> (u64, usize) {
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
