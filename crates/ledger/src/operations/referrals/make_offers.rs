//! Make offers for a referral from a search result.

use super::offering::{OfferMode, Offering};
use crate::model::{Deed, ReferralId};
use crate::outcome::Done;
use crate::refusal::Refusal;
use crate::state::Step;

/// Proposes a search result for a referral. The round makes it safe to repeat after a crash.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct MakeOffers {
    /// The referral.
    pub referral: ReferralId,
    /// The round for which the search was made.
    pub round: u32,
    /// The search result.
    pub offering: Offering,
}

impl MakeOffers {
    /// Rejections, in order: [`Refusal::RoleMissing`] for a citizen, a facility or an auditor (an
    /// anonymous caller is the cluster's own worker); [`Refusal::OutOfBounds`];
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

    /// Returns the action that needs a legal basis in this offer mode.
    pub(crate) const fn deed(&self) -> Deed {
        match self.offering.mode {
            OfferMode::Notified => Deed::Book,
            OfferMode::Held | OfferMode::Invited => Deed::Hold,
        }
    }
}
