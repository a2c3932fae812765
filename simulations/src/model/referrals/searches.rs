//! Turning search results into offers, and taking places for a referral.

use crate::model::consent::legal_basis::AccessRequest;
use crate::model::{Model, ModelMutant};
use ledger::limits::{
    ARRIVAL_SECONDS_MAX, DECISION_CANDIDATES_MAX, DECISION_EXCLUDED_WARDS_MAX,
    EXCLUSION_REASONS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, OFFER_CANDIDATES_MAX, OFFERS_MAX,
    REASON_BYTES_MAX,
};
use ledger::model::{
    Acceptance, Action, Basis, Decision, Ending, Offer, OfferAnswer, OfferKind, Place, Referral,
    ReferralId, Role, ServiceId, Stage, Status, Text, Triage,
};
use ledger::operations::{
    Hold, HoldItem, HoldOrBook, InitialOffering, MakeOffers, OfferMode, Offering,
};
use ledger::{Done, Granted, Limit, Rejection};

impl Model {
    pub(crate) fn make_offers(&mut self, operation: &MakeOffers) -> Result<Done, Rejection> {
        let barred = [Role::Facility, Role::Citizen, Role::Auditor];
        if self.author.is_some_and(|author| barred.contains(&author.role)) {
            return Err(Rejection::RoleMissing);
        }
        if let Some(limit) = self.offering_limit_exceeded(&operation.offering) {
            return Err(Rejection::OutOfBounds { bound: limit });
        }
        let round = self.require_open_referral(operation.referral)?.round;
        if round != operation.round && !self.has_mutant(ModelMutant::StaleProposalApplied) {
            return Err(Rejection::ReferralMoved { round });
        }
        self.apply_offering(operation.referral, &operation.offering)?;
        Ok(self.referral_result(operation.referral))
    }

    /// Makes offers for `advice`, the candidate places that came with a referral request or triage
    /// operation. The offers have no author. Does nothing if the candidates are no longer valid.
    pub(crate) fn apply_initial_offering(&mut self, id: ReferralId, advice: &InitialOffering) {
        let Some(advice) = &advice.0 else { return };
        if self.offering_limit_exceeded(advice).is_none()
            && !self.has_mutant(ModelMutant::AdviceIgnored)
        {
            let caller = self.author.take();
            self.apply_offering(id, advice).ok();
            self.author = caller;
        }
    }

    /// Makes offers from a search result.
    fn apply_offering(&mut self, id: ReferralId, offering: &Offering) -> Result<(), Rejection> {
        let referral = self.require_open_referral(id)?;
        let wrong = Rejection::WrongStage { stage: referral.stage };
        let triage = self.urgency(&referral).ok_or_else(|| wrong.clone())?;
        let replaces_offers =
            referral.stage == Stage::Offered && offering.mode == OfferMode::Notified;
        if referral.stage != Stage::Searching && !replaces_offers {
            return Err(wrong);
        }
        if offering.mode == OfferMode::Notified && !self.is_emergency_referral(&referral) {
            return Err(Rejection::NotAnEmergency);
        }
        let offering = &self.with_current_waits(&referral, offering)?;
        let mut services = Vec::new();
        for place in &offering.candidates {
            let service = self.existing_service(*place)?;
            if referral.skipped_services.contains(&service) && !offering.widened {
                return Err(Rejection::PassedOver { service });
            }
            let suspensions = self.suspensions_of(*place, Some(id), offering.decision.treatment);
            if suspensions.iter().any(|it| it.revision > offering.decision.revision) {
                return Err(Rejection::IntakeSuspended);
            }
            services.push(service);
        }
        let numbers = self.create_offers(id, offering, &referral, &services, triage)?;
        self.accept_automatically(id, &numbers);
        Ok(())
    }

