//! A short model test: a sample of scenarios must match and reach nearly all outcomes, and every
//! model mutant must be detected.

use simulations::generate::KINDS;
use simulations::model::Mistake;
use simulations::model_test::{Coverage, Failure, retell, run, shrink, telling};

/// Number of seeds: each kind of stress sequence a few times. `simulations model --seeds 240`
/// reaches all outcomes.
const SEEDS: u64 = 4 * KINDS;
/// Minimum percentage of outcomes that these seeds must reach.
const REACHED_MIN: usize = 97;
/// Number of commands in each seed's scenario.
const COMMANDS: u64 = 4_000;

/// Number of seeds within which every model mutant must be detected.
const SEEDS_TO_FIND: u64 = 24;
/// Number of commands in a scenario for a model mutant.
const COMMANDS_TO_FIND: u64 = 3_000;
/// Number of commands in a scenario that is shrunk, which replays it hundreds of times.
const COMMANDS_TO_SHORTEN: u64 = 400;

#[test]
fn ledger_matches_model_and_reaches_most_outcomes() {
    let mut coverage = Coverage::default();
    for seed in 0..SEEDS {
        let report = run(seed, COMMANDS, None);
        assert!(report.failure.is_none(), "seed {seed}: {}", told(report.failure));
        coverage.add(&report.coverage);
    }
    let (possible, reached) = coverage.summary();
    let missing = coverage.missing();
    assert!(
        reached * 100 >= possible * REACHED_MIN,
        "reached {reached} of {possible} outcomes; missing {missing:?}"
    );
    assert!(coverage.unforeseen().is_empty(), "unexpected outcomes: {:?}", coverage.unforeseen());
}

#[test]
fn every_model_mutant_is_detected() {
    for mistake in Mistake::ALL {
        let found = (0..SEEDS_TO_FIND)
            .find(|seed| run(*seed, COMMANDS_TO_FIND, Some(mistake)).failure.is_some());
        println!("{mistake:?}: seed {found:?}");
        assert!(found.is_some(), "{mistake:?} was not detected within {SEEDS_TO_FIND} seeds");
    }
}

#[test]
fn same_seed_gives_the_same_scenario() {
    let [one, other] = [(); 2].map(|()| found(Mistake::FencingStays));
    assert_eq!(one.mismatch, other.mismatch);
    assert_eq!(format!("{:?}", one.story), format!("{:?}", other.story));
}

#[test]
fn shrunk_scenario_is_shorter_and_still_fails() {
    let mistake = Some(Mistake::FencingStays);
    let failure = found(Mistake::FencingStays);
    let shorter = shrink(&failure.story, mistake);
    assert!(retell(&shorter, mistake).is_some());
    let fault = retell(&shorter, None).map(|mismatch| mismatch.to_string());
    assert_eq!(fault, None, "the shrunk scenario passes with the correct model");
    // Commands that determine the IDs used by the last commands cannot be removed.
    let (told, before) = (telling(&shorter), telling(&failure.story));
    assert!(told * 2 <= before, "{told} of {before}");
}

/// Returns the first failure that a model mutant causes.
fn found(mistake: Mistake) -> Failure {
    let mut stories =
        (0..10 * SEEDS_TO_FIND).map(|seed| run(seed, COMMANDS_TO_SHORTEN, Some(mistake)));
    stories.find_map(|told| told.failure).expect("the mutant is detected")
}

fn told(failure: Option<Failure>) -> String {
    failure.map_or_else(String::new, |failure| failure.mismatch.to_string())
}
