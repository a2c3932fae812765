//! Ending offers, and tracking the reliability of the services that received them.

use crate::events::referral::Referred;
use crate::limits::PASSED_MAX;
use crate::model::{
    Ending, Feature, Offer, OfferAnswer, OfferKind, Referral, ReferralId, RefusalReason, ServiceId,
    Stage,
};
use crate::state::Step;
use alloc::vec::Vec;

impl Referral {
    /// Sets an offer's outcome. If no open offer remains, the search resumes without resetting its
    /// timer.
    pub(crate) fn answered(&mut self, number: u32, answer: OfferAnswer) {
        if let Some(offer) = self.offers.iter_mut().find(|offer| offer.number == number) {
            offer.answer = answer;
        }
        self.round += 1;
        if self.stage == Stage::Offered && self.open_offers().next().is_none() {
            self.stage = Stage::Searching;
            self.commitment = None;
        }
    }

    /// Excludes a service from further offers in this search.
    pub(crate) fn pass(&mut self, service: ServiceId) {
        if !self.passed.contains(&service) {
            if self.passed.len() >= PASSED_MAX {
                self.passed.remove(0);
            }
            self.passed.push(service);
        }
    }
}

impl Step<'_> {
    /// Handles an offer's timeout. A held place is released with it.
    pub fn offer_due(&mut self, id: ReferralId, offer: &Offer) {
        match offer.kind {
            OfferKind::Held(hold) => self.end(hold, Ending::Expired),
            // A service that accepted but got no patient may be invited again immediately.
            _ if offer.answer == OfferAnswer::Agreed => {
                self.over(id, offer, OfferAnswer::Ended, false);
            }
            OfferKind::Invited | OfferKind::Notified(_) => {
                // The place was not held, so the missing answer is compared with its current
                // availability.
                let free = self.state.room(offer.place, self.moment, 0, false).is_ok();
                self.silent(id, offer, free);
            }
        }
    }

    /// Records that a facility accepted an offer that cannot be booked now. It does not count as
    /// unanswered, and the facility may accept again.
    pub fn agrees(&mut self, id: ReferralId, number: u32) {
        if !self.state.level.supports(Feature::PlaceProtection) {
            return;
        }
        self.state.change_referral(id, |referral| {
            let offer = referral.offers.iter_mut().find(|offer| offer.number == number);
            if let Some(offer) = offer {
                offer.answer = OfferAnswer::Agreed;
            }
        });
    }

    /// Ends an open offer that can no longer succeed, without penalising the service. Other
    /// services are tried before this one again.
    pub fn offer_void(&mut self, id: ReferralId, number: u32) {
        let referral = self.state.referrals.records.get(id.0);
        if let Some(offer) = referral.and_then(|referral| referral.offer(number)).copied() {
            self.over(id, &offer, OfferAnswer::Ended, false);
            self.state.change_referral(id, |referral| referral.pass(offer.service));
        }
    }

    pub fn silent(&mut self, id: ReferralId, offer: &Offer, broken: bool) {
        self.over(id, offer, OfferAnswer::Unanswered, broken);
        self.state.change_referral(id, |referral| referral.pass(offer.service));
    }

    /// Ends an offer for any reason other than the facility declining it.
    pub fn over(&mut self, id: ReferralId, offer: &Offer, answer: OfferAnswer, broken: bool) {
        let (number, service) = (offer.number, offer.service);
        self.state.change_referral(id, |referral| referral.answered(number, answer));
        if broken {
            self.break_word(service);
        }
        let facility = self.facility_of_service(service);
        let ended = Referred::OfferEnded { offer: number, service, answer, broken };
        self.referred(id, facility, ended);
    }

    /// Declines an offer and releases its place.
    pub fn refuse(&mut self, id: ReferralId, offer: &Offer, reason: RefusalReason) {
        let free = match offer.kind {
            OfferKind::Held(_) | OfferKind::Notified(_) => true,
            OfferKind::Invited => self.state.room(offer.place, self.moment, 0, false).is_ok(),
        };
        let (number, service, broken) = (offer.number, offer.service, free && reason.contradicts());
        self.state.change_referral(id, |referral| {
            referral.answered(number, OfferAnswer::Refused(reason));
            referral.pass(service);
        });
        if broken {
            self.break_word(service);
        }
        let facility = self.facility_of_service(service);
        self.referred(id, facility, Referred::Refused { offer: number, service, reason, broken });
        if let OfferKind::Held(hold) = offer.kind {
            self.end(hold, Ending::Released);
        }
    }

    /// Increments a service's unreliability count.
    pub fn break_word(&mut self, service: ServiceId) {
        let now = self.moment;
        self.state.services.update(u64::from(service.0), |service| service.trust.break_at(now));
    }

    /// Ends all open offers other than `except`.
    pub fn end_others(&mut self, id: ReferralId, except: Option<u32>, answer: OfferAnswer) {
        let Some(referral) = self.state.referrals.records.get(id.0) else { return };
        let others = referral.open_offers().filter(|offer| Some(offer.number) != except);
        let others: Vec<Offer> = others.copied().collect();
        for offer in others {
            self.over(id, &offer, answer, false);
            if let OfferKind::Held(hold) = offer.kind {
                self.end(hold, Ending::Released);
            }
        }
    }
}
