//! Prints records in the requested format.

use api_columns::{
    Cell, Column, Row, Rows, TableSchema, escape_formula, local_time, local_time_key,
    record_fields, time_columns,
};
use comfy_table::{CellAlignment, ContentArrangement, Table, presets};
use i18n::{Language, t};
use serde::{Serialize, Serializer};
use std::io::{self, Write};

/// The output format for records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, clap::ValueEnum)]
pub enum Format {
    /// A human-readable table.
    #[default]
    Table,
    /// One JSON document: a list, or an object for commands that return a single record.
    Json,
    /// One JSON record per line.
    Ndjson,
    /// Comma-separated values, with a header line of keys.
    Csv,
    /// CSV that Excel opens without garbling accents or changing codes.
    Excel,
}

/// Returns the terminal's width, or `None` if stdout is not a terminal.
#[must_use]
pub fn terminal_width() -> Option<u16> {
    Table::new().width()
}

/// Prints records to one writer.
pub struct Printer<W: Write> {
    out: W,
    format: Format,
    language: Language,
    terminal_width: usize,
}

impl<W: Write> Printer<W> {
    /// Creates a printer that writes to `out`.
    pub const fn new(out: W, format: Format, language: Language) -> Self {
        Self { out, format, language, terminal_width: usize::MAX }
    }

    /// Sets the maximum line width. A wider table is printed vertically, record by record. `None`
    /// means no limit.
    #[must_use]
    pub fn with_max_width(self, width: Option<u16>) -> Self {
        Self { terminal_width: width.map_or(usize::MAX, usize::from), ..self }
    }

    /// Prints a complete table.
    ///
    /// # Errors
    /// Returns any error from the writer.
    pub fn print_table<T>(&mut self, sheet: &TableSchema<T>, rows: &[Row<T>]) -> io::Result<()> {
        self.print_rows(&sheet.with_rows(rows.iter().cloned()))
    }

    /// Like [`Self::print_table`], but takes `Rows`, which include their column definitions, so no
    /// `TableSchema` is needed.
    ///
    /// # Errors
    /// Returns any error from the writer.
    pub fn print_rows(&mut self, rows: &Rows) -> io::Result<()> {
        let columns = rows.columns();
        match self.format {
            Format::Table => {
                let table = self.build_table(rows).trim_fmt();
                if rows.is_empty()
                    || table.lines().all(|line| line.chars().count() <= self.terminal_width)
                {
                    return writeln!(self.out, "{table}");
                }
                for (index, row) in rows.iter().enumerate() {
                    if index > 0 {
                        writeln!(self.out)?;
                    }
                    self.print_vertically(columns, row)?;
                }
                Ok(())
            }
            Format::Json => {
                let records: Vec<_> = rows.iter().map(|row| Record(columns, row)).collect();
                serde_json::to_writer_pretty(&mut self.out, &records)?;
                writeln!(self.out)
            }
            Format::Ndjson => rows.iter().try_for_each(|row| self.print_cells(columns, row)),
            Format::Csv | Format::Excel => {
                self.print_headings(columns)?;
                rows.iter().try_for_each(|row| self.print_cells(columns, row))
            }
        }
    }

    /// Prints a single record; in table format, one value per line.
    ///
    /// # Errors
    /// Returns any error from the writer.
    pub fn print_record<T>(&mut self, sheet: &TableSchema<T>, row: &Row<T>) -> io::Result<()> {
        let columns = sheet.columns();
        match self.format {
            Format::Table => self.print_vertically(columns, row),
            Format::Json => {
                serde_json::to_writer_pretty(&mut self.out, &Record(columns, row))?;
                writeln!(self.out)
            }
            Format::Ndjson | Format::Csv | Format::Excel => {
                self.print_table(sheet, std::slice::from_ref(row))
            }
        }
    }

    /// Prints a record's values one per line, skipping empty ones.
    fn print_vertically(&mut self, columns: &[Column], row: &[Cell]) -> io::Result<()> {
        let title = |column: &Column| column.titles.into_language(self.language);
        let width = columns.iter().map(|c| title(c).chars().count()).max().unwrap_or(0);
        let non_empty = columns.iter().zip(row).filter(|(_, cell)| **cell != Cell::Empty);
        for (column, cell) in non_empty {
            let title = title(column);
            let value = cell.to_display_text(self.language);
            writeln!(self.out, "{title:width$}  {value}")?;
        }
        Ok(())
    }

    /// Prints the header of a streamed table, whose rows are printed as they arrive.
    ///
    /// # Errors
    /// Returns any error from the writer.
    pub fn print_header<T>(&mut self, sheet: &TableSchema<T>) -> io::Result<()> {
        self.print_headings(sheet.columns())
    }

