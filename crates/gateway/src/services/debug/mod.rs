//! The debug service: this node's log level, and its files for a support bundle.

mod filter;

use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::diagnostics::Diagnostics;
use crate::errors::ApiError;
use crate::json::message_to_json;
use crate::limits::LOG_OVERRIDE_DURATION_MAX;
use crate::node_status::cluster::status_response;
use crate::node_status::health;
use crate::node_status::metrics;
use crate::state::GatewayState;
use api::v1::ErrorReason;
use api::v1::debug_service_server::DebugService;
use api::{FieldError, Problem, time, v1};
use i18n::{Language, t};
use ledger::model::Moment;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tonic::{Request, Response, Status};

/// The debug service.
pub(crate) struct DebugHandler(pub Arc<GatewayState>);

impl DebugService for DebugHandler {
    async fn get_log_level(
        &self,
        request: Request<v1::GetLogLevelRequest>,
    ) -> Result<Response<v1::LogLevelResponse>, Status> {
        let (call, _, process) = self.begin(request)?;
        call.respond(Ok(log_level_response(&self.0, &*process)))
    }

    async fn set_log_level(
        &self,
        request: Request<v1::SetLogLevelRequest>,
    ) -> Result<Response<v1::LogLevelResponse>, Status> {
        let (call, input, process) = self.begin(request)?;
        call.respond(set_log_level(&self.0, &*process, &input))
    }

    async fn get_diagnostics(
        &self,
        request: Request<v1::GetDiagnosticsRequest>,
    ) -> Result<Response<v1::GetDiagnosticsResponse>, Status> {
        let (call, _, process) = self.begin(request)?;
        call.respond(get_diagnostics(&self.0, process).await)
    }
}

impl DebugHandler {
    /// Splits a request into its call context and message, and also returns the process's
    /// `Diagnostics` handle.
    fn begin<T>(
        &self,
        request: Request<T>,
    ) -> Result<(CallContext, T, Arc<dyn Diagnostics>), Status> {
        let (call, input) = self.0.begin(request)?;
        let process = self
            .0
            .settings
            .diagnostics
            .clone()
            .ok_or_else(|| Status::unimplemented("this is not a server process"));
        Ok((call, input, process?))
    }
}

fn set_log_level(
    gateway: &GatewayState,
    process: &dyn Diagnostics,
    input: &v1::SetLogLevelRequest,
) -> Result<v1::LogLevelResponse, ApiError> {
    let filter = filter::normalize(&input.filter).map_err(|why| FieldError::new("filter", why))?;
    let duration = input.duration.map(|given| time::duration("duration", &given)).transpose()?;
    if duration.is_some_and(|given| given.is_zero() || given > LOG_OVERRIDE_DURATION_MAX) {
        let hours = LOG_OVERRIDE_DURATION_MAX.as_secs() / 3_600;
        let problem = Problem::MalformedValue(t!("debug-duration-out-of-range", hours));
        return Err(FieldError::new("duration", problem).into());
    }
    process.set_log_level(&filter, duration);
    Ok(log_level_response(gateway, process))
}

fn log_level_response(gateway: &GatewayState, process: &dyn Diagnostics) -> v1::LogLevelResponse {
    let level = process.log_level();
    let status = gateway.replica.status();
    let end = |left: Duration| gateway.clock.now().micros() + left.as_micros() as u64;
    let revert_time = level.reverts_in.map(end).map(Moment::from_micros);
    v1::LogLevelResponse {
        node_id: status.node.0,
        filter: level.filter,
        configured_filter: level.configured_filter,
        revert_time: revert_time.and_then(time::timestamp),
        revision: status.revision.0,
    }
}

async fn get_diagnostics(
    gateway: &GatewayState,
    process: Arc<dyn Diagnostics>,
) -> Result<v1::GetDiagnosticsResponse, ApiError> {
    let reading = spawn_blocking(move || process.bundle_files());
    let mut files = reading.await.map_err(|_| ErrorReason::Stopping)?;
    files.extend(gateway_files(gateway).await);
    let status = gateway.replica.status();
    Ok(v1::GetDiagnosticsResponse { node_id: status.node.0, files, revision: status.revision.0 })
}

/// Returns the gateway's files for a support bundle. Producing them must not require a quorum.
async fn gateway_files(gateway: &GatewayState) -> BTreeMap<String, String> {
    let health = health::report(gateway, Language::En).await;
    let files = [
        ("status.json", message_to_json("GetStatusResponse", &status_response(gateway))),
        ("health.json", message_to_json("GetHealthResponse", &health)),
        ("metrics.txt", metrics::render(gateway).await),
    ];
    files.into_iter().map(|(name, text)| (name.to_owned(), text)).collect()
}
