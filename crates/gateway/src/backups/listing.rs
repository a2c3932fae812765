//! The gateway's access to the destination of backups.

use api::v1;
use std::fmt::Debug;

/// The destination of continuous backups.
pub trait BackupListing: Debug + Send + Sync {
    /// Returns all snapshots, newest first. Blocks until the destination responds.
    ///
    /// # Errors
    /// The reason why the destination cannot be read.
    fn list(&self) -> Result<Vec<v1::Backup>, String>;

    /// Checks that the node with this name could upload. Blocks until the destination responds.
    ///
    /// # Errors
    /// The reason why the destination cannot be written to.
    fn check_writable(&self, name: &str) -> Result<(), String>;
}
