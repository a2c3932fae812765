//! The interface that folders and buckets share.

use i18n::Texts;
use std::fmt::Display;

/// A store of objects with paths of the form `FOLDER/NAME`. Every call blocks. An error describes
/// the failure and contains no secret.
pub trait Destination: Display + Send + Sync {
    /// Stores an object atomically and durably.
    fn put(&self, path: &str, bytes: &[u8]) -> Result<(), Texts<String>>;

    /// Returns an object, cut off after `bytes_max` bytes, or `None` if it does not exist.
    fn get(&self, path: &str, bytes_max: usize) -> Result<Option<Vec<u8>>, Texts<String>>;

    /// Returns an object's size in bytes without downloading it, or `None` if it does not exist.
    fn size(&self, path: &str) -> Result<Option<u64>, Texts<String>>;

    /// Returns the names in a folder that sort after `after` and before `before`, in any order.
    fn list(&self, folder: &str, after: &str, before: &str) -> Result<Vec<String>, Texts<String>>;

    /// Deletes an object, if it exists.
    fn delete(&self, path: &str) -> Result<(), Texts<String>>;

    /// Checks that objects can be stored and deleted, and leaves nothing behind. Concurrent callers
    /// must give different names.
    fn check_writable(&self, name: &str) -> Result<(), Texts<String>> {
        let path = format!("probes/{name}");
        self.put(&path, name.as_bytes())?;
        self.delete(&path)
    }

    /// Deletes what is left of interrupted uploads that began before this time, in microseconds
    /// since 1970.
    fn delete_unfinished(&self, before_micros: u64) -> Result<(), Texts<String>>;
}
