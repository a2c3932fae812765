//! `simulations hunt`: runs seeds until a mutant built into this binary is detected.

use super::mutants::planted::{Tier, planted};
use super::run::nodes_of;
use super::{exit, say};
use crate::cluster::{Judge, Plan, run as live};
use crate::model_test;
use std::process::ExitCode;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

/// The mutant to run.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// Its name in `simulations/mutants`; its file says which check must catch it, and within how
    /// many seeds
    name: String,
}

/// Timeout of one run: a hundred times its duration on an idle machine.
const PATIENCE: Duration = Duration::from_secs(30);
/// Number of commands in each model test scenario.
const COMMANDS: u64 = 1_500;

/// Prints the number of seeds needed and the violation. Prints `nothing` and exits with 1 if the
/// mutant survived.
pub fn run(arguments: &Arguments) -> ExitCode {
    let bugs = match planted() {
        Ok(bugs) => bugs,
        Err(error) => {
            eprintln!("{error}");
            return exit(false);
        }
    };
    let names: Vec<_> = bugs.iter().map(|bug| bug.name.clone()).collect();
    let Some(bug) = bugs.into_iter().find(|bug| bug.name == arguments.name) else {
        let Arguments { name } = arguments;
        eprintln!("unknown source mutant {name}; the mutants are:\n  {}", names.join("\n  "));
        return exit(false);
    };
    let mut seeds = bug.from..bug.from + bug.within;
    let seen = match &bug.tier {
        Tier::Model => seeds.find_map(|seed| Some((seed, told(seed - 1)?))),
        Tier::Cluster(judges) => seeds.find_map(|seed| Some((seed, lived(seed, judges)?))),
    };
    match &seen {
        Some((seed, seen)) => {
            say!("{} {}", seed - bug.from + 1, seen.replace('\n', " "));
        }
        None => say!("nothing"),
    }
    exit(seen.is_some())
}

/// Runs the model test for this seed and returns the mismatch, if any.
fn told(seed: u64) -> Option<String> {
    let failure = model_test::run(seed, COMMANDS, None).failure?;
    Some(format!("model: {}", failure.mismatch))
}

/// Runs the cluster simulation for this seed and returns a violation found by one of `judges`. A
/// mutant can make a run hang; it is then abandoned and the next seed is tried.
fn lived(seed: u64, judges: &[Judge]) -> Option<String> {
    let plan = Plan { seed, nodes: nodes_of(seed, 0), seconds: 20, mutant: None, show: false };
    let (verdicts, verdict) = mpsc::channel();
    thread::spawn(move || drop(verdicts.send(live(plan))));
    let violations = verdict.recv_timeout(PATIENCE).ok()?.violations;
    let seen = violations.into_iter().find(|seen| judges.contains(&seen.judge));
    seen.map(|seen| seen.to_string())
}
