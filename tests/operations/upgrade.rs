//! Tests a rolling upgrade under load from the last release to the current one.

use crate::support::cluster::READY_TIMEOUT;
use crate::support::program::{LAST_RELEASE, unpack_release};
use crate::support::{Cluster, Desk, Load, SyntheticCountry, check_final_state};
use std::path::Path;
use std::time::{Duration, Instant};

/// Every request must complete within this time, even while a node is replaced.
const REQUEST_DEADLINE: Duration = Duration::from_secs(5);

const UPGRADE_ARGS: [&str; 4] = ["cluster", "upgrade", "--author", "operator:1"];

/// Starts a cluster on the last release, and then upgrades its nodes one by one.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: upgrade"]
async fn rolling_upgrade_from_the_last_release_loses_nothing() {
    let mut cluster = Cluster::configure_alone().await;
    let released = unpack_release(LAST_RELEASE, cluster.directory());
    for node in &mut cluster.nodes {
        node.program = Some(released.clone());
    }
    cluster.bootstrap().await;
    let old = supported_level(&cluster, 0).await;
    let country = SyntheticCountry::create(&cluster.client(), 12, 4).await;
    let desk = Desk::new(cluster.client(), country, REQUEST_DEADLINE).with_registration();
    check_pre_vote(&mut cluster, &released).await;
    let load = Load::start(&desk, 4, 11);

    let last = cluster.leader().await;
    let first = (last + 1) % 3;
    let second = (last + 2) % 3;
    restart_with_binary(&mut cluster, &desk, first, None).await;
    restart_with_binary(&mut cluster, &desk, second, None).await;
    // If no feature level was added since the release, both binaries support the same newest level,
    // so `new` may equal `old`.
    let new = supported_level(&cluster, first).await;
    assert!(new >= old, "the current binary supports level {new}, the release {old}");
    let early_upgrade = cluster.cli(&UPGRADE_ARGS).await;
    if new > old {
        assert_eq!(early_upgrade.code, Some(5), "{early_upgrade:?}");
        let expected = format!("node {} supports {old}", last + 1);
        assert!(early_upgrade.err.contains(&expected), "{early_upgrade:?} lacks {expected}");
    } else {
        early_upgrade.expect_success();
    }
    // A node can be downgraded as long as the feature level has not been raised.
    restart_with_binary(&mut cluster, &desk, first, Some(&released)).await;
    restart_with_binary(&mut cluster, &desk, first, None).await;
    restart_with_binary(&mut cluster, &desk, last, None).await;

    cluster.cli(&UPGRADE_ARGS).await.expect_success();
    wait_for_booking(&desk, "after the level was raised").await;
    // Under load the nodes are rarely at the same revision, so poll each node's level separately.
    for index in 0..cluster.nodes.len() {
        let deadline = Instant::now() + READY_TIMEOUT;
        while desk.client.status(index).await.expect("the node is running").level != new {
            assert!(Instant::now() < deadline, "node {} does not reach level {new}", index + 1);
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    }
    if new > old {
        assert_downgrade_rejected(&mut cluster, first, &released).await;
    }

    let records =
        check_final_state(&mut cluster, &desk, load, "rolling upgrade from a release").await;
    records.assert_only_restart_errors();
    assert!(
        records.max_latency < REQUEST_DEADLINE,
        "the slowest request took {:?}",
        records.max_latency
    );
}

/// Checks that a current node can win the pre-vote of a released one. Leaves all nodes released.
async fn check_pre_vote(cluster: &mut Cluster, released: &Path) {
    let leader = cluster.leader().await;
    let current = (leader + 1) % 3;
    let behind = (leader + 2) % 3;
    cluster.nodes[current].stop().await;
    cluster.nodes[current].program = None;
    cluster.nodes[current].start();
    cluster.wait_until_ready().await;
    // A new term starts with an entry. The node that misses it cannot win the next election.
    cluster.nodes[behind].kill();
    for index in [leader, current] {
        cluster.nodes[index].kill();
        cluster.nodes[index].start();
    }
    cluster.wait_until_ready().await;
    cluster.nodes[leader].kill();
    cluster.nodes[current].kill();
    cluster.nodes[current].start();
    cluster.nodes[behind].start();
    assert_eq!(cluster.leader().await, current);

    cluster.nodes[current].kill();
    cluster.nodes[current].program = Some(released.to_owned());
    cluster.nodes[current].start();
    cluster.nodes[leader].start();
    cluster.wait_until_ready().await;
}

/// Restarts a node with another binary. `None` selects the current one.
async fn restart_with_binary(
    cluster: &mut Cluster,
    desk: &Desk,
    index: usize,
    program: Option<&Path>,
) {
    cluster.nodes[index].stop().await;
    cluster.nodes[index].program = program.map(Path::to_owned);
    cluster.nodes[index].start();
    cluster.wait_until_ready().await;
    wait_for_booking(desk, &format!("after node {} was replaced", index + 1)).await;
}

/// Waits until the background load has booked or held at least one more place.
async fn wait_for_booking(desk: &Desk, when: &str) {
    let before = desk.history.granted_count();
    let deadline = Instant::now() + READY_TIMEOUT;
    while desk.history.granted_count() == before {
        assert!(Instant::now() < deadline, "nothing was booked {when}");
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Returns the newest feature level that a node's binary supports.
async fn supported_level(cluster: &Cluster, index: usize) -> u32 {
    cluster.client().status(index).await.expect("the node is running").known_level
}

/// Asserts that the released binary exits with a clear error on data of a higher feature level, and
/// leaves the data usable.
async fn assert_downgrade_rejected(cluster: &mut Cluster, index: usize, released: &Path) {
    cluster.nodes[index].stop().await;
    cluster.nodes[index].program = Some(released.to_owned());
    cluster.nodes[index].start();
    let exit_status = cluster.nodes[index].wait_for_exit().await;
    let log = cluster.nodes[index].log_tail();
    assert!(
        !exit_status.success() && log.contains("newer version of cupo"),
        "{exit_status}: {log}"
    );
    cluster.nodes[index].program = None;
    cluster.nodes[index].start();
    cluster.wait_until_ready().await;
}