    pub(super) fn offering_limit_exceeded(&self, offering: &Offering) -> Option<Limit> {
        let invited = offering.mode == OfferMode::Invited;
        let seconds = offering.seconds == 0 || offering.seconds >= HOLD_SECONDS_MIN;
        if offering.candidates.len() > OFFER_CANDIDATES_MAX {
            Some(Limit::Candidates)
        } else if invited
            && offering.candidates.len() > usize::from(self.referral_times().invitations)
        {
            Some(Limit::Invitations)
        } else if !seconds || offering.seconds > HOLD_SECONDS_MAX {
            Some(Limit::HoldSeconds)
        } else if offering.arrival_seconds > ARRIVAL_SECONDS_MAX {
            Some(Limit::ArrivalSeconds)
        } else {
            is_decision_invalid(&offering.decision).then_some(Limit::Decision)
        }
    }

    /// Returns the service of a place, or rejects an unknown place.
    pub(crate) fn existing_service(&self, place: Place) -> Result<ServiceId, Rejection> {
        match place {
            Place::Bed(service) if self.services.contains_key(&service) => Ok(service),
            Place::Bed(_) => Err(Rejection::UnknownService),
            Place::Slot(slot) => {
                let agenda = self.agendas.get(&slot.agenda).ok_or(Rejection::UnknownAgenda)?;
                if agenda.has_slot(slot.index) {
                    Ok(agenda.service)
                } else {
                    Err(Rejection::UnknownSlot)
                }
            }
        }
    }

    /// Creates the offers for a validated search result, and returns their numbers.
    pub(super) fn create_offers(
        &mut self,
        id: ReferralId,
        offering: &Offering,
        referral: &Referral,
        services: &[ServiceId],
        triage: Triage,
    ) -> Result<Vec<u32>, Rejection> {
        let usual = self.referral_times().answer.0[triage as usize - 1];
        let seconds = if offering.seconds > 0 { offering.seconds } else { usual };
        let deadline = self.moment.plus_seconds(u64::from(seconds));
        let kind = OfferKind::Invited;
        let answer = OfferAnswer::Open;
        let mut offers: Vec<_> = services
            .iter()
            .zip(&offering.candidates)
            .map(|(service, place)| Offer {
                number: 0,
                service: *service,
                place: *place,
                kind,
                deadline,
                arrival_seconds: offering.arrival_seconds,
                answer,
                basis: None,
            })
            .collect();
        if offering.mode == OfferMode::Invited {
            offers = self.filter_lawful_offers(referral, offers)?;
        } else if !offers.is_empty() {
            self.check_no_competing_place(id, referral)?;
            offers = vec![self.hold_first_offer(id, offering, &offers, seconds)?];
            // Only a redirected referral has a booking here.
            if let Some(previous) = referral.pending_booking() {
                self.end_commitment(previous, Ending::Transferred);
            }
        }
        self.change_referral(id, |referral| {
            referral.round += 1;
            referral.decision = Some(offering.decision.clone());
            if offering.widened {
                referral.skipped_services.clear();
            }
        });
        let mut numbers = Vec::new();
        for offer in offers {
            numbers.push(self.put_offer(id, offer));
        }
        self.referrals.entry(id).and_modify(trim_ended_offers);
        for number in &numbers {
            let offers = &self.referrals[&id].offers;
            let offer_kind =
                offers.iter().find(|offer| offer.number == *number).map(|item| item.kind);
            if let Some(OfferKind::Notified(booking)) = offer_kind {
                self.mark_accepted(id, *number, booking);
            }
        }
        Ok(numbers)
    }

    /// Returns the offers for which the patient has a legal basis or needs none, and records the
    /// basis in each. Fails with the first rejection if that leaves none of the offers.
    fn filter_lawful_offers(
        &self,
        referral: &Referral,
        offers: Vec<Offer>,
    ) -> Result<Vec<Offer>, Rejection> {
        let mut lawful = Vec::new();
        let mut reasons = Vec::new();
        for offer in offers {
            match self.offer_basis(referral, &offer) {
                Ok(basis) => lawful.push(Offer { basis, ..offer }),
                Err(reason) => reasons.push(reason),
            }
        }
        if lawful.is_empty() && !reasons.is_empty() {
            return Err(reasons.swap_remove(0));
        }
        Ok(lawful)
    }

