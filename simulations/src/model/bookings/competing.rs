//! Rules for a patient with several referrals at once.

use crate::model::{Model, ModelMutant};
use ledger::Rejection;
use ledger::model::{
    CloseReason, Ending, OfferAnswer, OfferKind, Referral, ReferralId, Stage, Status,
};

impl Model {
    /// Rejects a place for this referral if another referral of the same patient already has a
    /// place of the same kind held or booked.
    pub(crate) fn check_no_competing_place(
        &self,
        id: ReferralId,
        referral: &Referral,
    ) -> Result<(), Rejection> {
        match self.blocking_referral(id, referral) {
            Some(_) if self.has_mutant(ModelMutant::CompetingPlaceAllowed) => Ok(()),
            Some(referral) => Err(Rejection::AlreadyHeld { referral }),
            None => Ok(()),
        }
    }

    /// Returns another referral of the same person that has a place of the same kind and so blocks
    /// this referral. An emergency referral is blocked only by another emergency referral that
    /// already has a booking and has not been escalated as overdue.
    #[must_use]
    pub fn blocking_referral(&self, id: ReferralId, referral: &Referral) -> Option<ReferralId> {
        let mut others = self.other_placed_referrals(id, referral).into_iter();
        if !self.is_emergency_referral(referral) {
            return others.find(|other| !self.outranks(id, referral, *other));
        }
        others.find(|other| {
            let other = &self.referrals[other];
            let notified = other.offers.iter().any(|offer| {
                let booked = offer.answer == OfferAnswer::Accepted;
                booked && matches!(offer.kind, OfferKind::Notified(_))
            });
            let serves = !self.is_bed_emergency(referral)
                || other.need.near == referral.need.near && self.can_share_bed(other, referral);
            serves && notified && self.is_emergency_referral(other) && other.escalated.is_none()
        })
    }

    pub(crate) fn is_emergency_referral(&self, referral: &Referral) -> bool {
        self.placement_urgency(referral).is_some_and(|level| level <= self.emergency_threshold())
    }

    fn other_placed_referrals(&self, id: ReferralId, referral: &Referral) -> Vec<ReferralId> {
        let Some(person) = referral.person else { return Vec::new() };
        let mut others = self.referrals_of(person);
        others.retain(|other| self.may_be_duplicate(referral, *other));
        others.retain(|other| {
            let record = &self.referrals[other];
            let waits = matches!(
                record.stage,
                Stage::Offered | Stage::Accepted | Stage::TransportArranged | Stage::Departed
            );
            let same = self.is_same_kind(referral, record);
            let is_foreign = self.is_bed_emergency(referral) && !self.same_sender(referral, record);
            *other != id && !is_foreign && waits && same && record.commitment.is_some()
        });
        others
    }

    /// Releases the places of the patient's other referrals, after a place was accepted for the
    /// emergency referral `id`.
    pub(crate) fn release_competing_places(&mut self, id: ReferralId) {
        for other in self.other_placed_referrals(id, &self.referrals[&id]) {
            let record = &self.referrals[&other];
            let new = &self.referrals[&id];
            let is_unserved = self.is_bed_emergency(record)
                && record.stage.is_on_the_way()
                && !self.can_share_bed(new, record);
            if self.is_bed_emergency(new)
                && (record.stage == Stage::Departed || other > id && is_unserved)
            {
                continue;
            }
            let late = if self.level.0 >= 10 {
                record.expected_arrival <= self.moment
            } else {
                record.escalated.is_some()
            };
            let Some(place) = record.commitment else { continue };
            let held = self.commitments[&place].status == Status::Held;
            if late && !held {
                self.close_referral(other, CloseReason::Expired);
            } else if self.is_emergency_referral(&self.referrals[&other]) {
                // Close the other emergency referral, because the patient needs only one place.
                self.close_referral(other, CloseReason::TakenElsewhere);
            } else if held {
                self.end_commitment(place, Ending::Released);
            } else {
                self.end_commitment(place, Ending::Transferred);
            }
        }
    }
}
