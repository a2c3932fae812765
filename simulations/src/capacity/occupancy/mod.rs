//! A scenario of what hospitals reported in 2020 and 2021: the daily occupancy of their beds, in
//! percent, from which beds, arrivals and stays are made as `assumptions.rs` says.
//!
//! Enter at [`scenario`]. Files are read in `reading.rs`, cleaned in `series.rs`; what a percentage
//! becomes is in `hospitals.rs` (beds, positions) and `arrivals.rs` (patients).

mod arrivals;
mod assumptions;
mod hospitals;
mod reading;
mod series;

use super::patient::Patient;
use super::scenario::{Demand, Scenario, services};
use arrivals::Arrivals;
use assumptions::assumptions;
use calendar::{LocalDate, LocalTime, Zone};
use hospitals::Hospital;
use ledger::model::{AgeGroup, BedArea, BedType, Moment};
use std::path::PathBuf;

/// What is replayed.
#[derive(Clone, Debug)]
pub struct Options {
    /// Where the files are.
    pub data: PathBuf,
    /// The first day, `YYYY-MM-DD`.
    pub from: LocalDate,
    /// The last day.
    pub until: LocalDate,
    /// Which beds.
    pub beds: Beds,
    /// Of a thousand patients so many are emergencies.
    pub emergencies_permille: u16,
    /// What chance draws from.
    pub seed: u64,
}

/// Beds of which hospitals reported the occupancy.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Beds {
    /// Beds with a ventilator
    Ventilator,
    /// Intensive care
    Intensive,
    /// General beds
    General,
}

impl Beds {
    /// Of a thousand beds of a hospital so many were of this kind for respiratory patients in the
    /// epidemic. Assumed.
    const fn permille(self) -> u32 {
        match self {
            Self::Ventilator => 100,
            Self::Intensive => 60,
            Self::General => 300,
        }
    }

    /// The mean stay, in days. Assumed.
    const fn stay_days(self) -> u32 {
        match self {
            Self::Ventilator | Self::Intensive => 11,
            Self::General => 8,
        }
    }

    const fn kind(self) -> BedType {
        let (area, ventilator, censable) = match self {
            Self::Ventilator => (BedArea::Intensive, true, false),
            Self::Intensive => (BedArea::Intensive, false, false),
            Self::General => (BedArea::General, false, true),
        };
        BedType { area, age: AgeGroup::Adult, isolation: false, ventilator, censable }
    }

    const fn name(self) -> &'static str {
        match self {
            Self::Ventilator => "beds with a ventilator",
            Self::Intensive => "intensive care beds",
            Self::General => "general beds",
        }
    }
}

/// The scenario of these options.
///
/// # Errors
/// What is missing or cannot be read, and what to do.
pub fn scenario(options: &Options) -> Result<Scenario, String> {
    let (first, last) = (day_number(options.from), day_number(options.until));
    if first > last {
        return Err(format!("--from {} is after --until {}", options.from, options.until));
    }
    let days = u32::try_from(last - first + 1).map_err(|_| String::from("too many days"))?;
    let read = reading::read(&options.data, options.beds, first, days)?;
    let hospitals = hospitals::of(&read, options);
    if hospitals.is_empty() {
        return Err(format!(
            "no hospital of the three services reported {} from {} to {}",
            options.beds.name(),
            options.from,
            options.until
        ));
    }
    let start = Moment::from_seconds(first * 86_400);
    let arrivals = Arrivals::of(&hospitals, options, start);
    let silent: Vec<Vec<bool>> = hospitals.iter().map(Hospital::silent).collect();
    Ok(Scenario {
        title: format!(
            "A replay of {} in {} hospitals, {} to {}",
            options.beds.name(),
            hospitals.len(),
            options.from,
            options.until
        ),
        start,
        days,
        warm_up: 0,
        institutions: services(),
        former: arrivals.former(),
        closures: Vec::new(),
        silent: Box::new(move |day, hospital| {
            silent[hospital].get(day as usize).copied().unwrap_or(false)
        }),
        assumptions: assumptions(options, &hospitals, &read.left_out),
        establishments: hospitals.into_iter().map(|one| one.establishment).collect(),
        demand: Box::new(arrivals),
    })
}

/// A day, counted from 1970.
fn day_number(date: LocalDate) -> u64 {
    let midnight = LocalTime::new(0, 0, 0).expect("midnight");
    let begins = Zone::UTC.moment(date, midnight).expect("UTC has every time once");
    begins.seconds() / 86_400
}

impl Demand for Arrivals {
    fn day(&self, day: u32) -> Vec<Patient> {
        self.patients(day)
    }
}
