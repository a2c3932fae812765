//! Destroy an envelope.

use crate::model::CommitmentId;
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Destroys a booking's envelope. The journal still records that it existed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ShredEnvelope {
    /// The booking.
    pub commitment: CommitmentId,
}

impl ShredEnvelope {
    /// Rejections, in order: those of a [booking](Step::booking), [`Refusal::NoEnvelope`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.booking(self.commitment)?;
        if step.shred(self.commitment) { Ok(Done::Plain) } else { Err(Refusal::NoEnvelope) }
    }
}
