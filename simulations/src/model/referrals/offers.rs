//! Answers to offers, and their effect on a service's reliability.

use crate::model::places::lacks_legal_basis;
use crate::model::{Model, ModelMutant};
use ledger::limits::{
    HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, REASON_BYTES_MAX, SKIPPED_SERVICES_MAX,
    UNRELIABILITY_HALF_LIFE_SECONDS,
};
use ledger::model::{
    Action, CommitmentId, DeclineReason, Ending, Moment, Offer, OfferAnswer, OfferKind, Referral,
    ReferralId, Role, ServiceId, Stage, Status, Text,
};
use ledger::operations::{AnswerOffer, HoldOrBook, OfferReply};
use ledger::{Done, Rejection};

/// The reason that a facility gives for accepting a patient although it has no free place.
type OvercapacityReason = Text<REASON_BYTES_MAX>;

impl Model {
    pub(crate) fn answer_offer(&mut self, operation: &AnswerOffer) -> Result<Done, Rejection> {
        self.require_role(&[Role::Facility, Role::Operator])?;
        let referral = self.require_open_referral(operation.referral)?;
        let offer = referral.offers.iter().find(|offer| offer.number == operation.offer);
        let offer = *offer.ok_or(Rejection::UnknownOffer)?;
        if let OfferReply::Reopen { place } = operation.answer {
            self.reopen_offer(operation.referral, offer, place)?;
            return Ok(self.referral_result(operation.referral));
        }
        if !offer.answer.is_open() {
            return Err(Rejection::OfferOver { answer: offer.answer });
        }
        if self.moment >= offer.deadline {
            return Err(Rejection::OfferOver { answer: OfferAnswer::Unanswered });
        }
        let accepted = match &operation.answer {
            OfferReply::Decline(reason) => {
                self.decline(operation.referral, &offer, *reason);
                Ok(())
            }
            OfferReply::AcceptAt { place } if *place != offer.place => {
                self.move_offer(operation.referral, offer, *place)?;
                self.accept(operation.referral, operation.offer, None)
            }
            _ if self.level.0 >= 11
                && offer.kind != OfferKind::Invited
                && self.is_blocked(offer.place) =>
            {
                return Err(Rejection::Blocked);
            }
            OfferReply::Overcapacity(cause) => {
                self.accept(operation.referral, operation.offer, Some(cause.clone()))
            }
            _ => self.accept(operation.referral, operation.offer, None),
        };
        if accepted.as_ref().is_err_and(|cause| *cause != Rejection::ReasonMissing) {
            self.record_pending_acceptance(operation.referral, operation.offer);
        }
        accepted.map(|()| self.referral_result(operation.referral))
    }

    /// Records that a facility tried to accept an offer, so that the offer does not count as
    /// unanswered even though the acceptance failed.
    fn record_pending_acceptance(&mut self, id: ReferralId, number: u32) {
        if self.level.0 >= 2 && !self.has_mutant(ModelMutant::FailedAcceptanceIgnored) {
            self.change_referral(id, |referral| {
                let offers = referral.offers.iter_mut().filter(|offer| offer.number == number);
                offers.for_each(|offer| offer.answer = OfferAnswer::Agreed);
            });
        }
    }

    /// Accepts an offer, optionally over capacity.
    pub(crate) fn accept(
        &mut self,
        id: ReferralId,
        number: u32,
        overcapacity: Option<OvercapacityReason>,
    ) -> Result<(), Rejection> {
        let referral = self.require_open_referral(id)?;
        let offer = referral
            .offers
            .iter()
            .find(|offer| offer.number == number)
            .copied()
            .ok_or(Rejection::UnknownOffer)?;
        let hold = match offer.kind {
            OfferKind::Invited => {
                return self.accept_invitation(id, &referral, &offer, overcapacity);
            }
            OfferKind::Held(hold) | OfferKind::Notified(hold) => hold,
        };
        match self.recheck_basis(hold, Action::Book) {
            Ok(basis) => {
                self.set_basis(hold, basis);
                let held = &self.commitments[&hold];
                let deadline = self.booking_deadline(held.place, held.arrival_seconds);
                self.change_commitment(hold, |held| {
                    held.status = Status::Booked;
                    held.deadline = deadline;
                });
                self.mark_accepted(id, number, hold);
            }
            Err(Rejection::AwaitingAnswer { .. }) if offer.answer == OfferAnswer::Open => {
                self.mark_agreed(id, number, hold, offer.deadline);
            }
            Err(rejection) => return Err(rejection),
        }
        Ok(())
    }

