//! How a session began, and the claim in which a token says so.

use ledger::model::{Author, Clues, PersonId, SessionGrant, SessionPhone};

/// The proof with which a session began.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SessionOrigin {
    /// An identity provider, a staff account, or credentials that an operator issued.
    Provider,
    /// A code that was sent to the person's verified phone.
    Phone {
        /// The number of the sign-in code's record.
        code: u64,
        /// A hash of the phone as it was stored, which is encrypted.
        fingerprint: u64,
        /// The representative whose phone it is, if it is not the person's own.
        owner: Option<PersonId>,
    },
    /// A staff member's word that the person is at their counter.
    Counter {
        /// The staff member.
        clerk: Author,
        /// The facility where they work.
        facility: Option<Clues>,
        /// Whether they scanned the person's signed credential.
        scanned: bool,
    },
}

impl SessionOrigin {
    /// The name of the claim. A token without it comes from a provider.
    pub(crate) const CLAIM: &str = "cupo_origin";

    /// Returns how a renewable session began.
    #[must_use]
    pub const fn of_grant(grant: &SessionGrant) -> Self {
        match grant.phone {
            Some(SessionPhone { code, fingerprint, owner }) => {
                Self::Phone { code, fingerprint, owner }
            }
            None => Self::Provider,
        }
    }

    /// Returns the phone with which the session began, if any.
    #[must_use]
    pub const fn phone(self) -> Option<SessionPhone> {
        match self {
            Self::Phone { code, fingerprint, owner } => {
                Some(SessionPhone { code, fingerprint, owner })
            }
            Self::Provider | Self::Counter { .. } => None,
        }
    }

    pub(crate) fn to_claim(self) -> Option<String> {
        match self {
            Self::Provider => None,
            Self::Phone { code, fingerprint, owner: Some(owner) } => {
                Some(format!("phone {code} {fingerprint} {}", owner.0))
            }
            Self::Phone { code, fingerprint, owner: None } => {
                Some(format!("phone {code} {fingerprint}"))
            }
            Self::Counter { clerk, facility: None, scanned } => {
                Some(format!("counter {clerk} {scanned}"))
            }
            Self::Counter { clerk, facility: Some(facility), scanned } => {
                Some(format!("counter {clerk} {scanned} {facility}"))
            }
        }
    }

    pub(crate) fn from_claim(text: &str) -> Option<Self> {
        let mut words = text.split(' ');
        match words.next()? {
            "phone" => Some(Self::Phone {
                code: words.next()?.parse().ok()?,
                fingerprint: words.next()?.parse().ok()?,
                owner: words.next().map(str::parse).transpose().ok()?.map(PersonId),
            }),
            "counter" => Some(Self::Counter {
                clerk: Author::parse(words.next()?)?,
                scanned: words.next()?.parse().ok()?,
                facility: words.next().map(Clues::parse).transpose().ok()?,
            }),
            _ => None,
        }
    }
}
