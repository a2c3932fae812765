//! DPoP (RFC 9449): each call proves possession of a key, so that a stolen token is useless.

use crate::AuthError;
use crate::limits::{DPOP_PROOFS_MAX, DPOP_PROOFS_PER_CALLER_MAX, LEEWAY_SECONDS, TOKEN_BYTES_MAX};
use crate::tokens::cryptography::{ALGORITHMS, decode_unverified};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use http::{Method, Uri};
use jsonwebtoken::jwk::{Jwk, ThumbprintHash};
use jsonwebtoken::{Algorithm, DecodingKey};
use ledger::model::Author;
use percent_encoding::percent_decode_str;
use serde::Deserialize;
use serde_json::Value;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};

/// The certificate or key that must be presented with a token.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Binding {
    /// The certificate with this SHA-256 (RFC 8705).
    Certificate([u8; 32]),
    /// The key with this thumbprint (RFC 7638).
    Key([u8; 32]),
}

impl Binding {
    /// Creates a binding to the key with this base64url thumbprint.
    #[must_use]
    pub fn from_thumbprint(text: &str) -> Option<Self> {
        URL_SAFE_NO_PAD.decode(text).ok()?.try_into().ok().map(Self::Key)
    }

    pub(crate) fn from_key(key: &Jwk) -> Option<Self> {
        crate::tokens::cryptography::install_provider();
        Self::from_thumbprint(&key.thumbprint(ThumbprintHash::SHA256).ok()?)
    }
}

/// The method and URL of a request, as sent by the client.
#[derive(Clone, Debug)]
pub struct RequestTarget {
    /// The HTTP method.
    pub method: Method,
    /// The server's name and port.
    pub host: String,
    /// The path, without the query.
    pub path: String,
}

impl RequestTarget {
    /// Returns whether `address` has this request's host and path. Schemes are not compared,
    /// because a proxy may have terminated TLS.
    fn matches_url(&self, address: &Uri) -> bool {
        let default_port = if address.scheme_str() == Some("http") { ":80" } else { ":443" };
        let bare = |host: &str| host.trim_end_matches(default_port).to_ascii_lowercase();
        address.authority().is_some_and(|host| bare(host.as_str()) == bare(&self.host))
            && percent_decode_str(address.path()).eq(percent_decode_str(&self.path))
    }
}

#[derive(Deserialize)]
struct Header {
    typ: String,
    alg: Algorithm,
    jwk: Value,
    crit: Option<Value>,
}

#[derive(Deserialize)]
struct Claims {
    jti: String,
    htm: String,
    htu: String,
    iat: f64,
    ath: Option<String>,
}

/// A DPoP proof with a valid signature.
pub(crate) struct DpopProof {
    pub key: Binding,
    claims: Claims,
}

impl DpopProof {
    pub fn read(proof: &str) -> Option<Self> {
        let proof = (proof.len() <= TOKEN_BYTES_MAX).then_some(proof)?;
        let (Header { typ, alg, jwk, crit }, claims): (_, Claims) = decode_unverified(proof)?;
        let is_private = jwk.get("d").is_some();
        if is_private {
            return None;
        }
        let jwk: Jwk = serde_json::from_value(jwk).ok()?;
        let key = DecodingKey::from_jwk(&jwk).ok()?;
        let (message, signature) = proof.rsplit_once('.')?;
        let is_valid = typ == "dpop+jwt"
            && crit.is_none()
            && ALGORITHMS.contains(&alg)
            && key.family() == alg.family()
            && jsonwebtoken::crypto::verify(signature, message.as_bytes(), &key, alg).ok()?;
        Some(Self { key: is_valid.then(|| Binding::from_key(&jwk))??, claims })
    }

    /// Returns whether the proof has the hash of an access token.
    pub const fn names_token(&self) -> bool {
        self.claims.ath.is_some()
    }

    /// Returns whether the proof is for this request, and for its access token or lack of one.
    pub fn is_for(&self, token: Option<&str>, target: &RequestTarget) -> bool {
        let Claims { htm, htu, ath, .. } = &self.claims;
        htm == target.method.as_str()
            && htu.parse().is_ok_and(|address| target.matches_url(&address))
            && *ath == token.map(|token| URL_SAFE_NO_PAD.encode(Sha256::digest(token)))
    }
}

/// The accepted DPoP proofs that have not expired yet, kept to detect replays. When the cache is
/// full, new proofs are rejected; old ones are never evicted early.
#[derive(Debug, Default)]
pub(crate) struct ReplayCache {
    /// Each proof's creation time, caller and `jti` hash.
    proofs: BTreeSet<(u64, Author, [u8; 32])>,
    counts: BTreeMap<Author, usize>,
}

impl ReplayCache {
    pub fn insert(&mut self, proof: &DpopProof, caller: Author, now: u64) -> Result<(), AuthError> {
        let created_at = proof.claims.iat as u64;
        if created_at.abs_diff(now) > LEEWAY_SECONDS {
            return Err(AuthError::StaleProof { now });
        }
        while let Some(&(oldest, owner, _)) = self.proofs.first()
            && oldest + LEEWAY_SECONDS < now
        {
            self.proofs.pop_first();
            if let Some(count @ 2..) = self.counts.remove(&owner) {
                self.counts.insert(owner, count - 1);
            }
        }
        let count = self.counts.get(&caller).copied().unwrap_or_default();
        if count >= DPOP_PROOFS_PER_CALLER_MAX || self.proofs.len() >= DPOP_PROOFS_MAX {
            return Err(AuthError::TooManyProofs);
        }
        if !self.proofs.insert((created_at, caller, Sha256::digest(&proof.claims.jti).into())) {
            return Err(AuthError::Replayed);
        }
        self.counts.insert(caller, count + 1);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::model::Role;

    #[test]
    fn replay_cache_quota_is_per_caller_and_expires() {
        let mut cache = ReplayCache::default();
        let mut take = |jti: usize, principal, now: u64| {
            let (htm, htu, ath) = Default::default();
            let claims = Claims { jti: jti.to_string(), iat: now as f64, htm, htu, ath };
            let proof = DpopProof { key: Binding::Key([0; 32]), claims };
            cache.insert(&proof, Author { principal, role: Role::Desk }, now)
        };
        assert!((1..=DPOP_PROOFS_PER_CALLER_MAX).all(|jti| take(jti, 1, 0).is_ok()));
        assert_eq!(take(0, 1, 60), Err(AuthError::TooManyProofs));
        assert_eq!([take(0, 2, 60), take(0, 1, 61)], [Ok(()); 2]);
        assert_eq!(cache.proofs.len(), 2);
    }
}
