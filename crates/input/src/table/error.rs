//! Errors from reading a table.

use super::limits::{EXPANSION_RATIO_MAX, GRID_BYTES_MAX, GRID_LINES_MAX};
use crate::table;
use api::Order as _;
use calendar::LocalDate;
use errors::{Exit, Explain, Explanation};
use i18n::{Texts, t};
use std::{fmt, io};

/// An error that rejects a whole table. No part of the table was applied.
#[derive(Debug, thiserror::Error)]
#[error("{}", self.texts().en)]
pub enum TableError {
    /// The file cannot be read.
    Unreadable(#[from] io::Error),
    /// The file is empty.
    Empty,
    /// The file exceeds the size limit.
    TooLarge {
        /// The limit, in bytes.
        bytes_max: usize,
    },
    /// A line exceeds the length limit.
    LineTooLong {
        /// The 1-based line number.
        line: usize,
        /// The limit, in bytes.
        bytes_max: usize,
    },
    /// A gzip file or a workbook decompresses to more than its limit.
    ExpandsTooFar {
        /// The limit, in bytes.
        bytes_max: usize,
    },
    /// A cell of a workbook is larger than a whole line may be.
    CellTooLarge {
        /// The limit, in bytes.
        bytes_max: usize,
    },
    /// An `.ods` or `.xls` workbook, which must be loaded into memory whole, spans too many cells.
    TooManyCells {
        /// The limit, in cells.
        cells_max: usize,
    },
    /// A gzip file is truncated or corrupt.
    CorruptGzip,
    /// Only a hidden sheet has the table.
    HiddenSheet {
        /// The sheet's name.
        sheet: String,
    },
    /// Several visible sheets have the table, and nothing tells which is meant.
    SeveralSheets {
        /// The names of the first two.
        sheets: [String; 2],
    },
    /// The spreadsheet seems to have read a column's dates with the day and month swapped.
    SwappedDates {
        /// The column, as the file names it.
        column: String,
        /// One of its dates, as it is stored and as it may have been typed.
        dates: [LocalDate; 2],
    },
    /// A file that is loaded whole has too many lines, or too much text.
    TooManyLines,
    /// The file is compressed.
    NeedsDecompression {
        /// The command that decompresses it.
        command: &'static str,
    },
    /// The workbook cannot be opened.
    UnreadableWorkbook {
        /// The decoder's error message.
        problem: String,
    },
    /// A required column is missing.
    ColumnMissing {
        /// The heading of the missing column.
        column: &'static str,
        /// The headings found in the file.
        headings: String,
    },
    /// A table of holidays has no rows, so importing it would erase the existing holidays.
    NoHolidays,
    /// Every row belongs to another facility.
    OnlyOtherFacilities {
        /// The CLUES of the facility whose rows were sought.
        clues: String,
    },
    /// Some lines are invalid.
    InvalidLines(LineErrors),
}

impl TableError {
    /// The error for a workbook that cannot be decoded.
    pub(super) fn unreadable_workbook(problem: impl fmt::Display) -> Self {
        Self::UnreadableWorkbook { problem: problem.to_string() }
    }

    /// Returns the message in both languages.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::Unreadable(error) => {
                let error = i18n::io_error(error);
                t!("import-file-unreadable", error)
            }
            Self::Empty => t!("import-file-empty").into(),
            Self::TooLarge { bytes_max } => t!("import-file-too-large", bytes_max),
            Self::LineTooLong { line, bytes_max } => t!("import-line-too-long", line, bytes_max),
            Self::ExpandsTooFar { bytes_max } => t!("import-decompresses-too-large", bytes_max),
            Self::CellTooLarge { bytes_max } => t!("import-cell-too-large", bytes_max),
            Self::TooManyCells { cells_max } => t!("import-too-many-cells", cells_max),
            Self::CorruptGzip => t!("import-gzip-truncated").into(),
            Self::HiddenSheet { sheet } => {
                t!("import-table-only-hidden", sheet = format!("{sheet:?}"))
            }
            Self::SeveralSheets { sheets } => {
                let [first, second] = sheets.each_ref().map(|sheet| format!("{sheet:?}"));
                t!("import-several-sheets", first, second)
            }
            Self::SwappedDates { column, dates: [stored, typed] } => {
                t!("import-swapped-dates", column, stored, typed)
            }
            Self::TooManyLines => {
                t!("import-too-many-lines", max = GRID_LINES_MAX, mib = GRID_BYTES_MAX >> 20)
            }
            Self::NeedsDecompression { .. } => t!("import-file-compressed").into(),
            Self::UnreadableWorkbook { problem } => t!("import-workbook-unreadable", problem),
            Self::ColumnMissing { column, headings } => {
                t!("import-no-column", column, seen = headings)
            }
            Self::NoHolidays => t!("import-holidays-empty").into(),
            Self::OnlyOtherFacilities { clues } => t!("import-only-other-facilities", clues),
            Self::InvalidLines(errors) => errors.texts(),
        }
    }

    /// What the user can do, in Spanish and English.
    fn remedy(&self) -> Texts<String> {
        match self {
            Self::ExpandsTooFar { .. } => {
                t!("import-file-expand-times-size", expansion_max = EXPANSION_RATIO_MAX)
            }
            Self::CellTooLarge { .. } | Self::TooManyCells { .. } => {
                t!("import-too-large-remedy").into()
            }
            Self::CorruptGzip => t!("import-truncated-remedy").into(),
            Self::NoHolidays => t!("import-holidays-empty-remedy").into(),
            Self::OnlyOtherFacilities { .. } => t!("import-only-other-facilities-hint").into(),
            Self::HiddenSheet { .. } => t!("import-right-sheet-unhide-save").into(),
            Self::NeedsDecompression { command } => {
                t!("import-unpack-first", with = command)
            }
            Self::SeveralSheets { .. } | Self::SwappedDates { .. } | Self::TooManyLines => {
                t!("import-correct-file").into()
            }
            Self::InvalidLines(_) => t!("import-invalid-lines-remedy").into(),
            _ => t!("import-no-table-remedy").into(),
        }
    }
}

