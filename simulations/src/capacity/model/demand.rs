//! Generates each day's patients from the volumes and distributions, with one random stream per
//! day.

use super::distributions::{
    ADMISSION_HOUR_WEIGHTS, ADMISSION_KINDS, ADMISSION_TRIAGE_WEIGHTS, ADMISSION_WEEKDAY_WEIGHTS,
    VISIT_HOUR_WEIGHTS, VISIT_MAX_WAIT_SECONDS, VISIT_WEEKDAY_WEIGHTS, max_wait_seconds,
    stay_seconds,
};
use super::{Options, specialties, utc_second};
use crate::capacity::patient::{Patient, PatientNeed};
use crate::capacity::scenario::{Demand, Surge};
use calendar::Zone;
use ledger::model::{InstitutionCode, Moment, ServiceKind, Specialty, Triage};
use synthetic::{Establishment, SeededRng};

/// Nationwide admissions per day.
const ADMISSIONS_PER_DAY: u64 = 16_000;

/// Number of beds nationwide, to which `ADMISSIONS_PER_DAY` and `VISITS_PER_DAY` refer. Assumed.
const NATIONWIDE_BEDS: u64 = 120_000;

/// Nationwide specialist visits per day, from 29.2 million a year at IMSS plus 6 million at
/// IMSS-Bienestar.
const VISITS_PER_DAY: u64 = 96_000;

/// The demand model: how many patients need a place each day, and at which facilities they request
/// it.
pub struct DemandModel {
    seed: u64,
    scale_permille: u64,
    start: Moment,
    surges: Vec<Surge>,
    origins: Vec<Origin>,
    specialties: Vec<Specialty>,
    /// Total number of beds in the country.
    pub beds: u64,
}

/// A facility at which patients request places.
#[derive(Clone, Copy)]
struct Origin {
    home: InstitutionCode,
    state: u8,
    zone: Zone,
    beds: u32,
}

/// The parameters for generating one day's admissions or visit requests.
#[derive(Clone, Copy)]
struct DemandParameters<'a> {
    expected: u64,
    hours: &'a [u32; 24],
    weights: &'a [u32],
}

impl DemandModel {
    pub fn new(
        options: &Options,
        establishments: &[Establishment],
        surges: Vec<Surge>,
        start: Moment,
    ) -> Self {
        let origins: Vec<Origin> = establishments
            .iter()
            .map(|item| {
                let wards = item
                    .record
                    .services
                    .iter()
                    .filter(|put| matches!(put.profile.kind, ServiceKind::Bed(_)));
                let profile = &item.record.profile;
                Origin {
                    home: profile.institution,
                    state: u8::try_from(profile.municipality / 1_000).unwrap_or(0),
                    zone: item.zone,
                    beds: wards.filter_map(|put| put.beds).sum(),
                }
            })
            .collect();
        Self {
            seed: options.seed,
            scale_permille: options.scale_permille.into(),
            start,
            surges,
            beds: origins.iter().map(|facility| u64::from(facility.beds)).sum(),
            specialties: specialties(establishments),
            origins,
        }
    }

    /// Returns the mean number of admissions per day.
    pub fn admissions_per_day(&self) -> u64 {
        ADMISSIONS_PER_DAY * self.beds * self.scale_permille / (NATIONWIDE_BEDS * 1_000)
    }

    /// Returns the mean number of visit requests per day.
    pub fn visits_per_day(&self) -> u64 {
        VISITS_PER_DAY * self.beds * self.scale_permille / (NATIONWIDE_BEDS * 1_000)
    }

    /// Returns each facility's relative share of the demand on `day`: `weight` × 100, scaled by the
    /// factor of any demand surge in the facility's state on that day.
    fn weights(&self, day: u32, weight: impl Fn(&Origin) -> u32) -> Vec<u32> {
        let all = self.origins.iter().map(|facility| {
            let surges = self.surges.iter().filter(|surge| {
                surge.state == facility.state && (surge.first..=surge.last).contains(&day)
            });
            let permille = surges.map(|surge| u64::from(surge.permille)).max().unwrap_or(1_000);
            let weighed = u64::from(weight(facility)) * permille / 10;
            u32::try_from(weighed).unwrap_or(u32::MAX)
        });
        all.collect()
    }

