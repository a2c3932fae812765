//! Turning search results into offers, and taking places for a referral.

use crate::model::consent::law::Wish;
use crate::model::{Mistake, Model};
use ledger::limits::{
    ARRIVAL_SECONDS_MAX, DECISION_EXCLUDED_MAX, DECISION_ROWS_MAX, HOLD_SECONDS_MAX,
    HOLD_SECONDS_MIN, OFFER_CANDIDATES_MAX, OFFERS_MAX, REASON_BYTES_MAX,
};
use ledger::model::{
    Acceptance, Added, Basis, Decision, Deed, Offer, OfferAnswer, OfferKind, Place, Referral,
    ReferralId, Role, ServiceId, Stage, Status, Text, Triage,
};
use ledger::operations::{Advice, Hold, Leg, MakeOffers, OfferMode, Offering, Terms};
use ledger::{Bound, Done, Granted, Refusal};

impl Model {
    pub(crate) fn make_offers(&mut self, act: &MakeOffers) -> Result<Done, Refusal> {
        let barred = [Role::Facility, Role::Citizen, Role::Auditor];
        if self.author.is_some_and(|author| barred.contains(&author.role)) {
            return Err(Refusal::RoleMissing);
        }
        if let Some(bound) = self.offers_exceed(&act.offering) {
            return Err(Refusal::OutOfBounds { bound });
        }
        let round = self.open_referral(act.referral)?.round;
        if round != act.round && !self.errs(Mistake::StaleProposalHeard) {
            return Err(Refusal::ReferralMoved { round });
        }
        self.make(act.referral, &act.offering)?;
        Ok(self.stands(act.referral))
    }

    /// Makes offers from the advice sent with a referral, without an author. Advice that no longer
    /// applies is ignored.
    pub(crate) fn heed(&mut self, id: ReferralId, advice: &Advice) {
        let Some(advice) = &advice.0 else { return };
        if self.offers_exceed(advice).is_none() && !self.errs(Mistake::AdviceForgotten) {
            let asker = self.author.take();
            self.make(id, advice).ok();
            self.author = asker;
        }
    }

    /// Makes offers from a search result.
    fn make(&mut self, id: ReferralId, found: &Offering) -> Result<(), Refusal> {
        let referral = self.open_referral(id)?;
        let wrong = Refusal::WrongStage { stage: referral.stage };
        let triage = self.urgency(&referral).ok_or_else(|| wrong.clone())?;
        let asked = referral.stage == Stage::Offered && found.mode == OfferMode::Notified;
        if referral.stage != Stage::Searching && !asked {
            return Err(wrong);
        }
        if found.mode == OfferMode::Notified && triage > self.least_emergency() {
            return Err(Refusal::NotAnEmergency);
        }
        let mut services = Vec::new();
        for place in &found.candidates {
            let service = self.service_there(*place)?;
            if referral.passed.contains(&service) && !found.widened {
                return Err(Refusal::PassedOver { service });
            }
            services.push(service);
        }
        let numbers = self.offer(id, found, &referral, &services, triage)?;
        self.accept_by_rule(id, &numbers);
        Ok(())
    }

    fn offers_exceed(&self, found: &Offering) -> Option<Bound> {
        let invited = found.mode == OfferMode::Invited;
        let seconds = found.seconds == 0 || found.seconds >= HOLD_SECONDS_MIN;
        if found.candidates.len() > OFFER_CANDIDATES_MAX {
            Some(Bound::Candidates)
        } else if invited && found.candidates.len() > usize::from(self.times().invitations) {
            Some(Bound::Invitations)
        } else if !seconds || found.seconds > HOLD_SECONDS_MAX {
            Some(Bound::HoldSeconds)
        } else if found.arrival_seconds > ARRIVAL_SECONDS_MAX {
            Some(Bound::ArrivalSeconds)
        } else {
            unexplained(&found.decision).then_some(Bound::Decision)
        }
    }

    /// Returns the service of a place, or rejects an unknown place.
    pub(crate) fn service_there(&self, place: Place) -> Result<ServiceId, Refusal> {
        match place {
            Place::Bed(service) if self.services.contains_key(&service) => Ok(service),
            Place::Bed(_) => Err(Refusal::UnknownService),
            Place::Slot(slot) => {
                let agenda = self.agendas.get(&slot.agenda).ok_or(Refusal::UnknownAgenda)?;
                if agenda.has(slot.index) { Ok(agenda.service) } else { Err(Refusal::UnknownSlot) }
            }
        }
    }

