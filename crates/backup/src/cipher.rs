//! Encrypts and authenticates objects.
//!
//! An object is a header, a random salt, and ChaCha20-Poly1305 ciphertext. Its key is an HMAC of
//! the salt, the cluster's name and the object's name, so each key is used once, and an object that
//! was renamed or comes from another cluster does not decrypt. The header only tells why not.

use crate::error::ArchiveError;
use i18n::t;
use ring::aead::{Aad, CHACHA20_POLY1305, LessSafeKey, NONCE_LEN, Nonce, UnboundKey};
use ring::hmac;
use ring::rand::{SecureRandom, SystemRandom};
use std::path::Path;
use zeroize::Zeroizing;

const MAGIC: &[u8; 8] = b"CUPOBAK\n";
const FORMAT: u8 = 1;
const ID_BYTES: usize = 8;
/// The header holds the magic number, the format, the key's ID and the cluster's ID.
const HEADER_BYTES: usize = MAGIC.len() + 1 + 2 * ID_BYTES;
const SALT_BYTES: usize = 32;
const KEY_BYTES: usize = 32;

/// The backup key of one cluster.
pub struct Cipher {
    key: hmac::Key,
    cluster: String,
}

impl Cipher {
    /// Reads the key of the cluster with this name from a file of 64 hexadecimal digits.
    ///
    /// # Errors
    /// If the file is unreadable, readable by other users, or has other content.
    pub fn from_file(file: &Path, cluster: &str) -> Result<Self, ArchiveError> {
        let key = "backup.key";
        let text = blobstore::read_secret(file)
            .map_err(|problem| ArchiveError::InvalidSetting { key, problem })?;
        let secret = parse_key(&text).ok_or_else(|| {
            let problem = t!("backup-key-invalid", file = file.display());
            ArchiveError::InvalidSetting { key, problem }
        })?;
        Ok(Self::new(&secret, cluster))
    }

    pub(crate) fn new(secret: &[u8; KEY_BYTES], cluster: &str) -> Self {
        Self { key: hmac::Key::new(hmac::HMAC_SHA256, secret), cluster: cluster.to_owned() }
    }

    /// Returns the ID of a chunk with this hash. Without the key, it reveals nothing of the chunk.
    pub(crate) fn chunk_id(&self, hash: &[u8]) -> [u64; 2] {
        let tag = self.keyed_hash(&[b"chunk", hash]);
        let (words, _) = tag.as_ref().as_chunks();
        [u64::from_be_bytes(words[0]), u64::from_be_bytes(words[1])]
    }

    /// Returns the size of the object that holds this many bytes of data.
    pub(crate) fn object_bytes(data_bytes: u64) -> u64 {
        data_bytes + (HEADER_BYTES + SALT_BYTES + CHACHA20_POLY1305.tag_len()) as u64
    }

    pub(crate) fn encrypt(&self, name: &str, mut data: Vec<u8>) -> Result<Vec<u8>, ArchiveError> {
        let salt: [u8; SALT_BYTES] = random_bytes()?;
        let key = self.object_key(name, &salt);
        let sealed = key.seal_in_place_append_tag(zero_nonce(), Aad::empty(), &mut data);
        sealed.map_err(ArchiveError::local)?;
        Ok([&self.header()[..], &salt, &data].concat())
    }

    pub(crate) fn decrypt(&self, name: &str, mut object: Vec<u8>) -> Result<Vec<u8>, ArchiveError> {
        if object.len() < HEADER_BYTES + SALT_BYTES || !object.starts_with(MAGIC) {
            return Err(ArchiveError::Corrupt(name.to_owned()));
        }
        let mut data = object.split_off(HEADER_BYTES + SALT_BYTES);
        let (header, salt) = object.split_at(HEADER_BYTES);
        let expected = self.header();
        let opened =
            self.object_key(name, salt).open_in_place(zero_nonce(), Aad::empty(), &mut data);
        let length = opened.ok().map(|plaintext| plaintext.len());
        let first_difference = header.iter().zip(&expected).position(|(one, other)| one != other);
        let error = match (length, first_difference) {
            (Some(length), None) => {
                data.truncate(length);
                return Ok(data);
            }
            (None, Some(offset)) if offset == MAGIC.len() => ArchiveError::NewerFormat,
            (None, Some(offset)) if offset < HEADER_BYTES - ID_BYTES => ArchiveError::WrongKey,
            (None, Some(_)) => ArchiveError::OtherCluster,
            (Some(_), Some(_)) | (None, None) => ArchiveError::Corrupt,
        };
        Err(error(name.to_owned()))
    }

