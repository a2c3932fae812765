//! Decodes a token for display to its holder, without verifying it.

use crate::Binding;
use crate::tokens::claims::Claims;
use crate::tokens::cryptography::decode_unverified;
use ring::digest::{SHA256, digest};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use serde_json::Value;

/// A token's unverified claims.
#[derive(Clone, Debug)]
pub struct UnverifiedClaims {
    /// The claims, by name.
    pub claims: Claims,
}

impl UnverifiedClaims {
    /// Decodes a token; `None` if it is malformed.
    #[must_use]
    pub fn read(token: &str) -> Option<Self> {
        let (_, claims): (Value, Claims) = decode_unverified(token)?;
        Some(Self { claims })
    }

    /// Returns a string claim.
    #[must_use]
    pub fn text(&self, claim: &str) -> Option<&str> {
        self.claims.get(claim).and_then(Value::as_str)
    }

    /// Returns the expiry in Unix seconds.
    #[must_use]
    pub fn expires_at(&self) -> Option<u64> {
        self.claims.get("exp").and_then(Value::as_u64)
    }
}

/// Parses `file` as a PEM certificate (the first, if there are several) or as a JWK, and returns
/// the binding that ties a token to that certificate or key.
#[must_use]
pub fn binding_from_certificate_or_jwk(file: &[u8]) -> Option<Binding> {
    match CertificateDer::from_pem_slice(file) {
        Ok(first) => digest(&SHA256, &first).as_ref().try_into().ok().map(Binding::Certificate),
        Err(_) => Binding::from_key(&serde_json::from_slice(file).ok()?),
    }
}
