//! Mutants in the simulated disk, network and clients, which are switched on in this binary.

use super::{End, Row};
use crate::cluster::{Judge, Mutant, Plan, run as live};
use crate::commands::run::nodes_of;
use std::time::Instant;

/// Returns all of them, each with its seed limit and the checkers that must catch it.
pub fn all() -> impl Iterator<Item = (Mutant, u64, &'static [Judge])> {
    Mutant::ALL.into_iter()
}

/// Returns a mutant's name, as used here and by `replay`.
pub fn name(mutant: Mutant) -> String {
    let value = clap::ValueEnum::to_possible_value(&mutant);
    value.map(|value| value.get_name().to_owned()).unwrap_or_default()
}

/// Returns a mutant's description.
fn breaks(mutant: Mutant) -> String {
    let value = clap::ValueEnum::to_possible_value(&mutant);
    value.and_then(|value| value.get_help().map(ToString::to_string)).unwrap_or_default()
}

/// Returns whether one of these mutants has this name.
pub fn is_one(called: &str) -> bool {
    all().any(|(mutant, ..)| name(mutant) == called)
}

/// Runs seeds with a mutant switched on until one of its checkers catches it.
pub fn look_for((mutant, within, judges): (Mutant, u64, &[Judge])) -> Row {
    let began = Instant::now();
    let seen = (1..=within).find_map(|seed| {
        let nodes = nodes_of(seed, 0);
        let plan = Plan { seed, nodes, seconds: 20, mutant: Some(mutant), show: false };
        let mut violations = live(plan).violations.into_iter();
        let seen = violations.find(|seen| judges.contains(&seen.judge));
        seen.map(|seen| End::Caught(seed, seen.to_string()))
    });
    Row {
        name: name(mutant),
        room: String::from("(seam)"),
        within,
        took: began.elapsed(),
        end: seen.unwrap_or_else(|| End::Missed(breaks(mutant))),
    }
}
