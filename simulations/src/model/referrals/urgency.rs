//! Handles a referral that becomes more urgent while its offers are open.

use crate::model::Model;
use crate::model::consent::legal_basis::AccessRequest;
use ledger::Rejection;
use ledger::model::{
    Action, Basis, BasisKind, CommitmentId, OfferAnswer, OfferKind, PersonId, Referral, ReferralId,
    Stage, Status, Triage,
};
use ledger::operations::InitialOffering;

impl Model {
    /// Returns the priority of an overdue (escalated) referral in the operators' worklist: its
    /// urgency, or the lowest priority once the patient is admitted. A referral without triage
    /// counts as yellow, unless its suggested level is more urgent.
    #[must_use]
    pub fn worklist_priority(&self, referral: &Referral) -> Triage {
        let treated = [Stage::Admitted, Stage::ReturnOwed, Stage::Returned];
        match (self.urgency(referral), referral.suggested) {
            _ if treated.contains(&referral.stage) => Triage::Blue,
            (Some(level), _) => level,
            (None, Some(suggested)) if suggested.triage < Triage::Yellow => suggested.triage,
            (None, _) => Triage::Yellow,
        }
    }

    /// Shortens the deadlines of open offers to the answer time of the new triage level.
    pub(crate) fn shorten_offers(&mut self, id: ReferralId, triage: Triage) {
        let seconds = self.referral_times().answer.0[triage as usize - 1];
        let due = self.moment.plus_seconds(u64::from(seconds));
        let mut holds = Vec::new();
        self.change_referral(id, |referral| {
            for offer in &mut referral.offers {
                if offer.answer == OfferAnswer::Open && offer.deadline > due {
                    offer.deadline = due;
                    holds.push(offer.kind);
                }
            }
        });
        for kind in holds {
            if let OfferKind::Held(hold) = kind {
                self.change_commitment(hold, |hold| hold.deadline = due);
            }
        }
    }

    /// Books a place for a referral that has become an emergency, without waiting for answers to
    /// its offers. Uses a nearer place from the candidates in `advice` if possible, or else the
    /// place that is already held.
    pub(crate) fn place_emergency(&mut self, id: ReferralId, advice: &InitialOffering) {
        let open = self.referrals[&id].offers.iter().filter(|offer| offer.answer.is_open());
        let mut held_offer = None;
        for offer in open {
            if let OfferKind::Held(hold) = offer.kind {
                held_offer = Some((offer.number, hold));
            }
        }
        self.end_offers(id, held_offer.map(|(number, _)| number), OfferAnswer::Ended);
        self.apply_initial_offering(id, advice);
        let Some((number, hold)) = held_offer else { return };
        if self.referrals[&id].stage != Stage::Offered {
            return;
        }
        match self.book_held_offer(id, number, hold) {
            // `AwaitingAnswer` means that the place needs the patient's consent, which has been
            // requested, so keep the offer open.
            Ok(()) | Err(Rejection::AwaitingAnswer { .. }) => {}
            Err(_) => self.end_offers(id, None, OfferAnswer::Ended),
        }
    }

    /// Ends or renews the emergency on which a referral's place depends, after a new triage level.
    pub(super) fn follow_emergency(&mut self, id: ReferralId, was_emergency: bool) {
        let referral = &self.referrals[&id];
        let Some(place) = referral.commitment else { return };
        if self.level.0 < 13 || referral.incident().is_some() {
            return;
        }

        let extras = &self.commitments[&place].extras;
        let is_undecided = extras.decision_deadline.is_some();
        let emergency = extras.basis.filter(|basis| basis.kind == BasisKind::Emergency);
        match (was_emergency, self.is_emergency_referral(referral), emergency) {
            (true, false, Some(basis)) if !is_undecided && !referral.has_left() => {
                self.on_basis_ended(BasisKind::Emergency, basis.reference, None);
            }
            (false, true, _) if is_undecided => {
                let Ok(basis) = self.emergency_basis(id, place) else { return };
                self.set_basis(place, basis);
            }
            _ => return,
        }
        self.record_offer_basis(place);
    }

