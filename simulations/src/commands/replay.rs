//! `simulations replay`: reruns one seed.

use super::run::{node_count, parse_node_count};
use super::{exit_code, outln};
use crate::cluster::{Mutant, RunConfig, run as live};
use std::process::ExitCode;

/// The seed to rerun, and its parameters.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// The seed
    #[arg(long)]
    seed: u64,
    /// Number of nodes; 0 uses three, or five if the seed is a multiple of four, as `run` does
    #[arg(long, default_value_t = 0, value_parser = parse_node_count)]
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
    let Arguments { seed, seconds, mutant, trace: show_trace, .. } = *arguments;
    let nodes = node_count(seed, arguments.nodes);
    let result = live(RunConfig { seed, nodes, seconds, mutant, show_trace });
    outln!("seed {seed}: trace {}, {} requests", result.hash, result.requests);
    result.violations.iter().for_each(|violation| outln!("  {violation}"));
    exit_code(result.violations.is_empty())
}
