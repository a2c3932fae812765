//! The patient has arrived.

use crate::events::Happening;
use crate::model::{Added, CommitmentId, Deed, Feature, Moment, Place, Status};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// The patient is at the facility.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Arrive {
    /// Which.
    pub commitment: CommitmentId,
}

impl Arrive {
    /// Refusals: those of a [booking](Step::booking), in its order, [`Refusal::TooEarly`], then
    /// what the law has against it: what permitted the booking may have run out. Somebody arrives
    /// once: a facility that was cut off before the answer came says it again, and is told that it
    /// is done.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.booking(self.commitment)?;
        if booking.status == Status::Arrived {
            return Ok(Done::Plain);
        }
        step.may_have_come(booking.place)?;
        let basis = step.still_permitted(self.commitment, Deed::Receive)?;

        step.rebase(self.commitment, basis);
        if matches!(booking.place, Place::Bed(_)) {
            // Nobody knows when a patient will leave: nothing falls due for one who is there.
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
