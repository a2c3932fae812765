//! Answers to offers, and their effect on a service's reliability.

use crate::model::places::is_unlawful;
use crate::model::{Mistake, Model};
use ledger::limits::{
    HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, PASSED_MAX, REASON_BYTES_MAX, TRUST_HALVES_SECONDS,
};
use ledger::model::{
    CommitmentId, Deed, Ending, Moment, Offer, OfferAnswer, OfferKind, Referral, ReferralId,
    RefusalReason, Role, ServiceId, Stage, Status, Text,
};
use ledger::operations::{AnswerOffer, OfferReply, Terms};
use ledger::{Done, Refusal};

/// The reason for accepting a patient over capacity.
type Beyond = Text<REASON_BYTES_MAX>;

impl Model {
    pub(crate) fn answer_offer(&mut self, act: &AnswerOffer) -> Result<Done, Refusal> {
        self.acting(&[Role::Facility, Role::Operator])?;
        let referral = self.open_referral(act.referral)?;
        let offer = referral.offers.iter().find(|offer| offer.number == act.offer);
        let offer = *offer.ok_or(Refusal::UnknownOffer)?;
        if !offer.answer.is_open() {
            return Err(Refusal::OfferOver { answer: offer.answer });
        }
        if self.moment >= offer.deadline {
            return Err(Refusal::OfferOver { answer: OfferAnswer::Unanswered });
        }
        let accepted = match &act.answer {
            OfferReply::Accept => self.accept(act.referral, act.offer, None),
            OfferReply::Overcapacity(why) => {
                self.accept(act.referral, act.offer, Some(why.clone()))
            }
            OfferReply::Refuse(reason) => {
                self.refuse(act.referral, &offer, *reason);
                Ok(())
            }
        };
        if accepted.as_ref().is_err_and(|why| *why != Refusal::ReasonMissing) {
            self.hear(act.referral, act.offer);
        }
        accepted.map(|()| self.stands(act.referral))
    }

