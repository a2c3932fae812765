//! Ending offers, and tracking the reliability of the services that received them.

use crate::events::referral::ReferralEvent;
use crate::limits::SKIPPED_SERVICES_MAX;
use crate::model::{
    DeclineReason, Ending, Feature, Offer, OfferAnswer, OfferKind, Referral, ReferralId, ServiceId,
    Stage,
};
use crate::state::ApplyContext;
use alloc::vec::Vec;

impl Referral {
    /// Sets an offer's outcome. If no open offer remains, the referral goes back to searching, and
    /// its time limit for the search is not restarted.
    pub(crate) fn set_answer(&mut self, number: u32, answer: OfferAnswer) {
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
    pub(crate) fn skip_service(&mut self, service: ServiceId) {
        if !self.skipped_services.contains(&service) {
            if self.skipped_services.len() >= SKIPPED_SERVICES_MAX {
                self.skipped_services.remove(0);
            }
            self.skipped_services.push(service);
        }
    }
}

impl ApplyContext<'_> {
    /// Handles an offer's timeout. If the offer holds a place, that place is released.
    pub fn on_offer_timer(&mut self, id: ReferralId, offer: &Offer) {
        match offer.kind {
            OfferKind::Held(hold) => self.end_commitment(hold, Ending::Expired),
            // The service accepted, but no booking followed. Do not add it to the skipped services,
            // so that it can be invited again immediately.
            _ if offer.answer == OfferAnswer::Agreed => {
                self.end_offer(id, offer, OfferAnswer::Ended, false);
            }
            OfferKind::Invited | OfferKind::Notified(_) => {
                // The place was not held, so check whether it is free now. The missing answer
                // raises the service's unreliability count only if the place is free.
                let free = self.state.check_capacity(offer.place, self.moment, 0, false).is_ok();
                self.end_unanswered_offer(id, offer, free);
            }
        }
    }

    /// Records that a facility accepted an offer that cannot be booked now. If the offer later
    /// times out, it does not count as unanswered. Until then the facility may accept again.
    pub fn record_pending_acceptance(&mut self, id: ReferralId, number: u32) {
        if !self.state.level.supports(Feature::PlaceProtection) {
            return;
        }
        self.state.update_referral(id, |referral| {
            let offer = referral.offers.iter_mut().find(|offer| offer.number == number);
            if let Some(offer) = offer {
                offer.answer = OfferAnswer::Agreed;
            }
        });
    }

    /// Ends an open offer that can no longer succeed, without raising the service's unreliability
    /// count. The service is skipped until the search is widened, so other services are tried
    /// first.
    pub fn void_offer(&mut self, id: ReferralId, number: u32) {
        let referral = self.state.referrals.records.get(id.0);
        if let Some(offer) = referral.and_then(|referral| referral.offer(number)).copied() {
            self.end_offer(id, &offer, OfferAnswer::Ended, false);
            self.state.update_referral(id, |referral| referral.skip_service(offer.service));
        }
    }

    pub fn end_unanswered_offer(
        &mut self,
        id: ReferralId,
        offer: &Offer,
        contradicts_report: bool,
    ) {
        self.end_offer(id, offer, OfferAnswer::Unanswered, contradicts_report);
        self.state.update_referral(id, |referral| referral.skip_service(offer.service));
    }

    /// Ends an offer for any reason other than the facility declining it.
    pub fn end_offer(
        &mut self,
        id: ReferralId,
        offer: &Offer,
        answer: OfferAnswer,
        contradicts_report: bool,
    ) {
        let number = offer.number;
        let service = offer.service;
        self.state.update_referral(id, |referral| referral.set_answer(number, answer));
        if contradicts_report {
            self.record_unreliability(service);
        }
        let facility = self.facility_of_service(service);
        let ended =
            ReferralEvent::OfferEnded { offer: number, service, answer, contradicts_report };
        self.emit_referral_event(id, facility, ended);
    }

    /// Declines an offer and releases its place.
    pub fn decline_offer(&mut self, id: ReferralId, offer: &Offer, reason: DeclineReason) {
        let free = match offer.kind {
            OfferKind::Held(_) | OfferKind::Notified(_) => true,
            OfferKind::Invited => {
                self.state.check_capacity(offer.place, self.moment, 0, false).is_ok()
            }
        };
        let number = offer.number;
        let service = offer.service;
        let contradicts_report = free && reason.contradicts_report();
        self.state.update_referral(id, |referral| {
            referral.set_answer(number, OfferAnswer::Refused(reason));
            referral.skip_service(service);
        });
        if contradicts_report {
            self.record_unreliability(service);
        }
        let facility = self.facility_of_service(service);
        self.emit_referral_event(
            id,
            facility,
            ReferralEvent::Refused { offer: number, service, reason, contradicts_report },
        );
        if let OfferKind::Held(hold) = offer.kind {
            self.end_commitment(hold, Ending::Released);
        }
    }

    /// Counts one more offer that a service declined or ignored despite reporting free capacity.
    pub fn record_unreliability(&mut self, service: ServiceId) {
        let now = self.moment;
        self.state
            .services
            .update(u64::from(service.0), |service| service.unreliability.record_incident(now));
    }

    /// Ends all open offers other than `except`.
    pub fn end_other_offers(&mut self, id: ReferralId, except: Option<u32>, answer: OfferAnswer) {
        let Some(referral) = self.state.referrals.records.get(id.0) else { return };
        let others: Vec<Offer> =
            referral.open_offers().filter(|offer| Some(offer.number) != except).copied().collect();
        for offer in others {
            self.end_offer(id, &offer, answer, false);
            if let OfferKind::Held(hold) = offer.kind {
                self.end_commitment(hold, Ending::Released);
            }
        }
    }
}
