//! Tests the planner's offers and how the ledger applies them.

use crate::ranking::tests::world::{WARD, World, bed, need};
use crate::{
    Exclusion, ServiceIndex, is_sorted_by_cost, plan, plan_initial_offers, plan_nearer_bed,
    recompute_costs,
};
use ledger::model::{
    AgeGroup, AgendaId, Author, Channel, ConsentRequestId, DeclineReason, FacilityId, Need,
    NeedKind, PersonId, Place, ReferralId, ReferralTimes, Role, Routing, ServiceKind, SlotId,
    Specialty, Stage, Triage,
};
use ledger::operations::{
    AnswerConsentRequest, AnswerOffer, ConfirmCapacity, ConsentAnswer, InitialOffering, MakeOffers,
    OfferMode, OfferReply, Offering, RequestReferral, TriageReferral,
};
use ledger::{Command, Operation, Outcome};
use std::sync::Arc;

/// Returns an operation that sets a referral's triage level.
fn set_triage(referral: ReferralId, triage: Triage) -> TriageReferral {
    let triage = Some(triage);
    let initial_offering = InitialOffering::default();
    TriageReferral { referral, triage, suggested: None, initial_offering, etag: None }
}

impl World {
    pub(crate) fn refer(&mut self, triage: Triage) -> ReferralId {
        self.refer_known_at(triage, None)
    }

    fn refer_known_at(&mut self, triage: Triage, known_at: Option<FacilityId>) -> ReferralId {
        self.refer_person(triage, known_at, None)
    }

    fn refer_person(
        &mut self,
        triage: Triage,
        known_at: Option<FacilityId>,
        person: Option<PersonId>,
    ) -> ReferralId {
        self.refer_for(need(bed(AgeGroup::Any, false, false)), triage, known_at, person)
    }

    fn refer_for(
        &mut self,
        need: Need,
        triage: Triage,
        known_at: Option<FacilityId>,
        person: Option<PersonId>,
    ) -> ReferralId {
        let number = self.ledger.referral_count();
        self.apply_as(
            Role::Desk,
            Operation::RequestReferral(RequestReferral {
                origin: None,
                person,
                need,
                triage: Some(triage),
                suggested: None,
                known_at,
                initial_offering: InitialOffering::default(),
                summary: None,
                allow_conflict: None,
            }),
        );
        ReferralId(number)
    }

    pub(crate) fn apply_as(&mut self, role: Role, act: Operation) -> Outcome {
        let author = Some(Author { principal: 1, role });
        let command = Command { author, ..Command::without_request_id(act) };
        let mut outcome = self.ledger.apply(self.now, &[command], &mut Vec::new());
        outcome.remove(0).outcome
    }

    pub(crate) fn plan(&self, id: ReferralId) -> Option<Offering> {
        let planned = plan(&ServiceIndex::build(&self.ledger), &self.ledger, id, self.now);
        planned.map(|offers| offers.offering)
    }

    /// Plans the offers, applies them to the ledger and returns them.
    pub(crate) fn plan_and_apply(&mut self, id: ReferralId) -> Offering {
        let offering = self.plan(id).expect("the planner proposes offers");
        let round = self.ledger.referral(id).expect("the referral exists").round;
        let offers = MakeOffers { referral: id, round, offering: offering.clone() };
        let command = Command::without_request_id(Operation::MakeOffers(offers));
        let applied = self.ledger.apply(self.now, &[command], &mut Vec::new());
        assert!(matches!(applied[0].outcome, Outcome::Done(_)), "{:?}", applied[0]);
        offering
    }

    pub(crate) fn stage(&self, id: ReferralId) -> Stage {
        self.ledger.referral(id).expect("the referral exists").stage
    }
}

