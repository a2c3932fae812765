//! A cache of the signatures of encrypted details, with which a search skips most decryptions.
//!
//! The cache has no text and no person ID. Its key comes from the ciphertext, so a value that is
//! changed or destroyed needs no invalidation: nothing leads to its signature any more.

use crate::limits::SIGNATURES_MAX;
use matching::Signature;
use std::collections::HashMap;
use std::hash::{BuildHasherDefault, Hasher};
use std::sync::{PoisonError, RwLock, RwLockReadGuard};

/// Signatures by [`key`].
pub(crate) type SignatureMap = HashMap<u64, Signature, BuildHasherDefault<KeyHasher>>;

/// A node's cache of signatures.
#[derive(Default)]
pub(crate) struct Signatures(RwLock<SignatureMap>);

impl Signatures {
    /// Locks the cache for one scan.
    pub fn read(&self) -> RwLockReadGuard<'_, SignatureMap> {
        self.0.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// Adds signatures. A full cache is emptied first, which also drops the outdated ones.
    pub fn extend(&self, new: Vec<(u64, Signature)>) {
        if new.is_empty() {
            return;
        }

        let mut cache = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if cache.len() + new.len() > SIGNATURES_MAX {
            cache.clear();
        }
        cache.extend(new);
    }
}

/// Returns the key of one of a ciphertext's signatures. A ciphertext ends with its authentication
/// tag, which is pseudorandom.
pub(crate) fn key(ciphertext: &[u8], kind: u8) -> Option<u64> {
    Some(u64::from_le_bytes(*ciphertext.last_chunk()?) ^ u64::from(kind))
}

/// Uses a key as its own hash.
#[derive(Default)]
pub(crate) struct KeyHasher(u64);

impl Hasher for KeyHasher {
    fn write(&mut self, _: &[u8]) {
        unreachable!("a key is a u64");
    }

    fn write_u64(&mut self, key: u64) {
        self.0 = key;
    }

    fn finish(&self) -> u64 {
        self.0
    }
}