    /// Samples the day's number of patients from a binomial distribution. Its mean is
    /// `kind.expected`, scaled by the sum of the day's facility weights divided by `usual`, their
    /// sum without surges.
    fn sample_count(&self, rng: &mut SeededRng, kind: &DemandParameters<'_>, usual: u64) -> u64 {
        let weight: u64 = kind.weights.iter().map(|weight| u64::from(*weight)).sum();
        let expected = (kind.expected * weight).checked_div(usual).unwrap_or(0);
        (0..2 * expected).filter(|_| rng.percent_chance(50)).count() as u64
    }

    fn generate_patients(
        &self,
        rng: &mut SeededRng,
        day: u32,
        kind: &DemandParameters<'_>,
        usual: u64,
        mut need: impl FnMut(&mut SeededRng) -> (PatientNeed, Triage, u32),
    ) -> Vec<Patient> {
        let midnight = self.start.plus_seconds(u64::from(day) * 86_400);
        let sums: Vec<u64> = kind.weights.iter().scan(0, running_sum).collect();
        let total = sums.last().copied().unwrap_or(0);
        let count = if total == 0 { 0 } else { self.sample_count(rng, kind, usual) };
        let patients = (0..count).map(|_| {
            let at = u64::from(rng.below(u32::try_from(total).unwrap_or(u32::MAX)));
            let origin = sums.partition_point(|sum| *sum <= at);
            let facility = &self.origins[origin];
            let hour = rng.weighted_index(kind.hours.iter().copied());
            let local = u32::try_from(hour).unwrap_or(0) * 3_600 + rng.below(3_600);
            let (need, triage, stay_seconds) = need(rng);
            let max_wait = match need {
                PatientNeed::Bed { .. } => max_wait_seconds(triage),
                PatientNeed::Visit(_) => VISIT_MAX_WAIT_SECONDS,
            };
            Patient {
                requested_at: midnight.plus_seconds(utc_second(facility.zone, midnight, local)),
                origin: u32::try_from(origin).unwrap_or(0),
                home: facility.home,
                need,
                triage,
                consent_threshold: u16::try_from(rng.between(1, 1_000)).unwrap_or(1_000),
                stay_seconds,
                max_wait_seconds: max_wait,
                seed: u64::try_from(rng.nonzero_u128() >> 64).unwrap_or(0),
            }
        });
        patients.collect()
    }
}

fn running_sum(sum: &mut u64, weight: &u32) -> Option<u64> {
    *sum += u64::from(*weight);
    Some(*sum)
}

impl Demand for DemandModel {
    fn patients_of_day(&self, day: u32) -> Vec<Patient> {
        let mut rng = SeededRng::new(self.seed, day.into());
        let weekday = (day % 7) as usize;
        let beds = self.weights(day, |facility| facility.beds);
        let admissions = DemandParameters {
            expected: self.admissions_per_day() * u64::from(ADMISSION_WEEKDAY_WEIGHTS[weekday])
                / 1_000,
            hours: &ADMISSION_HOUR_WEIGHTS,
            weights: &beds,
        };
        let usual = self.beds * 100;
        let mut patients = self.generate_patients(&mut rng, day, &admissions, usual, |rng| {
            let kind = ADMISSION_KINDS
                [rng.weighted_index(ADMISSION_KINDS.iter().map(|item| item.permille))];
            let triage =
                rng.weighted_index(ADMISSION_TRIAGE_WEIGHTS.iter().map(|(_, permille)| *permille));
            let need =
                PatientNeed::Bed { area: kind.area, age: kind.age, ventilator: kind.ventilator };
            let mean = stay_seconds(kind.area);
            (need, ADMISSION_TRIAGE_WEIGHTS[triage].0, mean / 2 + rng.below(mean))
        });
        let equal_weights = self.weights(day, |_| 1);
        let visits = DemandParameters {
            expected: self.visits_per_day() * u64::from(VISIT_WEEKDAY_WEIGHTS[weekday]) / 1_000,
            hours: &VISIT_HOUR_WEIGHTS,
            weights: &equal_weights,
        };
        let usual = self.origins.len() as u64 * 100;
        patients.extend(self.generate_patients(&mut rng, day, &visits, usual, |rng| {
            (PatientNeed::Visit(*rng.pick(&self.specialties)), Triage::Green, 0)
        }));
        patients.sort_by_key(|patient| patient.requested_at);
        patients
    }
}
