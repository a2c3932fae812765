//! Why a file of keys is not taken.

use super::Spanish;
use crate::key_id::KeyId;
use ledger::model::CluesError;
use ledger::model::Fingerprint;
use thiserror::Error;

/// Why a file of token keys is not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum KeysError {
    /// It is too long.
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no such file.
    Malformed {
        /// The line, from 1.
        line: usize,
    },
    /// It has no key, or too many.
    Count {
        /// Keys given.
        count: usize,
    },
    /// A version is zero.
    Zero,
    /// A version is given twice.
    Twice {
        /// Which.
        version: u8,
    },
    /// Two versions share a secret.
    Same {
        /// One of the two.
        one: u8,
        /// The other.
        other: u8,
    },
    /// A secret is no key.
    Secret {
        /// Which.
        version: u8,
    },
    /// There is no current key.
    NoCurrent {
        /// Which.
        version: u8,
    },
}

/// Why a signing key's file is not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum SigningKeyError {
    /// It is too long.
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no such file.
    Malformed {
        /// The line, from 1.
        line: usize,
    },
    /// The secret is no key.
    Secret,
}

/// Why a file of published keys is not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum PublishedKeysError {
    /// It is too long.
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no such file.
    Malformed {
        /// The line, from 1.
        line: usize,
    },
    /// There are too many.
    Count {
        /// Keys given.
        count: usize,
    },
    /// A public key is none.
    Key {
        /// Which, from 1.
        place: usize,
    },
    /// A day is none.
    Day {
        /// Which, from 1.
        place: usize,
    },
    /// Its days are not in order.
    Order {
        /// Which key.
        id: KeyId,
    },
    /// Two keys have one name.
    Twice {
        /// The name.
        id: KeyId,
    },
}

/// Why a facility's key file is not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum FacilityKeyError {
    /// It is too long.
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no such file.
    Malformed {
        /// The line, from 1.
        line: usize,
    },
    /// The facility is none.
    Facility(CluesError),
    /// The key is none.
    Key,
    /// The fingerprint is another key's.
    Fingerprint {
        /// What it should say.
        of_the_key: Fingerprint,
    },
}
