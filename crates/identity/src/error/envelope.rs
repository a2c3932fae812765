//! Why nothing is sealed or opened.

use super::Spanish;
use ledger::model::Clues;
use ledger::model::Fingerprint;
use thiserror::Error;

/// Why nothing is sealed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum SealError {
    /// There is too much.
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// The key is another facility's.
    Facility {
        /// Whose key it is.
        key: Clues,
        /// Where the booking is.
        destination: Clues,
    },
    /// Nothing can be sealed to the key.
    Key,
}

/// Why an envelope is not opened.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("{}", self.texts().en)]
pub enum OpenError {
    /// It is no envelope.
    Malformed {
        /// Bytes given.
        bytes: usize,
    },
    /// It is sealed to another key.
    Key {
        /// The key that opens it.
        sealed_to: Fingerprint,
        /// The key at hand.
        held: Fingerprint,
    },
    /// It does not open.
    Sealed,
}
