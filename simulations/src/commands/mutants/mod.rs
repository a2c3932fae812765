//! `simulations mutants`: mutation testing of the checkers.
//!
//! Some mutants are in the simulated disk, network and clients, and are switched on at run time
//! (`seams`). The others are text replacements in the product's source ([`source`]). These are all
//! applied to a copy of the source, each behind a switch (`switches`); the copy is built once and
//! run for each mutant (`runner`).

mod runner;
mod seams;
pub mod source;
mod switches;

use super::limits::Limits;
use super::{exit_code, outln};
use source::{SourceMutant, load_mutants};
use std::fmt;
use std::process::ExitCode;
use std::time::{Duration, Instant};

/// The mutants to run.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// Names of the mutants; all by default
    names: Vec<String>,
    /// Run only mutants of this kind
    #[arg(long)]
    only: Option<MutantKind>,
    /// Run only every Nth source mutant
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..))]
    every: u64,
    /// Offset into the list of source mutants; changes which ones --every selects and which runs
    /// first
    #[arg(long, default_value_t = 0)]
    turn: u64,
    #[command(flatten)]
    bounds: Limits,
}

/// Where a mutant is injected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum MutantKind {
    /// In the simulated disk, network and clients
    Seams,
    /// In the source of the product
    Source,
}

/// The result for one mutant.
struct MutantResult {
    name: String,
    /// The crate that contains the mutant, or `(seam)` if it is in the simulated disk, network or
    /// clients.
    crate_name: String,
    /// The number of seeds within which the mutant must be caught.
    seed_limit: u64,
    took: Duration,
    outcome: MutantOutcome,
}

/// The outcome of running a mutant.
enum MutantOutcome {
    /// A checker caught the mutant. Holds the number of seeds that it took and the violation found.
    Caught(u64, String),
    /// No checker caught the mutant. Holds the description of the injected bug.
    Missed(String),
    /// The mutant could not be run. Holds the error message.
    Failed(String),
}

/// The command that reruns one mutant.
const RERUN_COMMAND: &str = "repeat: cargo run -p simulations -- mutants";
/// Maximum width of a shown violation: enough to identify the invariant.
const COLUMNS_MAX: usize = 160;

/// Runs the selected mutants and prints a line for each. Exits with 1 if a mutant was not caught
/// within its seed limit.
pub fn run(arguments: &Arguments) -> ExitCode {
    let Arguments { names, only, every, turn, bounds } = arguments;
    let wanted = |name: &str| names.is_empty() || names.iter().any(|named| named == name);
    let mutants = match load_mutants() {
        Ok(mutants) => mutants,
        Err(error) => return fail(&error),
    };
    let unknown =
        names.iter().find(|name| !mutants.iter().any(|b| b.name == **name) && !seams::exists(name));
    if let Some(unknown) = unknown {
        return fail(&unknown_name_error(unknown, &mutants));
    }
    let started = Instant::now();
    let mut totals = Totals { mutants: 0, missed: 0 };
    if *only != Some(MutantKind::Source) {
        let seams = seams::all()
            .filter(|(mutant, ..)| wanted(&seams::name(*mutant)))
            .take_while(|_| bounds.has_time_left(started));
        seams.for_each(|seam| totals.add(&seams::run_mutant(seam)));
    }
    let mut mutants: Vec<SourceMutant> = mutants
        .into_iter()
        .filter(|source_mutant| wanted(&source_mutant.name))
        .zip(*turn..)
        .filter(|(_, position)| position.is_multiple_of(*every))
        .map(|(source_mutant, _)| source_mutant)
        .collect();
    if *only != Some(MutantKind::Seams) && !mutants.is_empty() {
        let first = turn % mutants.len() as u64;
        mutants.rotate_left(first as usize);
        if let Err(error) = runner::run_mutants(mutants, bounds, |row| totals.add(&row)) {
            return fail(&error);
        }
    }
    let Totals { mutants, missed } = totals;
    outln!("{mutants} mutants, {missed} not caught, {:.0} s", started.elapsed().as_secs_f64());
    exit_code(bounds.check_minimum(mutants, "bugs") && missed == 0)
}

struct Totals {
    mutants: u64,
    missed: u64,
}

impl Totals {
    fn add(&mut self, row: &MutantResult) {
        outln!("{row}");
        self.mutants += 1;
        self.missed += u64::from(!matches!(row.outcome, MutantOutcome::Caught(..)));
    }
}

impl fmt::Display for MutantResult {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, crate_name, seed_limit, took, outcome } = self;
        write!(f, "{name:<44} {crate_name:<8} {:>5.1} s  ", took.as_secs_f64())?;
        match outcome {
            MutantOutcome::Caught(seeds, violation) => {
                let violation: String = violation.chars().take(COLUMNS_MAX).collect();
                write!(f, "seed {seeds} of {seed_limit}  {violation}")
            }
            MutantOutcome::Missed(breaks) => {
                write!(f, "NOT CAUGHT in {seed_limit} seeds: {breaks}")
            }
            MutantOutcome::Failed(error) => write!(f, "NOT RUN: {error}"),
        }?;
        let caught = matches!(outcome, MutantOutcome::Caught(..));
        if caught { Ok(()) } else { write!(f, "  {RERUN_COMMAND} {name}") }
    }
}

/// Returns the error for an unknown mutant name, with the list of valid names.
fn unknown_name_error(name: &str, mutants: &[SourceMutant]) -> String {
    let mut names: Vec<String> = seams::all().map(|(mutant, ..)| seams::name(mutant)).collect();
    names.extend(mutants.iter().map(|source_mutant| source_mutant.name.clone()));
    names.sort_unstable();
    format!("unknown mutant {name}; the mutants are:\n  {}", names.join("\n  "))
}

fn fail(error: &str) -> ExitCode {
    eprintln!("{error}");
    ExitCode::FAILURE
}
