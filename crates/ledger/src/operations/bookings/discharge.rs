//! Discharge a patient.

use crate::limits::REQUEST_SKEW_SECONDS_MAX;
use crate::model::{Commitment, CommitmentId, Ending, Moment, Place};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Records that the patient has left the bed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Discharge {
    /// The booking.
    pub commitment: CommitmentId,
    /// When the patient left, if staff record it afterwards.
    #[added(DischargeTimes)]
    pub time: Option<Moment>,
}

impl Discharge {
    /// Creates the discharge of a patient who has just left.
    #[must_use]
    pub const fn now(commitment: CommitmentId) -> Self {
        Self { commitment, time: None }
    }

    /// Rejections, in order: those of [`ApplyContext::active_booking`], [`Rejection::WrongKind`],
    /// [`Rejection::NotArrived`], [`Rejection::DischargeTimeOutOfRange`]. Idempotent.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let is_bed = |place| matches!(place, Place::Bed(_));
        if let Some(booking) = context.booking_to_fulfil(self.commitment, is_bed)? {
            let time = self.checked_time(&booking, context.moment)?;
            context.end_commitment_at(self.commitment, Ending::Fulfilled, time);
        }
        Ok(Done::Empty)
    }

    /// Returns the stated time, which must be between the arrival and `now`. A clerk's clock may
    /// be a little off.
    fn checked_time(&self, booking: &Commitment, now: Moment) -> Result<Option<Moment>, Rejection> {
        let Some(time) = self.time else { return Ok(None) };
        let arrived = booking.arrived().unwrap_or(booking.granted);
        if time.plus_seconds(REQUEST_SKEW_SECONDS_MAX) < arrived
            || time > now.plus_seconds(REQUEST_SKEW_SECONDS_MAX)
        {
            return Err(Rejection::DischargeTimeOutOfRange);
        }
        Ok(Some(time.max(arrived).min(now)))
    }
}
