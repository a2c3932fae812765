//! Rows of the sheets of a workbook.

use super::archive::{self, WorkbookLayout};
use super::error::TableError;
use super::format::CellFormat;
use super::limits::{LINE_BYTES_MAX, LOADED_CELLS_MAX};
use super::sheet_value::to_text;
use super::{TableLine, Warnings};
use calamine::{
    DataType, Dimensions, Reader, SheetVisible, Sheets, Xls, XlsError, XlsOptions,
    open_workbook_auto_from_rs,
};
use i18n::t;
use std::collections::BTreeMap;
use std::io::Cursor;
use std::ops::ControlFlow;

/// Maximum number of columns read from a sheet; the widest table has about 70. This keeps a stray
/// cell far to the right from widening a row.
const COLUMNS_MAX: u32 = 1_024;

/// The magic bytes of workbooks: ZIP for current formats, and Microsoft's OLE container for `.xls`
/// and password-protected files.
const MAGIC_BYTES: [&[u8]; 2] = [b"PK\x03\x04", b"\xd0\xcf\x11\xe0"];

/// The number of trailing bytes of a ZIP archive that are searched for its file names.
const ZIP_DIRECTORY_BYTES: usize = 64 << 10;

/// Returns whether the bytes start like a workbook. Other ZIP archives also match.
pub(super) fn is_workbook(bytes: &[u8]) -> bool {
    MAGIC_BYTES.iter().any(|start| bytes.starts_with(start))
}

/// An open workbook that is within the size limits.
pub(super) struct Workbook<'a> {
    book: Sheets<Cursor<&'a [u8]>>,
    layout: WorkbookLayout,
}

impl<'a> Workbook<'a> {
    pub fn open(bytes: &'a [u8]) -> Result<Self, TableError> {
        if bytes.starts_with(MAGIC_BYTES[0]) {
            let layout = archive::inspect_workbook(bytes)?;
            let book =
                open_workbook_auto_from_rs(Cursor::new(bytes)).map_err(|_| open_error(bytes))?;
            return Ok(Self { book, layout });
        }
        let mut options = XlsOptions::default();
        options.max_cells = LOADED_CELLS_MAX;
        match Xls::new_with_options(Cursor::new(bytes), options) {
            Ok(book) => Ok(Self { book: Sheets::Xls(book), layout: WorkbookLayout::default() }),
            Err(XlsError::CellLimitExceeded { .. }) => {
                Err(TableError::TooManyCells { cells_max: LOADED_CELLS_MAX })
            }
            Err(_) => Err(open_error(bytes)),
        }
    }

    /// The name of each sheet, and whether it is visible.
    pub fn sheets(&self) -> Vec<(String, bool)> {
        let sheets = self.book.sheets_metadata().iter();
        sheets.map(|sheet| (sheet.name.clone(), sheet.visible == SheetVisible::Visible)).collect()
    }

    /// Warns if any sheet of an `.xlsx` or `.ods` workbook has a hidden row.
    pub fn warn_of_hidden_rows(&self, warnings: &mut Warnings) {
        if self.layout.has_hidden_rows {
            warnings.add(t!("import-hidden-rows"));
        }
    }

    /// Whether the formats of its cells include their styles.
    pub fn reports_styles(&self) -> bool {
        matches!(self.book, Sheets::Xlsx(_))
    }

