//! Discharge a patient.

use crate::model::{CommitmentId, Place};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records that the patient has left the bed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Discharge {
    /// The booking.
    pub commitment: CommitmentId,
}

impl Discharge {
    /// Rejections, in order: those of a [booking](Step::booking), [`Refusal::WrongKind`],
    /// [`Refusal::NotArrived`]. Idempotent.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.fulfil(self.commitment, |place| matches!(place, Place::Bed(_)))
    }
}
