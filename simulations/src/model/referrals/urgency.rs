//! Handles a referral that becomes more urgent while its offers are open.

use crate::model::Model;
use crate::model::consent::law::Wish;
use ledger::Refusal;
use ledger::model::{
    Added, Basis, BasisKind, CommitmentId, Deed, OfferAnswer, OfferKind, Referral, ReferralId,
    Stage, Status, Triage,
};
use ledger::operations::Advice;

impl Model {
    /// Returns the priority of an escalated referral in the worklist: its urgency, or the lowest
    /// once the patient is admitted. One without triage counts as at least yellow.
    #[must_use]
    pub fn presses(&self, referral: &Referral) -> Triage {
        let seen = [Stage::Admitted, Stage::ReturnOwed, Stage::Returned];
        match (self.urgency(referral), referral.suggested) {
            _ if seen.contains(&referral.stage) => Triage::Blue,
            (Some(level), _) => level,
            (None, Some(said)) if said.triage < Triage::Yellow => said.triage,
            (None, _) => Triage::Yellow,
        }
    }

    /// Shortens the deadlines of open offers to the answer time of the new triage level.
    pub(crate) fn hurry(&mut self, id: ReferralId, triage: Triage) {
        let seconds = self.times().answer.0[triage as usize - 1];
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
                self.change(hold, |hold| hold.deadline = due);
            }
        }
    }

    /// Places a referral that became an emergency without waiting for answers: at a nearer place
    /// from the advice, or at the one already held.
    pub(crate) fn rescue(&mut self, id: ReferralId, advice: &Advice) {
        let open = self.referrals[&id].offers.iter().filter(|offer| offer.answer.is_open());
        let mut kept = None;
        for offer in open {
            if let OfferKind::Held(hold) = offer.kind {
                kept = Some((offer.number, hold));
            }
        }
        self.end_offers(id, kept.map(|(number, _)| number), OfferAnswer::Ended);
        self.heed(id, advice);
        let Some((number, hold)) = kept else { return };
        if self.referrals[&id].stage != Stage::Offered {
            return;
        }
        match self.book_kept(id, number, hold) {
            // The place needs the patient's consent, which has been requested.
            Ok(()) | Err(Refusal::AwaitingAnswer { .. }) => {}
            Err(_) => self.end_offers(id, None, OfferAnswer::Ended),
        }
    }

    /// Books the place held for a referral that became an emergency, if the hold is live and there
    /// is a legal basis.
    fn book_kept(
        &mut self,
        id: ReferralId,
        number: u32,
        hold: CommitmentId,
    ) -> Result<(), Refusal> {
        self.hoards_nothing(id, &self.referrals[&id])?;
        let held = self.commitments[&hold].clone();
        if held.deadline <= self.moment {
            return Err(Refusal::Expired);
        }
        let basis = self.right_in_danger(id, hold)?;
        self.rest(hold, basis);
        let deadline = self.booking_deadline(held.place, held.arrival_seconds);
        self.change(hold, |held| (held.status, held.deadline) = (Status::Booked, deadline));
        self.change_referral(id, |referral| {
            for offer in referral.offers.iter_mut().filter(|offer| offer.number == number) {
                (offer.kind, offer.basis) = (OfferKind::Notified(hold), Added(basis));
                offer.deadline = deadline;
            }
        });
        self.accepted(id, number, hold);
        Ok(())
    }

    /// Returns the legal basis for that booking. If it is the emergency itself, the author must
    /// justify it.
    fn right_in_danger(
        &mut self,
        id: ReferralId,
        hold: CommitmentId,
    ) -> Result<Option<Basis>, Refusal> {
        let held = self.commitments[&hold].clone();
        let current = held.rare.basis.filter(|_| held.rare.undecided.is_none());
        let Some(person) = self.patient(held.person)? else { return Ok(held.rare.basis) };
        let triage = self.urgency(&self.referrals[&id]);
        let wish = self.wish(held.place, Deed::Book, held.arrival_seconds);
        let found = self.permit(person, &Wish { current, triage, ..wish })?;
        self.room_beside(current, found)?;
        let emergency =
            |basis: Option<Basis>| basis.map(|one| one.kind) == Some(BasisKind::Emergency);
        Ok(match (found, self.author) {
            (Some(basis), Some(author)) if emergency(found) && !emergency(current) => {
                let owed = self.owe(held.person.unwrap_or(person), hold, author);
                Some(Basis { reference: owed.0, ..basis })
            }
            _ => found,
        })
    }
}
