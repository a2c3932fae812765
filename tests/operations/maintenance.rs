//! Transfers leadership, drains a node, and adds and promotes a read replica, all under load.

use crate::support::client::with_deadline;
use crate::support::program::CommandOutput;
use crate::support::wait::WAIT_TIMEOUT;
use crate::support::{
    Client, Cluster, Desk, Load, SyntheticCountry, check_final_state, error_reason, wait_until,
};
use api::v1::cluster_service_client::ClusterServiceClient;
use api::v1::{ErrorReason, GetStatusRequest, WatchRequest};
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

/// The pause between two patients at one desk.
const PAUSE_BETWEEN_PATIENTS: Duration = Duration::from_millis(40);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn maintenance_under_load_loses_no_booking() {
    let mut cluster = Cluster::configure_alone().await;
    cluster.slow_down_elections(3);
    cluster.bootstrap_without_policy().await;
    let country = SyntheticCountry::create(&cluster.client(), 12, 4).await;
    let desk = Desk::new(cluster.client(), country, WAIT_TIMEOUT);
    let load = Load::with_pause(&desk, 2, 3, PAUSE_BETWEEN_PATIENTS);

    transfer_leadership(&cluster).await;
    drain_the_leader(&cluster, &desk).await;
    restart_the_drained_node(&mut cluster).await;
    add_and_promote_a_replica(&mut cluster, &desk).await;
    let desk = Desk { client: cluster.client().into(), ..desk };
    check_final_state(&mut cluster, &desk, load, "maintenance").await;
}

/// Tests leadership transfers. Node 1 is the leader afterwards.
async fn transfer_leadership(cluster: &Cluster) {
    for _ in 0..2 {
        assert_eq!(
            column(run_cluster_command(cluster, "transfer-leader --node 2").await, "node"),
            ["2"]
        );
    }
    assert_ne!(column(run_cluster_command(cluster, "transfer-leader").await, "node"), ["2"]);
    assert_rejected(run_cluster_command(cluster, "transfer-leader --node 9").await, "not a member");
    assert_eq!(
        column(run_cluster_command(cluster, "transfer-leader --node 1").await, "node"),
        ["1"]
    );
}

async fn drain_the_leader(cluster: &Cluster, desk: &Desk) {
    let (pinned_desk, pinned_load) = start_pinned_load(cluster, desk, 0);
    let mut service = ClusterServiceClient::new(cluster.client().channel(0));
    let mut watch = service.watch(WatchRequest::default()).await.expect("a watch").into_inner();
    let (mut connection, status_line) = get_readyz(&cluster.nodes[0].address).await;
    assert_eq!(status_line, "HTTP/1.1 200");

    for _ in 0..2 {
        let states = column(run_cluster_command(cluster, "drain --node 1").await, "state");
        assert_eq!(states, ["drained", "active", "active"]);
    }
    assert_ne!(cluster.leader().await, 0);
    assert_eq!(get_readyz(&cluster.nodes[0].address).await.1, "HTTP/1.1 503");
    let watch_end = tokio::time::timeout(WAIT_TIMEOUT, async {
        loop {
            match watch.message().await {
                Ok(message) => assert!(message.is_some(), "the watch ended without a reason"),
                Err(status) => break status,
            }
        }
    });
    assert_eq!(
        error_reason(&watch_end.await.expect("the watch ends")),
        Some(ErrorReason::Stopping)
    );
    let refused = service.watch(WatchRequest::default()).await.expect_err("no new watch opens");
    assert_eq!(error_reason(&refused), Some(ErrorReason::Stopping));
    let served = service.get_status(with_deadline(Duration::from_secs(20), GetStatusRequest {}));
    assert!(served.await.expect("a call is served").metadata().contains_key(api::DRAINED_HEADER));
    // The connection must close well before the 30-second idle timeout of HTTP/1 connections.
    let mut rest = Vec::new();
    let closed = tokio::time::timeout(Duration::from_secs(20), connection.read_to_end(&mut rest));
    closed.await.expect("the node closes the connection").expect("it closes cleanly");

    let mut errors = finish_pinned_load(desk, &pinned_desk, pinned_load).await;
    // tonic cancels a call that it had queued for a closing connection, instead of sending it on
    // the next one. Ignore that error: if the retry had failed too, `errors` would list a timeout.
    errors.retain(|error| error != "(Cancelled)");
    assert_eq!(errors, [""; 0], "requests to the drained node failed");
    assert_rejected(
        run_cluster_command(cluster, "drain --node 2").await,
        "1 of 3 voters would be available",
    );
    assert_rejected(
        run_cluster_command(cluster, "remove --node 2").await,
        "1 of 2 voters would be available",
    );
    assert_rejected(
        run_cluster_command(cluster, "transfer-leader --node 1").await,
        "undrain it first",
    );
}

