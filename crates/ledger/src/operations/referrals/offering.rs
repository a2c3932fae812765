//! Search results for a referral, and how they become offers.

use super::referral_holds::build_hold_request;
use crate::digest::{Digester, Digestible};
use crate::events::referral::ReferralEvent;
use crate::limit_kind::Limit;
use crate::limits::{
    ARRIVAL_SECONDS_MAX, HOLD_SECONDS_MAX, HOLD_SECONDS_MIN, OFFER_CANDIDATES_MAX, OFFERS_MAX,
    REASON_BYTES_MAX,
};
use crate::model::numbered::numbered;
use crate::model::{
    Acceptance, Action, Decision, Moment, Offer, OfferAnswer, OfferKind, Place, Referral,
    ReferralId, ServiceId, Stage, Text, Triage,
};
use crate::operations::bookings::hold::{GrantOptions, Hold, HoldOrBook};
use crate::rejection::Rejection;
use crate::state::ApplyContext;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

/// A search result: the places to offer, which may be none.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct Offering {
    /// How the places are offered.
    pub mode: OfferMode,
    /// The places, best first; empty if none is available now.
    pub candidates: Vec<Place>,
    /// Seconds that a facility has to answer an offer; 0 for the policy's value.
    pub seconds: u32,
    /// How many seconds the patient has to arrive once the bed is booked; 0 for the default.
    pub arrival_seconds: u32,
    /// Whether the search was widened, so that services that were skipped for declining or not
    /// answering may get an offer again.
    pub widened: bool,
    /// The reason for granting a place over capacity in an emergency.
    pub overcapacity: Option<Text<REASON_BYTES_MAX>>,
    /// The audit record of how the candidate places were ranked.
    pub decision: Arc<Decision>,
    /// If set, the candidate beds are ranked again by the emergency queues at the time of the
    /// commit. Those whose cost then exceeds this many seconds are dropped.
    #[added(EmergencyQueues)]
    pub rerank_within: Option<u32>,
    /// For a routine referral's held slot, the deadlines that replace `seconds`.
    #[added(RoutineReferrals)]
    pub deadlines: Option<Arc<AnswerDeadlines>>,
}

/// When facilities must answer. The proposer counts their working days, because the ledger has no
/// time zones.
#[derive(Clone, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
pub struct AnswerDeadlines {
    /// One deadline for each candidate. One that has passed is ignored.
    pub by_candidate: Vec<Moment>,
}

/// A search result computed before the referral is committed, so that the response can include a
/// place. It is excluded from the request's hash, because a retry may find different places and is
/// still the same request.
#[derive(Clone, Debug, Default, PartialEq, Eq, RequiredLevel)]
pub struct InitialOffering(pub Option<Offering>);

impl Digestible for InitialOffering {
    fn feed(&self, _: &mut Digester) {}
}

