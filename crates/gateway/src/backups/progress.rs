//! The progress of continuous backups, as the gateway reports it.

use ledger::model::Moment;

/// How current the backup is. Only the node that uploads backups knows these times.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BackupProgress {
    /// Whether this node is the one that uploads backups.
    pub is_uploader: bool,
    /// When the newest verified snapshot in the backup was taken.
    pub snapshot_time: Option<Moment>,
    /// The time up to which the backup contains every committed change.
    pub complete_until: Option<Moment>,
    /// The error of the last upload; `None` if it succeeded.
    pub last_error: Option<String>,
}
