//! The result of reloading a node's settings, as the gateway reports it.

use std::time::SystemTime;

/// The state of a node's settings, for metrics and health checks.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReloadStatus {
    /// Whether the last reload was rejected.
    pub failed: bool,
    /// When the node last loaded its files: at start, or in a reload that succeeded.
    pub loaded_at: SystemTime,
    /// The changed settings that take effect only when the node restarts.
    pub restart_needed: Vec<String>,
    /// Whether a change of the shared settings has started but not finished.
    pub change_unfinished: bool,
}
