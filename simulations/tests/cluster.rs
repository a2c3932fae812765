//! Cluster simulation tests: runs are deterministic, seeds have no violations, and every mutant is
//! caught.

use simulations::cluster::{Mutant, Plan, Verdict, run};

fn live(seed: u64, nodes: u64, seconds: u64, mutant: Option<Mutant>) -> Verdict {
    run(Plan { seed, nodes, seconds, mutant, show: false })
}

fn assert_clean(verdict: &Verdict, what: &str) {
    assert!(verdict.violations.is_empty(), "{what}: {:#?}", verdict.violations);
}

/// Number of the newest regression seeds that are rerun. Older seeds no longer reproduce their bug,
/// because the source has changed.
const SEEDS_AGAIN: usize = 6;

/// Determinism comes first: without it, no other finding could be reproduced.
#[test]
fn same_seed_gives_the_same_trace() {
    let (one, other) = (live(1, 3, 20, None), live(1, 3, 20, None));
    println!("trace {}", one.hash);
    assert_eq!(one.hash, other.hash);
    assert_ne!(one.hash, live(2, 3, 20, None).hash);
    assert!(one.revisions > 100, "too few commands were committed: {one:?}");
}

#[test]
fn regression_seeds_are_documented_and_pass() {
    let seeds = include_str!("../seeds.txt");
    let seeds: Vec<&str> = seeds.lines().filter(|line| !line.starts_with('#')).collect();
    for (nth, line) in seeds.iter().rev().enumerate() {
        let mut words = line.splitn(4, ' ');
        let mut word = || words.next().unwrap_or_default();
        let (commit, seed, nodes, found) = (word(), word(), word(), word());
        assert!(commit.len() == 7 && u32::from_str_radix(commit, 16).is_ok(), "{line}");
        assert!(found.ends_with('.') && found.split(' ').count() > 4, "{line}");
        let (Ok(seed), Ok(nodes @ (3 | 5))) = (seed.parse(), nodes.parse()) else {
            panic!("{line}");
        };
        if nth < SEEDS_AGAIN {
            assert_clean(&live(seed, nodes, 20, None), line);
        }
    }
}

/// A quick check. `simulations run` runs more seeds.
#[test]
fn sample_seeds_have_no_violations() {
    for seed in 1_000..1_005 {
        let nodes = if seed % 4 == 0 { 5 } else { 3 };
        assert_clean(&live(seed, nodes, 20, None), &format!("seed {seed}"));
    }
}

#[test]
fn every_seam_mutant_is_caught() {
    for (mutant, within, judges) in Mutant::ALL {
        let sees = |seed: &u64| {
            let verdict = live(*seed, 3, 20, Some(mutant));
            verdict.violations.iter().any(|seen| judges.contains(&seen.judge))
        };
        let caught = (1..=within).find(sees);
        println!("{mutant:?}: caught by seed {caught:?} of {within}");
        assert!(caught.is_some(), "{mutant:?} was not caught in {within} seeds");
    }
}
