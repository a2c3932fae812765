//! `simulations alerts`: checks that every emergency reaches a phone, for a range of seeds.

use super::limits::SeedBudget;
use super::{exit_code, outln, parse_seed};
use crate::cluster::{ALERT_BOUND_SECONDS, run_night};
use std::process::ExitCode;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicU64, AtomicUsize};

/// The seeds to run, and their rules.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    seeds: SeedBudget,
    /// The first seed
    #[arg(long, default_value_t = 1, value_parser = parse_seed)]
    from: u64,
    /// Use the last release's feature level instead of the newest
    #[arg(long)]
    last_release: bool,
}

/// Runs the seeds. Exits with 1 on a violation.
pub fn run(arguments: &Arguments) -> ExitCode {
    let [failed, told, texts] = [(); 3].map(|()| AtomicUsize::new(0));
    let longest = AtomicU64::new(0);
    let (done, enough) = arguments.seeds.run_each(arguments.from, |seed| {
        let result = run_night(seed, !arguments.last_release);
        for violation in &result.violations {
            outln!("seed {seed}: {violation}");
        }
        failed.fetch_add(usize::from(!result.violations.is_empty()), Relaxed);
        told.fetch_add(result.told_count, Relaxed);
        texts.fetch_add(result.text_count, Relaxed);
        longest.fetch_max(result.longest_wait_seconds, Relaxed);
        true
    });

    let [failed, told, texts] = [failed, told, texts].map(AtomicUsize::into_inner);
    let longest = longest.into_inner();
    outln!(
        "{done} seeds, {failed} failed; {texts} texts about {told} cases; the longest wait was \
         {longest} s, of {ALERT_BOUND_SECONDS} allowed"
    );
    exit_code(failed == 0 && enough)
}
