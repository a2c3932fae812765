//! The endpoints for monitoring systems: `/metrics`, `/livez` and `/readyz`.

use super::{error, text_response};
use crate::connections::accept_connections;
use crate::limits::METRICS_CONNECTIONS_MAX;
use crate::node_status::metrics;
use crate::state::GatewayState;
use api::v1::GetMetricsRequest;
use api::v1::health_service_client::HealthServiceClient;
use prometheus_client::encoding::prometheus_text::CONTENT_TYPE;
use std::convert::Infallible;
use std::sync::Arc;
use tokio::net::TcpListener;
use tonic::body::Body;
use tonic::codegen::http::{HeaderValue, Method, Request, Response, StatusCode, header};
use tonic::metadata::MetadataMap;
use tonic::service::Routes;
use tonic::transport::Server;

/// The path that Prometheus scrapes.
pub(super) const METRICS_PATH: &str = "/metrics";

/// Responds to a liveness or readiness probe; `None` for any other path.
pub(super) fn probe_response(
    gateway: &GatewayState,
    path: &str,
) -> Option<Response<axum::body::Body>> {
    Some(match path {
        "/livez" => text_response(StatusCode::OK, "ok\n"),
        "/readyz" if gateway.is_ready() => text_response(StatusCode::OK, "ok\n"),
        "/readyz" => text_response(StatusCode::SERVICE_UNAVAILABLE, "not ready\n"),
        _ => return None,
    })
}

/// Serves `/metrics` on the API port. It calls `GetMetrics`, so the same access rule applies.
pub(super) async fn authorized_metrics(
    routes: Routes,
    request: Request<Body>,
) -> Response<axum::body::Body> {
    let (mut parts, _) = request.into_parts();
    parts.headers.remove(header::CONTENT_LENGTH);
    let metadata = MetadataMap::from_headers(parts.headers);
    let call = tonic::Request::from_parts(metadata, parts.extensions, GetMetricsRequest {});
    match HealthServiceClient::new(routes).get_metrics(call).await {
        Ok(response) => metrics_response(response.into_inner().text),
        Err(status) => error::response_for(&status),
    }
}

/// Serves `/metrics`, `/livez` and `/readyz` over plain HTTP, without credentials. These requests
/// bypass admission control, so that an overloaded node can still be scraped.
pub(crate) async fn serve_metrics(gateway: Arc<GatewayState>, listener: TcpListener) {
    let failures = gateway.replica.failures().clone();
    let service = tower::service_fn(move |request: Request<Body>| {
        let gateway = Arc::clone(&gateway);
        let method = request.method().clone();
        let path = request.uri().path().to_owned();
        async move { Ok::<_, Infallible>(respond(&gateway, &method, &path).await) }
    });
    let incoming = accept_connections(listener, METRICS_CONNECTIONS_MAX, None);
    let server = Server::builder().accept_http1(true);
    if let Err(error) = server.serve_with_incoming(service, incoming).await {
        failures.record("metrics-listener", "", &error);
    }
}

async fn respond(
    gateway: &GatewayState,
    method: &Method,
    path: &str,
) -> Response<axum::body::Body> {
    if !matches!(*method, Method::GET | Method::HEAD) {
        let mut response = text_response(StatusCode::METHOD_NOT_ALLOWED, "use GET\n");
        response.headers_mut().insert(header::ALLOW, HeaderValue::from_static("GET, HEAD"));
        return response;
    }
    if path == METRICS_PATH {
        return metrics_response(metrics::render(gateway).await);
    }
    let not_found = || text_response(StatusCode::NOT_FOUND, "use /metrics, /livez or /readyz\n");
    probe_response(gateway, path).unwrap_or_else(not_found)
}

fn metrics_response(text: String) -> Response<axum::body::Body> {
    let mut response = Response::new(axum::body::Body::from(text));
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(CONTENT_TYPE));
    response
}
