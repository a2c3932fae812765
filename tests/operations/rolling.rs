//! Tests a rolling restart of all nodes under load.

use crate::support::{Client, Cluster, Desk, Load, SyntheticCountry, check_final_state};
use std::time::Duration;

/// Every request must complete within this time, even during a restart.
const REQUEST_DEADLINE: Duration = Duration::from_secs(5);

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn rolling_restart_under_load_rejects_no_request() {
    let mut cluster = Cluster::start_alone().await;
    let country = SyntheticCountry::create(&cluster.client(), 12, 4).await;
    let desk = Desk::new(cluster.client(), country, REQUEST_DEADLINE).with_registration();
    let load = Load::start(&desk, 4, 7);
    // Restart the leader last, so that leadership changes as late and as rarely as possible.
    let leader = cluster.leader().await;
    for index in [leader + 1, leader + 2, leader].map(|index| index % 3) {
        let before = desk.history.granted_count();
        restart(&mut cluster, &desk, index).await;
        let granted = desk.history.granted_count() - before;
        assert!(granted > 0, "nothing was booked while node {} was restarted", index + 1);
    }
    let records = check_final_state(&mut cluster, &desk, load, "rolling restart").await;
    records.assert_only_restart_errors();
    assert!(
        records.max_latency < REQUEST_DEADLINE,
        "the slowest request took {:?}",
        records.max_latency
    );
}

/// Restarts one node and asserts that clients of the other two are unaffected: each request
/// succeeds on its first attempt and within its deadline, even if the leader that it is forwarded
/// to stops.
async fn restart(cluster: &mut Cluster, desk: &Desk, index: usize) {
    let leader = cluster.leader().await;
    let mut pinned_clients = Vec::new();
    for other in [(index + 1) % 3, (index + 2) % 3] {
        let client = Client::new([cluster.nodes[other].address.as_str()].into_iter());
        let country = SyntheticCountry::clone(&desk.country);
        let pinned_desk = Desk::new(client, country, REQUEST_DEADLINE).with_registration();
        let load = Load::start(&pinned_desk, 4, other as u64);
        pinned_clients.push((other, pinned_desk, load));
    }
    for (_, pinned_desk, _) in &pinned_clients {
        pinned_desk.wait_for_grants_above(0).await;
    }
    cluster.nodes[index].stop().await;
    desk.wait_for_grants_above(desk.history.granted_count() + 10).await;
    cluster.nodes[index].start();
    cluster.wait_until_ready().await;
    for (other, pinned_desk, load) in pinned_clients {
        pinned_desk.wait_for_grants_above(pinned_desk.history.granted_count() + 10).await;
        load.stop().await;
        let records = pinned_desk.history.records().clone();
        let label = format!("node {} restarted, node {} was leader", index + 1, leader + 1);
        eprintln!(
            "{label}: through node {}, {} granted, slowest {:?}",
            other + 1,
            pinned_desk.history.granted_count(),
            records.max_latency
        );
        assert_eq!(records.timed_out, [""; 0], "{label}: through node {}", other + 1);
        assert!(
            records.transient_errors.is_empty(),
            "{label}: through node {}: {:?}",
            other + 1,
            records.transient_errors
        );
        assert!(
            records.max_latency < REQUEST_DEADLINE,
            "{label}: the slowest request took {:?}",
            records.max_latency
        );
        desk.history.merge(records);
    }
}
