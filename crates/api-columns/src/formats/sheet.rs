//! Table definitions that pair each column with its cell, so that headers and values cannot get out
//! of step.
//!
//! [`sheet!`] is the only way to create a [`TableSchema`] and its [`Row`]s. Both have a marker type
//! parameter, so a row can be used only with its own table.

use super::cell::Cell;
use super::column::Column;
use std::marker::PhantomData;
use std::ops::Deref;

/// The columns of one table.
#[derive(Debug)]
pub struct TableSchema<T: 'static> {
    columns: &'static [Column],
    table: PhantomData<fn(T)>,
}

/// A row of one table, with a cell for each of its columns.
#[derive(Debug)]
pub struct Row<T> {
    cells: Vec<Cell>,
    table: PhantomData<fn(T)>,
}

/// A table's rows together with its columns, without the marker type that identifies the table.
#[derive(Clone, Debug, PartialEq)]
pub struct Rows {
    columns: &'static [Column],
    rows: Vec<Vec<Cell>>,
}

impl<T> TableSchema<T> {
    /// Creates a schema from its columns. Only for use by [`sheet!`].
    #[doc(hidden)]
    #[must_use]
    pub const fn new(columns: &'static [Column]) -> Self {
        Self { columns, table: PhantomData }
    }

    /// Returns the columns.
    #[must_use]
    pub const fn columns(&self) -> &'static [Column] {
        self.columns
    }

    /// Combines rows with this table's columns.
    pub fn with_rows(&self, rows: impl IntoIterator<Item = Row<T>>) -> Rows {
        let rows = rows.into_iter().map(|row| row.cells).collect();
        Rows { columns: self.columns, rows }
    }

    /// Returns a row's cells, or empty cells if the row is `None`.
    pub fn cells(&self, row: impl Into<Option<Row<T>>>) -> Vec<Cell> {
        row.into().map_or_else(|| vec![Cell::Empty; self.columns.len()], |row| row.cells)
    }
}

impl<T> Row<T> {
    /// Creates a row from its cells. Only for use by [`sheet!`].
    #[doc(hidden)]
    #[must_use]
    pub const fn new(cells: Vec<Cell>) -> Self {
        Self { cells, table: PhantomData }
    }

    /// Clears the cells of the columns with these keys.
    #[must_use]
    pub fn with_cleared_columns(mut self, sheet: &TableSchema<T>, keys: &[&str]) -> Self {
        for (cell, column) in self.cells.iter_mut().zip(sheet.columns) {
            if keys.contains(&column.key) {
                *cell = Cell::Empty;
            }
        }
        self
    }
}

impl<T> Clone for Row<T> {
    fn clone(&self) -> Self {
        Self::new(self.cells.clone())
    }
}

impl<T> Deref for Row<T> {
    type Target = [Cell];

    fn deref(&self) -> &[Cell] {
        &self.cells
    }
}

impl Rows {
    /// Returns the columns.
    #[must_use]
    pub const fn columns(&self) -> &'static [Column] {
        self.columns
    }

    /// Iterates over the cells of each row.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &[Cell]> {
        self.rows.iter().map(Vec::as_slice)
    }

    /// Returns the number of rows.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.rows.len()
    }

    /// Returns whether there are no rows.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.rows.is_empty()
    }
}

/// Defines a table: a [`TableSchema`] constant and a function that builds one row.
///
/// `COLUMNS row(arguments) { "key" title => cell; … }` lists each column's key, title and cell.
/// `let` statements may precede the columns.
///
/// `COLUMNS row(arguments) = { PART part(arguments); … }` joins the columns of other tables side by
/// side. A part's row may be an `Option`; `None` gives empty cells.
#[macro_export]
macro_rules! sheet {
    ($(#[$about:meta])* $visible:vis $COLUMNS:ident $row:ident($($given:ident: $type:ty),*) {
        $(let $known:pat = $value:expr;)*
        $($key:literal $title:expr => $cell:expr;)*
    }) => {
        $(#[$about])*
        #[allow(non_camel_case_types, clippy::upper_case_acronyms)]
        #[derive(Clone, Copy, Debug)]
        $visible enum $COLUMNS {}

        $(#[$about])*
        $visible const $COLUMNS: $crate::TableSchema<$COLUMNS> = {
            const COLUMNS: [$crate::Column; [$($key),*].len()] =
                [$($crate::Column::new($key, $title)),*];
            $crate::TableSchema::new(&COLUMNS)
        };

        $(#[$about])*
        #[must_use]
        $visible fn $row($($given: $type),*) -> $crate::Row<$COLUMNS> {
            $(let $known = $value;)*
            $crate::Row::new(vec![$($cell),*])
        }
    };
    ($(#[$about:meta])* $visible:vis $COLUMNS:ident $row:ident($($given:ident: $type:ty),*) = {
        $($PART:ident $part:expr;)*
    }) => {
        $(#[$about])*
        #[allow(non_camel_case_types, clippy::upper_case_acronyms)]
        #[derive(Clone, Copy, Debug)]
        $visible enum $COLUMNS {}

        $(#[$about])*
        $visible const $COLUMNS: $crate::TableSchema<$COLUMNS> = {
            const COLUMNS: [$crate::Column; 0 $(+ $PART.columns().len())*] =
                $crate::concat_columns(&[$($PART.columns()),*]);
            $crate::TableSchema::new(&COLUMNS)
        };

        $(#[$about])*
        #[must_use]
        $visible fn $row($($given: $type),*) -> $crate::Row<$COLUMNS> {
            $crate::Row::new([$($PART.cells($part)),*].concat())
        }
    };
}

/// Concatenates the columns of several tables.
#[must_use]
pub const fn concat_columns<const N: usize>(parts: &[&[Column]]) -> [Column; N] {
    let mut all = [parts[0][0]; N];
    let mut part = 0;
    let mut index = 0;
    while part < parts.len() {
        let mut column = 0;
        while column < parts[part].len() {
            all[index] = parts[part][column];
            column += 1;
            index += 1;
        }
        part += 1;
    }
    all
}
