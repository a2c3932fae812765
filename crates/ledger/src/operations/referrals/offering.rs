//! Search results for a referral, and how they become offers.

use super::placing::hold_for;
use crate::bound::Bound;
use crate::digest::{Digester, Digestible};
use crate::events::referral::Referred;
use crate::limits::{
    ARRIVAL_SECONDS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, OFFER_CANDIDATES_MAX, OFFERS_MAX,
    REASON_BYTES_MAX,
};
use crate::model::numbered::numbered;
use crate::model::{
    Acceptance, Added, Decision, Deed, Offer, OfferAnswer, OfferKind, Place, Referral, ReferralId,
    ServiceId, Stage, Text, Triage,
};
use crate::operations::bookings::hold::{Hold, Terms};
use crate::refusal::Refusal;
use crate::state::Step;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

/// A search result: the places to offer, which may be none.
#[derive(Clone, Debug, PartialEq, Eq, Digestible)]
pub struct Offering {
    /// How the places are offered.
    pub mode: OfferMode,
    /// The places, best first; empty if none is available now.
    pub candidates: Vec<Place>,
    /// Seconds allowed for an answer; 0 for the policy's value.
    pub seconds: u32,
    /// How long a bed waits for the patient once booked, in seconds; 0 for the default.
    pub arrival_seconds: u32,
    /// Whether the search was widened, so that skipped services may get an offer again.
    pub widened: bool,
    /// The reason for granting a place over capacity in an emergency.
    pub overcapacity: Option<Text<REASON_BYTES_MAX>>,
    /// The record of the ranking.
    pub decision: Arc<Decision>,
}

/// A search result computed before the referral is committed, so that the response can include a
/// place. It is excluded from the request's hash, because a retry may find different places and is
/// still the same request.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Advice(pub Option<Offering>);

impl Digestible for Advice {
    fn feed(&self, _: &mut Digester) {}
}

/// How places are offered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
#[repr(u8)]
pub enum OfferMode {
    /// Hold the first available place until its facility answers.
    Held = 1,
    /// Invite all facilities at once without a hold. The first to accept gets the patient.
    Invited = 2,
    /// In an emergency, book the first available place and notify its facility.
    Notified = 3,
}

numbered!(OfferMode: Held, Invited, Notified);

impl Offering {
    /// Makes the offers for this round, or changes nothing. Rejections, in order:
    /// [`Refusal::WrongStage`], [`Refusal::NotAnEmergency`], [`Refusal::UnknownAgenda`],
    /// [`Refusal::UnknownSlot`], [`Refusal::UnknownService`], [`Refusal::PassedOver`],
    /// [`Refusal::AlreadyHeld`]; then those of a [`Hold`](super::Hold) if a place is taken, or the
    /// first candidate's legal denial if no invitation could be accepted.
    pub(crate) fn make(
        &self,
        step: &mut Step<'_>,
        id: ReferralId,
        round: u32,
    ) -> Result<(), Refusal> {
        let referral = step.state.referrals.open(id)?.clone();
        // An emergency does not wait for open offers to be answered.
        let told = referral.stage == Stage::Offered && self.mode == OfferMode::Notified;
        let searches = told || referral.stage == Stage::Searching;
        let Some(triage) = referral.urgency().filter(|_| searches) else {
            return Err(Refusal::WrongStage { stage: referral.stage });
        };
        if self.mode == OfferMode::Notified && !step.state.is_emergency(triage) {
            return Err(Refusal::NotAnEmergency);
        }
        let services = self.services(step, &referral)?;
        if self.mode != OfferMode::Invited && !self.candidates.is_empty() {
            step.no_hoarding(id, &referral)?;
        }
        let made = match self.mode {
            _ if self.candidates.is_empty() => Vec::new(),
            OfferMode::Invited => self.invite(step, &referral, &services, triage)?,
            OfferMode::Held | OfferMode::Notified => {
                vec![self.take(step, id, &referral, &services, triage)?]
            }
        };

        let offers = made.len() as u8;
        let numbers = self.write(step, id, made);
        let (widened, decision) = (self.widened, self.decision.clone());
        step.referred(id, None, Referred::Decided { round, offers, widened, decision });
        numbers.iter().for_each(|number| step.tell(id, *number));
        step.accept_by_rule(id, &numbers);
        Ok(())
    }

    /// Rejects with the first limit that is exceeded.
    pub(crate) fn judge_bounds(&self, step: &Step<'_>) -> Result<(), Refusal> {
        let invited = if self.mode == OfferMode::Invited { self.candidates.len() } else { 0 };
        let seconds = HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX;
        let bound = if self.candidates.len() > OFFER_CANDIDATES_MAX {
            Bound::Candidates
        } else if invited > usize::from(step.state.referral_times().invitations) {
            Bound::Invitations
        } else if self.seconds != 0 && !seconds.contains(&self.seconds) {
            Bound::HoldSeconds
        } else if self.arrival_seconds > ARRIVAL_SECONDS_MAX {
            Bound::ArrivalSeconds
        } else if !self.decision.is_sound() {
            Bound::Decision
        } else {
            return Ok(());
        };
        Err(Refusal::OutOfBounds { bound })
    }

    /// Returns the candidates' services. Rejects a service that this search skips.
    fn services(&self, step: &Step<'_>, referral: &Referral) -> Result<Vec<ServiceId>, Refusal> {
        let services = self.candidates.iter().map(|place| {
            let service = step.state.service_at(*place)?;
            if !self.widened && referral.passed.contains(&service) {
                return Err(Refusal::PassedOver { service });
            }
            Ok(service)
        });
        services.collect()
    }

    fn seconds(&self, step: &Step<'_>, triage: Triage) -> u32 {
        let usual = || step.state.referral_times().answer.0[triage as usize - 1];
        if self.seconds == 0 { usual() } else { self.seconds }
    }

