//! Withdraw a permission.

use crate::model::{BasisKind, Channel, ConsentId, Disposal, Moment};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// A person withdraws a permission. It binds at once: whatever comes after it in the log is decided
/// without it. Holds under it are given up, bookings are kept or given up as the person says; where
/// they say nothing they are asked, and policy decides when they do not answer.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct RevokeConsent {
    /// Which.
    pub consent: ConsentId,
    /// What becomes of bookings that rest on it.
    pub bookings: Option<Disposal>,
    /// How they say so.
    pub channel: Channel,
    /// Who was there.
    pub witness: Option<u64>,
}

impl RevokeConsent {
    /// Answers with [`Done::Withdrawn`]. Refusals, in order: [`Refusal::RoleMissing`],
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
