//! Why a table is not taken.

use super::limits::EXPANSION_MAX;
use crate::table;
use crate::values::error::ValueError;
use std::{fmt, io};
use terminal::language::Texts;
use terminal::{Exit, Explain, Explanation};

/// Why a table is not taken. Nothing was done with any part of it.
#[derive(Debug, thiserror::Error)]
pub enum TableError {
    /// It cannot be read.
    #[error("the file cannot be read: {0}")]
    Unreadable(#[from] io::Error),
    /// It holds nothing.
    #[error("the file is empty")]
    Empty,
    /// It is larger than is read.
    #[error("the file has more than {bytes_max} bytes")]
    TooLarge {
        /// Bytes allowed.
        bytes_max: usize,
    },
    /// A line is longer than any table's.
    #[error("line {line} has more than {bytes_max} bytes")]
    LineTooLong {
        /// Which, from 1.
        line: usize,
        /// Bytes allowed.
        bytes_max: usize,
    },
    /// A gzip file or a workbook decompresses to more than its limit.
    #[error(
        "the file decompresses to more than {bytes_max} bytes, the limit for a file of its size"
    )]
    ExpandsTooFar {
        /// Bytes allowed.
        bytes_max: usize,
    },
    /// A cell of a workbook is larger than a whole line may be.
    #[error("a cell of the workbook has more than {bytes_max} bytes")]
    CellTooLarge {
        /// Bytes allowed.
        bytes_max: usize,
    },
    /// The sheets of a workbook that is loaded whole span too many cells.
    #[error("the sheets of the workbook span more than {cells_max} cells")]
    TooManyCells {
        /// Cells allowed.
        cells_max: usize,
    },
    /// A gzip file is truncated or corrupt.
    #[error("the gzip file is truncated or corrupt")]
    CorruptGzip,
    /// Only a hidden sheet has the table.
    #[error("only the hidden sheet {sheet:?} has the table, and hidden sheets are not read")]
    HiddenSheet {
        /// The sheet's name.
        sheet: String,
    },
    /// It is compressed.
    #[error("the file is compressed")]
    Packed {
        /// What unpacks it.
        with: &'static str,
    },
    /// It is a workbook that cannot be opened.
    #[error("the workbook cannot be opened: {problem}")]
    Workbook {
        /// Why.
        problem: String,
    },
    /// A column is missing without which no row means anything.
    #[error("there is no column `{column}`; the heading has: {seen}")]
    ColumnMissing {
        /// Its heading.
        column: &'static str,
        /// The headings there are.
        seen: String,
    },
    /// A table of holidays has no rows, so it would erase the list.
    #[error("the table has no days, so it would erase the institution's list")]
    NoHolidays,
    /// Some lines are wrong.
    #[error("{}", .0.texts().en)]
    Lines(Faults),
}

impl TableError {
    /// The error for a workbook that cannot be decoded.
    pub(super) fn workbook(problem: impl fmt::Display) -> Self {
        Self::Workbook { problem: problem.to_string() }
    }

    fn spanish(&self) -> String {
        match self {
            Self::Unreadable(error) => format!("no se puede leer el archivo: {error}"),
            Self::Empty => "el archivo está vacío".to_owned(),
            Self::TooLarge { bytes_max } => format!("el archivo tiene más de {bytes_max} bytes"),
            Self::LineTooLong { line, bytes_max } => {
                format!("la línea {line} tiene más de {bytes_max} bytes")
            }
            Self::ExpandsTooFar { bytes_max } => format!(
                "al descomprimirse, el archivo pasa de {bytes_max} bytes, el límite para su tamaño"
            ),
            Self::CellTooLarge { bytes_max } => {
                format!("una celda del libro tiene más de {bytes_max} bytes")
            }
            Self::TooManyCells { cells_max } => {
                format!("las hojas del libro abarcan más de {cells_max} celdas")
            }
            Self::CorruptGzip => "el archivo gzip está incompleto o dañado".to_owned(),
            Self::HiddenSheet { sheet } => {
                format!("solo la hoja oculta {sheet:?} tiene la tabla, y las ocultas no se leen")
            }
            Self::Packed { .. } => "el archivo está comprimido".to_owned(),
            Self::Workbook { .. } => {
                "el libro no se puede abrir: está dañado o tiene contraseña".to_owned()
            }
            Self::ColumnMissing { column, seen } => {
                format!("falta la columna «{column}»; el encabezado tiene: {seen}")
            }
            Self::NoHolidays => {
                "la tabla no tiene días, así que borraría la lista de la institución".to_owned()
            }
            Self::Lines(faults) => faults.texts().es,
        }
    }