#[test]
fn offer_mode_depends_on_triage_level() {
    #[track_caller]
    fn assert_plan_with_and_without_policy(
        triage: Triage,
        mode: OfferMode,
        places: usize,
        stage: Stage,
    ) {
        assert_offer_plan(true, triage, mode, places, stage);
        // Without a policy, the default timeouts and counts apply.
        assert_offer_plan(false, triage, mode, places, stage);
    }
    #[track_caller]
    fn assert_offer_plan(
        policy: bool,
        triage: Triage,
        mode: OfferMode,
        places: usize,
        stage: Stage,
    ) {
        let mut world = World::new();
        if policy {
            world.policy(Routing::standard());
        }
        for kilometres in 1..=5 {
            world.add_ward(kilometres, 2);
        }
        let id = world.refer(triage);
        let planned = world.plan_and_apply(id);
        assert_eq!((planned.mode, planned.candidates.len()), (mode, places));
        assert_eq!(world.stage(id), stage);
        assert_eq!(world.plan(id), None, "nothing has changed");
        assert_eq!(world.ledger.find_violation(), None);
    }
    assert_plan_with_and_without_policy(Triage::Red, OfferMode::Notified, 5, Stage::Accepted);
    assert_plan_with_and_without_policy(Triage::Orange, OfferMode::Notified, 5, Stage::Accepted);
    assert_plan_with_and_without_policy(Triage::Yellow, OfferMode::Invited, 3, Stage::Offered);
    assert_plan_with_and_without_policy(Triage::Green, OfferMode::Held, 5, Stage::Offered);
    assert_plan_with_and_without_policy(Triage::Blue, OfferMode::Held, 5, Stage::Offered);
}

/// While a ward has not yet answered the invitation to take one patient, its last bed is not
/// offered to patients of lower priority.
#[test]
fn bed_with_higher_priority_invitation_is_not_offered() {
    let mut world = World::new();
    world.add_ward(1, 1);
    let before = world.refer(Triage::Yellow);
    let after = world.refer(Triage::Green);
    world.plan_and_apply(before);
    let empty_result = world.plan(after).expect("an empty result is recorded");
    assert!(empty_result.candidates.is_empty());
    assert_eq!(empty_result.decision.excluded[0].reason, Exclusion::Full as u16);
    let farther = world.add_ward(2, 1);
    assert_eq!(world.plan_and_apply(after).candidates, [Place::Bed(farther)]);
}

#[test]
fn initial_offers_match_the_plan_made_after_commit() {
    #[track_caller]
    fn assert_initial_offers_match_worker(triage: Option<Triage>) {
        let mut world = World::new();
        for kilometres in 1..=5 {
            world.add_ward(kilometres, 2);
        }
        let author = Author { principal: 1, role: Role::Desk };
        let request = RequestReferral {
            origin: None,
            person: None,
            need: need(bed(AgeGroup::Any, false, false)),
            triage,
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        };
        let advice = plan_initial_offers(
            &ServiceIndex::build(&world.ledger),
            &world.ledger,
            &request,
            author,
            world.now,
        );
        world.apply_as(Role::Desk, Operation::RequestReferral(request));
        let mut planned = world.plan(ReferralId(0));
        if let (Some(advised), Some(planned)) = (&advice.0, &mut planned) {
            // The two decisions differ only in the revision of the view that they were made on, so
            // ignore that field.
            Arc::make_mut(&mut planned.decision).revision = advised.decision.revision;
        }
        assert_eq!(advice.0, planned);
        assert_eq!(advice.0.is_some(), triage.is_some());
    }
    assert_initial_offers_match_worker(None);
    assert_initial_offers_match_worker(Some(Triage::Red));
    assert_initial_offers_match_worker(Some(Triage::Yellow));
    assert_initial_offers_match_worker(Some(Triage::Green));
}

