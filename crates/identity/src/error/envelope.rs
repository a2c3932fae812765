//! Why nothing is sealed or opened.

use crate::envelope::Fingerprint;
use crate::limits::{ENVELOPE_BYTES_MAX, ENVELOPE_PLAINTEXT_BYTES_MAX};
use ledger::model::Clues;
use thiserror::Error;

/// Why nothing is sealed.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum SealError {
    /// There is too much.
    #[error(
        "an envelope takes {ENVELOPE_PLAINTEXT_BYTES_MAX} bytes, not {bytes}; send what identifies \
         the patient and the transfer note's fields, no scans"
    )]
    Bytes {
        /// Bytes given.
        bytes: usize,
    },
    /// The key is another facility's.
    #[error("the key is of {key} and the booking at {destination}; take that facility's key")]
    Facility {
        /// Whose key it is.
        key: Clues,
        /// Where the booking is.
        destination: Clues,
    },
    /// Nothing can be sealed to the key.
    #[error(
        "nothing can be sealed to this key: it is of small order; ask the facility for another"
    )]
    Key,
}

/// Why an envelope is not opened.
#[derive(Clone, Debug, PartialEq, Eq, Error)]
pub enum OpenError {
    /// It is no envelope.
    #[error(
        "these {bytes} bytes are no envelope of version 1 of at most {ENVELOPE_BYTES_MAX} bytes"
    )]
    Malformed {
        /// Bytes given.
        bytes: usize,
    },
    /// It is sealed to another key.
    #[error("sealed to key {sealed_to}, and this is {held}; open it with that one, or ask again")]
    Key {
        /// The key that opens it.
        sealed_to: Fingerprint,
        /// The key at hand.
        held: Fingerprint,
    },
    /// It does not open.
    #[error(
        "the envelope was sealed for another commitment, facility or person, or was changed since; \
         ask the sender for it again"
    )]
    Sealed,
}
