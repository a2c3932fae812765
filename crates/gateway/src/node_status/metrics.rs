//! Collects the current values of a node's metrics from its components.

use crate::limits::OCCUPANCY_STALENESS_MAX;
use crate::monitoring::deployment::SettingDigests;
use crate::monitoring::samples::Samples;
use crate::monitoring::{catalogue, deployment, process, service};
use crate::state::GatewayState;
use ledger::model::Moment;
use prost::Message;
use replica::{CHECKPOINT_CHECK_TASK, Role, Status};
use std::collections::BTreeMap;
use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, UNIX_EPOCH};

/// Returns all of the node's metrics in the Prometheus text format.
pub(crate) async fn render(gateway: &GatewayState) -> String {
    let mut samples = samples(gateway).await;
    gateway.monitor.requests.collect_methods(&mut samples);
    samples.into_text()
}

/// Returns all metrics except the per-method call counts, which no health check uses.
pub(super) async fn samples(gateway: &GatewayState) -> Samples {
    let mut samples = gateway.monitor.process.get(process::measure).await;
    samples.extend(service_samples(gateway).await);
    let status = gateway.replica.status();
    add_raft_metrics(&mut samples, gateway, &status);
    add_time_metrics(&mut samples, gateway);
    add_backup_metrics(&mut samples, gateway);
    add_store_metrics(&mut samples, gateway);
    add_node_metrics(&mut samples, gateway, &status);
    add_deployment_metrics(&mut samples, gateway, &status);
    add_task_metrics(&mut samples, gateway, &status);
    gateway.monitor.requests.collect_failures(&mut samples);
    let load = gateway.admission.load();
    samples.set(catalogue::REQUESTS_RUNNING, load.running);
    samples.set(catalogue::REQUESTS_QUEUED, load.queued);
    samples.set(catalogue::STREAMS_OPEN, load.streams);
    samples
}

/// Returns the metrics about wards and referrals. A node that has lost contact with the cluster
/// returns none, because it receives no bed reports and would soon count every ward as stale.
async fn service_samples(gateway: &GatewayState) -> Samples {
    let is_stale = gateway.replica.staleness().is_none_or(|age| age >= OCCUPANCY_STALENESS_MAX);
    if is_stale || !gateway.replica.ledger_guard().is_valid() {
        return Samples::default();
    }
    let replica = gateway.replica.clone();
    let now = gateway.replica.clock().now();
    let mut samples =
        gateway.monitor.service.get(move || service::measure(&replica.view(), now)).await;

    // Not cached, so that a cluster is healthy as soon as `cupo cluster init` ends.
    if gateway.settings.requires_policy {
        let has_policy = gateway.replica.with_latest_view(|view| view.policy().is_some());
        samples.set(catalogue::POLICY_INSTALLED, has_policy);
    }
    samples
}

