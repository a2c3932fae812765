//! Tests that signed journal heads, proofs and exports agree across nodes, and that exports verify
//! offline.

use crate::support::program::{Said, cupo, run};
use crate::support::{Cluster, Desk, Load, Nation, desk};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};

/// Reading the whole journal requires an identified caller.
const AUDITOR: [&str; 2] = ["--author", "auditor:1"];

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nodes_sign_one_journal_and_export_verifies_offline() {
    let mut cluster = Cluster::start().await;
    cluster.ask(&["cluster", "upgrade", "--author", "operator:1"]).await.done();
    let nation = Nation::found(&cluster.client(), 6, 2).await;
    let desk = Desk::new(cluster.client(), nation, Duration::from_secs(20));
    let load = Load::start(&desk, 2, 11);
    tokio::time::sleep(Duration::from_secs(2)).await;
    load.stop().await;
    // Wait for abandoned holds to expire, after which there are no more events.
    tokio::time::sleep(Duration::from_secs(u64::from(desk::HOLD_SECONDS) + 1)).await;
    let revision = cluster.agreed().await[0].revision;
    let heads = equal_heads(&cluster, revision).await;
    let key = text(&heads[0], "key");

    proven(&cluster, revision).await;
    let person = told_of_somebody(&cluster).await;
    assert!(person > 0, "no booking was made");

    // Export from the first node only, whole and from the middle. Verify after all nodes are
    // killed.
    let directory = cluster.directory().to_path_buf();
    let (whole, part) = (directory.join("whole"), directory.join("part"));
    let first = ["--cluster", cluster.nodes[0].address.as_str()];
    let until = revision.to_string();
    let middle = (revision / 2).to_string();
    for (file, from) in [(&whole, "1"), (&part, middle.as_str())] {
        let file = file.to_str().expect("the path is UTF-8");
        let export = ["audit", "export", file, "--from", from, "--until", &until];
        cluster.ask(&[&export[..], &first, &AUDITOR].concat()).await.done();
    }
    let nobody = cluster.ask(&["audit", "export", "nobody"]).await;
    assert_eq!(nobody.told("reason"), Some("ROLE_MISSING"), "{}", nobody.err);
    abroad(&cluster, &directory).await;
    for node in &mut cluster.nodes {
        node.kill();
    }
    for file in [&whole, &part] {
        let found = verify(file, &["--key", &key, "-o", "json"]).json();
        assert_eq!(found["last"].as_u64(), Some(revision), "{found}");
        assert_eq!(found["root"], heads[0]["root"], "{found}");
    }
    let other = "00".repeat(32);
    assert_eq!(verify(&whole, &["--key", &other]).code, Some(1));
    tampered(&whole);
}

