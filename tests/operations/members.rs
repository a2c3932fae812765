//! Replaces a lost node with a new one, which gets all its state from the other members.

use crate::support::country::put_institution;
use crate::support::observer::check_history;
use crate::support::wait::WAIT_TIMEOUT;
use crate::support::{Client, Cluster, Desk, Load, SyntheticCountry};
use std::fs;
use std::path::Path;
use std::time::{Duration, Instant};
use tokio::task::JoinSet;

/// Number of raft log entries retained after a checkpoint. With more entries than this, a new node
/// needs the checkpoint to catch up.
const RETAINED_ENTRIES: u64 = 2_000;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn replacement_node_catches_up_from_a_checkpoint() {
    let mut cluster = Cluster::start_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 6, 2).await;
    let desk = Desk::new(cluster.client(), country, Duration::from_secs(20));
    let load = Load::start(&desk, 2, 5);
    let leader = cluster.leader().await;
    fill_log(&desk, leader).await;
    cluster.cli(&["snapshot", "save"]).await.expect_success();
    wait_until_purged(&desk.client, leader).await;

    let lost = (leader + 1) % 3;
    cluster.nodes[lost].kill();
    let dead = cluster.nodes[lost].id.to_string();
    let new = 4;
    cluster.add_node(new).start();
    let address = cluster.nodes[3].address.clone();
    let client = cluster.client();
    wait_until_responding(&cluster, &client, 3).await;
    let replace = ["cluster", "replace", "--dead", &dead, "--node", "4", "--address", &address];
    cluster.cli(&[&replace[..], &["--timeout", "30s"]].concat()).await.expect_success();
    cluster.wait_until_ready().await;
    load.stop().await;
    desk.wait_until_holds_expire(leader).await;

    let records = desk.history.records().clone();
    assert_eq!(records.timed_out, [""; 0]);
    let statuses = cluster.wait_until_converged().await;
    assert_eq!(statuses.len(), 3);
    let fourth =
        statuses.iter().find(|status| status.node_id == new).expect("the new node is running");
    let voters: Vec<u64> = fourth.members.iter().filter(|m| m.voter).map(|m| m.id).collect();
    assert!(voters.len() == 3 && voters.contains(&new), "{voters:?}");
    assert!(!voters.contains(&cluster.nodes[lost].id), "{voters:?}");
    assert!(
        metric(fourth, "log.purged") > 0,
        "the new node did not install a checkpoint: {fourth:?}"
    );
    for index in (0..4).filter(|index| *index != lost) {
        let violations = check_history(&client, index, &desk.country, &records).await;
        assert!(violations.is_empty(), "node {}:\n{}", index + 1, violations.join("\n"));
    }
    assert_duplicate_id_rejected(&mut cluster, new).await;
    assert_mismatched_nodes_rejected(&mut cluster).await;
}

/// A member that lost its data has also lost its raft votes, so it must not restart under its old
/// ID.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn node_with_lost_disk_cannot_rejoin_under_its_old_id() {
    let mut cluster = Cluster::start_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 1, 1).await;
    let wiped = (cluster.leader().await + 1) % 3;
    cluster.nodes[wiped].kill();
    fs::remove_dir_all(&cluster.nodes[wiped].data_dir).expect("the data directory exists");
    cluster.nodes[wiped].start();
    let exit_status = cluster.nodes[wiped].wait_for_exit().await;
    let log = cluster.nodes[wiped].log_tail();
    assert!(!exit_status.success(), "{exit_status}: {log}");
    assert!(log.contains("FATAL_LOST_DISK"), "{log}");
    assert!(log.contains("cupo cluster replace"), "{log}");

    let dead = cluster.nodes[wiped].id.to_string();
    cluster.add_node(4).start();
    let address = cluster.nodes[3].address.clone();
    wait_until_responding(&cluster, &cluster.client(), 3).await;
    let replace = ["cluster", "replace", "--dead", &dead, "--node", "4", "--address", &address];
    cluster.cli(&[&replace[..], &["--timeout", "30s"]].concat()).await.expect_success();
    cluster.wait_until_ready().await;
    let statuses = cluster.wait_until_converged().await;
    assert_eq!(statuses.len(), 3);
    assert!(statuses.iter().all(|status| status.revision > 0), "{statuses:?}");
    drop(country);
}