fn add_raft_metrics(samples: &mut Samples, gateway: &GatewayState, status: &Status) {
    let has_leader = status.has_working_leader();
    let measurements = gateway.replica.measurements();
    let mut timeline = gateway.monitor.timeline();
    let time_with_leader = timeline.observe_leader(has_leader.then_some(status.term));
    samples.set(catalogue::LEADER_CHANGES, timeline.leader_changes);
    let is_waiting = status.log.last > status.log.applied || status.queued_commands > 0;
    // A follower that installs a checkpoint applies nothing for minutes, while the cluster commits
    // without it. That counts as lag.
    let is_behind = measurements.committed_index > status.log.last;
    let stall =
        timeline.observe_commits(status.log.applied, has_leader && is_waiting && !is_behind);
    samples.set_if_known(catalogue::COMMIT_STALL, has_leader.then_some(stall));
    let indexed = status.indexed_revision.map_or(0, |last| last.0);
    samples.set(catalogue::INDEX_LAG, timeline.observe_index(status.revision.0, indexed));
    drop(timeline);
    // Do not count time without a leader as lag, because nothing is committed during that time.
    let lag = time_with_leader.map(|time| time.min(status.staleness.unwrap_or(Duration::MAX)));
    // A node that is loading a checkpoint may not know the members yet, and reports its progress.
    if let Some(percent) = gateway.replica.load_percent() {
        samples.set(catalogue::LOAD_PROGRESS, f64::from(percent) / 100.0);
    } else {
        samples.set_if_known(catalogue::APPLY_LAG, lag);
        samples.set(catalogue::HAS_LEADER, has_leader);
    }
    samples.set(catalogue::IS_LEADER, has_leader && status.role == Role::Leader);
    samples.set(catalogue::TERM, status.term);
    samples.set(catalogue::MEMBERS, status.members.len());
    let voters = || status.members.iter().filter(|entry| entry.is_voter);
    samples.set(catalogue::VOTERS, voters().count());
    samples.set(catalogue::VOTERS_REACHABLE, voters().filter(|entry| !entry.is_silent).count());
    let can_call = |id| !measurements.unreachable_peers.contains(&id);
    if has_leader && let Some(leader) = &status.leader {
        let series = samples.add(catalogue::LEADER_REACHABLE, &[], can_call(leader.id));
        series.detail.clone_from(&leader.address);
    }
    for peer in status.members.iter().filter(|entry| entry.member.id != status.node) {
        let id = peer.member.id.0.to_string();
        let is_reachable = !peer.is_silent && can_call(peer.member.id);
        let series = samples.add(catalogue::PEER_REACHABLE, &[&id], is_reachable);
        series.detail.clone_from(&peer.member.address);
    }
    samples.set(catalogue::LAST_INDEX, status.log.last);
    samples.set(catalogue::COMMITTED_INDEX, measurements.committed_index);
    samples.set(catalogue::APPLIED_INDEX, status.log.applied);
    samples.set(catalogue::CHECKPOINTED_INDEX, status.log.checkpointed);
    samples.set(catalogue::COMMANDS_QUEUED, status.queued_commands);
    samples.set(catalogue::DIVERGED, status.diverged);
    samples.set_if_known(catalogue::CLOCK_SKEW, measurements.clock_skew);
    samples.set(catalogue::FSYNC_DURATION, measurements.log_syncs);
    samples.set_if_known(catalogue::DISK_FREE, measurements.free_bytes);
    samples.set_if_known(catalogue::CHECKPOINT_SIZE, measurements.checkpoint_bytes);
    let damage =
        [("checkpoint", measurements.checkpoint_damage), ("journal", measurements.journal_damage)];
    for (part, damage) in damage {
        samples.add(catalogue::DATA_CORRUPT, &[part], damage.is_some()).detail.extend(damage);
    }
    samples.set(catalogue::REVISION, status.revision.0);
    samples.set_if_known(catalogue::INDEXED_REVISION, status.indexed_revision.map(|last| last.0));
}

fn add_time_metrics(samples: &mut Samples, gateway: &GatewayState) {
    let reading = gateway.replica.time();
    let Some(wall) = reading.wall else { return };
    let unconfirmed = reading.unconfirmed().map_or(0, |wall| wall.seconds_since(reading.logged));
    let time = reading.trusted.unwrap_or(wall);
    let latest = time.max(gateway.replica.with_latest_view(ledger::View::request_floor));
    for (gauge, seconds) in [
        (catalogue::TIME_UNCONFIRMED, unconfirmed),
        (catalogue::CLOCKS_AHEAD, wall.seconds_since(time)),
        (catalogue::CLOCKS_BEHIND, latest.seconds_since(wall)),
    ] {
        samples.add(gauge, &[], seconds).detail =
            api::time::text(Moment::from_seconds(wall.seconds()));
    }
}

fn add_backup_metrics(samples: &mut Samples, gateway: &GatewayState) {
    let progress = gateway.settings.backup.as_ref().map(|progress| progress.borrow().clone());
    samples.set(catalogue::BACKUP_CONFIGURED, progress.is_some());
    let progress = progress.unwrap_or_default();
    let time_as_uploader = gateway.monitor.timeline().observe_uploader(progress.is_uploader);
    let Some(time_as_uploader) = time_as_uploader else { return };
    let now = gateway.replica.clock().now();
    let age = |time: Moment| Duration::from_micros(now.micros().saturating_sub(time.micros()));
    // An uploader that has never reached the destination does not know the backup's age, but the
    // age is at least the time for which it has been trying.
    samples.set(catalogue::BACKUP_AGE, progress.complete_until.map_or(time_as_uploader, age));
    samples.set_if_known(catalogue::BACKUP_SNAPSHOT_AGE, progress.snapshot_time.map(age));
    let series = samples.add(catalogue::BACKUP_FAILING, &[], progress.last_error.is_some());
    series.detail = progress.last_error.unwrap_or_default();
}

