//! Checks that the search matches an exhaustive scan for 10,000 random needs in a synthetic
//! country.

use super::country::{Country, DAYS};
use super::oracle::exhaustive_scan;
use crate::{MeasuredTravelTimes, Query, ServiceIndex, rank};
use ledger::Requester;
use ledger::model::{BedType, FacilityId, Level, Need, NeedKind, Position, Sex, Specialty, Triage};
use std::sync::Arc;

/// The number of facilities: a third of Mexico's real number. 10,000 exhaustive scans take seconds
/// at this size, and half a minute at full size.
const FACILITY_COUNT: u32 = 10_000;

const QUICK_NEED_COUNT: u32 = 1_000;
const RANDOM_NEED_COUNT: u32 = 5_000;

impl Country {
    fn query(&mut self) -> Query {
        let kind = if self.rng.percent_chance(60) { self.bed() } else { self.slot() };
        let levels = [Level::NotApplicable, Level::NotApplicable, Level::Second, Level::Third];
        let need = Need {
            kind,
            near: self.random_origin(),
            level: *self.rng.pick(&levels),
            sex: *self.rng.pick(&[Sex::Any, Sex::Female, Sex::Male]),
            capabilities: Default::default(),
            pathway: Default::default(),
            onset: Default::default(),
            traits: Default::default(),
        };
        let mut query = Query::new(need, self.rng.between(1, 8) as usize);
        query.requester = self.requester();
        if self.rng.percent_chance(20) {
            query.radius_metres = self.rng.between(1_000, 500_000);
        }
        if self.rng.percent_chance(20) {
            query.max_travel_seconds = self.rng.between(600, 20_000);
        }
        if self.rng.percent_chance(15) {
            query.institutions = self.random_institutions();
        }
        if self.rng.percent_chance(20) {
            query.known_at_facility = Some(FacilityId(self.rng.below(FACILITY_COUNT)));
        }
        query
    }

    fn bed(&mut self) -> NeedKind {
        let BedType { area, age, isolation, ventilator, .. } = self.random_bed_type();
        NeedKind::Bed { area, age, isolation, ventilator }
    }

    fn slot(&mut self) -> NeedKind {
        // General practice, family medicine and dentistry are everywhere; the other specialties are
        // only in hospitals.
        let specialty = Specialty(*self.rng.pick(&[1, 2, 36, 3, 4, 5, 6, 7, 8, 17, 25, 42]));
        let hours = u32::from(DAYS) * 24;
        let earliest = self.world.now.plus_seconds(u64::from(self.rng.below(hours)) * 3_600);
        let latest = earliest.plus_seconds(u64::from(self.rng.between(1, hours)) * 3_600);
        NeedKind::Slot { specialty, remote: self.rng.percent_chance(25), earliest, latest }
    }

    /// Returns a facility's position, a random point in Mexico's bounding box, or `None`.
    fn random_origin(&mut self) -> Option<Position> {
        match self.rng.below(20) {
            0 => None,
            1..14 => Some(*self.rng.pick(&self.facilities)),
            _ => Some(Position {
                latitude_e6: 23_500_000 + self.rng.random_offset(9_000_000),
                longitude_e6: -102_000_000 + self.rng.random_offset(15_000_000),
            }),
        }
    }

    fn requester(&mut self) -> Requester {
        use Triage::{Blue, Green, Orange, Red, Yellow};
        let person = self.rng.percent_chance(70).then(|| *self.rng.pick(&self.people));
        let level = *self.rng.pick(&[Red, Orange, Yellow, Green, Blue]);
        let triage = self.rng.percent_chance(60).then_some(level);
        Requester { person, triage, request_consent: false }
    }

    /// Returns measured travel times between municipalities, some shorter and some longer than the
    /// estimate.
    fn travel_times(&mut self) -> MeasuredTravelTimes {
        let facilities = self.world.ledger.facilities_from(FacilityId(0));
        let towns: Vec<u16> =
            facilities.map(|(_, facility)| facility.profile.municipality).collect();
        let travel_time = |_| {
            let between = (*self.rng.pick(&towns), *self.rng.pick(&towns));
            (between, self.rng.below(40_000))
        };
        (0..5_000).map(travel_time).collect()
    }
}

#[test]
#[ignore = "suite: capacity"]
fn ranking_matches_exhaustive_scan_with_estimated_times() {
    check_with_estimated_times(QUICK_NEED_COUNT);
}

#[test]
#[ignore = "suite: stress"]
fn ranking_matches_exhaustive_scan_with_measured_times() {
    check_with_measured_times(QUICK_NEED_COUNT);
}

#[test]
#[ignore = "suite: capacity"]
fn ranking_matches_exhaustive_scan_for_many_needs() {
    check_with_estimated_times(RANDOM_NEED_COUNT);
    check_with_measured_times(RANDOM_NEED_COUNT);
}

fn check_with_estimated_times(need_count: u32) {
    let country = Country::new(FACILITY_COUNT);
    let index = ServiceIndex::build(&country.world.ledger);
    assert_matches_exhaustive_scan(country, &index, need_count);
}

fn check_with_measured_times(need_count: u32) {
    let mut country = Country::new(FACILITY_COUNT);
    let travel_times = Arc::new(country.travel_times());
    let index = ServiceIndex::build(&country.world.ledger).with_travel_times(travel_times);
    assert_matches_exhaustive_scan(country, &index, need_count);
}

fn assert_matches_exhaustive_scan(mut country: Country, index: &ServiceIndex, need_count: u32) {
    let mut met = 0;
    for number in 0..need_count {
        let mut query = country.query();
        let world = &country.world;
        let search = |query: &Query| rank(index, &world.ledger, query, world.now).candidates;
        if number % 5 == 0 {
            // Mark every service that the search finds as having declined, so that the search below
            // must skip them.
            query.skipped_services = search(&query).iter().map(|found| found.service).collect();
            query.skipped_services.sort_unstable();
        }
        let found = search(&query);
        assert_eq!(found, exhaustive_scan(world, index, &query), "need {number}: {query:?}");
        met += u32::from(!found.is_empty());
    }
    assert!(met > need_count / 2, "only {met} needs had candidates: too few to test the order");
}