    /// Accepts an invitation, for which nothing was held: books the place, or holds it while the
    /// patient is asked for consent.
    fn accept_invitation(
        &mut self,
        id: ReferralId,
        referral: &Referral,
        offer: &Offer,
        overcapacity: Option<OvercapacityReason>,
    ) -> Result<(), Rejection> {
        self.check_no_competing_place(id, referral)?;
        let place = vec![offer.place];
        let waits = offer.arrival_seconds;
        let rejection =
            match self.hold_for_referral(id, &place, HoldOrBook::Book, waits, overcapacity.clone())
            {
                Ok(granted) => {
                    self.mark_accepted(id, offer.number, granted.first);
                    return Ok(());
                }
                Err(rejection) => rejection,
            };
        if !lacks_legal_basis(&rejection) {
            return Err(rejection);
        }
        let seconds = self
            .policies
            .last()
            .map_or(0, |policy| policy.answer_seconds)
            .clamp(HOLD_SECONDS_MIN, HOLD_SECONDS_MAX);
        let attempt =
            self.hold_for_referral(id, &place, HoldOrBook::Hold { seconds }, waits, overcapacity);
        let granted = attempt.map_err(|_| rejection)?;
        let deadline = self.commitments[&granted.first].deadline;
        self.mark_agreed(id, offer.number, granted.first, deadline);
        Ok(())
    }

    /// Books the place of `hold` once the patient consents, if the facility has already accepted
    /// the referral's offer.
    pub(crate) fn on_consent_granted(&mut self, hold: CommitmentId) {
        let Some(id) = self.commitments[&hold].extras.referral else { return };
        let Some(referral) = self.referrals.get(&id) else { return };
        let waiting = referral.offers.iter().find(|offer| {
            offer.kind == OfferKind::Held(hold) && offer.answer == OfferAnswer::Agreed
        });
        if let Some(number) = waiting.map(|offer| offer.number) {
            drop(self.accept(id, number, None));
        }
    }

    /// Marks an offer as accepted and booked, and ends the other offers.
    pub(crate) fn mark_accepted(&mut self, id: ReferralId, number: u32, booking: CommitmentId) {
        let now = self.moment;
        let expected = self.expected_arrival(booking);
        self.change_referral(id, |referral| {
            referral.round += 1;
            referral.stage = Stage::Accepted;
            referral.since = now;
            referral.escalated = None;
            referral.expected_arrival = expected;
            referral.commitment = Some(booking);
            let offers = referral.offers.iter_mut();
            offers.filter(|offer| offer.number == number).for_each(|offer| {
                offer.answer = OfferAnswer::Accepted;
            });
        });
        self.start_watch(id);
        if !self.has_mutant(ModelMutant::LostOffersStayOpen) {
            self.end_offers(id, Some(number), OfferAnswer::Lost);
        }
        self.replace_beds_by_referral(id);
        if self.is_emergency_referral(&self.referrals[&id]) {
            self.release_competing_places(id);
        }
        self.update_escalations(id);
    }

