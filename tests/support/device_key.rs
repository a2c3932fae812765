//! The key with which a citizen's app signs DPoP proofs (RFC 9449).

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::digest::{SHA256, digest};
use ring::signature::{Ed25519KeyPair, KeyPair};
use serde_json::{Value, json};
use std::time::SystemTime;

/// An Ed25519 key that is derived from a number.
#[derive(Clone, Copy)]
pub struct DeviceKey {
    pub seed: u8,
    /// How far the device's clock is ahead.
    pub clock_error_seconds: i64,
}

impl DeviceKey {
    pub const fn new(seed: u8) -> Self {
        Self { seed, clock_error_seconds: 0 }
    }

    fn pair(self) -> Ed25519KeyPair {
        Ed25519KeyPair::from_seed_unchecked(&[self.seed; 32]).expect("32 bytes")
    }

    /// The members are in the order that a thumbprint requires.
    fn jwk(self) -> Value {
        let public = URL_SAFE_NO_PAD.encode(self.pair().public_key());
        json!({ "crv": "Ed25519", "kty": "OKP", "x": public })
    }

    pub fn thumbprint(self) -> String {
        hash(&self.jwk().to_string())
    }

    /// Signs a proof for a gRPC call to `url`, with or without an access token.
    pub fn proof(self, url: &str, token: Option<&str>) -> String {
        let now = SystemTime::UNIX_EPOCH.elapsed().expect("the clock is after 1970").as_secs();
        let header = json!({ "typ": "dpop+jwt", "alg": "EdDSA", "jwk": self.jwk() });
        let mut claims = json!({
            "jti": uuid::Uuid::now_v7().to_string(), "htm": "POST", "htu": url,
            "iat": now.saturating_add_signed(self.clock_error_seconds),
        });
        if let Some(token) = token {
            claims["ath"] = hash(token).into();
        }

        let message = [header, claims].map(|it| URL_SAFE_NO_PAD.encode(it.to_string())).join(".");
        let signature = self.pair().sign(message.as_bytes());
        format!("{message}.{}", URL_SAFE_NO_PAD.encode(signature))
    }
}

fn hash(text: &str) -> String {
    URL_SAFE_NO_PAD.encode(digest(&SHA256, text.as_bytes()))
}