/// Asserts that a node cannot join with the ID of an existing member.
async fn assert_duplicate_id_rejected(cluster: &mut Cluster, new: u64) {
    cluster.add_node(new);
    let duplicate = cluster.nodes.last_mut().expect("a node was just added");
    duplicate.start();
    let address = duplicate.address.clone();
    let client = cluster.client();
    wait_until_responding(cluster, &client, cluster.nodes.len() - 1).await;
    let number = new.to_string();
    let output = cluster.cli(&["cluster", "join", "--node", &number, "--address", &address]).await;
    assert_eq!(output.code, Some(5), "{}", output.err);
    assert_eq!(output.stderr_field("reason"), Some("MEMBERSHIP_REFUSED"), "{}", output.err);
    let outsider =
        client.status(cluster.nodes.len() - 1).await.expect("the node returns its status");
    assert!(!outsider.ready && outsider.members.is_empty(), "{outsider:?}");
}

/// Asserts that a node with different settings, or from another cluster, is rejected with the
/// reason.
async fn assert_mismatched_nodes_rejected(cluster: &mut Cluster) {
    for (number, original, replacement, expected_error) in [
        (6, "name = \"three\"", "name = \"four\"", "another cluster"),
        (5, "jurisdictions = [\"MX\"]", "jurisdictions = [\"MX\", \"US\"]", "configuration"),
        (7, "heartbeat_milliseconds = 100", "heartbeat_milliseconds = 90", "configuration"),
    ] {
        let file = cluster.directory().join(format!("cluster-of-{number}.toml"));
        copy_replacing(&cluster.config_file(), &file, original, replacement);
        let outsider = cluster.add_node(number);
        outsider.cluster_config = Some(file);
        outsider.start();
        let address = outsider.address.clone();
        let client = cluster.client();
        wait_until_responding(cluster, &client, cluster.nodes.len() - 1).await;
        let number = number.to_string();
        let join = ["cluster", "join", "--node", &number, "--address", &address];
        let output = cluster.cli(&join).await;
        assert_eq!(output.stderr_field("reason"), Some("MEMBERSHIP_REFUSED"), "{}", output.err);
        assert_eq!(output.code, Some(5), "{}", output.err);
        assert!(output.err.contains(expected_error), "{}", output.err);
        cluster.nodes.last_mut().expect("a node was just added").kill();
    }
}

fn copy_replacing(from: &Path, to: &Path, original: &str, replacement: &str) {
    let text = fs::read_to_string(from).expect("the source file is readable");
    assert!(text.contains(original), "{original:?} is not in {text}");
    fs::write(to, text.replace(original, replacement)).expect("a new file");
}

/// Waits until a new node responds.
async fn wait_until_responding(cluster: &Cluster, client: &Client, index: usize) {
    let deadline = Instant::now() + WAIT_TIMEOUT;
    while client.status(index).await.is_err() {
        assert!(Instant::now() < deadline, "{}", cluster.nodes[index].log_tail());
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Writes more log entries than are retained after a checkpoint.
async fn fill_log(desk: &Desk, leader: usize) {
    let deadline = Instant::now() + WAIT_TIMEOUT;
    loop {
        let status = desk.client.status(leader).await.expect("the leader returns its status");
        if metric(&status, "log.last") > RETAINED_ENTRIES + 200 {
            return;
        }
        assert!(Instant::now() < deadline, "{status:?}");
        let mut writers = JoinSet::new();
        for _ in 0..3 {
            let client = std::sync::Arc::clone(&desk.client);
            writers.spawn(async move {
                for _ in 0..50 {
                    put_institution(&client, "IMB").await;
                }
            });
        }
        while let Some(ended) = writers.join_next().await {
            ended.expect("a writer does not panic");
        }
    }
}

/// Waits until the node has purged the start of its raft log.
async fn wait_until_purged(client: &Client, index: usize) {
    let deadline = Instant::now() + WAIT_TIMEOUT;
    loop {
        let status = client.status(index).await.expect("the node returns its status");
        if metric(&status, "log.purged") > 0 {
            return;
        }
        assert!(Instant::now() < deadline, "{status:?}");
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

fn metric(status: &api::v1::GetStatusResponse, name: &str) -> u64 {
    status
        .figures
        .get(name)
        .and_then(|metric| metric.parse().ok())
        .expect("the metric exists and is a number")
}