    /// Creates the offers of a validated proposal, and returns their numbers.
    fn offer(
        &mut self,
        id: ReferralId,
        found: &Offering,
        referral: &Referral,
        services: &[ServiceId],
        triage: Triage,
    ) -> Result<Vec<u32>, Refusal> {
        let usual = self.times().answer.0[triage as usize - 1];
        let seconds = if found.seconds > 0 { found.seconds } else { usual };
        let deadline = self.moment.plus_seconds(u64::from(seconds));
        let (kind, answer) = (OfferKind::Invited, OfferAnswer::Open);
        let offers = services.iter().zip(&found.candidates).map(|(service, place)| Offer {
            number: 0,
            service: *service,
            place: *place,
            kind,
            deadline,
            arrival_seconds: found.arrival_seconds,
            answer,
            basis: Added(None),
        });
        let mut offers: Vec<_> = offers.collect();
        if found.mode == OfferMode::Invited {
            offers = self.invited(referral, offers)?;
        } else if !offers.is_empty() {
            self.hoards_nothing(id, referral)?;
            offers = vec![self.kept(id, found, &offers, seconds)?];
        }
        self.change_referral(id, |referral| {
            referral.round += 1;
            referral.decision = Some(found.decision.clone());
            if found.widened {
                referral.passed.clear();
            }
        });
        let mut numbers = Vec::new();
        for offer in offers {
            numbers.push(self.put_offer(id, offer));
        }
        self.referrals.entry(id).and_modify(trim);
        for number in &numbers {
            let offers = &self.referrals[&id].offers;
            let told = offers.iter().find(|offer| offer.number == *number).map(|one| one.kind);
            if let Some(OfferKind::Notified(booking)) = told {
                self.accepted(id, *number, booking);
            }
        }
        Ok(numbers)
    }

    /// Filters invitations to those with a legal basis, and records the basis in each.
    fn invited(&self, referral: &Referral, offers: Vec<Offer>) -> Result<Vec<Offer>, Refusal> {
        let (mut lawful, mut reasons) = (Vec::new(), Vec::new());
        for offer in offers {
            match self.acceptable(referral, &offer) {
                Ok(basis) => lawful.push(Offer { basis: Added(basis), ..offer }),
                Err(why) => reasons.push(why),
            }
        }
        if lawful.is_empty() && !reasons.is_empty() {
            return Err(reasons.swap_remove(0));
        }
        Ok(lawful)
    }

    /// Returns the legal basis for booking an offer's place, or for holding it while the patient is
    /// asked for consent.
    fn acceptable(&self, referral: &Referral, offer: &Offer) -> Result<Option<Basis>, Refusal> {
        self.is_alive(referral.person)?;
        let Some(person) = self.patient(referral.person)? else { return Ok(None) };
        let triage = self.urgency(referral);
        let wish = |deed| Wish { triage, ..self.wish(offer.place, deed, offer.arrival_seconds) };
        let booked = self.permit(person, &wish(Deed::Book));
        if booked.is_ok() {
            return booked;
        }
        self.permit(person, &Wish { asks: true, ..wish(Deed::Hold) }).or(booked)
    }

    /// Returns the first of these offers whose place can be held or, in an emergency, booked.
    fn kept(
        &mut self,
        id: ReferralId,
        found: &Offering,
        offers: &[Offer],
        seconds: u32,
    ) -> Result<Offer, Refusal> {
        let notified = found.mode == OfferMode::Notified;
        let terms = if notified { Terms::Book } else { Terms::Hold { seconds } };
        let (places, waits) = (&found.candidates, found.arrival_seconds);
        let mut offers = offers.to_vec();
        let mut granted = self.hold_for(id, places, terms, waits, None);
        let beyond = found.overcapacity.clone().filter(|_| notified);
        if let (Err(Refusal::Taken), Some(why)) = (&granted, beyond) {
            offers.retain(|offer| !self.is_crowded(offer.service));
            let places: Vec<_> = offers.iter().map(|offer| offer.place).collect();
            if !places.is_empty() {
                granted = self.hold_for(id, &places, terms, waits, Some(why));
            }
        }
        let granted = granted?;
        let (hold, deadline) = (granted.first, self.commitments[&granted.first].deadline);
        let (kind, answer) = if notified {
            (OfferKind::Notified(hold), OfferAnswer::Accepted)
        } else {
            (OfferKind::Held(hold), OfferAnswer::Open)
        };
        let basis = Added(self.commitments[&hold].rare.basis);
        Ok(Offer { kind, answer, deadline, basis, ..offers[usize::from(granted.choices[0])] })
    }

