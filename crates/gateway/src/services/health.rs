//! The health service.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::node_status::health;
use crate::node_status::metrics;
use crate::state::GatewayState;
use api::v1;
use api::v1::health_service_server::HealthService;
use std::sync::Arc;

/// The health service.
pub(crate) struct HealthHandler(pub Arc<GatewayState>);

impl HealthService for HealthHandler {
    unary! {
        get_health(&GetHealthRequest) -> GetHealthResponse = get_health;
        get_metrics(&GetMetricsRequest) -> GetMetricsResponse = get_metrics;
    }
}

async fn get_health(
    gateway: &GatewayState,
    call: &CallContext,
    _: &v1::GetHealthRequest,
) -> Result<v1::GetHealthResponse, ApiError> {
    Ok(health::report(gateway, call.language).await)
}

async fn get_metrics(
    gateway: &GatewayState,
    _: &CallContext,
    _: &v1::GetMetricsRequest,
) -> Result<v1::GetMetricsResponse, ApiError> {
    let revision = gateway.replica.with_latest_view(|view| view.revision().0);
    Ok(v1::GetMetricsResponse { text: metrics::render(gateway).await, revision })
}
