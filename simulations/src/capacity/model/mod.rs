//! Builds a scenario for the synthetic country. Demand by kind, time and place follows published
//! volumes and assumed distributions.

mod demand;
mod shapes;

use super::scenario::{Assumption, Closure, Former, Scenario, Surge, belongs_to, services};
use calendar::{LocalDate, LocalTime, Zone};
use demand::Volumes;
use geography::STATES;
use ledger::model::{Moment, ServiceKind, Specialty};
use std::collections::BTreeSet;
use synthetic::{Chance, Establishment, Nation};

/// The parameters of a synthetic scenario.
#[derive(Clone, Debug)]
pub struct Options {
    /// The RNG seed.
    pub seed: u64,
    /// Number of facilities, including those of institutions outside the exchange.
    pub facilities: u32,
    /// Number of days counted in the results.
    pub days: u32,
    /// Demand, in thousandths of the usual volume.
    pub scale_permille: u32,
    /// Demand surges. Their days are relative to the first counted day.
    pub surges: Vec<Surge>,
    /// Facilities that close: the CLUES and the day.
    pub closures: Vec<(String, u32)>,
}

/// Days simulated before counting starts, so that the initial occupancy no longer affects the
/// results.
const WARM_UP_DAYS: u32 = 3;

/// Beds occupied at the start, per thousand.
const FORMER_PERMILLE: u32 = 520;

/// The random stream for the initial occupancy. Streams from 0 up belong to the days.
const FORMER_STREAM: u64 = u64::MAX;

/// Returns Monday, 1 March 2027. Booking and exchange between institutions start in that year.
fn first_day() -> LocalDate {
    LocalDate::new(2027, 3, 1).expect("a date")
}

/// Builds the scenario.
///
/// # Errors
/// Fails if a closure names an unknown facility.
pub fn scenario(options: &Options) -> Result<Scenario, String> {
    let nation = Nation { seed: options.seed, facilities: options.facilities };
    let establishments: Vec<Establishment> = nation.establishments().filter_map(within).collect();
    let closures = options.closures.iter().map(|(clues, day)| {
        let found = establishments.iter().position(|one| one.record.clues.to_string() == *clues);
        let establishment = found.ok_or_else(|| {
            format!("facility {clues} does not exist in the three institutions of this country")
        })?;
        Ok(Closure { establishment, day: day + WARM_UP_DAYS })
    });
    let closures: Result<Vec<_>, String> = closures.collect();
    let surges = options.surges.iter().map(|surge| Surge {
        first: surge.first.saturating_add(WARM_UP_DAYS),
        last: surge.last.saturating_add(WARM_UP_DAYS),
        ..*surge
    });
    let midnight = LocalTime::new(0, 0, 0).expect("midnight");
    let start = Zone::UTC.moment(first_day(), midnight).expect("UTC has no gaps or repeated times");
    let volumes = Volumes::of(options, &establishments, surges.collect(), start);
    Ok(Scenario {
        title: format!(
            "A capacity simulation of {} days in a synthetic country of {} facilities",
            options.days,
            establishments.len()
        ),
        start,
        days: options.days + WARM_UP_DAYS,
        warm_up: WARM_UP_DAYS,
        institutions: services(),
        former: former(options.seed, &establishments),
        assumptions: assumptions(options, &volumes),
        establishments,
        closures: closures?,
        silent: Box::new(|_, _| false),
        demand: Box::new(volumes),
    })
}

/// Returns the INEGI number of the state with this two-letter code.
#[must_use]
pub fn state_of_letters(letters: &str) -> Option<u8> {
    let found = STATES.iter().position(|state| state.letters == letters);
    found.and_then(|found| u8::try_from(found + 1).ok())
}

/// Assigns a facility to its parent institution. Returns `None` if that is not one of the three in
/// the exchange.
fn within(mut one: Establishment) -> Option<Establishment> {
    let institution = belongs_to(one.record.profile.institution.as_str())?;
    one.record.profile.institution = institution;
    Some(one)
}

fn former(seed: u64, establishments: &[Establishment]) -> Vec<Former> {
    let mut chance = Chance::new(seed, FORMER_STREAM);
    let mut former = Vec::new();
    for (establishment, one) in establishments.iter().enumerate() {
        for (service, put) in one.record.services.iter().enumerate() {
            let (ServiceKind::Bed(kind), Some(beds)) = (put.profile.kind, put.beds) else {
                continue;
            };
            let stay = shapes::stay_seconds(kind.area);
            let taken = (0..beds).filter(|_| chance.below(1_000) < FORMER_PERMILLE).count();
            former.extend((0..taken).map(|_| Former {
                establishment,
                service,
                seconds: chance.below(stay),
            }));
        }
    }
    former
}

/// Returns the outpatient specialties that the country's hospitals offer.
fn specialties(establishments: &[Establishment]) -> Vec<Specialty> {
    let hospitals = establishments
        .iter()
        .filter(|one| one.record.services.iter().any(|put| put.profile.kind.is_bed()));
    let kinds = hospitals.flat_map(|one| one.record.services.iter().map(|put| put.profile.kind));
    let specialties = kinds.filter_map(|kind| match kind {
        ServiceKind::Outpatient(specialty) => Some(specialty),
        _ => None,
    });
    specialties.collect::<BTreeSet<_>>().into_iter().collect()
}

fn assumptions(options: &Options, volumes: &Volumes) -> Vec<Assumption> {
    let told = |about, value: String, source| Assumption { about, value, source };
    let mut all = vec![
        told(
            "Admissions",
            format!(
                "16,000 a day nationwide for 120,000 beds; here {} a day for {} beds",
                volumes.admissions_a_day(),
                volumes.beds
            ),
            "Ssa press release (16,000 a day); 120,000 beds assumed",
        ),
        told(
            "Specialist visits",
            format!(
                "96,000 a day (IMSS 29.2 million and IMSS-Bienestar 6 million a year); here \
                 {} a day, in proportion to beds",
                volumes.visits_a_day()
            ),
            "IMSS and IMSS-Bienestar, 2025; ISSSTE not included",
        ),
        told("Scale", format!("{} ‰ of both volumes", options.scale_permille), "chosen"),
        told("Seed", options.seed.to_string(), "chosen"),
        told(
            "Patients' institution",
            "that of the requesting facility; admissions in proportion to its beds, visits \
             equally for all facilities"
                .into(),
            "assumed",
        ),
        told(
            "Initial occupancy",
            format!("{FORMER_PERMILLE} ‰; {WARM_UP_DAYS} warm-up days are not counted"),
            "assumed",
        ),
    ];
    all.extend(options.surges.iter().map(|Surge { state, permille, first, last }| {
        let state = STATES.get(usize::from(*state).wrapping_sub(1)).map_or("?", |state| state.name);
        let days = format!("from day {} to day {}", first + 1, last + 1);
        told("Surge", format!("{permille} ‰ of the usual demand in {state}, {days}"), "chosen")
    }));
    all.extend(options.closures.iter().map(|(clues, day)| {
        told("Facility closure", format!("{clues}, on day {}", day + 1), "chosen")
    }));
    all.extend(shapes::assumptions());
    all.extend(super::scenario::habits());
    all
}

/// Converts a local second of the day to a UTC second of the day, using the zone's offset at `now`.
fn utc_second(zone: Zone, now: Moment, local: u32) -> u64 {
    let ahead = i64::from(zone.local(now).offset_seconds);
    (i64::from(local) - ahead).rem_euclid(86_400).unsigned_abs()
}
