//! The gateway's access to the list of backups.

use api::v1;
use std::fmt::Debug;

/// Lists the snapshots at the destination of continuous backups.
pub trait BackupListing: Debug + Send + Sync {
    /// Returns all snapshots, newest first. Blocks until the destination responds.
    ///
    /// # Errors
    /// The reason why the destination cannot be read.
    fn list(&self) -> Result<Vec<v1::Backup>, String>;
}
