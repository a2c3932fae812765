//! Signed lists of revoked credentials, small enough for every clinic to store.

mod rice;

use crate::credential::{ContentKind, Issuer, PublishedKeys, SignedMessage, claims, integer};
use crate::day::{DAY_SECONDS, Day};
use crate::error::RevocationListError;
use crate::limits::{REVOCATION_LIST_BYTES_MAX, REVOCATIONS_MAX};
use coset::CborSerializable;
use coset::cbor::value::Value;
use coset::iana::{CwtClaimName, EnumI64};
use ledger::model::PersonId;
use sha2::{Digest, Sha256};
use std::fmt;

/// The CWT (CBOR Web Token) claim key that holds the number of revoked credentials. It is from the
/// private-use range (RFC 8392, 9.1).
const COUNT_CLAIM: i64 = -70_001;

/// The CWT (CBOR Web Token) claim key that holds the encoded hashes of the revoked credentials.
const ENTRIES_CLAIM: i64 = -70_002;

/// The credentials revoked as of a given time. Each entry is the first eight bytes of the SHA-256
/// of the person id and generation, so the list reveals nothing to someone who does not have the
/// card. With a million entries, the false positive probability is 2^-44.
#[derive(Clone, PartialEq, Eq)]
pub struct RevocationList {
    issued_at_seconds: u64,
    next_update_seconds: u64,
    /// The 64-bit hashes of the revoked credentials, sorted and deduplicated.
    entries: Vec<u64>,
}

impl RevocationList {
    /// Builds a list from (person, generation) pairs in any order.
    ///
    /// # Errors
    /// Fails if the next update is not after the issue time, a timestamp is out of range, or there
    /// are more than four million entries.
    pub fn new(
        issued_at_seconds: u64,
        next_update_seconds: u64,
        revoked: impl IntoIterator<Item = (PersonId, u16)>,
    ) -> Result<Self, RevocationListError> {
        Self::with_limit(issued_at_seconds, next_update_seconds, revoked, REVOCATIONS_MAX)
    }

    /// Signs the list as a COSE_Sign1 of CWT claims, with the entries as Rice-coded deltas.
    #[must_use]
    pub fn sign(&self, issuer: &Issuer) -> Vec<u8> {
        let claims = [
            (CwtClaimName::Exp.to_i64(), Value::from(self.next_update_seconds)),
            (CwtClaimName::Iat.to_i64(), Value::from(self.issued_at_seconds)),
            (COUNT_CLAIM, Value::from(self.entries.len() as u64)),
            (ENTRIES_CLAIM, Value::Bytes(rice::encode(&self.entries))),
        ]
        .into_iter()
        .map(|(label, value)| (Value::from(label), value));
        let payload = Value::Map(claims.collect())
            .to_vec()
            .expect("integer and byte claims always serialize");
        issuer.sign(ContentKind::Revocations, payload)
    }

    /// Parses a list and verifies that a published key signed it during that key's signing period.
    ///
    /// # Errors
    /// Fails if the input exceeds 24 MiB, is malformed, or has no such signature.
    pub fn read(bytes: &[u8], keys: &PublishedKeys) -> Result<Self, RevocationListError> {
        let malformed = RevocationListError::Malformed { bytes: bytes.len() };
        if bytes.len() > REVOCATION_LIST_BYTES_MAX {
            return Err(malformed);
        }
        let message =
            SignedMessage::read(ContentKind::Revocations, bytes).map_err(|_| malformed.clone())?;
        let id = message.key();
        let published = keys.key(id).ok_or(RevocationListError::UnknownKey { id })?;
        if !message.is_signed_by(published.key()) {
            return Err(RevocationListError::InvalidSignature { id });
        }
        let list = Self::from_claims(message.payload()).ok_or(malformed)?;
        let day = i32::try_from(list.issued_at_seconds / DAY_SECONDS).unwrap_or(i32::MAX);
        if !(published.signs_from()..=published.signs_until()).contains(&Day(day)) {
            return Err(RevocationListError::KeyNotInUse { id, issued: Day(day) });
        }
        Ok(list)
    }

    /// Returns whether this generation of a person's credential is revoked.
    #[must_use]
    pub fn contains(&self, person: PersonId, generation: u16) -> bool {
        self.entries.binary_search(&revocation_hash(person, generation)).is_ok()
    }

    /// Returns the number of revoked credentials.
    #[must_use]
    pub fn count(&self) -> usize {
        self.entries.len()
    }

    /// Returns the issue time, in seconds since the Unix epoch.
    #[must_use]
    pub fn issued_at_seconds(&self) -> u64 {
        self.issued_at_seconds
    }

    /// Returns the time when the next list is due, in seconds since the Unix epoch.
    #[must_use]
    pub fn next_update_seconds(&self) -> u64 {
        self.next_update_seconds
    }

    fn with_limit(
        issued_at_seconds: u64,
        next_update_seconds: u64,
        revoked: impl IntoIterator<Item = (PersonId, u16)>,
        count_max: usize,
    ) -> Result<Self, RevocationListError> {
        if next_update_seconds <= issued_at_seconds || i64::try_from(next_update_seconds).is_err() {
            return Err(RevocationListError::TimesOutOfOrder {
                issued_at_seconds,
                next_update_seconds,
            });
        }
        // Read at most one entry more than the limit: that is enough to detect a list that is too
        // long.
        let revoked = revoked.into_iter().take(count_max + 1);
        let mut entries: Vec<u64> =
            revoked.map(|(person, generation)| revocation_hash(person, generation)).collect();
        if entries.len() > count_max {
            return Err(RevocationListError::TooManyEntries { at_least: entries.len() });
        }
        entries.sort_unstable();
        entries.dedup();
        Ok(Self { issued_at_seconds, next_update_seconds, entries })
    }

    fn from_claims(payload: &[u8]) -> Option<Self> {
        let [next, issued, count, entries] = claims(payload)?.try_into().ok()?;
        let labels = [next.0, issued.0, count.0, entries.0];
        if labels
            != [CwtClaimName::Exp.to_i64(), CwtClaimName::Iat.to_i64(), COUNT_CLAIM, ENTRIES_CLAIM]
        {
            return None;
        }
        let timestamp = |value: &Value| u64::try_from(integer(value)?).ok();
        let count = usize::try_from(integer(&count.1)?).ok()?;
        if count > REVOCATIONS_MAX {
            return None;
        }
        let list = Self {
            issued_at_seconds: timestamp(&issued.1)?,
            next_update_seconds: timestamp(&next.1)?,
            entries: rice::decode(count, entries.1.as_bytes()?)?,
        };
        (list.issued_at_seconds < list.next_update_seconds).then_some(list)
    }
}

impl fmt::Debug for RevocationList {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { issued_at_seconds, next_update_seconds, entries } = self;
        let count = entries.len();
        write!(f, "RevocationList({count}, {issued_at_seconds}..{next_update_seconds})")
    }
}

fn revocation_hash(person: PersonId, generation: u16) -> u64 {
    let mut hash = Sha256::new();
    hash.update(b"cupo revoked credential\0");
    hash.update(person.0.get().to_be_bytes());
    hash.update(generation.to_be_bytes());
    let hash: [u8; 32] = hash.finalize().into();
    let [a, b, c, d, e, f, g, h, ..] = hash;
    u64::from_be_bytes([a, b, c, d, e, f, g, h])
}

#[cfg(test)]
mod tests;
