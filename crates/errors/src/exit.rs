//! Process exit statuses.

use std::process::ExitCode;

/// A process exit status. The numbers are documented in `--help` and never change.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(u8)]
pub enum Exit {
    /// Success.
    Success = 0,
    /// A failure that has no specific status.
    Other = 1,
    /// The command line or the configuration is invalid.
    Usage = 2,
    /// The named resource does not exist.
    NotFound = 3,
    /// No bed or appointment is available.
    NoCapacity = 4,
    /// The resource's state or ownership does not allow the operation.
    Conflict = 5,
    /// The cluster has no quorum.
    NoQuorum = 6,
    /// Too many requests.
    RateLimited = 7,
    /// The caller is not authenticated or not authorised.
    Denied = 8,
}

impl Exit {
    /// All statuses, for the help text and its test.
    pub const ALL: [Self; 9] = [
        Self::Success,
        Self::Other,
        Self::Usage,
        Self::NotFound,
        Self::NoCapacity,
        Self::Conflict,
        Self::NoQuorum,
        Self::RateLimited,
        Self::Denied,
    ];

    /// Returns the numeric status.
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }
}

impl From<Exit> for ExitCode {
    fn from(exit: Exit) -> Self {
        Self::from(exit.number())
    }
}
