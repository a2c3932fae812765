//! Matches a table's headings to known columns, and gives access to a row's cells by column.

use super::cell::{clean, excerpt, is_formula_error};
use super::error::{RowError, column_error};
use super::format::CellFormat;
use super::{TableLine, Warnings};
use crate::normalize::normalize;
use crate::values::error::ValueError;
use api::Order as _;
use csv::StringRecord;
use i18n::{Message, Texts, t};
use std::borrow::Cow;
use std::collections::BTreeSet;

/// The columns of one kind of table.
pub trait Column: Copy + Eq + 'static {
    /// Each column with its accepted headings, which match regardless of case and accents. Messages
    /// use the first heading. If a table has several of a column's headings, the one that comes
    /// first in this list is read. Unless that is the list's first heading or the column is
    /// [`Self::RANKED`], a row in which they disagree is rejected.
    const HEADINGS: &'static [(Self, &'static [&'static str])];
    /// The required columns: a table must have at least one column of each group.
    const REQUIRED: &'static [&'static [Self]];
    /// The columns whose headings are listed from the most to the least specific, so that the first
    /// one present is right even if the others hold something else.
    const RANKED: &'static [Self] = &[];
    /// The columns whose cells keep their line breaks, which separate the items of a list.
    const MULTILINE: &'static [Self] = &[];
    /// Columns that are unsafe to overlook, each with parts of words, in upper case, that identify
    /// it if none of its headings matches.
    const KEYWORDS: &'static [(Self, &'static [&'static str])] = &[];
    /// Headings that have several meanings, each with the one that is assumed, for a warning.
    const ASSUMPTIONS: &'static [(&'static str, Message)] = &[];
    /// Words that are ignored when headings are compared, such as `DE`. They must be in upper case.
    const HEADING_STOP_WORDS: &'static [&'static str] = &[];
    /// Whether spaces in headings are ignored, so that `Num Beds` matches `numBeds`.
    const IGNORES_HEADING_SPACES: bool = false;
    /// Whether a formula error such as `#REF!` counts as an empty cell instead of failing its line.
    const IGNORES_FORMULA_ERRORS: bool = false;
    /// Whether the first of several sheets with the table is read, with a warning. It suits a file
    /// that a program sends unattended. Otherwise such a workbook is rejected.
    const READS_FIRST_SHEET: bool = false;
    /// Whether the caller decides what a struck-through row means. Otherwise it is an error.
    const ACCEPTS_STRUCK_ROWS: bool = false;

    /// Returns the heading that messages use for this column.
    #[must_use]
    fn heading(self) -> &'static str {
        let entry = Self::HEADINGS.iter().find(|(column, _)| *column == self);
        entry.and_then(|(_, headings)| headings.first()).unwrap_or(&"?")
    }

    /// Returns the columns printed by the command that lists this kind of table. When that output
    /// is read back as input, these columns cause no unread-column warning.
    #[must_use]
    fn output_columns() -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns whether `heading` names a column that cupo prints in its output but does not read as
    /// input.
    #[must_use]
    fn is_output_only(heading: &str) -> bool {
        // In printed output, each time column `x` is followed by a column `x_local` with the local
        // time.
        let key = heading.strip_suffix("_local").unwrap_or(heading);
        let is_read = Self::HEADINGS.iter().any(|(_, headings)| headings.contains(&heading));
        !is_read && Self::output_columns().contains(&key)
    }
}

/// Normalises a heading for comparison. `%` is kept as a word, so that `% OCUPADAS` does not match
/// `OCUPADAS`.
pub(crate) fn normalize_heading<C: Column>(heading: &str) -> String {
    let plain = normalize(&heading.replace('%', " percent "));
    // Drop "No. de" ("number of"), but keep a plain "No", which is a negation, as in "No
    // disponibles".
    let words: Vec<_> = plain
        .strip_prefix("NO DE ")
        .unwrap_or(&plain)
        .split(' ')
        .filter(|word| !C::HEADING_STOP_WORDS.contains(word))
        .collect();
    let separator = if C::IGNORES_HEADING_SPACES { "" } else { " " };
    if words.is_empty() { plain.clone() } else { words.join(separator) }
}

/// A column's name in a spreadsheet: `A` for index 0, `AA` for 26.
pub(crate) fn column_letters(index: usize) -> String {
    let last = ('A'..='Z').nth(index % 26).unwrap_or_default();
    let first = (index / 26).checked_sub(1).map(column_letters).unwrap_or_default();
    format!("{first}{last}")
}

/// Returns the number of cells up to the last that has a heading.
pub(crate) fn heading_width(cells: &StringRecord) -> usize {
    let has_text = |cell: &str| cell.contains('%') || !normalize(cell).is_empty();
    (0..cells.len()).rfind(|index| has_text(&cells[*index])).map_or(0, |last| last + 1)
}

