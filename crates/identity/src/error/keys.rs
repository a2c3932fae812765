//! Key file parsing errors.

use super::Bilingual;
use crate::key_id::KeyId;
use ledger::model::{CluesError, Fingerprint};
use thiserror::Error;

/// An error in the file of identity keys, which turn personal identifiers into pseudonymous tokens.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum KeysError {
    /// The file is too large.
    TooLarge {
        /// Actual size in bytes.
        bytes: usize,
    },
    /// The file cannot be parsed.
    Malformed {
        /// One-based line number.
        line: usize,
    },
    /// The file has no keys, or too many.
    InvalidKeyCount {
        /// Actual number of keys.
        count: usize,
    },
    /// A key has version 0, which is not allowed.
    ZeroVersion,
    /// Two keys have the same version.
    DuplicateVersion {
        /// The duplicated version.
        version: u8,
    },
    /// Two key versions have the same secret.
    DuplicateSecret {
        /// The first version.
        one: u8,
        /// The second version.
        other: u8,
    },
    /// A secret is not a valid key.
    InvalidSecret {
        /// The version with the invalid secret.
        version: u8,
    },
    /// The file has no key for the version that its `current` field names.
    NoCurrentKey {
        /// The version named by `current`.
        version: u8,
    },
}

/// An error in a signing key file.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum SigningKeyError {
    /// The file is too large.
    TooLarge {
        /// Actual size in bytes.
        bytes: usize,
    },
    /// The file cannot be parsed.
    Malformed {
        /// One-based line number.
        line: usize,
    },
    /// The secret is not a valid key.
    InvalidSecret,
}

/// An error in a file of published keys.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum PublishedKeysError {
    /// The file is too large.
    TooLarge {
        /// Actual size in bytes.
        bytes: usize,
    },
    /// The file cannot be parsed.
    Malformed {
        /// One-based line number.
        line: usize,
    },
    /// The file has too many keys.
    TooManyKeys {
        /// Actual number of keys.
        count: usize,
    },
    /// A public key is invalid.
    InvalidKey {
        /// One-based position of the key in the file.
        position: usize,
    },
    /// A date is invalid.
    InvalidDate {
        /// One-based position of the key in the file.
        position: usize,
    },
    /// The dates of a key are out of order.
    DatesOutOfOrder {
        /// The ID of the key.
        id: KeyId,
    },
    /// Two keys have the same ID.
    DuplicateKeyId {
        /// The duplicated ID.
        id: KeyId,
    },
}

/// An error in a facility's key file.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum FacilityKeyError {
    /// The file is too large.
    TooLarge {
        /// Actual size in bytes.
        bytes: usize,
    },
    /// The file cannot be parsed.
    Malformed {
        /// One-based line number.
        line: usize,
    },
    /// The facility code is invalid.
    InvalidFacilityCode(CluesError),
    /// The key is invalid.
    InvalidKey,
    /// The fingerprint in the file does not match the key.
    FingerprintMismatch {
        /// The fingerprint computed from the key.
        computed: Fingerprint,
    },
}
