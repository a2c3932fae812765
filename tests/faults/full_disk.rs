//! A full disk gives a clear rejection, and the node recovers once space is freed.

use crate::support::client::{request_id, with_deadline};
use crate::support::machine::reserve_core;
use crate::support::node::copy_all;
use crate::support::program::run;
use crate::support::{
    Client, Cluster, Desk, Load, SyntheticCountry, check_final_state, error_reason,
};
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{ErrorReason, Institution, PutInstitutionRequest};
use std::fs::{self, File};
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::{Duration, Instant};

/// The size of the small disk: three times a node's minimum free space.
const DISK_SIZE_OPTION: &str = "size=400m";

/// How long a node may take to notice that its disk is full or has space again.
const DETECTION_TIMEOUT: Duration = Duration::from_secs(10);

/// The environment variable that is set when the test reruns in its own user namespace.
const IN_NAMESPACE_VAR: &str = "CUPO_SMALL_DISK";

/// A small tmpfs, lazily unmounted on drop even if still in use.
struct SmallDisk(PathBuf);

impl SmallDisk {
    /// Mounts the disk at this directory. Returns `None` if mounting is not permitted.
    fn mount(directory: &Path) -> Option<Self> {
        let mounted = Command::new("mount")
            .args(["-t", "tmpfs", "-o", DISK_SIZE_OPTION, "tmpfs"])
            .arg(directory)
            .output()
            .is_ok_and(|output| output.status.success());
        mounted.then(|| Self(directory.to_owned()))
    }

    /// Fills the disk until only `free` bytes are left. If `free` is 0, fills it until writes fail.
    fn fill(&self, free: u64) {
        let df_output = Command::new("df").args(["-B1", "--output=avail"]).arg(&self.0).output();
        let df_output =
            String::from_utf8(df_output.expect("df runs").stdout).expect("df prints UTF-8");
        let available: u64 =
            df_output.lines().last().and_then(|n| n.trim().parse().ok()).expect("a number");
        let mut file =
            File::options().create(true).append(true).open(self.filler_path()).expect("room");
        let block = vec![7; 1 << 20];
        let blocks = available.saturating_sub(free) / (1 << 20) + u64::from(free == 0);
        for _ in 0..blocks {
            if file.write_all(&block).is_err() {
                assert_eq!(free, 0, "the disk is full too early");
                return;
            }
        }
    }

    fn filler_path(&self) -> PathBuf {
        self.0.join("somebody-elses-file")
    }
}