/// The heading row of a table, with the position of each known column.
#[derive(Clone, Debug)]
pub(crate) struct Heading<C> {
    /// The text of each heading.
    pub cells: StringRecord,
    /// The first line above the heading; empty if there is none.
    pub title: String,
    positions: Vec<(C, usize)>,
    rivals: Vec<Rival>,
    /// The number of cells up to the last non-empty heading.
    pub width: usize,
}

/// A second column that could hold the same field as one that is read.
#[derive(Clone, Copy, Debug)]
struct Rival {
    /// The field's first heading.
    column: &'static str,
    /// The positions of the column that is read, and of the second one.
    indexes: [usize; 2],
    /// Whether the headings do not tell which is right.
    must_agree: bool,
}

/// Returns the positions of the normalised headings that could name a column, best first.
fn matching_indexes<C: Column>(column: C, headings: &[&str], keys: &[String]) -> Vec<usize> {
    let headings: Vec<_> = headings.iter().copied().map(normalize_heading::<C>).collect();
    let rank = |index: &usize| headings.iter().position(|heading| *heading == keys[*index]);
    let mut indexes: Vec<_> = (0..keys.len()).filter(|index| rank(index).is_some()).collect();
    indexes.order_by_key(rank);
    if indexes.is_empty()
        && let Some((_, words)) = C::KEYWORDS.iter().find(|(other, _)| *other == column)
    {
        indexes.extend((0..keys.len()).filter(|at| words.iter().any(|it| keys[*at].contains(it))));
    }
    indexes
}

impl<C: Column> Heading<C> {
    /// Matches a row's cells to known columns.
    pub fn from_cells(cells: StringRecord) -> Self {
        let keys: Vec<String> = cells.iter().map(normalize_heading::<C>).collect();
        let mut positions = Vec::new();
        let mut rivals = Vec::new();
        for &(column, headings) in C::HEADINGS {
            let indexes = matching_indexes(column, headings, &keys);
            let Some((&read, others)) = indexes.split_first() else { continue };
            positions.push((column, read));
            let is_preferred = C::RANKED.contains(&column)
                || keys[read] == normalize_heading::<C>(column.heading());
            rivals.extend(others.iter().map(|&other| Rival {
                column: column.heading(),
                indexes: [read, other],
                must_agree: !is_preferred || keys[read] == keys[other],
            }));
        }
        let width = heading_width(&cells);
        Self { cells, title: String::new(), positions, rivals, width }
    }

    /// Warns of each choice between columns, and of each heading whose meaning is assumed.
    pub fn warn_of_choices(&self, warnings: &mut Warnings) {
        for rival in self.rivals.iter().filter(|rival| !rival.must_agree) {
            let [read, other] = rival.indexes.map(|index| self.describe(index));
            warnings.add(t!("import-column-preferred", read, other, column = rival.column));
        }
        for index in self.indexes() {
            let key = normalize_heading::<C>(&self.cells[index]);
            let assumed = C::ASSUMPTIONS.iter().find(|(it, _)| normalize_heading::<C>(it) == key);
            if let Some((_, meaning)) = assumed {
                let meaning: Texts<String> = (*meaning).into();
                warnings.add(t!("import-column-assumed", read = self.describe(index), meaning));
            }
        }
    }

    /// Returns a column's heading and its letter, which tells equal headings apart.
    pub fn describe(&self, index: usize) -> String {
        format!("{:?} ({})", excerpt(&clean(&self.cells[index])), column_letters(index))
    }

    fn check_rivals(&self, line: &TableLine<'_>) -> Result<(), RowError> {
        for rival in self.rivals.iter().filter(|rival| rival.must_agree) {
            let [read, other] =
                rival.indexes.map(|at| clean(line.cells.get(at).unwrap_or_default()));
            if !other.is_empty() && read != other {
                let headings = rival.indexes.map(|index| self.describe(index));
                return Err(RowError::AmbiguousColumns { column: rival.column, headings });
            }
        }
        Ok(())
    }

    /// Returns the first required column that is missing.
    pub fn first_missing_column(&self) -> Option<C> {
        let missing =
            C::REQUIRED.iter().find(|group| !group.iter().any(|column| self.has(*column)));
        missing.and_then(|group| group.first()).copied()
    }

    /// Returns the positions, within a row, of the cells that belong to known columns.
    pub fn indexes(&self) -> impl Iterator<Item = usize> {
        self.positions.iter().map(|(_, index)| *index)
    }

    /// Returns the headings that match no known column, except those of output-only columns that
    /// cupo itself prints.
    pub fn ignored_headings(&self) -> Vec<String> {
        let rivals: BTreeSet<_> = self.rivals.iter().map(|rival| rival.indexes[1]).collect();
        let cells = self.cells.iter().map(clean).enumerate();
        let unread = cells.filter(|(index, name)| {
            !name.is_empty()
                && !C::is_output_only(name)
                && self.indexes().all(|read| read != *index)
                && !rivals.contains(index)
        });
        unread.map(|(_, name)| name.into_owned()).collect()
    }

