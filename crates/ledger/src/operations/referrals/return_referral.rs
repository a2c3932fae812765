//! Return a referral's patient to the origin, or say why not.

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

/// Sees to a return that is owed: a visit at the origin is booked, or it is said why there is none.
/// No referral with an origin is closed as returned without one of the two.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct ReturnReferral {
    /// Which.
    pub referral: ReferralId,
    /// How.
    pub how: Return,
}

/// How a return is seen to.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub enum Return {
    /// By a visit: the first of these places at the origin that has room.
    Visit {
        /// The places, best first.
        candidates: Vec<Place>,
    },
    /// By a reason why there is none.
    Stated(ReturnReason),
}

impl ReturnReferral {
    /// Refusals, in order: [`Refusal::RoleMissing`], [`Refusal::OutOfBounds`],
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
        // They are discharged: what was an emergency gives nobody a right any more.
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
