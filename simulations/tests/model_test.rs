//! A short run of the model test. The ledger and the model must agree on a sample of scenarios,
//! those scenarios must reach nearly all outcomes, and every deliberate error in the model must be
//! detected.

mod support;

use simulations::generate::{FIRST_CARE_SEED, FIRST_CASUALTY_SEED, STRESS_KIND_COUNT};
use simulations::model::ModelMutant;
use simulations::model_test::{Coverage, Failure, non_tick_command_count, replay, run, shrink};

/// Number of seeds: enough to run each kind of stress sequence five times. `simulations model
/// --seeds 240` reaches all outcomes.
const SEED_COUNT: u64 = 5 * STRESS_KIND_COUNT;
/// The minimum percentage of the required (operation, outcome) pairs that all seeds' scenarios
/// must reach together.
const COVERAGE_PERCENT_MIN: usize = 97;
/// Number of commands in each seed's scenario.
const COMMANDS_PER_SCENARIO: u64 = 4_000;

/// Number of seeds within which every model mutant must be detected.
const SEEDS_PER_MUTANT_MAX: u64 = 24;
/// Commands per scenario when checking that a deliberate bug in the model is detected.
const COMMANDS_PER_MUTANT_RUN: u64 = 3_000;
/// Number of commands in a scenario that is shrunk. It is small because shrinking replays the
/// scenario hundreds of times.
const COMMANDS_IN_SCENARIO_TO_SHRINK: u64 = 400;

#[test]
#[ignore = "suite: stress"]
fn ledger_matches_model_on_each_stress_sequence() {
    let scenario = |seed| (seed, run(seed, COMMANDS_PER_SCENARIO, None));
    for (seed, report) in support::map_seeds(STRESS_KIND_COUNT, scenario) {
        assert!(report.failure.is_none(), "seed {seed}: {}", describe(report.failure));
    }
}

#[test]
#[ignore = "suite: mistakes"]
fn ledger_matches_model_and_reaches_most_outcomes() {
    let reports =
        support::map_seeds(SEED_COUNT, |seed| (seed, run(seed, COMMANDS_PER_SCENARIO, None)));

    let mut coverage = Coverage::default();
    for (seed, report) in reports {
        assert!(report.failure.is_none(), "seed {seed}: {}", describe(report.failure));
        coverage.add(&report.coverage);
    }
    let (possible, reached) = coverage.summary();
    let missing = coverage.missing();
    assert!(
        reached * 100 >= possible * COVERAGE_PERCENT_MIN,
        "reached {reached} of {possible} outcomes; missing {missing:?}"
    );
    assert!(coverage.unexpected().is_empty(), "unexpected outcomes: {:?}", coverage.unexpected());
}

#[test]
#[ignore = "suite: mistakes"]
fn every_model_mutant_is_detected() {
    for mutant in ModelMutant::ALL {
        let first_failure = (0..SEEDS_PER_MUTANT_MAX)
            .find(|seed| run(*seed, COMMANDS_PER_MUTANT_RUN, Some(mutant)).failure.is_some());
        println!("{mutant:?}: seed {first_failure:?}");
        assert!(
            first_failure.is_some(),
            "{mutant:?} was not detected within {SEEDS_PER_MUTANT_MAX} seeds"
        );
    }
}

/// The outcomes that the scenarios about studies, medicines and documents must reach.
const CARE_OUTCOMES: [(&str, &str); 27] = [
    ("BookStudy", "Recorded NotAStudy StudyTooLate UnknownStudy NeedsPermission Taken OtherPerson"),
    ("CancelStudy", "Empty UnknownStudy StudyCompleted"),
    ("PutMedicines", "Empty RoleMissing"),
    ("ReportStock", "Empty Stale UnknownMedicine CountedOutside DispensingOutOfRange"),
    ("EnterLine", "Recorded LineExists ControlledMedicine NeedsPermission FacilityClosed"),
    ("ReserveLine", "Facility NoStock LineClosed NeedsPermission"),
    ("ReleaseLine", "Empty NotReserved"),
    ("CancelLine", "Empty LineClosed UnknownLine"),
    ("Dispense", "Empty NotReserved TooManyPacks NotRepresented NeedsPermission"),
    ("UndoDispense", "Empty NothingToUndo"),
    ("RecordLineCall", "Empty UnknownLine"),
    ("RecordLineNotice", "Empty UnknownLine"),
    ("PublishDocument", "Recorded NeedsPermission"),
    ("RemoveDocument", "Empty UnknownDocument"),
    ("ReadDocuments", "Empty NeedsPermission"),
    ("RequestDocument", "Recorded ReaderKeyMissing NeedsPermission DocumentNeedsConsent"),
    ("SendDocument", "Empty WrongEnvelopeKey NeedsPermission"),
    ("FetchDocument", "Empty DocumentNotSent NeedsPermission"),
    ("DeclineDocument", "Empty UnknownDocumentRequest"),
    ("CloseDocumentRequest", "Empty UnknownDocumentRequest CorrectionNotFetched"),
    ("AddAttachment", "Recorded NotYours WrongEnvelopeKey NotReleasable"),
    ("OpenAttachment", "Empty UnknownAttachment NotYours"),
    ("ReleaseAttachment", "Empty NotReleasable"),
    ("RemoveAttachment", "Empty UnknownAttachment"),
    ("RecordResultNotice", "Empty UnknownAttachment"),
    ("RecordResultCall", "Empty UnknownAttachment"),
    ("RewrapAttachment", "Empty UnknownAttachment"),
];

