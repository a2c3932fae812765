//! Generates each day's patients from the volumes and distributions, with one random stream per
//! day.

use super::shapes::{
    ADMISSION_DAYS, ADMISSION_HOURS, ADMISSION_TRIAGE, ADMISSIONS, VISIT_DAYS, VISIT_HOURS,
    VISIT_PATIENCE_SECONDS, patience_seconds, stay_seconds,
};
use super::{Options, specialties, utc_second};
use crate::capacity::patient::{Patient, Wants};
use crate::capacity::scenario::{Demand, Surge};
use calendar::Zone;
use ledger::model::{InstitutionCode, Moment, ServiceKind, Specialty, Triage};
use synthetic::{Chance, Establishment};

/// Nationwide admissions per day.
const ADMISSIONS_A_DAY: u64 = 16_000;

/// The nationwide number of beds behind those admissions. Assumed.
const BEDS: u64 = 120_000;

/// Specialist visits per day: 29.2 million plus 6 million a year.
const VISITS_A_DAY: u64 = 96_000;

/// The demand model: volumes and their origins.
pub struct Volumes {
    seed: u64,
    scale_permille: u64,
    start: Moment,
    surges: Vec<Surge>,
    places: Vec<Place>,
    specialties: Vec<Specialty>,
    /// Total number of beds in the country.
    pub beds: u64,
}

/// A facility at which demand arises.
#[derive(Clone, Copy)]
struct Place {
    home: InstitutionCode,
    state: u8,
    zone: Zone,
    beds: u32,
}

/// The parameters of one kind of demand on one day.
#[derive(Clone, Copy)]
struct Kind<'a> {
    expected: u64,
    hours: &'a [u32; 24],
    weights: &'a [u32],
}

impl Volumes {
    pub fn of(
        options: &Options,
        establishments: &[Establishment],
        surges: Vec<Surge>,
        start: Moment,
    ) -> Self {
        let places = establishments.iter().map(|one| {
            let wards = one
                .record
                .services
                .iter()
                .filter(|put| matches!(put.profile.kind, ServiceKind::Bed(_)));
            let profile = &one.record.profile;
            Place {
                home: profile.institution,
                state: u8::try_from(profile.municipality / 1_000).unwrap_or(0),
                zone: one.zone,
                beds: wards.filter_map(|put| put.beds).sum(),
            }
        });
        let places: Vec<Place> = places.collect();
        Self {
            seed: options.seed,
            scale_permille: options.scale_permille.into(),
            start,
            surges,
            beds: places.iter().map(|place| u64::from(place.beds)).sum(),
            specialties: specialties(establishments),
            places,
        }
    }

    /// Returns the mean number of admissions per day.
    pub fn admissions_a_day(&self) -> u64 {
        ADMISSIONS_A_DAY * self.beds * self.scale_permille / (BEDS * 1_000)
    }

    /// Returns the mean number of visit requests per day.
    pub fn visits_a_day(&self) -> u64 {
        VISITS_A_DAY * self.beds * self.scale_permille / (BEDS * 1_000)
    }

    /// Returns each facility's weight on a day, increased during a surge.
    fn weights(&self, day: u32, weight: impl Fn(&Place) -> u32) -> Vec<u32> {
        let all = self.places.iter().map(|place| {
            let surges = self.surges.iter().filter(|surge| {
                surge.state == place.state && (surge.first..=surge.last).contains(&day)
            });
            let permille = surges.map(|surge| u64::from(surge.permille)).max().unwrap_or(1_000);
            let weighed = u64::from(weight(place)) * permille / 10;
            u32::try_from(weighed).unwrap_or(u32::MAX)
        });
        all.collect()
    }

    /// Samples the number of patients, from a binomial distribution around the expected value.
    fn drawn(&self, chance: &mut Chance, kind: &Kind<'_>, usual: u64) -> u64 {
        let weight: u64 = kind.weights.iter().map(|weight| u64::from(*weight)).sum();
        let expected = (kind.expected * weight).checked_div(usual).unwrap_or(0);
        (0..2 * expected).filter(|_| chance.percent(50)).count() as u64
    }

    fn patients(
        &self,
        chance: &mut Chance,
        day: u32,
        kind: &Kind<'_>,
        usual: u64,
        mut wants: impl FnMut(&mut Chance) -> (Wants, Triage, u32),
    ) -> Vec<Patient> {
        let midnight = self.start.plus_seconds(u64::from(day) * 86_400);
        let sums: Vec<u64> = kind.weights.iter().scan(0, running).collect();
        let total = sums.last().copied().unwrap_or(0);
        let count = if total == 0 { 0 } else { self.drawn(chance, kind, usual) };
        let patients = (0..count).map(|_| {
            let at = u64::from(chance.below(u32::try_from(total).unwrap_or(u32::MAX)));
            let origin = sums.partition_point(|sum| *sum <= at);
            let place = &self.places[origin];
            let hour = chance.weighted(kind.hours.iter().copied());
            let local = u32::try_from(hour).unwrap_or(0) * 3_600 + chance.below(3_600);
            let (wants, triage, stay_seconds) = wants(chance);
            let patience = match wants {
                Wants::Bed { .. } => patience_seconds(triage),
                Wants::Visit(_) => VISIT_PATIENCE_SECONDS,
            };
            Patient {
                asked: midnight.plus_seconds(utc_second(place.zone, midnight, local)),
                origin: u32::try_from(origin).unwrap_or(0),
                home: place.home,
                wants,
                triage,
                permits_from: u16::try_from(chance.between(1, 1_000)).unwrap_or(1_000),
                stay_seconds,
                patience_seconds: patience,
                chance: u64::try_from(chance.bits() >> 64).unwrap_or(0),
            }
        });
        patients.collect()
    }
}

fn running(sum: &mut u64, weight: &u32) -> Option<u64> {
    *sum += u64::from(*weight);
    Some(*sum)
}

impl Demand for Volumes {
    fn day(&self, day: u32) -> Vec<Patient> {
        let mut chance = Chance::new(self.seed, day.into());
        let weekday = (day % 7) as usize;
        let beds = self.weights(day, |place| place.beds);
        let admissions = Kind {
            expected: self.admissions_a_day() * u64::from(ADMISSION_DAYS[weekday]) / 1_000,
            hours: &ADMISSION_HOURS,
            weights: &beds,
        };
        let usual = self.beds * 100;
        let mut patients = self.patients(&mut chance, day, &admissions, usual, |chance| {
            let kind = ADMISSIONS[chance.weighted(ADMISSIONS.iter().map(|one| one.permille))];
            let triage = chance.weighted(ADMISSION_TRIAGE.iter().map(|(_, permille)| *permille));
            let wants = Wants::Bed { area: kind.area, age: kind.age, ventilator: kind.ventilator };
            let mean = stay_seconds(kind.area);
            (wants, ADMISSION_TRIAGE[triage].0, mean / 2 + chance.below(mean))
        });
        let alike = self.weights(day, |_| 1);
        let visits = Kind {
            expected: self.visits_a_day() * u64::from(VISIT_DAYS[weekday]) / 1_000,
            hours: &VISIT_HOURS,
            weights: &alike,
        };
        let usual = self.places.len() as u64 * 100;
        patients.extend(self.patients(&mut chance, day, &visits, usual, |chance| {
            (Wants::Visit(*chance.pick(&self.specialties)), Triage::Green, 0)
        }));
        patients.sort_by_key(|patient| patient.asked);
        patients
    }
}
