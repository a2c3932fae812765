//! Finds the heading of a table, and separates the data rows below it from totals and other rows.

use super::cell::{clean, excerpt, is_formula_error};
use super::error::{RowError, TableError};
use super::heading::{Column, Heading, Row, column_letters};
use super::{LINE_BYTES_MAX, TableLine, Warnings};
use crate::normalize::normalize;
use crate::values::date_column::DateColumn;
use csv::StringRecord;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::ControlFlow;

/// Maximum number of title rows (titles, dates, authors) above the heading.
const TITLE_ROWS_MAX: usize = 20;

/// The labels of a row of totals.
const TOTAL_ROW_LABELS: [&str; 8] = [
    "TOTAL",
    "TOTALES",
    "TOTAL GENERAL",
    "TOTAL DE CAMAS",
    "GRAN TOTAL",
    "GRAND TOTAL",
    "SUBTOTAL",
    "SUMA",
];

/// Finds the heading row, then passes on the data rows below it.
pub(super) struct HeadingSearch<C> {
    heading: Option<Heading<C>>,
    /// The number of rows seen before the heading.
    title_row_count: usize,
    /// The text of the first title row.
    title: String,
    /// The previous row, kept as long as it could be the upper half of a two-row heading.
    previous_row: Option<StringRecord>,
    /// The best candidate heading among the rows that lack a required column, for the error
    /// message: its number of known columns, the missing column, and the text of its cells.
    closest_match: Option<(usize, &'static str, String)>,
    /// Indexes of the columns that have values but no heading.
    unnamed_columns: BTreeSet<usize>,
    /// What the dates of a workbook's columns show, by index.
    dates: BTreeMap<usize, DateColumn>,
}

impl<C> Default for HeadingSearch<C> {
    fn default() -> Self {
        Self {
            heading: None,
            title_row_count: 0,
            title: String::new(),
            previous_row: None,
            closest_match: None,
            unnamed_columns: BTreeSet::new(),
            dates: BTreeMap::new(),
        }
    }
}

impl<C: Column> HeadingSearch<C> {
    /// Processes one line of the file. Returns `Break` if the heading has not been found and the
    /// search should give up.
    pub(super) fn process_line(
        &mut self,
        line: &TableLine<'_>,
        on_row: &mut impl FnMut(&TableLine<'_>, Result<Row<'_, C>, RowError>),
    ) -> ControlFlow<()> {
        let is_oversized = line.raw.len() > LINE_BYTES_MAX;
        if is_oversized {
            if self.heading.is_none() {
                return ControlFlow::Break(());
            }
        } else if line.is_blank() || self.try_record_heading(line) {
            return ControlFlow::Continue(());
        }
        let Some(heading) = &self.heading else { return self.record_title(line) };
        // Skip totals, rows that only continue merged cells, and copies of the heading, which long
        // tables repeat on each printed page.
        let is_skipped =
            is_total(line) || *line.cells == heading.cells || is_merged_continuation(heading, line);
        if is_skipped || report_open_quote(heading, line, on_row) {
            return ControlFlow::Continue(());
        }
        let row = if is_oversized {
            Err(RowError::UnclosedQuote { line: line.number })
        } else {
            heading.parse_row(line)
        };
        if row.is_ok() {
            let has_no_heading = |at: usize| heading.cells.get(at).is_none_or(is_empty);
            let values = line.cells.iter().enumerate().filter(|(_, cell)| !cell.is_empty());
            let unnamed = values.filter(|(at, cell)| has_no_heading(*at) && !is_empty(cell));
            self.unnamed_columns.extend(unnamed.map(|(at, _)| at));
        }
        for index in heading.indexes().filter(|index| *index < line.formats.len()) {
            let is_date = line.format(index).is_date;
            self.dates.entry(index).or_default().learn(&line.cells[index], is_date);
        }
        on_row(line, row);
        ControlFlow::Continue(())
    }

    /// Records the line as the heading if it is one, either alone or combined with the line above.
    /// Returns whether it did.
    fn try_record_heading(&mut self, line: &TableLine<'_>) -> bool {
        let above = self.previous_row.take();
        if self.heading.is_some() && above.is_none() {
            return false;
        }
        let alone = Heading::<C>::from_cells(line.cells.clone());
        let is_complete = alone.first_missing_column().is_none();
        let mut heading = match above {
            _ if is_complete && self.heading.is_none() => alone,
            // Combine the two rows only if the lower one has at least two known headings, since a
            // single match may be a data value.
            Some(above) if alone.indexes().count() >= 2 => {
                Heading::from_cells(merge_heading_rows(&above, line.cells))
            }
            _ => return false,
        };
        if heading.first_missing_column().is_some() {
            return false;
        }
        self.previous_row = self.heading.is_none().then(|| heading.cells.clone());
        heading.title.clone_from(&self.title);
        self.heading = Some(heading);
        true
    }