    /// Returns the legal basis for booking an offer's place, or for holding it while the patient is
    /// asked for consent.
    fn offer_basis(&self, referral: &Referral, offer: &Offer) -> Result<Option<Basis>, Rejection> {
        self.check_alive(referral.person)?;
        let Some(person) = self.patient_to_check(referral.person)? else { return Ok(None) };
        let triage = self.urgency(referral);
        let access = |action| AccessRequest {
            triage,
            ..self.access_request(offer.place, action, offer.arrival_seconds)
        };
        let booked = self.authorise(person, &access(Action::Book));
        if booked.is_ok() {
            return booked;
        }
        self.authorise(person, &AccessRequest { may_request_consent: true, ..access(Action::Hold) })
            .or(booked)
    }

    /// Holds the place of the first of `offers` that is available, or books it in an emergency.
    /// Returns that offer, updated with the new hold or booking.
    fn hold_first_offer(
        &mut self,
        id: ReferralId,
        offering: &Offering,
        offers: &[Offer],
        seconds: u32,
    ) -> Result<Offer, Rejection> {
        let notified = offering.mode == OfferMode::Notified;
        let terms = if notified { HoldOrBook::Book } else { HoldOrBook::Hold { seconds } };
        let places = &offering.candidates;
        let waits = offering.arrival_seconds;
        let mut offers = offers.to_vec();
        let mut granted = self.hold_for_referral(id, places, terms, waits, None);
        let overcapacity = if notified { offering.overcapacity.clone() } else { None };
        if let (Err(Rejection::Taken), Some(reason)) = (&granted, overcapacity) {
            offers.retain(|offer| !self.is_at_overcapacity_limit(offer.service));
            let places: Vec<_> = offers.iter().map(|offer| offer.place).collect();
            if !places.is_empty() {
                granted = self.hold_for_referral(id, &places, terms, waits, Some(reason));
            }
        }
        let granted = granted?;
        let hold = granted.first;
        if let Some(deadlines) = &offering.deadlines
            && let Some(due) = deadlines.by_candidate.get(usize::from(granted.choices[0]))
            && self.has_working_days(&self.referrals[&id])
        {
            self.hold_until(hold, *due);
        }
        let deadline = self.commitments[&granted.first].deadline;
        let (kind, answer) = if notified {
            (OfferKind::Notified(hold), OfferAnswer::Accepted)
        } else {
            (OfferKind::Held(hold), OfferAnswer::Open)
        };
        let basis = self.commitments[&hold].extras.basis;
        Ok(Offer { kind, answer, deadline, basis, ..offers[usize::from(granted.choices[0])] })
    }

    /// Returns whether a ward has as many patients over capacity as the policy allows.
    fn is_at_overcapacity_limit(&self, ward: ServiceId) -> bool {
        let Some(overcapacity) = self.referral_times().overcapacity else { return false };
        // Count only patients sent since the ward last had free beds (`eased_through`). Any patient
        // sent over capacity before then must have got a bed by then.
        let eased = self.services[&ward].ward.as_ref().map_or(0, |ward| ward.eased_through);
        let here = self.commitments.values().filter(|item| {
            let lives = item.place == Place::Bed(ward) && !matches!(item.status, Status::Ended(_));
            lives && item.number > eased
        });
        here.filter(|item| item.extras.overcapacity.is_some()).count() >= overcapacity.beds as usize
    }

    fn put_offer(&mut self, id: ReferralId, offer: Offer) -> u32 {
        let number = self.referrals[&id].last_offer + 1;
        self.change_referral(id, |referral| {
            referral.last_offer = number;
            referral.stage = Stage::Offered;
            if let OfferKind::Held(hold) = offer.kind {
                referral.commitment = Some(hold);
            }
            referral.offers.push(Offer { number, ..offer });
        });
        number
    }

