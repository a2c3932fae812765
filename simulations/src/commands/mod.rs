//! The subcommands, one file each.

pub mod alerts;
pub mod casualties;
pub mod drill;
pub mod failover;
pub mod hunt;
mod limits;
pub mod meta;
pub mod mistakes;
pub mod model;
pub mod mutants;
pub mod occupancy;
pub mod replay;
pub mod run;

use crate::capacity::{Scenario, compare, report};
use std::fmt;
use std::io::{self, Write};
use std::path::Path;
use std::process::ExitCode;

/// The limit on both the first seed and the number of seeds, chosen so that their sum cannot
/// overflow a `u64`.
const SEEDS_MAX: u64 = 1 << 62;

/// Parses a seed.
fn parse_seed(text: &str) -> Result<u64, String> {
    let valid = text.parse().ok().filter(|value| *value <= SEEDS_MAX);
    valid.ok_or_else(|| format!("expected a number of at most {SEEDS_MAX}"))
}

/// Parses a number of seeds.
fn parse_seed_count(text: &str) -> Result<u64, String> {
    parse_seed(text)
        .ok()
        .filter(|count| *count > 0)
        .ok_or_else(|| format!("expected a number from 1 to {SEEDS_MAX}"))
}

/// Prints a line. Exits the process if stdout is closed, for example when it is piped to `head`.
fn print_line(line: fmt::Arguments<'_>) {
    if writeln!(io::stdout(), "{line}").is_err() {
        std::process::exit(1);
    }
}

/// Like `println`, but exits quietly if stdout is closed.
macro_rules! outln {
    ($($line:tt)*) => { $crate::commands::print_line(format_args!($($line)*)) };
}
use outln;

/// Returns the exit code for success or failure.
const fn exit_code(success: bool) -> ExitCode {
    if success { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Simulates a scenario under every exchange mode, writes the report, and prints its headline.
fn compare_and_report(scenario: Result<Scenario, String>, to: &Path) -> ExitCode {
    let written = scenario.and_then(|scenario| {
        eprintln!("{}: simulating five exchange modes, two at a time", scenario.title);
        let results = compare(&scenario, |result| {
            eprintln!("{}: {} commands", result.exchange, result.final_state.commands);
        });
        report::write(to, &scenario, &results)?;
        Ok(report::headline(&results))
    });
    match written {
        Ok(headline) => outln!("{headline}\n\nFull report: {}", to.join("report.md").display()),
        Err(error) => {
            eprintln!("{error}");
            return exit_code(false);
        }
    }
    exit_code(true)
}
