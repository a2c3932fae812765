//! Tests ranking by emergency queues, through the router and the ledger.

use crate::ranking::tests::oracle::exhaustive_scan;
use crate::ranking::tests::world::{MINUTE, WARD, World, bed_query};
use crate::{
    DispatchQueue, Exclusion, Preview, Query, ServiceIndex, WardChoice, is_sorted_by_cost,
    plan_incident, plan_initial_offers, plan_preferred_ward, recompute_costs,
};
use ledger::model::TreatmentTier::Stabilisation;
use ledger::model::{
    Author, CallerContext, FacilityId, IncidentProfile, JustificationReason, PersonId, QueueClass,
    QueueRule, ReferralId, Role, Routing, ServiceId, ServiceKind, Stage, SuspensionReason,
    SuspensionTarget, Text, Triage,
};
use ledger::operations::{
    AddIncidentPatients, AdvanceReferral, Arrive, CloseReferral, ConfirmCapacity, EarlyCloseReason,
    IncidentPatient, IncidentTarget, InitialOffering, Progress, PutFacility, PutService,
    RequestReferral, SetEmergencyRate, Suspend,
};
use ledger::{Command, Operation, Outcome, View};
use proptest::prelude::*;
use std::ops::RangeInclusive;
use std::time::Duration;

const DESK: Author = Author { principal: 1, role: Role::Desk };

/// Returns hospitals 1 km apart, each with ten free beds. Hospital `n` has service `n`.
fn hospitals(count: i32, default_rate: u8) -> World {
    let mut world = World::new();
    let queues = Some(QueueRule::new(default_rate));
    world.policy(Routing { queues, ..Routing::standard() });
    for kilometres in 1..=count {
        world.add_ward(kilometres, 10);
    }
    world
}

fn set_rate(hospital: u32, rate: u8) -> Operation {
    Operation::SetEmergencyRate(SetEmergencyRate { facility: FacilityId(hospital), rate })
}

fn saturate(hospital: u32) -> Operation {
    Operation::Suspend(Suspend {
        facility: FacilityId(hospital),
        target: SuspensionTarget::AllIntake,
        reason: SuspensionReason::Saturation,
        seconds: 3_600,
    })
}

fn request() -> RequestReferral {
    RequestReferral {
        origin: None,
        person: None,
        need: bed_query().need,
        triage: Some(Triage::Red),
        suggested: None,
        known_at: None,
        initial_offering: InitialOffering::default(),
        summary: None,
        allow_conflict: None,
    }
}

fn emergency_query() -> Query {
    let mut query = bed_query();
    query.requester.triage = Some(Triage::Red);
    query
}

fn submit(world: &mut World, initial_offering: InitialOffering) {
    let operation = Operation::RequestReferral(RequestReferral { initial_offering, ..request() });
    let outcome = world.apply_as(Role::Desk, operation);
    assert!(matches!(outcome, Outcome::Done(_)), "{outcome:?}");
}

/// Submits referrals whose searches all ran on the same view.
fn refer_concurrently(world: &mut World, patients: usize) {
    let index = ServiceIndex::build(&world.ledger);
    let offering = plan_initial_offers(&index, &world.ledger, &request(), DESK, world.now);
    for _ in 0..patients {
        submit(world, offering.clone());
    }
}

fn destinations(world: &World) -> Vec<u32> {
    booked_wards(&world.ledger)
}

fn booked_wards(view: &View) -> Vec<u32> {
    let referrals = view.referrals_from(ReferralId(0));
    referrals.filter_map(|(_, referral)| Some(view.destination(referral)?.0)).collect()
}

/// Plans a new incident, with one green patient for each person ID.
fn plan_green_patients(
    preview: &mut Preview<'_>,
    people: RangeInclusive<u128>,
    evacuated: Option<FacilityId>,
) -> AddIncidentPatients {
    let need = bed_query().need;
    let target = IncidentTarget::Opening(IncidentProfile {
        title: Text::default(),
        site: need.near.expect("a position"),
        justification: JustificationReason::LifeInDanger,
        evacuated,
    });
    let patients = people.map(|number| IncidentPatient {
        person: PersonId(number.try_into().expect("not zero")),
        need,
        triage: Triage::Green,
        initial_offering: InitialOffering::default(),
        deceased: None,
    });
    let mut operation = AddIncidentPatients { target, patients: patients.collect() };
    let author = Some(Author { role: Role::Operator, ..DESK });
    plan_incident(preview, &mut operation, author, CallerContext::default()).expect("a plan");
    operation
}

fn best_wait(world: &World) -> u32 {
    world.rank(&emergency_query()).candidates[0].cost.wait
}

#[test]
fn concurrent_referrals_see_each_other() {
    let mut world = hospitals(3, 2);
    refer_concurrently(&mut world, 5);
    assert_eq!(destinations(&world), [0, 1, 2, 0, 1]);
}

