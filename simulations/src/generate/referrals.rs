//! Generates referral operations: random ones that are usually valid, and the natural next step of
//! a referral, often near one of its deadlines.

use super::Entry;
use super::catalogue::facility_profile;
use super::draft::CommandDraft;
use ledger::limits::{
    ARRIVAL_SECONDS_MAX, BEDS_PER_SERVICE_MAX, DECISION_CANDIDATES_MAX, HOLD_SECONDS_MAX,
    OFFER_CANDIDATES_MAX,
};
use ledger::model::{
    Acceptance, AgeClass, AgeGroup, Author, BedArea, BedCount, Decision, DeclineReason, FacilityId,
    Feature, Intake, Level, Moment, Need, NeedKind, OfferAnswer, Pathway, PatientTraits, Place,
    Position, RankedCandidate, Referral, ReferralId, ReturnReason, Revision, Role, ServiceId,
    ServiceKind, Sex, SlotId, Stage, Suggestion, Text, Triage,
};
use ledger::operations::{
    AcknowledgeReferral, AdvanceReferral, AnswerDeadlines, AnswerOffer, Arrive, CloseReferral,
    CountBeds, Discharge, EarlyCloseReason, Fulfil, Heartbeat, InitialOffering, MakeOffers,
    OfferMode, OfferReply, Offering, Progress, RedirectReferral, ReopenReferral, RequestReferral,
    Return, ReturnReferral, SetIntake, SetPathway, SetPreparation, TriageReferral,
};
use ledger::{Command, Operation};
use std::sync::Arc;

