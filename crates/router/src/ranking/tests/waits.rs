//! Tests that a farther service with a shorter wait is found.

use super::oracle::exhaustive_scan;
use super::world::{MICRODEGREES_PER_KM, START, World};
use super::{services, slot_query};
use crate::{Exclusion, Query, ServiceIndex, rank};
use ledger::Operation;
use ledger::model::{
    AgendaShape, Booker, FacilityId, Horizon, Intake, Moment, Position, Quotas, ServiceId,
    ServiceKind, Session, Sessions, Specialty, Timetable,
};
use ledger::operations::{PublishAgenda, PutFacility, PutSchedule, SetIntake};
use proptest::prelude::*;
use std::sync::Arc;

const DAY: u64 = 86_400;

/// Returns two slots, the first of them this many seconds after `START`.
fn two_slots(wait_seconds: u64) -> AgendaShape {
    AgendaShape {
        start: START.plus_seconds(wait_seconds),
        step_seconds: 7_200,
        length_seconds: 1_200,
        columns: 2,
        row_seconds: 0,
        rows: 1,
        capacity: 1,
    }
}

/// Adds a clinic that has [`two_slots`].
fn add_clinic(world: &mut World, kilometres: i32, wait_seconds: u64) -> ServiceId {
    let service = world.facility(kilometres, ServiceKind::Outpatient(Specialty(8)), "IMB");
    let shape = two_slots(wait_seconds);
    world.apply_ok(Operation::PublishAgenda(PublishAgenda { service, shape }));
    service
}

fn move_clinic(world: &mut World, service: ServiceId, position: Position) {
    let id = world.ledger.service(service).expect("registered").facility;
    let facility = world.ledger.facility(id).expect("registered");
    let clues = facility.clues;
    let mut profile = facility.profile.clone();
    profile.position = position;
    let aliases = Vec::new();
    let services = Vec::new();
    world.apply_ok(Operation::PutFacility(PutFacility { clues, aliases, profile, services }));
}

fn best_one() -> Query {
    Query { limit: 1, ..slot_query(0, 90 * DAY) }
}

#[test]
fn farther_clinic_with_shorter_wait_wins_and_nearer_exclusions_are_counted() {
    let mut world = World::new();
    let nearest = add_clinic(&mut world, 1, 30 * DAY);
    for kilometres in 2..80 {
        add_clinic(&mut world, kilometres, 30 * DAY);
    }
    let sooner = add_clinic(&mut world, 60, DAY);
    for kilometres in [50, 70] {
        world.facility(kilometres, ServiceKind::Outpatient(Specialty(8)), "IMB");
    }
    let ranking = world.rank(&best_one());
    assert_eq!(services(&ranking), [sooner]);
    assert_eq!(ranking.excluded.iter().collect::<Vec<_>>(), [(Exclusion::NoSlots, 1)]);
    assert_eq!(services(&world.rank(&Query { radius_metres: 59_000, ..best_one() })), [nearest]);
}

/// Follow-up slots stay free at a clinic that is otherwise full. If they counted as its opening,
/// every search would evaluate that clinic.
#[test]
fn follow_up_slot_is_no_opening_but_is_offered_to_those_who_may_book_it() {
    let mut world = World::new();
    let nearest = add_clinic(&mut world, 1, 10 * DAY);
    add_clinic(&mut world, 2, 10 * DAY);
    let service = world.facility(20, ServiceKind::Outpatient(Specialty(8)), "IMB");
    let one_slot = |day| AgendaShape { columns: 1, ..two_slots(day * DAY) };
    let session = Session {
        from: one_slot(1).start,
        until: one_slot(1).end(),
        step_seconds: one_slot(1).step_seconds,
        quotas: Quotas { follow_up: 1, ..Quotas::default() },
        weekly: None,
        practitioner: None,
    };
    let horizon = Horizon { until: Moment::MAX, ..Horizon::default() };
    world.apply_ok(Operation::PutSchedule(PutSchedule {
        service,
        timetable: Arc::new(Timetable { horizon, ..Timetable::default() }),
        shapes: vec![one_slot(1), one_slot(30)],
        sessions: Some(Sessions { list: [session].into(), overbooking: 0 }),
        practitioners: None,
        allow_stranding: false,
    }));
    assert_eq!(world.ledger.earliest_opening(service), one_slot(30).start);
    let best_for = |booker| {
        let best = world.rank(&Query { booker, ..best_one() }).candidates[0];
        (best.service, u64::from(best.cost_inputs.wait_seconds) / DAY)
    };
    let counter = world.ledger.service(service).map(|service| service.facility);
    assert_eq!(best_for(Booker::default()), (nearest, 10));
    assert_eq!(best_for(Booker { counter, ..Booker::default() }), (service, 1));
    assert_eq!(best_for(Booker { is_follow_up: true, ..Booker::default() }), (service, 1));
    assert_eq!(world.ledger.find_violation(), None);
}