#[test]
fn green_evacuees_are_spread_by_queues() {
    let mut world = hospitals(4, 2);
    let index = ServiceIndex::build(&world.ledger);
    let mut preview = Preview::new(&index, &world.ledger, world.now);
    let operation = plan_green_patients(&mut preview, 1..=5, Some(FacilityId(0)));
    world.apply_as(Role::Operator, Operation::AddIncidentPatients(operation));
    assert_eq!(destinations(&world), [1, 2, 3, 1, 2]);
}

#[test]
fn nearest_wins_if_queues_are_disabled_or_have_no_rate() {
    let mut disabled = hospitals(2, 2);
    disabled.apply_ok(set_rate(0, 1));
    let rule = QueueRule { disabled: Some(true), ..QueueRule::new(2) };
    disabled.replace_policy(Routing { queues: Some(rule), ..Routing::standard() });
    for mut world in [disabled, hospitals(2, 0)] {
        refer_concurrently(&mut world, 2);
        refer_concurrently(&mut world, 1);
        assert_eq!(destinations(&world), [0, 0, 0]);
    }
}

#[test]
fn stated_rate_replaces_the_default_until_it_is_removed() {
    let mut world = hospitals(1, 2);
    refer_concurrently(&mut world, 1);
    for (rate, seconds) in [(6, 600), (0, 1_800)] {
        world.apply_ok(set_rate(0, rate));
        assert_eq!(best_wait(&world), seconds);
    }
    assert_eq!(world.rank(&bed_query()).candidates[0].cost.wait, 0, "only emergencies wait");
}

#[test]
fn wards_of_one_hospital_share_its_queue_and_rate() {
    let mut world = hospitals(1, 0);
    world.apply_ok(set_rate(0, 2));
    refer_concurrently(&mut world, 1);
    let hospital = world.ledger.facility(FacilityId(0)).expect("the hospital").clone();
    let services = vec![PutService::new("two", ServiceKind::Bed(WARD))];
    let put = PutFacility::example(hospital.clues.as_str(), services);
    world.apply_ok(Operation::PutFacility(PutFacility { profile: hospital.profile, ..put }));
    let service = ServiceId(1);
    world.apply_ok(Operation::ConfirmCapacity(ConfirmCapacity { service, beds: 10 }));
    world.report(service, 10);
    let found = world.rank(&emergency_query()).candidates;
    assert_eq!(found.iter().map(|ward| ward.cost.wait).collect::<Vec<_>>(), [1_800, 1_800]);
}

#[test]
fn queue_follows_withdrawals_delays_and_arrivals() {
    let mut world = hospitals(1, 2);
    refer_concurrently(&mut world, 3);
    assert_eq!(best_wait(&world), 5_400);
    let exit = EarlyCloseReason::Withdrawn;
    world.apply_ok(Operation::CloseReferral(CloseReferral { referral: ReferralId(0), exit }));
    assert_eq!(best_wait(&world), 3_600);
    let progress = Progress::Departed { expected: world.now.plus_seconds(180 * MINUTE) };
    let referral = ReferralId(1);
    world.apply_ok(Operation::AdvanceReferral(AdvanceReferral { referral, progress }));
    assert_eq!(best_wait(&world), 1_800);
    let last = world.ledger.referral(ReferralId(2)).expect("the referral");
    let commitment = last.commitment.expect("the booking");
    world.apply_ok(Operation::Arrive(Arrive::now(commitment)));
    assert_eq!(world.rank(&emergency_query()).candidates[0].cost.total(), 1_800);
    world.now = world.now.plus_seconds(30 * MINUTE);
    assert_eq!(best_wait(&world), 0);
}

#[test]
fn late_patient_counts_for_an_hour() {
    let mut world = hospitals(1, 2);
    refer_concurrently(&mut world, 1);
    for (minutes, seconds) in [(55, 1_800), (70, 0)] {
        let now = world.now.plus_seconds(minutes * MINUTE);
        assert_eq!(
            world.ledger.emergency_wait_seconds(ServiceId(0), 0, now, QueueClass::Emergency, None),
            seconds
        );
    }
}

#[test]
fn ward_chosen_by_staff_is_booked_despite_its_queue() {
    let mut world = hospitals(2, 1);
    refer_concurrently(&mut world, 1);
    let index = ServiceIndex::build(&world.ledger);
    let chosen = plan_preferred_ward(
        &index,
        &world.ledger,
        &request(),
        DESK,
        WardChoice { ward: ServiceId(0), expected: Stabilisation, accepts_overcapacity: false },
        world.now,
    );
    submit(&mut world, chosen);
    assert_eq!(destinations(&world), [0, 0]);
}

#[test]
fn decision_has_the_commits_waits_and_is_recomputed_later() {
    let mut world = hospitals(2, 2);
    refer_concurrently(&mut world, 2);
    world.replace_policy(Routing::standard());
    let second = world.ledger.referral(ReferralId(1)).expect("the referral");
    let decision = second.decision.as_ref().expect("the decision");
    assert!(is_sorted_by_cost(decision));
    let rows: Vec<_> = recompute_costs(&world.ledger, decision)
        .expect("the policy is known")
        .iter()
        .map(|it| (it.row.service.0, it.cost.wait, it.matches))
        .collect();
    assert_eq!(rows, [(1, 0, true), (0, 1_800, true)]);
}