    /// Records a line above the heading. It may be the table's title, or a heading that lacks a
    /// required column and should be quoted in the error. Returns `Break` after too many such
    /// lines.
    fn record_title(&mut self, line: &TableLine<'_>) -> ControlFlow<()> {
        let heading = Heading::<C>::from_cells(line.cells.clone());
        let matched_count = heading.indexes().count();
        if let Some(missing) = heading.first_missing_column()
            && self.closest_match.as_ref().is_none_or(|(most, ..)| matched_count > *most)
        {
            let seen: Vec<_> =
                line.cells.iter().take(12).map(|cell| excerpt(&clean(cell))).collect();
            self.closest_match = Some((matched_count, missing.heading(), seen.join(", ")));
        }
        if self.title_row_count == 0 {
            let cells = line.cells.iter().map(clean).filter(|cell| !cell.is_empty());
            self.title = cells.collect::<Vec<_>>().join(" ");
        }
        self.previous_row = Some(heading.cells);
        self.title_row_count += 1;
        if self.title_row_count < TITLE_ROWS_MAX {
            ControlFlow::Continue(())
        } else {
            ControlFlow::Break(())
        }
    }

    /// Whether the heading has been found.
    pub(super) fn is_found(&self) -> bool {
        self.heading.is_some()
    }

    /// Restarts the heading search, for another sheet or for the same text with another separator.
    pub(super) fn restart(&mut self) {
        *self = Self { closest_match: self.closest_match.take(), ..Self::default() };
    }

    /// Returns warnings for unused columns, or an error if no heading was found or the
    /// spreadsheet seems to have swapped days and months.
    pub(super) fn finish(self) -> Result<Warnings, TableError> {
        match (self.heading, self.closest_match) {
            (Some(heading), _) => {
                for (index, dates) in &self.dates {
                    if let Some(dates) = dates.swapped_example() {
                        let column = heading.describe(*index);
                        return Err(TableError::SwappedDates { column, dates });
                    }
                }

                let mut unread = heading.ignored_headings();
                unread.extend(
                    self.unnamed_columns.into_iter().map(|at| format!("({})", column_letters(at))),
                );
                let mut warnings = Warnings::default();
                warnings.add_unread_columns(&unread);
                heading.warn_of_choices(&mut warnings);
                Ok(warnings)
            }
            (None, None) => Err(TableError::Empty),
            (None, Some((_, column, headings))) => {
                Err(TableError::ColumnMissing { column, headings })
            }
        }
    }
}

fn is_empty(cell: &str) -> bool {
    cell.trim().is_empty()
}

/// Merges a two-row heading into one row. Each column takes the lower cell, or the upper cell if
/// the lower one is empty.
pub(crate) fn merge_heading_rows(upper: &StringRecord, lower: &StringRecord) -> StringRecord {
    let cell = |at| lower.get(at).filter(|cell| !is_empty(cell)).or_else(|| upper.get(at));
    (0..upper.len().max(lower.len())).map(|at| cell(at).unwrap_or_default()).collect()
}

/// Returns whether a line adds no data: all its values in the columns being read come from merged
/// cells that start in a row above.
fn is_merged_continuation<C: Column>(heading: &Heading<C>, line: &TableLine<'_>) -> bool {
    let is_new = |at| !line.format(at).is_merged && !line.cells.get(at).is_none_or(is_empty);
    line.formats.iter().any(|format| format.is_merged) && !heading.indexes().any(is_new)
}

/// Returns whether a line is a totals row. A label that starts in lower case, such as `total`, does
/// not count, because it may be a service code.
pub(crate) fn is_total(line: &TableLine<'_>) -> bool {
    let own = line.cells.iter().enumerate().filter(|(at, _)| !line.format(*at).is_merged);
    let mut cells = own.map(|(_, cell)| cell.trim()).filter(|cell| !cell.is_empty());
    let is_numeric = |cell| is_formula_error(cell) || !clean(cell).contains(char::is_alphabetic);
    cells.next().is_some_and(|label| {
        label.starts_with(['T', 'G', 'S']) && TOTAL_ROW_LABELS.contains(&normalize(label).as_str())
    }) && cells.all(is_numeric)
}

/// Returns whether an unclosed quotation mark has merged several lines into this row, and if so
/// reports an error for each merged line. Such a row contains a later line with enough separators
/// to be a row of its own.
pub(crate) fn report_open_quote<C: Column>(
    heading: &Heading<C>,
    line: &TableLine<'_>,
    on_row: &mut impl FnMut(&TableLine<'_>, Result<Row<'_, C>, RowError>),
) -> bool {
    let width = heading.width;
    let separators = |raw: &str| raw.bytes().filter(|byte| *byte == line.separator).count();
    let is_whole_row = |text: &str| width > 1 && separators(text) + 1 >= width;
    // A later line with enough separators is not proof of an unclosed quote: a valid line break in
    // the first cell has the same effect. So also require that the row has the wrong width or that
    // the separators ended up inside a cell.
    let has_open_quote = line.raw.lines().skip(1).any(is_whole_row)
        && (!heading.has_same_width(line)
            || line.cells.iter().any(|cell| cell.contains('\n') && is_whole_row(cell)));
    if has_open_quote {
        for (number, raw) in (line.number..).zip(line.raw.lines()) {
            let cells = raw.split(char::from(line.separator)).collect();
            let merged_line = TableLine { number, cells: &cells, raw, ..*line };
            on_row(&merged_line, Err(RowError::UnclosedQuote { line: line.number }));
        }
    }
    has_open_quote
}
