//! Tests the contents of the logs and of a support bundle.

use crate::support::bundle::collect_bundle;
use crate::support::client::request_id;
use crate::support::cluster::READY_TIMEOUT;
use crate::support::node::Node;
use crate::support::{Cluster, wait_until};
use serde_json::{Value, json};
use std::fs;
use std::time::{Duration, Instant};

/// Waits until the node's log has `text` after its first `offset` bytes, and returns that line.
async fn wait_for_line(node: &Node, offset: usize, text: &str) -> String {
    let deadline = Instant::now() + READY_TIMEOUT;
    loop {
        if let Some(line) = node.read_log()[offset..].lines().find(|line| line.contains(text)) {
            return line.to_owned();
        }
        assert!(Instant::now() < deadline, "{text:?} was not logged:\n{}", node.log_tail());
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "suite: stress"]
async fn quorum_loss_logs_few_lines_and_debug_bundle_still_works() {
    let mut cluster = Cluster::start_without_policy().await;
    // A leader that is replaced at once may never log its election.
    let mut survivor = 0;
    wait_until("the leader logs its election", async || {
        survivor = cluster.leader().await;
        let expected = format!("leader elected leader={}", survivor + 1);
        cluster.nodes[survivor].read_log().contains(&expected)
    })
    .await;
    let others = [(survivor + 1) % 3, (survivor + 2) % 3];
    let id = survivor + 1;
    wait_for_line(&cluster.nodes[survivor], 0, "is ready").await;

    let before = cluster.nodes[survivor].read_log().len();
    others.iter().for_each(|index| cluster.nodes[*index].kill());
    let line = wait_for_line(&cluster.nodes[survivor], before, "quorum lost").await;
    assert!(line.contains("voters=3 needed=2"), "{line}");
    for index in others {
        let expected = format!("peer unreachable peer={}", index + 1);
        let line = wait_for_line(&cluster.nodes[survivor], before, &expected).await;
        assert!(line.contains("error="), "{line}");
    }
    // A rejected write and a failed read add no lines.
    for command in [["policy", "put"], ["cluster", "upgrade"], ["staff", "unname"]] {
        let options = ["--author", "operator:1", "--timeout", "500ms"];
        assert_ne!(cluster.cli(&[&command[..], &options].concat()).await.code, Some(0));
    }
    let bundle = collect_bundle(&cluster).await;
    let outage = cluster.nodes[survivor].read_log()[before..].to_owned();
    assert!(outage.lines().count() <= 8, "{outage}");
    assert_eq!(outage.matches("quorum lost").count(), 1, "{outage}");

    assert_eq!(bundle["summary.txt"].matches(": missing: ").count(), 2, "{bundle:?}");
    for (file, expected) in [
        ("log.txt", "quorum lost"),
        ("status.json", "\"ready\": false"),
        ("health.json", "\"hasLeader\": false"),
        ("metrics.txt", "cupo_raft_has_leader 0"),
        ("version.txt", env!("CARGO_PKG_VERSION")),
        ("settings.txt", "log = \"info\"  # default"),
        ("files.txt", "./log/"),
    ] {
        let text = &bundle[&format!("node-{id}/{file}")];
        assert!(text.contains(expected), "{file}: {text}");
    }
    let partly_changed = cluster.cli(&["debug", "log-level", "info"]).await;
    assert_eq!(partly_changed.code, Some(1), "{partly_changed:?}");

    cluster.nodes[others[0]].start();
    let back = format!("peer reachable again peer={}", others[0] + 1);
    for expected in [&back, "quorum regained"] {
        wait_for_line(&cluster.nodes[survivor], before, expected).await;
    }
    let dead = (others[1] + 1).to_string();
    cluster.wait_until_ready().await;
    cluster.cli(&["cluster", "remove", "--node", &dead]).await.expect_success();
    wait_for_line(&cluster.nodes[survivor], before, "membership changed").await;
    let log = cluster.nodes[survivor].read_log();
    assert!(!log.contains("openraft"), "{log}");
}

#[tokio::test(flavor = "multi_thread")]
#[ignore = "suite: stress"]
async fn log_level_changes_at_run_time_and_json_logs_identify_requests() {
    let mut cluster = Cluster::configure().await;
    for node in &cluster.nodes {
        let text = fs::read_to_string(&node.config).expect("the node's configuration exists");
        fs::write(&node.config, format!("log_format = \"json\"\n{text}")).expect("it is writable");
    }
    cluster.bootstrap_without_policy().await;
    let log_level = async |args: &[&str]| {
        cluster.cli(&[&["debug", "log-level", "-o", "json"], args].concat()).await
    };
    let filters = async || -> Vec<Value> {
        let rows = log_level(&[]).await.json();
        rows.as_array().expect("a list").iter().map(|row| row["filter"].clone()).collect()
    };
    for invalid in [&["degub"][..], &["debug", "--node", "9"], &["--for", "1m"]] {
        assert_eq!(log_level(invalid).await.code, Some(2), "{invalid:?}");
    }
    log_level(&["gateway=debug", "--node", "1"]).await.expect_success();
    assert_eq!(filters().await, ["info,gateway=debug", "info", "info"]);

    let id = request_id();
    cluster.cli(&["cluster", "status", "--request-id", &id]).await.expect_success();
    let line = wait_for_line(&cluster.nodes[0], 0, &id).await;
    let line: Value = serde_json::from_str(&line).expect("the line is JSON");
    let method = "ClusterService/GetStatus";
    let span = json!({ "name": "request", "method": method, "request_id": id, "code": "Ok" });
    assert_eq!((&line["message"], &line["span"]), (&json!("request finished"), &span));
    assert!(!cluster.nodes[1].read_log().contains(&id), "node 2 logs no requests");

    let rows = log_level(&["warn", "--for", "1h"]).await.json();
    assert!(rows[2]["revert_time"].is_string(), "{rows}");
    log_level(&["--reset"]).await.expect_success();
    assert_eq!(filters().await, ["info"; 3]);
    log_level(&["error", "--for", "100ms", "--node", "3"]).await.expect_success();
    wait_for_line(&cluster.nodes[2], 0, r#""filter":"info","previous":"error""#).await;

    cluster.nodes[0].stop().await;
    let log = cluster.nodes[0].read_log();
    for line in log.lines() {
        let line: Value = serde_json::from_str(line).unwrap_or_else(|_| panic!("not JSON: {line}"));
        assert!(
            ["timestamp", "level", "message"].iter().all(|key| line[key].is_string()),
            "{line}"
        );
    }
    assert!(log.contains("has stopped"), "{log}");
}
