//! A property test of the access rules, over every rpc. The README in this folder describes it.

mod files;
mod oracle;
mod requests;
mod required;
mod rpcs;
mod script;
mod server;
mod story;
mod sweep;
mod two_worlds;

use crate::support::program::unpack_release;
use crate::support::scenario::{env_number, seed};
use oracle::{Report, Violation};
use rand::SeedableRng;
use rand::rngs::StdRng;
use server::Server;
use std::path::PathBuf;
use story::{Effort, Story};

#[tokio::test]
async fn no_rpc_gives_patient_data_without_a_right() {
    check(env_number("CUPO_SEED").unwrap_or(1), Effort { rounds: 1, shares: 5 }, 30).await;
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn access_rules_hold_over_many_seeds_and_rounds() {
    let first = seed();
    for seed in first..first + 3 {
        check(seed, Effort { rounds: 3, shares: 1 }, 55).await;
    }
}

#[tokio::test]
async fn replies_without_a_right_do_not_depend_on_the_patient() {
    compare_worlds(env_number("CUPO_SEED").unwrap_or(1), 1).await;
}

#[tokio::test]
#[ignore = "suite: stress"]
async fn worlds_are_alike_over_many_rounds() {
    compare_worlds(seed(), 12).await;
}

async fn compare_worlds(seed: u64, rounds: usize) {
    let differences = two_worlds::compare(None, seed, rounds).await.describe();
    assert!(differences.is_empty(), "with CUPO_SEED={seed}:\n{differences}");
}

#[tokio::test]
#[ignore = "suite: known-leaks"]
async fn worlds_differ_in_release_f12b529() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let program = unpack_release("f12b529", directory.path());

    let report = two_worlds::compare(Some(program), 1, 1).await;

    let differences = report.describe();
    for subject in [
        "ImportAppointments in worlds/busy",
        "ImportAppointments in worlds/dead",
        "UpdatePatient in worlds/dead",
    ] {
        assert!(differences.contains(subject), "no difference of {subject}:\n{differences}");
    }
}

#[tokio::test]
#[ignore = "suite: known-leaks"]
async fn known_leaks_of_release_f12b529_are_found() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let program = unpack_release("f12b529", directory.path());

    let report = run_stories(Some(program), 1, Effort { rounds: 0, shares: 1 }).await;

    for (story, kind) in [
        ("stories/guardian-in-copy", Violation::NotDenied),
        ("stories/pharmacist", Violation::Leaked),
    ] {
        assert!(report.has(story, kind), "no {kind:?} in {story}:\n{}", report.describe());
    }
}

#[tokio::test]
#[ignore = "suite: known-leaks"]
async fn known_leaks_of_release_bfc1199_are_found() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    let program = unpack_release("bfc1199", directory.path());

    // Without random calls, a story cannot find another story's leak in place of its own.
    let report = run_stories(Some(program), 1, Effort { rounds: 0, shares: 1 }).await;

    for (story, kind) in [
        ("stories/covering-clerk counter-session", Violation::Leaked),
        ("stories/covering-clerk own-guardian", Violation::Leaked),
        ("stories/covering-clerk merge", Violation::Leaked),
        ("stories/counter-erasure", Violation::NotDenied),
        ("stories/wristband", Violation::Leaked),
        ("stories/former-guardian", Violation::NotDenied),
        ("stories/lost-phone", Violation::Leaked),
        ("stories/two-roles", Violation::Leaked),
        ("stories/unverified-phones", Violation::Leaked),
        ("stories/withdrawn-consent", Violation::Leaked),
        ("stories/offer-without-person", Violation::Leaked),
        ("stories/job PHARMACIST", Violation::Leaked),
        ("stories/errors", Violation::NotLogged),
        ("stories/erasure", Violation::Leaked),
        ("files", Violation::InClear),
    ] {
        assert!(report.has(story, kind), "no {kind:?} in {story}:\n{}", report.describe());
    }
}

/// Asserts that there is no violation, and that enough rpcs accept a random request. Many never
/// can, because they are only for operators.
async fn check(seed: u64, effort: Effort, accepted_percent_min: usize) {
    let report = run_stories(None, seed, effort).await;
    let names = rpcs::RPCS.iter().map(|rpc| rpc.name());
    let rejected: Vec<_> = names.filter(|name| !report.succeeded.contains(name)).collect();
    eprintln!("{} rpcs accepted a random request, but not {rejected:?}", report.succeeded.len());

    let violations = report.describe();
    assert!(violations.is_empty(), "with CUPO_SEED={seed}:\n{violations}");

    if selected_story().is_none() {
        assert_eq!(report.swept.len(), rpcs::RPCS.len(), "every rpc is called");
        assert!(report.succeeded.len() * 100 >= rpcs::RPCS.len() * accepted_percent_min);
    }
}

fn selected_story() -> Option<String> {
    std::env::var("TEST_STORY").ok()
}

/// Returns each story's script, once for each `$variant` in its `for` line, and whether the first
/// tier runs it. It omits the variants in parentheses.
fn list_stories() -> Vec<(String, String, bool)> {
    let mut stories = Vec::new();
    for script in files::list("stories") {
        let steps = files::table(&script);
        for word in steps.get("for").map_or("", String::as_str).split(' ') {
            let variant = word.trim_matches(['(', ')']);
            stories.push((script.clone(), variant.to_owned(), variant == word));
        }
    }
    stories
}

async fn run_stories(program: Option<PathBuf>, seed: u64, effort: Effort) -> Report {
    let mut server = Server::start(program).await;
    let mut report = Report::default();
    let mut seeds = StdRng::seed_from_u64(seed);
    let selected = selected_story();
    let mut ordinal = 0_u32;

    // A story's number has two digits, because it is part of its facilities' codes.
    for (number, (script, variant, is_required)) in (10_u32..).zip(list_stories()) {
        let rng = StdRng::from_rng(&mut seeds);
        let name = format!("{script} {variant}").trim_end().to_owned();
        let is_sampled = is_required || effort.shares == 1;
        if !selected.as_ref().map_or(is_sampled, |part| name.contains(part)) {
            continue;
        }

        ordinal += 1;
        let mut story = Story::new(name.clone(), &server, &mut report, rng, effort);
        story.variables.insert("variant".into(), variant);
        story.variables.insert("story".into(), number.to_string());
        story.variables.insert("ordinal".into(), ordinal.to_string());

        let result = story.run(&script).await;
        story.check_log().await;
        if let Err(error) = result {
            report.add(&name, Violation::StoryFailed, "an honest step".into(), error);
        }
    }
    assert!(!report.planted.is_empty(), "no story planted a marker:\n{}", report.describe());

    server.cluster.nodes[0].kill();
    report.scan(server.cluster.directory());
    report
}
