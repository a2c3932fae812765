//! Exports spans to an OpenTelemetry collector, as OTLP over HTTP.
//!
//! The standard `OTEL_` environment variables configure it. Without an endpoint, nothing is
//! exported.

use auth::http_client::HttpClient;
use bytes::Bytes;
use configuration::Node;
use opentelemetry::KeyValue;
use opentelemetry::trace::TracerProvider;
use opentelemetry_http::{HttpError, Request, Response};
use opentelemetry_otlp::{SpanExporter, WithHttpConfig};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::trace::{SdkTracer, SdkTracerProvider};
use std::path::PathBuf;
use std::sync::OnceLock;
use tracing::Subscriber;
use tracing_opentelemetry::OpenTelemetryLayer;
use tracing_subscriber::registry::LookupSpan;

/// The log filter directive that enables the tracing span of each RPC without enabling any debug
/// lines.
const SPAN_DIRECTIVE: &str = "gateway::admission::span=debug";

static PROVIDER: OnceLock<SdkTracerProvider> = OnceLock::new();

/// Returns the first of the variables `OTEL_EXPORTER_OTLP_[TRACES_]{name}` that is set.
fn otlp_variable(name: &str) -> Option<String> {
    let read = |signal| std::env::var(format!("OTEL_EXPORTER_OTLP_{signal}{name}")).ok();
    ["TRACES_", ""].into_iter().filter_map(read).find(|value| !value.is_empty())
}

/// If span export is configured, adds the directive that enables the spans to a log filter.
pub(super) fn with_exported_spans(directives: String) -> String {
    match otlp_variable("ENDPOINT") {
        Some(_) => format!("{SPAN_DIRECTIVE},{directives}"),
        None => directives,
    }
}

/// Starts the exporter and returns its layer; `None` if no endpoint is set.
///
/// # Errors
/// If the settings are invalid. The message omits the endpoint, which may contain a token.
pub(super) fn layer<S: Subscriber + for<'a> LookupSpan<'a>>(
    node: &Node,
) -> Result<Option<OpenTelemetryLayer<S, SdkTracer>>, &'static str> {
    let Some(endpoint) = otlp_variable("ENDPOINT") else { return Ok(None) };
    let authorities = otlp_variable("CERTIFICATE").map(PathBuf::from);
    let client = HttpClient::new(authorities.as_deref(), &endpoint).map_err(
        |_| "the endpoint must be an HTTPS URL or on localhost, and its CA file must be readable",
    )?;
    let exporter = SpanExporter::builder()
        .with_http()
        .with_http_client(ExportClient(client))
        .build()
        .map_err(|_| "an OTEL_EXPORTER_OTLP_ variable is invalid")?;
    let service = std::env::var("OTEL_SERVICE_NAME").unwrap_or_else(|_| "cupo".to_owned());
    let resource = Resource::builder().with_service_name(service).with_attributes([
        KeyValue::new("service.instance.id", node.node.to_string()),
        KeyValue::new("service.version", env!("CARGO_PKG_VERSION")),
    ]);
    let provider = PROVIDER.get_or_init(|| {
        let builder = SdkTracerProvider::builder().with_resource(resource.build());
        builder.with_batch_exporter(exporter).build()
    });
    Ok(Some(tracing_opentelemetry::layer().with_tracer(provider.tracer("cupo"))))
}

/// Exports the spans that are still queued.
pub(super) fn flush() {
    if let Some(provider) = PROVIDER.get() {
        // `ExportClient` has already logged the cause of a failure.
        drop(provider.shutdown());
    }
}

/// The HTTP client of the exporter. It may block, because the exporter has its own thread.
#[derive(Debug)]
struct ExportClient(HttpClient);

#[async_trait::async_trait]
impl opentelemetry_http::HttpClient for ExportClient {
    async fn send_bytes(&self, request: Request<Bytes>) -> Result<Response<Bytes>, HttpError> {
        let agent = self.0.agent(&request.uri().to_string()).map_err(|problem| problem.en)?;
        let response = agent.run(request.map(Vec::from));
        let failure = match &response {
            Ok(response) if response.status().is_success() => None,
            Ok(response) => Some(response.status().to_string()),
            Err(error) => Some(error.to_string()),
        };
        if let Some(error) = failure {
            // Log under another target so that the rate limit applies. This module's own target is
            // exempt from it.
            tracing::warn!(target: "node::opentelemetry", %error, "OpenTelemetry export failed");
        }
        Ok(response?.map(|_| Bytes::new()))
    }
}
