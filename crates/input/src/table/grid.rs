//! Loads all the lines of a small file, for a reader that needs the whole of it to understand one
//! row.

use super::error::TableError;
use super::format::CellFormat;
use super::limits::{GRID_BYTES_MAX, GRID_LINES_MAX};
use super::sheet::{self, Workbook};
use super::{TableLine, Warnings, check_uncompressed, lines};
use characters::decode;
use csv::StringRecord;
use i18n::t;
use std::ops::ControlFlow;

/// The memory that a cell takes besides its text.
const CELL_BYTES: usize = size_of::<usize>() + size_of::<CellFormat>();

/// A sheet of a workbook, or the whole of a text file.
pub(crate) struct Tab {
    /// The name; empty for a text file.
    pub name: String,
    pub is_visible: bool,
    lines: Vec<StoredLine>,
}

struct StoredLine {
    number: u64,
    cells: StringRecord,
    raw: String,
    separator: u8,
    formats: Vec<CellFormat>,
}

impl Tab {
    /// Returns the lines that are not blank.
    pub fn lines(&self) -> Vec<TableLine<'_>> {
        let lines = self.lines.iter().map(|line| TableLine {
            number: line.number,
            cells: &line.cells,
            raw: &line.raw,
            separator: line.separator,
            formats: &line.formats,
        });
        lines.collect()
    }
}

/// Loads a file's tabs. `has_table` tells which separator a text file uses.
pub(crate) fn load_tabs(
    bytes: &[u8],
    has_table: impl Fn(&Tab) -> bool,
    warnings: &mut Warnings,
) -> Result<Vec<Tab>, TableError> {
    check_uncompressed(bytes)?;
    if sheet::is_workbook(bytes) {
        return load_workbook(bytes, warnings);
    }

    let text = decode(bytes);
    let (separators, text) = lines::candidate_separators(&text);
    let mut first = None;
    for separator in separators {
        let mut loader = Loader::default();
        lines::for_each_line(text, *separator, |line| loader.add(line))?;

        let tab = loader.take_tab(String::new(), true)?;
        if has_table(&tab) {
            return Ok(vec![tab]);
        }
        first.get_or_insert(tab);
    }
    Ok(Vec::from_iter(first))
}

fn load_workbook(bytes: &[u8], warnings: &mut Warnings) -> Result<Vec<Tab>, TableError> {
    let mut book = Workbook::open(bytes)?;
    book.warn_of_hidden_rows(warnings);
    if !book.reports_styles() {
        warnings.add(t!("import-workbook-styles-unknown"));
    }

    let mut loader = Loader::default();
    let mut tabs = Vec::new();
    for (name, is_visible) in book.sheets() {
        book.for_each_row(&name, |line| loader.add(line))?;
        tabs.push(loader.take_tab(name, is_visible)?);
    }
    Ok(tabs)
}

/// Collects lines within the limits, which apply to all tabs together.
#[derive(Default)]
struct Loader {
    lines: Vec<StoredLine>,
    line_count: usize,
    bytes: usize,
}

impl Loader {
    fn add(&mut self, line: &TableLine<'_>) -> ControlFlow<()> {
        if line.is_blank() {
            return ControlFlow::Continue(());
        }

        self.line_count += 1;
        self.bytes += line.raw.len() + line.cells.as_slice().len() + line.cells.len() * CELL_BYTES;
        if self.is_full() {
            return ControlFlow::Break(());
        }

        self.lines.push(StoredLine {
            number: line.number,
            // A clone would keep the capacity of the file's longest line.
            cells: line.cells.iter().collect(),
            raw: line.raw.to_owned(),
            separator: line.separator,
            formats: line.formats.to_vec(),
        });
        ControlFlow::Continue(())
    }

    fn is_full(&self) -> bool {
        self.line_count > GRID_LINES_MAX || self.bytes > GRID_BYTES_MAX
    }

    fn take_tab(&mut self, name: String, is_visible: bool) -> Result<Tab, TableError> {
        if self.is_full() {
            return Err(TableError::TooManyLines);
        }
        Ok(Tab { name, is_visible, lines: std::mem::take(&mut self.lines) })
    }
}
