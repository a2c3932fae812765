//! Confirm attendance at an appointment.

use crate::model::{Commitment, CommitmentId, Place, Status};
use crate::state::ApplyContext;
use crate::{Done, Rejection, ScheduleEvent};

/// Records that a patient will attend. A patient who will not attend cancels instead; not
/// confirming has no effect.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Attend {
    /// The appointment.
    pub commitment: CommitmentId,
}

impl Attend {
    /// Idempotent. Rejections: those of [`ApplyContext::upcoming_appointment`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let booking = context.upcoming_appointment(self.commitment)?;

        if booking.extras().attendance_confirmed_at.is_none() {
            context.apply_schedule_event(ScheduleEvent::Attending { commitment: self.commitment });
        }
        Ok(Done::Empty)
    }
}

impl ApplyContext<'_> {
    /// Returns the booking `id` if it is an appointment that has not started. Rejections, in order:
    /// those of [`ApplyContext::active_booking`], [`Rejection::WrongKind`] for a bed,
    /// [`Rejection::AlreadyArrived`], [`Rejection::SlotBegun`], and [`Rejection::Blocked`], so that
    /// a patient does not travel to a closed slot.
    pub(crate) fn upcoming_appointment(&self, id: CommitmentId) -> Result<Commitment, Rejection> {
        let booking = self.active_booking(id)?;
        let Place::Slot(slot) = booking.place else { return Err(Rejection::WrongKind) };
        if booking.status == Status::Arrived {
            return Err(Rejection::AlreadyArrived);
        }
        if self.state.slot_start_of(booking.place) <= self.moment {
            return Err(Rejection::SlotBegun);
        }
        if self.state.agenda_of(slot)?.is_blocked(slot.index) {
            return Err(Rejection::Blocked);
        }
        Ok(booking)
    }
}
