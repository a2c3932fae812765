//! Advance a referral to a later stage.

use crate::bound::Bound;
use crate::events::Happening;
use crate::events::referral::Referred;
use crate::limits::{ARRIVAL_MARGIN_SECONDS, ARRIVAL_SECONDS_MAX};
use crate::model::{Commitment, CommitmentId, Moment, Place, ReferralId, Stage};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Records the progress of a referred patient.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct AdvanceReferral {
    /// The referral.
    pub referral: ReferralId,
    /// The stage reached.
    pub progress: Progress,
}

/// The progress of a referred patient.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub enum Progress {
    /// Transport has been arranged.
    TransportArranged {
        /// The estimated arrival time.
        expected: Moment,
    },
    /// The patient has departed. A bed is reserved at least until the estimated arrival plus a
    /// margin, so that it does not expire in transit. Repeat this to correct the estimate.
    Departed {
        /// The estimated arrival time.
        expected: Moment,
    },
    /// The patient was admitted.
    Admitted,
}

impl AdvanceReferral {
    /// Rejections, in order: [`Refusal::RoleMissing`] (only a facility admits),
    /// [`Refusal::UnknownReferral`], [`Refusal::Forgotten`], [`Refusal::ReferralClosed`],
    /// [`Refusal::NotYours`], [`Refusal::WrongStage`], [`Refusal::OutOfBounds`] for an arrival time
    /// in the past, or more than [`ARRIVAL_SECONDS_MAX`] after both the departure and the
    /// appointment.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        let author = step.author.ok_or(Refusal::RoleMissing)?;
        let referral = step.state.referrals.open(self.referral)?;
        if !step.may_lead(referral, author) {
            return Err(Refusal::NotYours);
        }
        let fits = match self.progress {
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
        let booking = referral.commitment.filter(|_| fits);
        let booking = booking.ok_or(Refusal::WrongStage { stage: referral.stage })?;
        // Keep the original departure time, so that repeated updates cannot reserve a bed forever.
        let on_the_way = referral.stage == Stage::Departed;
        let began = if on_the_way { referral.since } else { step.moment };
        if let Progress::TransportArranged { expected } | Progress::Departed { expected } =
            self.progress
        {
            let visit = step.state.start_of(step.state.known(booking)?.place);
            let latest = began.max(visit).plus_seconds(u64::from(ARRIVAL_SECONDS_MAX));
            if !(step.moment..=latest).contains(&expected) {
                return Err(Refusal::OutOfBounds { bound: Bound::ArrivalSeconds });
            }
        }

        let (stage, announced) = match self.progress {
            Progress::TransportArranged { expected } => (Stage::TransportArranged, Some(expected)),
            Progress::Departed { expected } => (Stage::Departed, Some(expected)),
            Progress::Admitted => (Stage::Admitted, None),
        };
        let kept =
            (stage == Stage::Departed).then(|| step.keep_until(booking, announced, on_the_way));
        let announced = step.state.change_referral(self.referral, |referral| {
            referral.stage = stage;
            (referral.since, referral.escalated) = (began, None);
            referral.announced = announced.unwrap_or(referral.announced);
            referral.expected = kept.flatten().unwrap_or(referral.expected);
            referral.announced
        });
        let at = step.facility_of(booking);
        let advanced = Referred::Advanced { stage, commitment: booking, announced };
        step.referred(self.referral, at, advanced);
        step.stands(self.referral)
    }
}

impl Step<'_> {
    /// Extends a bed's deadline to the estimated arrival plus a margin, but never shortens it below
    /// the normal deadline. If `again` is set, the estimate replaces the previous one. Slots are
    /// unaffected.
    fn keep_until(
        &mut self,
        booking: CommitmentId,
        expected: Option<Moment>,
        again: bool,
    ) -> Option<Moment> {
        let &Commitment { place, overdue, deadline: before, granted, arrival_seconds, .. } =
            self.state.commitments.get(booking.0)?;
        if !matches!(place, Place::Bed(_)) {
            return None;
        }
        let announced = expected?.plus_seconds(ARRIVAL_MARGIN_SECONDS);
        // An overdue booking's deadline is the time at which the policy ends it.
        let usual = || self.state.booking_deadline(place, granted, arrival_seconds);
        let least = if again { usual() } else { before };
        let deadline = if overdue { announced } else { announced.max(least) };
        self.state.set_deadline(booking, deadline);
        self.state.commitments.update(booking.0, |booking| booking.overdue = false);
        let facility = self.whereabouts(place).1;
        self.happened(Some(facility), Happening::Extended { commitment: booking, deadline });
        Some(deadline)
    }
}