    /// Creates the invitations. A place that could not lawfully be accepted is left out, and the
    /// attempt is journalled.
    fn invite(
        &self,
        step: &mut Step<'_>,
        referral: &Referral,
        services: &[ServiceId],
        triage: Triage,
    ) -> Result<Vec<Offer>, Refusal> {
        let seconds = u64::from(self.seconds(step, triage));
        let deadline = step.moment.plus_seconds(seconds);
        let (mut offers, mut left_out) = (Vec::new(), Vec::new());
        for (place, service) in self.candidates.iter().zip(services) {
            match step.acceptable(referral, *place, self.arrival_seconds) {
                Ok(basis) => offers.push(Offer {
                    number: 0,
                    service: *service,
                    place: *place,
                    kind: OfferKind::Invited,
                    deadline,
                    arrival_seconds: self.arrival_seconds,
                    answer: OfferAnswer::Open,
                    basis: Added(basis),
                }),
                Err(refusal) => left_out.push(refusal),
            }
        }
        if offers.is_empty() {
            return Err(left_out.swap_remove(0));
        }
        left_out.iter().for_each(|why| step.tried(referral.person, Deed::Hold, why));
        Ok(offers)
    }

    /// Holds or, in an emergency, books the first candidate that has capacity and a legal basis.
    fn take(
        &self,
        step: &mut Step<'_>,
        id: ReferralId,
        referral: &Referral,
        services: &[ServiceId],
        triage: Triage,
    ) -> Result<Offer, Refusal> {
        let terms = match self.mode {
            OfferMode::Notified => Terms::Book,
            _ => Terms::Hold { seconds: self.seconds(step, triage) },
        };
        let mut choices: Vec<usize> = (0..self.candidates.len()).collect();
        let hold = |choices: &[usize]| {
            let candidates = choices.iter().map(|choice| self.candidates[*choice]).collect();
            hold_for(referral, candidates, terms, self.arrival_seconds)
        };
        let granted = match step.on_behalf(id, referral, &hold(&choices)) {
            Err(Refusal::Taken) if self.mode == OfferMode::Notified => {
                // An emergency patient must be admitted somewhere, so retry over capacity with the
                // given reason.
                let overcapacity = Some(self.overcapacity.clone().ok_or(Refusal::Taken)?);
                choices.retain(|choice| step.state.may_crowd(services[*choice]));
                if choices.is_empty() {
                    return Err(Refusal::Taken);
                }
                step.on_behalf(id, referral, &Hold { overcapacity, ..hold(&choices) })?
            }
            other => other?,
        };
        let choice = choices[usize::from(granted.choices[0])];
        let (place, service) = (self.candidates[choice], services[choice]);
        let taken = granted.first;
        let deadline = step.state.known(taken)?.deadline;
        let (kind, answer) = match self.mode {
            OfferMode::Notified => (OfferKind::Notified(taken), OfferAnswer::Accepted),
            _ => (OfferKind::Held(taken), OfferAnswer::Open),
        };
        let arrival_seconds = self.arrival_seconds;
        let basis = Added(step.crossing(taken).map(|crossing| crossing.basis));
        Ok(Offer { number: 0, service, place, kind, deadline, arrival_seconds, answer, basis })
    }

    /// Stores the offers and returns their numbers.
    fn write(&self, step: &mut Step<'_>, id: ReferralId, made: Vec<Offer>) -> Vec<u32> {
        step.state.change_referral(id, |referral| {
            referral.round += 1;
            referral.decision = Some(self.decision.clone());
            if self.widened {
                referral.passed.clear();
            }
            let mut numbers = Vec::with_capacity(made.len());
            for offer in made {
                referral.last_offer += 1;
                numbers.push(referral.last_offer);
                referral.stage = Stage::Offered;
                if let OfferKind::Held(hold) = offer.kind {
                    referral.commitment = Some(hold);
                }
                referral.offers.push(Offer { number: referral.last_offer, ..offer });
            }
            // Evict finished offers, oldest first. Open ones never reach the limit.
            while referral.offers.len() > OFFERS_MAX {
                let over = referral.offers.iter().position(|offer| !offer.answer.is_open());
                referral.offers.remove(over.unwrap_or(0));
            }
            numbers
        })
    }
}

impl Step<'_> {
    /// Emits an offer's event. An emergency notification is accepted at once.
    pub(crate) fn tell(&mut self, id: ReferralId, number: u32) {
        let known = self.state.referrals.records.get(id.0);
        let Some(offer) = known.and_then(|known| known.offer(number)).copied() else { return };
        let Offer { service, place, kind, deadline, basis: Added(basis), .. } = offer;
        let facility = self.facility_of_service(service);
        let offered = Referred::Offered { offer: number, service, place, kind, deadline, basis };
        self.referred(id, facility, offered);
        if let OfferKind::Notified(booking) = kind {
            self.accepted(id, number, booking);
        }
    }

    /// Accepts offers on behalf of services with automatic acceptance. An invitation that cannot be
    /// accepted now is ended.
    fn accept_by_rule(&mut self, id: ReferralId, numbers: &[u32]) {
        for number in numbers {
            let Ok(referral) = self.state.referrals.open(id) else { return };
            let Some(offer) = referral.offer(*number).filter(|one| one.answer.is_open()) else {
                continue;
            };
            let (service, kind) = (offer.service, offer.kind);
            let service = self.state.services.get(u64::from(service.0));
            let rule = service.is_some_and(|s| s.intake.accepts == Acceptance::Automatic);
            if !rule || self.accept(id, *number, None).is_ok() {
                continue;
            }
            if kind == OfferKind::Invited {
                self.offer_void(id, *number);
            }
        }
    }
}
