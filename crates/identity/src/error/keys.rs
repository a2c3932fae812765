//! Key file parsing errors.

use super::Bilingual;
use crate::key_id::KeyId;
use ledger::model::CluesError;
use ledger::model::Fingerprint;
use thiserror::Error;

/// An error in a token key file.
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
    Count {
        /// Actual number of keys.
        count: usize,
    },
    /// A version is zero.
    ZeroVersion,
    /// A version appears twice.
    Duplicate {
        /// The duplicated version.
        version: u8,
    },
    /// Two versions share a secret.
    DuplicateSecret {
        /// The first version.
        one: u8,
        /// The second version.
        other: u8,
    },
    /// A secret is not a valid key.
    Secret {
        /// The version with the invalid secret.
        version: u8,
    },
    /// The current version has no key.
    NoCurrent {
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
    Secret,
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
    Count {
        /// Actual number of keys.
        count: usize,
    },
    /// A public key is invalid.
    Key {
        /// One-based position of the key in the file.
        position: usize,
    },
    /// A date is invalid.
    Day {
        /// One-based position of the key in the file.
        position: usize,
    },
    /// The dates of a key are out of order.
    DateOrder {
        /// The ID of the key.
        id: KeyId,
    },
    /// Two keys have the same ID.
    Duplicate {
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
    Facility(CluesError),
    /// The key is invalid.
    Key,
    /// The fingerprint in the file does not match the key.
    Fingerprint {
        /// The fingerprint computed from the key.
        computed: Fingerprint,
    },
}
