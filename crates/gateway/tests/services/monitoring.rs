//! Health checks and metrics of an in-process cluster.

use crate::schedules::eventually;
use crate::world::{World, book, ward};
use api::v1;
use api::v1::health_service_client::HealthServiceClient;
use gateway::{BackupProgress, ReloadStatus, Settings};
use ledger::model::Moment;
use std::time::{Duration, SystemTime};
use tokio::sync::watch;

async fn health_problems(world: &World, node: usize) -> Vec<v1::HealthProblem> {
    let mut client = HealthServiceClient::new(world.channel(node).await);
    let mut request = tonic::Request::new(v1::GetHealthRequest {});
    request.metadata_mut().insert("accept-language", "en".parse().expect("a valid header"));
    client.get_health(request).await.expect("the node responds").into_inner().problems
}

/// Waits until a node reports the condition, or until it no longer does.
async fn wait_for_condition(world: &World, condition: &str, holds: bool) -> Vec<v1::HealthProblem> {
    let poll = async {
        loop {
            let mut problems = health_problems(world, 0).await;
            problems.retain(|problem| problem.condition == condition);
            if problems.is_empty() != holds {
                return problems;
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
    };
    let problems = tokio::time::timeout(Duration::from_secs(60), poll).await;
    problems.unwrap_or_else(|_| panic!("{condition} did not become {holds}"))
}

#[tokio::test]
async fn status_reports_how_far_the_history_is_indexed() {
    let world = World::new(1).await;
    world.hospital("OCIMB000011", 10).await;
    let revision = world.nodes[0].replica.status().revision.0;
    let has_caught_up = async || {
        let status =
            world.cluster().await.get_status(v1::GetStatusRequest {}).await.ok()?.into_inner();
        let indexed: u64 = status.figures.get("history.revision")?.parse().expect("a number");
        (indexed >= revision).then_some(indexed)
    };
    assert!(eventually(has_caught_up).await <= world.nodes[0].replica.status().revision.0);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn node_reports_the_problems_of_its_peers() {
    let world = World::new(3).await;
    world.nodes[2].replica.failures().record("review", "bookings/7", &"injected");
    let [problem] = &wait_for_condition(&world, "CupoTaskFailing", true).await[..] else {
        panic!("not one")
    };
    assert_eq!((problem.node_id, &*problem.subject), (Some(3), "review"));
    assert_eq!(problem.cause, "The background task review failed recently (bookings/7)");
    let notices = wait_for_condition(&world, "CupoBackupNotConfigured", true).await;
    let [notice] = &notices[..] else { panic!("{notices:?}") };
    assert_eq!((notice.severity(), notice.node_id), (v1::HealthSeverity::Notice, None));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn failing_backup_and_reload_are_reported_until_repaired() {
    let backup = watch::Sender::new(BackupProgress {
        is_uploader: true,
        snapshot_time: None,
        complete_until: Some(Moment::from_seconds(1)),
        last_error: Some("the folder is missing".to_owned()),
    });
    let reload = watch::Sender::new(ReloadStatus {
        failed: true,
        loaded_at: SystemTime::now(),
        restart_needed: vec!["listen".to_owned()],
        change_unfinished: true,
    });
    let settings = Settings {
        backup: Some(backup.subscribe()),
        reload: Some(reload.subscribe()),
        ..Settings::default()
    };
    let world = World::with_settings(1, settings).await;
    let failing = wait_for_condition(&world, "CupoBackupFailing", true).await;
    assert!(failing[0].cause.ends_with("(the folder is missing)"), "{failing:?}");
    let others = [
        "CupoBackupStale",
        "CupoReloadFailed",
        "CupoRestartNeeded",
        "CupoSettingsChangeUnfinished",
    ];
    for condition in others {
        wait_for_condition(&world, condition, true).await;
    }
    backup.send_replace(BackupProgress { is_uploader: true, ..BackupProgress::default() });
    reload.send_modify(|status| {
        (status.failed, status.restart_needed, status.change_unfinished) = Default::default();
    });
    for condition in others.into_iter().chain(["CupoBackupFailing", "CupoBackupNotConfigured"]) {
        wait_for_condition(&world, condition, false).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn metrics_count_calls_and_free_beds() {
    let world = World::new(1).await;
    for clues in ["OCIMB000010", "OCIMB000020"] {
        world.hospital(clues, 4).await;
    }
    world.report("OCIMB000010", 1, 3).await;
    world.booking().await.book(book(&ward("OCIMB000010"))).await.expect("a bed is free");
    let client = HealthServiceClient::new(world.channel(0).await);
    let expected = [
        r#"cupo_requests_total{service="BookingService",method="Book",code="OK"} 1.0"#,
        r#"cupo_beds_free{state="OC",area="general"} 2.0"#,
        r#"cupo_beds_reporting{state="OC",area="general"} 4.0"#,
        r#"cupo_wards{state="OC"} 2.0"#,
        // A ward that has never reported is late, but raises no alert.
        r#"cupo_wards_late{state="OC"} 1.0"#,
        r#"cupo_wards_stale{state="OC"} 0.0"#,
        "cupo_raft_is_leader 1.0",
        "cupo_requests_running 1.0",
    ];
    // Retry, because the node caches the wards' bed totals for a while.
    for attempts_left in (0..600).rev() {
        let response = client.clone().get_metrics(v1::GetMetricsRequest {}).await;
        let text = response.expect("the node responds").into_inner().text;
        match expected.iter().find(|line| !text.lines().any(|found| found == **line)) {
            None => break,
            Some(line) => assert!(attempts_left > 0, "no {line} in\n{text}"),
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}
