//! The places where objects are stored: a folder, or a bucket of an S3-compatible store.

mod folder;
mod s3;

pub use folder::Folder;
pub use s3::{S3Bucket, S3Settings};

use crate::error::ArchiveError;
use i18n::Texts;
use std::fmt::Display;
use std::path::Path;
use zeroize::Zeroizing;

/// A store of objects with paths of the form `FOLDER/NAME`. Every call blocks. An error describes
/// the failure and contains no secret.
pub trait Destination: Display + Send + Sync {
    /// Stores an object atomically and durably.
    fn put(&self, path: &str, bytes: &[u8]) -> Result<(), Texts<String>>;

    /// Returns an object, cut off after `bytes_max` bytes, or `None` if it does not exist.
    fn get(&self, path: &str, bytes_max: usize) -> Result<Option<Vec<u8>>, Texts<String>>;

    /// Returns the names in a folder that sort after `after` and before `before`, in any order.
    fn list(&self, folder: &str, after: &str, before: &str) -> Result<Vec<String>, Texts<String>>;

    /// Deletes an object, if it exists.
    fn delete(&self, path: &str) -> Result<(), Texts<String>>;
}

/// Reads the secret in the file that the setting `key` names, without the byte order mark and the
/// white space that editors add.
pub(crate) fn read_secret(
    key: &'static str,
    file: &Path,
) -> Result<Zeroizing<String>, ArchiveError> {
    let text = auth::read_secret_text(file).map_err(|error| {
        let problem = error.problem.texts().map(|text| format!("{}: {text}", file.display()));
        ArchiveError::InvalidSetting { key, problem }
    })?;
    Ok(Zeroizing::new(text.trim_start_matches('\u{feff}').trim().to_owned()))
}