    /// What the user can do, in Spanish and English.
    fn remedy(&self) -> [String; 2] {
        match self {
            Self::ExpandsTooFar { .. } => [
                format!(
                    "un archivo puede crecer hasta {EXPANSION_MAX} veces su tamaño; guarda solo la \
                     tabla, como CSV sin comprimir"
                ),
                format!(
                    "a file may expand to {EXPANSION_MAX} times its size; save only the table, as \
                     uncompressed CSV"
                ),
            ],
            Self::CellTooLarge { .. } | Self::TooManyCells { .. } => [
                "borra lo que no sea parte de la tabla, o guárdala como CSV".into(),
                "delete whatever is not part of the table, or save the table as CSV".into(),
            ],
            Self::CorruptGzip => {
                ["cópialo o comprímelo de nuevo".into(), "copy or compress it again".into()]
            }
            Self::NoHolidays => [
                "escribe un día por fila; para borrar la lista, usa --clear en vez de --file"
                    .into(),
                "write one day in each row; to erase the list, use --clear instead of --file"
                    .into(),
            ],
            Self::HiddenSheet { .. } => [
                "si es la hoja correcta, muéstrala y guarda el libro".into(),
                "if it is the right sheet, unhide it and save the workbook".into(),
            ],
            Self::Packed { with } => {
                let remedy = |es, file| format!("{es}: {with} {file} > tabla.csv");
                [remedy("descomprímelo antes", "ARCHIVO"), remedy("unpack it first", "FILE")]
            }
            Self::Lines(_) => [
                "corrige esas líneas y repite el comando: nada se envió".to_owned(),
                "correct these lines and run the command again: nothing was sent".to_owned(),
            ],
            _ => [
                "da la tabla completa, con sus encabezados, como .xlsx sin contraseña o CSV".into(),
                "give the whole table, with its headings, as .xlsx without a password or as CSV"
                    .into(),
            ],
        }
    }
}

impl Explain for TableError {
    fn explain(&self) -> Explanation {
        let (reason, what) = match self {
            Self::Lines(_) => {
                ("LINE_WRONG", ["hay líneas que no son válidas", "some lines are not valid"])
            }
            _ => ("IMPORT", ["el archivo no se puede importar", "the file cannot be imported"]),
        };
        Explanation::new(
            Exit::Usage,
            reason,
            what,
            [self.spanish(), self.to_string()],
            self.remedy(),
        )
    }
}

/// What is wrong with a line, whatever its cells mean.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Broken {
    /// It has more or fewer cells than the heading.
    FieldCount {
        /// Cells of the heading.
        expected: usize,
        /// Cells of the line.
        found: usize,
    },
    /// A quotation mark that nobody closed has drawn it into one row with others.
    OpenQuote {
        /// The line on which it stands.
        line: u64,
    },
    /// A cell holds bytes that are no letters.
    Damaged {
        /// The heading of its column.
        column: &'static str,
        /// What can be read of it.
        text: String,
    },
    /// A cell holds the result of a failed formula.
    Formula {
        /// The heading of its column.
        column: &'static str,
        /// The error value, such as `#REF!`.
        text: String,
    },
}

impl Broken {
    /// Its text.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        let [es, en] = match self {
            Self::FieldCount { expected, found } => [
                format!("tiene {found} campos y el encabezado {expected}"),
                format!("it has {found} fields and the heading {expected}"),
            ],
            Self::OpenQuote { line } => [
                format!("en la línea {line} se abren unas comillas que no se cierran; quítalas"),
                format!("on line {line} a quotation mark is opened and not closed; remove it"),
            ],
            Self::Damaged { column, text } => [
                format!("{column} tiene letras dañadas, «{text}»; escríbelo otra vez"),
                format!("{column} has damaged letters, `{text}`; write it again"),
            ],
            Self::Formula { column, text } => [
                format!("{column} tiene el error de fórmula {text}; corrígela o escribe el valor"),
                format!("{column} has the formula error {text}; fix the formula or type the value"),
            ],
        };
        Texts { es, en }
    }
}

/// Wrong lines that are told; the others are counted.
const TOLD_MAX: usize = 20;

/// What is wrong with single lines.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Faults {
    told: Vec<(u64, Texts<String>)>,
    count: u64,
}

impl Faults {
    /// Adds what is wrong with a line.
    pub fn add(&mut self, line: u64, problem: Texts<String>) {
        if self.told.len() < TOLD_MAX {
            self.told.push((line, problem));
        }
        self.count += 1;
    }

    /// What came of a table: this, unless a line is wrong.
    ///
    /// # Errors
    /// [`TableError::Lines`] with all that were added.
    pub fn unless<T>(self, read: T) -> Result<T, TableError> {
        if self.count == 0 { Ok(read) } else { Err(TableError::Lines(self)) }
    }

    /// What is wrong, a line for each line, by their order.
    #[must_use]
    pub fn texts(&self) -> Texts<String> {
        let mut told: Vec<_> = self.told.iter().collect();
        told.sort_by_key(|(line, _)| *line);
        let [mut es, mut en] = [String::new(), String::new()];
        for (line, problem) in told {
            es += &format!("\n  línea {line}: {}", problem.es);
            en += &format!("\n  line {line}: {}", problem.en);
        }
        let others = self.count - self.told.len() as u64;
        if others > 0 {
            es += &format!("\n  y {others} más");
            en += &format!("\n  and {others} more");
        }
        Texts { es, en }
    }
}

/// What is wrong in which column.
pub(crate) fn at(column: impl table::Column, problem: &ValueError) -> Texts<String> {
    let (column, Texts { es, en }) = (column.heading(), problem.texts());
    Texts { es: format!("{column}: {es}"), en: format!("{column}: {en}") }
}
