//! Tokens that were checked: nobody pays twice for the same signature.

use crate::limits::REMEMBERED_MAX;
use crate::tokens::keyring::Keyring;
use crate::tokens::keys::Keys;
use crate::{Binding, Caller};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

/// Whom a token proves, and with what.
#[derive(Clone, Debug)]
pub(crate) struct Proof {
    /// Who holds it.
    pub caller: Caller,
    /// What it is worth nothing without.
    pub bound_to: Option<Binding>,
}

/// Tokens by their SHA-256, as long as they hold and their issuer's keys are the same.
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
    /// What a token proved before and still proves.
    pub fn find(&self, digest: &[u8; 32], now: u64) -> Option<Proof> {
        let entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entries.get(digest).filter(|entry| entry.holds(now)).map(|entry| entry.proof.clone())
    }

    /// Remembers what a token proves by these keys.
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
            // More people at once than there is room for: they are checked again.
            entries.clear();
        }
        entries.insert(digest, Entry { proof, keyring, keys });
    }
}
