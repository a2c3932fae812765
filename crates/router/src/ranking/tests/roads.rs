//! Tests ranking across the sea and with road times.

use super::oracle::exhaustive_scan;
use super::services;
use super::world::{WARD, World, bed_query};
use crate::referrals::search::build_decision;
use crate::{
    Exclusion, MeasuredTravelTimes, Query, Ranking, RoadTime, ServiceIndex, find_overrides, rank,
};
use ledger::Operation;
use ledger::model::{FacilityId, Position, ServiceId, ServiceKind};
use ledger::operations::{ConfirmCapacity, PutFacility, PutService};
use std::sync::Arc;
use synthetic::SeededRng;

const CLINIC: Position = at(1_700, -9_670);
/// Hospitals 3, 5 and 11 km from the clinic.
const HOSPITALS: [Position; 3] = [at(1_697, -9_670), at(1_700, -9_665), at(1_700, -9_680)];

/// Creates a position from hundredths of a degree.
const fn at(latitude_e2: i32, longitude_e2: i32) -> Position {
    Position { latitude_e6: latitude_e2 * 10_000, longitude_e6: longitude_e2 * 10_000 }
}

/// Creates a ward with free beds at each position. It is daytime in Mexico.
fn world_with(positions: &[Position]) -> World {
    let mut world = World::new();
    for (position, number) in positions.iter().zip(0..) {
        let ward = PutService::new("one", ServiceKind::Bed(WARD));
        let mut put = PutFacility::example(&format!("OCIMB{number:05}0"), vec![ward]);
        put.profile.position = *position;
        world.apply_ok(Operation::PutFacility(put));
        let service = ServiceId(number);
        world.apply_ok(Operation::ConfirmCapacity(ConfirmCapacity { service, beds: 10 }));
        world.report(service, 5);
    }
    world
}

fn query_from(near: Position) -> Query {
    let mut query = Query { limit: 3, ..bed_query() };
    query.need.near = Some(near);
    query
}

/// Ranks [`HOSPITALS`] with these road times from [`CLINIC`].
fn rank_with(times: [RoadTime; 3], query: &Query) -> Ranking {
    let rows = HOSPITALS.into_iter().zip(times).map(|(hospital, time)| (CLINIC, hospital, time));
    rank_with_rows(&HOSPITALS, rows, query)
}

fn rank_with_rows(
    hospitals: &[Position],
    rows: impl IntoIterator<Item = (Position, Position, RoadTime)>,
    query: &Query,
) -> Ranking {
    let world = world_with(hospitals);
    let mut table = MeasuredTravelTimes::default();
    for (from, to, time) in rows {
        assert!(table.insert_road(from, to, time));
    }

    let index = ServiceIndex::build(&world.ledger).with_travel_times(Arc::new(table));
    rank(&index, &world.ledger, query, world.now)
}

/// Returns each candidate's number, and its travel time if that is measured.
fn measured(ranking: &Ranking) -> Vec<(u32, Option<u32>)> {
    let candidates = ranking.candidates.iter();
    candidates.map(|it| (it.service.0, it.is_travel_measured.then_some(it.cost.travel))).collect()
}

#[test]
fn hospital_by_land_beats_a_nearer_one_across_the_sea() {
    for (name, from, across, by_land, minutes_across) in [
        ("Santa Rosalía", at(2_734, -11_227), at(2_792, -11_090), at(2_601, -11_135), 1_200),
        ("Playa del Carmen", at(2_063, -8_708), at(2_050, -8_695), at(2_085, -8_690), 75),
    ] {
        let ranking = world_with(&[across, by_land]).rank(&query_from(from));
        assert_eq!(services(&ranking), [ServiceId(1), ServiceId(0)], "{name}");
        assert!(ranking.candidates[1].cost.travel > minutes_across * 60, "{name}");
    }
}

#[test]
fn nearest_facilities_follow_the_road_table() {
    let world = world_with(&HOSPITALS);
    let mut table = MeasuredTravelTimes::default();
    let times = [RoadTime::Unreachable, RoadTime::Seconds(4_000), RoadTime::Seconds(600)];
    for (hospital, time) in HOSPITALS.into_iter().zip(times) {
        assert!(table.insert_road(CLINIC, hospital, time));
    }
    let index = ServiceIndex::build(&world.ledger).with_travel_times(Arc::new(table));
    let all = (0..).map(FacilityId).zip(HOSPITALS.map(|to| crate::distance_metres(CLINIC, to)));
    let ordered = crate::order_by_travel_time(&index, &world.ledger, CLINIC, world.now, all);
    assert_eq!(ordered.map(|(id, _)| id.0).collect::<Vec<_>>(), [2, 1, 0]);
}

#[test]
fn road_times_apply_only_near_their_origin() {
    let times = [2_000, 4_000, 600].map(RoadTime::Seconds);
    let from = |near| measured(&rank_with(times, &query_from(near)));
    let by_road = [(2, Some(600)), (0, Some(2_000)), (1, Some(4_000))];
    assert_eq!(from(CLINIC), by_road);
    assert_eq!(from(at(1_701, -9_670)), by_road);
    assert_eq!(from(at(1_702, -9_670)), [(0, None), (1, None), (2, None)]);
    let halfway = Position { latitude_e6: 16_985_000, ..CLINIC };
    assert_eq!(from(halfway), [(0, None), (2, Some(600)), (1, Some(4_000))]);
}

