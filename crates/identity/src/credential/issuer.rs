//! The signer of credentials and revocation lists.

use super::{ContentKind, Credential, ExpiryTimeZone, SignedCredential, SignedMessage};
use crate::error::{IssueError, SigningKeyError};
use crate::key_id::KeyId;
use crate::key_text::{SecretText, error_line};
use crate::limits::{KEY_BYTES, KEY_FILE_BYTES_MAX};
use crate::random_bytes::RandomBytes;
use ed25519_dalek::{SigningKey, VerifyingKey};
use serde::Deserialize;
use std::fmt;
use zeroize::Zeroizing;

/// A signing key, zeroed on drop.
pub struct Issuer {
    key: SigningKey,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SigningKeyFile {
    secret: SecretText,
}

impl Issuer {
    /// Creates an issuer with a new key.
    #[must_use]
    pub fn generate(fresh: &RandomBytes<KEY_BYTES>) -> Self {
        Self { key: SigningKey::from_bytes(fresh.as_bytes()) }
    }

    /// Parses a key file: `secret = "…"` with 32 random bytes in hexadecimal or base64.
    ///
    /// # Errors If the file is malformed or the secret is not random. The error never quotes the
    /// file.
    pub fn parse(text: &str) -> Result<Self, SigningKeyError> {
        if text.len() > KEY_FILE_BYTES_MAX {
            return Err(SigningKeyError::TooLarge { bytes: text.len() });
        }
        let file: SigningKeyFile = toml::from_str(text)
            .map_err(|error| SigningKeyError::Malformed { line: error_line(text, &error) })?;
        let secret = file.secret.key().ok_or(SigningKeyError::InvalidSecret)?;
        Ok(Self { key: SigningKey::from_bytes(&secret) })
    }

    /// Returns the contents of the secret key file.
    #[must_use]
    pub fn to_text(&self) -> Zeroizing<String> {
        let secret = Zeroizing::new(hex::encode(self.key.as_bytes()));
        Zeroizing::new(format!("secret = \"{}\"\n", *secret))
    }

    /// Returns the key id, which is included in every credential and revocation list that this
    /// issuer signs.
    #[must_use]
    pub fn key_id(&self) -> KeyId {
        KeyId::from_key(&self.key.verifying_key())
    }

    /// Signs a credential.
    ///
    /// # Errors If the validity period ends before it starts, starts before 1970, or exceeds ten
    /// years.
    pub fn issue(&self, credential: Credential) -> Result<SignedCredential, IssueError> {
        self.issue_until(credential, ExpiryTimeZone::Utc)
    }

    /// Signs a credential that expires at the end of its last day, in the time zone that `expiry`
    /// selects.
    ///
    /// # Errors
    /// The same as for [`Self::issue`].
    pub fn issue_until(
        &self,
        credential: Credential,
        expiry: ExpiryTimeZone,
    ) -> Result<SignedCredential, IssueError> {
        if !credential.has_valid_dates() {
            let Credential { issued, expires, .. } = credential;
            return Err(IssueError::InvalidDates { issued, expires });
        }
        let payload = credential.to_claims(expiry);
        Ok(SignedCredential::new(self.sign(ContentKind::Credential, payload)))
    }

    pub(crate) fn sign(&self, content: ContentKind, payload: Vec<u8>) -> Vec<u8> {
        SignedMessage::sign(content, &self.key, payload)
    }

    pub(crate) fn public_key(&self) -> VerifyingKey {
        self.key.verifying_key()
    }
}

impl fmt::Debug for Issuer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Issuer({}, …)", self.key_id())
    }
}