impl Explain for TableError {
    fn explain(&self) -> Explanation {
        let (reason, summary) = match self {
            Self::InvalidLines(_) => ("LINE_WRONG", t!("import-invalid-lines")),
            _ => ("IMPORT", t!("import-file-rejected")),
        };
        Explanation::new(Exit::Usage, reason, summary, self.texts(), self.remedy())
    }
}

/// A structural error in a line, independent of the table's schema.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RowError {
    /// The line has more or fewer cells than the heading.
    WrongFieldCount {
        /// The number of cells in the heading.
        expected: usize,
        /// The number of cells in the line.
        found: usize,
    },
    /// An unclosed quotation mark merged several lines into one row.
    UnclosedQuote {
        /// The line with the opening quotation mark.
        line: u64,
    },
    /// A cell is struck through, which may or may not withdraw its row.
    StruckThrough,
    /// A cell contains undecodable bytes.
    UndecodableCell {
        /// The heading of its column.
        column: &'static str,
        /// The readable part of the cell.
        text: String,
    },
    /// Two columns could hold the same field, and their cells differ.
    AmbiguousColumns {
        /// The field's first heading.
        column: &'static str,
        /// The two columns, as the file names them.
        headings: [String; 2],
    },
    /// A cell holds the result of a failed formula.
    FailedFormula {
        /// The heading of its column.
        column: &'static str,
        /// The error value, such as `#REF!`.
        text: String,
    },
}

impl RowError {
    /// Returns the message in both languages.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        match self {
            Self::WrongFieldCount { expected, found } => {
                t!("import-field-count-mismatch", found, expected)
            }
            Self::UnclosedQuote { line } => t!("import-unclosed-quote", line),
            Self::StruckThrough => t!("import-row-struck").into(),
            Self::UndecodableCell { column, text } => t!("import-corrupt-characters", column, text),
            Self::AmbiguousColumns { column, headings: [read, other] } => {
                t!("import-columns-disagree", read, other, column)
            }
            Self::FailedFormula { column, text } => t!("import-formula-error", column, text),
        }
    }
}

/// Maximum number of line errors reported in full. The rest are only counted.
const REPORTED_ERRORS_MAX: usize = 20;

/// The errors collected from individual lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct LineErrors {
    reported: Vec<(u64, Texts<String>)>,
    count: u64,
}

impl LineErrors {
    /// Records an error for a line.
    pub fn add(&mut self, line: u64, problem: Texts<String>) {
        if self.reported.len() < REPORTED_ERRORS_MAX {
            self.reported.push((line, problem));
        }
        self.count += 1;
    }

    /// Returns the parsed value if no errors were recorded.
    ///
    /// # Errors
    /// Returns [`TableError::InvalidLines`] with the recorded errors.
    pub fn into_result<T>(self, value: T) -> Result<T, TableError> {
        if self.count == 0 { Ok(value) } else { Err(TableError::InvalidLines(self)) }
    }

    /// Formats the errors, one per line, in line order.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        let mut reported: Vec<_> = self.reported.iter().collect();
        reported.order_by_key(|(line, _)| *line);
        let line =
            |(line, problem): &(u64, Texts<String>)| t!("import-line-problem", line, problem);
        let mut lines: Vec<_> = reported.into_iter().map(line).collect();
        let others = self.count - self.reported.len() as u64;
        if others > 0 {
            lines.push(t!("import-others-more", others));
        }
        Texts::from_fn(|language| {
            lines.iter().flat_map(|line| ["\n  ", line.get(language)]).collect()
        })
    }
}

/// Prefixes a problem with its column's heading.
pub(crate) fn column_error(
    column: impl table::Column,
    problem: impl Into<Texts<String>>,
) -> Texts<String> {
    let column = column.heading();
    let detail: Texts<String> = problem.into();
    t!("input-column-detail", column, detail)
}
