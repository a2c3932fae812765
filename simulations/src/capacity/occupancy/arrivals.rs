//! Derives patient arrivals and lengths of stay from occupancy percentages.

use super::Options;
use super::hospitals::Hospital;
use crate::capacity::patient::{Patient, PatientNeed};
use crate::capacity::scenario::InitialPatient;
use ledger::model::{InstitutionCode, Moment, Triage};
use synthetic::SeededRng;

/// Occupancy in percent at or above which a hospital counts as full. A full hospital turns patients
/// away, so its occupancy understates the real arrivals.
pub const FULL_OCCUPANCY_PERCENT: u8 = 95;

/// While a hospital is full, its arrivals are estimated from this many of the latest days on which
/// it was not full.
pub const ARRIVAL_ESTIMATE_DAYS: usize = 28;

/// Maximum ratio of estimated arrivals to discharges while a hospital is full. The estimate is
/// capped because a small hospital may have filled up in a single day, and that rate would not
/// continue every day.
pub const FULL_ARRIVAL_RATIO_MAX: i64 = 2;

/// How long a patient waits for a bed, in seconds. No patient may stay in the emergency department
/// over 12 hours for reasons attributable to the service (NOM-027-SSA3-2013, 5.6).
pub const MAX_WAIT_SECONDS: u32 = 12 * 3_600;

/// The RNG stream number for the initial occupancy. It is the highest number, because the simulated
/// days use the streams from 0 up.
const OCCUPANCY_RNG_STREAM: u64 = u64::MAX;

/// The derived arrivals of all hospitals.
pub struct Arrivals {
    seed: u64,
    start: Moment,
    need: PatientNeed,
    stay_seconds: u32,
    emergencies_permille: u16,
    hospitals: Vec<HospitalArrivals>,
}

/// One hospital's initial patients and daily arrivals, derived from its reported occupancy.
struct HospitalArrivals {
    home: InstitutionCode,
    /// Number of beds occupied at the start.
    initial_patients: u32,
    /// Number of arrivals on each day.
    arrivals: Vec<u32>,
}

impl Arrivals {
    pub fn from_occupancy(hospitals: &[Hospital], options: &Options, start: Moment) -> Self {
        let kind = options.beds.kind();
        let stay_days = options.beds.stay_days();
        let series = hospitals.iter().map(|hospital| HospitalArrivals {
            home: hospital.institution,
            initial_patients: hospital
                .occupancy_percent
                .first()
                .copied()
                .flatten()
                .map_or(0, |percent| (hospital.beds * u32::from(percent) + 50) / 100),
            arrivals: arrivals(&hospital.occupancy_percent, hospital.beds, stay_days),
        });
        Self {
            seed: options.seed,
            start,
            need: PatientNeed::Bed { area: kind.area, age: kind.age, ventilator: kind.ventilator },
            stay_seconds: stay_days * 86_400,
            emergencies_permille: options.emergencies_permille,
            hospitals: series.collect(),
        }
    }

    /// Generates the patients who are in beds at the start. Their remaining stay is uniform, up to
    /// twice the mean.
    pub fn initial_patients(&self) -> Vec<InitialPatient> {
        let mut rng = SeededRng::new(self.seed, OCCUPANCY_RNG_STREAM);
        let all = self
            .hospitals
            .iter()
            .enumerate()
            .flat_map(|(at, hospital)| (0..hospital.initial_patients).map(move |_| at));
        let initial_patients = all.map(|establishment| {
            let remaining_seconds = rng.below(2 * self.stay_seconds);
            InitialPatient { establishment, service: 0, remaining_seconds }
        });
        initial_patients.collect()
    }

    /// Generates the patients who arrive on a day.
    pub fn patients(&self, day: u32) -> Vec<Patient> {
        let mut rng = SeededRng::new(self.seed, day.into());
        let midnight = self.start.plus_seconds(u64::from(day) * 86_400);
        let mut patients = Vec::new();
        for (origin, hospital) in self.hospitals.iter().enumerate() {
            for _ in 0..hospital.arrivals.get(day as usize).copied().unwrap_or(0) {
                let urgent = rng.below(1_000) < self.emergencies_permille.into();
                patients.push(Patient {
                    requested_at: midnight.plus_seconds(rng.below(86_400).into()),
                    origin: u32::try_from(origin).unwrap_or(0),
                    home: hospital.home,
                    need: self.need,
                    triage: if urgent { Triage::Orange } else { Triage::Yellow },
                    consent_threshold: u16::try_from(rng.between(1, 1_000)).unwrap_or(1_000),
                    // The length of stay is uniformly distributed from one third to five thirds of
                    // the mean stay.
                    stay_seconds: self.stay_seconds / 3 + rng.below(self.stay_seconds / 3 * 4),
                    max_wait_seconds: MAX_WAIT_SECONDS,
                    seed: u64::try_from(rng.nonzero_u128() >> 64).unwrap_or(0),
                });
            }
        }
        patients.sort_by_key(|patient| patient.requested_at);
        patients
    }
}

