//! A facility disputes a commitment.

use crate::events::EventKind;
use crate::limits::REASON_BYTES_MAX;
use crate::model::{CommitmentId, Text};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Records that a facility cannot honour a commitment or never agreed to it. The dispute does not
/// end the commitment, which keeps using capacity.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Dispute {
    /// The booking.
    pub commitment: CommitmentId,
    /// The facility's reason. An empty one withdraws the dispute.
    pub reason: Text<REASON_BYTES_MAX>,
}

impl Dispute {
    /// Rejections: those of [`ApplyContext::active_booking`]. Idempotent.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let booking = context.active_booking(self.commitment)?;
        if booking.extras().dispute.as_ref() == Some(&self.reason) {
            return Ok(Done::Empty);
        }

        context.state.commitments.update(self.commitment.0, |booking| {
            booking.extras_mut().dispute = Some(self.reason.clone());
        });
        let facility = context.locate_place(booking.place).1;
        let commitment = self.commitment;
        let reason = Some(self.reason.clone());
        context.emit(Some(facility), EventKind::Disputed { commitment, reason });
        Ok(Done::Empty)
    }
}
