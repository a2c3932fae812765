//! Destroy an envelope.

use crate::model::CommitmentId;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Destroys the envelope of a booking: its bytes are gone, the journal keeps that it was there.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ShredEnvelope {
    /// Of which booking.
    pub commitment: CommitmentId,
}

impl ShredEnvelope {
    /// Refusals, in order: those of a [booking](Step::booking), [`Refusal::NoEnvelope`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.booking(self.commitment)?;
        if step.shred(self.commitment) { Ok(Done::Plain) } else { Err(Refusal::NoEnvelope) }
    }
}
