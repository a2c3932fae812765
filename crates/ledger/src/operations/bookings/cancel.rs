//! Cancel a booking.

use crate::model::{Commitment, CommitmentId, Ending, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Cancels a booking and the rest of its group, before the patient has arrived.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Cancel {
    /// The booking.
    pub commitment: CommitmentId,
}

impl Cancel {
    /// Rejections, in order: those of a [booking](Step::booking), then [`Refusal::AlreadyArrived`]
    /// for any member of its group.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.booking(self.commitment)?;
        let arrived = booking
            .joined(self.commitment)
            .any(|one| step.state.known(one).is_ok_and(|c| c.status == Status::Arrived));
        if arrived {
            return Err(Refusal::AlreadyArrived);
        }

        for one in booking.joined(self.commitment) {
            // A member may have ended already, for example if the patient missed the first visit.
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