/// Returns the arrivals on each day: the next day's occupancy minus the patients who stay.
/// Fractions and negative values carry over to the next day, so that fluctuating data does not
/// inflate the total. While a hospital is full, its arrivals are raised to the mean of its last
/// `ARRIVAL_ESTIMATE_DAYS` non-full days, with that mean capped at `FULL_ARRIVAL_RATIO_MAX` times
/// its discharges.
fn arrivals(percent: &[Option<u8>], beds: u32, stay_days: u32) -> Vec<u32> {
    const FIXED_POINT_SCALE: i64 = 1_000;
    let taken = |percent: u8| i64::from(beds) * i64::from(percent) * FIXED_POINT_SCALE / 100;
    let mut carried = 0;
    let mut uncensored = Vec::<i64>::new();
    let mut arrivals = Vec::with_capacity(percent.len());
    for (day, today) in percent.iter().enumerate() {
        let tomorrow = percent.get(day + 1).copied().flatten();
        let arrive = match (today, tomorrow) {
            (Some(today), tomorrow) => {
                let now = taken(*today);
                let next = taken(tomorrow.unwrap_or(*today));
                let derived = next - now + now / i64::from(stay_days.max(1));
                if *today >= FULL_OCCUPANCY_PERCENT {
                    let last =
                        &uncensored[uncensored.len().saturating_sub(ARRIVAL_ESTIMATE_DAYS)..];
                    let mean = last.iter().sum::<i64>().checked_div(last.len() as i64);
                    let cap = FULL_ARRIVAL_RATIO_MAX * now / i64::from(stay_days.max(1));
                    derived.max(mean.unwrap_or(0).clamp(0, cap))
                } else {
                    uncensored.push(derived);
                    derived
                }
            }
            (None, _) => 0,
        };
        carried += arrive;
        let whole = carried.max(0) / FIXED_POINT_SCALE;
        arrivals.push(u32::try_from(whole).unwrap_or(0));
        carried -= whole * FIXED_POINT_SCALE;
    }
    arrivals
}

#[cfg(test)]
mod tests {
    use super::*;

    fn from_occupancy(percent: &[i16], beds: u32, stay: u32) -> Vec<u32> {
        let percent = percent.iter().map(|percent| u8::try_from(*percent).ok());
        arrivals(&percent.collect::<Vec<_>>(), beds, stay)
    }

    #[test]
    fn arrivals_reproduce_the_next_days_occupancy() {
        // At a constant occupancy, arrivals equal discharges: 50 patients who stay 10 days give 5 a
        // day.
        assert_eq!(from_occupancy(&[50; 4], 100, 10), [5, 5, 5, 5]);
        // The rise from 50 % to 60 % adds ten arrivals to the usual five on the first day. After
        // the drop to 40 %, no arrivals are counted until the usual discharges have accounted for
        // the drop.
        assert_eq!(from_occupancy(&[50, 60, 40, 40, 40, 40], 100, 10), [15, 0, 0, 0, 0, 2]);
        // Half a patient a day gives one arrival every second day, because fractions carry over.
        assert_eq!(from_occupancy(&[50; 6], 10, 10), [0, 1, 0, 1, 0, 1]);
        // A hospital without data has no arrivals.
        assert_eq!(from_occupancy(&[50, -1, -1, 50], 100, 10), [5, 0, 0, 5]);
        assert_eq!(from_occupancy(&[], 100, 10), [0; 0]);
    }

    #[test]
    fn full_hospital_keeps_its_earlier_arrival_rate() {
        // About twenty patients arrive per day until the hospital is full. From then on, its
        // occupancy alone would imply only ten.
        let filling = [40, 54, 68, 80, 92, 100, 100, 100];
        let arriving = from_occupancy(&filling, 100, 10);
        let before: u32 = arriving[..5].iter().sum::<u32>() / 5;
        assert!(before > 16, "{arriving:?}");
        assert!(arriving[5..].iter().all(|day| *day >= before), "{arriving:?}");
        assert_eq!(
            from_occupancy(&[100, 100], 100, 10),
            [10, 10],
            "there are no earlier days to estimate from"
        );
    }
}
