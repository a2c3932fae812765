//! Builds a scenario for the synthetic country. Demand by kind, time and place follows published
//! volumes and assumed distributions.

mod demand;
mod distributions;

use super::scenario::{
    Assumption, FacilityClosure, InitialPatient, Scenario, Surge, exchange_institutions,
    parent_institution,
};
use calendar::{LocalDate, LocalTime, Zone};
use demand::DemandModel;
use geography::STATES;
use ledger::model::{Moment, ServiceKind, Specialty};
use std::collections::BTreeSet;
use synthetic::{Establishment, SeededRng, SyntheticCountry};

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
const INITIAL_OCCUPANCY_PERMILLE: u32 = 520;

/// The RNG stream number for the initial occupancy. It is the highest number, because the simulated
/// days use the streams from 0 up.
const OCCUPANCY_RNG_STREAM: u64 = u64::MAX;

/// Returns the first simulated day: Monday, 1 March 2027. In that year, booking and the exchange of
/// patients between institutions start.
fn first_day() -> LocalDate {
    LocalDate::new(2027, 3, 1).expect("a date")
}

/// Builds the scenario.
///
/// # Errors
/// Fails if a closure names an unknown facility.
pub fn scenario(options: &Options) -> Result<Scenario, String> {
    let country = SyntheticCountry { seed: options.seed, facilities: options.facilities };
    let establishments: Vec<Establishment> =
        country.establishments().filter_map(assign_institution).collect();
    let closures: Result<Vec<_>, String> = options
        .closures
        .iter()
        .map(|(clues, day)| {
            let position = establishments
                .iter()
                .position(|facility| facility.record.clues.to_string() == *clues);
            let establishment = position.ok_or_else(|| {
                format!("facility {clues} does not exist in the three institutions of this country")
            })?;
            Ok(FacilityClosure { establishment, day: day + WARM_UP_DAYS })
        })
        .collect();
    let surges = options.surges.iter().map(|surge| Surge {
        first: surge.first.saturating_add(WARM_UP_DAYS),
        last: surge.last.saturating_add(WARM_UP_DAYS),
        ..*surge
    });
    let midnight = LocalTime::new(0, 0, 0).expect("midnight");
    let start = Zone::UTC.moment(first_day(), midnight).expect("UTC has no gaps or repeated times");
    let volumes = DemandModel::new(options, &establishments, surges.collect(), start);
    Ok(Scenario {
        title: format!(
            "A capacity simulation of {} days in a synthetic country of {} facilities",
            options.days,
            establishments.len()
        ),
        start,
        days: options.days + WARM_UP_DAYS,
        warm_up: WARM_UP_DAYS,
        institutions: exchange_institutions(),
        initial_patients: initial_patients(options.seed, &establishments),
        assumptions: assumptions(options, &volumes),
        establishments,
        closures: closures?,
        is_silent: Box::new(|_, _| false),
        demand: Box::new(volumes),
    })
}

/// Returns the INEGI number of the state with this two-letter code.
#[must_use]
pub fn state_number_from_code(letters: &str) -> Option<u8> {
    let position = STATES.iter().position(|state| state.clues_prefix == letters);
    position.and_then(|position| u8::try_from(position + 1).ok())
}

/// Replaces a facility's institution with the one that it counts as in the simulation: IMSS, ISSSTE
/// or IMSS-Bienestar. Returns `None` if the facility belongs to none of these three.
fn assign_institution(mut facility: Establishment) -> Option<Establishment> {
    let institution = parent_institution(facility.record.profile.institution.as_str())?;
    facility.record.profile.institution = institution;
    Some(facility)
}

fn initial_patients(seed: u64, establishments: &[Establishment]) -> Vec<InitialPatient> {
    let mut rng = SeededRng::new(seed, OCCUPANCY_RNG_STREAM);
    let mut initial_patients = Vec::new();
    for (establishment, facility) in establishments.iter().enumerate() {
        for (service, put) in facility.record.services.iter().enumerate() {
            let (ServiceKind::Bed(kind), Some(beds)) = (put.profile.kind, put.beds) else {
                continue;
            };
            let stay = distributions::stay_seconds(kind.area);
            let taken = (0..beds).filter(|_| rng.below(1_000) < INITIAL_OCCUPANCY_PERMILLE).count();
            initial_patients.extend((0..taken).map(|_| InitialPatient {
                establishment,
                service,
                remaining_seconds: rng.below(stay),
            }));
        }
    }
    initial_patients
}

/// Returns the outpatient specialties that the country's hospitals offer.
fn specialties(establishments: &[Establishment]) -> Vec<Specialty> {
    let hospitals = establishments
        .iter()
        .filter(|facility| facility.record.services.iter().any(|put| put.profile.kind.is_bed()));
    let kinds =
        hospitals.flat_map(|facility| facility.record.services.iter().map(|put| put.profile.kind));
    let specialties = kinds.filter_map(|kind| match kind {
        ServiceKind::Outpatient(specialty) => Some(specialty),
        _ => None,
    });
    specialties.collect::<BTreeSet<_>>().into_iter().collect()
}

fn assumptions(options: &Options, volumes: &DemandModel) -> Vec<Assumption> {
    let assumption = |subject, value: String, source| Assumption { subject, value, source };
    let mut all = vec![
        assumption(
            "Admissions",
            format!(
                "16,000 a day nationwide for 120,000 beds; here {} a day for {} beds",
                volumes.admissions_per_day(),
                volumes.beds
            ),
            "Ssa press release (16,000 a day); 120,000 beds assumed",
        ),
        assumption(
            "Specialist visits",
            format!(
                "96,000 a day (IMSS 29.2 million and IMSS-Bienestar 6 million a year); here \
                 {} a day, in proportion to beds",
                volumes.visits_per_day()
            ),
            "IMSS and IMSS-Bienestar, 2025; ISSSTE not included",
        ),
        assumption("Scale", format!("{} ‰ of both volumes", options.scale_permille), "chosen"),
        assumption("Seed", options.seed.to_string(), "chosen"),
        assumption(
            "Patients' institution",
            "that of the requesting facility; admissions in proportion to its beds, visits \
             equally for all facilities"
                .into(),
            "assumed",
        ),
        assumption(
            "Initial occupancy",
            format!("{INITIAL_OCCUPANCY_PERMILLE} ‰; {WARM_UP_DAYS} warm-up days are not counted"),
            "assumed",
        ),
    ];
    all.extend(options.surges.iter().map(|Surge { state, permille, first, last }| {
        let state = STATES.get(usize::from(*state).wrapping_sub(1)).map_or("?", |state| state.name);
        let days = format!("from day {} to day {}", first + 1, last + 1);
        assumption(
            "Surge",
            format!("{permille} ‰ of the usual demand in {state}, {days}"),
            "chosen",
        )
    }));
    all.extend(options.closures.iter().map(|(clues, day)| {
        assumption("Facility closure", format!("{clues}, on day {}", day + 1), "chosen")
    }));
    all.extend(distributions::assumptions());
    all.extend(super::scenario::behaviour_assumptions());
    all
}

/// Converts a local second of the day to a UTC second of the day, using the zone's offset at `now`.
fn utc_second(zone: Zone, now: Moment, local: u32) -> u64 {
    let ahead = i64::from(zone.to_local(now).offset_seconds);
    (i64::from(local) - ahead).rem_euclid(86_400).unsigned_abs()
}
