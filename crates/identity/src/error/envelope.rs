//! Errors in sealing and opening envelopes.

use super::Bilingual;
use ledger::model::{Clues, Fingerprint};
use thiserror::Error;

/// An error in sealing an envelope.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum SealError {
    /// The plaintext is too large.
    PlaintextTooLarge {
        /// The actual length in bytes.
        bytes: usize,
    },
    /// The key belongs to another facility.
    WrongFacility {
        /// The key's facility.
        key: Clues,
        /// The booking's facility.
        destination: Clues,
    },
    /// The facility's public key cannot be used to encrypt an envelope.
    UnusableKey,
}

/// An error in opening an envelope.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum OpenError {
    /// The bytes are not an envelope.
    Malformed {
        /// The actual length in bytes.
        bytes: usize,
    },
    /// The envelope is sealed to another key.
    WrongKey {
        /// The fingerprint of the recipient key.
        sealed_to: Fingerprint,
        /// The fingerprint of the key that was tried.
        tried: Fingerprint,
    },
    /// The envelope was modified, or was sealed for another booking, facility or person.
    DecryptionFailed,
}