#[test]
fn unreachable_hospital_is_excluded_unless_staff_choose_it() {
    let times = [RoadTime::Unreachable, RoadTime::Unknown, RoadTime::Seconds(3_000)];
    let ranking = rank_with(times, &query_from(CLINIC));
    assert_eq!(measured(&ranking), [(1, None), (2, Some(3_000))]);
    assert_eq!(ranking.excluded.count(Exclusion::Unreachable), 1);
    let query = Query { include_unreachable: true, ..query_from(CLINIC) };
    assert_eq!(measured(&rank_with(times, &query)), [(0, None), (1, None), (2, Some(3_000))]);
}

#[test]
fn unreachable_hospital_is_listed_as_an_override() {
    let world = world_with(&HOSPITALS);
    let mut table = MeasuredTravelTimes::default();
    assert!(table.insert_road(CLINIC, HOSPITALS[0], RoadTime::Unreachable));
    assert!(table.insert_road(CLINIC, HOSPITALS[2], RoadTime::Seconds(3_000)));
    let index = ServiceIndex::build(&world.ledger).with_travel_times(Arc::new(table));
    let query = query_from(CLINIC);
    let ranking = rank(&index, &world.ledger, &query, world.now);
    let found: Vec<_> = find_overrides(&index, &world.ledger, &query, world.now, &ranking)
        .iter()
        .map(|it| (it.service.0, it.is_unreachable))
        .collect();
    assert_eq!(found, [(0, true)]);
}

#[test]
fn cut_off_origin_keeps_its_nearest_hospitals() {
    let times = [RoadTime::Unreachable, RoadTime::Unreachable, RoadTime::Seconds(3_000)];
    let ranking = rank_with(times, &query_from(CLINIC));
    assert_eq!(measured(&ranking), [(0, None), (1, None), (2, Some(3_000))]);
}

#[test]
fn missing_route_is_ignored_next_door_or_with_a_way_back() {
    let next_door = Position { latitude_e6: 17_001_000, ..CLINIC };
    let far = HOSPITALS[2];
    for (near, way_back) in
        [(next_door, RoadTime::Unreachable), (HOSPITALS[0], RoadTime::Seconds(400))]
    {
        let rows = [
            (CLINIC, near, RoadTime::Unreachable),
            (near, CLINIC, way_back),
            (CLINIC, far, RoadTime::Seconds(3_000)),
        ];
        let ranking = rank_with_rows(&[near, far], rows, &query_from(CLINIC));
        assert_eq!(measured(&ranking), [(0, None), (1, Some(3_000))]);
    }
}

#[test]
fn road_time_applies_despite_rounding() {
    let hospital = HOSPITALS[0];
    for (north, east, expected) in
        [(1, -1, Some(900)), (-10, 10, Some(900)), (11, 0, None), (0, -11, None)]
    {
        let latitude_e6 = hospital.latitude_e6 + north;
        let longitude_e6 = hospital.longitude_e6 + east;
        let row = (CLINIC, Position { latitude_e6, longitude_e6 }, RoadTime::Seconds(900));
        let ranking = rank_with_rows(&[hospital], [row], &query_from(CLINIC));
        assert_eq!(measured(&ranking), [(0, expected)], "{north}, {east}");
    }
}

#[test]
fn decision_marks_measured_times() {
    let times = [RoadTime::Unknown, RoadTime::Unknown, RoadTime::Seconds(3_000)];
    let ranking = rank_with(times, &query_from(CLINIC));
    let marks = |world: &World| -> Vec<Option<bool>> {
        let index = ServiceIndex::build(&world.ledger);
        let query = query_from(CLINIC);
        let decision = build_decision(&index, &world.ledger, &query, &ranking, world.now);
        decision.rows.iter().map(|row| row.travel_measured).collect()
    };
    assert_eq!(marks(&World::new()), [None, None, Some(true)]);
}

#[test]
fn ranking_matches_exhaustive_scan_on_coasts_with_road_times() {
    let mut rng = SeededRng::new(1, 1);
    let mut measured_count = 0;
    let mut unreachable_count = 0;
    // The Gulf of California, its head, Cedros and Cozumel.
    for (latitude, longitude, spread) in
        [(2_750, -11_150, 400), (3_200, -11_500, 60), (2_800, -11_520, 30), (2_055, -8_700, 30)]
    {
        let positions: Vec<Position> = (0..200)
            .map(|_| {
                at(latitude + rng.random_offset(spread), longitude + rng.random_offset(spread))
            })
            .collect();
        let wards = &positions[..120];
        let world = world_with(wards);
        let mut table = MeasuredTravelTimes::default();
        for _ in 0..6_000 {
            let time = match rng.below(10) {
                0 => RoadTime::Unknown,
                1..4 => RoadTime::Unreachable,
                _ => RoadTime::Seconds(rng.below(spread * 100)),
            };
            table.insert_road(*rng.pick(&positions[60..160]), *rng.pick(wards), time);
        }
        let index = ServiceIndex::build(&world.ledger).with_travel_times(Arc::new(table));
        for near in &positions {
            let mut query = Query { limit: rng.between(1, 8) as usize, ..query_from(*near) };
            if rng.percent_chance(30) {
                query.max_travel_seconds = rng.between(600, 20_000);
            }
            let ranking = rank(&index, &world.ledger, &query, world.now);
            assert_eq!(ranking.candidates, exhaustive_scan(&world, &index, &query), "{query:?}");
            measured_count += ranking.candidates.iter().filter(|it| it.is_travel_measured).count();
            unreachable_count += ranking.excluded.count(Exclusion::Unreachable);
        }
    }
    assert!(measured_count > 50 && unreachable_count > 50, "too few road times were used");
}
