//! Command-line arguments of `cupo demo`.

use i18n::{localize, t};
use input::values;
use std::path::PathBuf;
use std::time::Duration;

/// Arguments of the demo: three servers with a synthetic country.
#[derive(Clone, Debug, clap::Args)]
pub struct Demo {
    /// Number of facilities.
    #[arg(long, default_value_t = 3_000, value_name = "N",
        value_parser = clap::value_parser!(u32).range(32..=99_999),
        help = localize(t!("help-demo-number-facilities")))]
    pub facilities: u32,
    /// Seed for generating the synthetic country.
    #[arg(long, default_value_t = 1, value_name = "N",
        help = localize(t!("help-demo-seed-synthetic-data")))]
    pub seed: u64,
    /// Bookings per second.
    #[arg(long, default_value_t = 100, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=100_000),
        help = localize(t!("help-demo-bookings-per-second")))]
    pub rate: u32,
    /// Data directory. Defaults to a temporary directory.
    #[arg(long, value_name = "DIR", help = localize(t!("help-demo-data-directory")))]
    pub data: Option<PathBuf>,
    /// Keep the data on exit.
    #[arg(long, help = localize(t!("help-demo-keep-data-exit")))]
    pub keep: bool,
    /// Exit after this duration.
    #[arg(long = "for", value_parser = values::parse_duration, value_name = "60s",
        help = localize(t!("help-demo-exit-after-duration")))]
    pub duration: Option<Duration>,
    /// Start without sample appointments and referrals.
    #[arg(long, help = localize(t!("help-demo-no-sample-cases")))]
    pub no_sample_cases: bool,
    /// Kill and restart the leader repeatedly, then verify that no booking was lost.
    #[arg(long, help = localize(t!("help-demo-run-non-interactively")))]
    pub check: bool,
}
