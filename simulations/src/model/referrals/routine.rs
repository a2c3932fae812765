//! Routine referrals: offers that last for days, another slot, and a refusal that is taken back.

use crate::model::Model;
use ledger::limits::{ROUTINE_CONSENT_SECONDS_MIN, ROUTINE_OFFER_SECONDS_MAX};
use ledger::model::{
    Basis, BasisKind, CommitmentId, ConsentRequestId, Ending, Moment, NeedKind, Offer, OfferAnswer,
    OfferKind, Place, Referral, ReferralId, Stage, Triage,
};
use ledger::operations::{HoldOrBook, OfferReply};
use ledger::{Operation, Rejection};

/// Returns whether an operation carries anything about routine referrals.
pub(crate) fn uses_routine_rules(operation: &Operation) -> bool {
    match operation {
        Operation::PutPolicy(it) => it.policy.referral.routine_working_days.is_some(),
        Operation::MakeOffers(it) => it.offering.deadlines.is_some(),
        Operation::RequestReferral(it) => {
            it.initial_offering.0.as_ref().is_some_and(|it| it.deadlines.is_some())
        }
        Operation::AnswerOffer(it) => {
            matches!(it.answer, OfferReply::AcceptAt { .. } | OfferReply::Reopen { .. })
        }
        _ => false,
    }
}

/// Returns the consent request that a hold with this basis waits for.
pub(super) fn awaited_request(basis: Option<Basis>) -> Option<ConsentRequestId> {
    basis.filter(|it| it.kind == BasisKind::ConsentRequest).map(|it| ConsentRequestId(it.reference))
}

impl Model {
    pub(super) fn is_routine(&self, referral: &Referral) -> bool {
        matches!(referral.need.kind, NeedKind::Slot { .. })
            && matches!(self.urgency(referral), Some(Triage::Green | Triage::Blue))
    }

    pub(super) fn has_working_days(&self, referral: &Referral) -> bool {
        self.is_routine(referral)
            && !self.is_emergency_referral(referral)
            && self.referral_times().routine_working_days.is_some()
    }

    /// Makes a new hold and its consent request end at `due`, or when the slot starts.
    pub(super) fn hold_until(&mut self, hold: CommitmentId, due: Moment) {
        let held = self.commitments[&hold].clone();
        let due = due
            .min(self.slot_start_or_zero(held.place))
            .min(self.moment.plus_seconds(ROUTINE_OFFER_SECONDS_MAX));
        if due <= self.moment {
            return;
        }

        self.change_commitment(hold, |held| held.deadline = due);
        if let Some(request) = awaited_request(held.extras.basis) {
            self.consent_requests.entry(request).and_modify(|request| request.deadline = due);
        }
    }

    pub(super) fn move_offer(
        &mut self,
        id: ReferralId,
        mut offer: Offer,
        place: Place,
    ) -> Result<(), Rejection> {
        let earliest = self.moment.plus_seconds(ROUTINE_CONSENT_SECONDS_MIN);
        if self.has_working_days(&self.referrals[&id]) && offer.deadline < earliest {
            offer.deadline = earliest;
        }
        self.hold_again(id, offer, place)
    }

    pub(super) fn reopen_offer(
        &mut self,
        id: ReferralId,
        offer: Offer,
        place: Option<Place>,
    ) -> Result<(), Rejection> {
        let referral = &self.referrals[&id];
        let over = Err(Rejection::OfferOver { answer: offer.answer });
        let OfferAnswer::Refused(reason) = offer.answer else { return over };
        let is_placed = referral.stage > Stage::Offered
            || referral.offers.iter().any(|other| other.answer == OfferAnswer::Agreed);
        if is_placed || !self.is_routine(referral) || offer.deadline <= self.moment {
            return over;
        }

        self.hold_again(id, offer, place.unwrap_or(offer.place))?;
        if reason.contradicts_report()
            && offer.kind != OfferKind::Invited
            && let Some(service) = self.services.get_mut(&offer.service)
        {
            service.unreliability.count = service.unreliability.count.saturating_sub(1);
        }
        Ok(())
    }

    /// Holds `place` for an offer, and releases everything else that the referral has.
    fn hold_again(
        &mut self,
        id: ReferralId,
        mut offer: Offer,
        place: Place,
    ) -> Result<(), Rejection> {
        if matches!(place, Place::Bed(_)) || self.existing_service(place)? != offer.service {
            return Err(Rejection::WrongKind);
        }
        self.check_no_competing_place(id, &self.referrals[&id])?;

        let basis =
            self.referrals[&id].commitment.and_then(|it| self.commitments[&it].extras.basis);
        let consent = basis.filter(|basis| basis.kind == BasisKind::Consent);
        let booker = self.booker();
        let request = self.hold_request_for(id, &[place], HoldOrBook::Hold { seconds: 0 }, 0, None);
        let grant =
            |model: &mut Self| model.grant_with_consent(booker, &request, Some(id), consent);
        let hold = self.act_as_referrer(id, grant)?.first;
        self.hold_until(hold, offer.deadline);

        offer.place = place;
        offer.kind = OfferKind::Held(hold);
        offer.answer = OfferAnswer::Open;
        offer.deadline = self.commitments[&hold].deadline;
        offer.basis = self.commitments[&hold].extras.basis;
        self.end_offers(id, Some(offer.number), OfferAnswer::Lost);
        let previous = self.referrals[&id].commitment;
        self.change_referral(id, |referral| {
            referral.round += 1;
            referral.stage = Stage::Offered;
            referral.escalated = None;
            referral.commitment = Some(hold);
            referral.skipped_services.retain(|service| *service != offer.service);
            for stored in referral.offers.iter_mut().filter(|it| it.number == offer.number) {
                *stored = offer;
            }
        });
        if let Some(previous) = previous {
            self.end_commitment(previous, Ending::Released);
        }
        Ok(())
    }
}