impl CommandDraft<'_> {
    pub fn set_intake(&mut self) -> Operation {
        if self.model.level.supports(Feature::Preparation) && self.rng.once_in(5) {
            let service = self.pick_service(|service| !service.profile.kind.is_bed());
            let text = Text::new("Ayuno de 8 horas").ok().filter(|_| self.rng.once_in(2));
            return Operation::SetPreparation(SetPreparation { service, text });
        }
        if self.model.level.supports(Feature::DoctorsOrders)
            && self.rng.one_of([true, false, false])
        {
            let service = self.pick_service(|service| !service.profile.kind.is_bed());
            let order_required = self.rng.one_of([Some(true), Some(true), Some(false), None]);
            let intake = Intake { order_required, ..Intake::default() };
            return Operation::SetIntake(SetIntake {
                service,
                intake,
                expected: self.expected_revision(),
            });
        }
        let beds = BEDS_PER_SERVICE_MAX as u16;
        let service = self.pick_service(|service| service.profile.kind.is_bed());
        let intake = Intake {
            sex: self.rng.one_of([Sex::Any, Sex::Any, Sex::Any, Sex::Female]),
            reserved: self.rng.one_of([0, 0, 0, 1, 2, beds, beds + 1]),
            accepts: self.rng.one_of([Acceptance::Manual, Acceptance::Manual, AUTO_ACCEPT]),
            ..Intake::default()
        };
        Operation::SetIntake(SetIntake { service, intake, expected: self.expected_revision() })
    }

    /// Picks a referral: usually one that matches `filter`, occasionally another referral, one that
    /// the ledger has evicted, or an ID that does not exist.
    pub fn pick_referral(&mut self, filter: impl Fn(&Referral) -> bool) -> ReferralId {
        let next = self.model.next_referral;
        let existing = self.model.referrals.iter();
        let from: Vec<_> = match self.rng.below(30) {
            0 => return ReferralId(next),
            1 | 2 => existing.filter(|(_, r)| !r.stage.is_open()).map(|(id, _)| *id).collect(),
            3 => Vec::new(),
            4 | 5 => existing.map(|(id, _)| *id).collect(),
            _ => existing.filter(|(_, r)| filter(r)).map(|(id, _)| *id).collect(),
        };
        let any = self.rng.below(u32::try_from(next).unwrap_or(u32::MAX));
        self.rng.pick(&from).unwrap_or_else(|| ReferralId(any.into()))
    }

    pub fn triage_level(&mut self) -> Triage {
        let levels = [Triage::Red, Triage::Orange, Triage::Yellow, Triage::Green, Triage::Blue];
        self.rng.one_of(levels)
    }

    fn triage_suggestion(&mut self) -> Option<Suggestion> {
        let triage = self.triage_level();
        self.rng.once_in(3).then_some(Suggestion { triage, rules: 3, reasons: 5 })
    }

    pub fn need(&mut self) -> Need {
        let kinds: Vec<_> =
            self.model.services.values().map(|service| service.profile.kind).collect();
        let kind = self.rng.pick(&kinds);
        let later = self.rng.one_of([0, 60, 600, 7_200, 86_400]);
        let latest = self.now.plus_seconds(later);
        let earliest = if self.rng.once_in(30) { latest } else { Moment::ZERO };
        let slot = |specialty, remote| NeedKind::Slot { specialty, remote, earliest, latest };
        let kind = match kind {
            Some(ServiceKind::Outpatient(specialty)) => slot(specialty, false),
            Some(ServiceKind::Teleconsultation(specialty)) => slot(specialty, true),
            Some(ServiceKind::Bed(bed)) => {
                let area = bed.area;
                let age = AgeGroup::Any;
                NeedKind::Bed { area, age, isolation: false, ventilator: false }
            }
            None => slot(ledger::model::Specialty(1), false),
        };
        let near: Position = facility_profile("IMB").position;
        let near = (!self.rng.once_in(30)).then_some(near);
        let capabilities = self.required_capabilities();
        let pathway = self.pathway();
        let need = Need {
            kind,
            near,
            level: Level::NotApplicable,
            sex: Sex::Female,
            capabilities,
            pathway,
            onset: pathway.and_then(|_| self.onset()),
            traits: None,
        };

        let is_bed = matches!(kind, NeedKind::Bed { .. });
        if !is_bed || !self.model.level.supports(Feature::WardTable) || !self.rng.once_in(4) {
            return need;
        }
        let age = self.rng.one_of([None, Some(AgeClass::Newborn), Some(AgeClass::Adolescent)]);
        let is_pregnant = self.rng.once_in(2);
        need.with_traits(PatientTraits { age, is_pregnant, ..PatientTraits::default() })
    }

    pub fn request_referral(&mut self) -> Operation {
        let triage = (!self.rng.once_in(3)).then(|| self.triage_level());
        let urgent = triage.is_some_and(|triage| triage <= Triage::Orange);
        let is_deliberate = self.model.level.0 >= 11 && self.rng.once_in(4);
        let mut request = RequestReferral {
            origin: (!self.rng.once_in(3)).then(|| self.pick_facility()),
            person: (!self.rng.once_in(8)).then(|| self.random_person()),
            need: self.need(),
            triage,
            suggested: self.triage_suggestion(),
            known_at: self.rng.once_in(4).then(|| self.pick_facility()),
            initial_offering: InitialOffering(
                self.rng.once_in(2).then(|| self.offering(urgent, &[])),
            ),
            summary: self.initial_summary(),
            allow_conflict: is_deliberate.then_some(true),
        };

        // Random patients and senders would rarely meet again with another need.
        if self.model.level.supports(Feature::OneBed) && self.rng.once_in(3) {
            let earlier = self.pick_referral(Referral::awaits_bed);
            if let Some(earlier) = self.model.referrals.get(&earlier) {
                request.person = earlier.person;
                request.origin = earlier.origin;
            }
            if let NeedKind::Bed { area, .. } = &mut request.need.kind {
                *area = self.rng.one_of([BedArea::Emergency, BedArea::Intensive, BedArea::Burns]);
            }
        }
        Operation::RequestReferral(request)
    }

    fn set_pathway(&mut self) -> Operation {
        let referral = self.pick_referral(Referral::awaits_bed);
        let ago = self.rng.one_of([60, 3_000, 20_000]);
        let onset = Moment::from_seconds(self.now.seconds().saturating_sub(ago));
        let pathway =
            self.rng.once_in(2).then(|| self.rng.one_of([Pathway::HeartAttack, Pathway::Stroke]));
        let onset = (!self.rng.once_in(4)).then_some(onset);
        Operation::SetPathway(SetPathway { referral, pathway, onset, decline: None })
    }

    pub fn triage_referral(&mut self) -> Operation {
        if self.model.level.0 >= 11 && self.rng.once_in(2) {
            return self.set_pathway();
        }

        let early = |r: &Referral| matches!(r.stage, Stage::Requested | Stage::Searching);
        let referral = self.pick_referral(early);
        let triage = (!self.rng.once_in(4)).then(|| self.triage_level());
        Operation::TriageReferral(self.generate_triage(referral, triage))
    }

    /// Generates a triage operation. One in three comes with an initial offering: candidate places
    /// to offer at once, generated as for an emergency.
    fn generate_triage(&mut self, referral: ReferralId, triage: Option<Triage>) -> TriageReferral {
        let suggested = self.triage_suggestion();
        let advised = self.rng.once_in(3);
        let initial_offering = InitialOffering(advised.then(|| self.offering(true, &[])));
        TriageReferral { referral, triage, suggested, initial_offering, etag: None }
    }

    pub fn make_offers(&mut self) -> Operation {
        let referral = self.pick_referral(|referral| referral.stage == Stage::Searching);
        self.make_offers_for(referral)
    }

    fn make_offers_for(&mut self, id: ReferralId) -> Operation {
        let existing = self.model.referrals.get(&id);
        let round = existing.map_or(0, |referral| referral.round);
        let round = if self.rng.once_in(12) { round.wrapping_sub(1) } else { round };
        let declined = existing.map_or_else(Vec::new, |referral| referral.skipped_services.clone());
        let urgent = existing.and_then(|r| r.triage).is_some_and(|triage| triage <= Triage::Orange);
        let is_routine = existing.is_some_and(Referral::is_routine);
        let mut offering = self.offering(urgent, &declined);
        if is_routine && self.model.level.supports(Feature::RoutineReferrals) {
            if let Some(reopening) = self.maybe_reopen(id) {
                return reopening;
            }

            let mut by_candidate = Vec::new();
            for place in &mut offering.candidates {
                *place = Place::Slot(self.pick_slot());
                by_candidate.push(self.now.plus_seconds(self.rng.one_of([0, 90, 1_000, 400_000])));
            }
            offering.deadlines = Some(Arc::new(AnswerDeadlines { by_candidate }));
        }
        Operation::MakeOffers(MakeOffers { referral: id, round, offering })
    }

    /// Generates an offering: the candidate places that a search found, and how to offer them. It
    /// sometimes includes one of the wards in `declined`, which have already declined the referral.
    pub fn offering(&mut self, urgent: bool, declined: &[ServiceId]) -> Offering {
        let mode = [OfferMode::Held, OfferMode::Held, OfferMode::Invited, OfferMode::Invited];
        let notify = self.rng.once_in(if urgent { 2 } else { 20 });
        let mode = if notify { OfferMode::Notified } else { self.rng.one_of(mode) };
        let count = match self.rng.below(40) {
            0 => OFFER_CANDIDATES_MAX as u32 + 1,
            1 => 4,
            2 | 3 => 0,
            _ => self.rng.between(1, 3),
        };
        let mut candidates: Vec<_> = (0..count).map(|_| self.pick_place()).collect();
        if let (Some(declined), true) = (self.rng.pick(declined), self.rng.once_in(6)) {
            candidates.insert(0, Place::Bed(declined));
        }
        let seconds = self.rng.one_of([0, 0, 0, 1, 10, 60, HOLD_SECONDS_MAX]);
        let beyond = u32::from(self.rng.once_in(30)) * (HOLD_SECONDS_MAX + 1);
        let waits = self.rng.one_of([0, 0, 60, 3_600]);
        let too_long = u32::from(self.rng.once_in(30)) * (ARRIVAL_SECONDS_MAX + 1);
        let rows =
            if self.rng.once_in(30) { DECISION_CANDIDATES_MAX + 1 } else { candidates.len() };
        let offering = Offering {
            mode,
            candidates,
            seconds: seconds + beyond,
            arrival_seconds: waits + too_long,
            widened: self.rng.once_in(6),
            overcapacity: self.rng.once_in(3).then(|| self.reason()),
            decision: Arc::new(routing_decision(rows.min(DECISION_CANDIDATES_MAX + 1))),
            rerank_within: None,
            deadlines: None,
        };
        let offering = self.maybe_add_treatment(offering);
        self.maybe_rerank(offering)
    }

    pub fn answer_offer(&mut self) -> Operation {
        let referral = self.pick_referral(|referral| referral.stage == Stage::Offered);
        self.generate_answer(referral)
    }

    /// Sometimes takes back a refusal of a slot.
    fn maybe_reopen(&mut self, id: ReferralId) -> Option<Operation> {
        let mut offers = self.model.referrals.get(&id)?.offers.iter();
        let offer = offers.rfind(|it| matches!(it.answer, OfferAnswer::Refused(_)))?.number;
        let other = self.maybe_other_slot(id, offer)?;
        let answer = OfferReply::Reopen { place: self.rng.once_in(3).then_some(other) };
        Some(Operation::AnswerOffer(AnswerOffer { referral: id, offer, answer }))
    }

    /// Sometimes picks a slot instead of an offered one, usually its neighbour.
    fn maybe_other_slot(&mut self, id: ReferralId, offer: u32) -> Option<Place> {
        let Place::Slot(slot) = self.model.referrals.get(&id)?.offer(offer)?.place else {
            return None;
        };
        if !self.model.level.supports(Feature::RoutineReferrals) {
            return None;
        }

        match self.rng.below(6) {
            0 => Some(self.pick_place()),
            1..=3 => Some(Place::Slot(SlotId { index: slot.index ^ 1, ..slot })),
            _ => None,
        }
    }

    fn generate_answer(&mut self, id: ReferralId) -> Operation {
        if let Some(reopening) = self.maybe_reopen(id) {
            return reopening;
        }

        let existing = self.model.referrals.get(&id);
        let last = existing.map_or(0, |referral| referral.last_offer);
        let open: Vec<u32> = existing
            .map(|existing| existing.offers.iter().filter(|offer| offer.answer.is_open()))
            .into_iter()
            .flatten()
            .map(|offer| offer.number)
            .collect();
        let any = self.rng.below(last.saturating_add(2));
        let offer = match self.rng.pick(&open) {
            Some(offer) if !self.rng.once_in(8) => offer,
            _ => any,
        };
        let reasons =
            [DeclineReason::NoBed, DeclineReason::NoStaff, DeclineReason::NeedsHigherLevel];
        let answer = match self.rng.below(5) {
            0 | 1 => OfferReply::Decline(self.rng.one_of(reasons)),
            2 => OfferReply::Overcapacity(self.reason()),
            _ => self
                .maybe_other_slot(id, offer)
                .map_or(OfferReply::Accept, |place| OfferReply::AcceptAt { place }),
        };
        Operation::AnswerOffer(AnswerOffer { referral: id, offer, answer })
    }

    pub fn advance_referral(&mut self) -> Operation {
        let in_progress = |r: &Referral| r.stage >= Stage::Accepted && r.stage <= Stage::Arrived;
        let referral = self.pick_referral(in_progress);
        self.advance_operation(referral)
    }

    fn advance_operation(&mut self, referral: ReferralId) -> Operation {
        let stage = self.model.referrals.get(&referral).map(|existing| existing.stage);
        let ahead = [0, 1, 60, 3_600, ARRIVAL_SECONDS_MAX, ARRIVAL_SECONDS_MAX + 1];
        let expected = self.now.plus_seconds(self.rng.one_of(ahead).into());
        let before = Moment::from_micros(self.now.micros() - 1);
        let expected = if self.rng.once_in(12) { before } else { expected };
        let progress = match self.rng.below(6) {
            _ if stage == Some(Stage::Arrived) && !self.rng.once_in(8) => Progress::Admitted,
            0 => Progress::Admitted,
            1 | 2 => Progress::TransportArranged { expected },
            _ => Progress::Departed { expected },
        };
        Operation::AdvanceReferral(AdvanceReferral { referral, progress })
    }

    pub fn acknowledge_referral(&mut self) -> Operation {
        let referral = self.pick_referral(|it: &Referral| it.acknowledgement.is_some());
        let record = self.model.referrals.get(&referral);
        let offered = record.and_then(|it| it.offers.last()).map(|offer| offer.service);
        let ward = match offered {
            Some(ward) if !self.rng.once_in(8) => ward,
            _ => self.pick_service(|_| true),
        };
        let urgency = self.rng.one_of([None, Some(Triage::Red), Some(Triage::Orange)]);
        let by_telephone = self.rng.once_in(2);
        Operation::AcknowledgeReferral(AcknowledgeReferral {
            referral,
            ward,
            urgency,
            by_telephone,
        })
    }

    pub fn redirect_referral(&mut self) -> Operation {
        let referral = self.pick_referral(Referral::awaits_bed);
        self.redirect_operation(referral)
    }

    fn redirect_operation(&mut self, referral: ReferralId) -> Operation {
        let need = self.model.referrals.get(&referral).map(|referral| referral.need);
        let ward =
            self.pick_service(|ward| need.is_some_and(|need| need.suits_kind(ward.profile.kind)));
        let offering = (!self.rng.once_in(20)).then(|| self.offering(true, &[]));
        let initial_offering = InitialOffering(offering);
        Operation::RedirectReferral(RedirectReferral {
            referral,
            ward,
            initial_offering,
            etag: None,
        })
    }

    /// Generates a complication for a patient who awaits a bed: the ward loses its beds or
    /// recovers, staff choose another ward, or the patient is referred again.
    fn complication(&mut self, id: ReferralId, referral: &Referral) -> (Role, Operation) {
        match (self.rng.below(3), referral.offers.last()) {
            (0, Some(offer)) => {
                let open = BedCount { open: 2, ..BedCount::default() };
                let beds = self.rng.one_of([
                    BedCount { free: 2, ..open },
                    BedCount { occupied: 2, ..open },
                    BedCount { out_of_order: 2, ..open },
                    BedCount { occupied: 2, closed: 2, ..BedCount::default() },
                ]);
                let count = CountBeds {
                    service: offer.service,
                    beds: Some(beds),
                    available: beds.free,
                    counted: None,
                };
                (Role::Facility, Operation::CountBeds(count))
            }
            (0 | 1, _) => (Role::Desk, self.redirect_operation(id)),
            _ => {
                let mut request = RequestReferral {
                    origin: referral.origin,
                    person: referral.person,
                    need: referral.need,
                    triage: Some(self.rng.one_of([Triage::Red, Triage::Orange, Triage::Yellow])),
                    suggested: None,
                    known_at: None,
                    initial_offering: InitialOffering(Some(self.offering(true, &[]))),
                    summary: None,
                    allow_conflict: None,
                };
                if self.rng.once_in(3) {
                    request.origin = Some(self.pick_facility());
                    request.need.near = referral
                        .need
                        .near
                        .map(|near| Position { latitude_e6: near.latitude_e6 + 1, ..near });
                }
                (self.rng.one_of([Role::Desk, Role::Facility]), Operation::RequestReferral(request))
            }
        }
    }

    pub fn close_referral(&mut self) -> Operation {
        let referral = self.pick_referral(|referral| referral.stage.is_open());
        let exits = [
            EarlyCloseReason::Withdrawn,
            EarlyCloseReason::Died,
            EarlyCloseReason::Improved,
            EarlyCloseReason::TakenElsewhere,
        ];
        Operation::CloseReferral(CloseReferral { referral, exit: self.rng.one_of(exits) })
    }

    pub fn reopen_referral(&mut self) -> Operation {
        let referral = self.pick_referral(|referral| !referral.stage.is_open());
        Operation::ReopenReferral(ReopenReferral { referral })
    }

    pub fn return_referral(&mut self) -> Operation {
        let referral = self.pick_referral(|referral| referral.stage == Stage::ReturnOwed);
        self.counter_referral_for(referral)
    }

    fn counter_referral_for(&mut self, referral: ReferralId) -> Operation {
        let existing = self.model.referrals.get(&referral);
        let origin = existing.and_then(|existing| existing.origin);
        let reasons = [ReturnReason::NotNeeded, ReturnReason::Died, ReturnReason::Other];
        let method = match self.rng.below(12) {
            0 | 1 => Return::Waived(self.rng.one_of(reasons)),
            2 => Return::Visit { candidates: vec![self.pick_place(); OFFER_CANDIDATES_MAX + 1] },
            3 => Return::Visit { candidates: Vec::new() },
            4 => Return::Visit { candidates: vec![self.pick_place()] },
            _ => Return::Visit { candidates: self.places_at(origin) },
        };
        Operation::ReturnReferral(ReturnReferral { referral, method })
    }

    /// Picks one or two places at a facility, if it has any, and occasionally a blocked slot.
    fn places_at(&mut self, facility: Option<FacilityId>) -> Vec<Place> {
        let model = self.model;
        let here = |id: ServiceId| model.services.get(&id).map(|service| service.facility);
        let all: Vec<_> = (0..20).map(|_| self.pick_place()).collect();
        let filter = |place: &Place| model.service_of(*place).and_then(here) == facility;
        let blocked = |place: &Place| match place {
            Place::Slot(slot) => {
                model.agendas.get(&slot.agenda).is_some_and(|a| a.blocked.contains(&slot.index))
            }
            Place::Bed(_) => false,
        };
        let out_of_use = all.iter().copied().find(|place| filter(place) && blocked(place));
        if let Some(place) = out_of_use
            && self.rng.below(3) == 0
        {
            return vec![place];
        }
        let mut fitting: Vec<_> = all.iter().copied().filter(filter).take(2).collect();
        if fitting.is_empty() {
            fitting.push(all[0]);
        }
        fitting
    }
}

