//! Emergency pathways through the router and the ledger.

use super::diversion::suspend;
use super::oracle::exhaustive_scan;
use super::world::{World, bed_query};
use crate::{
    Query, ServiceIndex, WardChoice, find_new_destination, find_overrides, find_own_ward,
    find_stabilising_ward, plan, plan_initial_offers, plan_preferred_ward, plan_redirect,
    plan_referral_treatment,
};
use ledger::Operation;
use ledger::model::SuspensionReason::{Equipment, Saturation};
use ledger::model::TreatmentTier::{Fallback, Primary, Stabilisation};
use ledger::model::{
    Author, BedAlert, Capability, CapabilityHours, CapabilitySet, DeclaredCapability,
    FacilityCapabilities, FacilityId, Moment, Pathway, PathwayRule, PathwayTable, QueueRule,
    ReferralId, Role, Routing, ServiceId, SuspensionTarget, TreatmentTier, Triage,
};
use ledger::operations::{
    InitialOffering, PutFacility, PutPolicy, RedirectReferral, RequestReferral, SetPathway,
};
use proptest::prelude::*;
use std::sync::Arc;

const CAPABILITIES: [Capability; 2] = [Capability::CATHETERISATION, Capability::THROMBOLYSIS];
const LABORATORY: SuspensionTarget = SuspensionTarget::Capability(CAPABILITIES[0]);
const FIRST: ReferralId = ReferralId(0);

/// Whether a hospital has each of [`CAPABILITIES`]; `None` if unknown.
type Declaration = [Option<bool>; 2];
const BOTH: Declaration = [Some(true); 2];
const THROMBOLYSIS: Declaration = [Some(false), Some(true)];
const NEITHER: Declaration = [Some(false); 2];

/// Returns hospitals at these distances in kilometres. Each starts one emergency per hour.
fn world_with(hospitals: &[(i32, Declaration)]) -> World {
    let mut world = World::new();
    let queues = Some(QueueRule::new(1));
    world.policy(Routing { queues, ..Routing::standard() });
    let (version, policy) = world.ledger.policy().unwrap();
    let mut policy = policy.clone();
    let [primary, fallback] = CAPABILITIES.map(|it| CapabilitySet::default().with(it).unwrap());
    let rule = PathwayRule {
        pathway: Pathway::HeartAttack,
        primary,
        limit_seconds: 7_200,
        fallback,
        is_approved: true,
        onset_limit_seconds: None,
        door_seconds: None,
    };
    policy.pathways = Some(Arc::new(PathwayTable { rules: vec![rule], ..PathwayTable::default() }));
    world.apply_ok(Operation::PutPolicy(PutPolicy { replaces: Some(version), policy }));
    for (kilometres, declaration) in hospitals {
        let ward = world.add_ward(*kilometres, 5);
        let facility = world.ledger.facility(world.ledger.service(ward).unwrap().facility).unwrap();
        let declared =
            CAPABILITIES.into_iter().zip(*declaration).filter_map(|(capability, has)| {
                Some(DeclaredCapability { capability, is_absent: !has?, hours: Vec::new() })
            });
        let all = FacilityCapabilities { declared: declared.collect(), offsets: Vec::new() };
        let mut profile = facility.profile.clone();
        profile.capabilities = Some(Arc::new(all));
        let put = PutFacility {
            clues: facility.clues,
            aliases: Vec::new(),
            profile,
            services: Vec::new(),
        };
        world.apply_ok(Operation::PutFacility(put));
    }
    world
}

fn heart_attack() -> Query {
    let mut query = bed_query();
    query.need.pathway = Some(Pathway::HeartAttack);
    query.requester.triage = Some(Triage::Red);
    query
}

fn request() -> RequestReferral {
    RequestReferral {
        origin: None,
        person: None,
        need: heart_attack().need,
        triage: Some(Triage::Red),
        suggested: None,
        known_at: None,
        initial_offering: InitialOffering::default(),
        summary: None,
        allow_conflict: None,
    }
}

