//! Confirm attendance at an appointment.

use crate::model::{Commitment, CommitmentId, Place, Status};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};

/// Records that a patient will attend. A patient who will not attend cancels instead; not
/// confirming has no effect.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Attend {
    /// The appointment.
    pub commitment: CommitmentId,
}

impl Attend {
    /// Idempotent. Rejections: those of an [upcoming](Step::upcoming) appointment.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.upcoming(self.commitment)?;

        if booking.rare.is_none_or(|rare| rare.attending.0.is_none()) {
            step.scheduled(Scheduled::Attending { commitment: self.commitment });
        }
        Ok(Done::Plain)
    }
}

impl Step<'_> {
    /// Returns an appointment that has not started. Rejections, in order: those of a
    /// [booking](Step::booking), [`Refusal::WrongKind`] for a bed, [`Refusal::AlreadyArrived`],
    /// [`Refusal::SlotBegun`], and [`Refusal::Blocked`], so that a patient does not travel to a
    /// closed slot.
    pub(crate) fn upcoming(&self, id: CommitmentId) -> Result<Commitment, Refusal> {
        let booking = self.booking(id)?;
        let Place::Slot(slot) = booking.place else { return Err(Refusal::WrongKind) };
        if booking.status == Status::Arrived {
            return Err(Refusal::AlreadyArrived);
        }
        if self.state.start_of(booking.place) <= self.moment {
            return Err(Refusal::SlotBegun);
        }
        if self.state.agenda_of(slot)?.blocked.contains(&slot.index) {
            return Err(Refusal::Blocked);
        }
        Ok(booking)
    }
}
