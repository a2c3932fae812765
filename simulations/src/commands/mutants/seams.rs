//! Mutants in the simulated disk, network and clients, which are switched on in this binary.

use super::{MutantOutcome, MutantResult};
use crate::cluster::{Checker, Mutant, RunConfig, run as live};
use crate::commands::run::node_count;
use std::time::Instant;

/// Returns all mutants of the simulated disk, network and clients, each with the number of seeds
/// within which it must be caught and the checkers that must catch it.
pub fn all() -> impl Iterator<Item = (Mutant, u64, &'static [Checker])> {
    Mutant::ALL.into_iter()
}

/// Returns a mutant's name, as used here and by `replay`.
pub fn name(mutant: Mutant) -> String {
    let value = clap::ValueEnum::to_possible_value(&mutant);
    value.map(|value| value.get_name().to_owned()).unwrap_or_default()
}

/// Returns a mutant's description.
fn description(mutant: Mutant) -> String {
    let value = clap::ValueEnum::to_possible_value(&mutant);
    value.and_then(|value| value.get_help().map(ToString::to_string)).unwrap_or_default()
}

/// Returns whether one of these mutants has this name.
pub fn exists(wanted: &str) -> bool {
    all().any(|(mutant, ..)| name(mutant) == wanted)
}

/// Runs seeds with a mutant switched on until one of its checkers catches it.
pub fn run_mutant((mutant, seed_limit, checkers): (Mutant, u64, &[Checker])) -> MutantResult {
    let started = Instant::now();
    let caught = (1..=seed_limit).find_map(|seed| {
        let nodes = node_count(seed, 0);
        let config =
            RunConfig { seed, nodes, seconds: 20, mutant: Some(mutant), show_trace: false };
        let mut violations = live(config).violations.into_iter();
        let caught = violations.find(|caught| checkers.contains(&caught.checker));
        caught.map(|caught| MutantOutcome::Caught(seed, caught.to_string()))
    });
    MutantResult {
        name: name(mutant),
        crate_name: String::from("(seam)"),
        seed_limit,
        took: started.elapsed(),
        outcome: caught.unwrap_or_else(|| MutantOutcome::Missed(description(mutant))),
    }
}
