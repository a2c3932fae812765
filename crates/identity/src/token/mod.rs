//! Keyed tokens: pseudonyms that replace identifiers wherever those must not be stored.

mod file;
mod messages;

pub use file::KeyFile;
pub use messages::TransferLink;

use crate::error::KeysError;
use crate::identifier::Identifier;
use crate::limits::TOKEN_BYTES;
use hmac::{Hmac, KeyInit, Mac};
use ledger::model::PersonId;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fmt;
use std::num::NonZeroU128;

/// Domain separator for identifier tokens, so that other uses of the same key give different
/// output.
const TOKEN_DOMAIN: &[u8] = b"cupo identifier token\0";

/// Domain separator for deriving a person ID from a token.
const PERSON_DOMAIN: &[u8] = b"cupo person number\0";

/// Domain separator for deriving the secret of a calendar URL.
const CALENDAR_DOMAIN: &[u8] = b"cupo calendar secret\0";

/// Domain separator for key fingerprints, which identify a key without revealing it.
const FINGERPRINT_DOMAIN: &[u8] = b"cupo identifier key fingerprint\0";

/// A pseudonym for a personal identifier: its HMAC-SHA-256, truncated to 128 bits (NIST SP 800-107
/// revision 1, 5.3.3), with the version of the key used. It reveals nothing without the key. A
/// plain hash would not be safe, because there are few enough possible CURPs to try them all.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token {
    /// Version of the key that produced the token.
    pub version: u8,
    /// The truncated HMAC.
    pub bytes: [u8; TOKEN_BYTES],
}

impl Token {
    /// Derives the ID for a new person from this token and `request`, the ID of the request that
    /// registers them. The result cannot be guessed without both inputs, and a retried request
    /// gives the same person ID.
    #[must_use]
    pub fn derive_person_id(&self, request: u128) -> PersonId {
        let digest = Sha256::new()
            .chain_update(PERSON_DOMAIN)
            .chain_update(self.bytes)
            .chain_update(request.to_be_bytes())
            .finalize();
        let mut bytes = [0; TOKEN_BYTES];
        bytes.copy_from_slice(&digest[..TOKEN_BYTES]);
        PersonId(NonZeroU128::new(u128::from_be_bytes(bytes)).unwrap_or(NonZeroU128::MIN))
    }
}

/// The secret keys that turn personal identifiers into tokens, newest first. Only tokens made with
/// the current key are stored. During a key rotation, the other keys serve for lookups: a stored
/// token may have been made with an older key, or with a newer key that another gateway already
/// uses. Zeroized on drop.
#[derive(Clone)]
pub struct Keys {
    /// Keyed HMAC instances, by descending version.
    keys: Vec<(u8, Hmac<Sha256>)>,
    current: u8,
}

impl From<&KeyFile> for Keys {
    fn from(file: &KeyFile) -> Self {
        let keyed = |secret: &[u8]| {
            Hmac::new_from_slice(secret).expect("HMAC accepts keys of any length (RFC 2104)")
        };
        let keys = file.secrets.iter().rev().map(|(version, key)| (*version, keyed(&key[..])));
        Self { keys: keys.collect(), current: file.current }
    }
}

impl Keys {
    /// Parses a key file.
    ///
    /// # Errors
    /// Same as [`KeyFile::parse`].
    pub fn parse(text: &str) -> Result<Self, KeysError> {
        KeyFile::parse(text).map(|file| Self::from(&file))
    }

    /// Returns a copy in which `version` is the current key, or `None` if there is no such key.
    #[must_use]
    pub fn with_current(&self, version: u8) -> Option<Self> {
        self.key(version).map(|_| Self { current: version, ..self.clone() })
    }

    /// Returns the identifier's token under the current key, which is the one to store.
    #[must_use]
    pub fn current_token(&self, identifier: &Identifier) -> Token {
        derive_token(self.current, self.current_key(), identifier)
    }

    /// Returns the identifier's token under every key, newest first, for lookups during key
    /// rotation.
    #[must_use]
    pub fn all_tokens(&self, identifier: &Identifier) -> Vec<Token> {
        self.keys.iter().map(|(version, key)| derive_token(*version, key, identifier)).collect()
    }

    /// Derives the secret part of a calendar feed's URL from the request that creates the feed. The
    /// secret cannot be guessed without the keys, and a retried request gives the same secret on
    /// any node.
    #[must_use]
    pub fn calendar_secret(&self, request: &[u8]) -> [u8; 32] {
        let mac = self.current_key().clone().chain_update(CALENDAR_DOMAIN);
        mac.chain_update(request).finalize().into_bytes().into()
    }

    fn current_key(&self) -> &Hmac<Sha256> {
        self.key(self.current).expect("parse rejects files without the current key")
    }

    /// Returns the key of a version.
    pub(crate) fn key(&self, version: u8) -> Option<&Hmac<Sha256>> {
        self.keys.iter().find(|(other, _)| *other == version).map(|(_, key)| key)
    }

    /// Returns the version of the key used for new tokens.
    #[must_use]
    pub fn current_version(&self) -> u8 {
        self.current
    }

    /// Returns each key's fingerprint by version, so that nodes can compare their keys. If two
    /// nodes had different keys for the same version, they would register the same person twice.
    #[must_use]
    pub fn fingerprints(&self) -> BTreeMap<u32, u64> {
        let fingerprint = |key: &Hmac<Sha256>| {
            let digest = key.clone().chain_update(FINGERPRINT_DOMAIN).finalize().into_bytes();
            digest[..8].iter().fold(0, |number, byte| number << 8 | u64::from(*byte))
        };
        self.keys.iter().map(|(version, key)| (u32::from(*version), fingerprint(key))).collect()
    }

    /// Returns the available versions, newest first.
    #[must_use]
    pub fn versions(&self) -> Vec<u8> {
        self.keys.iter().map(|(version, _)| *version).collect()
    }
}

impl fmt::Debug for Keys {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Keys(current {}, of {:?}, …)", self.current, self.versions())
    }
}

fn derive_token(version: u8, key: &Hmac<Sha256>, identifier: &Identifier) -> Token {
    let mut mac = key.clone();
    mac.update(TOKEN_DOMAIN);
    for piece in identifier.token_input() {
        mac.update(piece);
    }
    let digest = mac.finalize().into_bytes();
    let mut bytes = [0; TOKEN_BYTES];
    bytes.copy_from_slice(&digest[..TOKEN_BYTES]);
    Token { version, bytes }
}

#[cfg(test)]
mod tests;
