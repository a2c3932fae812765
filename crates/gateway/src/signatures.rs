//! Small Bloom filters of encrypted details, with which a search skips most decryptions.
//!
//! The cache has no text and no person ID. Its key is a hash of the ciphertext, so a value that is
//! changed or destroyed needs no invalidation: nothing leads to its signature any more.

use crate::limits::SIGNATURES_MAX;
use std::collections::HashMap;
use std::sync::{PoisonError, RwLock};

/// A Bloom filter of the letter pairs in names, and of whole values such as dates.
#[derive(Clone, Copy, Default)]
pub(crate) struct Signature([u64; 2]);

impl Signature {
    /// The most letter pairs that one typo breaks.
    pub const PAIRS_PER_TYPO: u32 = 2;

    /// Adds a word's letter pairs. They are unordered, so that swapping two letters keeps theirs.
    pub fn with_word(mut self, word: &str) -> Self {
        let mut previous = ' ';
        for letter in word.chars() {
            self.set(u64::from(previous.min(letter)) << 32 | u64::from(previous.max(letter)));
            previous = letter;
        }
        self
    }

    /// Adds a value that matches only as a whole.
    pub fn with_value(mut self, value: &str) -> Self {
        for seed in 0..3 {
            self.set(ledger::record_hash(seed, value));
        }
        self
    }

    /// Returns how many of its bits `other` lacks.
    pub const fn missing_from(self, other: Self) -> u32 {
        (self.0[0] & !other.0[0]).count_ones() + (self.0[1] & !other.0[1]).count_ones()
    }

    fn set(&mut self, feature: u64) {
        let bit = ledger::record_hash(0, &feature) % 128;
        self.0[usize::from(bit >= 64)] |= 1 << (bit % 64);
    }
}

/// A node's cache of signatures.
#[derive(Default)]
pub(crate) struct Signatures(RwLock<HashMap<u64, Signature>>);

impl Signatures {
    pub fn get(&self, key: u64) -> Option<Signature> {
        self.0.read().unwrap_or_else(PoisonError::into_inner).get(&key).copied()
    }

    /// Adds a signature. A full cache is emptied first, which also drops the outdated ones.
    pub fn insert(&self, key: u64, signature: Signature) {
        let mut cache = self.0.write().unwrap_or_else(PoisonError::into_inner);
        if cache.len() >= SIGNATURES_MAX {
            cache.clear();
        }
        cache.insert(key, signature);
    }
}