    fn print_headings(&mut self, columns: &[Column]) -> io::Result<()> {
        match self.format {
            Format::Excel => {
                // Without a byte order mark, Excel assumes the system's code page.
                self.out.write_all("\u{feff}".as_bytes())?;
                let language = self.language;
                let titles = columns.iter().map(|column| excel_title(column, language));
                let local_times = time_columns(columns).map(|(_, column)| {
                    t!(language, "column-in-local-time", title = excel_title(column, language))
                });
                write_csv_line(&mut self.out, titles.chain(local_times))
            }
            Format::Csv => {
                let fields = columns.iter().map(|column| column.key.to_owned());
                write_csv_line(
                    &mut self.out,
                    fields.chain(time_columns(columns).map(|(_, column)| local_time_key(column))),
                )
            }
            Format::Table | Format::Json | Format::Ndjson => Ok(()),
        }
    }

    /// Prints one row of a streamed table. JSON is printed as one record per line.
    ///
    /// # Errors
    /// Returns any error from the writer.
    pub fn print_streamed_row<T>(
        &mut self,
        sheet: &TableSchema<T>,
        row: &Row<T>,
    ) -> io::Result<()> {
        self.print_cells(sheet.columns(), row)
    }

    fn print_cells(&mut self, columns: &[Column], row: &[Cell]) -> io::Result<()> {
        match self.format {
            Format::Csv | Format::Excel => {
                let field = |cell| match self.format {
                    Format::Excel => excel_field(cell, self.language),
                    _ => csv_field(cell),
                };
                let local_times = time_columns(columns)
                    .map(|(index, _)| local_time(&row[index]).unwrap_or_default());
                write_csv_line(
                    &mut self.out,
                    row.iter().map(field).chain(local_times.map(str::to_owned)),
                )?;
            }
            Format::Json | Format::Ndjson => {
                serde_json::to_writer(&mut self.out, &Record(columns, row))?;
                writeln!(self.out)?;
            }
            Format::Table => {
                let non_empty = row.iter().filter(|cell| **cell != Cell::Empty);
                let texts: Vec<String> =
                    non_empty.map(|cell| cell.to_display_text(self.language)).collect();
                writeln!(self.out, "{}", texts.join("  "))?;
            }
        }
        self.out.flush()
    }

    /// Builds a table, omitting columns that are empty in every row.
    fn build_table(&self, rows: &Rows) -> Table {
        let columns = rows.columns();
        let has_values =
            |index: &usize| rows.is_empty() || rows.iter().any(|row| row[*index] != Cell::Empty);
        let shown: Vec<usize> = (0..columns.len()).filter(has_values).collect();
        let mut table = Table::new();
        table.load_style(presets::NOTHING).set_content_arrangement(ContentArrangement::Disabled);
        table.set_header(
            shown
                .iter()
                .map(|index| columns[*index].titles.into_language(self.language).to_uppercase()),
        );
        for row in rows.iter() {
            table.add_row(shown.iter().map(|index| {
                let cell = &row[*index];
                let alignment =
                    if cell.is_number() { CellAlignment::Right } else { CellAlignment::Left };
                comfy_table::Cell::new(cell.to_display_text(self.language)).set_alignment(alignment)
            }));
        }
        for column in table.column_iter_mut() {
            column.set_padding((0, 2));
        }
        table
    }
}

/// One record as JSON, with its fields in column order.
struct Record<'a>(&'a [Column], &'a [Cell]);

impl Serialize for Record<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(record_fields(self.0, self.1))
    }
}

/// Formats a cell as a CSV field, escaping user text that looks like a formula.
fn csv_field(cell: &Cell) -> String {
    match cell {
        Cell::Text(_) | Cell::List(_) => escape_formula(&cell.to_csv_field()).into_owned(),
        _ => cell.to_csv_field(),
    }
}

/// Returns a column's title with its unit, which a table would show in each cell.
fn excel_title(column: &Column, language: Language) -> String {
    let title = column.titles.into_language(language);
    match column.key.rsplit('_').next() {
        Some("metres") => format!("{title} (m)"),
        Some("seconds") => format!("{title} (s)"),
        _ => title.to_owned(),
    }
}

/// Formats a cell for Excel. Digits that it would change, by dropping a leading zero or plus sign
/// or by showing an exponent, are written as `="007"`.
fn excel_field(cell: &Cell, language: Language) -> String {
    /// The most digits that Excel's General format shows without an exponent.
    const PLAIN_DIGITS_MAX: usize = 11;

    if matches!(cell, Cell::Label { .. }) {
        return cell.to_display_text(language);
    }

    let field = csv_field(cell);
    let is_quantity = matches!(cell, Cell::Count(_) | Cell::Decimal { .. });
    let digits = field.strip_prefix('+').unwrap_or(&field);
    let is_code = !is_quantity && digits.len() > 1 && digits.bytes().all(|it| it.is_ascii_digit());
    if is_code && (field.starts_with(['0', '+']) || digits.len() > PLAIN_DIGITS_MAX) {
        format!("=\"{field}\"")
    } else {
        field
    }
}

fn write_csv_line(out: impl Write, fields: impl Iterator<Item = String>) -> io::Result<()> {
    let mut writer = csv::Writer::from_writer(out);
    writer.write_record(fields.collect::<Vec<_>>()).map_err(io::Error::other)?;
    writer.flush()
}
