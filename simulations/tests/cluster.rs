//! Cluster simulation tests: runs are deterministic, seeds have no violations, and every mutant is
//! caught.

use simulations::cluster::{Activity, Mutant, RunConfig, RunResult, run, run_night};

fn simulate(seed: u64, nodes: u64, seconds: u64, mutant: Option<Mutant>) -> RunResult {
    run(RunConfig { seed, nodes, seconds, mutant, show_trace: false })
}

fn assert_no_violations(result: &RunResult, label: &str) {
    assert!(result.violations.is_empty(), "{label}: {:#?}", result.violations);
}

/// How many of the newest regression seeds in `seeds.txt` are rerun. Older seeds no longer
/// reproduce their bug, because the source has changed since.
const REGRESSION_SEEDS: usize = 6;

/// Runs must be deterministic, or no failure found by the other tests could be reproduced.
#[test]
#[ignore = "suite: simulations"]
fn same_seed_gives_the_same_trace() {
    let first = simulate(2, 3, 20, None);
    let second = simulate(2, 3, 20, None);
    println!("trace {}", first.hash);
    assert_no_violations(&first, "seed 2");
    assert_eq!(first.hash, second.hash);
    assert_ne!(first.hash, simulate(3, 3, 20, None).hash);
    assert!(first.revisions > 100, "too few commands were committed: {first:?}");
    assert!(first.activity.contains_key(&Activity::Restored), "no restore was checked");
}

#[test]
#[ignore = "suite: simulations"]
fn regression_seeds_are_documented_and_pass() {
    let seeds: Vec<&str> =
        include_str!("../seeds.txt").lines().filter(|line| !line.starts_with('#')).collect();
    for (nth, line) in seeds.iter().rev().enumerate() {
        let mut words = line.splitn(4, ' ');
        let mut word = || words.next().unwrap_or_default();
        let commit = word();
        let seed = word();
        let nodes = word();
        let description = word();
        assert!(commit.len() == 7 && u32::from_str_radix(commit, 16).is_ok(), "{line}");
        assert!(description.ends_with('.') && description.split(' ').count() > 4, "{line}");
        let (Ok(seed), Ok(nodes @ (3 | 5))) = (seed.parse(), nodes.parse()) else {
            panic!("{line}");
        };
        if nth < REGRESSION_SEEDS {
            assert_no_violations(&simulate(seed, nodes, 20, None), line);
        }
    }
}

/// Runs only a few seeds, as a quick check. The `simulations run` command runs many more.
#[test]
#[ignore = "suite: simulations"]
fn sample_seeds_have_no_violations() {
    for seed in 1_000..1_005 {
        let nodes = if seed % 4 == 0 { 5 } else { 3 };
        assert_no_violations(&simulate(seed, nodes, 20, None), &format!("seed {seed}"));
    }
}

#[test]
#[ignore = "suite: mutants"]
fn every_disk_network_and_client_mutant_is_caught() {
    for (mutant, within, checkers) in Mutant::ALL {
        let catches = |seed: &u64| {
            let result = simulate(*seed, 3, 20, Some(mutant));
            result.violations.iter().any(|violation| checkers.contains(&violation.checker))
        };
        let caught = (1..=within).find(catches);
        println!("{mutant:?}: caught by seed {caught:?} of {within}");
        assert!(caught.is_some(), "{mutant:?} was not caught in {within} seeds");
    }
}

#[test]
#[ignore = "suite: simulations"]
fn every_emergency_reaches_a_phone_but_not_by_the_last_releases_rules() {
    for seed in 1..=6 {
        let result = run_night(seed, true);
        assert!(result.violations.is_empty(), "seed {seed}: {:#?}", result.violations);
        assert!(result.told_count > 10, "seed {seed}: {result:?}");
    }

    let is_untold = |violation: &String| violation.contains("reached no phone");
    assert!((1..=6).any(|seed| run_night(seed, false).violations.iter().any(is_untold)));
}