    fn header(&self) -> Vec<u8> {
        let key = self.keyed_hash(&[b"key id"]);
        let cluster = self.keyed_hash(&[b"cluster id", self.cluster.as_bytes()]);
        [&MAGIC[..], &[FORMAT], &key.as_ref()[..ID_BYTES], &cluster.as_ref()[..ID_BYTES]].concat()
    }

    fn object_key(&self, name: &str, salt: &[u8]) -> LessSafeKey {
        let key = self.keyed_hash(&[b"object 1", self.cluster.as_bytes(), name.as_bytes(), salt]);
        let key = UnboundKey::new(&CHACHA20_POLY1305, key.as_ref());
        LessSafeKey::new(key.expect("an HMAC-SHA-256 is as long as the cipher's key"))
    }

    /// Returns the HMAC of length-prefixed parts.
    fn keyed_hash(&self, parts: &[&[u8]]) -> hmac::Tag {
        let mut context = hmac::Context::with_key(&self.key);
        for part in parts {
            context.update(&(part.len() as u64).to_be_bytes());
            context.update(part);
        }
        context.sign()
    }
}

/// Returns the nonce of every object. It can be constant because no key is used twice.
fn zero_nonce() -> Nonce {
    Nonce::assume_unique_for_key([0; NONCE_LEN])
}

fn random_bytes<const N: usize>() -> Result<[u8; N], ArchiveError> {
    let mut bytes = [0; N];
    SystemRandom::new().fill(&mut bytes).map_err(ArchiveError::local)?;
    Ok(bytes)
}

fn parse_key(text: &str) -> Option<Zeroizing<[u8; KEY_BYTES]>> {
    let mut key = Zeroizing::new([0; KEY_BYTES]);
    hex::decode_to_slice(text, &mut *key).ok()?;
    Some(key)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn object_decrypts_only_with_its_key_cluster_and_name() {
        let cipher = Cipher::new(&[1; 32], "pilot");
        let object = cipher.encrypt("log/1", b"sample entry".to_vec()).unwrap();
        assert!(!object.windows(6).any(|window| window == b"sample"));
        assert_ne!(object, cipher.encrypt("log/1", b"sample entry".to_vec()).unwrap());
        assert_eq!(cipher.decrypt("log/1", object.clone()), Ok(b"sample entry".to_vec()));
        let name = || String::from("log/1");
        for (other, expected) in [
            (Cipher::new(&[2; 32], "pilot"), ArchiveError::WrongKey(name())),
            (Cipher::new(&[1; 32], "other"), ArchiveError::OtherCluster(name())),
        ] {
            assert_eq!(other.decrypt("log/1", object.clone()), Err(expected));
        }
        assert_eq!(cipher.decrypt("log/2", object), Err(ArchiveError::Corrupt("log/2".into())));
    }

    #[test]
    fn every_flipped_bit_and_truncation_is_corruption() {
        let cipher = Cipher::new(&[1; 32], "pilot");
        let object = cipher.encrypt("log/1", b"sample entry".to_vec()).unwrap();
        let corrupt = Err(ArchiveError::Corrupt("log/1".into()));
        for bit in 0..object.len() * 8 {
            let mut flipped = object.clone();
            flipped[bit / 8] ^= 1 << (bit % 8);
            assert_eq!(cipher.decrypt("log/1", flipped), corrupt, "bit {bit}");
            assert_eq!(cipher.decrypt("log/1", object[..bit / 8].to_vec()), corrupt);
        }
    }

    #[test]
    fn key_file_is_trimmed_and_never_quoted() {
        let file = tempfile::NamedTempFile::new().unwrap();
        let key = |text: String| {
            std::fs::write(file.path(), text).unwrap();
            Cipher::from_file(file.path(), "sample").map(drop)
        };
        assert_eq!(key(format!("\u{feff}{}\r\n", "ab".repeat(32))), Ok(()));
        let error = key("hidden".into()).unwrap_err().to_string();
        assert!(error.contains("64 hexadecimal digits") && !error.contains("hidden"), "{error}");
    }

    #[test]
    fn key_is_exactly_64_hexadecimal_digits() {
        assert_eq!(parse_key(&"aB".repeat(32)).as_deref(), Some(&[0xab; 32]));
        for wrong in [String::new(), "a".repeat(63), "a".repeat(65), "g".repeat(64)] {
            assert!(parse_key(&wrong).is_none(), "{wrong}");
        }
    }
}
