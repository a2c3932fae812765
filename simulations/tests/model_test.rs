//! Tier one in short: a slice of the stories, everything reached; and the judge judged.

use simulations::generate::KINDS;
use simulations::model::Mistake;
use simulations::model_test::{Coverage, Failure, retell, run, shrink, telling};

/// Seeds of the slice: each kind of crowd a few times. `simulations model --seeds 240` reaches all.
const SEEDS: u64 = 4 * KINDS;
/// Of a hundred outcomes that there are, so many are reached in them.
const REACHED_MIN: usize = 97;
/// Commands of each seed's story.
const COMMANDS: u64 = 4_000;

/// Seeds within which every mistake is found.
const SEEDS_TO_FIND: u64 = 24;
/// Commands of a story that is told to a wrong model.
const COMMANDS_TO_FIND: u64 = 3_000;
/// Commands of a story that is made short, for which it is told hundreds of times.
const COMMANDS_TO_SHORTEN: u64 = 400;

#[test]
fn the_ledger_is_as_the_model_says_and_nearly_everything_is_reached() {
    let mut coverage = Coverage::default();
    for seed in 0..SEEDS {
        let report = run(seed, COMMANDS, None);
        assert!(report.failure.is_none(), "seed {seed}: {}", told(report.failure));
        coverage.add(&report.coverage);
    }
    let (possible, reached) = coverage.summary();
    let missing = coverage.missing();
    assert!(reached * 100 >= possible * REACHED_MIN, "{reached} of {possible}: not {missing:?}");
    assert!(coverage.unforeseen().is_empty(), "not foreseen: {:?}", coverage.unforeseen());
}

#[test]
fn every_mistake_is_found() {
    for mistake in Mistake::ALL {
        let found = (0..SEEDS_TO_FIND)
            .find(|seed| run(*seed, COMMANDS_TO_FIND, Some(mistake)).failure.is_some());
        println!("{mistake:?}: seed {found:?}");
        assert!(found.is_some(), "{mistake:?} is not found within {SEEDS_TO_FIND} seeds");
    }
}

#[test]
fn the_same_seed_tells_the_same_story() {
    let [one, other] = [(); 2].map(|()| found(Mistake::FencingStays));
    assert_eq!(one.mismatch, other.mismatch);
    assert_eq!(format!("{:?}", one.story), format!("{:?}", other.story));
}

#[test]
fn a_failing_story_is_made_short_and_still_fails() {
    let mistake = Some(Mistake::FencingStays);
    let failure = found(Mistake::FencingStays);
    let shorter = shrink(&failure.story, mistake);
    assert!(retell(&shorter, mistake).is_some());
    let fault = retell(&shorter, None).map(|mismatch| mismatch.to_string());
    assert_eq!(fault, None, "the ledger is not at fault");
    // What numbers the records that the last commands name must stay.
    let (told, before) = (telling(&shorter), telling(&failure.story));
    assert!(told * 2 <= before, "{told} of {before}");
}

/// The first story in which a wrong model differs.
fn found(mistake: Mistake) -> Failure {
    let mut stories =
        (0..10 * SEEDS_TO_FIND).map(|seed| run(seed, COMMANDS_TO_SHORTEN, Some(mistake)));
    stories.find_map(|told| told.failure).expect("it is found")
}

fn told(failure: Option<Failure>) -> String {
    failure.map_or_else(String::new, |failure| failure.mismatch.to_string())
}
