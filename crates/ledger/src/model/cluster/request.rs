//! Request IDs, which detect retried commands.

use core::fmt;

/// A command's idempotency key. A retry gets the outcome of the first attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum RequestId {
    /// The command has no idempotency key, because repeating it has no further effect. For example,
    /// a ward report has its own sequence number, and a patient arrives only once.
    Natural,
    /// A unique ID for one command: a UUIDv7 (RFC 9562). Its first 48 bits are a millisecond
    /// timestamp, which determines when the ID expires.
    Unique(u128),
    /// One command of a bulk stream, in which a sender numbers its commands consecutively.
    Stream {
        /// The stream's ID: a UUIDv7 generated when it was first opened.
        stream: u128,
        /// The command's sequence number in the stream. The sender counts from 1 without gaps.
        sequence: u64,
    },
}

/// Returns a UUIDv7's timestamp in milliseconds since 1970.
#[must_use]
pub const fn uuid_millis(uuid: u128) -> u64 {
    (uuid >> 80) as u64
}

/// Whether these 128 bits are a UUID of version 7 and the RFC's variant.
#[must_use]
pub const fn is_uuid_v7(uuid: u128) -> bool {
    (uuid >> 76) & 0xf == 7 && (uuid >> 62) & 0b11 == 0b10
}

impl fmt::Display for RequestId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Natural => f.write_str("natural"),
            Self::Unique(uuid) => write!(f, "{uuid:032x}"),
            Self::Stream { stream, sequence } => write!(f, "{stream:032x}/{sequence}"),
        }
    }
}
