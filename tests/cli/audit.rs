//! Tests that signed journal heads, proofs and exports agree across nodes, and that exports verify
//! offline.

use crate::support::program::{CommandOutput, cupo, run};
use crate::support::{Cluster, Desk, Load, SyntheticCountry};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

/// The CLI arguments that identify the caller as an auditor. An anonymous caller may not read the
/// whole journal.
const AUDITOR_ARGS: [&str; 2] = ["--author", "auditor:1"];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_sign_one_journal_and_export_verifies_offline() {
    let mut cluster = Cluster::start_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 6, 2).await;
    let desk = Desk::new(cluster.client(), country, Duration::from_secs(20));
    let load = Load::start(&desk, 2, 11);
    desk.wait_for_grants_above(50).await;
    load.stop().await;
    // Wait for the abandoned holds to expire, so that no more events are added to the journal.
    desk.wait_until_holds_expire(0).await;
    let revision = cluster.wait_until_converged().await[0].revision;
    let heads = check_journal_heads_match(&cluster, revision).await;
    let key = string_field(&heads[0], "key");

    check_proofs(&cluster, revision).await;
    let person = check_access_report(&cluster).await;
    assert!(person > 0, "no booking was made");

    // Export from the first node only: once the whole journal and once its second half. Verify both
    // files after all nodes are killed.
    let directory = cluster.directory().to_path_buf();
    let whole = directory.join("whole");
    let part = directory.join("part");
    let first = ["--cluster", cluster.nodes[0].address.as_str()];
    let until = revision.to_string();
    let middle = (revision / 2).to_string();
    for (file, from) in [(&whole, "1"), (&part, middle.as_str())] {
        let file = file.to_str().expect("the path is UTF-8");
        let export = ["audit", "export", file, "--from", from, "--until", &until];
        cluster.cli(&[&export[..], &first, &AUDITOR_ARGS].concat()).await.expect_success();
    }
    let anonymous = cluster.cli(&["audit", "export", "nobody"]).await;
    assert_eq!(anonymous.stderr_field("reason"), Some("ROLE_MISSING"), "{}", anonymous.err);
    check_export_abroad_rejected(&cluster, &directory).await;
    for node in &mut cluster.nodes {
        node.kill();
    }
    for file in [&whole, &part] {
        let report = verify_export(file, &["--key", &key, "-o", "json"]).json();
        assert_eq!(report["last"].as_u64(), Some(revision), "{report}");
        assert_eq!(report["root"], heads[0]["root"], "{report}");
    }
    let other = "00".repeat(32);
    assert_eq!(verify_export(&whole, &["--key", &other]).code, Some(1));
    check_tampering(&whole);
}

/// Checks that all nodes have the same journal head (root hash) at a revision, each signed with a
/// different key, and returns the heads.
async fn check_journal_heads_match(cluster: &Cluster, revision: u64) -> Vec<Value> {
    let revision = revision.to_string();
    let until = Instant::now() + Duration::from_secs(20);
    loop {
        let args = ["audit", "head", "--revision", &revision, "-o", "json"];
        let output = cluster.cli(&args).await;
        // The journal's index is updated with a delay, and the command fails until it catches up.
        if output.code != Some(0) {
            assert!(Instant::now() < until, "{}{}", output.out, output.err);
            tokio::time::sleep(Duration::from_millis(200)).await;
            continue;
        }
        let heads = output.json().as_array().expect("a head for each node").clone();
        assert_eq!(heads.len(), 3);
        for head in &heads[1..] {
            assert_eq!(head["root"], heads[0]["root"]);
            assert_eq!(head["events"], heads[0]["events"]);
            assert_ne!(head["key"], heads[0]["key"]);
        }
        return heads;
    }
}

/// Checks inclusion proofs of several revisions, and consistency with an earlier head.
async fn check_proofs(cluster: &Cluster, revision: u64) {
    for target in [1, revision / 3, revision] {
        let target = target.max(1).to_string();
        let since = (revision / 2).to_string();
        let args = ["audit", "prove", &target, "--since", &since, "-o", "json"];
        let proof = cluster.cli(&args).await.json();
        assert_eq!(proof["holds"], true, "{proof}");
        let bytes = proof["bytes"].as_u64().expect("a number");
        assert!(bytes <= 1_500, "{proof}");
    }
    let future = (revision + 1_000_000).to_string();
    let output = cluster.cli(&["audit", "prove", &future]).await;
    assert_ne!(output.code, Some(0), "{}", output.out);
    assert_eq!(output.stderr_field("reason"), Some("REVISION_AHEAD"), "{}", output.err);
}

