//! The status codes of gRPC.

use crate::Exit;

/// What a program does about a refusal without reading its reason, by gRPC's numbers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[allow(missing_docs, reason = "gRPC describes them")]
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
    /// The status with which a command ends when a server gives a code and no reason, as proxies
    /// and versions to come do.
    #[must_use]
    pub const fn exit(number: i32) -> Exit {
        match number {
            0 => Exit::Done,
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