    /// Records that a facility accepted, so that it does not count as unanswered even if the
    /// acceptance failed.
    fn hear(&mut self, id: ReferralId, number: u32) {
        if self.level.0 >= 2 && !self.errs(Mistake::YesUnheard) {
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
        beyond: Option<Beyond>,
    ) -> Result<(), Refusal> {
        let referral = self.open_referral(id)?;
        let offer = referral.offers.iter().find(|offer| offer.number == number).copied();
        let offer = offer.ok_or(Refusal::UnknownOffer)?;
        let hold = match offer.kind {
            OfferKind::Invited => return self.accept_invitation(id, &referral, &offer, beyond),
            OfferKind::Held(hold) | OfferKind::Notified(hold) => hold,
        };
        match self.goes_on(hold, Deed::Book) {
            Ok(basis) => {
                self.rest(hold, basis);
                let held = &self.commitments[&hold];
                let deadline = self.booking_deadline(held.place, held.arrival_seconds);
                self.change(hold, |held| {
                    (held.status, held.deadline) = (Status::Booked, deadline);
                });
                self.accepted(id, number, hold);
            }
            Err(Refusal::AwaitingAnswer { .. }) if offer.answer == OfferAnswer::Open => {
                self.agreed(id, number, hold, offer.deadline);
            }
            Err(refusal) => return Err(refusal),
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
        beyond: Option<Beyond>,
    ) -> Result<(), Refusal> {
        self.hoards_nothing(id, referral)?;
        let (place, waits) = (vec![offer.place], offer.arrival_seconds);
        let refusal = match self.hold_for(id, &place, Terms::Book, waits, beyond.clone()) {
            Ok(granted) => {
                self.accepted(id, offer.number, granted.first);
                return Ok(());
            }
            Err(refusal) => refusal,
        };
        if !is_unlawful(&refusal) {
            return Err(refusal);
        }
        let seconds = self.policies.last().map_or(0, |policy| policy.answer_seconds);
        let seconds = seconds.clamp(HOLD_SECONDS_MIN, HOLD_SECONDS_MAX);
        let asked = self.hold_for(id, &place, Terms::Hold { seconds }, waits, beyond);
        let granted = asked.map_err(|_| refusal)?;
        let deadline = self.commitments[&granted.first].deadline;
        self.agreed(id, offer.number, granted.first, deadline);
        Ok(())
    }

    /// Books a place that a facility accepted and that only awaited the patient's consent.
    pub(crate) fn permission_came(&mut self, hold: CommitmentId) {
        let Some(id) = self.commitments[&hold].rare.referral else { return };
        let Some(referral) = self.referrals.get(&id) else { return };
        let waiting = referral.offers.iter().find(|offer| {
            offer.kind == OfferKind::Held(hold) && offer.answer == OfferAnswer::Agreed
        });
        if let Some(number) = waiting.map(|offer| offer.number) {
            drop(self.accept(id, number, None));
        }
    }

    /// Marks an offer as accepted and booked, and ends the other offers.
    pub(crate) fn accepted(&mut self, id: ReferralId, number: u32, booking: CommitmentId) {
        let (now, expected) = (self.moment, self.awaited(booking));
        self.change_referral(id, |referral| {
            referral.round += 1;
            (referral.stage, referral.since) = (Stage::Accepted, now);
            (referral.escalated, referral.expected) = (None, expected);
            referral.commitment = Some(booking);
            let offers = referral.offers.iter_mut();
            offers.filter(|offer| offer.number == number).for_each(|offer| {
                offer.answer = OfferAnswer::Accepted;
            });
        });
        if !self.errs(Mistake::LostOffersStayOpen) {
            self.end_offers(id, Some(number), OfferAnswer::Lost);
        }
        if self.is_in_danger(&self.referrals[&id]) {
            self.give_up_elsewhere(id);
        }
    }

    fn agreed(&mut self, id: ReferralId, number: u32, hold: CommitmentId, until: Moment) {
        self.change_referral(id, |referral| {
            referral.round += 1;
            referral.commitment = Some(hold);
            let offers = referral.offers.iter_mut();
            offers.filter(|offer| offer.number == number).for_each(|offer| {
                (offer.answer, offer.kind) = (OfferAnswer::Agreed, OfferKind::Held(hold));
                offer.deadline = until;
            });
        });
        self.end_offers(id, Some(number), OfferAnswer::Lost);
    }

    fn refuse(&mut self, id: ReferralId, offer: &Offer, reason: RefusalReason) {
        let said_free = match offer.kind {
            OfferKind::Invited => self.room(offer.place, &[], false).is_ok(),
            OfferKind::Held(_) | OfferKind::Notified(_) => true,
        };
        let other_care =
            [RefusalReason::NeedsHigherLevel, RefusalReason::DoesNotMeetCriteria].contains(&reason);
        self.offer_over(id, offer.number, OfferAnswer::Refused(reason));
        self.pass_over(id, offer.service);
        if said_free && !other_care {
            self.break_word(offer.service);
        }
        if let OfferKind::Held(hold) = offer.kind {
            self.end(hold, Ending::Released);
        }
    }

    /// Ends an unanswered offer. A service that had reported free capacity loses reliability.
    pub(crate) fn silent(&mut self, id: ReferralId, offer: &Offer, said_free: bool) {
        self.offer_over(id, offer.number, OfferAnswer::Unanswered);
        self.pass_over(id, offer.service);
        if said_free && !self.errs(Mistake::SilenceForgiven) {
            self.break_word(offer.service);
        }
    }

    /// Ends an offer. If it was the last open one, the referral searches again within its original
    /// time limit.
    pub(crate) fn offer_over(&mut self, id: ReferralId, number: u32, answer: OfferAnswer) {
        self.change_referral(id, |referral| {
            referral.round += 1;
            let offers = referral.offers.iter_mut();
            offers.filter(|offer| offer.number == number).for_each(|offer| offer.answer = answer);
            let open = referral.offers.iter().any(|offer| offer.answer.is_open());
            if referral.stage == Stage::Offered && !open {
                (referral.stage, referral.commitment) = (Stage::Searching, None);
            }
        });
    }

    /// Excludes a service from the rest of this search.
    pub(crate) fn pass_over(&mut self, id: ReferralId, service: ServiceId) {
        if self.errs(Mistake::RefusalAskedAgain) {
            return;
        }
        self.change_referral(id, |referral| {
            if referral.passed.contains(&service) {
                return;
            }
            referral.passed.push(service);
            let beyond = referral.passed.len().saturating_sub(PASSED_MAX);
            referral.passed.drain(..beyond);
        });
    }

    /// Ends all open offers except `but`, and releases their holds.
    pub(crate) fn end_offers(&mut self, id: ReferralId, but: Option<u32>, answer: OfferAnswer) {
        let open = self.referrals[&id].offers.clone().into_iter();
        let open = open.filter(|offer| offer.answer.is_open() && Some(offer.number) != but);
        for offer in open {
            self.offer_over(id, offer.number, answer);
            if let OfferKind::Held(hold) = offer.kind {
                self.end(hold, Ending::Released);
            }
        }
    }

    /// Increments a service's unreliability count. The count halves for each week without an
    /// increment.
    pub(crate) fn break_word(&mut self, id: ServiceId) {
        let now = self.moment;
        let Some(service) = self.services.get_mut(&id) else { return };
        let weeks = now.seconds_since(service.trust.since) / TRUST_HALVES_SECONDS;
        for _ in 0..weeks.min(16) {
            service.trust.broken /= 2;
        }
        service.trust.broken = service.trust.broken.saturating_add(1);
        service.trust.since = now;
    }
}
