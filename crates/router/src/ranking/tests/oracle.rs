//! Checks that `rank`, which stops searching early, always returns the same order as an exhaustive
//! scan.

use super::world::{START, World, bed_query};
use crate::geo::sphere;
use crate::limits::FREE_PLACES_COUNTED_MAX;
use crate::ranking::evaluate::Evaluator;
use crate::{Candidate, MeasuredTravelTimes, Query, ServiceIndex, rank};
use ledger::Operation;
use ledger::model::{NeedKind, Position, ServiceId};
use ledger::operations::PutFacility;
use proptest::prelude::*;
use std::sync::Arc;

/// Evaluates and sorts every service in the catalogue, without the spatial index.
pub fn exhaustive_scan(world: &World, atlas: &ServiceIndex, query: &Query) -> Vec<Candidate> {
    let mut evaluator = Evaluator::new(atlas, &world.ledger, query, world.now);
    let here = query.need.near.map(sphere::point);
    let count = u32::try_from(world.ledger.service_count()).expect("the count fits in u32");
    let services = (0..count).filter_map(|number| atlas.service(ServiceId(number)));
    let mut found: Vec<Candidate> = services
        .filter_map(|entry| {
            let metres = here.map(|here| entry.metres_from(&here));
            let fits = evaluator.prefilter().check(entry).is_ok()
                && (query.radius_metres == 0 || metres <= Some(query.radius_metres));
            fits.then(|| evaluator.evaluate(entry, metres).ok()).flatten()
        })
        .collect();

    found.sort_by_key(Candidate::sort_key);
    found.truncate(query.limit);
    if let Some(best) = found.first().copied() {
        found.retain(|it| it.assessment.is_alternative_to(&best.assessment));
    }
    for found in &mut found {
        found.free_places = count_free_places(world, query.need.kind, found);
    }
    found
}

/// Returns the free places at a candidate's service: the ward's beds, or the places of all slots in
/// the window.
fn count_free_places(world: &World, need: NeedKind, candidate: &Candidate) -> u32 {
    let NeedKind::Slot { earliest, latest, .. } = need else { return candidate.free_places };
    let service = world.ledger.service(candidate.service).expect("the candidate's service exists");
    let agendas = service.agendas.iter().filter_map(|id| world.ledger.agenda(*id));
    let free = agendas.flat_map(|agenda| {
        let slots =
            0..u16::try_from(agenda.shape.slot_count()).expect("the slot count fits in u16");
        slots.filter_map(|slot| {
            let start = agenda.shape.slot_start(slot);
            let fits = start > world.now && start >= earliest && start < latest;
            fits.then(|| u32::from(agenda.free_places(slot)))
        })
    });
    free.sum::<u32>().min(FREE_PLACES_COUNTED_MAX)
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    /// Checks that `rank` agrees with an exhaustive scan. The wards are anywhere on the globe, with
    /// varying numbers of free beds and report times, and with or without measured travel times
    /// between their municipalities.
    #[test]
    fn ranking_matches_exhaustive_scan(
        places in proptest::collection::vec(
            (-17_000_i32..17_000, -8_000_i32..8_000, 0_u32..11, 0_u64..150), 1..60),
        full in 0_u32..11,
        travel_times in proptest::collection::vec((0_u16..5, 0_u16..5, 0_u32..60_000), 0..12),
        needs in proptest::collection::vec(
            (-17_000_i32..17_000, -8_000_i32..8_000, 0_usize..12, 0_u32..3_000_000), 40),
    ) {
        let mut world = World::new();
        let mut places = places;
        places.sort_by_key(|(.., at)| *at);
        for (longitude, latitude, available, at) in places {
            // The reports span two and a half hours, so by the end the earliest are too old for
            // those wards to be offered.
            world.now = world.now.max(START.plus_seconds(at * 60));
            let service = world.add_ward(0, 0);
            let facility = world.ledger.service(service).expect("registered").facility;
            let registered = world.ledger.facility(facility).expect("registered");
            let mut profile = registered.profile.clone();
            let clues = registered.clues;
            profile.position = Position {
                latitude_e6: latitude * 10_000,
                longitude_e6: longitude * 10_000,
            };
            profile.municipality = 20_001 + u16::try_from(service.0 % 5).expect("below five");
            let aliases = Vec::new();
            let services = Vec::new();
            let put = PutFacility { clues, aliases, profile, services };
            world.apply_ok(Operation::PutFacility(put));
            world.now = world.now.plus_seconds(1);
            world.report(service, available.saturating_sub(full));
        }
        world.now = START.plus_seconds(151 * 60);
        let between = |(from, to, seconds)| ((20_001 + from, 20_001 + to), seconds);
        let travel_times: MeasuredTravelTimes = travel_times.into_iter().map(between).collect();
        let atlas = ServiceIndex::build(&world.ledger).with_travel_times(Arc::new(travel_times));
        for (longitude, latitude, limit, radius) in needs {
            let mut query = Query { limit, ..bed_query() };
            query.need.near = Some(Position {
                latitude_e6: latitude * 10_000,
                longitude_e6: longitude * 10_000,
            });
            query.radius_metres = if radius < 1_000_000 { 0 } else { radius };
            let found = rank(&atlas, &world.ledger, &query, world.now);
            prop_assert_eq!(found.candidates, exhaustive_scan(&world, &atlas, &query));
        }
    }
}