    /// Returns the position of a column's cell within a row.
    pub fn index_of(&self, column: C) -> Option<usize> {
        self.positions.iter().find(|(candidate, _)| *candidate == column).map(|(_, index)| *index)
    }

    pub fn has(&self, column: C) -> bool {
        self.index_of(column).is_some()
    }

    /// Whether a line has the right number of cells.
    pub fn has_same_width(&self, line: &TableLine<'_>) -> bool {
        // A workbook's cells have fixed positions. In a text file, an extra separator would shift
        // all later cells.
        line.is_from_workbook() || (self.width..=self.cells.len()).contains(&line.cells.len())
    }

    pub fn parse_row<'a>(&'a self, line: &TableLine<'a>) -> Result<Row<'a, C>, RowError> {
        if !self.has_same_width(line) {
            return Err(RowError::WrongFieldCount {
                expected: self.cells.len(),
                found: line.cells.len(),
            });
        }
        self.check_rivals(line)?;
        let is_struck = |index| line.format(index).is_struck;
        if !C::ACCEPTS_STRUCK_ROWS && self.indexes().any(is_struck) {
            return Err(RowError::StruckThrough);
        }

        let cells = self.positions.iter().map(|(column, index)| {
            let cell = line.cells.get(*index).unwrap_or_default();
            if is_formula_error(cell) {
                let error =
                    RowError::FailedFormula { column: column.heading(), text: excerpt(cell) };
                return if C::IGNORES_FORMULA_ERRORS { Ok(Cow::Borrowed("")) } else { Err(error) };
            }
            let text = if C::MULTILINE.contains(column) {
                let lines = cell.split(['\r', '\n']).map(clean).filter(|text| !text.is_empty());
                Cow::Owned(lines.collect::<Vec<_>>().join("\n"))
            } else {
                clean(cell)
            };
            if characters::is_garbled(&text) {
                return Err(RowError::UndecodableCell {
                    column: column.heading(),
                    text: excerpt(&text),
                });
            }
            Ok(text)
        });
        Ok(Row { heading: self, cells: cells.collect::<Result<_, _>>()?, line: *line })
    }
}

/// A data row whose cells are accessed by column.
#[derive(Clone, Debug)]
pub struct Row<'a, C> {
    heading: &'a Heading<C>,
    cells: Vec<Cow<'a, str>>,
    line: TableLine<'a>,
}

impl<C: Column> Row<'_, C> {
    /// Whether the table has this column.
    #[must_use]
    pub fn has(&self, column: C) -> bool {
        self.heading.has(column)
    }

    /// Returns each column that the table has, with its heading as the file spells it.
    pub fn headings(&self) -> impl Iterator<Item = (C, Cow<'_, str>)> {
        let Heading { positions, cells, .. } = self.heading;
        positions.iter().map(|(column, index)| (*column, clean(&cells[*index])))
    }

    /// Returns the first formula error that [`Column::IGNORES_FORMULA_ERRORS`] turned into an empty
    /// cell, with its column.
    #[must_use]
    pub fn ignored_formula_error(&self) -> Option<(C, RowError)> {
        self.heading.positions.iter().find_map(|(column, index)| {
            let cell = self.line.cells.get(*index).filter(|cell| is_formula_error(cell))?;
            Some((
                *column,
                RowError::FailedFormula { column: column.heading(), text: excerpt(cell) },
            ))
        })
    }

    /// The first line above the table's heading; empty if there is none.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.heading.title
    }

    /// Whether this column's value comes from a cell that is merged with a row above.
    #[must_use]
    pub fn is_merged(&self, column: C) -> bool {
        self.format(column).is_merged
    }

    /// Returns the format of a column's cell; plain if the column is absent.
    pub(crate) fn format(&self, column: C) -> CellFormat {
        self.heading.index_of(column).map_or(CellFormat::PLAIN, |index| self.line.format(index))
    }

    /// Returns the trimmed text of a column, or an empty string if the cell is empty or the column
    /// is absent.
    #[must_use]
    pub fn get(&self, column: C) -> &str {
        let index = self.heading.positions.iter().position(|(candidate, _)| *candidate == column);
        index.and_then(|index| self.cells.get(index)).map_or("", |cell| cell)
    }

    /// Prefixes a problem with its column's heading, as the file spells it.
    pub(crate) fn error(&self, column: C, problem: impl Into<Texts<String>>) -> Texts<String> {
        let detail: Texts<String> = problem.into();
        match self.headings().find(|(candidate, _)| *candidate == column) {
            Some((_, heading)) => t!("input-column-detail", column = excerpt(&heading), detail),
            None => column_error(column, detail),
        }
    }

    /// Parses a cell. The error names its column.
    pub(crate) fn parse<T>(
        &self,
        column: C,
        parser: impl FnOnce(&str) -> Result<T, ValueError>,
    ) -> Result<T, Texts<String>> {
        parser(self.get(column)).map_err(|error| column_error(column, &error))
    }
}
