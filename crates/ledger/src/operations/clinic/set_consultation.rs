//! Call a patient in from the waiting room, or send them back.

use crate::model::numbered::numbered;
use crate::model::{CommitmentId, Place, Status};
use crate::state::ApplyContext;
use crate::{Done, Rejection, ScheduleEvent};

/// Records who is seeing a patient, so that reception knows and no colleague calls them too.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct SetConsultation {
    /// The appointment.
    pub commitment: CommitmentId,
    /// What the caller does.
    pub step: ConsultationStep,
}

/// A change of who is seeing a patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
#[repr(u8)]
pub enum ConsultationStep {
    /// Call a patient whom no colleague has called.
    Call = 1,
    /// Call a patient even if a colleague has.
    TakeOver = 2,
    /// Return the patient to the waiting room.
    SendBack = 3,
}

numbered!(ConsultationStep: Call, TakeOver, SendBack);

impl SetConsultation {
    /// Idempotent. Rejections, in order: those of [`ApplyContext::active_booking`],
    /// [`Rejection::WrongKind`], [`Rejection::NotArrived`], [`Rejection::AlreadyCalled`].
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let Self { commitment, step } = *self;
        let booking = context.active_booking(commitment)?;
        if matches!(booking.place, Place::Bed(_)) {
            return Err(Rejection::WrongKind);
        }
        if booking.status != Status::Arrived {
            return Err(Rejection::NotArrived);
        }

        let current = booking.consultation().map(|it| it.by);
        let started = step != ConsultationStep::SendBack;
        if current == context.author.filter(|_| started) {
            return Ok(Done::Empty);
        }
        if step == ConsultationStep::Call && current.is_some() {
            return Err(Rejection::AlreadyCalled);
        }

        context.apply_schedule_event(ScheduleEvent::ConsultationSet { commitment, started });
        Ok(Done::Empty)
    }
}
