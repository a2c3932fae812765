//! `simulations run`: runs cluster simulations for a range of seeds.

use super::limits::SeedBudget;
use super::{exit_code, outln, parse_seed};
use crate::cluster::{Activity, Fault, FaultCounts, RunConfig, RunResult, run as live};
use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

/// Maximum number of violations shown per seed.
const SHOWN_VIOLATIONS_MAX: usize = 5;
/// In a run of at least this many seeds, every expected activity must occur, because an activity
/// that never occurs is never checked.
const FULL_COVERAGE_SEEDS: u64 = 100;

/// The seeds to run, and their parameters.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    seeds: SeedBudget,
    /// The first seed
    #[arg(long, default_value_t = 1, value_parser = parse_seed)]
    from: u64,
    /// Number of nodes; 0 uses three, and five for every fourth seed
    #[arg(long, default_value_t = 0, value_parser = parse_node_count)]
    nodes: u64,
    /// Duration of fault injection, in simulated seconds
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u64).range(1..=3_600))]
    seconds: u64,
}

/// Totals over all seeds.
#[derive(Default)]
struct Totals {
    requests: usize,
    revisions: u64,
    seconds: u64,
    failed: u64,
    faults: BTreeMap<Fault, FaultCounts>,
    activities: BTreeMap<Activity, u64>,
}

/// Parses `--nodes`. A cluster needs at least three to survive the loss of a machine.
pub fn parse_node_count(text: &str) -> Result<u64, String> {
    match text.parse() {
        Ok(nodes @ (0 | 3..=7)) => Ok(nodes),
        _ => Err(String::from("expected 3 to 7, or 0 for the default")),
    }
}

/// Returns the number of nodes for a seed: `requested`, or the default if it is 0.
pub const fn node_count(seed: u64, requested: u64) -> u64 {
    match (requested, seed % 4) {
        (0, 0) => 5,
        (0, _) => 3,
        _ => requested,
    }
}

/// Runs the seeds. Exits with 1 on a violation, or if at least `FULL_COVERAGE_SEEDS` seeds ran and
/// an expected activity never occurred.
pub fn run(arguments: &Arguments) -> ExitCode {
    let started = Instant::now();
    let totals = Mutex::new(Totals::default());
    let (done, enough) = arguments.seeds.run_each(arguments.from, |seed| {
        let nodes = node_count(seed, arguments.nodes);
        let config =
            RunConfig { seed, nodes, seconds: arguments.seconds, mutant: None, show_trace: false };
        let result = live(config);
        let mut totals = totals.lock().unwrap_or_else(PoisonError::into_inner);
        totals.add(&result);
        print_failure(&config, &result);
        true
    });
    let totals = totals.into_inner().unwrap_or_else(PoisonError::into_inner);
    let took = started.elapsed().as_secs_f64();
    let rate = 60.0 * done as f64 / took;
    let Totals { requests, revisions, seconds, failed, .. } = totals;
    outln!(
        "{done} seeds, {failed} failed; {requests} requests, {revisions} committed, {seconds} \
         simulated s in {took:.1} s: {rate:.0} seeds per minute"
    );
    totals.print_counts();
    let missing = if done < FULL_COVERAGE_SEEDS { Vec::new() } else { totals.missing_coverage() };
    missing.iter().for_each(|name| outln!("never happened: {name}"));
    exit_code(failed == 0 && missing.is_empty() && enough)
}

/// Prints a run's violations and the command that reproduces them.
fn print_failure(config: &RunConfig, result: &RunResult) {
    let RunConfig { seed, nodes, seconds, .. } = config;
    if result.violations.is_empty() {
        return;
    }
    outln!("seed {seed} ({}):", result.hash);
    result
        .violations
        .iter()
        .take(SHOWN_VIOLATIONS_MAX)
        .for_each(|violation| outln!("  {violation}"));
    outln!(
        "  {} in total; to reproduce: cargo run -p simulations -- replay --seed {seed} \
         --nodes {nodes} --seconds {seconds}",
        result.violations.len()
    );
}

impl Totals {
    fn add(&mut self, result: &RunResult) {
        self.requests += result.requests;
        self.revisions += result.revisions;
        self.seconds += result.seconds;
        self.failed += u64::from(!result.violations.is_empty());
        for (fault, counts) in &result.faults {
            let totals = self.faults.entry(*fault).or_default();
            totals.planned += counts.planned;
            totals.effective += counts.effective;
        }
        for (activity, count) in &result.activity {
            *self.activities.entry(*activity).or_default() += count;
        }
    }

    /// Prints the counts of activities and faults.
    fn print_counts(&self) {
        for (activity, count) in &self.activities {
            outln!("{activity:<32} {count:>9}");
        }
        outln!("{:<32} {:>9} {:>9}", "fault", "planned", "met");
        for (fault, FaultCounts { planned, effective }) in &self.faults {
            outln!("{:<32} {planned:>9} {effective:>9}", format!("{fault:?}").to_lowercase());
        }
    }

    /// Returns the expected activities and faults that never occurred.
    fn missing_coverage(&self) -> Vec<String> {
        let activities = Activity::all_expected()
            .into_iter()
            .filter(|activity| !self.activities.contains_key(activity));
        let effective =
            |fault: &Fault| self.faults.get(fault).is_some_and(|counts| counts.effective > 0);
        let faults = Fault::all()
            .filter(|fault| !effective(fault))
            .map(|fault| format!("a fault with an effect: {fault:?}"));
        activities.map(|activity| activity.to_string()).chain(faults).collect()
    }
}
