//! Release an envelope to its facility.

use crate::events::Happening;
use crate::model::{CommitmentId, Purpose};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Authorises a facility to read a booking's envelope. The access is committed and journalled
/// before any data is returned.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReleaseEnvelope {
    /// The booking.
    pub commitment: CommitmentId,
}

impl ReleaseEnvelope {
    /// Rejections, in order: [`Refusal::RoleMissing`] unless the caller is a facility, those of a
    /// [booking](Step::booking), [`Refusal::PersonMissing`], [`Refusal::NoEnvelope`], a legal
    /// denial.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.booking(self.commitment)?;
        let person = booking.person.ok_or(Refusal::PersonMissing)?;
        let envelope = step.state.envelopes.get(self.commitment.0);
        let hash = envelope.ok_or(Refusal::NoEnvelope)?.hash;
        let basis = step.may_disclose(self.commitment, Purpose::ReferralDocuments)?;

        step.state.envelopes.update(self.commitment.0, |envelope| {
            envelope.releases = envelope.releases.saturating_add(1);
        });
        let facility = step.facility_of(self.commitment);
        let commitment = self.commitment;
        let released = Happening::EnvelopeReleased { commitment, person, hash, basis };
        step.happened(facility, released);
        Ok(Done::Plain)
    }
}
