//! Refresh tokens: a session's ID and its MAC. They are bound to the device's key instead of being
//! rotated (RFC 9700, 4.14.2), so a lost response leaves the app with a token that still works.

use crate::tokens::issuer::BuiltInIssuer;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ledger::model::SessionId;
use ring::hkdf::{HKDF_SHA256, Salt};
use ring::hmac::{self, HMAC_SHA256};

/// The keys that sign refresh tokens, newest first. There is at least one.
#[derive(Debug)]
pub(crate) struct RefreshKeys(Vec<hmac::Key>);

impl RefreshKeys {
    pub fn derive(issuer: &BuiltInIssuer) -> Self {
        let derive = |(_, secret): (u8, &[u8])| {
            Salt::new(HKDF_SHA256, b"cupo citizens")
                .extract(secret)
                .expand(&[b"refresh tokens"], HMAC_SHA256)
                .expect("HKDF can produce a 32-byte key")
                .into()
        };
        Self(issuer.secrets().map(derive).collect())
    }

    pub fn sign(&self, session: SessionId) -> String {
        let id = session.0.to_be_bytes();
        URL_SAFE_NO_PAD.encode([&id, hmac::sign(&self.0[0], &id).as_ref()].concat())
    }

    pub fn verify(&self, token: &str) -> Option<SessionId> {
        let bytes = URL_SAFE_NO_PAD.decode(token).ok()?;
        let (id, tag) = bytes.split_first_chunk()?;
        let is_signed = self.0.iter().any(|key| hmac::verify(key, id, tag).is_ok());
        is_signed.then(|| SessionId(u64::from_be_bytes(*id)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn token_survives_a_key_rotation_and_needs_its_key() {
        let issuer = BuiltInIssuer::generate("pilot").expect("a key");
        let token = RefreshKeys::derive(&issuer).sign(SessionId(7));
        let rotated = RefreshKeys::derive(&issuer.rotated().expect("a second key"));
        let other = RefreshKeys::derive(&BuiltInIssuer::generate("pilot").expect("a key"));

        assert_eq!(rotated.verify(&token), Some(SessionId(7)));
        assert_eq!(other.verify(&token), None);
        for altered in ["", "é", &token[..12], &token.replacen('A', "B", 1)] {
            assert_eq!(rotated.verify(altered), None, "{altered}");
        }
    }
}
