//! Why a file of keys is not taken.

use crate::credential::KeyId;
use crate::envelope::Fingerprint;
use crate::limits::{KEY_FILE_BYTES_MAX, KEY_VERSIONS_MAX, PUBLISHED_KEYS_MAX};
use ledger::model::CluesError;
use thiserror::Error;

/// Why a file of token keys is not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum KeysError {
    /// It is too long.
    #[error("a key file has at most {KEY_FILE_BYTES_MAX} bytes, not {bytes}; is it another file?")]
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no such file.
    #[error(
        "line {line} of the key file cannot be read; it holds `current = <version>` and for each \
         key `[[key]]` with `version` and `secret`"
    )]
    Malformed {
        /// The line, from 1.
        line: usize,
    },
    /// It has no key, or too many.
    #[error("a key file has 1 to {KEY_VERSIONS_MAX} keys, not {count}; remove those rotated out")]
    Count {
        /// Keys given.
        count: usize,
    },
    /// A version is zero.
    #[error("versions of keys count from 1 to 255; give the key another version than 0")]
    Zero,
    /// A version is given twice.
    #[error("version {version} is given twice; a new key takes a new version")]
    Twice {
        /// Which.
        version: u8,
    },
    /// Two versions share a secret.
    #[error("versions {one} and {other} have the same secret; draw a new one for each")]
    Same {
        /// One of the two.
        one: u8,
        /// The other.
        other: u8,
    },
    /// A secret is no key.
    #[error(
        "the secret of version {version} is not 32 random bytes in hexadecimal (64 digits) or \
         base64 (44 characters); draw one with `openssl rand -hex 32`"
    )]
    Secret {
        /// Which.
        version: u8,
    },
    /// There is no current key.
    #[error("version {version} is called current and has no key; add it or name another")]
    NoCurrent {
        /// Which.
        version: u8,
    },
}

/// Why a signing key's file is not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SigningKeyError {
    /// It is too long.
    #[error("a key file has at most {KEY_FILE_BYTES_MAX} bytes, not {bytes}; is it another file?")]
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no such file.
    #[error("line {line} of the signing key's file cannot be read; it holds `secret = \"…\"`")]
    Malformed {
        /// The line, from 1.
        line: usize,
    },
    /// The secret is no key.
    #[error(
        "the secret is not 32 random bytes in hexadecimal (64 digits) or base64 (44 characters)"
    )]
    Secret,
}

/// Why a file of published keys is not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum PublishedKeysError {
    /// It is too long.
    #[error("a key file has at most {KEY_FILE_BYTES_MAX} bytes, not {bytes}; is it another file?")]
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no such file.
    #[error(
        "line {line} of the published keys cannot be read; each `[[key]]` has `public`, `from`, \
         `until` and `honoured_until`"
    )]
    Malformed {
        /// The line, from 1.
        line: usize,
    },
    /// There are too many.
    #[error(
        "at most {PUBLISHED_KEYS_MAX} keys are published, not {count}; leave out those no longer \
         honoured"
    )]
    Count {
        /// Keys given.
        count: usize,
    },
    /// A public key is none.
    #[error(
        "`public` of key {place} is no Ed25519 public key of 32 bytes in hexadecimal or base64"
    )]
    Key {
        /// Which, from 1.
        place: usize,
    },
    /// A day is none.
    #[error("a day of key {place} is not a date written as YYYY-MM-DD")]
    Day {
        /// Which, from 1.
        place: usize,
    },
    /// Its days are not in order.
    #[error("`from`, `until` and `honoured_until` of key {id} are not in this order; correct them")]
    Order {
        /// Which key.
        id: KeyId,
    },
    /// Two keys have one name.
    #[error("key {id} is published twice; remove one, or draw another key")]
    Twice {
        /// The name.
        id: KeyId,
    },
}

/// Why a facility's key file is not taken.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum FacilityKeyError {
    /// It is too long.
    #[error("a key file has at most {KEY_FILE_BYTES_MAX} bytes, not {bytes}; is it another file?")]
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// It is no such file.
    #[error(
        "line {line} of the facility's key file cannot be read; a private one holds `facility` \
         and `secret`, a public one `facility`, `public` and `fingerprint`"
    )]
    Malformed {
        /// The line, from 1.
        line: usize,
    },
    /// The facility is none.
    #[error("`facility` of the key file is no CLUES: {0}")]
    Facility(CluesError),
    /// The key is none.
    #[error("the key is not 32 random bytes in hexadecimal (64 digits) or base64 (44 characters)")]
    Key,
    /// The fingerprint is another key's.
    #[error("the key's fingerprint is {of_the_key}, not what the file says; ask the facility")]
    Fingerprint {
        /// What it should say.
        of_the_key: Fingerprint,
    },
}