fn with_offers(world: &World, request: RequestReferral) -> Operation {
    let index = ServiceIndex::build(&world.ledger);
    let author = Author { principal: 1, role: Role::Operator };
    let initial_offering = plan_initial_offers(&index, &world.ledger, &request, author, world.now);
    Operation::RequestReferral(RequestReferral { initial_offering, ..request })
}

const fn choose(ward: ServiceId, expected: TreatmentTier) -> WardChoice {
    WardChoice { ward, expected, accepts_overcapacity: false }
}

fn dispatch(world: &mut World, id: ReferralId) {
    let offers = plan(&ServiceIndex::build(&world.ledger), &world.ledger, id, world.now);
    world.apply_ok(Operation::MakeOffers(offers.expect("the referral is searching")));
}

fn booked(world: &World, id: ReferralId) -> (u32, TreatmentTier) {
    let referral = world.ledger.referral(id).unwrap();
    (world.ledger.destination(referral).unwrap().0, referral.treatment().unwrap().tier)
}

#[test]
fn referral_gets_the_best_treatment_that_is_in_time() {
    for (hospitals, expected) in [
        ([(1, THROMBOLYSIS), (30, BOTH)], (1, Primary)),
        ([(1, THROMBOLYSIS), (300, BOTH)], (0, Fallback)),
        ([(1, [None; 2]), (30, THROMBOLYSIS)], (1, Fallback)),
        ([(1, [None; 2]), (600, BOTH)], (0, Fallback)),
        ([(300, BOTH), (400, THROMBOLYSIS)], (0, Primary)),
        ([(1, NEITHER), (30, NEITHER)], (0, Stabilisation)),
    ] {
        let mut world = world_with(&hospitals);
        world.apply_ok(with_offers(&world, request()));
        assert_eq!(booked(&world, FIRST), expected, "{hospitals:?}");
    }
}

#[test]
fn late_catheterisation_follows_thrombolysis_at_the_first_chance() {
    // A plan is the first facility, whether the patient is there, and the onward ward.
    for (own, last, destination, steps) in [
        (THROMBOLYSIS, (300, BOTH), (2, Primary), Some((0, true, Some(2)))),
        (THROMBOLYSIS, (40, BOTH), (2, Primary), None),
        (THROMBOLYSIS, (1_200, BOTH), (1, Fallback), Some((0, true, Some(2)))),
        (THROMBOLYSIS, (300, NEITHER), (1, Fallback), Some((0, true, None))),
        (NEITHER, (300, BOTH), (1, Fallback), Some((1, false, Some(2)))),
        ([None; 2], (300, BOTH), (1, Fallback), Some((1, false, Some(2)))),
    ] {
        for origin in [None, Some(FacilityId(0))] {
            let mut world = world_with(&[(0, own), (30, THROMBOLYSIS), last]);
            world.now = world.now.plus_seconds(1);
            world.report_beds(ServiceId(0), 0, 0);
            world.apply_ok(with_offers(&world, RequestReferral { origin, ..request() }));
            assert_eq!(booked(&world, FIRST), destination, "{own:?} {last:?}");

            let index = ServiceIndex::build(&world.ledger);
            let referral = world.ledger.referral(FIRST).unwrap();
            let found =
                plan_referral_treatment(&index, &world.ledger, referral, world.now).map(|it| {
                    (it.first_facility.0, it.is_before_departure, it.onward.map(|(ward, _)| ward.0))
                });
            assert_eq!(found, steps, "{own:?} {last:?}");
        }
    }
}

#[test]
fn old_heart_attack_goes_straight_to_catheterisation() {
    for own in [THROMBOLYSIS, NEITHER] {
        let mut world = world_with(&[(0, own), (30, THROMBOLYSIS), (300, BOTH)]);
        world.apply_ok(with_offers(&world, request_with_onset(&world, 13 * 60)));
        assert_eq!(booked(&world, FIRST), (2, Primary));

        let index = ServiceIndex::build(&world.ledger);
        let referral = world.ledger.referral(FIRST).unwrap();
        assert_eq!(plan_referral_treatment(&index, &world.ledger, referral, world.now), None);
    }
}

