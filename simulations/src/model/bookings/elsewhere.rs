//! Rules for a patient with several referrals at once.

use crate::model::{Mistake, Model};
use ledger::Refusal;
use ledger::model::{
    CloseReason, Ending, OfferAnswer, OfferKind, Referral, ReferralId, Stage, Status,
};

impl Model {
    /// Rejects a second place of the same kind for a patient who already has one held or booked.
    pub(crate) fn hoards_nothing(
        &self,
        id: ReferralId,
        referral: &Referral,
    ) -> Result<(), Refusal> {
        match self.held_elsewhere(id, referral) {
            Some(_) if self.errs(Mistake::HoardingAllowed) => Ok(()),
            Some(referral) => Err(Refusal::AlreadyHeld { referral }),
            None => Ok(()),
        }
    }

    /// Returns another referral of the same person that has a place of the same kind and blocks
    /// this one. An emergency overrides all others, except another emergency that is already placed
    /// and not overdue.
    #[must_use]
    pub fn held_elsewhere(&self, id: ReferralId, referral: &Referral) -> Option<ReferralId> {
        let mut others = self.placed_elsewhere(id, referral).into_iter();
        if !self.is_in_danger(referral) {
            return others.next();
        }
        others.find(|other| {
            let other = &self.referrals[other];
            let told = other.offers.iter().any(|offer| {
                let booked = offer.answer == OfferAnswer::Accepted;
                booked && matches!(offer.kind, OfferKind::Notified(_))
            });
            told && self.is_in_danger(other) && other.escalated.is_none()
        })
    }

    pub(crate) fn is_in_danger(&self, referral: &Referral) -> bool {
        self.urgency(referral).is_some_and(|level| level <= self.least_emergency())
    }

    fn placed_elsewhere(&self, id: ReferralId, referral: &Referral) -> Vec<ReferralId> {
        let Some(person) = referral.person else { return Vec::new() };
        let mut others = self.referrals_of(person);
        others.retain(|other| {
            let known = &self.referrals[other];
            let waits = matches!(
                known.stage,
                Stage::Offered | Stage::Accepted | Stage::TransportArranged | Stage::Departed
            );
            let same = known.need.kind.class() == referral.need.kind.class();
            *other != id && waits && same && known.commitment.is_some()
        });
        others
    }

    /// Releases the patient's other places after an emergency was accepted.
    pub(crate) fn give_up_elsewhere(&mut self, id: ReferralId) {
        for other in self.placed_elsewhere(id, &self.referrals[&id]) {
            let known = &self.referrals[&other];
            let (late, place) = (known.escalated.is_some(), known.commitment);
            let Some(place) = place else { continue };
            let held = self.commitments[&place].status == Status::Held;
            if late && !held {
                self.close_referral(other, CloseReason::Expired);
            } else if self.is_in_danger(&self.referrals[&other]) {
                // One emergency needs only one place.
                self.close_referral(other, CloseReason::TakenElsewhere);
            } else if held {
                self.end(place, Ending::Released);
            } else {
                self.end(place, Ending::Transferred);
            }
        }
    }
}