#[test]
fn clinic_that_requires_an_order_is_excluded_for_the_public() {
    let mut world = World::new();
    let service = add_clinic(&mut world, 1, DAY);
    let open = add_clinic(&mut world, 20, DAY);
    let intake = Intake { order_required: Some(true), ..Intake::default() };
    world.apply_ok(Operation::SetIntake(SetIntake { service, intake, expected: None }));
    let rank_for = |booker| world.rank(&Query { booker, ..best_one() });
    let public = Booker { is_public: true, ..Booker::default() };
    assert_eq!(services(&rank_for(public)), [open]);
    assert_eq!(rank_for(public).excluded.count(Exclusion::OrderRequired), 1);
    assert_eq!(services(&rank_for(Booker { has_order: true, ..public })), [service]);
    assert_eq!(services(&rank_for(Booker::default())), [service]);
}

#[test]
fn clinic_that_moves_is_found_at_its_new_position() {
    let mut world = World::new();
    let nearest = add_clinic(&mut world, 1, 3 * DAY);
    add_clinic(&mut world, 2, 3 * DAY);
    let sooner = add_clinic(&mut world, 2_000, DAY);
    assert_eq!(services(&world.rank(&best_one())), [nearest]);
    let position = Position { latitude_e6: 0, longitude_e6: 3 * MICRODEGREES_PER_KM };
    move_clinic(&mut world, sooner, position);
    assert_eq!(services(&world.rank(&best_one())), [sooner]);
    assert_eq!(world.ledger.find_violation(), None);
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// The clinics are on a coarse grid across the date line, so many are equally far away. Each
    /// search books its best slot, and time passes, so that the openings keep changing.
    #[test]
    #[ignore = "suite: stress"]
    fn ranking_matches_exhaustive_scan_as_waits_change(
        clinics in proptest::collection::vec((-6..6, -6..6, 1..400_u64), 1..90),
        searches in proptest::collection::vec((-7..7, -7..7, 1..8_usize, 0..90_u32, 0..4_u64), 40),
    ) {
        let at = |north: i32, east: i32| Position {
            latitude_e6: 50_000_000 + north * 150_000,
            longitude_e6: east * 150_000 + if east > 0 { -180_000_000 } else { 180_000_000 },
        };
        let mut world = World::new();
        for (north, east, half_hours) in clinics {
            let service = add_clinic(&mut world, 0, half_hours * 1_800);
            move_clinic(&mut world, service, at(north, east));
        }
        let index = ServiceIndex::build(&world.ledger);
        for (north, east, limit, counter, variant) in searches {
            let mut query = Query { limit, ..slot_query(variant / 3 * 2 * DAY, 7 * DAY) };
            query.need.near = Some(at(north, east));
            query.radius_metres = if variant == 1 { 60_000 } else { 0 };
            query.booker = Booker { counter: Some(FacilityId(counter)), ..Booker::default() };
            let found = rank(&index, &world.ledger, &query, world.now).candidates;
            prop_assert_eq!(&found, &exhaustive_scan(&world, &index, &query));
            if let Some(best) = found.first() {
                world.book(best.place);
            }
            world.now = Moment::from_micros(world.now.micros() + variant * 2_000_000_001);
        }
        prop_assert_eq!(world.ledger.find_violation(), None);
    }
}
