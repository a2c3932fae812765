//! The identity key file: parsed, edited during a rotation, and written back.

use crate::error::KeysError;
use crate::key_text::{SecretText, error_line};
use crate::limits::{KEY_BYTES, KEY_FILE_BYTES_MAX, KEY_VERSIONS_MAX};
use crate::random_bytes::RandomBytes;
use serde::Deserialize;
use std::collections::BTreeMap;
use std::fmt;
use subtle::ConstantTimeEq;
use zeroize::Zeroizing;

/// The contents of a valid key file. Zeroized on drop.
#[derive(Clone)]
pub struct KeyFile {
    pub(super) current: u8,
    pub(super) secrets: BTreeMap<u8, Zeroizing<[u8; KEY_BYTES]>>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SerializedKeyFile {
    current: u8,
    key: Vec<SerializedKey>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct SerializedKey {
    version: u8,
    secret: SecretText,
}

impl KeyFile {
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
        let parsed: SerializedKeyFile = toml::from_str(text)
            .map_err(|error| KeysError::Malformed { line: error_line(text, &error) })?;
        if parsed.key.is_empty() || parsed.key.len() > KEY_VERSIONS_MAX {
            return Err(KeysError::InvalidKeyCount { count: parsed.key.len() });
        }
        let mut file = Self { current: parsed.current, secrets: BTreeMap::new() };
        for SerializedKey { version, secret } in &parsed.key {
            file.insert(*version, secret.key())?;
        }
        file.with_current(parsed.current)
    }

    fn insert(
        &mut self,
        version: u8,
        secret: Option<Zeroizing<[u8; KEY_BYTES]>>,
    ) -> Result<(), KeysError> {
        if version == 0 {
            return Err(KeysError::ZeroVersion);
        }
        let secret = secret.ok_or(KeysError::InvalidSecret { version })?;
        if self.contains(version) {
            return Err(KeysError::DuplicateVersion { version });
        }
        let twin = self.secrets.iter().find(|(_, other)| secret.ct_eq(&other[..]).into());
        if let Some((one, _)) = twin {
            return Err(KeysError::DuplicateSecret { one: *one, other: version });
        }
        self.secrets.insert(version, secret);
        Ok(())
    }

    /// Adds a key and makes it the current key.
    ///
    /// # Errors
    /// Fails if the version is zero or taken, or the file is full.
    pub fn with_new_key(
        mut self,
        version: u8,
        secret: RandomBytes<KEY_BYTES>,
    ) -> Result<Self, KeysError> {
        if self.secrets.len() == KEY_VERSIONS_MAX {
            return Err(KeysError::InvalidKeyCount { count: KEY_VERSIONS_MAX + 1 });
        }
        self.insert(version, Some(Zeroizing::new(*secret.as_bytes())))?;
        self.with_current(version)
    }

    /// Removes the key of this version. If it was the current key, the newest remaining key becomes
    /// current.
    ///
    /// # Errors
    /// Fails if no key would remain.
    pub fn without_key(mut self, version: u8) -> Result<Self, KeysError> {
        self.secrets.remove(&version);
        let newest = self.secrets.keys().next_back();
        let newest = *newest.ok_or(KeysError::InvalidKeyCount { count: 0 })?;
        let current = if self.current == version { newest } else { self.current };
        self.with_current(current)
    }

    /// Makes the key of this version the current key.
    ///
    /// # Errors
    /// Fails if the file lacks that key.
    pub fn with_current(self, version: u8) -> Result<Self, KeysError> {
        if !self.contains(version) {
            return Err(KeysError::NoCurrentKey { version });
        }
        Ok(Self { current: version, ..self })
    }

    /// Returns whether the file has a key of this version.
    #[must_use]
    pub fn contains(&self, version: u8) -> bool {
        self.secrets.contains_key(&version)
    }

    /// Returns the text of the file, which contains the secrets.
    #[must_use]
    pub fn to_text(&self) -> Zeroizing<String> {
        // Allocate the full capacity up front, because reallocating would leave copies of the
        // secrets in memory.
        let mut text = Zeroizing::new(String::with_capacity(128 * (KEY_VERSIONS_MAX + 1)));
        text.push_str(&format!("current = {}\n", self.current));
        for (version, secret) in &self.secrets {
            text.push_str(&format!("\n[[key]]\nversion = {version}\nsecret = \""));
            text.push_str(&Zeroizing::new(hex::encode(&secret[..])));
            text.push_str("\"\n");
        }
        text
    }
}

impl fmt::Debug for KeyFile {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "KeyFile(current {}, of {:?}, …)", self.current, self.secrets.keys())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Keys;

    fn secret(version: u8) -> RandomBytes<KEY_BYTES> {
        RandomBytes::new(std::array::from_fn(|index| index as u8 ^ version))
    }

    fn first_file() -> KeyFile {
        let secret = hex::encode(secret(1).as_bytes());
        KeyFile::parse(&format!("current = 1\n[[key]]\nversion = 1\nsecret = \"{secret}\""))
            .unwrap()
    }

    #[test]
    fn rotated_file_reads_back_with_the_old_key_unchanged() {
        let rotated = first_file().with_new_key(2, secret(2)).unwrap();
        let keys = Keys::parse(&rotated.to_text()).unwrap();
        assert_eq!((keys.current_version(), keys.versions()), (2, vec![2, 1]));
        assert_eq!(keys.fingerprints()[&1], Keys::from(&first_file()).fingerprints()[&1]);
        assert_eq!(rotated.without_key(2).unwrap().to_text(), first_file().to_text());
    }

    #[test]
    fn edits_cannot_make_the_file_invalid() {
        assert!(first_file().without_key(1).is_err());
        assert!(first_file().with_current(2).is_err());
        assert!(first_file().with_new_key(1, secret(2)).is_err());
        let add = |file: KeyFile, version| file.with_new_key(version, secret(version));
        let full = (2..=8).try_fold(first_file(), add).unwrap();
        assert_eq!(add(full, 9).unwrap_err(), KeysError::InvalidKeyCount { count: 9 });
    }
}
