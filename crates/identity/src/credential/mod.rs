//! The credential (health card): a signed statement that a person is registered, for use on a
//! printed card or a phone.

mod base45;
mod issuer;
mod published;
pub(crate) mod revocation;
mod signed;
mod verifier;

pub use issuer::Issuer;
pub use published::{PublishedKey, PublishedKeys};
pub use verifier::{PresentationTime, RevocationStatus, VerifiedCredential, Verifier};

pub(crate) use signed::{ContentKind, SignedMessage, claims, integer};

use crate::day::Day;
use crate::error::CredentialError;
use crate::key_id::KeyId;
use crate::limits::{CREDENTIAL_BYTES_MAX, CREDENTIAL_DAYS_MAX, CREDENTIAL_TEXT_CHARACTERS_MAX};
use coset::CborSerializable;
use coset::cbor::value::Value;
use coset::iana::{CwtClaimName, EnumI64};
use ledger::model::PersonId;
use std::fmt;
use std::num::NonZeroU128;

/// The prefix of a credential's text, by which a scanner recognizes it.
const PREFIX: &str = "CUPO1:";

/// Seconds per day, for converting days to the Unix times used in CWT (CBOR Web Token) claims.
const DAY_SECONDS: i64 = 86_400;

/// The claims of a credential. It has no name, CURP or photo, so a lost card does not reveal its
/// holder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Credential {
    /// The holder.
    pub person: PersonId,
    /// The card's version number for this person. Each renewal or replacement increments it.
    pub generation: u16,
    /// The first day of validity.
    pub issued: Day,
    /// The last day of validity.
    pub expires: Day,
}

/// Selects the time zone used to compute a credential's `exp` claim, which is the midnight that
/// ends its last valid day. Only third-party verifiers use that exact time; cupo compares the last
/// valid day with the local date where the credential is presented.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExpiryTimeZone {
    /// Midnight UTC, which is afternoon or evening in Mexico. Every cupo release accepts this
    /// expiry.
    Utc,
    /// The latest midnight anywhere in Mexico, which is Tijuana's in winter (UTC-8). The earliest
    /// cupo releases reject this expiry.
    Mexico,
}

impl ExpiryTimeZone {
    const fn seconds_after_utc(self) -> i64 {
        match self {
            Self::Utc => 0,
            Self::Mexico => 8 * 3_600,
        }
    }
}

/// A signed credential: a tagged COSE_Sign1 (RFC 9052) of CWT claims (RFC 8392), either issued by
/// an [`Issuer`] or parsed and not yet verified.
#[derive(Clone, PartialEq, Eq)]
pub struct SignedCredential(Vec<u8>);

impl SignedCredential {
    pub(crate) fn new(bytes: Vec<u8>) -> Self {
        assert!(
            bytes.len() <= CREDENTIAL_BYTES_MAX,
            "every part of a credential has a bounded length"
        );
        Self(bytes)
    }

    /// Returns the bytes, for a chip or other binary medium.
    #[must_use]
    pub fn as_bytes(&self) -> &[u8] {
        &self.0
    }

    /// Returns the text for a QR code: a prefix and Base45 (RFC 9285). It uses only the 45
    /// characters that QR codes store in 5.5 bits each.
    #[must_use]
    pub fn to_text(&self) -> String {
        PREFIX.to_string() + &base45::encode(&self.0)
    }

    /// Decodes the text without verifying it.
    ///
    /// # Errors
    /// If it does not start with `CUPO1:`, is too long, or is not Base45.
    pub fn from_text(text: &str) -> Result<Self, CredentialError> {
        let body = text.strip_prefix(PREFIX).ok_or(CredentialError::WrongPrefix)?;
        if text.len() > CREDENTIAL_TEXT_CHARACTERS_MAX {
            return Err(CredentialError::TooLong { bytes: text.len() });
        }
        base45::decode(body).map(Self).ok_or(CredentialError::NotBase45)
    }