    /// Passes the non-empty rows of the sheet `name` to `on_line`, until `on_line` returns `Break`.
    pub fn for_each_row(
        &mut self,
        name: &str,
        on_line: impl FnMut(&TableLine<'_>) -> ControlFlow<()>,
    ) -> Result<(), TableError> {
        let mut rows = RowAssembler::new(self.merged_ranges(name), on_line);
        match &mut self.book {
            Sheets::Xlsx(book) => {
                // A sheet that holds only a chart has no cells, so treat it as empty.
                let Ok(mut cells) = book.worksheet_cells_reader(name) else { return Ok(()) };
                let styles: Vec<_> = cells.styles().iter().map(CellFormat::from_style).collect();
                while let Some((cell, style)) =
                    cells.next_cell_with_style_id().map_err(TableError::unreadable_workbook)?
                {
                    let style = styles.get(style).copied().unwrap_or(CellFormat::PLAIN);
                    if rows.add(cell.get_position(), cell.get_value(), style)?.is_break() {
                        return Ok(());
                    }
                }
            }
            Sheets::Xlsb(book) => {
                let Ok(mut cells) = book.worksheet_cells_reader(name) else { return Ok(()) };
                while let Some(cell) = cells.next_cell().map_err(TableError::unreadable_workbook)? {
                    if rows
                        .add(cell.get_position(), cell.get_value(), CellFormat::PLAIN)?
                        .is_break()
                    {
                        return Ok(());
                    }
                }
            }
            book => {
                let range = book.worksheet_range(name).map_err(TableError::unreadable_workbook)?;
                let (top, left) = range.start().unwrap_or_default();
                for (down, right, value) in range.used_cells() {
                    let down = u32::try_from(down).unwrap_or(u32::MAX);
                    let right = u32::try_from(right).unwrap_or(u32::MAX);
                    let position = (top.saturating_add(down), left.saturating_add(right));
                    if rows.add(position, value, CellFormat::PLAIN)?.is_break() {
                        return Ok(());
                    }
                }
            }
        }
        rows.finish_row().map(drop)
    }

    /// Returns the ranges of merged cells in a sheet. Errors are ignored here: a chart sheet has no
    /// such ranges, and a corrupt sheet fails later when its cells are read.
    fn merged_ranges(&mut self, name: &str) -> Vec<Dimensions> {
        let index = self.book.sheets_metadata().iter().position(|sheet| sheet.name == name);
        let merges = match &mut self.book {
            Sheets::Xlsx(_) if !self.layout.has_merged_cells => None,
            Sheets::Xlsx(book) => book.merge_cells_by_sheet_name(name).ok(),
            Sheets::Xlsb(book) => book.merge_cells_by_sheet_name(name).ok(),
            Sheets::Xls(book) => book.merge_cells_by_sheet_name(name).ok(),
            Sheets::Ods(_) => index.and_then(|index| self.layout.ods_merges.get(index).cloned()),
        };
        merges.unwrap_or_default()
    }
}

/// Returns the error for a ZIP or OLE file that cannot be opened.
fn open_error(bytes: &[u8]) -> TableError {
    let names = &bytes[bytes.len().saturating_sub(ZIP_DIRECTORY_BYTES)..];
    let has = |name: &[u8]| names.windows(name.len()).any(|part| part == name);
    if bytes.starts_with(MAGIC_BYTES[0]) && !has(b"[Content_Types].xml") && !has(b"content.xml") {
        return TableError::NeedsDecompression { command: "unzip -p" };
    }
    TableError::unreadable_workbook("it is corrupt or password-protected")
}

/// Assembles a stream of cells into rows. The value of a merged cell is repeated in every row that
/// the cell spans, in its leftmost column.
struct RowAssembler<F> {
    cells: Vec<String>,
    formats: Vec<CellFormat>,
    /// The length of the text in `cells`.
    row_bytes: usize,
    /// The 0-based index of the current row.
    row: u32,
    /// Maps the first row and column of each vertically merged cell to its last row.
    merges: BTreeMap<(u32, u32), u32>,
    /// For each column inside a vertically merged cell, that cell's last row, value and format.
    open_merges: BTreeMap<usize, (u32, String, CellFormat)>,
    on_line: F,
}

impl<F: FnMut(&TableLine<'_>) -> ControlFlow<()>> RowAssembler<F> {
    fn new(merges: Vec<Dimensions>, on_line: F) -> Self {
        let vertical = merges.into_iter().filter(|merge| merge.end.0 > merge.start.0);
        let merges = vertical.map(|merge| (merge.start, merge.end.0)).collect();
        Self {
            cells: Vec::new(),
            formats: Vec::new(),
            row_bytes: 0,
            row: 0,
            merges,
            open_merges: BTreeMap::new(),
            on_line,
        }
    }

    fn add(
        &mut self,
        (row, column): (u32, u32),
        value: &impl DataType,
        style: CellFormat,
    ) -> Result<ControlFlow<()>, TableError> {
        if row != self.row {
            if self.finish_row()?.is_break() {
                return Ok(ControlFlow::Break(()));
            }
            self.row = row;
        }
        if column < COLUMNS_MAX && !value.is_empty() {
            let text = to_text(value);
            let is_date = value.is_datetime() || value.is_datetime_iso();
            let format = CellFormat { is_date, ..style };
            if let Some(last) = self.merges.get(&(row, column)) {
                self.open_merges.insert(column as usize, (*last, text.clone(), format));
            }
            self.set(column as usize, text, format)?;
        }
        Ok(ControlFlow::Continue(()))
    }

    fn set(&mut self, column: usize, text: String, format: CellFormat) -> Result<(), TableError> {
        self.row_bytes += text.len();
        if self.row_bytes > LINE_BYTES_MAX {
            let line = self.row as usize + 1;
            return Err(TableError::LineTooLong { line, bytes_max: LINE_BYTES_MAX });
        }
        self.cells.resize(self.cells.len().max(column + 1), String::new());
        self.cells[column] = text;
        self.formats.resize(self.cells.len(), CellFormat::PLAIN);
        self.formats[column] = format;
        Ok(())
    }

    /// Completes the current row and passes it to `on_line`. A row is skipped if its only values
    /// come from merged cells that start in a row above.
    fn finish_row(&mut self) -> Result<ControlFlow<()>, TableError> {
        if self.cells.is_empty() {
            return Ok(ControlFlow::Continue(()));
        }
        let row = self.row;
        self.open_merges.retain(|_, (last, ..)| *last >= row);
        for (column, (_, text, format)) in self.open_merges.clone() {
            let begins_here =
                u32::try_from(column).is_ok_and(|at| self.merges.contains_key(&(row, at)));
            if !begins_here {
                self.set(column, text, CellFormat { is_merged: true, ..format })?;
            }
        }
        let cells = self.cells.drain(..).collect();
        let formats = std::mem::take(&mut self.formats);
        self.row_bytes = 0;
        let number = u64::from(row) + 1;
        Ok((self.on_line)(&TableLine {
            number,
            cells: &cells,
            raw: "",
            separator: b'\t',
            formats: &formats,
        }))
    }
}

#[cfg(test)]
pub(crate) mod tests;
