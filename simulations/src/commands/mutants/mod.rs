//! `simulations mutants`: the judges judged, by every bug there is.
//!
//! Some bugs sit at the seams, in disk, network and clients, and are switched on ([`seams`]). The
//! others are in the product itself, which has no switch for them: each is a text that replaces
//! another ([`planted`]) in a copy of the source that has all of them, each behind a switch
//! ([`switches`]); the copy is built once and run for each ([`workshop`]).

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

/// Which bugs.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The bugs' names; all without one
    names: Vec<String>,
    /// Only those of one kind
    #[arg(long)]
    only: Option<Kind>,
    /// Of those in the source, only every second, third and so on
    #[arg(long, default_value_t = 1, value_parser = clap::value_parser!(u64).range(1..))]
    every: u64,
    /// Which of them to begin with
    #[arg(long, default_value_t = 0)]
    turn: u64,
    #[command(flatten)]
    bounds: Bounds,
}

/// Where bugs are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Kind {
    /// In the simulated disk, network and clients
    Seams,
    /// In the source of the product
    Source,
}

/// What became of one bug.
struct Row {
    name: String,
    /// The room it is in, or the seam.
    room: String,
    /// Within how many seeds it must be caught.
    within: u64,
    took: Duration,
    end: End,
}

/// How the search for a bug ended.
enum End {
    /// So many seeds it took, and this was seen.
    Caught(u64, String),
    /// Nobody saw it, although it breaks this.
    Missed(String),
    /// It could not be looked for.
    Broken(String),
}

/// Looks for one bug again.
const REPEATED_BY: &str = "repeat: cargo run -p simulations -- mutants";
/// Columns of what was seen that are shown: enough to know which promise was broken.
const COLUMNS_MAX: usize = 160;

/// A line for each bug; 1 when one was not caught within its seeds.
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
    say!("{bugs} bugs, {missed} not caught, {:.0} s", began.elapsed().as_secs_f64());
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
            End::Broken(why) => write!(f, "NOT LOOKED FOR: {why}"),
        }?;
        let caught = matches!(end, End::Caught(..));
        if caught { Ok(()) } else { write!(f, "  {REPEATED_BY} {name}") }
    }
}

/// That there is no bug of this name, and which there are.
fn strange(name: &str, bugs: &[Planted]) -> String {
    let mut names: Vec<String> = seams::all().map(|(mutant, ..)| seams::name(mutant)).collect();
    names.extend(bugs.iter().map(|bug| bug.name.clone()));
    names.sort_unstable();
    format!("there is no bug {name}; there are:\n  {}", names.join("\n  "))
}

fn fail(error: &str) -> ExitCode {
    eprintln!("{error}");
    ExitCode::FAILURE
}
