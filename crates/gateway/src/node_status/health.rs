//! Checks this node's health, and shares its problems with its peers.

use super::cluster::member_message;
use super::metrics;
use crate::limits::HEALTH_CHECK_INTERVAL;
use crate::monitoring::check::Report;
use crate::monitoring::deployment::SettingDigests;
use crate::monitoring::problem_log::ProblemLog;
use crate::monitoring::samples::Samples;
use crate::state::GatewayState;
use api::Order as _;
use api::v1;
use i18n::Language;
use prost::Message;
use std::cmp::Reverse;
use std::sync::Arc;

/// The name of the periodic check in logs and status.
pub(crate) const TASK_NAME: &str = "health-checks";

/// Checks this node's health periodically, logs problems as they start and end, and gossips the
/// result to the peers.
pub(crate) async fn run_checks(gateway: Arc<GatewayState>) {
    let mut problem_log = ProblemLog::default();
    loop {
        let samples = metrics::samples(&gateway).await;
        gateway.monitor.timeline().record_counters(&samples);
        let report = evaluate(&gateway, &samples);
        problem_log.update(&report);
        let digests = SettingDigests::new(&gateway.settings.deployment.borrow());
        let parts = [report.to_peer_report().encode_to_vec(), digests.encode_to_vec()];
        gateway.replica.set_health_report(parts.concat().into());
        tokio::time::sleep(HEALTH_CHECK_INTERVAL).await;
    }
}

/// Returns the problems of this node and of the peers that it hears from, worst first.
pub(crate) async fn report(gateway: &GatewayState, language: Language) -> v1::GetHealthResponse {
    let samples = metrics::samples(gateway).await;
    let status = gateway.replica.status();
    let mut problems = evaluate(gateway, &samples).problems(status.node, language);
    // Skip peers that have stopped responding, because their last report is out of date. An
    // unresponsive peer is already reported as a problem.
    let peers = status.members.iter().filter(|entry| !entry.is_silent).map(|entry| entry.member.id);
    for peer in peers.filter(|peer| *peer != status.node) {
        match Report::decode(gateway.replica.health_report(peer)) {
            Ok(report) => problems.extend(report.problems(peer, language)),
            Err(error) => tracing::warn!(peer = peer.0, %error, "cannot decode a health report"),
        }
    }
    problems.order_by_key(|problem| (Reverse(problem.severity), problem.node_id));
    v1::GetHealthResponse {
        problems,
        node_id: status.node.0,
        has_leader: status.has_working_leader(),
        members: status.members.iter().map(|it| member_message(gateway, it)).collect(),
        revision: status.revision.0,
    }
}

fn evaluate(gateway: &GatewayState, samples: &Samples) -> Report {
    let earlier = gateway.monitor.timeline().window_start_counters();
    Report::evaluate(samples, &earlier, gateway.replica.clock().now())
}