/// The setting of a service that accepts offers automatically.
const AUTO_ACCEPT: Acceptance = Acceptance::Automatic;

impl CommandDraft<'_> {
    /// Generates a log entry that takes an open referral to its next stage, or requests a new
    /// referral, with an author whose role permits that. The entry is timestamped now or near the
    /// referral's deadline.
    pub fn referral_step(&mut self) -> Entry {
        let open: Vec<_> = self
            .model
            .referrals
            .iter()
            .filter(|(_, r)| r.stage.is_open())
            .map(|(id, _)| *id)
            .collect();
        let newest = &open[open.len().saturating_sub(6)..];
        let picked = self.rng.pick(newest).filter(|_| !self.rng.once_in(5));
        let Some(id) = picked else {
            let operation = self.request_referral();
            let offering = match &operation {
                Operation::RequestReferral(request) => request.initial_offering.0.as_ref(),
                _ => None,
            };
            let heartbeats =
                offering.map_or_else(Vec::new, |offering| self.heartbeats_for(offering));
            return self.entry_as(Role::Desk, heartbeats.into_iter().chain([operation]).collect());
        };
        let referral = self.model.referrals[&id].clone();
        let far = self.now.plus_seconds(if self.rng.once_in(30) { 100_000 } else { 600 });
        if self.rng.once_in(5) && referral.deadline < far {
            let at = referral.deadline.micros();
            let at = self.rng.one_of([at - 1, at, at, at + 1]);
            self.now = Moment::from_micros(at).max(self.now);
        }
        let (role, operation) = self.next_step(id, &referral);
        let Operation::MakeOffers(offers) = &operation else {
            return self.entry_as(role, vec![operation]);
        };
        let heartbeats = self.heartbeats_for(&offers.offering).into_iter();
        self.entry_as(role, heartbeats.chain([operation]).collect())
    }

    /// Returns a heartbeat from each facility that has a candidate place in `offering`, so that the
    /// ledger does not consider its bed reports too old.
    fn heartbeats_for(&self, offering: &Offering) -> Vec<Operation> {
        let places = offering.candidates.iter();
        let services = places.filter_map(|place| self.model.service_of(*place));
        let facilities = services.filter_map(|id| Some(self.model.services.get(&id)?.facility));
        let incarnation = self.model.incarnation;
        let heartbeats =
            facilities.map(|facility| Operation::Heartbeat(Heartbeat { facility, incarnation }));
        heartbeats.collect()
    }

    fn next_step(&mut self, id: ReferralId, referral: &Referral) -> (Role, Operation) {
        if self.model.level.supports(Feature::DestinationAlerts)
            && referral.awaits_bed()
            && self.rng.once_in(3)
        {
            return self.complication(id, referral);
        }
        let commitment = referral.commitment.unwrap_or(ledger::model::CommitmentId(0));
        let place = self.model.commitments.get(&commitment).map(|booking| booking.place);
        let done = match place {
            Some(Place::Slot(_)) => Operation::Fulfil(Fulfil { commitment }),
            _ => Operation::Discharge(Discharge::now(commitment)),
        };
        match (referral.stage, self.rng.below(3)) {
            _ if self.rng.once_in(40) => (Role::Operator, self.close_referral()),
            // Some patients are triaged again while an offer is open.
            (Stage::Requested, _) | (Stage::Offered, 0) => {
                let level = self.triage_level();
                (Role::Desk, Operation::TriageReferral(self.generate_triage(id, Some(level))))
            }
            (Stage::Searching, _) => (Role::Operator, self.make_offers_for(id)),
            (Stage::Offered, _) => (Role::Facility, self.generate_answer(id)),
            (Stage::Accepted | Stage::TransportArranged, 0 | 1) => {
                (Role::Operator, self.advance_operation(id))
            }
            (Stage::Arrived, 0 | 1) => (Role::Facility, self.advance_operation(id)),
            (Stage::Arrived | Stage::Admitted, _) => (Role::Facility, done),
            (Stage::ReturnOwed, _) => (Role::Desk, self.counter_referral_for(id)),
            (Stage::Returned, 0) => (Role::Facility, done),
            _ => (Role::Facility, Operation::Arrive(Arrive::now(commitment))),
        }
    }

    fn entry_as(&self, role: Role, operations: Vec<Operation>) -> Entry {
        let author = Some(Author { principal: 1, role });
        let commands = operations
            .into_iter()
            .map(|operation| Command { author, ..Command::without_request_id(operation) })
            .collect();
        Entry { moment: self.now, commands }
    }
}

/// Builds a routing decision that records `rows` ranked candidates.
pub(super) fn routing_decision(rows: usize) -> Decision {
    let row = RankedCandidate {
        service: ServiceId(0),
        metres: 1_000,
        travel_seconds: 600,
        travel_measured: None,
        offline_seconds: None,
        wait_seconds: 0,
        load_permille: 500,
        report_age_seconds: 60,
        unreliability: 0,
        divergence: 0,
        crossing: false,
        patient_known: false,
        cost: 600,
    };
    Decision {
        revision: Revision(1),
        moment: Moment::ZERO,
        policy: None,
        emergency: false,
        rows: vec![row; rows],
        excluded: Vec::new(),
        radius_seconds: None,
        treatment: None,
        excluded_wards: None,
    }
}
