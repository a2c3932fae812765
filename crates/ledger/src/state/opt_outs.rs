//! The phone numbers that have opted out of messages. An entry names no person, because families
//! share phones and a mistyped number belongs to a stranger.
//!
//! The numbers are encrypted rather than hashed, so that a key rotation can move them to the new
//! key.

use crate::digest::{Digest, record_hash};
use crate::model::Encrypted;
use imbl::OrdSet;

/// The encrypted numbers. Under one key, a number always has the same ciphertext.
#[derive(Clone, Debug, Default)]
pub(crate) struct OptOuts {
    phones: OrdSet<Encrypted>,
    /// The sum of the record hashes. Derived from `phones`.
    digest: Digest,
}

impl OptOuts {
    pub fn contains(&self, phone: &Encrypted) -> bool {
        self.phones.contains(phone)
    }

    pub fn count(&self) -> u64 {
        self.phones.len() as u64
    }

    pub fn iter(&self) -> impl Iterator<Item = &Encrypted> {
        self.phones.iter()
    }

    pub fn insert(&mut self, phone: Encrypted) {
        let hash = record_hash(0, &phone);
        if self.phones.insert(phone).is_none() {
            self.digest = self.digest.plus(hash);
        }
    }

    pub fn remove(&mut self, phone: &Encrypted) {
        if self.phones.remove(phone).is_some() {
            self.digest = self.digest.minus(record_hash(0, phone));
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, phone| sum.plus(record_hash(0, phone)))
    }
}
