//! `simulations hunt`: runs seeds until they detect a source mutant, which is a deliberate bug
//! compiled into this binary.

use super::mutants::source::{SimulationTier, load_mutants};
use super::run::node_count;
use super::{exit_code, outln};
use crate::cluster::{Checker, RunConfig, run as live};
use crate::model_test;
use std::process::ExitCode;
use std::sync::mpsc;
use std::thread;
use std::time::Duration;

/// The mutant to run.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The mutant's name in `simulations/mutants`; its file there says which check must catch it,
    /// and within how many seeds
    name: String,
}

/// Timeout of one run: a hundred times as long as a run takes on an idle machine.
const RUN_TIMEOUT: Duration = Duration::from_secs(30);
/// Number of commands in each model test scenario.
const COMMANDS_PER_SCENARIO: u64 = 1_500;

/// Prints the number of seeds needed and the violation. Prints `nothing` and exits with 1 if the
/// mutant survived.
pub fn run(arguments: &Arguments) -> ExitCode {
    let mutants = match load_mutants() {
        Ok(mutants) => mutants,
        Err(error) => {
            eprintln!("{error}");
            return exit_code(false);
        }
    };
    let names: Vec<_> = mutants.iter().map(|mutant| mutant.name.clone()).collect();
    let Some(mutant) = mutants.into_iter().find(|mutant| mutant.name == arguments.name) else {
        let Arguments { name } = arguments;
        eprintln!("unknown source mutant {name}; the mutants are:\n  {}", names.join("\n  "));
        return exit_code(false);
    };
    let mut seeds = mutant.first_seed..mutant.first_seed + mutant.seed_limit;
    let violation = match &mutant.tier {
        SimulationTier::Model => seeds.find_map(|seed| Some((seed, run_model_seed(seed - 1)?))),
        SimulationTier::Cluster(checkers) => {
            seeds.find_map(|seed| Some((seed, run_cluster_seed(seed, checkers)?)))
        }
    };
    match &violation {
        Some((seed, violation)) => {
            outln!("{} {}", seed - mutant.first_seed + 1, violation.replace('\n', " "));
        }
        None => outln!("nothing"),
    }
    exit_code(violation.is_some())
}

/// Runs the model test for this seed and returns the mismatch, if any.
fn run_model_seed(seed: u64) -> Option<String> {
    let failure = model_test::run(seed, COMMANDS_PER_SCENARIO, None).failure?;
    Some(format!("model: {}", failure.mismatch))
}

/// Runs the cluster simulation for this seed and returns a violation found by one of `checkers`. A
/// mutant can make a run hang; it is then abandoned and the next seed is tried.
fn run_cluster_seed(seed: u64, checkers: &[Checker]) -> Option<String> {
    let config = RunConfig {
        seed,
        nodes: node_count(seed, 0),
        seconds: 20,
        mutant: None,
        show_trace: false,
    };
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || drop(sender.send(live(config))));
    let violations = receiver.recv_timeout(RUN_TIMEOUT).ok()?.violations;
    let violation = violations.into_iter().find(|violation| checkers.contains(&violation.checker));
    violation.map(|violation| violation.to_string())
}
