//! Continuous backups: every disk is destroyed under load, and the cluster comes back from a folder
//! or an S3 bucket with its bookings and its audit trail.

use super::garage::{self, Garage};
use super::lost_disks::{Scenario, client};
use crate::support::observer::{Outcome, live_commitments};
use crate::support::terminal::Terminal;
use crate::support::{Desk, Load, wait_until};
use api::v1::GetBackupStatusRequest;
use api::v1::backup_service_client::BackupServiceClient;
use serde_json::Value;
use std::collections::BTreeSet;
use std::fs;
use std::time::{Duration, Instant, SystemTime};

const CONFIG_ARGS: &str = "--config cluster/three/node-1.toml";
/// The sample CURP that RENAPO publishes. It belongs to no real person.
const SAMPLE_CURP: &str = "HEGG560427MVZRRL04";
const TIMEOUT: Duration = Duration::from_secs(90);
/// The most work that the backup guide allows a restore to lose.
const LOSS_MAX: Duration = Duration::from_secs(10);
/// Keeps the load low enough that the clinic still has free places when the disks are destroyed.
const PAUSE_BETWEEN_PATIENTS: Duration = Duration::from_millis(200);

/// Starts a cluster with these lines under `[backup]`, after running the command `prepare`.
async fn start_cluster_with_backups(settings: &str, prepare: &str) -> Scenario {
    let mut terminal = Terminal::open().await;
    let cluster = terminal.folder().join("cluster/three/cluster.toml");
    let text = fs::read_to_string(&cluster).expect("the example exists");
    let text = format!("{text}\n[backup]\nkey = 'backup.key'\n{settings}\n");
    fs::write(cluster, text).expect("the file is writable");
    let secret: String = (0..32).map(|byte| format!("{:02x}", byte * 7)).collect();
    let keys = format!("current = 1\\n[[key]]\\nversion = 1\\nsecret = \"{secret}\"\\n");
    let files = format!("printf '{keys}' > keys.toml; printf '%064d' 7 > backup.key");
    terminal
        .run(&format!("umask 077; {files}; echo {SAMPLE_CURP} > curp; {prepare}"))
        .expect_success();
    terminal.run("export CUPO_NODE_IDENTITY_KEYS=keys.toml");
    Scenario::start_in(terminal, 2).await
}

