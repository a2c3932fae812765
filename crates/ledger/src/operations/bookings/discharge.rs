//! The patient has left the bed.

use crate::model::{CommitmentId, Place};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// The patient has left the bed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Discharge {
    /// Which.
    pub commitment: CommitmentId,
}

impl Discharge {
    /// Refusals: those of a [booking](Step::booking), in its order, then
    /// [`Refusal::WrongKind`], [`Refusal::NotArrived`]. Said again, it is done.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.fulfil(self.commitment, |place| matches!(place, Place::Bed(_)))
    }
}