async fn restart_the_drained_node(cluster: &mut Cluster) {
    cluster.nodes[0].stop().await;
    assert_eq!(
        column(run_cluster_command(cluster, "status").await, "state"),
        ["drained", "active", "active"]
    );
    cluster.nodes[0].start();
    let client = cluster.client();
    wait_until("node 1 follows a leader", async || {
        let status = client.status(0).await;
        status.is_ok_and(|status| status.figures["age.millis"] != "never")
    })
    .await;
    assert_eq!(get_readyz(&cluster.nodes[0].address).await.1, "HTTP/1.1 503");
    for _ in 0..2 {
        assert_eq!(
            column(run_cluster_command(cluster, "undrain --node 1").await, "state"),
            ["active"; 3]
        );
    }
    cluster.wait_until_ready().await;
}

async fn add_and_promote_a_replica(cluster: &mut Cluster, desk: &Desk) {
    cluster.add_node(4).start();
    let client = cluster.client();
    wait_until("node 4 responds", async || client.status(3).await.is_ok()).await;
    let add = format!("add-replica --node 4 --address {}", cluster.nodes[3].address);
    for _ in 0..2 {
        assert_eq!(column(run_cluster_command(cluster, &add).await, "state")[3], "read_replica");
    }
    cluster.wait_until_ready().await;
    assert_eq!(column(run_cluster_command(cluster, "status").await, "role")[3], "learner");
    let (pinned_desk, pinned_load) = start_pinned_load(cluster, desk, 3);
    finish_pinned_load(desk, &pinned_desk, pinned_load).await;
    assert_rejected(
        run_cluster_command(cluster, "transfer-leader --node 4").await,
        "promote it first",
    );
    for _ in 0..2 {
        assert_eq!(
            column(run_cluster_command(cluster, "promote --node 4").await, "voter"),
            ["true"; 4]
        );
    }
    assert_rejected(run_cluster_command(cluster, &add).await, "node 4 is a voter");
}

/// Starts desks that use only one node.
fn start_pinned_load(cluster: &Cluster, desk: &Desk, index: usize) -> (Desk, Load) {
    let client = Client::new([cluster.nodes[index].address.as_str()].into_iter());
    let pinned_desk = Desk::new(client, SyntheticCountry::clone(&desk.country), WAIT_TIMEOUT);
    let load = Load::with_pause(&pinned_desk, 2, 10 + index as u64, PAUSE_BETWEEN_PATIENTS);
    (pinned_desk, load)
}

/// Waits for more bookings from `pinned_desk`, which uses only one node. Adds its history to that
/// of `desk`, and returns the errors that `pinned_desk` saw.
async fn finish_pinned_load(desk: &Desk, pinned_desk: &Desk, load: Load) -> Vec<String> {
    let before = pinned_desk.history.granted_count();
    wait_until("the node books", async || pinned_desk.history.granted_count() > before + 5).await;
    load.stop().await;
    let records = pinned_desk.history.records().clone();
    let errors = records.transient_errors.keys().chain(&records.timed_out).cloned().collect();
    desk.history.merge(records);
    errors
}

/// Requests `/readyz`. Returns the connection, which is kept alive, and the start of the response.
async fn get_readyz(address: &str) -> (TcpStream, String) {
    let mut connection = TcpStream::connect(address).await.expect("the node listens");
    let request = format!("GET /readyz HTTP/1.1\r\nHost: {address}\r\n\r\n");
    connection.write_all(request.as_bytes()).await.expect("the request is sent");
    let mut start = [0; "HTTP/1.1 200".len()];
    connection.read_exact(&mut start).await.expect("the node responds");
    (connection, String::from_utf8_lossy(&start).into_owned())
}

/// Runs a `cupo cluster` command.
async fn run_cluster_command(cluster: &Cluster, command: &str) -> CommandOutput {
    let line = format!("cluster {command} --author operator:1 --timeout 30s -o json");
    cluster.cli(&line.split(' ').collect::<Vec<_>>()).await
}

/// Returns one column of a successful command's table.
#[track_caller]
fn column(output: CommandOutput, name: &str) -> Vec<String> {
    let table = output.json();
    let rows = table.as_array().expect("the output is a table");
    rows.iter().map(|row| row[name].to_string().trim_matches('"').to_owned()).collect()
}

#[track_caller]
fn assert_rejected(output: CommandOutput, expected: &str) {
    assert_eq!(output.stderr_field("reason"), Some("MEMBERSHIP_REFUSED"), "{}", output.err);
    assert_eq!(output.code, Some(5), "{}", output.err);
    assert!(output.err.contains(expected), "{}", output.err);
}
