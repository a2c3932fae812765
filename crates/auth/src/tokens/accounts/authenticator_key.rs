//! The key that an account shares with an authenticator app, and its codes (RFC 6238).

use crate::tokens::issuer::{IssuerError, random_bytes};
use ledger::limits::AUTHENTICATOR_STEP_SECONDS;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use std::fmt;
use totp_rs::{Builder, Secret, Totp};
use zeroize::Zeroizing;

/// The size of a key: 160 bits, as RFC 4226 recommends.
const KEY_BYTES: usize = 20;

/// The secret key that an account shares with an authenticator app (TOTP). The codes derived from
/// it have six digits and use SHA-1, which all apps support.
#[derive(Clone)]
pub struct AuthenticatorKey(pub(super) Zeroizing<[u8; KEY_BYTES]>);

impl AuthenticatorKey {
    /// Generates a random key.
    ///
    /// # Errors
    /// If the random number generator fails.
    pub fn generate() -> Result<Self, IssuerError> {
        Ok(Self(Zeroizing::new(random_bytes()?)))
    }

    /// Parses a key in base 32.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        let secret = Secret::try_from_base32(text).ok()?;
        Some(Self(Zeroizing::new(secret.as_bytes().try_into().ok()?)))
    }

    /// Returns the key in base 32, as it is typed into an app.
    #[must_use]
    pub fn to_text(&self) -> String {
        Secret::new_stack(*self.0).to_base32()
    }

    /// Returns the URI that adds this key to an app, under this username.
    #[must_use]
    pub fn to_uri(&self, username: &str) -> String {
        let username = utf8_percent_encode(username, NON_ALPHANUMERIC);
        format!("otpauth://totp/cupo:{username}?secret={}&issuer=cupo", self.to_text())
    }

    /// Returns the code that an app shows at this Unix time.
    #[must_use]
    pub fn code_at(&self, seconds: u64) -> String {
        self.totp().generate(seconds).to_string()
    }

    /// Checks a code against the TOTP time step that contains the Unix time `seconds`, and against
    /// the steps just before and after. Returns the step that matches, if any. Spaces are ignored,
    /// because apps show the digits in two groups.
    #[must_use]
    pub fn check(&self, code: &str, seconds: u64) -> Option<u64> {
        self.totp().check(&code.replace(char::is_whitespace, ""), seconds)
    }

    fn totp(&self) -> Totp {
        let builder = Builder::new()
            .with_secret(Secret::new_stack(*self.0))
            .with_skew(1)
            .with_step_duration(AUTHENTICATOR_STEP_SECONDS);
        builder.build().expect("160 bits and six digits comply with RFC 6238")
    }
}

impl fmt::Debug for AuthenticatorKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("AuthenticatorKey(…)")
    }
}
