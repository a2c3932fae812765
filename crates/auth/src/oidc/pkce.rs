//! Proof Key for Code Exchange (RFC 7636), for the browser flow and the device flow.

use crate::Secret;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest, Sha256};

/// The secret that binds a token request to the authorization request that preceded it.
#[derive(Debug)]
pub struct Pkce {
    verifier: Secret,
    challenge: String,
}

impl Pkce {
    /// Derives the verifier and its challenge from random bytes.
    #[must_use]
    pub fn new(random: [u8; 32]) -> Self {
        let verifier = URL_SAFE_NO_PAD.encode(random);
        let challenge = URL_SAFE_NO_PAD.encode(Sha256::digest(&verifier));
        Self { verifier: verifier.into(), challenge }
    }

    /// Returns the PKCE challenge parameters to add to the authorization request.
    #[must_use]
    pub fn challenge(&self) -> [(&'static str, &str); 2] {
        [("code_challenge", &self.challenge), ("code_challenge_method", "S256")]
    }

    /// The `code_verifier` of the token request.
    #[must_use]
    pub fn verifier(&self) -> &str {
        self.verifier.reveal()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The test vector of RFC 7636, appendix B.
    #[test]
    fn challenge_matches_the_rfc_example() {
        let verifier = "dBjftJeZ4CVP-mB92K27uhbUJU1p1r_wW1gFWFOEjXk";
        let random = URL_SAFE_NO_PAD.decode(verifier).expect("base64url");
        let pkce = Pkce::new(random.try_into().expect("32 bytes"));
        assert_eq!(pkce.verifier(), verifier);
        assert_eq!(pkce.challenge()[0].1, "E9Melhoa2OwvFrEMTJguCHaoeK1t8URWbuGJSstw-cM");
    }
}