/// Checks that `who-saw` returns exactly the journal's events about a person, and returns their
/// count.
async fn check_access_report(cluster: &Cluster) -> usize {
    let output = cluster
        .cli(&[&["audit", "tail", "-o", "ndjson"], &AUDITOR_ARGS[..]].concat())
        .await
        .expect_success();
    let events: Vec<Value> =
        output.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let person = events
        .iter()
        .rev()
        .find_map(|event| event["person"].as_str())
        .expect("a person was booked")
        .to_owned();
    let revisions = |events: &[Value]| -> Vec<u64> {
        let of_person = events.iter().filter(|event| event["person"] == person.as_str());
        of_person.map(|event| event["revision"].as_u64().expect("a number")).collect()
    };
    let expected = revisions(&events);
    let args = ["audit", "tail", "--person", &person, "-o", "ndjson"];
    let filtered = cluster.cli(&args).await.expect_success();
    assert_eq!(filtered.lines().count(), expected.len(), "{filtered}");
    let mut seen: Vec<u64> = cluster
        .cli(&["audit", "who-saw", &person, "-o", "json"])
        .await
        .json()
        .as_array()
        .expect("a list")
        .iter()
        .map(|event| event["revision"].as_u64().expect("a number"))
        .collect();
    seen.reverse();
    assert_eq!(seen, expected);
    expected.len()
}

/// Checks that an export to a forbidden jurisdiction is rejected and leaves no file.
async fn check_export_abroad_rejected(cluster: &Cluster, directory: &Path) {
    let file = directory.join("abroad");
    let args = ["audit", "export", file.to_str().expect("the path is UTF-8"), "--to", "US"];
    let output = cluster.cli(&args).await;
    assert_eq!(output.code, Some(8), "{}", output.err);
    assert_eq!(output.stderr_field("reason"), Some("JURISDICTION_REFUSED"), "{}", output.err);
    assert!(output.err.contains("MX"), "{}", output.err);
    assert!(!file.exists());
}

/// Checks that verifying an export detects a single flipped bit and names the batch that contains
/// it.
fn check_tampering(whole: &Path) {
    let original = fs::read(whole).expect("the export exists");
    let forged = whole.with_extension("forged");
    for position in [original.len() / 4, original.len() / 2, original.len() - 20] {
        let mut bytes = original.clone();
        bytes[position] ^= 1;
        fs::write(&forged, &bytes).expect("the file is writable");
        let output = verify_export(&forged, &[]);
        assert_eq!(output.code, Some(1), "{}", output.err);
        assert_eq!(output.stderr_field("reason"), Some("EXPORT_DAMAGED"), "{}", output.err);
        let offset: String = output
            .err
            .split("at byte ")
            .nth(1)
            .expect("the error has an offset")
            .chars()
            .take_while(char::is_ascii_digit)
            .collect();
        let offset: usize = offset.parse().expect("a number");
        assert!(offset <= position && output.err.contains("revision"), "{}", output.err);
    }
}

/// A node in a forbidden jurisdiction does not start, and reports the reason.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_in_forbidden_jurisdiction_does_not_start() {
    let cluster = Cluster::configure().await;
    let config = &cluster.nodes[0].config;
    let mut text = fs::read_to_string(config).expect("the configuration file exists");
    text.push_str("jurisdiction = \"US\"\n");
    fs::write(config, text).expect("the file is writable");
    let config = config.to_str().expect("the path is UTF-8");
    for args in [["server", "run"], ["config", "check"]] {
        let output = run(cupo(&[&["--lang", "en"], &args[..], &["--config", config]].concat()));
        assert_eq!(output.code, Some(8), "{}", output.err);
        assert_eq!(output.stderr_field("reason"), Some("JURISDICTION_REFUSED"), "{}", output.err);
        assert!(output.err.contains("US") && output.err.contains("MX"), "{}", output.err);
    }
}

fn verify_export(file: &Path, more: &[&str]) -> CommandOutput {
    let file = file.to_str().expect("the path is UTF-8");
    run(cupo(&[&["--lang", "en", "audit", "verify", file], more].concat()))
}

fn string_field(value: &Value, key: &str) -> String {
    value[key].as_str().expect("a string").to_owned()
}
