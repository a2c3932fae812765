//! `simulations mutants`: mutation testing of the checkers.
//!
//! Some mutants are in the simulated disk, network and clients, and are switched on at run time
//! ([`seams`]). The others are text replacements in the product's source ([`planted`]). These are
//! all applied to a copy of the source, each behind a switch ([`switches`]); the copy is built once
//! and run for each mutant ([`workshop`]).

pub mod planted;
mod seams;
mod switches;
mod workshop;

use super::bounds::Bounds;
use super::{exit, say};
use planted::{Planted, planted};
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
    only: Option<Kind>,
    /// Run only every Nth source mutant
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..))]
    every: u64,
    /// Offset that selects and rotates the source mutants
    #[arg(long, default_value_t = 0)]
    turn: u64,
    #[command(flatten)]
    bounds: Bounds,
}

/// Where a mutant is injected.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Kind {
    /// In the simulated disk, network and clients
    Seams,
    /// In the source of the product
    Source,
}

/// The result for one mutant.
struct Row {
    name: String,
    /// The crate that it is in, or `(seam)`.
    room: String,
    /// Number of seeds within which it must be caught.
    within: u64,
    took: Duration,
    end: End,
}

/// The outcome of running a mutant.
enum End {
    /// It was caught after this many seeds, with this violation.
    Caught(u64, String),
    /// It survived. Holds the description of what it breaks.
    Missed(String),
    /// It could not be run.
    Broken(String),
}

/// The command that reruns one mutant.
const REPEATED_BY: &str = "repeat: cargo run -p simulations -- mutants";
/// Maximum width of a shown violation: enough to identify the invariant.
const COLUMNS_MAX: usize = 160;

/// Prints a line for each mutant. Exits with 1 if one was not caught within its seeds.
pub fn run(arguments: &Arguments) -> ExitCode {
    let Arguments { names, only, every, turn, bounds } = arguments;
    let wanted = |name: &str| names.is_empty() || names.iter().any(|named| named == name);
    let bugs = match planted() {
        Ok(bugs) => bugs,
        Err(error) => return fail(&error),
    };
    let unknown =
        names.iter().find(|name| !bugs.iter().any(|b| b.name == **name) && !seams::is_one(name));
    if let Some(unknown) = unknown {
        return fail(&strange(unknown, &bugs));
    }
    let began = Instant::now();
    let mut sum = Sum { bugs: 0, missed: 0 };
    if *only != Some(Kind::Source) {
        let seams = seams::all().filter(|(mutant, ..)| wanted(&seams::name(*mutant)));
        let seams = seams.take_while(|_| bounds.leave_time(began));
        seams.for_each(|seam| sum.add(&seams::look_for(seam)));
    }
    let bugs = bugs.into_iter().filter(|bug| wanted(&bug.name)).zip(*turn..);
    let bugs = bugs.filter(|(_, place)| place.is_multiple_of(*every)).map(|(bug, _)| bug);
    let mut bugs: Vec<Planted> = bugs.collect();
    if *only != Some(Kind::Seams) && !bugs.is_empty() {
        let first = turn % bugs.len() as u64;
        bugs.rotate_left(first as usize);
        if let Err(error) = workshop::look_for(bugs, bounds, |row| sum.add(&row)) {
            return fail(&error);
        }
    }
    let Sum { bugs, missed } = sum;
    say!("{bugs} mutants, {missed} not caught, {:.0} s", began.elapsed().as_secs_f64());
    exit(bounds.are_met(bugs, "bugs") && missed == 0)
}

struct Sum {
    bugs: u64,
    missed: u64,
}

impl Sum {
    fn add(&mut self, row: &Row) {
        say!("{row}");
        self.bugs += 1;
        self.missed += u64::from(!matches!(row.end, End::Caught(..)));
    }
}

impl fmt::Display for Row {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { name, room, within, took, end } = self;
        write!(f, "{name:<44} {room:<8} {:>5.1} s  ", took.as_secs_f64())?;
        match end {
            End::Caught(seeds, by) => {
                let by: String = by.chars().take(COLUMNS_MAX).collect();
                write!(f, "seed {seeds} of {within}  {by}")
            }
            End::Missed(breaks) => write!(f, "NOT CAUGHT in {within} seeds: {breaks}"),
            End::Broken(why) => write!(f, "NOT RUN: {why}"),
        }?;
        let caught = matches!(end, End::Caught(..));
        if caught { Ok(()) } else { write!(f, "  {REPEATED_BY} {name}") }
    }
}

/// Returns the error for an unknown mutant name, with the list of valid names.
fn strange(name: &str, bugs: &[Planted]) -> String {
    let mut names: Vec<String> = seams::all().map(|(mutant, ..)| seams::name(mutant)).collect();
    names.extend(bugs.iter().map(|bug| bug.name.clone()));
    names.sort_unstable();
    format!("unknown mutant {name}; the mutants are:\n  {}", names.join("\n  "))
}

fn fail(error: &str) -> ExitCode {
    eprintln!("{error}");
    ExitCode::FAILURE
}
