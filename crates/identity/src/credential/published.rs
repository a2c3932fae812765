//! The public keys by which anybody verifies, offline, what issuers signed.

use super::Issuer;
use crate::day::Day;
use crate::error::PublishedKeysError;
use crate::key_id::KeyId;
use crate::key_text::{hexadecimal, key_of, line_of};
use crate::limits::{KEY_FILE_BYTES_MAX, PUBLISHED_KEYS_MAX};
use ed25519_dalek::VerifyingKey;
use serde::Deserialize;
use std::fmt::Write as _;

/// A public key and the days it counts for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PublishedKey {
    key: VerifyingKey,
    from: Day,
    until: Day,
    honoured_until: Day,
}

/// Every key whose signatures are taken. A key that was stolen is left out of the next edition, and
/// all it signed is void with it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PublishedKeys {
    keys: Vec<(KeyId, PublishedKey)>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct File {
    #[serde(default)]
    key: Vec<Line>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Line {
    public: String,
    from: String,
    until: String,
    honoured_until: String,
}

impl PublishedKey {
    /// An issuer's key: it signs from a day until another, and what it signed is honoured until a
    /// third.
    ///
    /// # Errors
    /// When the three are not in this order.
    pub fn of(
        issuer: &Issuer,
        from: Day,
        until: Day,
        honoured_until: Day,
    ) -> Result<Self, PublishedKeysError> {
        Self::new(issuer.public(), from, until, honoured_until)
    }

    /// The key's name.
    #[must_use]
    pub fn id(&self) -> KeyId {
        KeyId::of(&self.key)
    }

    /// The first day whose credentials it may have signed.
    #[must_use]
    pub fn from(&self) -> Day {
        self.from
    }

    /// The last such day.
    #[must_use]
    pub fn until(&self) -> Day {
        self.until
    }

    /// The last day on which anything it signed counts.
    #[must_use]
    pub fn honoured_until(&self) -> Day {
        self.honoured_until
    }

    pub(crate) fn key(&self) -> &VerifyingKey {
        &self.key
    }

    fn new(
        key: VerifyingKey,
        from: Day,
        until: Day,
        honoured_until: Day,
    ) -> Result<Self, PublishedKeysError> {
        if from > until || until > honoured_until {
            return Err(PublishedKeysError::Order { id: KeyId::of(&key) });
        }
        Ok(Self { key, from, until, honoured_until })
    }
}

impl PublishedKeys {
    /// The keys, oldest first.
    ///
    /// # Errors
    /// When there are more than 64, or two of the same name.
    pub fn new(keys: Vec<PublishedKey>) -> Result<Self, PublishedKeysError> {
        if keys.len() > PUBLISHED_KEYS_MAX {
            return Err(PublishedKeysError::Count { count: keys.len() });
        }
        let mut named: Vec<_> = keys.into_iter().map(|key| (key.id(), key)).collect();
        named.sort_by_key(|(id, key)| (key.from, *id));
        for (at, (id, _)) in named.iter().enumerate() {
            if named[..at].iter().any(|(other, _)| other == id) {
                return Err(PublishedKeysError::Twice { id: *id });
            }
        }
        Ok(Self { keys: named })
    }

    /// The keys of a published file: for each `[[key]]` with `public` (hexadecimal or base64) and
    /// the days `from`, `until` and `honoured_until` as `"YYYY-MM-DD"`.
    ///
    /// # Errors
    /// When it is no such file, or what it says cannot be.
    pub fn parse(text: &str) -> Result<Self, PublishedKeysError> {
        if text.len() > KEY_FILE_BYTES_MAX {
            return Err(PublishedKeysError::Bytes { bytes: text.len() });
        }
        let file: File = toml::from_str(text)
            .map_err(|error| PublishedKeysError::Malformed { line: line_of(text, &error) })?;
        let lines = file.key.iter().zip(1..);
        let keys: Result<_, _> = lines.map(|(line, place)| line.key(place)).collect();
        Self::new(keys?)
    }

    /// The file to publish.
    #[must_use]
    pub fn to_text(&self) -> String {
        let mut text = String::new();
        for (id, PublishedKey { key, from, until, honoured_until }) in &self.keys {
            let public = hexadecimal(key.as_bytes());
            write!(
                text,
                "# {id}\n[[key]]\npublic = \"{public}\"\nfrom = \"{from}\"\nuntil = \"{until}\"\n\
                 honoured_until = \"{honoured_until}\"\n\n"
            )
            .expect("a string takes what is written to it");
        }
        text
    }

    /// The key of this name.
    #[must_use]
    pub fn key(&self, id: KeyId) -> Option<&PublishedKey> {
        self.keys.iter().find(|(known, _)| *known == id).map(|(_, key)| key)
    }

    /// The keys, oldest first.
    pub fn iter(&self) -> impl Iterator<Item = &PublishedKey> {
        self.keys.iter().map(|(_, key)| key)
    }
}

impl Line {
    fn key(&self, place: usize) -> Result<PublishedKey, PublishedKeysError> {
        let day = |text: &str| Day::parse(text).ok_or(PublishedKeysError::Day { place });
        let key = key_of(&self.public)
            .and_then(|bytes| VerifyingKey::from_bytes(&bytes).ok())
            .filter(|key| !key.is_weak())
            .ok_or(PublishedKeysError::Key { place })?;
        PublishedKey::new(key, day(&self.from)?, day(&self.until)?, day(&self.honoured_until)?)
    }
}