/// Checks that all nodes have the same head at a revision, signed with different keys, and returns
/// the heads.
async fn equal_heads(cluster: &Cluster, revision: u64) -> Vec<Value> {
    let revision = revision.to_string();
    let until = Instant::now() + Duration::from_secs(20);
    loop {
        let words = ["audit", "head", "--revision", &revision, "-o", "json"];
        let said = cluster.ask(&words).await;
        // The index lags the journal, and the command fails until it catches up.
        if said.code != Some(0) {
            assert!(Instant::now() < until, "{}{}", said.out, said.err);
            tokio::time::sleep(Duration::from_millis(200)).await;
            continue;
        }
        let heads = said.json().as_array().expect("a head for each node").clone();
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
async fn proven(cluster: &Cluster, revision: u64) {
    for asked in [1, revision / 3, revision] {
        let (asked, since) = (asked.max(1).to_string(), (revision / 2).to_string());
        let words = ["audit", "prove", &asked, "--since", &since, "-o", "json"];
        let proof = cluster.ask(&words).await.json();
        assert_eq!(proof["holds"], true, "{proof}");
        let bytes = proof["bytes"].as_u64().expect("a number");
        assert!(bytes <= 1_500, "{proof}");
    }
    let future = (revision + 1_000_000).to_string();
    let said = cluster.ask(&["audit", "prove", &future]).await;
    assert_ne!(said.code, Some(0), "{}", said.out);
    assert_eq!(said.told("reason"), Some("REVISION_AHEAD"), "{}", said.err);
}

/// Checks that `who-saw` returns exactly the journal's events about a person, and returns their
/// count.
async fn told_of_somebody(cluster: &Cluster) -> usize {
    let said =
        cluster.ask(&[&["audit", "tail", "-o", "ndjson"], &AUDITOR[..]].concat()).await.done();
    let events: Vec<Value> =
        said.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let somebody = events.iter().rev().find_map(|event| event["person"].as_str());
    let somebody = somebody.expect("a person was booked").to_owned();
    let revisions = |events: &[Value]| -> Vec<u64> {
        let of_them = events.iter().filter(|event| event["person"] == somebody.as_str());
        of_them.map(|event| event["revision"].as_u64().expect("a number")).collect()
    };
    let told = revisions(&events);
    let words = ["audit", "tail", "--person", &somebody, "-o", "ndjson"];
    let filtered = cluster.ask(&words).await.done();
    assert_eq!(filtered.lines().count(), told.len(), "{filtered}");
    let seen = cluster.ask(&["audit", "who-saw", &somebody, "-o", "json"]).await.json();
    let mut seen: Vec<u64> = seen
        .as_array()
        .expect("a list")
        .iter()
        .map(|event| event["revision"].as_u64().expect("a number"))
        .collect();
    seen.reverse();
    assert_eq!(seen, told);
    told.len()
}

/// Checks that an export to a forbidden jurisdiction is rejected and leaves no file.
async fn abroad(cluster: &Cluster, directory: &Path) {
    let file = directory.join("abroad");
    let words = ["audit", "export", file.to_str().expect("the path is UTF-8"), "--to", "US"];
    let said = cluster.ask(&words).await;
    assert_eq!(said.code, Some(8), "{}", said.err);
    assert_eq!(said.told("reason"), Some("JURISDICTION_REFUSED"), "{}", said.err);
    assert!(said.err.contains("MX"), "{}", said.err);
    assert!(!file.exists());
}

/// Checks that a single flipped bit is detected and its batch is located.
fn tampered(whole: &Path) {
    let honest = fs::read(whole).expect("the export exists");
    let forged = whole.with_extension("forged");
    for at in [honest.len() / 4, honest.len() / 2, honest.len() - 20] {
        let mut bytes = honest.clone();
        bytes[at] ^= 1;
        fs::write(&forged, &bytes).expect("the file is writable");
        let said = verify(&forged, &[]);
        assert_eq!(said.code, Some(1), "{}", said.err);
        assert_eq!(said.told("reason"), Some("EXPORT_DAMAGED"), "{}", said.err);
        let offset = said.err.split("at byte ").nth(1).expect("the error has an offset");
        let offset: String = offset.chars().take_while(char::is_ascii_digit).collect();
        let offset: usize = offset.parse().expect("a number");
        assert!(offset <= at && said.err.contains("revision"), "{}", said.err);
    }
}

/// A node in a forbidden jurisdiction does not start, and reports the reason.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_in_forbidden_jurisdiction_does_not_start() {
    let cluster = Cluster::files().await;
    let config = &cluster.nodes[0].config;
    let mut text = fs::read_to_string(config).expect("the configuration file exists");
    text.push_str("jurisdiction = \"US\"\n");
    fs::write(config, text).expect("the file is writable");
    let config = config.to_str().expect("the path is UTF-8");
    for words in [["server", "run"], ["config", "check"]] {
        let said = run(cupo(&[&["--lang", "en"], &words[..], &["--config", config]].concat()));
        assert_eq!(said.code, Some(8), "{}", said.err);
        assert_eq!(said.told("reason"), Some("JURISDICTION_REFUSED"), "{}", said.err);
        assert!(said.err.contains("US") && said.err.contains("MX"), "{}", said.err);
    }
}

fn verify(file: &Path, more: &[&str]) -> Said {
    let file = file.to_str().expect("the path is UTF-8");
    run(cupo(&[&["--lang", "en", "audit", "verify", file], more].concat()))
}

fn text(value: &Value, key: &str) -> String {
    value[key].as_str().expect("a string").to_owned()
}
