//! A facility's key pair for envelopes (encrypted patient data). Only the facility can decrypt what
//! is encrypted with its public key.

use super::suite;
use crate::error::FacilityKeyError;
use crate::key_text::{SecretText, decode_key, error_line};
use crate::limits::{KEY_BYTES, KEY_FILE_BYTES_MAX};
use crate::random_bytes::RandomBytes;
use ledger::model::{Clues, Fingerprint};
use serde::Deserialize;
use sha2::{Digest, Sha256};
use std::fmt;
use zeroize::Zeroizing;

/// A facility's private key. It stays at the facility and is zeroed on drop.
pub struct FacilityKey {
    secret: Zeroizing<[u8; KEY_BYTES]>,
    public: FacilityPublicKey,
}

/// A facility's public key, with which booking desks encrypt patient documents (envelopes) for that
/// facility.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct FacilityPublicKey {
    facility: Clues,
    key: [u8; KEY_BYTES],
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SecretKeyFile {
    facility: String,
    secret: SecretText,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PublicKeyFile {
    facility: String,
    public: String,
    fingerprint: String,
}

impl FacilityKey {
    /// Generates a key pair for a facility.
    #[must_use]
    pub fn generate(facility: Clues, fresh: &RandomBytes<KEY_BYTES>) -> Self {
        let (secret, key) = suite::derive_key_pair(fresh);
        Self { secret, public: FacilityPublicKey { facility, key } }
    }

    /// Parses a key file: `facility = "…"` with the CLUES code, and `secret = "…"` with 32 bytes in
    /// hexadecimal or base64.
    ///
    /// # Errors
    /// If the file is malformed or has invalid values. The error includes no part of the secret.
    pub fn parse(text: &str) -> Result<Self, FacilityKeyError> {
        let file: SecretKeyFile = parse_key_file(text)?;
        let secret = file.secret.key().ok_or(FacilityKeyError::InvalidKey)?;
        let key = suite::derive_public_key(&secret).ok_or(FacilityKeyError::InvalidKey)?;
        Ok(Self {
            secret,
            public: FacilityPublicKey { facility: parse_clues(&file.facility)?, key },
        })
    }

    /// Returns the contents of the secret key file.
    #[must_use]
    pub fn to_text(&self) -> Zeroizing<String> {
        let secret = Zeroizing::new(hex::encode(&self.secret[..]));
        let facility = self.public.facility;
        Zeroizing::new(format!("facility = \"{facility}\"\nsecret = \"{}\"\n", *secret))
    }

    /// Returns the public key, which booking desks use to encrypt patient data for this facility.
    #[must_use]
    pub fn public(&self) -> FacilityPublicKey {
        self.public
    }

    pub(super) fn as_bytes(&self) -> &[u8; KEY_BYTES] {
        &self.secret
    }
}

impl FacilityPublicKey {
    /// Creates a facility's public key from its bytes; `None` if it is unusable for sealing.
    #[must_use]
    pub fn new(facility: Clues, key: [u8; KEY_BYTES]) -> Option<Self> {
        suite::can_seal_to(&key).then_some(Self { facility, key })
    }

    /// Parses a public key file with `facility`, `public` and `fingerprint`.
    ///
    /// # Errors
    /// If the file is malformed, has invalid values, or its fingerprint does not match.
    pub fn parse(text: &str) -> Result<Self, FacilityKeyError> {
        let file: PublicKeyFile = parse_key_file(text)?;
        let key = *decode_key(&file.public).ok_or(FacilityKeyError::InvalidKey)?;
        let parsed = Self { facility: parse_clues(&file.facility)?, key };
        if file.fingerprint != parsed.fingerprint().to_string() {
            return Err(FacilityKeyError::FingerprintMismatch { computed: parsed.fingerprint() });
        }
        Ok(parsed)
    }

    /// Returns the contents of the public key file.
    #[must_use]
    pub fn to_text(&self) -> String {
        let facility = self.facility;
        let public = hex::encode(self.key);
        let fingerprint = self.fingerprint();
        format!(
            "facility = \"{facility}\"\npublic = \"{public}\"\nfingerprint = \"{fingerprint}\"\n"
        )
    }

    /// Returns the facility that owns the key.
    #[must_use]
    pub fn facility(&self) -> Clues {
        self.facility
    }

    /// Returns the key's fingerprint.
    #[must_use]
    pub fn fingerprint(&self) -> Fingerprint {
        let mut hash = Sha256::new();
        hash.update(b"cupo facility key\0");
        hash.update(self.facility.as_str());
        hash.update(self.key);
        let hash: [u8; 32] = hash.finalize().into();
        let [a, b, c, d, e, f, g, h, ..] = hash;
        Fingerprint([a, b, c, d, e, f, g, h])
    }

    /// Returns the key's bytes.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8; KEY_BYTES] {
        &self.key
    }
}

impl fmt::Debug for FacilityKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "FacilityKey({}, {}, …)", self.public.facility, self.public.fingerprint())
    }
}

impl fmt::Debug for FacilityPublicKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "FacilityPublicKey({}, {})", self.facility, self.fingerprint())
    }
}

fn parse_key_file<'a, File: Deserialize<'a>>(text: &'a str) -> Result<File, FacilityKeyError> {
    if text.len() > KEY_FILE_BYTES_MAX {
        return Err(FacilityKeyError::TooLarge { bytes: text.len() });
    }
    toml::from_str(text)
        .map_err(|error| FacilityKeyError::Malformed { line: error_line(text, &error) })
}

fn parse_clues(text: &str) -> Result<Clues, FacilityKeyError> {
    Clues::parse(text).map_err(FacilityKeyError::InvalidFacilityCode)
}
