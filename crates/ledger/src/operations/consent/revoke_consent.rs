//! Revoke a consent.

use crate::model::{BasisKind, Channel, ConsentId, Disposal, Moment};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Revokes a consent, effective for all later log entries. Holds that depend on it are released.
/// Bookings follow the given disposition; without one the patient is asked, and the policy decides
/// if they do not answer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RevokeConsent {
    /// The consent.
    pub consent: ConsentId,
    /// Whether to keep or release the bookings that depend on it.
    pub bookings: Option<Disposal>,
    /// The channel through which it was revoked.
    pub channel: Channel,
    /// The witness's caller ID.
    pub witness: Option<u64>,
}

impl RevokeConsent {
    /// Returns [`Done::Withdrawn`]. Rejections, in order: [`Refusal::RoleMissing`],
    /// [`Refusal::WitnessMissing`], [`Refusal::UnknownConsent`], [`Refusal::OtherPerson`],
    /// [`Refusal::ConsentOver`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.judge_channel(self.channel, self.witness)?;
        let consent = step.state.permissions.consents.get(self.consent.0);
        let consent = consent.ok_or(Refusal::UnknownConsent)?;
        let resting = step.state.permissions.resting.on(BasisKind::Consent, self.consent.0);
        step.judge_word(Some(consent.person), resting)?;
        if consent.revoked > Moment::ZERO {
            return Err(Refusal::ConsentOver);
        }

        step.revoke(self.consent);
        Ok(step.lose(BasisKind::Consent, self.consent.0, self.bookings))
    }
}
