//! A facility disputes a commitment.

use crate::events::Happening;
use crate::limits::REASON_BYTES_MAX;
use crate::model::{CommitmentId, Text};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records that a facility cannot honour a commitment or never agreed to it. The commitment uses
/// capacity until it is ended.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Dispute {
    /// The booking.
    pub commitment: CommitmentId,
    /// The facility's reason.
    pub reason: Text<REASON_BYTES_MAX>,
}

impl Dispute {
    /// Rejections: those of a [booking](Step::booking). Idempotent.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.booking(self.commitment)?;
        if booking.rare.as_ref().is_some_and(|rare| rare.dispute.as_ref() == Some(&self.reason)) {
            return Ok(Done::Plain);
        }

        step.state.commitments.update(self.commitment.0, |booking| {
            booking.rare_mut().dispute = Some(self.reason.clone());
        });
        let facility = step.whereabouts(booking.place).1;
        let (commitment, reason) = (self.commitment, Some(self.reason.clone()));
        step.happened(Some(facility), Happening::Disputed { commitment, reason });
        Ok(Done::Plain)
    }
}
