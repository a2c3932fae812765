//! `simulations run`: runs cluster simulations for a range of seeds.

use super::bounds::Seeds;
use super::{exit, say, seed};
use crate::cluster::{Deed, Fault, Plan, Struck, Verdict, run as live};
use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

/// Maximum number of violations shown per seed.
const SHOWN_MAX: usize = 5;
/// From this many seeds on, every expected activity must have occurred, because one that never
/// occurs is never checked.
const EVERYTHING: u64 = 100;

/// The seeds to run, and their parameters.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    seeds: Seeds,
    /// The first seed
    #[arg(long, default_value_t = 1, value_parser = seed)]
    from: u64,
    /// Number of nodes; 0 uses three, and five for every fourth seed
    #[arg(long, default_value_t = 0, value_parser = nodes)]
    nodes: u64,
    /// Duration of fault injection, in simulated seconds
    #[arg(long, default_value_t = 20, value_parser = clap::value_parser!(u64).range(1..=3_600))]
    seconds: u64,
}

/// Totals over all seeds.
#[derive(Default)]
struct Sum {
    asked: usize,
    revisions: u64,
    seconds: u64,
    broken: u64,
    faults: BTreeMap<Fault, Struck>,
    deeds: BTreeMap<Deed, u64>,
}

/// Parses `--nodes`. A cluster needs at least three to survive the loss of a machine.
pub fn nodes(text: &str) -> Result<u64, String> {
    match text.parse() {
        Ok(nodes @ (0 | 3..=7)) => Ok(nodes),
        _ => Err(String::from("expected 3 to 7, or 0 for the default")),
    }
}

/// Returns the number of nodes for a seed: `asked`, or the default if it is 0.
pub const fn nodes_of(seed: u64, asked: u64) -> u64 {
    match (asked, seed % 4) {
        (0, 0) => 5,
        (0, _) => 3,
        _ => asked,
    }
}

/// Runs the seeds. Exits with 1 on a violation, or if an expected activity never occurred in many
/// seeds.
pub fn run(arguments: &Arguments) -> ExitCode {
    let began = Instant::now();
    let sum = Mutex::new(Sum::default());
    let (done, enough) = arguments.seeds.each(arguments.from, |seed| {
        let nodes = nodes_of(seed, arguments.nodes);
        let plan = Plan { seed, nodes, seconds: arguments.seconds, mutant: None, show: false };
        let verdict = live(plan);
        let mut sum = sum.lock().unwrap_or_else(PoisonError::into_inner);
        sum.add(&verdict);
        explain(&plan, &verdict);
        true
    });
    let sum = sum.into_inner().unwrap_or_else(PoisonError::into_inner);
    let took = began.elapsed().as_secs_f64();
    let pace = 60.0 * done as f64 / took;
    let Sum { asked, revisions, seconds, broken, .. } = sum;
    say!(
        "{done} seeds, {broken} failed; {asked} requests, {revisions} committed, {seconds} \
         simulated s in {took:.1} s: {pace:.0} seeds per minute"
    );
    sum.show();
    let missing = if done < EVERYTHING { Vec::new() } else { sum.missing() };
    missing.iter().for_each(|what| say!("never happened: {what}"));
    exit(broken == 0 && missing.is_empty() && enough)
}

/// Prints a run's violations and the command that reproduces them.
fn explain(plan: &Plan, verdict: &Verdict) {
    let Plan { seed, nodes, seconds, .. } = plan;
    if verdict.violations.is_empty() {
        return;
    }
    say!("seed {seed} ({}):", verdict.hash);
    verdict.violations.iter().take(SHOWN_MAX).for_each(|violation| say!("  {violation}"));
    say!(
        "  {} in total; to reproduce: cargo run -p simulations -- replay --seed {seed} \
         --nodes {nodes} --seconds {seconds}",
        verdict.violations.len()
    );
}

impl Sum {
    fn add(&mut self, verdict: &Verdict) {
        self.asked += verdict.asked;
        self.revisions += verdict.revisions;
        self.seconds += verdict.seconds;
        self.broken += u64::from(!verdict.violations.is_empty());
        for (fault, struck) in &verdict.faults {
            let sum = self.faults.entry(*fault).or_default();
            sum.planned += struck.planned;
            sum.met += struck.met;
        }
        for (deed, count) in &verdict.deeds {
            *self.deeds.entry(*deed).or_default() += count;
        }
    }

    /// Prints the counts of activities and faults.
    fn show(&self) {
        for (deed, count) in &self.deeds {
            say!("{deed:<32} {count:>9}");
        }
        say!("{:<32} {:>9} {:>9}", "fault", "planned", "met");
        for (fault, Struck { planned, met }) in &self.faults {
            say!("{:<32} {planned:>9} {met:>9}", format!("{fault:?}").to_lowercase());
        }
    }

    /// Returns the expected activities and faults that never occurred.
    fn missing(&self) -> Vec<String> {
        let deeds = Deed::expected().into_iter().filter(|deed| !self.deeds.contains_key(deed));
        let met = |fault: &Fault| self.faults.get(fault).is_some_and(|struck| struck.met > 0);
        let faults = Fault::all().filter(|fault| !met(fault));
        let faults = faults.map(|fault| format!("a fault with an effect: {fault:?}"));
        deeds.map(|deed| deed.to_string()).chain(faults).collect()
    }
}
