//! Keyed tokens: pseudonyms that replace identifiers wherever those must not be stored.

mod messages;

use crate::error::KeysError;
use crate::identifier::Identifier;
use crate::key_text::{SecretText, error_line};
use crate::limits::{KEY_BYTES, KEY_FILE_BYTES_MAX, KEY_VERSIONS_MAX, TOKEN_BYTES};
use hmac::{Hmac, KeyInit, Mac};
use ledger::model::PersonId;
use serde::Deserialize;
use sha2::{Digest, Sha256};
use std::collections::BTreeMap;
use std::fmt;
use std::num::NonZeroU128;
use subtle::ConstantTimeEq;
use zeroize::Zeroizing;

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

/// The secret token keys, newest first. The current key produces the tokens that are stored. During
/// a key rotation, the other keys are used to look up tokens that were stored under an older key,
/// or by a gateway that has already switched to a newer one. Zeroized on drop.
pub struct Keys {
    /// Keyed HMAC instances, by descending version.
    keys: Vec<(u8, Hmac<Sha256>)>,
    current: u8,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct TokenKeysFile {
    current: u8,
    key: Vec<Key>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Key {
    version: u8,
    secret: SecretText,
}

impl Keys {
    /// Parses a key file: `current = 2`, and for each key `[[key]]`, `version = 2` and `secret =
    /// "…"` with 32 random bytes in hexadecimal or base64.
    ///
    /// # Errors
    /// Fails if the file is malformed, has no keys or more than eight, has a duplicate or zero
    /// version, has a duplicate or non-random secret, or lacks the current key. Errors never
    /// contain secrets.
    pub fn parse(text: &str) -> Result<Self, KeysError> {
        if text.len() > KEY_FILE_BYTES_MAX {
            return Err(KeysError::TooLarge { bytes: text.len() });
        }
        let file: TokenKeysFile = toml::from_str(text)
            .map_err(|error| KeysError::Malformed { line: error_line(text, &error) })?;
        if file.key.is_empty() || file.key.len() > KEY_VERSIONS_MAX {
            return Err(KeysError::InvalidKeyCount { count: file.key.len() });
        }
        let mut secrets: Vec<(u8, Zeroizing<[u8; KEY_BYTES]>)> = Vec::with_capacity(file.key.len());
        for Key { version, secret } in &file.key {
            if *version == 0 {
                return Err(KeysError::ZeroVersion);
            }
            let secret = secret.key().ok_or(KeysError::InvalidSecret { version: *version })?;
            for (seen_version, other) in &secrets {
                if seen_version == version {
                    return Err(KeysError::DuplicateVersion { version: *version });
                }
                if bool::from(secret.ct_eq(&other[..])) {
                    return Err(KeysError::DuplicateSecret { one: *seen_version, other: *version });
                }
            }
            secrets.push((*version, secret));
        }
        if !secrets.iter().any(|(version, _)| *version == file.current) {
            return Err(KeysError::NoCurrentKey { version: file.current });
        }
        secrets.sort_by_key(|(version, _)| std::cmp::Reverse(*version));
        let keyed = |secret: &[u8]| {
            Hmac::new_from_slice(secret).expect("HMAC accepts keys of any length (RFC 2104)")
        };
        let keys = secrets.iter().map(|(version, secret)| (*version, keyed(&secret[..]))).collect();
        Ok(Self { keys, current: file.current })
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

    /// Derives the secret of a calendar URL. It cannot be guessed without the keys, and a retried
    /// request gives the same secret on any node.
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
