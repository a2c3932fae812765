//! Tests the web UI in a real browser by running `browser/pages.test.js`.

use crate::support::machine::reserve_all_cores;
use crate::support::program::{CommandOutput, cupo, isolated_command, root};
use std::path::Path;

#[tokio::test]
#[ignore = "suite: browser"]
async fn every_job_completes_its_main_journey_in_a_browser() {
    run_tasks("chromium", "on", "").await;
}

#[tokio::test]
#[ignore = "suite: journeys"]
async fn every_role_completes_its_tasks_in_a_browser() {
    run_tasks("chromium", "on", ".").await;
}

#[tokio::test]
#[ignore = "suite: no-javascript"]
async fn every_role_completes_its_tasks_without_javascript() {
    run_tasks("chromium", "off", ".").await;
}

#[tokio::test]
#[ignore = "suite: firefox"]
async fn reception_works_without_internet_in_firefox() {
    run_tasks("firefox", "on", "^without internet").await;
}

/// Runs the tasks that match a pattern, or the main journeys if it is empty.
async fn run_tasks(engine: &str, javascript: &str, tasks: &str) {
    let folder = root().join("tests/browser");
    assert!(folder.join("node_modules").exists(), "run tests/browser/install.sh first");
    let _permit = reserve_all_cores().await;
    let mut node = isolated_command(Path::new("node"));
    node.args(["--test-reporter=spec", "pages.test.js"])
        .current_dir(folder)
        .env("ENGINE", engine)
        .env("JAVASCRIPT", javascript)
        .env("TASKS", tasks);
    let output =
        CommandOutput::from(node.env("CUPO", cupo(&[]).get_program()).output().expect("Node.js"));
    assert_eq!(output.code, Some(0), "{}\n{}", failures_first(&output.out), output.err);
    println!("{}", output.out);
}

/// Moves the failures of Node's report to its start, and omits the tests that passed, so that a
/// truncated log still shows the cause.
fn failures_first(report: &str) -> String {
    let (progress, failures) = report.split_once("✖ failing tests:").unwrap_or((report, ""));
    let rest = progress.lines().filter(|line| !line.trim_start().starts_with('✔'));
    failures.trim().lines().chain(rest).collect::<Vec<_>>().join("\n")
}

#[test]
fn report_starts_with_failures_and_omits_passes() {
    let progress = "▶ tasks\n  ✔ books\n  ✖ cancels\n";
    let report = format!("{progress}✖ failing tests:\n\n✖ cancels\n  no slot\n");
    assert_eq!(failures_first(&report), "✖ cancels\n  no slot\n▶ tasks\n  ✖ cancels");
    assert_eq!(failures_first(progress), "▶ tasks\n  ✖ cancels");
}
