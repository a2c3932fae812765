//! `simulations replay`: reruns one seed.

use super::run::{nodes, nodes_of};
use super::{exit, say};
use crate::cluster::{Mutant, Plan, run as live};
use std::process::ExitCode;

/// The seed to rerun, and its parameters.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The seed
    #[arg(long)]
    seed: u64,
    /// Number of nodes; 0 uses the same default as `run`
    #[arg(long, default_value_t = 0, value_parser = nodes)]
    nodes: u64,
    /// Duration of fault injection, in simulated seconds
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u64).range(1..=3_600))]
    seconds: u64,
    /// A mutant to switch on
    #[arg(long)]
    mutant: Option<Mutant>,
    /// Print the trace on stderr
    #[arg(long)]
    trace: bool,
}

/// Runs the seed. Exits with 1 if there is a violation.
pub fn run(arguments: &Arguments) -> ExitCode {
    let Arguments { seed, seconds, mutant, trace: show, .. } = *arguments;
    let nodes = nodes_of(seed, arguments.nodes);
    let verdict = live(Plan { seed, nodes, seconds, mutant, show });
    say!("seed {seed}: trace {}, {} requests", verdict.hash, verdict.asked);
    verdict.violations.iter().for_each(|violation| say!("  {violation}"));
    exit(verdict.violations.is_empty())
}