    /// Accepts the offers of services with automatic acceptance. An invitation that cannot be
    /// accepted now is ended.
    fn accept_automatically(&mut self, id: ReferralId, numbers: &[u32]) {
        for number in numbers {
            let offers = &self.referrals[&id].offers;
            let Some(offer) = offers
                .iter()
                .find(|offer| offer.number == *number)
                .copied()
                .filter(|offer| offer.answer.is_open())
            else {
                continue;
            };
            let accepts = self.services[&offer.service].intake.accepts;
            if accepts != Acceptance::Automatic
                || self.has_mutant(ModelMutant::AutomaticAcceptanceIgnored)
            {
                continue;
            }
            if self.accept(id, *number, None).is_err() && offer.kind == OfferKind::Invited {
                self.end_offer(id, *number, OfferAnswer::Ended);
                self.skip_service(id, offer.service);
            }
        }
    }

    /// Holds or books one of these places for a referral, on behalf of the referral's author.
    pub(crate) fn hold_for_referral(
        &mut self,
        id: ReferralId,
        candidates: &[Place],
        terms: HoldOrBook,
        arrival_seconds: u32,
        overcapacity: Option<Text<REASON_BYTES_MAX>>,
    ) -> Result<Granted, Rejection> {
        let hold = self.hold_request_for(id, candidates, terms, arrival_seconds, overcapacity);
        self.grant_as_referrer(id, &hold)
    }

    /// Builds the hold request for a referral.
    pub(crate) fn hold_request_for(
        &self,
        id: ReferralId,
        candidates: &[Place],
        terms: HoldOrBook,
        arrival_seconds: u32,
        overcapacity: Option<Text<REASON_BYTES_MAX>>,
    ) -> Hold {
        let referral = &self.referrals[&id];
        Hold {
            items: [HoldItem::new(candidates.iter().copied())].into(),
            terms,
            arrival_seconds,
            person: referral.person,
            triage: self.placement_urgency(referral),
            request_consent: terms != HoldOrBook::Book,
            allow_conflict: None,
            overcapacity,
            agreed: None,
            visit: None,
            summary: None,
        }
    }

    pub(crate) fn grant_as_referrer(
        &mut self,
        id: ReferralId,
        hold: &Hold,
    ) -> Result<Granted, Rejection> {
        self.act_as_referrer(id, |model| model.grant_places(hold, Some(id)))
    }

    pub(super) fn act_as_referrer(
        &mut self,
        id: ReferralId,
        grant: impl FnOnce(&mut Self) -> Result<Granted, Rejection>,
    ) -> Result<Granted, Rejection> {
        let caller = self.author;
        let referrer = self.referrals[&id].author;
        self.author = Some(referrer);
        let first_new = self.next_justification;
        let granted = grant(self);
        if self.wristband_patient(&self.referrals[&id]).is_some() {
            self.justifications.retain(|owed, _| owed.0 < first_new);
        }
        self.author = caller;
        granted
    }
}

/// Drops a referral's oldest ended offers until it has at most `OFFERS_MAX`.
fn trim_ended_offers(referral: &mut Referral) {
    while referral.offers.len() > OFFERS_MAX {
        let ended = referral.offers.iter().position(|offer| !offer.answer.is_open());
        referral.offers.remove(ended.unwrap_or(0));
    }
}

/// Returns whether a routing decision (the recorded ranking of candidate places) has too many rows,
/// or its exclusion reasons are repeated or unsorted.
fn is_decision_invalid(decision: &Decision) -> bool {
    let rows = &decision.rows;
    let excluded = &decision.excluded;
    let reasons = excluded.windows(2).all(|pair| pair[0].reason < pair[1].reason);
    rows.len() > DECISION_CANDIDATES_MAX
        || excluded.len() > EXCLUSION_REASONS_MAX
        || decision.excluded_wards().len() > DECISION_EXCLUDED_WARDS_MAX
        || !reasons
}