#[test]
fn declined_offer_moves_to_next_ward_then_retries_all() {
    let mut world = World::new();
    world.policy(Routing::standard());
    let near = world.add_ward(1, 1);
    let far = world.add_ward(2, 1);
    let id = world.refer(Triage::Green);
    for service in [near, far] {
        world.plan_and_apply(id);
        let open = world.ledger.referral(id).expect("open").open_offers().next().copied();
        let offer = open.expect("one offer is open");
        assert_eq!(offer.service, service);
        let answer = OfferReply::Decline(DeclineReason::NoStaff);
        let answer = AnswerOffer { referral: id, offer: offer.number, answer };
        assert!(matches!(
            world.apply_as(Role::Facility, Operation::AnswerOffer(answer)),
            Outcome::Done(_)
        ));
        assert_eq!(world.stage(id), Stage::Searching);
    }
    // Both wards have declined. The empty result is proposed once, with its reason, and not on
    // every tick.
    let empty_result = world.plan_and_apply(id);
    assert_eq!(empty_result.candidates, []);
    assert_eq!(empty_result.decision.excluded.len(), 1);
    assert_eq!(empty_result.decision.excluded[0].reason, Exclusion::Passed as u16);
    world.now = world.now.plus_seconds(60);
    assert_eq!(world.plan(id), None);
    // Once the time allowed for answering an offer has passed, the wards that declined can get
    // another offer.
    world.now = world.now.plus_seconds(1_800);
    let again = world.plan_and_apply(id);
    assert!(again.widened);
    assert_eq!(world.stage(id), Stage::Offered);
}

/// Once the patient denies consent for an institution, or does not answer, no consent is requested
/// for that institution's other facilities either. Facilities of the patient's own institution
/// remain eligible, at any distance.
#[test]
fn institution_is_skipped_after_consent_is_not_given() {
    #[track_caller]
    fn assert_institution_skipped(answer: Option<ConsentAnswer>) {
        let mut world = World::new();
        world.policy(Routing::standard());
        let others = [1, 2].map(|kilometres| world.add_ward_for("SSA", kilometres, 5));
        let own = world.add_ward(300, 5);
        let person = Some(world.person());
        let id = world.refer_person(Triage::Green, None, person);
        world.plan_and_apply(id);
        let request = world.ledger.referral(id).expect("open").open_offers().next().copied();
        assert_eq!(request.map(|offer| offer.service), Some(others[0]));
        let request = ConsentRequestId(0);
        match answer {
            Some(answer) => {
                let channel = Channel::App;
                let witness = None;
                let no = AnswerConsentRequest { request, answer, channel, witness, evidence: None };
                world.apply_as(Role::Citizen, Operation::AnswerConsentRequest(no));
            }
            None => {
                world.now = world.now.plus_seconds(1_800);
                world.apply_as(Role::Operator, Operation::Tick);
                for service in [others[0], others[1], own] {
                    world.report(service, 5);
                }
            }
        }
        assert_eq!(world.stage(id), Stage::Searching);
        assert_eq!(world.plan_and_apply(id).candidates, [Place::Bed(own)]);
    }
    assert_institution_skipped(Some(ConsentAnswer::No));
    assert_institution_skipped(None);
}

#[test]
fn declining_ward_is_offered_again_after_a_delay() {
    #[track_caller]
    fn check(triage: Triage) {
        let mut world = World::new();
        world.policy(Routing::standard());
        let service = world.add_ward(1, 1);
        let id = world.refer(triage);
        world.plan_and_apply(id);
        let answer = OfferReply::Decline(DeclineReason::NoStaff);
        let answer = AnswerOffer { referral: id, offer: 1, answer };
        assert!(matches!(
            world.apply_as(Role::Facility, Operation::AnswerOffer(answer)),
            Outcome::Done(_)
        ));
        // Simulate the background worker: plan once a minute, until just after the time allowed for
        // answering an offer.
        let usual = ReferralTimes::standard().answer.seconds_for(triage);
        for minute in 0..=usual / 60 {
            if world.plan(id).is_some() {
                world.plan_and_apply(id);
            }
            if world.stage(id) == Stage::Offered {
                assert!(minute > 0, "the offer was repeated immediately");
                return;
            }
            world.now = world.now.plus_seconds(60);
            world.report(service, 1);
        }
        panic!("{triage:?}: the only ward never got a second offer");
    }
    check(Triage::Yellow);
    check(Triage::Green);
    check(Triage::Blue);
}

#[test]
fn duplicate_offers_from_a_worker_are_rejected() {
    let mut world = World::new();
    world.add_ward(1, 2);
    let id = world.refer(Triage::Green);
    let offering = world.plan_and_apply(id);
    let again = Command::without_request_id(Operation::MakeOffers(MakeOffers {
        referral: id,
        round: 0,
        offering,
    }));
    let applied = world.ledger.apply(world.now, &[again], &mut Vec::new());
    assert!(matches!(applied[0].outcome, Outcome::Rejected(_)));
    assert_eq!(world.ledger.referral(id).expect("open").offers.len(), 1);
}

