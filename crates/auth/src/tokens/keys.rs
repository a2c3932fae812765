//! The keys that an issuer publishes (RFC 7517).

use crate::limits::KEYS_MAX;
use i18n::{Texts, t};
use jsonwebtoken::jwk::{Jwk, PublicKeyUse};
use jsonwebtoken::{Algorithm, DecodingKey};
use serde::Deserialize;
use serde_json::Value;

/// The keys that verify an issuer's tokens.
#[derive(Debug, Default)]
pub(crate) struct Keys(Vec<Key>);

#[derive(Debug)]
struct Key {
    id: Option<String>,
    /// The only algorithm allowed with this key, if the issuer specifies one.
    algorithm: Option<Algorithm>,
    key: DecodingKey,
}

#[derive(Deserialize)]
struct KeySet {
    keys: Vec<Value>,
}

impl Keys {
    /// Parses a JWK set, skipping keys that are unsupported or not for signatures.
    ///
    /// # Errors
    /// If the text is not a JWK set, or has too many or no usable keys.
    pub fn parse(text: &str) -> Result<Self, Texts<String>> {
        let invalid_set = |error: serde_json::Error| t!("auth-invalid-jwk-set", error);
        let key_set: KeySet = serde_json::from_str(text).map_err(invalid_set)?;
        let keys: Vec<Key> = key_set.keys.into_iter().filter_map(Key::read).collect();
        match keys.len() {
            0 => Err(t!("auth-no-signature-key").into()),
            1..=KEYS_MAX => Ok(Self(keys)),
            count => Err(t!("auth-too-many-keys", many = count, keys_max = KEYS_MAX)),
        }
    }

    /// Returns the keys that match a token's algorithm and, if the token has a key ID, that ID.
    pub fn matching(
        &self,
        id: Option<&str>,
        algorithm: Algorithm,
    ) -> impl Iterator<Item = &DecodingKey> {
        let is_match = move |key: &&Key| {
            id.is_none_or(|id| key.id.as_deref() == Some(id))
                && key.algorithm.is_none_or(|only| only == algorithm)
                && key.key.family() == algorithm.family()
        };
        self.0.iter().filter(is_match).map(|key| &key.key)
    }
}

impl Key {
    fn read(value: Value) -> Option<Self> {
        let jwk: Jwk = serde_json::from_value(value).ok()?;
        if !matches!(jwk.common.public_key_use, None | Some(PublicKeyUse::Signature)) {
            return None;
        }
        let algorithm = jwk.common.key_algorithm.map(Algorithm::try_from).transpose().ok()?;
        let key = DecodingKey::from_jwk(&jwk).ok()?;
        Some(Self { id: jwk.common.key_id, algorithm, key })
    }
}