impl Drop for SmallDisk {
    fn drop(&mut self) {
        drop(Command::new("umount").arg("-l").arg(&self.0).status());
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: system-faults"]
async fn node_with_full_disk_reports_it() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    if SmallDisk::mount(directory.path()).is_none() {
        return rerun_in_user_namespace("node_with_full_disk_reports_it").await;
    }
    let mut cluster = Cluster::start_without_policy().await;
    let small = (cluster.leader().await + 1) % 3;
    let disk = move_to_small_disk(&mut cluster, small).await;

    let country = SyntheticCountry::create(&cluster.client(), 6, 2).await;
    let desk = Desk::new(cluster.client(), country, Duration::from_secs(20));
    let load = Load::start(&desk, 4, 3);
    // Leave only 96 MiB free: the node must reject writes from clients but keep replicating.
    disk.fill(96 << 20);
    assert_eq!(probe_write(&desk.client, small, true).await, Some(ErrorReason::DiskFull));
    let status = desk.client.status(small).await.expect("a full node reports its status");
    assert_eq!(status.figures.get("disk.full").map(String::as_str), Some("true"));
    assert!(!status.ready, "a full node is not ready");
    assert_booking_continues(&mut cluster, &desk).await;
    assert!(cluster.nodes[small].is_running(), "a node with some space left keeps running");
    // Fill the disk completely: the node may exit, and must then log the reason. The other nodes
    // must keep booking.
    disk.fill(0);
    assert_booking_continues(&mut cluster, &desk).await;
    let ended = !cluster.nodes[small].is_running();
    if ended {
        let status = cluster.nodes[small].wait_for_exit().await;
        let log_tail = cluster.nodes[small].log_tail();
        assert_eq!(status.code(), Some(1), "{log_tail}");
        assert!(
            log_tail.contains("reason: FATAL_DISK") && log_tail.contains("what to do: "),
            "{log_tail}"
        );
    }
    fs::remove_file(disk.filler_path()).expect("a file can be removed");
    if ended {
        // Restart it, as a supervisor would.
        cluster.nodes[small].start();
        cluster.wait_until_ready().await;
    }
    assert_eq!(probe_write(&desk.client, small, false).await, None, "writes succeed again");
    check_final_state(&mut cluster, &desk, load, "a small disk").await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: system-faults"]
async fn leader_with_full_disk_transfers_leadership() {
    let directory = tempfile::tempdir().expect("a temporary directory");
    if SmallDisk::mount(directory.path()).is_none() {
        return rerun_in_user_namespace("leader_with_full_disk_transfers_leadership").await;
    }
    let mut cluster = Cluster::start_without_policy().await;
    // Put the small disk on the first node, because a leader that stops gracefully hands over to
    // the first eligible node. That lets the loop below make this node the leader.
    let small = 0;
    let disk = move_to_small_disk(&mut cluster, small).await;
    loop {
        let leader = cluster.leader().await;
        if leader == small {
            break;
        }
        cluster.nodes[leader].stop().await;
        cluster.nodes[leader].start();
        cluster.wait_until_ready().await;
    }
    let country = SyntheticCountry::create(&cluster.client(), 6, 2).await;
    let desk = Desk::new(cluster.client(), country, Duration::from_secs(20));
    let load = Load::start(&desk, 4, 3);
    disk.fill(96 << 20);
    let until = Instant::now() + DETECTION_TIMEOUT;
    while cluster.leader().await == small {
        assert!(Instant::now() < until, "a leader with a full disk kept leading");
    }
    assert_booking_continues(&mut cluster, &desk).await;
    assert_eq!(probe_write(&desk.client, small, true).await, Some(ErrorReason::DiskFull));
    fs::remove_file(disk.filler_path()).expect("a file can be removed");
    assert_eq!(probe_write(&desk.client, small, false).await, None, "writes succeed again");
    check_final_state(&mut cluster, &desk, load, "a leader's small disk").await;
}

/// Moves a node's data onto a small disk.
async fn move_to_small_disk(cluster: &mut Cluster, node_index: usize) -> SmallDisk {
    let node = &mut cluster.nodes[node_index];
    node.stop().await;
    let aside = node.data_dir.with_extension("aside");
    fs::rename(&node.data_dir, &aside).expect("a directory can be renamed");
    fs::create_dir(&node.data_dir).expect("a new directory");
    let disk = SmallDisk::mount(&node.data_dir).expect("mounting succeeded before");
    copy_all(&aside, &node.data_dir);
    node.start();
    cluster.wait_until_ready().await;
    disk
}

/// Reruns the named test in a user namespace, where it may mount.
async fn rerun_in_user_namespace(test_name: &str) {
    assert!(
        std::env::var_os(IN_NAMESPACE_VAR).is_none(),
        "cannot mount a tmpfs, even in a user namespace"
    );
    let _permit = reserve_core().await;
    let mut inside = Command::new("unshare");
    inside.arg("-Urm").arg(std::env::current_exe().expect("the test binary's path is known"));
    inside.args(["--exact", "--include-ignored", &format!("faults::full_disk::{test_name}")]);
    inside.env(IN_NAMESPACE_VAR, "yes");
    let output =
        tokio::task::spawn_blocking(|| run(inside)).await.expect("the task does not panic");
    let out = output.expect_success();
    assert!(out.contains(" 1 passed"), "there is no test {test_name}\n{out}");
}

/// Checks that the nodes with free space keep booking.
async fn assert_booking_continues(cluster: &mut Cluster, desk: &Desk) {
    let before = desk.history.granted_count();
    // Give the full node time to fail.
    tokio::time::sleep(Duration::from_secs(2)).await;
    desk.wait_for_grants_above(before).await;
    let alive = cluster.nodes.iter_mut().filter_map(|node| node.is_running().then_some(())).count();
    assert!(alive >= 2, "only {alive} nodes are left");
}

/// Sends writes to one node until it gets the expected result (`DiskFull` if `expect_rejection` is
/// set, otherwise a success) or `DETECTION_TIMEOUT` passes. Returns the error reason if the last
/// write was rejected.
async fn probe_write(
    client: &Client,
    node_index: usize,
    expect_rejection: bool,
) -> Option<ErrorReason> {
    let expected = expect_rejection.then_some(ErrorReason::DiskFull);
    let until = Instant::now() + DETECTION_TIMEOUT;
    loop {
        let institution = Institution {
            name: "institutions/IMB".to_owned(),
            display_name: "IMB".to_owned(),
            holidays: None,
        };
        let request = PutInstitutionRequest {
            institution: Some(institution),
            request_id: request_id(),
            ..Default::default()
        };
        let mut catalogue = CatalogueServiceClient::new(client.channel(node_index));
        let response =
            catalogue.put_institution(with_deadline(Duration::from_secs(3), request)).await;
        let reason = response.err().map(|status| error_reason(&status).unwrap_or_default());
        if reason == expected || Instant::now() > until {
            return reason;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}
