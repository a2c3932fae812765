//! The subcommands, one file each.

mod bounds;
pub mod drill;
pub mod failover;
pub mod hunt;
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

/// Maximum first seed, and maximum number of seeds, chosen so that their sum cannot overflow.
const SEEDS_MAX: u64 = 1 << 62;

/// Parses a seed.
fn seed(text: &str) -> Result<u64, String> {
    let within = text.parse().ok().filter(|seed| *seed <= SEEDS_MAX);
    within.ok_or_else(|| format!("expected a number of at most {SEEDS_MAX}"))
}

/// Parses a number of seeds.
fn seeds(text: &str) -> Result<u64, String> {
    seed(text)
        .ok()
        .filter(|seeds| *seeds > 0)
        .ok_or_else(|| format!("expected a number from 1 to {SEEDS_MAX}"))
}

/// Prints a line, and exits if stdout is closed, as after `head`.
fn tell(line: fmt::Arguments<'_>) {
    if writeln!(io::stdout(), "{line}").is_err() {
        std::process::exit(1);
    }
}

/// Like `println`, but exits quietly if stdout is closed.
macro_rules! say {
    ($($line:tt)*) => { $crate::commands::tell(format_args!($($line)*)) };
}
use say;

/// Returns the exit code for success or failure.
const fn exit(good: bool) -> ExitCode {
    if good { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Simulates a scenario under every exchange mode, writes the report, and prints its headline.
fn compared(scenario: Result<Scenario, String>, to: &Path) -> ExitCode {
    let written = scenario.and_then(|scenario| {
        eprintln!("{}: simulating five exchange modes, two at a time", scenario.title);
        let lived = compare(&scenario, |one| {
            eprintln!("{}: {} commands", one.exchange, one.ended.commands);
        });
        report::write(to, &scenario, &lived)?;
        Ok(report::headline(&lived))
    });
    match written {
        Ok(headline) => say!("{headline}\n\nFull report: {}", to.join("report.md").display()),
        Err(why) => {
            eprintln!("{why}");
            return exit(false);
        }
    }
    exit(true)
}
