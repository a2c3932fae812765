//! A cache of validated tokens, so that each signature is verified only once.

use crate::limits::CACHED_TOKENS_MAX;
use crate::tokens::keyring::Keyring;
use crate::tokens::keys::Keys;
use crate::{Binding, Caller};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

/// The result of validating a token: its holder, and the certificate or key that it is bound to.
#[derive(Clone, Debug)]
pub(crate) struct VerifiedToken {
    /// The token's holder.
    pub caller: Caller,
    /// The certificate or key that must be presented with the token.
    pub bound_to: Option<Binding>,
}

/// A cache of validated tokens, keyed by the SHA-256 of the token. An entry is valid until the
/// token expires or its issuer's keys change.
#[derive(Debug, Default)]
pub(crate) struct TokenCache(Mutex<HashMap<[u8; 32], Entry>>);

#[derive(Debug)]
struct Entry {
    token: VerifiedToken,
    keyring: Arc<Keyring>,
    keys: Arc<Keys>,
}

impl Entry {
    fn is_valid(&self, now: u64) -> bool {
        now <= self.token.caller.expires_at && Arc::ptr_eq(&self.keys, &self.keyring.keys())
    }
}

impl TokenCache {
    /// Returns a token's cached result, if it is still valid.
    pub fn find(&self, digest: &[u8; 32], now: u64) -> Option<VerifiedToken> {
        let entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        entries.get(digest).filter(|entry| entry.is_valid(now)).map(|entry| entry.token.clone())
    }

    /// Caches a token's result together with the keys that verified it.
    pub fn insert(
        &self,
        digest: [u8; 32],
        token: VerifiedToken,
        (keyring, keys): (Arc<Keyring>, Arc<Keys>),
        now: u64,
    ) {
        let mut entries = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        if entries.len() >= CACHED_TOKENS_MAX {
            entries.retain(|_, entry| entry.is_valid(now));
        }
        if entries.len() >= CACHED_TOKENS_MAX {
            // There are more valid tokens than the cache can hold, so drop them all. Each is
            // verified again on its next use.
            entries.clear();
        }
        entries.insert(digest, Entry { token, keyring, keys });
    }
}
