//! Record a patient's arrival.

use crate::events::EventKind;
use crate::limit_kind::Limit;
use crate::limits::REQUEST_SKEW_SECONDS_MAX;
use crate::model::{Commitment, CommitmentId, Feature, Moment, Place, Status};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::{ApplyContext, State};

/// Records that the patient has arrived at the facility.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Arrive {
    /// The booking.
    pub commitment: CommitmentId,
    /// When the patient arrived at a bed, if staff record it afterwards.
    #[added(ArrivalTimes)]
    pub time: Option<Moment>,
}

impl Arrive {
    /// Creates the arrival of a patient who has just come.
    #[must_use]
    pub const fn now(commitment: CommitmentId) -> Self {
        Self { commitment, time: None }
    }

    /// Rejections, in order: those of [`ApplyContext::active_booking`], [`Rejection::TooEarly`],
    /// [`Rejection::OutOfBounds`] for an impossible time, then a rejection for lack of a legal
    /// basis if the booking's basis has expired. Idempotent, so a retry after a lost response
    /// succeeds.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        self.apply_at(context, None)
    }

    /// Like [`Self::apply`], at a time that the caller has checked.
    pub(super) fn apply_at(
        &self,
        context: &mut ApplyContext<'_>,
        time: Option<Moment>,
    ) -> Result<Done, Rejection> {
        let booking = context.active_booking(self.commitment)?;
        if booking.status == Status::Arrived {
            return Ok(Done::Empty);
        }
        context.check_not_too_early(booking.place)?;
        let time = self.checked_time(&booking, context.moment)?.or(time);
        let basis = context.basis_for_arrival(self.commitment)?;

        context.set_basis(self.commitment, basis);
        if matches!(booking.place, Place::Bed(_)) {
            // The length of stay is unknown, so an occupied bed has no deadline.
            context.state.set_deadline(self.commitment, Moment::MAX);
        }
        let records_arrival_time = context.state.level.supports(match booking.place {
            Place::Bed(_) => Feature::BedCounts,
            Place::Slot(_) => Feature::Reception,
        });
        let moment = time.unwrap_or(context.moment);
        let insurer = context.insurer_on_arrival(&booking, moment);
        context.state.commitments.update(self.commitment.0, |booking| {
            booking.status = Status::Arrived;
            booking.overdue = false;
            if records_arrival_time {
                booking.extras_mut().arrived = Some(moment);
                booking.extras_mut().insurer = insurer;
            }
        });
        let facility = context.locate_place(booking.place).1;
        let commitment = self.commitment;
        let crossing = context.crossing(self.commitment);
        let is_lacking = context.state.level.supports(Feature::ReportFacts)
            && context.state.lacks_capability_for(commitment);
        let lacks_capability = is_lacking.then_some(true);
        let arrived = EventKind::Arrived { commitment, crossing, lacks_capability, time };
        context.emit(Some(facility), arrived);
        context.on_arrival(commitment, time);
        context.on_bed_occupied(commitment);
        context.record_referral_close_time(commitment);
        context.review_alerts_of_booking(commitment);
        Ok(Done::Empty)
    }

    /// Returns the stated time, which must be between the bed's booking or agreement and `now`. A
    /// clerk's clock may be a little off.
    fn checked_time(&self, booking: &Commitment, now: Moment) -> Result<Option<Moment>, Rejection> {
        let Some(time) = self.time else { return Ok(None) };
        let earliest = booking.agreed().map_or(booking.granted, |it| it.min(booking.granted));
        let is_possible = matches!(booking.place, Place::Bed(_))
            && time.plus_seconds(REQUEST_SKEW_SECONDS_MAX) >= earliest
            && time <= now.plus_seconds(REQUEST_SKEW_SECONDS_MAX);
        if !is_possible {
            return Err(Rejection::OutOfBounds { bound: Limit::ArrivalSeconds });
        }
        Ok(Some(time.max(earliest).min(now)))
    }
}

impl State {
    /// Whether a bed's hospital now lacks a capability that the bed's referral requires.
    fn lacks_capability_for(&self, id: CommitmentId) -> bool {
        let Some(booking) = self.commitments.get(id.0) else { return false };
        let Place::Bed(ward) = booking.place else { return false };
        let referral = booking.referral().and_then(|id| self.referrals.records.get(id.0));
        referral.is_some_and(|referral| !self.has_capabilities(ward, &referral.need))
    }
}