#[test]
fn arrival_deadline_covers_travel_time_to_distant_bed() {
    #[track_caller]
    fn assert_arrival_seconds(kilometres: i32, expected: impl FnOnce(u32) -> u32) {
        let mut world = World::new();
        world.add_ward(kilometres, 2);
        let id = world.refer(Triage::Red);
        let planned = world.plan_and_apply(id);
        let travel_seconds = planned.decision.rows[0].travel_seconds;
        assert_eq!(planned.arrival_seconds, expected(travel_seconds), "{travel_seconds} s");
    }
    assert_arrival_seconds(10, |_| 0);
    assert_arrival_seconds(900, |travel_seconds| travel_seconds + 7_200);
}

#[test]
fn known_facility_is_preferred_except_in_an_emergency() {
    #[track_caller]
    fn assert_first_ranked_ward(triage: Triage, first: usize) {
        let mut world = World::new();
        world.policy(Routing::standard());
        // One more kilometre costs less than the five-minute penalty for a facility that does not
        // know the patient.
        let wards = [world.add_ward(1, 1), world.add_ward(2, 1)];
        let known_at = world.ledger.service(wards[1]).expect("a ward").facility;
        let id = world.refer_known_at(triage, Some(known_at));
        let decision = world.plan_and_apply(id).decision;
        assert_eq!(decision.rows[0].service, wards[first], "{triage:?}");
        for row in &decision.rows {
            assert_eq!(
                row.patient_known,
                row.service == wards[1],
                "the decision records where the patient is known"
            );
        }
    }
    assert_first_ranked_ward(Triage::Green, 1);
    assert_first_ranked_ward(Triage::Red, 0);
}

#[test]
fn slot_that_overlaps_another_visit_of_the_patient_is_not_offered() {
    let slot = |agenda, index| Place::Slot(SlotId { agenda: AgendaId(agenda), index });

    for (slot_count, expected) in [(1, vec![]), (2, vec![slot(1, 1)])] {
        let mut world = World::new();
        for specialty in [Specialty(9), Specialty(8)] {
            let service = world.facility(1, ServiceKind::Outpatient(specialty), "IMB");
            world.agenda(service, slot_count);
        }
        let person = Some(world.person());
        world.book_for(slot(0, 0), person);

        let (earliest, latest) = (world.now, world.now.plus_seconds(86_400));
        let kind = NeedKind::Slot { specialty: Specialty(8), remote: false, earliest, latest };
        let id = world.refer_for(need(kind), Triage::Green, None, person);
        assert_eq!(world.plan_and_apply(id).candidates, expected);
    }
}

#[test]
fn referral_without_triage_gets_no_offers() {
    let mut world = World::new();
    world.add_ward(1, 2);
    let need = need(bed(AgeGroup::Any, false, false));
    world.apply_as(
        Role::Desk,
        Operation::RequestReferral(RequestReferral {
            origin: None,
            person: None,
            need,
            triage: None,
            suggested: None,
            known_at: None,
            initial_offering: InitialOffering::default(),
            summary: None,
            allow_conflict: None,
        }),
    );
    assert_eq!(world.plan(ReferralId(0)), None);
    world.apply_as(Role::Desk, Operation::TriageReferral(set_triage(ReferralId(0), Triage::Blue)));
    assert!(world.plan(ReferralId(0)).is_some());
}