#[test]
#[ignore = "suite: mistakes"]
fn ledger_matches_model_on_studies_medicines_and_documents() {
    let all = CARE_OUTCOMES.iter().flat_map(|(op, list)| list.split(' ').map(move |it| (op, it)));
    let mut missing: Vec<_> = all.collect();

    // Any change to the generator moves the rare outcomes to other seeds.
    for (index, seed) in (FIRST_CARE_SEED..FIRST_CARE_SEED + 80).enumerate() {
        if index >= 20 && missing.is_empty() {
            break;
        }
        let report = run(seed, COMMANDS_PER_SCENARIO, None);
        assert!(report.failure.is_none(), "seed {seed}: {}", describe(report.failure));
        missing.retain(|(op, it)| report.coverage.times_reached(op, it) == 0);
    }
    assert!(missing.is_empty(), "outcomes that were not reached: {missing:?}");
}

#[test]
#[ignore = "suite: mistakes"]
fn every_medicine_mutant_is_detected() {
    for mutant in ModelMutant::CARE {
        let mut seeds = FIRST_CARE_SEED..FIRST_CARE_SEED + SEEDS_PER_MUTANT_MAX;
        let detects = |seed| run(seed, COMMANDS_PER_MUTANT_RUN, Some(mutant)).failure.is_some();
        assert!(seeds.any(detects), "{mutant:?} was not detected");
    }
}

#[test]
fn ledger_matches_model_on_misidentified_casualties() {
    let mut coverage = Coverage::default();
    for seed in FIRST_CASUALTY_SEED..FIRST_CASUALTY_SEED + 3 {
        let report = run(seed, COMMANDS_PER_SCENARIO / 2, None);
        assert!(report.failure.is_none(), "seed {seed}: {}", describe(report.failure));
        coverage.add(&report.coverage);
    }

    for (operation, outcome) in [
        ("UndoIdentification", "Person"),
        ("UndoIdentification", "DeathUndone"),
        ("UndoReferralDeath", "DeathUndone"),
    ] {
        assert!(coverage.times_reached(operation, outcome) > 0, "{operation} {outcome}");
    }
}

#[test]
fn same_seed_gives_the_same_scenario() {
    let [first, second] = [(); 2].map(|()| first_failure(ModelMutant::FencingStays));
    assert_eq!(first.mismatch, second.mismatch);
    assert_eq!(format!("{:?}", first.scenario), format!("{:?}", second.scenario));
}

#[test]
#[ignore = "suite: mistakes"]
fn shrunk_scenario_is_shorter_and_still_fails() {
    let mutant = Some(ModelMutant::FencingStays);
    let failure = first_failure(ModelMutant::FencingStays);
    let shorter = shrink(&failure.scenario, mutant);
    assert!(replay(&shorter, mutant).is_some());
    let fault = replay(&shorter, None).map(|mismatch| mismatch.to_string());
    assert_eq!(fault, None, "the shrunk scenario passes with the correct model");
    // Require only that shrinking halves the scenario. Shrinking must keep many earlier commands,
    // because removing them would change the IDs that the failing commands use.
    let after = non_tick_command_count(&shorter);
    let before = non_tick_command_count(&failure.scenario);
    assert!(after * 2 <= before, "{after} of {before}");
}

/// Returns the first failure that a model mutant causes in a short scenario. Some seeds add a
/// stress sequence of thousands of commands.
fn first_failure(mutant: ModelMutant) -> Failure {
    (0..10 * SEEDS_PER_MUTANT_MAX)
        .map(|seed| run(seed, COMMANDS_IN_SCENARIO_TO_SHRINK, Some(mutant)))
        .filter(|report| report.commands <= 2 * COMMANDS_IN_SCENARIO_TO_SHRINK)
        .find_map(|report| report.failure)
        .expect("the mutant is detected")
}

fn describe(failure: Option<Failure>) -> String {
    failure.map_or_else(String::new, |failure| failure.mismatch.to_string())
}
