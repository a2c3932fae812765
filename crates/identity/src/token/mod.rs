//! Keyed tokens: what stands for an identifier where the identifier must not be.

use crate::error::KeysError;
use crate::identifier::Identifier;
use crate::key_text::{SecretText, line_of};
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

/// What these keys are for, before everything they sign: the same key in another use gives other
/// bytes.
const DOMAIN: &[u8] = b"cupo identifier token\0";

/// What comes before a token from which a person's number is made.
const PERSON_DOMAIN: &[u8] = b"cupo person number\0";

/// What comes before that from which the address of a calendar is made.
const CALENDAR_DOMAIN: &[u8] = b"cupo calendar secret\0";

/// What a key signs to be told apart from others without being shown.
const FINGERPRINT_DOMAIN: &[u8] = b"cupo identifier key fingerprint\0";

/// HMAC-SHA-256 of an identifier, cut to its first 128 bits (NIST SP 800-107 revision 1, 5.3.3),
/// and the version of the key that made it. Without the key it says nothing: CURPs are few enough
/// to try them all against a plain hash.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Token {
    /// Which key made it.
    pub version: u8,
    /// The cut authentication code.
    pub bytes: [u8; TOKEN_BYTES],
}

impl Token {
    /// The number of somebody who is registered by this request: whoever knows neither the token
    /// nor the request cannot guess it, and a request that is sent twice gives it twice.
    #[must_use]
    pub fn person(&self, request: u128) -> PersonId {
        let whole = Sha256::new()
            .chain_update(PERSON_DOMAIN)
            .chain_update(self.bytes)
            .chain_update(request.to_be_bytes())
            .finalize();
        let mut bytes = [0; TOKEN_BYTES];
        bytes.copy_from_slice(&whole[..TOKEN_BYTES]);
        PersonId(NonZeroU128::new(u128::from_be_bytes(bytes)).unwrap_or(NonZeroU128::MIN))
    }
}

/// The secret keys of tokens, newest first; the current one makes tokens that are written, the
/// others find what was written before, or what another edge writes already, while rotation lasts.
/// Wiped from memory when dropped.
pub struct Keys {
    /// Versions descending; each code has already taken its key in.
    keys: Vec<(u8, Hmac<Sha256>)>,
    current: u8,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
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
    /// The keys of a file, which says `current = 2` and for each key
    /// `[[key]]`, `version = 2`, `secret = "…"` with 32 random bytes as hexadecimal or base64.
    ///
    /// # Errors
    /// When it is no such file, has no key or more than eight, a version twice or 0, a secret twice
    /// or not random, or not the one it calls current. Nothing of a secret is repeated.
    pub fn parse(text: &str) -> Result<Self, KeysError> {
        if text.len() > KEY_FILE_BYTES_MAX {
            return Err(KeysError::Bytes { bytes: text.len() });
        }
        let file: File = toml::from_str(text)
            .map_err(|error| KeysError::Malformed { line: line_of(text, &error) })?;
        if file.key.is_empty() || file.key.len() > KEY_VERSIONS_MAX {
            return Err(KeysError::Count { count: file.key.len() });
        }
        let mut secrets: Vec<(u8, Zeroizing<[u8; KEY_BYTES]>)> = Vec::with_capacity(file.key.len());
        for Key { version, secret } in &file.key {
            if *version == 0 {
                return Err(KeysError::Zero);
            }
            let secret = secret.key().ok_or(KeysError::Secret { version: *version })?;
            for (known, other) in &secrets {
                if known == version {
                    return Err(KeysError::Twice { version: *version });
                }
                if bool::from(secret.ct_eq(&other[..])) {
                    return Err(KeysError::Same { one: *known, other: *version });
                }
            }
            secrets.push((*version, secret));
        }
        if !secrets.iter().any(|(version, _)| *version == file.current) {
            return Err(KeysError::NoCurrent { version: file.current });
        }
        secrets.sort_by_key(|(version, _)| std::cmp::Reverse(*version));
        let keyed = |secret: &[u8]| {
            Hmac::new_from_slice(secret).expect("HMAC takes a key of any length (RFC 2104)")
        };
        let keys = secrets.iter().map(|(version, secret)| (*version, keyed(&secret[..]))).collect();
        Ok(Self { keys, current: file.current })
    }

    /// The token to write for an identifier.
    #[must_use]
    pub fn current(&self, identifier: &Identifier) -> Token {
        token(self.current, self.current_key(), identifier)
    }

    /// Every token the identifier may be known by, newest version first: what to look up while keys
    /// rotate.
    #[must_use]
    pub fn all(&self, identifier: &Identifier) -> Vec<Token> {
        self.keys.iter().map(|(version, key)| token(*version, key, identifier)).collect()
    }

    /// The secret in the address of a calendar. Nobody without the keys can guess it, and a request
    /// that is sent twice, to whichever node, gives it twice.
    #[must_use]
    pub fn calendar_secret(&self, request: &[u8]) -> [u8; 32] {
        let code = self.current_key().clone().chain_update(CALENDAR_DOMAIN);
        code.chain_update(request).finalize().into_bytes().into()
    }

    fn current_key(&self) -> &Hmac<Sha256> {
        let found = self.keys.iter().find(|(version, _)| *version == self.current);
        &found.expect("parsing refuses a file without its current key").1
    }

    /// The version of the key that makes new tokens.
    #[must_use]
    pub fn current_version(&self) -> u8 {
        self.current
    }

    /// A fingerprint of each key by its version. Two nodes whose keys of one version differ would
    /// make two people of one.
    #[must_use]
    pub fn fingerprints(&self) -> BTreeMap<u32, u64> {
        let fingerprint = |key: &Hmac<Sha256>| {
            let whole = key.clone().chain_update(FINGERPRINT_DOMAIN).finalize().into_bytes();
            whole[..8].iter().fold(0, |number, byte| number << 8 | u64::from(*byte))
        };
        self.keys.iter().map(|(version, key)| (u32::from(*version), fingerprint(key))).collect()
    }

    /// The versions at hand, newest first.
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

fn token(version: u8, key: &Hmac<Sha256>, identifier: &Identifier) -> Token {
    let mut code = key.clone();
    code.update(DOMAIN);
    for piece in identifier.pieces() {
        code.update(piece);
    }
    let whole = code.finalize().into_bytes();
    let mut bytes = [0; TOKEN_BYTES];
    bytes.copy_from_slice(&whole[..TOKEN_BYTES]);
    Token { version, bytes }
}

#[cfg(test)]
mod tests;