    /// Returns the claims and the key id, without verifying the signature.
    #[must_use]
    pub fn unverified_claims(&self) -> Option<(Credential, KeyId)> {
        if self.0.len() > CREDENTIAL_BYTES_MAX {
            return None;
        }
        let message = SignedMessage::read(ContentKind::Credential, &self.0).ok()?;
        let credential =
            Credential::from_claims(message.payload()).filter(Credential::has_valid_dates)?;
        Some((credential, message.key()))
    }
}

impl From<Vec<u8>> for SignedCredential {
    /// Wraps bytes as a credential without validating them. The [`Verifier`] rejects oversized or
    /// malformed ones.
    fn from(bytes: Vec<u8>) -> Self {
        Self(bytes)
    }
}

impl fmt::Debug for SignedCredential {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "SignedCredential({} bytes)", self.0.len())
    }
}

impl Credential {
    /// Returns whether the dates are valid: in order, from 1970 on, and at most ten years apart.
    pub(crate) fn has_valid_dates(&self) -> bool {
        let days = i64::from(self.expires.0) - i64::from(self.issued.0);
        self.issued.0 >= 0 && (0..=i64::from(CREDENTIAL_DAYS_MAX)).contains(&days)
    }

    /// Encodes the CBOR Web Token (CWT) claims. `exp` is the midnight that ends the last valid day,
    /// `iat` is the midnight that starts the first valid day, and `cti` (the token ID) holds the
    /// person ID and the generation.
    pub(crate) fn to_claims(self, expiry: ExpiryTimeZone) -> Vec<u8> {
        let midnight = |day: i64, midnight_kind: ExpiryTimeZone| {
            Value::from(day * DAY_SECONDS + midnight_kind.seconds_after_utc())
        };
        let mut token_id = self.person.0.get().to_be_bytes().to_vec();
        token_id.extend(self.generation.to_be_bytes());
        let claims = [
            (CwtClaimName::Exp, midnight(i64::from(self.expires.0) + 1, expiry)),
            (CwtClaimName::Iat, midnight(i64::from(self.issued.0), ExpiryTimeZone::Utc)),
            (CwtClaimName::Cti, Value::Bytes(token_id)),
        ]
        .map(|(label, value)| (Value::from(label.to_i64()), value));
        Value::Map(claims.into()).to_vec().expect("integers and bytes always encode as CBOR")
    }

    /// Decodes CWT claims, which must be exactly a credential's, in the expected order.
    pub(crate) fn from_claims(payload: &[u8]) -> Option<Self> {
        let [(exp, last), (iat, first), (cti, token_id)] = claims(payload)?.try_into().ok()?;
        let expected = [CwtClaimName::Exp, CwtClaimName::Iat, CwtClaimName::Cti];
        if [exp, iat, cti] != expected.map(|claim| claim.to_i64()) {
            return None;
        }
        let day = |value: &Value, midnight_kind: ExpiryTimeZone| {
            let seconds = integer(value)?;
            let is_midnight = seconds % DAY_SECONDS == midnight_kind.seconds_after_utc();
            is_midnight.then_some(seconds / DAY_SECONDS)
        };
        let expiry =
            day(&last, ExpiryTimeZone::Utc).or_else(|| day(&last, ExpiryTimeZone::Mexico))?;
        let token_id: [u8; 18] = token_id.as_bytes()?.as_slice().try_into().ok()?;
        let (person, generation) = token_id.split_at(16);
        let person = u128::from_be_bytes(person.try_into().ok()?);
        Some(Self {
            person: PersonId(NonZeroU128::new(person)?),
            generation: u16::from_be_bytes(generation.try_into().ok()?),
            issued: Day(i32::try_from(day(&first, ExpiryTimeZone::Utc)?).ok()?),
            expires: Day(i32::try_from(expiry.checked_sub(1)?).ok()?),
        })
    }
}

#[cfg(test)]
mod tests;
