//! Reads tables from files and prints their warnings.

use crate::commands::{CommandError, Context};
use i18n::t;
use input::files::unreadable_error;
use input::table;
use input::table::{TableError, Warnings};
use std::fs;
use std::io::{self, Read};
use std::path::Path;

/// Loads a table from a file, or from stdin if the path is `-`.
pub(crate) fn read_table(file: &Path) -> Result<Vec<u8>, TableError> {
    table::load(open(file)?)
}

/// Loads a file that holds either a table or JSON. Unlike a table, JSON may be one very long line.
pub(crate) fn read_table_or_json(
    file: &Path,
    json_bytes_max: usize,
) -> Result<Vec<u8>, CommandError> {
    let bytes = open(file).and_then(|reader| table::load_table_or_json(reader, json_bytes_max));
    bytes.map_err(|error| with_file_name(file, error))
}

pub(crate) fn open(file: &Path) -> Result<Box<dyn Read>, TableError> {
    match file.to_str() {
        Some("-") => Ok(Box::new(io::stdin().lock())),
        _ => Ok(Box::new(fs::File::open(file)?)),
    }
}

/// Converts a table error, adding the file name if the file is unreadable.
pub(crate) fn with_file_name(file: &Path, error: TableError) -> CommandError {
    match error {
        TableError::Unreadable(error) => unreadable_error(file, error).into(),
        error => error.into(),
    }
}

impl Context {
    /// Prints the warnings about a file to stderr.
    pub(crate) fn warn(&self, warnings: &Warnings) {
        for texts in warnings.texts() {
            self.print_notice(t!("cli-warning-detail", detail = texts));
        }
    }

    /// Runs `read` and prints the warnings that it collects, even if it fails, because a warning
    /// about a mistyped heading often explains the failure.
    pub(crate) fn with_warnings<T>(&self, read: impl FnOnce(&mut Warnings) -> T) -> T {
        let mut warnings = Warnings::default();
        let result = read(&mut warnings);
        self.warn(&warnings);
        result
    }
}
