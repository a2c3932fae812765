//! Who signs credentials and revocation lists.

use super::{Content, Credential, Midnight, Signed, SignedCredential};
use crate::error::{IssueError, SigningKeyError};
use crate::fresh::Fresh;
use crate::key_id::KeyId;
use crate::key_text::{SecretText, hexadecimal, line_of};
use crate::limits::{KEY_BYTES, KEY_FILE_BYTES_MAX};
use ed25519_dalek::{SigningKey, VerifyingKey};
use serde::Deserialize;
use std::fmt;
use zeroize::Zeroizing;

/// A signing key with its name; wiped from memory when dropped.
pub struct Issuer {
    key: SigningKey,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    secret: SecretText,
}

impl Issuer {
    /// The issuer of a new key.
    #[must_use]
    pub fn generate(fresh: &Fresh<KEY_BYTES>) -> Self {
        Self { key: SigningKey::from_bytes(fresh.as_bytes()) }
    }

    /// The issuer of a key file: `secret = "…"` with 32 random bytes as hexadecimal or base64.
    ///
    /// # Errors
    /// When it is no such file, or the secret is not random. Nothing of it is repeated.
    pub fn parse(text: &str) -> Result<Self, SigningKeyError> {
        if text.len() > KEY_FILE_BYTES_MAX {
            return Err(SigningKeyError::Bytes { bytes: text.len() });
        }
        let file: File = toml::from_str(text)
            .map_err(|error| SigningKeyError::Malformed { line: line_of(text, &error) })?;
        let secret = file.secret.key().ok_or(SigningKeyError::Secret)?;
        Ok(Self { key: SigningKey::from_bytes(&secret) })
    }

    /// The key file to keep.
    #[must_use]
    pub fn to_text(&self) -> Zeroizing<String> {
        let secret = Zeroizing::new(hexadecimal(self.key.as_bytes()));
        Zeroizing::new(format!("secret = \"{}\"\n", *secret))
    }

    /// The name of its key, which everything it signs carries.
    #[must_use]
    pub fn key_id(&self) -> KeyId {
        KeyId::of(&self.key.verifying_key())
    }

    /// A signed credential.
    ///
    /// # Errors
    /// When it would end before it begins, begin before 1970, or last more than ten years.
    pub fn issue(&self, credential: Credential) -> Result<SignedCredential, IssueError> {
        self.issue_until(credential, Midnight::Utc)
    }

    /// A signed credential that ends at this midnight.
    ///
    /// # Errors
    /// Those of [`Self::issue`].
    pub fn issue_until(
        &self,
        credential: Credential,
        ends: Midnight,
    ) -> Result<SignedCredential, IssueError> {
        if !credential.days_fit() {
            let Credential { issued, expires, .. } = credential;
            return Err(IssueError::Days { issued, expires });
        }
        let payload = credential.to_claims(ends);
        Ok(SignedCredential::new(self.sign(Content::Credential, payload)))
    }

    pub(crate) fn sign(&self, content: Content, payload: Vec<u8>) -> Vec<u8> {
        Signed::sign(content, &self.key, payload)
    }

    pub(crate) fn public(&self) -> VerifyingKey {
        self.key.verifying_key()
    }
}

impl fmt::Debug for Issuer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Issuer({}, …)", self.key_id())
    }
}
