//! The benchmarks run to their end and report every measurement. Their figures are not checked.

use crate::support::machine::reserve_all_cores;
use crate::support::program::{cupo, run};
use serde_json::Value;

/// Runs a benchmark at the smallest size, and returns the names of its measurements.
fn measurement_names(arguments: &[&str]) -> Vec<String> {
    let mut command = cupo(&["bench"]);
    command.args(arguments).args(["--facilities", "100", "--for", "1s"]);
    let name = |line: &str| {
        let result: Value = serde_json::from_str(line).expect("a pipe gets lines of JSON");
        assert!(result["operations"].as_u64() > Some(0), "nothing succeeded: {result}");
        result["measurement"].as_str().expect("a result has a name").to_owned()
    };
    run(command).expect_success().lines().map(name).collect()
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn production_benchmark_books_for_registered_people_with_a_token() {
    let _permit = reserve_all_cores().await;
    let arguments = ["production", "--people", "200", "--in-flight", "4"];
    assert_eq!(measurement_names(&arguments), ["echo", "production"]);
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn codes_and_offers_are_sent_during_the_message_benchmark() {
    let _permit = reserve_all_cores().await;
    assert_eq!(measurement_names(&["messages"]), ["messages", "codes", "offers"]);
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn patients_are_found_by_each_kind_of_query() {
    let _permit = reserve_all_cores().await;
    let names = measurement_names(&["patients", "--people", "20"]);
    assert_eq!(names, ["full_name", "typo", "surname", "birth_date", "phone"]);
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn emergencies_are_booked_during_the_overload_benchmark() {
    let _permit = reserve_all_cores().await;
    let names = measurement_names(&["overload"]);
    assert_eq!(names[3..], ["emergency-search", "emergency-booking"]);
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn national_benchmark_restarts_a_node_and_replaces_another_under_load() {
    let _permit = reserve_all_cores().await;
    let mut command = cupo(&["bench", "national", "--replicate", "--for=1s", "--rate=10"]);
    // In a smaller country, most searches find no slot, and a short step may book nothing.
    command.args(["--facilities=400", "--days=7", "--people=20000", "--bookings=500"]);
    command.arg("--realistic");
    let output = run(command).expect_success();
    let results: Vec<Value> =
        output.lines().map(|line| serde_json::from_str(line).expect("a line of JSON")).collect();
    let result = |name: &str| {
        let found = results.iter().find(|result| result["measurement"] == name);
        found.unwrap_or_else(|| panic!("{name} is missing from {output}"))
    };
    assert_eq!(result("generated")["people"], 20_000);
    assert_eq!(result("generated")["live_bookings"], 500);
    assert_eq!(result("generated")["people_with_details"], 10_000);
    assert_eq!(result("generated")["consents"], 7_000);
    assert_eq!(result("generated")["messages"], 500);
    assert!(result("restart")["seconds"].is_number());
    assert!(result("install-memory")["peak_megabytes"].is_number());
    for step in ["one-node", "checkpoint", "at-replicas", "three-voters", "install", "replace"] {
        let bookings = result(&format!("{step}-booking"));
        assert!(bookings["operations"].as_u64() > Some(0), "nothing was booked: {bookings}");
    }
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn pages_benchmark_finds_data_on_every_page() {
    let _permit = reserve_all_cores().await;
    let command = cupo(&["bench", "pages", "--people=10000", "--for=200ms"]);
    let output = run(command).expect_success();
    for name in ["clinic-search", "desk-home", "highest-cpu-ratio", "national-comparison"] {
        assert!(output.contains(&format!("\"{name}\"")), "{name} is missing from {output}");
    }
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn history_benchmark_reads_access_logs_after_a_restart() {
    let _permit = reserve_all_cores().await;
    let command = cupo(&["bench", "history", "--facilities=100", "--commands=40000"]);
    let output = run(command).expect_success();
    let results: Vec<Value> =
        output.lines().map(|line| serde_json::from_str(line).expect("a line of JSON")).collect();
    let [first, .., last, restart, access_log] = &results[..] else { panic!("{output}") };
    assert!(last["commands"].as_u64() > first["commands"].as_u64(), "{output}");
    assert!(last["index_bytes"].as_u64() > Some(0), "{output}");
    assert!(last["index_cpu_micros"].as_f64() > Some(0.0), "{output}");
    assert!(restart["seconds"].is_number(), "{output}");
    assert!(access_log["parameters"]["events"].as_u64() > Some(0), "{output}");
}

#[tokio::test]
#[ignore = "suite: benchmarks"]
async fn comparison_runs_only_the_chosen_workloads() {
    let _permit = reserve_all_cores().await;
    let program = cupo(&[]).get_program().to_str().expect("a UTF-8 path").to_owned();
    let names = measurement_names(&["compare", &program, "--work", "search,bulk"]);
    assert_eq!(names, ["search", "search", "bulk", "bulk"]);
}

#[test]
fn comparison_with_anything_but_a_cupo_program_is_a_usage_error() {
    let manifest = concat!(env!("CARGO_MANIFEST_DIR"), "/Cargo.toml");
    for file in ["no-such-program", "/bin/sh", manifest] {
        let output = run(cupo(&["bench", "compare", file]));
        assert!(output.code == Some(2) && output.err.contains(file), "{output:?}");
    }
}
