//! Cancel a booking.

use crate::model::{Commitment, CommitmentId, Ending, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Cancels a booking before its patient has arrived, and those granted with it.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Cancel {
    /// Which.
    pub commitment: CommitmentId,
}

impl Cancel {
    /// Refusals: those of a [booking](Step::booking), in its order, then
    /// [`Refusal::AlreadyArrived`], of it or of one granted with it.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.booking(self.commitment)?;
        let arrived = booking
            .joined(self.commitment)
            .any(|one| step.state.known(one).is_ok_and(|c| c.status == Status::Arrived));
        if arrived {
            return Err(Refusal::AlreadyArrived);
        }

        for one in booking.joined(self.commitment) {
            // One of them may have ended already: a patient who did not come to the first visit.
            if let Ok(&Commitment { place, status, .. }) = step.state.known(one)
                && status.is_live()
            {
                step.end(one, Ending::Cancelled);
                step.pass_on(place);
            }
        }
        Ok(Done::Plain)
    }
}
