//! The visit has taken place.

use crate::model::{CommitmentId, Ending, Place, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// The visit in a slot has taken place.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Fulfil {
    /// Which.
    pub commitment: CommitmentId,
}

impl Fulfil {
    /// Refusals: those of a [booking](Step::booking), in its order, then
    /// [`Refusal::WrongKind`], [`Refusal::TooEarly`], [`Refusal::NotArrived`]. Said again, it is
    /// done.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        step.fulfil(self.commitment, |place| matches!(place, Place::Slot(_)))
    }
}

impl Step<'_> {
    /// A patient who was there is gone, from a place that fits.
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
