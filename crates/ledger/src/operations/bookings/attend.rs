//! Say that a patient will come.

use crate::model::{Commitment, CommitmentId, Place, Status};
use crate::state::Step;
use crate::{Done, Refusal, Scheduled};

/// A patient will come to their appointment. Who will not, cancels it; silence changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Attend {
    /// Which.
    pub commitment: CommitmentId,
}

impl Attend {
    /// Said again, it is done. Refusals: those of an [upcoming](Step::upcoming) appointment.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let booking = step.upcoming(self.commitment)?;

        if booking.rare.is_none_or(|rare| rare.attending.0.is_none()) {
            step.scheduled(Scheduled::Attending { commitment: self.commitment });
        }
        Ok(Done::Plain)
    }
}

impl Step<'_> {
    /// An appointment ahead. Refusals: those of a [booking](Step::booking), in its order, then
    /// [`Refusal::WrongKind`] for a bed, [`Refusal::AlreadyArrived`], [`Refusal::SlotBegun`], and
    /// [`Refusal::Blocked`], so that nobody sets out for a closed door.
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
