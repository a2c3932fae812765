//! Injects nine real faults, and tests that both an alert and `cupo cluster health` report each
//! one.

use super::monitored_cluster::{
    self, IN_FLIGHT_CALLS_MAX, eventually, health, issue_certificate, spare_address,
};
use super::prometheus::Prometheus;
use crate::support::client::request_id;
use crate::support::country::{WARD_SERVICE, put_institution};
use crate::support::{Cluster, SyntheticCountry, error_reason};
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{self, ErrorReason};
use rustix::process::Signal;
use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;
use std::time::{Duration, SystemTime};
use tokio::task::JoinSet;

/// A cluster, and the Prometheus that watches it.
struct MonitoredCluster {
    prometheus: Prometheus,
    cluster: Cluster,
}

impl MonitoredCluster {
    /// Waits until the alert fires and `cupo cluster health` fails with the same condition. Both
    /// must name the node at `index`, or no node if `index` is `None`. Returns the cause and the
    /// exit code.
    async fn find(&self, condition: &str, index: Option<usize>) -> (String, i32) {
        let instance = index.map(|index| spare_address(&self.cluster, index));
        let summary = self.prometheus.wait_for_alert(condition, instance.as_deref()).await;
        assert!(!summary.contains("{{") && !summary.contains("<no value>"), "{summary}");
        let node = index.map(|index| self.cluster.nodes[index].id);
        eventually(async || {
            let (code, problems) = health(&self.cluster).await;
            let mut found = problems.iter().filter(|problem| problem["condition"] == condition);
            let problem = found
                .find(|problem| problem["node"].as_u64() == node)
                .ok_or_else(|| format!("no {condition} in {problems:?}"))?;
            assert!(problem["remedy"].as_str().is_some_and(|remedy| !remedy.is_empty()));
            let code = code.filter(|code| *code != 0).expect("a problem fails the command");
            Ok((problem["cause"].as_str().unwrap_or_default().to_owned(), code))
        })
        .await
    }

