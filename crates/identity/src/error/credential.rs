//! Why a credential is not issued, read, drawn, or does not hold; and its list.

use super::Spanish;
use crate::day::Day;
use crate::key_id::KeyId;
use thiserror::Error;

/// Why a text is no credential's.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum CredentialError {
    /// It begins with something else.
    Prefix,
    /// It is too long.
    Length {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no Base45.
    Text,
}

/// Why a credential is not issued.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum IssueError {
    /// Its days make no sense.
    Days {
        /// The first.
        issued: Day,
        /// The last.
        expires: Day,
    },
}

/// Why a credential does not hold, the first reason of these.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum VerifyError {
    /// It is no credential.
    Malformed {
        /// Bytes given.
        bytes: usize,
    },
    /// It is signed by a key nobody published.
    UnknownKey {
        /// The key it names.
        id: KeyId,
    },
    /// It was not signed by the key it names, or changed since.
    Signature {
        /// The key it names.
        id: KeyId,
    },
    /// The key was not in use on the day of issue.
    KeyNotInUse {
        /// The key.
        id: KeyId,
        /// The credential's first day.
        issued: Day,
        /// The key's first day.
        from: Day,
        /// Its last.
        until: Day,
    },
    /// Nothing the key signed counts any more.
    KeyRetired {
        /// The key.
        id: KeyId,
        /// Its last day.
        since: Day,
    },
    /// It is not valid yet.
    NotYetValid {
        /// Its first day.
        from: Day,
    },
    /// It is no longer valid.
    Expired {
        /// Its last day.
        on: Day,
    },
    /// It was revoked.
    Revoked {
        /// When the list was issued.
        as_of_seconds: u64,
    },
}

/// Why a revocation list is not made or not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum ListError {
    /// Its moments are not in order.
    Moments {
        /// When it is issued.
        issued_at_seconds: u64,
        /// When the next is due.
        next_update_seconds: u64,
    },
    /// It has too many entries.
    Count {
        /// How many were seen.
        at_least: usize,
    },
    /// It is no list.
    Malformed {
        /// Bytes given.
        bytes: usize,
    },
    /// It is signed by a key nobody published.
    UnknownKey {
        /// The key it names.
        id: KeyId,
    },
    /// It was not signed by the key it names, or changed since.
    Signature {
        /// The key it names.
        id: KeyId,
    },
    /// The key was not in use on the day of issue.
    KeyNotInUse {
        /// The key.
        id: KeyId,
        /// The list's day, UTC.
        issued: Day,
    },
    /// It is older than the one at hand.
    Older {
        /// When it was issued.
        issued_at_seconds: u64,
        /// When the one at hand was.
        held_seconds: u64,
    },
}