#[test]
fn suspended_thrombolysis_is_not_given_before_departure() {
    let mut world = world_with(&[(0, THROMBOLYSIS), (30, THROMBOLYSIS), (300, BOTH)]);
    suspend(&mut world, ServiceId(0), SuspensionTarget::Capability(CAPABILITIES[1]), Equipment);
    world.apply_ok(with_offers(&world, request()));
    assert_eq!(booked(&world, FIRST), (1, Fallback));
}

#[test]
fn time_since_the_request_counts_against_the_limit() {
    let mut world = world_with(&[(1, THROMBOLYSIS), (30, BOTH)]);
    world.apply_ok(Operation::RequestReferral(request()));
    world.now = world.now.plus_seconds(90 * 60);
    dispatch(&mut world, FIRST);
    assert_eq!(booked(&world, FIRST), (0, Fallback));
}

fn request_with_onset(world: &World, minutes_ago: u64) -> RequestReferral {
    let mut request = request();
    request.need.onset = Some(Moment::from_seconds(world.now.seconds() - minutes_ago * 60));
    request
}

#[test]
fn time_since_the_onset_counts_against_the_limit() {
    for (minutes_ago, expected) in [(10, (1, Primary)), (90, (0, Fallback)), (600, (0, Fallback))] {
        let mut world = world_with(&[(1, THROMBOLYSIS), (30, BOTH)]);
        world.apply_ok(with_offers(&world, request_with_onset(&world, minutes_ago)));
        assert_eq!(booked(&world, FIRST), expected, "{minutes_ago}");
    }
}

#[test]
fn time_from_the_door_counts_against_the_limit() {
    for (door_minutes, expected) in [(30, (1, Primary)), (90, (0, Fallback))] {
        let mut world = world_with(&[(1, THROMBOLYSIS), (30, BOTH)]);
        let (version, policy) = world.ledger.policy().unwrap();
        let mut policy = policy.clone();
        let table = Arc::make_mut(policy.pathways.as_mut().unwrap());
        table.rules[0].door_seconds = Some(door_minutes * 60);
        world.apply_ok(Operation::PutPolicy(PutPolicy { replaces: Some(version), policy }));

        world.apply_ok(with_offers(&world, request()));

        assert_eq!(booked(&world, FIRST), expected, "{door_minutes}");
    }
}

#[test]
fn repeated_request_corrects_the_onset_and_never_forgets_it() {
    for hospitals in [&[(1, THROMBOLYSIS)][..], &[]] {
        let mut world = world_with(hospitals);
        let person = Some(world.person());
        let corrected = request_with_onset(&world, 50);
        for request in [request_with_onset(&world, 20), corrected.clone(), request()] {
            world.apply_ok(with_offers(&world, RequestReferral { person, ..request }));
        }
        assert_eq!(world.ledger.referral(FIRST).unwrap().need, corrected.need);
        assert!(world.ledger.referral(ReferralId(1)).is_none());
    }
}

#[test]
fn concurrent_referral_that_would_queue_too_long_falls_back() {
    let mut world = world_with(&[(1, THROMBOLYSIS), (50, BOTH)]);
    let operation = with_offers(&world, request());
    world.apply_ok(operation.clone());
    world.apply_ok(operation);
    dispatch(&mut world, ReferralId(1));
    assert_eq!(booked(&world, FIRST), (1, Primary));
    assert_eq!(booked(&world, ReferralId(1)), (0, Fallback));
}

#[test]
fn commit_rejects_a_laboratory_suspended_since_the_search() {
    let mut world = world_with(&[(1, BOTH)]);
    let operation = with_offers(&world, request());
    suspend(&mut world, ServiceId(0), LABORATORY, Equipment);
    world.apply_ok(operation);
    dispatch(&mut world, FIRST);
    assert_eq!(booked(&world, FIRST), (0, Fallback));
    assert_eq!(world.ledger.referral_alert(FIRST), None);
}