    /// Waits until a node's log has a line with all these parts.
    async fn wait_for_log_line(&self, index: usize, parts: &[&str]) {
        eventually(async || {
            let log = self.cluster.nodes[index].read_log();
            let is_found = log.lines().any(|line| parts.iter().all(|part| line.contains(part)));
            is_found.then_some(()).ok_or_else(|| format!("no {parts:?} in the log:\n{log}"))
        })
        .await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
#[ignore = "suite: system-faults"]
async fn monitoring_detects_each_of_nine_faults() {
    let mut cluster = monitored_cluster::configure().await;
    let backups = configure_backups(&cluster);
    cluster.bootstrap_without_policy().await;
    let mut operator = MonitoredCluster { prometheus: Prometheus::start(&cluster), cluster };
    // The first four faults leave the cluster working, so they are injected together.
    issue_certificate(&operator.cluster, 0, 7);
    let blocked_file = operator.cluster.nodes[1].data_dir.join("occupancy.new");
    fs::create_dir(blocked_file).expect("the data directory is writable");
    let facility = add_stale_ward(&operator.cluster).await;
    // Prometheus must see a counter before it can see it increase.
    operator.prometheus.wait_for_data("count(count by (instance) (cupo_ready)) == 3").await;
    overload(&operator.cluster, 0).await;

    let (cause, _) = operator.find("CupoCertificateExpiring", Some(0)).await;
    assert!(cause.contains("node certificate expires in 7 d"), "{cause}");
    operator.wait_for_log_line(0, &["certificate expires soon"]).await;
    let (cause, _) = operator.find("CupoTaskFailing", Some(1)).await;
    assert!(cause.contains("occupancy-history"), "{cause}");
    operator.wait_for_log_line(1, &["background task failed", "occupancy-history"]).await;
    let (cause, _) = operator.find("CupoWardsStale", None).await;
    assert!(cause.contains(&facility), "{cause}");
    operator.wait_for_log_line(0, &["CupoWardsStale", &facility]).await;
    let (cause, _) = operator.find("CupoLoadShed", Some(0)).await;
    assert!(cause.contains("OVERLOADED"), "{cause}");
    operator.wait_for_log_line(0, &["CupoLoadShed"]).await;

    fs::rename(&backups, backups.with_extension("unmounted")).expect("it can be renamed");
    fs::write(&backups, "not a folder").expect("the directory is writable");
    put_institution(&operator.cluster.client(), "IST").await;
    let leader = operator.cluster.leader().await;
    operator.find("CupoBackupFailing", Some(leader)).await;
    operator.wait_for_log_line(leader, &["backup: upload failed"]).await;

    operator.cluster.nodes[2].signal(Signal::STOP);
    let (hung_cause, _) = operator.find("CupoNodeDown", Some(2)).await;
    operator.wait_for_log_line(0, &["peer unreachable", "peer=3"]).await;
    operator.cluster.nodes[2].signal(Signal::CONT);

    move_to_full_disk(&mut operator.cluster, 2);
    operator.find("CupoDiskFull", Some(2)).await;
    operator.wait_for_log_line(2, &["disk full"]).await;

    operator.cluster.nodes[1].kill();
    let (dead_cause, _) = operator.find("CupoNodeDown", Some(1)).await;
    assert_ne!(dead_cause, hung_cause, "the cause tells a dead node from a hung one");
    operator.find("CupoPeerUnreachable", Some(0)).await;
    operator.wait_for_log_line(0, &["peer unreachable", "peer=2"]).await;

    operator.cluster.nodes[2].kill();
    let (_, code) = operator.find("CupoQuorumLost", None).await;
    assert_eq!(code, 6, "the exit code of a lost quorum");
    operator.wait_for_log_line(0, &["quorum lost"]).await;
}

/// Makes the cluster back up to a new folder, and returns that folder.
fn configure_backups(cluster: &Cluster) -> PathBuf {
    let [folder, key] = ["backups", "backup.key"].map(|name| cluster.directory().join(name));
    fs::create_dir(&folder).expect("the directory is writable");
    let secret: String = (0..32).map(|byte| format!("{:02x}", byte * 7)).collect();
    fs::write(&key, secret).expect("the directory is writable");
    fs::set_permissions(&key, fs::Permissions::from_mode(0o600)).expect("the test owns the file");
    let text = fs::read_to_string(cluster.config_file()).expect("the cluster file exists");
    let text = format!("{text}\n[backup]\nto = {folder:?}\nkey = {key:?}\n");
    fs::write(cluster.config_file(), text).expect("the file is writable");
    folder
}

/// Creates a hospital with a recent bed report, and one whose last bed count is three hours old.
/// Returns the CLUES of the second.
async fn add_stale_ward(cluster: &Cluster) -> String {
    let client = cluster.client();
    let timeout = Duration::from_secs(60);
    SyntheticCountry::create(&client, 0, 1).await;
    put_institution(&client, "IMS").await;
    let clues = "OCIMS000001";
    let bed = v1::BedType { area: v1::BedArea::General.into(), ..Default::default() };
    let hospital = v1::FacilityRecord {
        clues: clues.to_owned(),
        institution_code: "IMS".to_owned(),
        display_name: "Hospital de ejemplo".to_owned(),
        level: v1::CareLevel::Second.into(),
        position: Some(v1::Position { latitude: 17.0, longitude: -96.7 }),
        municipality: 20_067,
        time_zone: "America/Mexico_City".to_owned(),
        services: vec![v1::ServiceRecord {
            code: WARD_SERVICE.to_owned(),
            kind: Some(v1::ServiceKind { kind: Some(v1::service_kind::Kind::Bed(bed)) }),
            beds: Some(4),
            confirmed: true,
        }],
        ..Default::default()
    };
    let facilities = vec![hospital];
    let id = request_id();
    let request = v1::ImportFacilitiesRequest { facilities, request_id: id, ..Default::default() };
    let import = |channel, request| async move {
        CatalogueServiceClient::new(channel).import_facilities(request).await
    };
    client.call_with_retry(request, timeout, |_| {}, import).await.expect("the import succeeds");
    let counts = vec![v1::WardCount {
        name: format!("facilities/{clues}/services/{WARD_SERVICE}"),
        beds: Some(v1::BedCount { free: 4, ..Default::default() }),
        counted_time: Some((SystemTime::now() - Duration::from_secs(3 * 3_600)).into()),
        ..Default::default()
    }];
    let request =
        v1::ReportCapacityRequest { counts, request_id: request_id(), ..Default::default() };
    let report = |channel, request| async move {
        CapacityServiceClient::new(channel).report_capacity(request).await
    };
    let counted = client.call_with_retry(request, timeout, |_| {}, report).await;
    let capacity = counted.expect("the count is accepted").wards.remove(0).capacity;
    assert_eq!(capacity.expect("the ward exists").freshness(), v1::Freshness::Silent);
    clues.to_owned()
}

/// Sends a node bursts of calls until it rejects some because of overload.
async fn overload(cluster: &Cluster, index: usize) {
    let catalogue = CatalogueServiceClient::new(cluster.client().channel(index));
    let consistency =
        Some(v1::Consistency { want: Some(v1::consistency::Want::Linearizable(true)) });
    eventually(async || {
        let call = |_| {
            let request = v1::ListInstitutionsRequest { consistency, ..Default::default() };
            let mut catalogue = catalogue.clone();
            async move { error_reason(&catalogue.list_institutions(request).await.err()?) }
        };
        let reasons =
            (0..IN_FLIGHT_CALLS_MAX * 20).map(call).collect::<JoinSet<_>>().join_all().await;
        let is_shed = reasons.contains(&Some(ErrorReason::Overloaded));
        is_shed.then_some(()).ok_or_else(|| "no call was shed".to_owned())
    })
    .await;
}

/// Restarts a node on a copy of its data, in a file system that is smaller than the free space that
/// a node needs. Only that process sees the mount.
fn move_to_full_disk(cluster: &mut Cluster, index: usize) {
    let node = &mut cluster.nodes[index];
    node.kill();
    let original = node.data_dir.with_extension("original");
    fs::rename(&node.data_dir, &original).expect("the directory can be renamed");
    fs::create_dir(&node.data_dir).expect("the directory is writable");
    let unshare = Command::new("unshare").args(["-m", "true"]).output();
    let flags = if unshare.is_ok_and(|output| output.status.success()) { "-m" } else { "-Urm" };
    let script =
        r#"mount -t tmpfs -o size=120m tmpfs "$0" && cp -a "$1/." "$0" && shift && exec "$@""#;
    let paths = [&node.data_dir, &original].map(|path| path.display().to_string());
    node.wrapper =
        ["unshare", flags, "sh", "-c", script, &paths[0], &paths[1]].map(String::from).into();
    node.start();
}
