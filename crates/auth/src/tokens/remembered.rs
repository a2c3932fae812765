//! A cache of validated tokens, so that each signature is verified only once.

use crate::limits::REMEMBERED_MAX;
use crate::tokens::keyring::Keyring;
use crate::tokens::keys::Keys;
use crate::{Binding, Caller};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

/// A validated token's caller and binding.
#[derive(Clone, Debug)]
pub(crate) struct Proof {
    /// The token's holder.
    pub caller: Caller,
    /// The certificate or key that must be presented with the token.
    pub bound_to: Option<Binding>,
}

/// Validated tokens by SHA-256. An entry is valid until the token expires or its issuer's keys
/// change.
#[derive(Debug, Default)]
pub(crate) struct Remembered(Mutex<HashMap<[u8; 32], Entry>>);

#[derive(Debug)]
struct Entry {
    proof: Proof,
    keyring: Arc<Keyring>,
    keys: Arc<Keys>,
}

impl Entry {
    fn holds(&self, now: u64) -> bool {
        now <= self.proof.caller.until && Arc::ptr_eq(&self.keys, &self.keyring.keys())
    }
}

impl Remembered {
    /// Returns a token's cached result, if it is still valid.
    pub fn find(&self, digest: &[u8; 32], now: u64) -> Option<Proof> {
        let entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entries.get(digest).filter(|entry| entry.holds(now)).map(|entry| entry.proof.clone())
    }

    /// Caches a token's result together with the keys that verified it.
    pub fn keep(
        &self,
        digest: [u8; 32],
        proof: Proof,
        (keyring, keys): (Arc<Keyring>, Arc<Keys>),
        now: u64,
    ) {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if entries.len() >= REMEMBERED_MAX {
            entries.retain(|_, entry| entry.holds(now));
        }
        if entries.len() >= REMEMBERED_MAX {
            // More active tokens than capacity: drop them all, to be verified again.
            entries.clear();
        }
        entries.insert(digest, Entry { proof, keyring, keys });
    }
}
