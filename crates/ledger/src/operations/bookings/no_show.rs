//! The patient did not come.

use crate::model::{CommitmentId, Ending, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// The patient of a booking did not come.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct NoShow {
    /// Which.
    pub commitment: CommitmentId,
}

impl NoShow {
    /// Refusals: those of a [booking](Step::booking), in its order, then
    /// [`Refusal::AlreadyArrived`], [`Refusal::SlotNotBegun`]. Said again, it is done.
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
