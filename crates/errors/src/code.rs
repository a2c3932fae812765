//! gRPC status codes.

use crate::Exit;

/// A gRPC status code, which lets a client handle an error even if it does not recognise the
/// specific error reason.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "documented by gRPC")]
pub enum Code {
    Unknown = 2,
    InvalidArgument = 3,
    DeadlineExceeded = 4,
    NotFound = 5,
    AlreadyExists = 6,
    PermissionDenied = 7,
    ResourceExhausted = 8,
    FailedPrecondition = 9,
    Aborted = 10,
    OutOfRange = 11,
    Internal = 13,
    Unavailable = 14,
    Unauthenticated = 16,
}

impl Code {
    /// Returns the exit status for the gRPC status code `number`. It is used when an error has no
    /// reason that this version knows, for example if it comes from a proxy or a newer server.
    #[must_use]
    pub const fn exit_status(number: i32) -> Exit {
        match number {
            0 => Exit::Success,
            3 | 11 => Exit::Usage,
            5 => Exit::NotFound,
            6 | 9 | 10 => Exit::Conflict,
            7 | 16 => Exit::Denied,
            8 => Exit::RateLimited,
            14 => Exit::NoQuorum,
            _ => Exit::Other,
        }
    }
}