#[test]
fn recompute_matches_costs_and_detects_tampering() {
    let mut world = World::new();
    world.policy(Routing::standard());
    let far = world.facility(30, ServiceKind::Bed(WARD), "SSA");
    world.apply_ok(Operation::ConfirmCapacity(ConfirmCapacity { service: far, beds: 20 }));
    world.report(far, 10);
    world.add_ward(1, 1);
    let id = world.refer(Triage::Green);
    let planned = world.plan_and_apply(id);
    // A new policy version does not affect decisions made under an older one.
    let other = Routing { load_seconds: 1, ..Routing::standard() };
    world.replace_policy(other);
    let decision = (*planned.decision).clone();
    let rows = recompute_costs(&world.ledger, &decision).expect("its policy is known");
    assert_eq!(rows.len(), 2);
    assert!(rows.iter().all(|row| row.matches) && is_sorted_by_cost(&decision));
    let mut forged = decision.clone();
    forged.rows[0].metres = 0;
    forged.rows[0].travel_seconds = 0;
    let rows = recompute_costs(&world.ledger, &forged).expect("its policy is known");
    assert_eq!(rows.iter().map(|row| row.matches).collect::<Vec<_>>(), [false, true]);
    let mut swapped = decision;
    swapped.rows.swap(0, 1);
    assert!(!is_sorted_by_cost(&swapped));
}

#[test]
fn waiting_referral_is_placed_when_a_bed_becomes_free() {
    let mut world = World::new();
    world.policy(Routing::standard());
    let service = world.add_ward(1, 0);
    let id = world.refer(Triage::Green);
    let empty_result = world.plan_and_apply(id);
    assert_eq!((empty_result.candidates.len(), empty_result.decision.rows.len()), (0, 0));
    assert_eq!(world.plan(id), None);
    world.now = world.now.plus_seconds(5);
    world.report(service, 1);
    assert_eq!(world.plan_and_apply(id).candidates.len(), 1);
    assert_eq!(world.ledger.queue_position(id), None, "it is no longer in the queue");
}

#[test]
fn emergency_is_moved_to_bed_nearer_than_the_held_one() {
    // The arguments are the distance of the held bed, the distances of the beds that are now free
    // (both in kilometres), the new triage level, and how many of the free beds should be offered
    // instead of the held one.
    #[track_caller]
    fn assert_nearer_beds_offered(held_km: i32, free: &[i32], triage: Triage, expected: usize) {
        let mut world = World::new();
        world.policy(Routing::standard());
        world.add_ward(held_km, 1);
        let id = world.refer(Triage::Green);
        world.plan_and_apply(id);
        let others: Vec<_> = free.iter().map(|at| Place::Bed(world.add_ward(*at, 1))).collect();
        let author = Author { principal: 1, role: Role::Desk };
        let request = set_triage(id, triage);
        let atlas = ServiceIndex::build(&world.ledger);
        let initial_offering = plan_nearer_bed(&atlas, &world.ledger, &request, author, world.now);
        let advised =
            initial_offering.0.as_ref().map_or(&[][..], |offering| &offering.candidates[..]);
        assert_eq!(advised, &others[..expected]);
        world.apply_as(
            Role::Desk,
            Operation::TriageReferral(TriageReferral { initial_offering, ..request }),
        );
        let referral = world.ledger.referral(id).expect("open");
        assert_eq!(referral.stage == Stage::Accepted, triage == Triage::Red);
        assert_eq!(world.ledger.find_violation(), None);
    }
    assert_nearer_beds_offered(40, &[5], Triage::Red, 1);
    // The bed 60 km away is farther than the held one, so it is not offered even as a fallback for
    // the bed 5 km away.
    assert_nearer_beds_offered(40, &[5, 60], Triage::Red, 1);
    assert_nearer_beds_offered(5, &[40], Triage::Red, 0);
    assert_nearer_beds_offered(40, &[5], Triage::Yellow, 0);
}

#[test]
fn second_emergency_referral_is_not_sent_farther() {
    #[track_caller]
    fn check(booked: i32, free: i32, expected: bool) {
        let mut world = World::new();
        world.policy(Routing::standard());
        let person = Some(world.person());
        world.add_ward(booked, 1);
        let first = world.refer_person(Triage::Green, None, person);
        world.plan_and_apply(first);
        let accept = AnswerOffer { referral: first, offer: 1, answer: OfferReply::Accept };
        world.apply_as(Role::Facility, Operation::AnswerOffer(accept));
        world.add_ward(free, 1);
        let again = world.refer_person(Triage::Red, None, person);
        assert_eq!(world.plan(again).is_some(), expected);
    }
    check(40, 5, true);
    check(5, 40, false);
}