    fn mark_agreed(&mut self, id: ReferralId, number: u32, hold: CommitmentId, until: Moment) {
        self.change_referral(id, |referral| {
            referral.round += 1;
            referral.commitment = Some(hold);
            let offers = referral.offers.iter_mut();
            offers.filter(|offer| offer.number == number).for_each(|offer| {
                offer.answer = OfferAnswer::Agreed;
                offer.kind = OfferKind::Held(hold);
                offer.deadline = until;
            });
        });
        self.end_offers(id, Some(number), OfferAnswer::Lost);
    }

    fn decline(&mut self, id: ReferralId, offer: &Offer, reason: DeclineReason) {
        let reported_free = match offer.kind {
            OfferKind::Invited => self.check_capacity(offer.place, &[], false).is_ok(),
            OfferKind::Held(_) | OfferKind::Notified(_) => true,
        };
        let other_care =
            [DeclineReason::NeedsHigherLevel, DeclineReason::DoesNotMeetCriteria].contains(&reason);
        self.end_offer(id, offer.number, OfferAnswer::Refused(reason));
        self.skip_service(id, offer.service);
        if reported_free && !other_care {
            self.lower_reliability(offer.service);
        }
        if let OfferKind::Held(hold) = offer.kind {
            self.end_commitment(hold, Ending::Released);
        }
    }

    /// Ends an offer that the service did not answer. If the service had reported free capacity,
    /// this counts against its reliability.
    pub(crate) fn mark_unanswered(&mut self, id: ReferralId, offer: &Offer, reported_free: bool) {
        self.end_offer(id, offer.number, OfferAnswer::Unanswered);
        self.skip_service(id, offer.service);
        if reported_free && !self.has_mutant(ModelMutant::UnansweredNotPenalised) {
            self.lower_reliability(offer.service);
        }
    }

    /// Ends an offer. If no other offer is open, the referral goes back to searching, within its
    /// original time limit.
    pub(crate) fn end_offer(&mut self, id: ReferralId, number: u32, answer: OfferAnswer) {
        self.change_referral(id, |referral| {
            referral.round += 1;
            let offers = referral.offers.iter_mut();
            offers.filter(|offer| offer.number == number).for_each(|offer| offer.answer = answer);
            let open = referral.offers.iter().any(|offer| offer.answer.is_open());
            if referral.stage == Stage::Offered && !open {
                referral.stage = Stage::Searching;
                referral.commitment = None;
            }
        });
    }

    /// Excludes a service from the rest of the search for a place for referral `id`.
    pub(crate) fn skip_service(&mut self, id: ReferralId, service: ServiceId) {
        if self.has_mutant(ModelMutant::DeclinedOfferedAgain) {
            return;
        }
        self.change_referral(id, |referral| {
            if referral.skipped_services.contains(&service) {
                return;
            }
            referral.skipped_services.push(service);
            let excess = referral.skipped_services.len().saturating_sub(SKIPPED_SERVICES_MAX);
            referral.skipped_services.drain(..excess);
        });
    }

    /// Ends all open offers except `except`, and releases their holds.
    pub(crate) fn end_offers(&mut self, id: ReferralId, except: Option<u32>, answer: OfferAnswer) {
        let open = self.referrals[&id]
            .offers
            .clone()
            .into_iter()
            .filter(|offer| offer.answer.is_open() && Some(offer.number) != except);
        for offer in open {
            self.end_offer(id, offer.number, answer);
            if let OfferKind::Held(hold) = offer.kind {
                self.end_commitment(hold, Ending::Released);
            }
        }
    }

    /// Increments a service's unreliability count. The count halves for each week without an
    /// increment.
    pub(crate) fn lower_reliability(&mut self, id: ServiceId) {
        let now = self.moment;
        let Some(service) = self.services.get_mut(&id) else { return };
        let weeks =
            now.seconds_since(service.unreliability.since) / UNRELIABILITY_HALF_LIFE_SECONDS;
        for _ in 0..weeks.min(16) {
            service.unreliability.count /= 2;
        }
        service.unreliability.count = service.unreliability.count.saturating_add(1);
        service.unreliability.since = now;
    }
}
