//! The legal basis of a referral's place follows its triage, until the patient leaves. After that,
//! the transfer ends on the basis on which it began, so that nobody is turned away at the door.

use crate::model::{Action, BasisKind, CommitmentId, Feature, PersonId, Referral, ReferralId};
use crate::state::ApplyContext;
use alloc::vec::Vec;

impl ApplyContext<'_> {
    /// Handles a referral that has just become an emergency, or stopped being one. An incident's
    /// emergency always covers the bed that it booked.
    pub fn review_emergency_basis(&mut self, id: ReferralId) {
        let Ok(referral) = self.state.referrals.find_open(id) else { return };
        let Some(place) = referral.commitment else { return };
        let Ok(commitment) = self.state.find_commitment(place) else { return };
        if !self.state.level.supports(Feature::LoweredEmergencies) || referral.incident().is_some()
        {
            return;
        }

        if self.state.is_emergency_referral(referral) {
            if commitment.is_undecided()
                && let Ok(basis) = self.basis_in_emergency(place, referral.urgency())
            {
                self.set_basis(place, basis);
                self.copy_basis_to_offer(place);
            }
        } else if let Some(&basis) = commitment.effective_basis()
            && basis.kind == BasisKind::Emergency
            && !referral.has_left()
        {
            self.on_basis_lost(BasisKind::Emergency, basis.reference, None);
            self.copy_basis_to_offer(place);
        }
    }

    /// Puts a person's bookings whose emergency has ended on a consent that they have just given.
    pub fn settle_ended_emergencies(&mut self, person: PersonId) {
        if !self.state.level.supports(Feature::LoweredEmergencies) {
            return;
        }

        let mut undecided: Vec<_> = self.state.undecided_bookings_of(person).collect();
        undecided.sort_unstable();
        for id in undecided {
            let lost = self.state.commitments.get(id.0).and_then(|booking| booking.basis());
            if lost.is_some_and(|basis| basis.kind == BasisKind::Emergency)
                && let Ok(basis) = self.legal_basis_for(id, Action::Book)
            {
                self.set_basis(id, basis);
                self.copy_basis_to_offer(id);
            }
        }
    }

    /// The accepted offer's basis outlasts the booking, and opens the case for its return.
    fn copy_basis_to_offer(&mut self, id: CommitmentId) {
        let Some(booking) = self.state.commitments.get(id.0) else { return };
        let Some(referral) = booking.referral() else { return };
        let basis = booking.effective_basis().copied();

        if self.state.referrals.find_open(referral).ok().and_then(Referral::pending_booking)
            == Some(id)
        {
            self.state.update_referral(referral, |referral| {
                if let Some(offer) = referral.accepted_offer() {
                    offer.basis = basis;
                }
            });
        }
    }
}
