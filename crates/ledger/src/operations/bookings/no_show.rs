//! Record a no-show.

use crate::model::{CommitmentId, Ending, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records that the patient of a booking did not come.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct NoShow {
    /// The booking.
    pub commitment: CommitmentId,
}

impl NoShow {
    /// Rejections, in order: those of a [booking](Step::booking), [`Refusal::AlreadyArrived`],
    /// [`Refusal::SlotNotBegun`]. Idempotent.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if step.ended_so(self.commitment, Ending::NoShow).is_some() {
            return Ok(Done::Plain);
        }
        let booking = step.booking(self.commitment)?;
        if booking.status == Status::Arrived {
            return Err(Refusal::AlreadyArrived);
        }
        if step.slot_start(booking.place).is_some_and(|start| step.moment < start) {
            return Err(Refusal::SlotNotBegun);
        }

        step.end(self.commitment, Ending::NoShow);
        Ok(Done::Plain)
    }
}
