//! Hand an envelope to the facility it is sealed for.

use crate::events::Happening;
use crate::model::{CommitmentId, Purpose};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// The facility asks for the envelope of a booking. That it did is agreed and journalled before it
/// is handed a byte.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReleaseEnvelope {
    /// Of which booking.
    pub commitment: CommitmentId,
}

impl ReleaseEnvelope {
    /// Refusals, in order: [`Refusal::RoleMissing`] unless a facility asks, those of a
    /// [booking](Step::booking), [`Refusal::PersonMissing`], [`Refusal::NoEnvelope`], what the law
    /// has against it.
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