/// Waits until the leader reports that the backup has everything that was committed so far.
async fn wait_until_backed_up(terminal: &Terminal) {
    let now = SystemTime::now();
    let deadline = Instant::now() + TIMEOUT;
    for index in (0..3).cycle() {
        let mut service = BackupServiceClient::new(client(terminal).channel(index));
        let status = service.get_backup_status(GetBackupStatusRequest {}).await;
        let until = status.ok().and_then(|status| status.into_inner().complete_until_time);
        if until.and_then(|until| SystemTime::try_from(until).ok()) >= Some(now) {
            return;
        }
        assert!(Instant::now() < deadline, "{}", terminal.log());
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Runs a command until its JSON output satisfies `condition`. The history is indexed with a delay.
async fn poll_json_until(
    terminal: &mut Terminal,
    command: &str,
    condition: impl Fn(&Value) -> bool,
) -> Value {
    let deadline = Instant::now() + TIMEOUT;
    loop {
        let output = terminal.run(&format!("{command} -o json"));
        let json =
            if output.code == Some(0) { serde_json::from_str(&output.out).ok() } else { None };
        if let Some(json) = json.filter(&condition) {
            return json;
        }
        assert!(Instant::now() < deadline, "{command}: {output:?}");
        tokio::time::sleep(Duration::from_millis(200)).await;
    }
}

/// Returns the revisions of the events about a person, once there are at least `count`.
async fn wait_for_access_events(terminal: &mut Terminal, person: &str, count: usize) -> Vec<Value> {
    let command = format!("cupo audit who-saw {person} --author auditor:1");
    let has_all = |rows: &Value| rows.as_array().is_some_and(|rows| rows.len() >= count);
    let rows = poll_json_until(terminal, &command, has_all).await;
    rows.as_array().expect("a list").iter().map(|row| row["revision"].clone()).collect()
}

/// Destroys every disk without waiting for an upload, and restores the cluster. Asserts that only
/// the bookings of the last `LOSS_MAX` may be missing. Returns the restore's report.
async fn destroy_disks_and_restore(scenario: &mut Scenario, desk: &Desk, load: Load) -> Value {
    let booked_ids = || -> BTreeSet<u64> {
        let id = |outcome: &Outcome| match outcome {
            Outcome::Booked { id, .. } => Some(*id),
            _ => None,
        };
        desk.history.records().outcomes.values().filter_map(id).collect()
    };
    let before = booked_ids().len();
    wait_until("another booking is acknowledged", async || booked_ids().len() > before).await;
    let acknowledged = booked_ids();
    tokio::time::sleep(LOSS_MAX).await;
    (1..=3).for_each(|node| scenario.terminal.destroy_node(node));
    drop(load);
    let restored = scenario.restore(2, "").await;
    let live: BTreeSet<u64> = live_commitments(&client(&scenario.terminal), 0, &desk.country)
        .await
        .iter()
        .map(|commitment| commitment.id)
        .collect();
    let lost: Vec<_> = acknowledged.difference(&live).collect();
    assert!(lost.is_empty(), "lost bookings: {lost:?}");
    restored
}

/// Under load, kills the leader and then destroys every disk. Restores the cluster from its backup.
/// Returns the registered person.
async fn lose_every_disk_under_load(scenario: &mut Scenario) -> String {
    let registered = scenario.terminal.run("cupo person register --curp curp -o json").json();
    let person = registered["number"].as_str().expect("a person has a number").to_owned();
    // Exclude the first clinic from the background load, because its bookings are compared below.
    let mut country = scenario.country.clone();
    country.capacities.retain(|place, _| !place.starts_with(&scenario.country.facilities[0]));
    let desk = Desk::new(client(&scenario.terminal), country, TIMEOUT);
    let load = Load::with_pause(&desk, 2, 5, PAUSE_BETWEEN_PATIENTS);
    scenario.book(2);
    wait_until_backed_up(&scenario.terminal).await;

    let status = client(&scenario.terminal).status(0).await.expect("the node returns its status");
    let leader = status.leader_id.map_or(1, |leader| leader as u16);
    scenario.terminal.stop(leader);
    scenario.terminal.run(&format!("cupo server run --config cluster/three/node-{leader}.toml &"));
    scenario.book(2);
    scenario.terminal.run("cupo person show --curp curp").expect_success();
    scenario.export_bookings();
    let trail = wait_for_access_events(&mut scenario.terminal, &person, 2).await;
    let head =
        poll_json_until(&mut scenario.terminal, "cupo audit head", |_| true).await[0].clone();
    wait_until_backed_up(&scenario.terminal).await;

    scenario.terminal.run("cupo snapshot status").expect_success();
    let listed = scenario.terminal.run("cupo snapshot list -o json").json();
    assert_eq!(listed[0]["incarnation"], 1, "{listed}");
    let drill = scenario.terminal.run(&format!("cupo snapshot drill {CONFIG_ARGS} -o json")).json();
    assert!(drill["passed"] == true && drill["matches_cluster"] == true, "{drill}");

    let restored = destroy_disks_and_restore(scenario, &desk, load).await;
    assert_eq!((&restored["has_history"], &restored["lost_events"]), (&true.into(), &0.into()));
    scenario.assert_lost_bookings(&[]);
    assert!(
        wait_for_access_events(&mut scenario.terminal, &person, trail.len())
            .await
            .ends_with(&trail)
    );
    let same_head = format!("cupo audit head --revision {}", head["revision"]);
    assert_eq!(
        poll_json_until(&mut scenario.terminal, &same_head, |_| true).await[0]["root"],
        head["root"]
    );
    let export = "cupo audit export journal.cupo --from 1 --author auditor:1";
    scenario.terminal.run(export).expect_success();
    let verified = scenario.terminal.run("cupo audit verify journal.cupo -o json").json();
    assert_eq!(verified["first"], 1, "{verified}");
    person
}

/// Books, reads and erases a person, and then restores the cluster to a point before the erasure.
async fn restore_to_before_an_erasure(scenario: &mut Scenario, person: &str) {
    scenario.book(1);
    wait_until_backed_up(&scenario.terminal).await;
    let at = scenario.terminal.run("date -u +%FT%T.%6NZ").expect_success();
    scenario.book(2);
    let before = wait_for_access_events(&mut scenario.terminal, person, 0).await.len();
    scenario.terminal.run("cupo person show --curp curp").expect_success();
    scenario.terminal.run(&format!("cupo person erase --number {person}")).expect_success();
    let trail = wait_for_access_events(&mut scenario.terminal, person, before + 2).await;
    scenario.export_bookings();
    wait_until_backed_up(&scenario.terminal).await;
    (1..=3).for_each(|node| scenario.terminal.destroy_node(node));

    let restored = scenario.restore(3, &format!("--at {} --undo-bookings", at.trim())).await;
    assert_eq!(restored["reapplied"], serde_json::json!(["erasures=1"]), "{restored}");
    let undone = scenario.booked[5..].to_vec();
    scenario.assert_lost_bookings(&undone);
    let shown = scenario.terminal.run(&format!("cupo person show --number {person}"));
    assert_eq!(shown.stderr_field("reason"), Some("PERSON_ERASED"), "{shown:?}");
    assert!(
        wait_for_access_events(&mut scenario.terminal, person, trail.len() + 1)
            .await
            .ends_with(&trail)
    );
    for (booking, exists) in [(scenario.booked[4].clone(), true), (undone[0].clone(), false)] {
        let history = scenario.terminal.run(&format!("cupo booking history {booking} -o json"));
        assert_eq!(history.out.contains("revision"), exists, "{history:?}");
    }

    let listed = scenario.terminal.run("cupo snapshot worklist -o csv").expect_success();
    assert!(undone.iter().all(|name| listed.contains(&format!("{name},undone"))), "{listed}");
    scenario.terminal.run("cupo snapshot settle --enter --all").expect_success();
    scenario.assert_lost_bookings(&undone);
    let enter = format!("cupo snapshot settle --enter {}", undone.join(" "));
    scenario.terminal.run(&enter).expect_success();
    scenario.assert_lost_bookings(&[]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn folder_backup_supports_full_and_point_in_time_restore() {
    let mut scenario = start_cluster_with_backups("to = 'backups'", "mkdir backups").await;
    let person = lose_every_disk_under_load(&mut scenario).await;
    restore_to_before_an_erasure(&mut scenario, &person).await;

    let terminal = &mut scenario.terminal;
    wait_until_backed_up(terminal).await;
    let in_clear = terminal.run("grep -r -l -e OCIMB -e general-practice backups");
    assert_eq!((in_clear.code, in_clear.out.as_str()), (Some(1), ""));
    let drill = format!("cupo snapshot drill {CONFIG_ARGS}");
    let interrupt = "until [ -n \"$(ls drills)\" ]; do :; done; kill $!; wait $!";
    let interrupted = terminal.run(&format!("mkdir drills; {drill} --in drills & {interrupt}"));
    assert_eq!(interrupted.code, Some(1), "{interrupted:?}");
    assert_eq!(terminal.run("ls drills").expect_success(), "", "decrypted data was left");
    let copy_without_newest = "cp -r backups old; rm old/snapshots/00000000000000000003-*; \
                  sed \"s/'backups'/'old'/\" cluster/three/cluster.toml > old.toml";
    terminal.run(copy_without_newest).expect_success();
    let outdated = terminal.run(&format!("{drill} --cluster-file old.toml -o json"));
    assert!(
        outdated.code == Some(1) && outdated.out.contains("incarnation 2, not 3"),
        "{outdated:?}"
    );
    let outdated: Value = serde_json::from_str(&outdated.out).expect("the report is JSON");
    assert_eq!(outdated["matches_cluster"], false);
    terminal.run("truncate -s -1 $(ls backups/journal/* | tail -1)").expect_success();
    assert_eq!(terminal.run(&drill).stderr_field("reason"), Some("COPY_DAMAGED"));
    terminal.run("printf '%064d' 1 > backup.key").expect_success();
    assert_eq!(terminal.run(&drill).stderr_field("reason"), Some("OTHER_BACKUP_KEY"));
}

/// Waits until this many nodes report that they lack the old journal.
async fn wait_for_pending_nodes(terminal: &mut Terminal, count: usize) {
    let matches = |rows: &Value| {
        let rows = rows.as_array().expect("a list");
        let pending = rows.iter().filter(|row| !row["pending_history_revision"].is_null());
        rows.iter().all(|row| row["problem"].as_str().is_none_or(str::is_empty))
            && pending.count() == count
    };
    poll_json_until(terminal, "cupo snapshot status", matches).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: stress"]
async fn restored_cluster_books_before_its_history_arrives() {
    let mut scenario = start_cluster_with_backups("to = 'backups'", "mkdir backups").await;
    // Each lost snapshot is replaced at once, which adds a journal object.
    for _ in 0..2 {
        wait_until_backed_up(&scenario.terminal).await;
        scenario.book(1);
        scenario.terminal.run("rm backups/snapshots/*").expect_success();
        scenario.book(1);
        let is_listed = |rows: &Value| rows.get(0).is_some();
        poll_json_until(&mut scenario.terminal, "cupo snapshot list", is_listed).await;
    }
    wait_until_backed_up(&scenario.terminal).await;
    (1..=3).for_each(|node| scenario.terminal.destroy_node(node));
    let oldest = "$(ls backups/journal/* | head -1)";
    scenario.terminal.run(&format!("cp {oldest} intact; truncate -s -1 {oldest}")).expect_success();
    let drill = format!("cupo snapshot drill {CONFIG_ARGS}");
    assert_eq!(scenario.terminal.run(&drill).stderr_field("reason"), Some("COPY_DAMAGED"));

    let increment = "sed -i 's/^incarnation = .*/incarnation = 2/' cluster/three/cluster.toml";
    scenario.terminal.run(increment).expect_success();
    let whole = scenario.terminal.run(&format!("cupo snapshot restore {CONFIG_ARGS}"));
    assert_eq!(whole.stderr_field("reason"), Some("COPY_DAMAGED"), "{whole:?}");

    let restored = scenario.restore(2, "--defer-history").await;
    assert_eq!(restored["history_deferred"], true, "{restored}");
    scenario.book(1);
    let history = format!("cupo booking history {}", scenario.booked[0]);
    let terminal = &mut scenario.terminal;
    wait_for_pending_nodes(terminal, 3).await;
    terminal.run(&format!("{drill} --skip-history")).expect_success();
    for query in [history.as_str(), "cupo audit tail --author auditor:1"] {
        let output = terminal.run(&format!("{query} --timeout 2s"));
        assert_eq!(output.stderr_field("reason"), Some("HISTORY_UNAVAILABLE"), "{output:?}");
    }

    terminal.run(&format!("cp intact {oldest}")).expect_success();
    wait_for_pending_nodes(terminal, 0).await;
    poll_json_until(terminal, &history, |rows| rows.to_string().contains("revision")).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: integrations"]
async fn s3_bucket_restores_after_losing_all_disks() {
    let store = Garage::start();
    let settings = format!(
        "to = 's3://{}/cupo/three'\nendpoint = '{}'\nregion = '{}'\ncredentials = 's3.key'",
        garage::BUCKET,
        store.endpoint,
        garage::REGION
    );
    let mut scenario =
        start_cluster_with_backups(&settings, &format!("echo {} > s3.key", store.credentials))
            .await;
    lose_every_disk_under_load(&mut scenario).await;

    let terminal = &mut scenario.terminal;
    wait_until_backed_up(terminal).await;
    let list = format!("cupo snapshot list {CONFIG_ARGS} -o json");
    assert_eq!(terminal.run(&list).json()[0]["incarnation"], 2);
    terminal.run("sed -i 's/$/0/' s3.key").expect_success();
    let rejected = terminal.run(&list);
    assert!(rejected.err.contains("HTTP 403") && rejected.code == Some(1), "{rejected:?}");
}
