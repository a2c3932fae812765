//! The one-time codes with which citizens sign in.

use super::moment::Moment;
use super::people::person::PersonId;
use crate::limits::CODE_PERIOD_SECONDS;

/// A sign-in code. It is separate from the person's other one-time codes, so that anonymous
/// requests can neither replace those nor use up their limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct SignInCode {
    /// The person's ID when the code was issued.
    pub person: PersonId,
    /// A keyed hash of the phone number, which is the same for all people who share the phone.
    pub phone: [u8; 16],
    /// A keyed hash of the code, the person and the phone number.
    pub hash: [u8; 16],
    /// When it was issued.
    pub issued: Moment,
    /// The number of wrong guesses.
    pub guesses: u8,
    /// The ID of the request that signed in with the code, if any.
    pub used_by: Option<[u8; 16]>,
    /// Set if the code's session made the last change to the person's phone. Any other change ends
    /// that session.
    #[added]
    pub changed_phone: Option<bool>,
}

impl SignInCode {
    /// Whether the code still counts towards the daily limits.
    pub(crate) fn is_counted(&self, now: Moment) -> bool {
        now < self.issued.plus_seconds(CODE_PERIOD_SECONDS)
    }
}
