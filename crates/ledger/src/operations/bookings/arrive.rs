//! Record a patient's arrival.

use crate::events::Happening;
use crate::model::{Added, CommitmentId, Deed, Feature, Moment, Place, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records that the patient has arrived at the facility.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Arrive {
    /// The booking.
    pub commitment: CommitmentId,
}

impl Arrive {
    /// Rejections, in order: those of a [booking](Step::booking), [`Refusal::TooEarly`], then a
    /// legal denial if the booking's basis has expired. Idempotent, so a retry after a lost
    /// response succeeds.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.booking(self.commitment)?;
        if booking.status == Status::Arrived {
            return Ok(Done::Plain);
        }
        step.may_have_come(booking.place)?;
        let basis = step.still_permitted(self.commitment, Deed::Receive)?;

        step.rebase(self.commitment, basis);
        if matches!(booking.place, Place::Bed(_)) {
            // The length of stay is unknown, so an occupied bed has no deadline.
            step.state.set_deadline(self.commitment, Moment::MAX);
        }
        let (is_kept, moment) = (step.state.level.supports(Feature::BedCounts), step.moment);
        step.state.commitments.update(self.commitment.0, |booking| {
            booking.status = Status::Arrived;
            booking.overdue = false;
            if is_kept && matches!(booking.place, Place::Bed(_)) {
                booking.rare_mut().arrived = Added(Some(moment));
            }
        });
        let facility = step.whereabouts(booking.place).1;
        let (commitment, crossing) = (self.commitment, step.crossing(self.commitment));
        step.happened(Some(facility), Happening::Arrived { commitment, crossing });
        step.reached(commitment);
        step.bedded(commitment);
        step.remember_settled(commitment);
        Ok(Done::Plain)
    }
}