#[test]
fn dispatcher_spreads_a_burst_beyond_the_listed_hospitals() {
    let mut world = hospitals(20, 1);
    refer_concurrently(&mut world, 20);
    assert_eq!(world.ledger.referrals_at_stage(Stage::Searching).count(), 12);
    let index = ServiceIndex::build(&world.ledger);
    let planned = DispatchQueue::default().plan(&index, &world.ledger, world.now, Duration::ZERO);
    for offers in planned.proposals {
        world.apply_ok(Operation::MakeOffers(offers));
    }
    assert_eq!(destinations(&world), (0..20).collect::<Vec<u32>>());
}

#[test]
fn preview_of_200_patients_books_nothing_and_matches_the_commit() {
    let mut world = hospitals(30, 4);
    let index = ServiceIndex::build(&world.ledger);
    let mut preview = Preview::new(&index, &world.ledger, world.now);
    let operation = plan_green_patients(&mut preview, 1..=200, None);
    assert_eq!(preview.view().live_commitment_count(), 200);
    assert_eq!(world.ledger.live_commitment_count(), 0);
    let expected = booked_wards(preview.view());
    world.apply_ok(Operation::AddIncidentPatients(operation));
    assert_eq!(destinations(&world), expected);
    assert!(expected.contains(&29), "the nearest twenty hospitals must not take everyone");
}

#[test]
fn preview_follows_its_own_suspensions() {
    let world = hospitals(2, 2);
    let index = ServiceIndex::build(&world.ledger);
    let mut preview = Preview::new(&index, &world.ledger, world.now);
    for (saturated, person, expected) in [(0, 1, 1), (1, 2, 0)] {
        let author = Some(Author { role: Role::Operator, ..DESK });
        let command = Command { author, ..Command::without_request_id(saturate(saturated)) };
        let outcome = preview.apply(command);
        assert!(matches!(outcome, Outcome::Done(_)), "{outcome:?}");
        let operation = plan_green_patients(&mut preview, person..=person, None);
        assert_eq!(booked_wards(preview.view()).last(), Some(&expected));
        let offering = operation.patients[0].initial_offering.0.as_ref().expect("a search result");
        assert_eq!(offering.decision.revision, world.ledger.revision());
    }
}

#[test]
fn saturation_gives_way_to_queues_only_while_it_saves_an_hour() {
    let mut world = hospitals(2, 2);
    world.apply_ok(saturate(0));
    refer_concurrently(&mut world, 2);
    assert_eq!(destinations(&world), [1, 1]);
    refer_concurrently(&mut world, 2);
    assert_eq!(destinations(&world), [1, 1, 0]);
    let index = ServiceIndex::build(&world.ledger);
    let planned = DispatchQueue::default().plan(&index, &world.ledger, world.now, Duration::ZERO);
    for offers in planned.proposals {
        world.apply_ok(Operation::MakeOffers(offers));
    }
    assert_eq!(destinations(&world), [1, 1, 0, 1]);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// All patients leave one site at once, so each wait is a multiple of the hospital's interval.
    #[test]
    #[ignore = "suite: stress"]
    fn ranking_with_queues_matches_exhaustive_scan(
        rates in proptest::collection::vec(0_u8..13, 1..25),
        bursts in proptest::collection::vec((1_usize..4, 1_usize..10), 1..25),
    ) {
        let mut world = hospitals(rates.len() as i32, 0);
        for (hospital, rate) in (0..).zip(&rates) {
            world.apply_ok(set_rate(hospital, *rate));
        }
        let index = ServiceIndex::build(&world.ledger);
        for (patients, limit) in bursts {
            refer_concurrently(&mut world, patients);
            let query = Query { limit, ..emergency_query() };
            let found = world.rank(&query).candidates;
            prop_assert_eq!(&found, &exhaustive_scan(&world, &index, &query));
            let sent = destinations(&world);
            for candidate in found {
                let ward = candidate.service.0;
                let ahead = sent.iter().filter(|other| **other == ward).count() as u32;
                let interval = 3_600_u32.checked_div(rates[ward as usize].into()).unwrap_or(0);
                prop_assert_eq!(candidate.cost.wait, ahead * interval);
            }
        }
    }
}

#[test]
fn decision_names_the_nearer_wards_that_it_excluded() {
    let mut world = hospitals(4, 4);
    world.add_ward(0, 0);
    world.apply_as(Role::Operator, saturate(0));
    world.apply_as(Role::Operator, saturate(3));
    let index = ServiceIndex::build(&world.ledger);
    let planned = plan_initial_offers(&index, &world.ledger, &request(), DESK, world.now);
    let decision = planned.0.expect("an offer").decision;
    let named: Vec<_> =
        decision.excluded_wards().iter().map(|ward| (ward.service.0, ward.reason)).collect();
    assert_eq!(named, [(4, Exclusion::Full as u16), (0, Exclusion::Saturated as u16)]);
}
