//! Places the casualties of one site through the real router and ledger, and compares their time to
//! treatment with the optimum.
//!
//! The simulated hospitals have teams that work in parallel, whereas the router assumes evenly
//! spaced starts. The results therefore do not rely on the router's own estimate of the wait.

mod city;
mod network;

pub use city::{BEDS_MIN, City, Hospital};

use ledger::model::QueueRule;
use network::Network;
use synthetic::SeededRng;

/// The number of beds for which a hospital has one idle team. Assumed.
pub const BEDS_PER_TEAM: u32 = 75;

/// The most idle teams of one hospital. Assumed.
pub const TEAMS_MAX: u32 = 6;

/// The parameters of a simulation. All but the seed must be positive.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    /// Patients per incident.
    pub patients: u32,
    /// The number of incidents. Each starts with idle hospitals.
    pub incidents: u32,
    /// The share of each hospital's beds that is free.
    pub free_percent: u32,
    /// The time that a team needs for one patient, at most an hour.
    pub treatment_minutes: u32,
    /// The seed for the sites.
    pub seed: u64,
}

/// Each patient's time from the incident to the start of treatment, in seconds.
#[derive(Clone, Debug, Default)]
pub struct TreatmentTimes(Vec<u32>);

/// The times to treatment under each ranking.
#[derive(Clone, Debug, Default)]
pub struct Results {
    /// Without queues: the nearest free bed.
    pub nearest: TreatmentTimes,
    /// With queues, when each referral is committed before the next search.
    pub sequential: TreatmentTimes,
    /// With queues, when all searches run before the first commit.
    pub concurrent: TreatmentTimes,
    /// The best possible assignment.
    pub optimum: TreatmentTimes,
}

impl TreatmentTimes {
    /// Returns the mean.
    #[must_use]
    pub fn mean_minutes(&self) -> f64 {
        self.0.iter().copied().map(f64::from).sum::<f64>() / self.0.len() as f64 / 60.0
    }

    /// Returns the 90th percentile.
    #[must_use]
    pub fn p90_minutes(&self) -> f64 {
        let mut sorted = self.0.clone();
        sorted.sort_unstable();
        sorted.truncate((sorted.len() * 9).div_ceil(10));
        sorted.last().map_or(0.0, |seconds| f64::from(*seconds) / 60.0)
    }
}

impl Hospital {
    fn teams(&self) -> u32 {
        (self.beds / BEDS_PER_TEAM).clamp(1, TEAMS_MAX)
    }

    const fn free_beds(&self, options: &Options) -> u32 {
        (self.beds * options.free_percent).div_ceil(100)
    }
}

/// Simulates the incidents under each ranking.
///
/// # Errors
/// Fails if the city has no site or too few free beds, or if a patient is not placed.
pub fn simulate(city: &City, options: &Options) -> Result<Results, String> {
    let patients = options.patients;
    let free: Vec<u32> = city.hospitals.iter().map(|it| it.free_beds(options)).collect();
    let total: u32 = free.iter().sum();
    if total < patients {
        return Err(format!(
            "only {total} beds are free: lower --patients or raise --free-percent"
        ));
    }
    if city.sites.is_empty() {
        return Err("the file needs a facility besides the receiving hospitals, as a site".into());
    }
    let plain = Network::new(city, options, None)?;
    let queued = Network::new(city, options, Some(QueueRule::new(0)))?;
    let mut rng = SeededRng::new(options.seed, 0);
    let mut results = Results::default();
    for _ in 0..options.incidents {
        let site = *rng.pick(&city.sites);
        let travel = plain.travel_seconds(site)?;
        let times = |counts: &[u32]| start_times(city, options, &travel, counts);
        results.nearest.0.extend(times(&plain.place(site, patients, 1)?));
        results.sequential.0.extend(times(&queued.place(site, patients, 1)?));
        results.concurrent.0.extend(times(&queued.place(site, 1, patients)?));
        // A hospital's start times never decrease, so the earliest of all are a valid assignment.
        let mut possible = times(&free);
        possible.sort_unstable();
        results.optimum.0.extend(possible.into_iter().take(patients as usize));
    }
    Ok(results)
}

/// Returns when each treatment starts, given each hospital's travel time and number of patients.
fn start_times(city: &City, options: &Options, travel: &[u32], patients: &[u32]) -> Vec<u32> {
    let treatment = options.treatment_minutes * 60;
    let mut times = Vec::new();
    for ((hospital, travel), patients) in city.hospitals.iter().zip(travel).zip(patients) {
        times.extend((0..*patients).map(|nth| travel + nth / hospital.teams() * treatment));
    }
    times
}

#[cfg(test)]
mod tests;
