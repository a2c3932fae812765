//! The health service, and the task that shares this node's problems with its peers.

use super::cluster::member_message;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::HEALTH_CHECK_INTERVAL;
use crate::monitoring::check::Report;
use crate::monitoring::deployment::SettingDigests;
use crate::monitoring::problem_log::ProblemLog;
use crate::monitoring::samples::Samples;
use crate::node_metrics;
use crate::state::GatewayState;
use api::Order as _;
use api::v1;
use api::v1::health_service_server::HealthService;
use i18n::Language;
use prost::Message;
use std::cmp::Reverse;
use std::sync::Arc;

/// The health service.
pub(crate) struct HealthHandler(pub Arc<GatewayState>);

impl HealthHandler {
    /// The name of the periodic check in logs and status.
    pub const TASK_NAME: &str = "health-checks";

    /// Checks this node's health periodically, logs problems as they start and end, and gossips the
    /// result to the peers.
    pub async fn run_checks(gateway: Arc<GatewayState>) {
        let mut problem_log = ProblemLog::default();
        loop {
            let samples = node_metrics::samples(&gateway).await;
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
    pub async fn report(gateway: &GatewayState, language: Language) -> v1::GetHealthResponse {
        let samples = node_metrics::samples(gateway).await;
        let status = gateway.replica.status();
        let mut problems = evaluate(gateway, &samples).problems(status.node, language);
        // Skip peers that have stopped responding, because their last report is out of date. An
        // unresponsive peer is already reported as a problem.
        let peers =
            status.members.iter().filter(|entry| !entry.is_silent).map(|entry| entry.member.id);
        for peer in peers.filter(|peer| *peer != status.node) {
            let report = Report::decode(gateway.replica.health_report(peer)).unwrap_or_default();
            problems.extend(report.problems(peer, language));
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
}

impl HealthService for HealthHandler {
    unary! {
        get_health(&GetHealthRequest) -> GetHealthResponse = get_health;
        get_metrics(&GetMetricsRequest) -> GetMetricsResponse = get_metrics;
    }
}

fn evaluate(gateway: &GatewayState, samples: &Samples) -> Report {
    let earlier = gateway.monitor.timeline().window_start_counters();
    Report::evaluate(samples, &earlier, gateway.replica.clock().now())
}

async fn get_health(
    gateway: &GatewayState,
    call: &CallContext,
    _: &v1::GetHealthRequest,
) -> Result<v1::GetHealthResponse, ApiError> {
    Ok(HealthHandler::report(gateway, call.language).await)
}

async fn get_metrics(
    gateway: &GatewayState,
    _: &CallContext,
    _: &v1::GetMetricsRequest,
) -> Result<v1::GetMetricsResponse, ApiError> {
    let revision = gateway.replica.with_latest_view(|view| view.revision().0);
    Ok(v1::GetMetricsResponse { text: node_metrics::render(gateway).await, revision })
}