/// How places are offered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible, RequiredLevel)]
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
    /// Turns this search result into offers for the referral `id`. A rejection changes nothing.
    /// Rejections, in order: [`Rejection::WrongStage`], [`Rejection::NotAnEmergency`],
    /// [`Rejection::Taken`] if no candidate is within `rerank_within`,
    /// [`Rejection::UnknownAgenda`], [`Rejection::UnknownSlot`], [`Rejection::UnknownService`],
    /// [`Rejection::PassedOver`], [`Rejection::AlreadyHeld`]. Last, in the modes that hold or book
    /// a place, come the rejections of a [`Hold`](super::Hold). In invitation mode, if the patient
    /// has no legal basis for any candidate, the first candidate's rejection is returned.
    pub(crate) fn make_offers(
        &self,
        context: &mut ApplyContext<'_>,
        id: ReferralId,
        round: u32,
    ) -> Result<(), Rejection> {
        let referral = context.state.referrals.find_open(id)?.clone();
        // An emergency notification may replace offers that are still open, because an emergency
        // cannot wait for their answers.
        let supersedes_offers =
            referral.stage == Stage::Offered && self.mode == OfferMode::Notified;
        let searches = supersedes_offers || referral.stage == Stage::Searching;
        let triage = match referral.urgency() {
            Some(triage) if searches => triage,
            _ => return Err(Rejection::WrongStage { stage: referral.stage }),
        };
        if self.mode == OfferMode::Notified && !context.state.is_emergency_referral(&referral) {
            return Err(Rejection::NotAnEmergency);
        }
        if let Some(max_cost) = self.rerank_within {
            return self.rerank(context, &referral, max_cost)?.make_offers(context, id, round);
        }
        let services = self.candidate_services(context, &referral)?;
        if self.mode != OfferMode::Invited && !self.candidates.is_empty() {
            context.check_not_placed_elsewhere(id, &referral)?;
        }
        let made = match self.mode {
            _ if self.candidates.is_empty() => Vec::new(),
            OfferMode::Invited => self.invite(context, &referral, &services, triage)?,
            OfferMode::Held | OfferMode::Notified => {
                vec![self.reserve_first_available(context, id, &referral, &services, triage)?]
            }
        };
        self.record_offers(context, id, round, made);
        Ok(())
    }

    /// Stores and announces the offers that this search result produced.
    pub(super) fn record_offers(
        &self,
        context: &mut ApplyContext<'_>,
        id: ReferralId,
        round: u32,
        made: Vec<Offer>,
    ) {
        let offers = made.len() as u8;
        let numbers = self.store_offers(context, id, made);
        let widened = self.widened;
        let decision = self.decision.clone();
        context.emit_referral_event(
            id,
            None,
            ReferralEvent::Decided { round, offers, widened, decision },
        );
        numbers.iter().for_each(|number| context.emit_offer(id, *number));
        context.auto_accept(id, &numbers);
    }

    /// Checks this search result against the limits on candidates, invitations, durations and the
    /// decision record. The rejection names the first limit that is exceeded.
    pub(crate) fn check_limits(&self, context: &ApplyContext<'_>) -> Result<(), Rejection> {
        let invited = if self.mode == OfferMode::Invited { self.candidates.len() } else { 0 };
        let seconds = HOLD_SECONDS_MIN..=HOLD_SECONDS_MAX;
        let bound = if self.candidates.len() > OFFER_CANDIDATES_MAX {
            Limit::Candidates
        } else if invited > usize::from(context.state.referral_times().invitations) {
            Limit::Invitations
        } else if self.seconds != 0 && !seconds.contains(&self.seconds) {
            Limit::HoldSeconds
        } else if self.arrival_seconds > ARRIVAL_SECONDS_MAX {
            Limit::ArrivalSeconds
        } else if !self.decision.is_valid() {
            Limit::Decision
        } else {
            return Ok(());
        };
        Err(Rejection::OutOfBounds { bound })
    }

    /// Returns the service of each candidate place. Unless the search was widened, rejects a
    /// service that the referral skips because it declined or did not answer.
    fn candidate_services(
        &self,
        context: &ApplyContext<'_>,
        referral: &Referral,
    ) -> Result<Vec<ServiceId>, Rejection> {
        let need = referral.need.for_treatment(self.decision.treatment);
        let services = self.candidates.iter().map(|place| {
            let service = context.state.service_id_of(*place)?;
            if !self.widened && referral.skipped_services.contains(&service) {
                return Err(Rejection::PassedOver { service });
            }
            // Only a new search can tell whether saturation must give way.
            if context.state.is_suspended_since(*place, &need, self.decision.revision) {
                return Err(Rejection::IntakeSuspended);
            }
            Ok(service)
        });
        services.collect()
    }

    fn offer_timeout_seconds(&self, context: &ApplyContext<'_>, triage: Triage) -> u32 {
        let default_seconds = || context.state.referral_times().answer.0[triage as usize - 1];
        if self.seconds == 0 { default_seconds() } else { self.seconds }
    }

    /// Creates an invitation for each candidate place. A place for which the patient has no legal
    /// basis is left out, and that denial is recorded in the journal.
    fn invite(
        &self,
        context: &mut ApplyContext<'_>,
        referral: &Referral,
        services: &[ServiceId],
        triage: Triage,
    ) -> Result<Vec<Offer>, Rejection> {
        let seconds = u64::from(self.offer_timeout_seconds(context, triage));
        let deadline = context.moment.plus_seconds(seconds);
        let mut offers = Vec::new();
        let mut left_out = Vec::new();
        for (place, service) in self.candidates.iter().zip(services) {
            match context.invitation_basis(referral, *place, self.arrival_seconds) {
                Ok(basis) => offers.push(Offer {
                    number: 0,
                    service: *service,
                    place: *place,
                    kind: OfferKind::Invited,
                    deadline,
                    arrival_seconds: self.arrival_seconds,
                    answer: OfferAnswer::Open,
                    basis,
                }),
                Err(refusal) => left_out.push(refusal),
            }
        }
        if offers.is_empty() {
            return Err(left_out.swap_remove(0));
        }
        left_out
            .iter()
            .for_each(|rejection| context.record_denial(referral.person, Action::Hold, rejection));
        Ok(offers)
    }

    /// Holds or, in an emergency, books the first candidate that has capacity and a legal basis.
    pub(super) fn reserve_first_available(
        &self,
        context: &mut ApplyContext<'_>,
        id: ReferralId,
        referral: &Referral,
        services: &[ServiceId],
        triage: Triage,
    ) -> Result<Offer, Rejection> {
        let terms = match self.mode {
            OfferMode::Notified => HoldOrBook::Book,
            _ => HoldOrBook::Hold { seconds: self.offer_timeout_seconds(context, triage) },
        };
        let mut choices: Vec<usize> = (0..self.candidates.len()).collect();
        let hold = |choices: &[usize]| {
            let candidates = choices.iter().map(|choice| self.candidates[*choice]).collect();
            build_hold_request(referral, candidates, terms, self.arrival_seconds)
        };
        let mut options = GrantOptions::default();
        if let Some(deadlines) = &self.deadlines
            && context.state.answer_working_days(referral).is_some()
        {
            options.deadlines = &deadlines.by_candidate;
        }

        let granted = match context.grant_for_offer(id, referral, &hold(&choices), &options) {
            Err(Rejection::Taken) if self.mode == OfferMode::Notified => {
                // All candidates are full, but an emergency patient must be admitted somewhere, so
                // retry over capacity with the given reason.
                let overcapacity = Some(self.overcapacity.clone().ok_or(Rejection::Taken)?);
                choices.retain(|choice| context.state.allows_overcapacity(services[*choice]));
                if choices.is_empty() {
                    return Err(Rejection::Taken);
                }
                context.grant_for_referral(
                    id,
                    referral,
                    &Hold { overcapacity, ..hold(&choices) },
                )?
            }
            other => other?,
        };
        let choice = choices[usize::from(granted.choices[0])];
        let place = self.candidates[choice];
        let service = services[choice];
        let taken = granted.first;
        let deadline = context.state.find_commitment(taken)?.deadline;
        let (kind, answer) = match self.mode {
            OfferMode::Notified => (OfferKind::Notified(taken), OfferAnswer::Accepted),
            _ => (OfferKind::Held(taken), OfferAnswer::Open),
        };
        let arrival_seconds = self.arrival_seconds;
        let basis = context.crossing(taken).map(|crossing| crossing.basis);
        Ok(Offer { number: 0, service, place, kind, deadline, arrival_seconds, answer, basis })
    }

    /// Stores the offers and returns their numbers.
    fn store_offers(
        &self,
        context: &mut ApplyContext<'_>,
        id: ReferralId,
        made: Vec<Offer>,
    ) -> Vec<u32> {
        context.state.update_referral(id, |referral| {
            referral.round += 1;
            referral.decision = Some(self.decision.clone());
            if self.widened {
                referral.skipped_services.clear();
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
            // Evict finished offers, oldest first. A finished offer always exists here, because the
            // open offers alone never reach the limit.
            while referral.offers.len() > OFFERS_MAX {
                let finished = referral.offers.iter().position(|offer| !offer.answer.is_open());
                referral.offers.remove(finished.unwrap_or(0));
            }
            numbers
        })
    }
}