    /// Moves a patient's bookings whose emergency has ended to the basis that they have now.
    pub(crate) fn settle_ended_emergencies(&mut self, person: PersonId) {
        let undecided = self.commitments.iter().filter(|(_, booking)| {
            self.level.0 >= 13
                && booking.status.is_live()
                && booking.extras.decision_deadline.is_some()
                && booking.extras.basis.is_some_and(|basis| basis.kind == BasisKind::Emergency)
                && booking.person.is_some_and(|id| self.resolve_person(id) == Ok(person))
        });
        for id in undecided.map(|(id, _)| *id).collect::<Vec<_>>() {
            if let Ok(basis) = self.recheck_basis(id, Action::Book) {
                self.set_basis(id, basis);
                self.record_offer_basis(id);
            }
        }
    }

    fn record_offer_basis(&mut self, booking: CommitmentId) {
        let extras = &self.commitments[&booking].extras;
        let basis = extras.basis.filter(|_| extras.decision_deadline.is_none());
        let is_awaited = |id: &ReferralId| {
            self.referrals.get(id).is_some_and(|it| it.pending_booking() == Some(booking))
        };
        let Some(id) = extras.referral.filter(is_awaited) else { return };
        self.change_referral(id, |referral| {
            for offer in referral.offers.iter_mut().filter(|it| it.answer == OfferAnswer::Accepted)
            {
                offer.basis = basis;
            }
        });
    }

    /// Books the place held for a referral that became an emergency, if the hold is live and there
    /// is a legal basis.
    fn book_held_offer(
        &mut self,
        id: ReferralId,
        number: u32,
        hold: CommitmentId,
    ) -> Result<(), Rejection> {
        self.check_no_competing_place(id, &self.referrals[&id])?;
        let held = self.commitments[&hold].clone();
        if held.deadline <= self.moment {
            return Err(Rejection::Expired);
        }
        let basis = self.emergency_basis(id, hold)?;
        self.set_basis(hold, basis);
        let deadline = self.booking_deadline(held.place, held.arrival_seconds);
        self.change_commitment(hold, |held| {
            (held.status, held.deadline) = (Status::Booked, deadline)
        });
        self.change_referral(id, |referral| {
            for offer in referral.offers.iter_mut().filter(|offer| offer.number == number) {
                offer.kind = OfferKind::Notified(hold);
                offer.basis = basis;
                offer.deadline = deadline;
            }
        });
        self.mark_accepted(id, number, hold);
        Ok(())
    }

    /// Returns the legal basis for booking the place held for a referral that became an emergency.
    /// If that basis is the emergency itself, also requires the author to justify it.
    fn emergency_basis(
        &mut self,
        id: ReferralId,
        hold: CommitmentId,
    ) -> Result<Option<Basis>, Rejection> {
        let held = self.commitments[&hold].clone();
        let current_basis =
            if held.extras.decision_deadline.is_none() { held.extras.basis } else { None };
        let Some(person) = self.patient_to_check(held.person)? else {
            return Ok(held.extras.basis);
        };
        let triage = self.urgency(&self.referrals[&id]);
        let access = self.access_request(held.place, Action::Book, held.arrival_seconds);
        let new_basis =
            self.authorise(person, &AccessRequest { current_basis, triage, ..access })?;
        self.check_basis_change(current_basis, new_basis)?;
        let emergency =
            |basis: Option<Basis>| basis.map(|item| item.kind) == Some(BasisKind::Emergency);
        Ok(match (new_basis, self.author) {
            (Some(basis), Some(author)) if emergency(new_basis) && !emergency(current_basis) => {
                let justification =
                    self.require_justification(held.person.unwrap_or(person), hold, author);
                Some(Basis { reference: justification.0, ..basis })
            }
            _ => new_basis,
        })
    }
}
