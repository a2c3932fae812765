//! Advance a referral to a later stage.

use crate::events::EventKind;
use crate::events::referral::ReferralEvent;
use crate::limit_kind::Limit;
use crate::limits::{ARRIVAL_MARGIN_SECONDS, ARRIVAL_SECONDS_MAX};
use crate::model::{Commitment, CommitmentId, Feature, Moment, Place, ReferralId, Stage};
use crate::outcome::Done;
use crate::rejection::Rejection;
use crate::state::ApplyContext;

/// Records the progress of a referred patient.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AdvanceReferral {
    /// The referral.
    pub referral: ReferralId,
    /// The stage reached.
    pub progress: Progress,
}

/// The progress of a referred patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub enum Progress {
    /// Transport has been arranged.
    TransportArranged {
        /// The estimated arrival time.
        expected: Moment,
    },
    /// The patient has departed. A booked bed is reserved at least until the estimated arrival plus
    /// a margin, so that the booking does not expire while the patient is travelling. Send
    /// `Departed` again to correct the estimate.
    Departed {
        /// The estimated arrival time.
        expected: Moment,
    },
    /// The patient was admitted.
    Admitted,
}

impl AdvanceReferral {
    /// Rejections, in order: [`Rejection::RoleMissing`] (only a facility admits),
    /// [`Rejection::UnknownReferral`], [`Rejection::Forgotten`], [`Rejection::ReferralClosed`],
    /// [`Rejection::NotYours`], [`Rejection::WrongStage`], [`Rejection::OutOfBounds`] for an
    /// arrival time in the past, or more than [`ARRIVAL_SECONDS_MAX`] after both the departure and
    /// the appointment.
    pub(crate) fn apply(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let author = context.author.ok_or(Rejection::RoleMissing)?;
        let referral = context.state.referrals.find_open(self.referral)?;
        if !context.may_manage_referral(referral, author) {
            return Err(Rejection::NotYours);
        }

        self.advance(context)
    }

    /// Like [`Self::apply`], for a caller who is already authorised.
    pub(crate) fn advance(&self, context: &mut ApplyContext<'_>) -> Result<Done, Rejection> {
        let referral = context.state.referrals.find_open(self.referral)?;
        let stage_allows = match self.progress {
            Progress::TransportArranged { .. } => {
                matches!(referral.stage, Stage::Accepted | Stage::TransportArranged)
            }
            Progress::Departed { .. } => {
                matches!(
                    referral.stage,
                    Stage::Accepted | Stage::TransportArranged | Stage::Departed
                )
            }
            Progress::Admitted => referral.stage == Stage::Arrived,
        };
        let booking = match referral.commitment {
            Some(booking) if stage_allows => booking,
            _ => return Err(Rejection::WrongStage { stage: referral.stage }),
        };
        // If the patient has already departed, measure from the original departure time, so that
        // repeatedly updating the estimate cannot reserve a bed forever.
        let on_the_way = referral.stage == Stage::Departed;
        let began = if on_the_way { referral.since } else { context.moment };
        if let Progress::TransportArranged { expected } | Progress::Departed { expected } =
            self.progress
        {
            let visit = context.state.slot_start_of(context.state.find_commitment(booking)?.place);
            let latest = began.max(visit).plus_seconds(u64::from(ARRIVAL_SECONDS_MAX));
            if !(context.moment..=latest).contains(&expected) {
                return Err(Rejection::OutOfBounds { bound: Limit::ArrivalSeconds });
            }
        }

        let (stage, announced) = match self.progress {
            Progress::TransportArranged { expected } => (Stage::TransportArranged, Some(expected)),
            Progress::Departed { expected } => (Stage::Departed, Some(expected)),
            Progress::Admitted => (Stage::Admitted, None),
        };
        let bed_deadline = (stage == Stage::Departed)
            .then(|| context.extend_for_arrival(booking, announced, on_the_way));
        let announced = context.state.update_referral(self.referral, |referral| {
            referral.stage = stage;
            referral.lost_ward = None;
            referral.since = began;
            referral.escalated = None;
            // The sender has the new estimate from the crew. One with a link confirms by itself.
            if stage == Stage::Departed
                && referral.crew().is_none()
                && referral.coordination.is_some()
            {
                referral.coordination_mut().rerouted = false;
            }
            referral.announced_arrival = announced.unwrap_or(referral.announced_arrival);
            referral.expected_arrival = bed_deadline.flatten().unwrap_or(referral.expected_arrival);
            referral.announced_arrival
        });
        let at = context.facility_of(booking);
        let advanced =
            ReferralEvent::Advanced { stage, commitment: booking, announced, arrived: None };
        context.emit_referral_event(self.referral, at, advanced);
        context.review_related_alerts(self.referral);
        context.referral_result(self.referral)
    }
}

impl ApplyContext<'_> {
    /// Extends a booked bed's deadline to the estimated arrival plus a margin, and returns the new
    /// deadline. The deadline normally only moves later. If `is_update` is set, the estimate
    /// corrects an earlier one, so the deadline may also move earlier, but not before the booking's
    /// normal deadline. Slots are unaffected.
    fn extend_for_arrival(
        &mut self,
        booking: CommitmentId,
        expected: Option<Moment>,
        is_update: bool,
    ) -> Option<Moment> {
        let &Commitment { place, overdue, deadline: before, granted, arrival_seconds, .. } =
            self.state.commitments.get(booking.0)?;
        if !matches!(place, Place::Bed(_)) {
            return None;
        }
        let announced = expected?.plus_seconds(ARRIVAL_MARGIN_SECONDS);
        // For an overdue booking, `before` is not an arrival deadline but the time at which the
        // policy ends the booking, so it is not used as a minimum.
        let default_deadline = || self.state.booking_deadline(place, granted, arrival_seconds);
        let minimum = if is_update { default_deadline() } else { before };
        let deadline = if overdue { announced } else { announced.max(minimum) };
        self.state.set_deadline(booking, deadline);
        self.state.commitments.update(booking.0, |booking| booking.overdue = false);

        let facility = self.locate_place(place).1;
        let is_booking = self.state.level.supports(Feature::BookingExtensions).then_some(true);
        let extended = EventKind::Extended { commitment: booking, deadline, is_booking };
        self.emit(Some(facility), extended);
        Some(deadline)
    }
}
