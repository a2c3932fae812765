//! Whether a credential holds: with published keys and a list alone, without a network.

use super::{Content, Credential, PublishedKeys, Signed, SignedCredential};
use crate::credential::revocation::RevocationList;
use crate::day::Day;
use crate::error::{ListError, VerifyError};
use crate::key_id::KeyId;
use crate::limits::CREDENTIAL_BYTES_MAX;

/// When a credential is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Presented {
    /// The day there, by the local calendar: a card is valid through its last day where it is used.
    pub day: Day,
    /// Seconds since 1970 UTC, against which the list's age is told.
    pub at_seconds: u64,
}

/// A credential that holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verified {
    /// What it says.
    pub credential: Credential,
    /// The key that signed it.
    pub key: KeyId,
    /// What was known of revocations, for whoever decides to say.
    pub revocations: RevocationsKnown,
}

/// How much a verifier knows of revocations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RevocationsKnown {
    /// It has no list: a lost card that was replaced would pass.
    Nothing,
    /// It has one of this age.
    List {
        /// Seconds since it was issued; 0 when this clock is behind the issuer's.
        age_seconds: u64,
        /// Whether a newer one was due by now.
        overdue: bool,
    },
}

/// Verifies credentials. It needs nothing but what it is handed.
#[derive(Clone, Debug, Default)]
pub struct Verifier {
    keys: PublishedKeys,
    list: Option<RevocationList>,
}

impl Verifier {
    /// One that takes these keys, and knows of no revocation yet.
    #[must_use]
    pub fn new(keys: PublishedKeys) -> Self {
        Self { keys, list: None }
    }

    /// The keys it takes.
    #[must_use]
    pub fn keys(&self) -> &PublishedKeys {
        &self.keys
    }

    /// Takes a signed revocation list in place of the one it has.
    ///
    /// # Errors
    /// When it is no list, is signed by no published key or outside that key's days, or is older
    /// than the one at hand: somebody may be bringing back a list without a card he stole.
    pub fn take_list(&mut self, bytes: &[u8]) -> Result<&RevocationList, ListError> {
        let list = RevocationList::read(bytes, &self.keys)?;
        if let Some(held) = &self.list
            && list.issued_at_seconds() < held.issued_at_seconds()
        {
            return Err(ListError::Older {
                issued_at_seconds: list.issued_at_seconds(),
                held_seconds: held.issued_at_seconds(),
            });
        }
        Ok(self.list.insert(list))
    }

    /// The list at hand.
    #[must_use]
    pub fn list(&self) -> Option<&RevocationList> {
        self.list.as_ref()
    }

    /// What a signed credential says, if it holds.
    ///
    /// # Errors
    /// In this order: malformed, of an unknown key, badly signed, signed outside its key's days or
    /// shown after them, not yet valid, expired, revoked.
    pub fn verify(
        &self,
        signed: &SignedCredential,
        presented: Presented,
    ) -> Result<Verified, VerifyError> {
        let bytes = signed.as_bytes();
        if bytes.len() > CREDENTIAL_BYTES_MAX {
            return Err(VerifyError::Malformed { bytes: bytes.len() });
        }
        let malformed = VerifyError::Malformed { bytes: bytes.len() };
        let message = Signed::read(Content::Credential, bytes).map_err(|_| malformed)?;
        let id = message.key();
        let published = self.keys.key(id).ok_or(VerifyError::UnknownKey { id })?;
        if !message.is_by(published.key()) {
            return Err(VerifyError::Signature { id });
        }
        let credential = Credential::from_claims(message.payload())
            .filter(Credential::days_fit)
            .ok_or(malformed)?;
        let Credential { issued, expires, .. } = credential;
        let (from, until) = (published.from(), published.until());
        if !(from..=until).contains(&issued) {
            return Err(VerifyError::KeyNotInUse { id, issued, from, until });
        }
        if presented.day > published.honoured_until() {
            return Err(VerifyError::KeyRetired { id, since: published.honoured_until() });
        }
        if presented.day < issued {
            return Err(VerifyError::NotYetValid { from: issued });
        }
        if presented.day > expires {
            return Err(VerifyError::Expired { on: expires });
        }
        if let Some(list) = &self.list
            && list.contains(credential.person, credential.generation)
        {
            let as_of_seconds = list.issued_at_seconds();
            return Err(VerifyError::Revoked { as_of_seconds });
        }
        Ok(Verified { credential, key: id, revocations: self.known(presented.at_seconds) })
    }

    fn known(&self, at_seconds: u64) -> RevocationsKnown {
        match &self.list {
            None => RevocationsKnown::Nothing,
            Some(list) => RevocationsKnown::List {
                age_seconds: at_seconds.saturating_sub(list.issued_at_seconds()),
                overdue: at_seconds >= list.next_update_seconds(),
            },
        }
    }
}