    /// Returns whether a ward has as many patients over capacity as the policy allows.
    fn is_crowded(&self, ward: ServiceId) -> bool {
        let Some(beyond) = self.times().overcapacity.0 else { return false };
        // Once the ward has had free beds, all earlier patients have a bed.
        let eased = self.services[&ward].ward.as_ref().map_or(0, |ward| ward.eased_through);
        let here = self.commitments.values().filter(|one| {
            let lives = one.place == Place::Bed(ward) && !matches!(one.status, Status::Ended(_));
            lives && one.number > eased
        });
        here.filter(|one| one.rare.overcapacity.is_some()).count() >= beyond.beds as usize
    }

    fn put_offer(&mut self, id: ReferralId, offer: Offer) -> u32 {
        let number = self.referrals[&id].last_offer + 1;
        self.change_referral(id, |referral| {
            (referral.last_offer, referral.stage) = (number, Stage::Offered);
            if let OfferKind::Held(hold) = offer.kind {
                referral.commitment = Some(hold);
            }
            referral.offers.push(Offer { number, ..offer });
        });
        number
    }

    /// Accepts the offers of services with automatic acceptance. An invitation that cannot be
    /// accepted now is ended.
    fn accept_by_rule(&mut self, id: ReferralId, numbers: &[u32]) {
        for number in numbers {
            let offers = &self.referrals[&id].offers;
            let offer = offers.iter().find(|offer| offer.number == *number).copied();
            let Some(offer) = offer.filter(|offer| offer.answer.is_open()) else { continue };
            let accepts = self.services[&offer.service].intake.accepts;
            if accepts != Acceptance::Automatic || self.errs(Mistake::RuleOverlooked) {
                continue;
            }
            if self.accept(id, *number, None).is_err() && offer.kind == OfferKind::Invited {
                self.offer_over(id, *number, OfferAnswer::Ended);
                self.pass_over(id, offer.service);
            }
        }
    }

    /// Takes one of these places for a referral, on behalf of its author.
    pub(crate) fn hold_for(
        &mut self,
        id: ReferralId,
        candidates: &[Place],
        terms: Terms,
        arrival_seconds: u32,
        overcapacity: Option<Text<REASON_BYTES_MAX>>,
    ) -> Result<Granted, Refusal> {
        let hold = self.wanted_for(id, candidates, terms, arrival_seconds, overcapacity);
        self.grant_for(id, &hold)
    }

    /// Builds the hold request for a referral.
    pub(crate) fn wanted_for(
        &self,
        id: ReferralId,
        candidates: &[Place],
        terms: Terms,
        arrival_seconds: u32,
        overcapacity: Option<Text<REASON_BYTES_MAX>>,
    ) -> Hold {
        let referral = &self.referrals[&id];
        Hold {
            legs: vec![Leg { candidates: candidates.to_vec() }],
            terms,
            arrival_seconds,
            person: referral.person,
            triage: self.urgency(referral),
            asks: terms != Terms::Book,
            another: Added(None),
            overcapacity,
        }
    }

    pub(crate) fn grant_for(&mut self, id: ReferralId, hold: &Hold) -> Result<Granted, Refusal> {
        let (asker, theirs) = (self.author, self.referrals[&id].author);
        self.author = Some(theirs);
        let granted = self.grant_places(hold, Some(id));
        self.author = asker;
        granted
    }
}

/// Drops the oldest ended offers beyond the limit.
fn trim(referral: &mut Referral) {
    while referral.offers.len() > OFFERS_MAX {
        let over = referral.offers.iter().position(|offer| !offer.answer.is_open());
        referral.offers.remove(over.unwrap_or(0));
    }
}

/// Returns whether a decision is too large, or its exclusion reasons are repeated or unsorted.
fn unexplained(decision: &Decision) -> bool {
    let (rows, excluded) = (&decision.rows, &decision.excluded);
    let reasons = excluded.windows(2).all(|pair| pair[0].reason < pair[1].reason);
    rows.len() > DECISION_ROWS_MAX || excluded.len() > DECISION_EXCLUDED_MAX || !reasons
}
