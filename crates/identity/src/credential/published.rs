//! The public keys with which anyone can verify issuers' signatures offline.

use super::Issuer;
use crate::day::Day;
use crate::error::PublishedKeysError;
use crate::key_id::KeyId;
use crate::key_text::{decode_key, error_line};
use crate::limits::{KEY_FILE_BYTES_MAX, PUBLISHED_KEYS_MAX};
use ed25519_dalek::VerifyingKey;
use serde::Deserialize;
use std::fmt::Write as _;

/// A public key and its validity dates.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublishedKey {
    key: VerifyingKey,
    signs_from: Day,
    signs_until: Day,
    honoured_until: Day,
}

/// All trusted public keys. If a signing key is stolen, the next published set omits it, which
/// invalidates everything signed with that key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PublishedKeys {
    keys: Vec<(KeyId, PublishedKey)>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct PublishedKeysFile {
    #[serde(default)]
    key: Vec<KeyEntry>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct KeyEntry {
    public: String,
    from: String,
    until: String,
    honoured_until: String,
}

impl PublishedKey {
    /// Creates the published form of an issuer's key. The key may sign from `from` through `until`,
    /// and its signatures are accepted through `honoured_until`.
    ///
    /// # Errors
    /// If the three dates are not in that order.
    pub fn from_issuer(
        issuer: &Issuer,
        from: Day,
        until: Day,
        honoured_until: Day,
    ) -> Result<Self, PublishedKeysError> {
        Self::new(issuer.public_key(), from, until, honoured_until)
    }

    /// Returns the key id.
    #[must_use]
    pub fn id(&self) -> KeyId {
        KeyId::from_key(&self.key)
    }

    /// Returns the first issue date for which the key may sign.
    #[must_use]
    pub fn signs_from(&self) -> Day {
        self.signs_from
    }

    /// Returns the last issue date for which the key may sign.
    #[must_use]
    pub fn signs_until(&self) -> Day {
        self.signs_until
    }

    /// Returns the last day on which the key's signatures are accepted.
    #[must_use]
    pub fn honoured_until(&self) -> Day {
        self.honoured_until
    }

    pub(crate) fn key(&self) -> &VerifyingKey {
        &self.key
    }

    fn new(
        key: VerifyingKey,
        signs_from: Day,
        signs_until: Day,
        honoured_until: Day,
    ) -> Result<Self, PublishedKeysError> {
        if signs_from > signs_until || signs_until > honoured_until {
            return Err(PublishedKeysError::DatesOutOfOrder { id: KeyId::from_key(&key) });
        }
        Ok(Self { key, signs_from, signs_until, honoured_until })
    }
}

impl PublishedKeys {
    /// Creates a key set, sorted oldest first.
    ///
    /// # Errors
    /// If there are more than 64 keys, or two share an id.
    pub fn new(keys: Vec<PublishedKey>) -> Result<Self, PublishedKeysError> {
        if keys.len() > PUBLISHED_KEYS_MAX {
            return Err(PublishedKeysError::TooManyKeys { count: keys.len() });
        }
        let mut with_ids: Vec<_> = keys.into_iter().map(|key| (key.id(), key)).collect();
        with_ids.sort_by_key(|(id, key)| (key.signs_from, *id));
        for (index, (id, _)) in with_ids.iter().enumerate() {
            if with_ids[..index].iter().any(|(other, _)| other == id) {
                return Err(PublishedKeysError::DuplicateKeyId { id: *id });
            }
        }
        Ok(Self { keys: with_ids })
    }

    /// Parses a published key file: one `[[key]]` per key, with `public` (hexadecimal or base64)
    /// and the dates `from`, `until` and `honoured_until` as `"YYYY-MM-DD"`.
    ///
    /// # Errors
    /// If the file is malformed or has invalid values.
    pub fn parse(text: &str) -> Result<Self, PublishedKeysError> {
        if text.len() > KEY_FILE_BYTES_MAX {
            return Err(PublishedKeysError::TooLarge { bytes: text.len() });
        }
        let file: PublishedKeysFile = toml::from_str(text)
            .map_err(|error| PublishedKeysError::Malformed { line: error_line(text, &error) })?;
        let lines = file.key.iter().zip(1..);
        let keys: Result<_, _> = lines.map(|(line, place)| line.key(place)).collect();
        Self::new(keys?)
    }

    /// Returns the contents of the published key file.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut text = String::new();
        for (id, PublishedKey { key, signs_from, signs_until, honoured_until }) in &self.keys {
            let public = hex::encode(key.as_bytes());
            write!(
                text,
                "# {id}\n[[key]]\npublic = \"{public}\"\nfrom = \"{signs_from}\"\n\
                 until = \"{signs_until}\"\n\
                 honoured_until = \"{honoured_until}\"\n\n"
            )
            .expect("writing to a String cannot fail");
        }
        text
    }

    /// Returns the key with this id.
    #[must_use]
    pub fn key(&self, id: KeyId) -> Option<&PublishedKey> {
        self.keys.iter().find(|(candidate, _)| *candidate == id).map(|(_, key)| key)
    }

    /// Returns the keys, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = &PublishedKey> {
        self.keys.iter().map(|(_, key)| key)
    }
}

impl KeyEntry {
    fn key(&self, position: usize) -> Result<PublishedKey, PublishedKeysError> {
        let day = |text: &str| Day::parse(text).ok_or(PublishedKeysError::InvalidDate { position });
        let key = decode_key(&self.public)
            .and_then(|bytes| VerifyingKey::from_bytes(&bytes).ok())
            .filter(|key| !key.is_weak())
            .ok_or(PublishedKeysError::InvalidKey { position })?;
        PublishedKey::new(key, day(&self.from)?, day(&self.until)?, day(&self.honoured_until)?)
    }
}
