//! Complete a visit.

use crate::model::{CommitmentId, Ending, Place, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records that an appointment has taken place.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Fulfil {
    /// The booking.
    pub commitment: CommitmentId,
}

impl Fulfil {
    /// Rejections, in order: those of a [booking](Step::booking), [`Refusal::WrongKind`],
    /// [`Refusal::TooEarly`], [`Refusal::NotArrived`]. Idempotent.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.fulfil(self.commitment, |place| matches!(place, Place::Slot(_)))
    }
}

impl Step<'_> {
    /// Ends an arrived patient's booking as fulfilled, if its place matches `fits`.
    pub(crate) fn fulfil(
        &mut self,
        id: CommitmentId,
        fits: impl Fn(Place) -> bool,
    ) -> Result<Done, Refusal> {
        if self.ended_so(id, Ending::Fulfilled).is_some_and(&fits) {
            return Ok(Done::Plain);
        }
        let booking = self.booking(id)?;
        if !fits(booking.place) {
            return Err(Refusal::WrongKind);
        }
        self.may_have_come(booking.place)?;
        if booking.status != Status::Arrived {
            return Err(Refusal::NotArrived);
        }

        self.end(id, Ending::Fulfilled);
        Ok(Done::Plain)
    }
}