#[test]
fn suspension_alerts_and_each_override_records_its_treatment() {
    let mut world = world_with(&[(1, NEITHER), (5, THROMBOLYSIS), (30, BOTH), (300, BOTH)]);
    world.apply_ok(with_offers(&world, request()));
    suspend(&mut world, ServiceId(2), LABORATORY, Equipment);
    assert_eq!(world.ledger.referral_alert(FIRST), Some(BedAlert::Suspended));
    let index = ServiceIndex::build(&world.ledger);
    for expected in [(0, Stabilisation), (1, Fallback), (3, Primary), (2, Fallback)] {
        let ward = ServiceId(expected.0);
        let referral = world.ledger.referral(FIRST).unwrap();
        let initial_offering =
            plan_redirect(&index, &world.ledger, referral, choose(ward, Stabilisation), world.now);
        let redirect = RedirectReferral { referral: FIRST, ward, initial_offering, etag: None };
        world.apply_ok(Operation::RedirectReferral(redirect));
        assert_eq!(booked(&world, FIRST), expected);
    }
}

#[test]
fn chosen_ward_outside_the_ranking_records_its_travel_time() {
    let mut world = world_with(&[(1, BOTH), (200, NEITHER)]);
    world.apply_ok(with_offers(&world, request()));
    let index = ServiceIndex::build(&world.ledger);
    let ward = ServiceId(1);
    let referral = world.ledger.referral(FIRST).unwrap();
    let initial_offering =
        plan_redirect(&index, &world.ledger, referral, choose(ward, Stabilisation), world.now);
    let redirect = RedirectReferral { referral: FIRST, ward, initial_offering, etag: None };
    world.apply_ok(Operation::RedirectReferral(redirect));

    let decision = world.ledger.referral(FIRST).unwrap().decision.as_ref().unwrap();
    let row = decision.rows.iter().find(|row| row.service == ward).expect("the chosen ward");
    assert!(row.travel_seconds > 7_200);
    assert!(crate::is_sorted_by_cost(decision));
    assert!(crate::recompute_costs(&world.ledger, decision).unwrap().iter().all(|it| it.matches));
}

#[test]
fn later_pathway_keeps_only_a_bed_that_can_treat() {
    for (nearest, id, ward) in [(BOTH, FIRST, 0), (NEITHER, ReferralId(1), 1)] {
        let mut world = world_with(&[(1, nearest), (30, BOTH)]);
        let person = Some(world.person());
        for need in [bed_query().need, heart_attack().need] {
            world.apply_ok(with_offers(&world, RequestReferral { person, need, ..request() }));
        }
        assert_eq!(booked(&world, id), (ward, Primary));
    }
}

#[test]
fn later_pathway_leaves_a_laboratory_that_is_outside_its_hours() {
    let mut world = world_with(&[(1, BOTH), (30, BOTH)]);
    let facility = world.ledger.facility(FacilityId(0)).unwrap();
    let mut profile = facility.profile.clone();
    // The epoch was a Thursday, so this is four days from now.
    let weekday = (world.now.seconds() / 86_400 % 7 + 1) as u8;
    let hours = vec![CapabilityHours { weekday, start_minute: 480, end_minute: 840 }];
    Arc::make_mut(profile.capabilities.as_mut().unwrap()).declared[0].hours = hours;
    let put =
        PutFacility { clues: facility.clues, aliases: Vec::new(), profile, services: Vec::new() };
    world.apply_ok(Operation::PutFacility(put));
    let person = Some(world.person());
    for need in [bed_query().need, heart_attack().need] {
        world.apply_ok(with_offers(&world, RequestReferral { person, need, ..request() }));
    }
    assert_eq!(booked(&world, ReferralId(1)), (1, Primary));
}

#[test]
fn full_hospital_stabilises_and_a_late_one_is_an_override() {
    let mut world = world_with(&[(1, NEITHER), (5, THROMBOLYSIS), (300, BOTH)]);
    world.now = world.now.plus_seconds(1);
    world.report(ServiceId(0), 0);
    let index = ServiceIndex::build(&world.ledger);
    let query = Query { limit: 1, ..heart_attack() };
    let nearest = find_stabilising_ward(&index, &world.ledger, &query, world.now, true).unwrap();
    assert_eq!((nearest.service.0, nearest.free_places), (0, 0));
    let others = find_overrides(&index, &world.ledger, &query, world.now, &world.rank(&query));
    let others = others.iter().map(|it| (it.service.0, it.assessment.treatment.unwrap().tier));
    assert_eq!(others.collect::<Vec<_>>(), [(2, Primary)]);
}

