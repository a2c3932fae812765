//! Complete a visit.

use crate::model::{Commitment, CommitmentId, Ending, Place, Status};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Records that an appointment has taken place.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Fulfil {
    /// The booking.
    pub commitment: CommitmentId,
}

impl Fulfil {
    /// Rejections, in order: those of [`ApplyContext::active_booking`], [`Rejection::WrongKind`],
    /// [`Rejection::TooEarly`], [`Rejection::NotArrived`]. Idempotent.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let is_slot = |place| matches!(place, Place::Slot(_));
        if context.booking_to_fulfil(self.commitment, is_slot)?.is_some() {
            context.end_commitment(self.commitment, Ending::Fulfilled);
        }
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Returns an arrived patient's booking, whose place must match `is_right_kind`, or `None` if
    /// it is already fulfilled.
    pub(super) fn booking_to_fulfil(
        &self,
        id: CommitmentId,
        is_right_kind: impl Fn(Place) -> bool,
    ) -> Result<Option<Commitment>, Rejection> {
        if self.already_ended_as(id, Ending::Fulfilled).is_some_and(&is_right_kind) {
            return Ok(None);
        }
        let booking = self.active_booking(id)?;
        if !is_right_kind(booking.place) {
            return Err(Rejection::WrongKind);
        }
        self.check_not_too_early(booking.place)?;
        if booking.status != Status::Arrived {
            return Err(Rejection::NotArrived);
        }
        Ok(Some(booking))
    }
}
