//! What a token says to whoever holds it. Nothing is checked.

use crate::Binding;
use crate::tokens::claims::Claims;
use crate::tokens::cryptography::unchecked;
use ring::digest::{SHA256, digest};
use rustls::pki_types::CertificateDer;
use rustls::pki_types::pem::PemObject;
use serde_json::Value;

/// What a token says, as its holder may look at it.
#[derive(Clone, Debug)]
pub struct Said {
    /// Its claims, by name.
    pub claims: Claims,
}

impl Said {
    /// The claims of this token, if it is one.
    #[must_use]
    pub fn read(token: &str) -> Option<Self> {
        let (_, claims): (Value, Claims) = unchecked(token)?;
        Some(Self { claims })
    }

    /// A claim that is a text.
    #[must_use]
    pub fn text(&self, claim: &str) -> Option<&str> {
        self.claims.get(claim).and_then(Value::as_str)
    }

    /// Until when it holds, in seconds of Unix time.
    #[must_use]
    pub fn until(&self) -> Option<u64> {
        self.claims.get("exp").and_then(Value::as_u64)
    }
}

/// What binds a token to the first certificate in a PEM text, or to a key as a JWK.
#[must_use]
pub fn binding(file: &[u8]) -> Option<Binding> {
    match CertificateDer::from_pem_slice(file) {
        Ok(first) => digest(&SHA256, &first).as_ref().try_into().ok().map(Binding::Certificate),
        Err(_) => Binding::of_key(&serde_json::from_slice(file).ok()?),
    }
}
