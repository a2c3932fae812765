//! Refer a patient back to the origin, or waive the return.

use super::placing::hold_for;
use crate::bound::Bound;
use crate::events::referral::Referred;
use crate::limits::OFFER_CANDIDATES_MAX;
use crate::model::{CloseReason, FacilityId, Place, Referral, ReferralId, ReturnReason, Stage};
use crate::operations::bookings::hold::{Hold, Terms};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::vec::Vec;

/// Completes a pending return by booking a visit at the origin or giving a reason for waiving it. A
/// referral with an origin is closed as returned only in one of these two ways.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReturnReferral {
    /// The referral.
    pub referral: ReferralId,
    /// The visit to book, or the reason for waiving it.
    pub how: Return,
}

/// The way in which a return is completed.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum Return {
    /// Book the first available of these places at the origin.
    Visit {
        /// The places, best first.
        candidates: Vec<Place>,
    },
    /// Waive the return for this reason.
    Stated(ReturnReason),
}

impl ReturnReferral {
    /// Rejections, in order: [`Refusal::RoleMissing`], [`Refusal::OutOfBounds`],
    /// [`Refusal::UnknownReferral`], [`Refusal::Forgotten`], [`Refusal::ReferralClosed`],
    /// [`Refusal::WrongStage`]; for a visit [`Refusal::UnknownAgenda`], [`Refusal::UnknownSlot`],
    /// [`Refusal::UnknownService`], [`Refusal::NotTheOrigin`] and those of a
    /// [`Hold`](super::Hold)'s candidates.
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        if let Return::Visit { candidates } = &self.how
            && !(1..=OFFER_CANDIDATES_MAX).contains(&candidates.len())
        {
            return Err(Refusal::OutOfBounds { bound: Bound::Candidates });
        }
        let referral = step.state.referrals.open(self.referral)?.clone();
        let (Stage::ReturnOwed, Some(origin)) = (referral.stage, referral.origin) else {
            return Err(Refusal::WrongStage { stage: referral.stage });
        };
        match &self.how {
            Return::Visit { candidates } => self.visit(step, &referral, origin, candidates)?,
            Return::Stated(reason) => {
                let (commitment, basis, reason) = (None, None, *reason);
                let returned = Referred::Returned { commitment, reason: Some(reason), basis };
                step.referred(self.referral, None, returned);
                let died = reason == ReturnReason::Died;
                let closed = if died { CloseReason::Died } else { CloseReason::Returned };
                step.close_referral(self.referral, closed);
                if let Some(person) = referral.person.filter(|_| died) {
                    step.died(person);
                }
            }
        }
        step.stands(self.referral)
    }

    fn visit(
        &self,
        step: &mut Step<'_>,
        referral: &Referral,
        origin: FacilityId,
        candidates: &[Place],
    ) -> Result<(), Refusal> {
        for place in candidates {
            let (_, service) = step.state.service_of(*place)?;
            if step.state.survivor(service.facility) != step.state.survivor(origin) {
                return Err(Refusal::NotTheOrigin);
            }
        }
        // The patient is discharged, so the emergency is no longer a legal basis.
        let hold = Hold { triage: None, ..hold_for(referral, candidates.to_vec(), Terms::Book, 0) };
        let granted = step.on_behalf(self.referral, referral, &hold)?;

        let booking = granted.first;
        let (now, expected) = (step.moment, step.expected(step.state.known(booking)?));
        step.state.change_referral(self.referral, |referral| {
            referral.stage = Stage::Returned;
            (referral.since, referral.escalated, referral.expected) = (now, None, expected);
            referral.commitment = Some(booking);
        });
        let basis = step.crossing(booking).map(|crossing| crossing.basis);
        let returned = Referred::Returned { commitment: Some(booking), reason: None, basis };
        step.referred(self.referral, None, returned);
        Ok(())
    }
}