#[test]
fn chosen_ward_that_lost_its_treatment_yields_only_to_a_better_one() {
    for (other, seen, expected) in [
        (BOTH, Primary, (1, Primary)),
        (BOTH, Fallback, (0, Fallback)),
        (THROMBOLYSIS, Primary, (0, Fallback)),
    ] {
        let mut world = world_with(&[(30, BOTH), (20, other)]);
        let ward = ServiceId(0);
        suspend(&mut world, ward, LABORATORY, Equipment);
        let index = ServiceIndex::build(&world.ledger);
        let author = Author { principal: 1, role: Role::Operator };
        let initial_offering = plan_preferred_ward(
            &index,
            &world.ledger,
            &request(),
            author,
            choose(ward, seen),
            world.now,
        );
        world.apply_ok(Operation::RequestReferral(RequestReferral {
            initial_offering,
            ..request()
        }));
        assert_eq!(booked(&world, FIRST), expected);
    }
}

#[test]
fn own_ward_is_suggested_only_if_the_transfer_gains_nothing() {
    for (own, other, expected) in [
        ((1, THROMBOLYSIS), THROMBOLYSIS, Some(ServiceId(0))),
        ((1, THROMBOLYSIS), BOTH, None),
        ((1, [None; 2]), THROMBOLYSIS, None),
        ((400, BOTH), BOTH, None),
    ] {
        let mut world = world_with(&[own, (30, other)]);
        let origin = Some(FacilityId(0));
        world.apply_ok(with_offers(&world, RequestReferral { origin, ..request() }));
        let index = ServiceIndex::build(&world.ledger);
        let referral = world.ledger.referral(FIRST).unwrap();
        assert_eq!(find_own_ward(&index, &world.ledger, referral, world.now), expected, "{own:?}");
    }
}

#[test]
fn late_patient_is_suggested_only_a_hospital_that_treats_sooner() {
    for (chosen, expected) in [(0, None), (1, Some(ServiceId(0)))] {
        let mut world = world_with(&[(20, BOTH), (40, BOTH)]);
        let index = ServiceIndex::build(&world.ledger);
        let author = Author { principal: 1, role: Role::Operator };
        let ward = ServiceId(chosen);
        let initial_offering = plan_preferred_ward(
            &index,
            &world.ledger,
            &request(),
            author,
            choose(ward, Primary),
            world.now,
        );
        world.apply_ok(Operation::RequestReferral(RequestReferral {
            initial_offering,
            ..request()
        }));

        let onset = Some(Moment::from_seconds(world.now.seconds() - 7_000));
        let decline = None;
        let correction = SetPathway { referral: FIRST, pathway: None, onset, decline };
        world.apply_ok(Operation::SetPathway(correction));

        assert_eq!(world.ledger.referral_alert(FIRST), Some(BedAlert::PastTimeLimit));
        let referral = world.ledger.referral(FIRST).unwrap();
        let suggested = find_new_destination(&index, &world.ledger, referral, world.now);
        assert_eq!(suggested.map(|row| row.service), expected);
    }
}

proptest! {
    #[test]
    #[ignore = "suite: stress"]
    fn ranking_with_a_pathway_matches_exhaustive_scan(
        hospitals in proptest::collection::vec((1_i32..400, any::<Declaration>()), 1..16),
        suspensions in proptest::collection::vec(0_usize..5, 16),
        earlier_patients in 0..4,
        elapsed_seconds in 0_u32..8_000,
        limit in 1_usize..6,
    ) {
        let mut world = world_with(&hospitals);
        for (ward, kind) in (0..).zip(&suspensions[..hospitals.len()]) {
            if let Some(reason) = [Equipment, Saturation].get(*kind) {
                suspend(&mut world, ServiceId(ward), LABORATORY, *reason);
            }
        }
        for _ in 0..earlier_patients {
            world.apply_ok(with_offers(&world, request()));
        }
        let index = ServiceIndex::build(&world.ledger);
        let query = Query { elapsed_seconds, limit, ..heart_attack() };
        prop_assert_eq!(world.rank(&query).candidates, exhaustive_scan(&world, &index, &query));
    }
}
