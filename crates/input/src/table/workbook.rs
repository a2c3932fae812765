//! Writes an `.xlsx` workbook: a sheet of text with drop-down lists, and a second sheet that holds
//! the lists.

use api_columns::Cell;
use i18n::{Language, Message, t};
use rust_xlsxwriter::utility::cell_range_absolute;
use rust_xlsxwriter::{DataValidation, Formula, RowNum, Workbook, Worksheet, XlsxError};
use std::io;

/// The index of a sheet's last row.
const LAST_ROW: RowNum = 1_048_575;

/// The width of a column, in characters.
const COLUMN_WIDTH: u8 = 22;

/// A column of the first sheet.
pub(crate) struct SheetColumn<'a> {
    pub heading: &'static str,
    /// The cells below the heading.
    pub cells: Vec<&'a str>,
    /// The values of the column's drop-down list; empty for none.
    pub choices: Vec<&'a str>,
}

impl SheetColumn<'_> {
    /// Creates a column without cells or a list.
    pub fn new(heading: Message, language: Language) -> Self {
        Self { heading: heading.into_language(language), cells: Vec::new(), choices: Vec::new() }
    }
}

/// Returns a workbook that has these rows in place of the columns' cells. A row may be short.
pub(crate) fn write_rows<'a>(
    language: Language,
    mut columns: Vec<SheetColumn<'a>>,
    rows: &'a [Vec<String>],
) -> io::Result<Vec<u8>> {
    for (index, column) in columns.iter_mut().enumerate() {
        column.cells = rows.iter().map(|row| row.get(index).map_or("", String::as_str)).collect();
    }
    write([t!(language, "import-template-sheet"), t!(language, "setup-template-choices")], &columns)
}

/// Formats a cell so that both people and the parsers read it.
pub(crate) fn cell_text(cell: &Cell, language: Language) -> String {
    match cell {
        Cell::Label { .. } | Cell::List(_) | Cell::Flag(_) => cell.to_display_text(language),
        _ => cell.to_csv_field(),
    }
}

/// Returns a heading in each language.
pub(crate) fn spellings(heading: Message) -> [&'static str; 2] {
    [Language::Es, Language::En].map(|language| heading.into_language(language))
}

/// Returns a workbook whose two sheets have these names, which must be single words.
pub(crate) fn write(names: [&str; 2], columns: &[SheetColumn<'_>]) -> io::Result<Vec<u8>> {
    build(names, columns).map_err(io::Error::other)
}

fn build([first, second]: [&str; 2], columns: &[SheetColumn<'_>]) -> Result<Vec<u8>, XlsxError> {
    let mut table = sheet(first, columns.iter().map(|it| (it.heading, &it.cells[..])))?;
    let with_choices = || (0..).zip(columns).filter(|(_, column)| !column.choices.is_empty());
    let lists = sheet(second, with_choices().map(|(_, it)| (it.heading, &it.choices[..])))?;

    for (list, (index, column)) in (0..).zip(with_choices()) {
        let last =
            RowNum::try_from(column.choices.len()).or(Err(XlsxError::RowColumnLimitError))?;
        let source = format!("{second}!{}", cell_range_absolute(1, list, last, list));
        // The import also understands synonyms, so the sheet accepts any text.
        let choices = DataValidation::new()
            .allow_list_formula(Formula::new(source))
            .show_error_message(false);
        table.add_data_validation(1, index, LAST_ROW, index, &choices)?;
    }

    let mut workbook = Workbook::new();
    workbook.push_worksheet(table);
    workbook.push_worksheet(lists);
    workbook.save_to_buffer()
}

/// Returns a sheet with these headings and cells. The headings stay in view while it scrolls.
fn sheet<'a>(
    name: &str,
    columns: impl Iterator<Item = (&'a str, &'a [&'a str])>,
) -> Result<Worksheet, XlsxError> {
    let mut sheet = Worksheet::new();
    sheet.set_name(name)?.set_freeze_panes(1, 0)?;
    for (index, (heading, cells)) in (0..).zip(columns) {
        sheet.set_column_width(index, COLUMN_WIDTH)?.write_string(0, index, heading)?;
        sheet.write_column(1, index, cells.iter().copied())?;
    }
    Ok(sheet)
}
