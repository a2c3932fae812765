//! A cluster restarts with its clocks a year ahead, an operator confirms them by mistake, and a
//! restore brings the time back.

use crate::support::program::{CommandOutput, run};
use crate::support::{Cluster, wait_until};
use prost_types::Timestamp;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::process::Command;
use std::time::{Duration, SystemTime};

const PATIENT: &str = "--temporary newborn:OCIMB000011:SAMPLE-1";

async fn cli(cluster: &Cluster, line: &str) -> CommandOutput {
    let line = format!("{line} --author operator:1 -o json");
    cluster.cli(&line.split(' ').collect::<Vec<_>>()).await
}

fn days_from_now(days: u64) -> Timestamp {
    (SystemTime::now() + Duration::from_secs(days * 86_400)).into()
}

/// Returns a command that runs its arguments with the wall clock `days` ahead. Unlike `faketime`,
/// it starts no child process.
fn shifted_clock(days: u64) -> Vec<String> {
    let mut probe = Command::new("faketime");
    probe.args(["-m", "-f", "+0", "printenv", "LD_PRELOAD"]);
    let library = run(probe).expect_success();
    vec![
        "env".to_owned(),
        format!("LD_PRELOAD={}", library.trim()),
        format!("FAKETIME=+{days}d"),
        "FAKETIME_DONT_FAKE_MONOTONIC=1".to_owned(),
    ]
}

async fn restart(cluster: &mut Cluster, wrapper: &[String]) {
    for node in &mut cluster.nodes {
        node.kill();
        node.wrapper = wrapper.to_vec();
    }
    cluster.start_nodes().await;
    cluster.wait_until_ready().await;
}

async fn wait_for_problem(cluster: &Cluster, condition: &str) {
    wait_until(condition, async || {
        let health = cli(cluster, "cluster health --fail-on critical").await;
        health.code == Some(1) && health.out.contains(condition)
    })
    .await;
}

async fn wait_for_snapshots(cluster: &Cluster, count: usize) {
    wait_until("a snapshot is uploaded", async || {
        cli(cluster, "snapshot list").await.out.matches("\"incarnation\"").count() >= count
    })
    .await;
}

/// Runs a subcommand of `cupo person details` as that person.
async fn own_details(cluster: &Cluster, person: &str, command: &str) -> String {
    let caller = format!("--author citizen:1 --for-person {person}");
    let line = format!("person details {command} --number {person} {caller}");
    cluster.cli(&line.split(' ').collect::<Vec<_>>()).await.expect_success()
}

async fn register_with_phone(cluster: &Cluster) -> String {
    let row = cli(cluster, "person register --temporary newborn:OCIMB000011:SAMPLE-2").await.json();
    let person = row["number"].as_str().expect("a person has a number");
    let file = cluster.directory().join("details.txt");
    fs::write(&file, "phone = 55 5000 0123").expect("the directory is writable");
    own_details(cluster, person, &format!("set --from {}", file.display())).await;
    person.to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: system-faults"]
async fn year_ahead_needs_confirmation_and_a_restore_undoes_it() {
    let backups = tempfile::tempdir().expect("a temporary directory");
    let key = backups.path().join("backup.key");
    let secret: String = (0..32).map(|byte| format!("{:02x}", byte * 7)).collect();
    fs::write(&key, secret).expect("the directory is writable");
    fs::set_permissions(&key, fs::Permissions::from_mode(0o600)).expect("the test owns the file");
    let settings = format!("\n[backup]\nto = {:?}\nkey = {key:?}\n", backups.path());
    let mut cluster = Cluster::with_settings(&settings).await;
    wait_for_snapshots(&cluster, 1).await;
    let register = format!("person register {PATIENT}");
    cli(&cluster, &register).await.expect_success();
    // No snapshot has these details, so the restore must take them from the log.
    let person = register_with_phone(&cluster).await;
    let before_jump = days_from_now(0);

    restart(&mut cluster, &shifted_clock(360)).await;
    wait_for_problem(&cluster, "CupoTimeUnconfirmed").await;
    cli(&cluster, &format!("person show {PATIENT}")).await.expect_success();
    let rejected = cli(&cluster, &register).await;
    assert!(rejected.err.contains("TIME_UNCONFIRMED"), "{rejected:?}");
    let confirm = |days| format!("cluster confirm-time --now {}", days_from_now(days));
    let rejected = cli(&cluster, &confirm(0)).await;
    assert!(rejected.err.contains("CLOCKS_DIFFER"), "{rejected:?}");

    cli(&cluster, &confirm(360)).await.expect_success();
    let millis = days_from_now(360).seconds * 1_000;
    let id = format!("{:08x}-{:04x}-7000-8000-000000000001", millis >> 16, millis & 0xffff);
    cli(&cluster, &format!("person erase {PATIENT} --request-id {id}")).await.expect_success();
    wait_for_snapshots(&cluster, 2).await;
    restart(&mut cluster, &[]).await;
    wait_for_problem(&cluster, "CupoClocksBehind").await;

    restore(&mut cluster, before_jump).await;
    cli(&cluster, &register).await.expect_success();
    let health = cli(&cluster, "cluster health").await;
    assert!(!health.out.contains("CupoClocks"), "{health:?}");
    let policy = cli(&cluster, "policy put").await.json();
    assert!(policy["version"].as_u64() > Some(2), "{policy}");
    assert!(own_details(&cluster, &person, "show").await.contains("0123"));
    assert_journal_verifies(&cluster).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: system-faults"]
async fn health_fails_after_a_restart_four_days_ahead() {
    let mut cluster = Cluster::start_without_policy().await;
    restart(&mut cluster, &shifted_clock(4)).await;
    wait_for_problem(&cluster, "CupoTimeDiffers").await;
}

/// Restores the first node to the time `at`, and starts it.
async fn restore(cluster: &mut Cluster, at: Timestamp) {
    cluster.wait_until_converged().await;
    for node in &mut cluster.nodes {
        node.kill();
    }
    let lost = cluster.directory().join("lost");
    fs::rename(&cluster.nodes[0].data_dir, &lost).expect("the directory is writable");
    let text = fs::read_to_string(cluster.config_file())
        .expect("the cluster file exists")
        .replace("incarnation = 1", "incarnation = 2");
    fs::write(cluster.config_file(), text).expect("the file is writable");
    let config = cluster.nodes[0].config.display();
    let restore =
        format!("snapshot restore --config {config} --from {} --accept-loss", lost.display());
    let rejected = cli(cluster, &restore).await;
    assert!(rejected.err.contains("CLOCK_BEHIND"), "{rejected:?}");
    let restored = cli(cluster, &format!("{restore} --at {at}")).await.json();
    assert_eq!(restored["reapplied"], serde_json::json!(["erasures=1"]));
    cluster.nodes[0].start();
    cluster.wait_until_ready().await;
}

/// Verifies an export that includes the events from before and after the restore.
async fn assert_journal_verifies(cluster: &Cluster) {
    let revision = cluster.client().status(0).await.expect("the node responds").revision;
    let head = format!("audit head --revision {revision} --cluster {}", cluster.nodes[0].address);
    wait_until("the journal is indexed", async || cli(cluster, &head).await.code == Some(0)).await;
    let file = cluster.directory().join("journal.cupo").display().to_string();
    let export = ["audit", "export", &file, "--from", "1", "--author", "auditor:1"];
    cluster.cli(&export).await.expect_success();
    let verified = cli(cluster, &format!("audit verify {file}")).await.json();
    assert!(verified["last"].as_u64() >= Some(revision), "{verified}");
}
