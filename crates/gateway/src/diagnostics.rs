//! What the debug service needs from the server process: its log and its files.

use std::collections::BTreeMap;
use std::fmt::Debug;
use std::time::Duration;

/// Access to the server process that hosts the gateway.
pub trait Diagnostics: Debug + Send + Sync {
    /// Returns the log level.
    fn log_level(&self) -> LogLevel;

    /// Overrides the `log` setting with a valid filter, for `duration` if one is given. An empty
    /// filter ends the override.
    fn set_log_level(&self, filter: &str, duration: Option<Duration>);

    /// Returns the process's files for a support bundle, by name. They must contain no personal
    /// data and no secrets. Blocks while it reads the disk.
    fn bundle_files(&self) -> BTreeMap<String, String>;
}

/// The log level of a server process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLevel {
    /// The filter in force.
    pub filter: String,
    /// The `log` setting.
    pub configured_filter: String,
    /// The time left until the process returns to the `log` setting.
    pub reverts_in: Option<Duration>,
}
