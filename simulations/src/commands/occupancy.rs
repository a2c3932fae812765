//! `simulations occupancy`: replays the occupancy that hospitals reported in 2020 and 2021 under
//! every exchange mode.

use super::{compare_and_report, parse_seed};
use crate::capacity::occupancy::{BedCategory, Options, scenario};
use calendar::LocalDate;
use std::path::PathBuf;
use std::process::ExitCode;

/// Arguments of the replay.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// Directory with red_irag_hospitals.csv, red_irag_occupancy_by_hospital.csv and
    /// clues_imss_bienestar.csv, optionally as .gz
    #[arg(long)]
    data: PathBuf,
    /// The first day
    #[arg(long, default_value = "2020-04-01", value_parser = parse_date)]
    from: LocalDate,
    /// The last day
    #[arg(long, default_value = "2021-02-05", value_parser = parse_date)]
    until: LocalDate,
    /// The kind of beds
    #[arg(long, value_enum, default_value = "ventilator")]
    beds: BedCategory,
    /// Emergencies per thousand patients
    #[arg(long, default_value_t = 500, value_parser = clap::value_parser!(u16).range(0..=1_000))]
    emergencies: u16,
    /// The seed for positions, lengths of stay and answers to offers
    #[arg(long, default_value_t = 1, value_parser = parse_seed)]
    seed: u64,
    /// Directory for the report
    #[arg(long)]
    to: PathBuf,
}

/// Replays the data under every exchange mode, and writes the report.
pub fn run(arguments: &Arguments) -> ExitCode {
    let Arguments { data, from, until, beds, emergencies, seed, to } = arguments;
    let options = Options {
        data: data.clone(),
        from: *from,
        until: *until,
        beds: *beds,
        emergencies_permille: *emergencies,
        seed: *seed,
    };
    compare_and_report(scenario(&options), to)
}

fn parse_date(text: &str) -> Result<LocalDate, String> {
    LocalDate::parse(text).map_err(|error| error.to_string())
}
