//! Offer places for a referral: what a search proposes.

use super::offering::{OfferMode, Offering};
use crate::model::{Deed, ReferralId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// What a search proposes for a referral. Whoever proposes may repeat itself after a crash: the
/// round says whether it has been heard.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct MakeOffers {
    /// Which.
    pub referral: ReferralId,
    /// The round it was thought out for.
    pub round: u32,
    /// What was found.
    pub offering: Offering,
}

impl MakeOffers {
    /// Refusals, in order: [`Refusal::RoleMissing`] for a citizen, a facility or an auditor (nobody
    /// in particular is the cluster's own worker); [`Refusal::OutOfBounds`];
    /// [`Refusal::UnknownReferral`], [`Refusal::Forgotten`], [`Refusal::ReferralClosed`],
    /// [`Refusal::ReferralMoved`]; then those of [`Offering::make`].
    pub(crate) fn apply(&self, step: &mut Step<'_>) -> Result<Done, Refusal> {
        self.offering.judge_bounds(step)?;
        let round = step.state.referrals.open(self.referral)?.round;
        if round != self.round {
            return Err(Refusal::ReferralMoved { round });
        }
        self.offering.make(step, self.referral, self.round)?;
        step.stands(self.referral)
    }

    /// What is done for the person where a place is taken.
    pub(crate) const fn deed(&self) -> Deed {
        match self.offering.mode {
            OfferMode::Notified => Deed::Book,
            OfferMode::Held | OfferMode::Invited => Deed::Hold,
        }
    }
}