fn add_store_metrics(samples: &mut Samples, gateway: &GatewayState) {
    for (store, result) in gateway.monitor.store_probes().clone() {
        samples
            .add(catalogue::STORE_WRITABLE, &[store], result.is_ok())
            .detail
            .extend(result.err());
    }
}

fn add_node_metrics(samples: &mut Samples, gateway: &GatewayState, status: &Status) {
    let labels = [&status.node.0.to_string(), env!("CARGO_PKG_VERSION")];
    samples.add(catalogue::NODE_INFO, &labels, true);
    samples.set(catalogue::READY, gateway.is_ready());
    let started = gateway.monitor.started.duration_since(UNIX_EPOCH);
    samples.set_if_known(catalogue::PROCESS_START, started.ok());
    // Report no feature level until this node is a member of a cluster.
    let level = (!status.members.is_empty()).then_some(u32::from(status.level.0));
    samples.set_if_known(catalogue::FEATURE_LEVEL, level);
    let expiries = gateway.settings.acceptor.iter().flat_map(auth::Acceptor::expiries);
    for (certificate, expires_at) in expiries {
        samples.add(catalogue::CERTIFICATE_EXPIRY, &[certificate], expires_at);
    }
    let (count, names) =
        gateway.admission.expiring_certificates.summary(gateway.replica.clock().now());
    samples.add(catalogue::CALLER_CERTIFICATES_EXPIRING, &[], count).detail = names;
    if let Some(reload) = gateway.settings.reload.as_ref().map(|status| status.borrow().clone()) {
        samples.set(catalogue::RELOAD_FAILED, reload.failed);
        samples
            .set_if_known(catalogue::LOADED_AT, reload.loaded_at.duration_since(UNIX_EPOCH).ok());
        samples.set(catalogue::CHANGE_UNFINISHED, reload.change_unfinished);
        let series = samples.add(catalogue::RESTART_NEEDED, &[], !reload.restart_needed.is_empty());
        series.detail = reload.restart_needed.join(", ");
    }
}

fn add_deployment_metrics(samples: &mut Samples, gateway: &GatewayState, status: &Status) {
    let deployment = gateway.settings.deployment.borrow().clone();
    // A node that is cut off would count every other site as down.
    if status.has_working_leader() {
        deployment::add_sites(samples, &deployment, &status.members);
    }

    let mut nodes = BTreeMap::new();
    for entry in status.members.iter().filter(|entry| !entry.is_silent) {
        let report = gateway.replica.health_report(entry.member.id);
        nodes.insert(entry.member.id.0, SettingDigests::decode(report).unwrap_or_default());
    }
    nodes.insert(status.node.0, SettingDigests::new(&deployment));
    deployment::add_differing_settings(samples, &deployment, &nodes);
}

fn add_task_metrics(samples: &mut Samples, gateway: &GatewayState, status: &Status) {
    let failures = gateway.replica.failures();
    samples.set(catalogue::TASK_FAILURES, failures.total());
    for failure in failures.recent().into_iter().filter(|failure| failure.node == status.node.0) {
        if failure.task == CHECKPOINT_CHECK_TASK && !gateway.replica.is_checkpoint_damaged() {
            samples.set(catalogue::CHECKPOINT_REPAIRED, true);
            continue;
        }

        let gauge = if failure.stalled { catalogue::TASK_STALLED } else { catalogue::TASK_FAILING };
        samples.add(gauge, &[&failure.task], true).detail = failure.item;
    }
    add_provider_metrics(samples, gateway);
    if status.role == Role::Leader {
        samples.set(catalogue::MESSAGES_PENDING, gateway.monitor.messages_pending.load(Relaxed));
        samples.set(catalogue::MESSAGES_OVERDUE, gateway.monitor.messages_overdue.load(Relaxed));
    }
}

fn add_provider_metrics(samples: &mut Samples, gateway: &GatewayState) {
    let Some(messenger) = gateway.settings.messenger.borrow().clone() else { return };
    for route in &messenger.providers.routes {
        let statistics = route.statistics();
        for (result, count) in statistics.results() {
            samples.add(catalogue::MESSAGES, &[route.name(), result], count);
        }
        let (failures, error) = statistics.consecutive_failures();
        samples.add(catalogue::MESSAGE_FAILURES, &[route.name()], failures).detail =
            error.to_owned();
        samples.add(catalogue::CALLBACKS_REJECTED, &[route.name()], statistics.callbacks_rejected);
    }
}