impl ApplyContext<'_> {
    /// Emits the `Offered` event of an offer. If the offer only notifies the facility of an
    /// emergency booking, it is also marked as accepted at once.
    pub(crate) fn emit_offer(&mut self, id: ReferralId, number: u32) {
        let record = self.state.referrals.records.get(id.0);
        let Some(offer) = record.and_then(|record| record.offer(number)).copied() else { return };
        let Offer { service, place, kind, deadline, basis, .. } = offer;
        let facility = self.facility_of_service(service);
        let offered =
            ReferralEvent::Offered { offer: number, service, place, kind, deadline, basis };
        self.emit_referral_event(id, facility, offered);
        if let OfferKind::Notified(booking) = kind {
            self.on_offer_accepted(id, number, booking);
        }
    }

    /// Accepts offers on behalf of services with automatic acceptance. An invitation that cannot be
    /// accepted now is ended.
    fn auto_accept(&mut self, id: ReferralId, numbers: &[u32]) {
        for number in numbers {
            let Ok(referral) = self.state.referrals.find_open(id) else { return };
            let Some(offer) =
                referral.offer(*number).filter(|candidate| candidate.answer.is_open())
            else {
                continue;
            };
            let service = offer.service;
            let kind = offer.kind;
            let service = self.state.services.get(u64::from(service.0));
            let is_automatic = service.is_some_and(|s| s.intake.accepts == Acceptance::Automatic);
            if !is_automatic || self.accept_offer(id, *number, None).is_ok() {
                continue;
            }
            if kind == OfferKind::Invited {
                self.void_offer(id, *number);
            }
        }
    }
}
