//! Errors in issuing, parsing, rendering and verifying credentials and revocation lists.

use super::Bilingual;
use crate::day::Day;
use crate::key_id::KeyId;
use thiserror::Error;

/// An error in parsing a credential's text.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum CredentialError {
    /// The text does not start with `CUPO1:`.
    WrongPrefix,
    /// The text is too long.
    TooLong {
        /// The actual length in bytes.
        bytes: usize,
    },
    /// The text is not Base45.
    NotBase45,
}

/// An error in issuing a credential.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum IssueError {
    /// The validity dates are invalid.
    InvalidDates {
        /// The first day of validity.
        issued: Day,
        /// The last day of validity.
        expires: Day,
    },
}

/// The reason why a credential is invalid. The first applicable one is reported.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum VerifyError {
    /// The bytes are not a credential.
    Malformed {
        /// The actual length in bytes.
        bytes: usize,
    },
    /// The signing key is not published.
    UnknownKey {
        /// The claimed key id.
        id: KeyId,
    },
    /// The signature does not match the claimed key, or the content was modified.
    InvalidSignature {
        /// The claimed key id.
        id: KeyId,
    },
    /// The credential's issue date is outside the period in which its key may sign.
    KeyNotInUse {
        /// The key id.
        id: KeyId,
        /// The credential's first day.
        issued: Day,
        /// The first day on which the key may sign.
        from: Day,
        /// The last day on which the key may sign.
        until: Day,
    },
    /// The key's signatures are no longer accepted.
    KeyRetired {
        /// The key id.
        id: KeyId,
        /// The last day on which its signatures were accepted.
        since: Day,
    },
    /// The credential is not yet valid.
    NotYetValid {
        /// The first day of validity.
        from: Day,
    },
    /// The credential has expired.
    Expired {
        /// The last day of validity.
        on: Day,
    },
    /// The credential was revoked.
    Revoked {
        /// The list's issue time in Unix seconds.
        as_of_seconds: u64,
    },
}

/// An error in creating or accepting a revocation list.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum RevocationListError {
    /// The time of the next update is not after the issue time, or is out of range.
    TimesOutOfOrder {
        /// The issue time in Unix seconds.
        issued_at_seconds: u64,
        /// The next update's due time in Unix seconds.
        next_update_seconds: u64,
    },
    /// The list has too many entries.
    TooManyEntries {
        /// The number of entries read before stopping. The input may have more.
        at_least: usize,
    },
    /// The bytes are not a revocation list.
    Malformed {
        /// The actual length in bytes.
        bytes: usize,
    },
    /// The signing key is not published.
    UnknownKey {
        /// The claimed key id.
        id: KeyId,
    },
    /// The signature does not match the claimed key, or the content was modified.
    InvalidSignature {
        /// The claimed key id.
        id: KeyId,
    },
    /// The revocation list's issue date is outside the period in which its key may sign.
    KeyNotInUse {
        /// The key id.
        id: KeyId,
        /// The list's issue date in UTC.
        issued: Day,
    },
    /// The revocation list is older than the one that the verifier already has.
    OlderThanCurrent {
        /// The list's issue time in Unix seconds.
        issued_at_seconds: u64,
        /// The current list's issue time in Unix seconds.
        current_issued_seconds: u64,
    },
}
