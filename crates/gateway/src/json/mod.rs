//! Serves gRPC, gRPC-Web and plain JSON on one port, over HTTP/1.1 and HTTP/2.
//!
//! Start at [`ProtocolRouter`]. A JSON request is transcoded to gRPC and reaches the same services
//! through the same admission, with the same headers and connection (`call`). Routes come from the
//! `google.api.http` annotations in `proto/` (`paths`), and `openapi` documents them. Streams are
//! server-sent events (`events`). Another HTTP API can be mapped onto the same services (`facade`).
//!
//! Invariants: JSON is subject to exactly the rules of gRPC; no body is read before admission; an
//! unknown field or value is rejected by name; a browser request is served only if its origin is
//! configured.

mod audiences;
mod call;
mod cors;
mod drain;
mod error;
mod events;
mod facade;
mod idempotency;
mod monitoring;
mod openapi;
mod paths;
mod read;
mod required;
mod strict;
#[cfg(test)]
mod tests;
mod write;

pub use facade::{Facade, FacadeCall, RequestIds};
pub(crate) use monitoring::serve_metrics;
pub use strict::parse_json;

use crate::errors::ApiError;
use crate::language;
use crate::limits::HEADER_BYTES_MAX;
use crate::site::Site;
use crate::state::GatewayState;
use api::v1::{ErrorReason, FILE_DESCRIPTOR_SET};
use auth::RequestTarget;
use futures::future::{BoxFuture, Either, TryFutureExt};
use i18n::{Language, t};
use notifications::channels::CALLBACK_PATH;
use paths::Bindings;
use prost::bytes::Bytes;
use prost_reflect::{DescriptorPool, FieldDescriptor, Kind};
use serde::Serialize;
use std::convert::Infallible;
use std::fmt::Display;
use std::future::Future;
use std::pin::Pin;
use std::sync::{Arc, LazyLock};
use std::task::{Context, Poll};
use tonic::Status;
use tonic::body::Body;
use tonic::codegen::http::{HeaderValue, Method, Request, Response, StatusCode, Version, header};
use tonic::service::Routes;
use tonic_web::{GrpcWebLayer, GrpcWebService};
use tower::{Layer, Service};

/// The descriptors of all messages and services, with their HTTP bindings.
static DESCRIPTOR_POOL: LazyLock<DescriptorPool> = LazyLock::new(|| {
    DescriptorPool::decode(FILE_DESCRIPTOR_SET).expect("the generated descriptors are valid")
});

/// Serves the callbacks of message providers, which have formats and credentials of their own.
pub(crate) trait CallbackHandler: Send + Sync {
    /// Responds with success only after the callback's changes are committed.
    fn handle(&self, request: Request<Body>) -> BoxFuture<'_, Response<axum::body::Body>>;
}

/// Dispatches all requests on the client port by protocol.
#[derive(Clone)]
pub(crate) struct ProtocolRouter {
    grpc: GrpcWebService<Routes>,
    server: Arc<HttpServer>,
}

/// Serves everything except gRPC: JSON, the facade and the web UI.
struct HttpServer {
    routes: Routes,
    bindings: Bindings,
    callbacks: Box<dyn CallbackHandler>,
    gateway: Arc<GatewayState>,
    site: Option<Arc<dyn Site>>,
    facade: Option<Arc<dyn Facade>>,
}

impl ProtocolRouter {
    /// Wraps the gRPC services with their HTTP bindings.
    pub fn new(
        routes: Routes,
        callbacks: Box<dyn CallbackHandler>,
        gateway: Arc<GatewayState>,
        site: Option<Arc<dyn Site>>,
        facade: Option<Arc<dyn Facade>>,
    ) -> Self {
        let routes = routes.prepare();
        let server = HttpServer {
            routes: routes.clone(),
            bindings: Bindings::parse(&DESCRIPTOR_POOL),
            callbacks,
            gateway,
            site,
            facade,
        };
        Self { grpc: GrpcWebLayer::new().layer(routes), server: Arc::new(server) }
    }
}

type ResponseFuture = Pin<Box<dyn Future<Output = Result<Response<Body>, Infallible>> + Send>>;

impl Service<Request<Body>> for ProtocolRouter {
    type Response = Response<Body>;
    type Error = Infallible;
    type Future =
        Either<<GrpcWebService<Routes> as Service<Request<Body>>>::Future, ResponseFuture>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Service::<Request<Body>>::poll_ready(&mut self.grpc, context)
    }

    fn call(&mut self, mut request: Request<Body>) -> Self::Future {
        if request.headers().contains_key("dpop") {
            let target = dpop_target(&request);
            request.extensions_mut().insert(target);
        }
        let kind = request.headers().get(header::CONTENT_TYPE);
        let is_grpc = kind.is_some_and(|kind| kind.as_bytes().starts_with(b"application/grpc"));
        let fits = headers_fit(&request);
        if is_grpc && fits && !request.headers().contains_key(header::ORIGIN) {
            return Either::Left(self.grpc.call(request));
        }
        let is_http_2 = request.version() == Version::HTTP_2;
        if is_http_2 {
            request = request.map(drain::drain_on_drop);
        }
        // hyper omits the body of a response to HEAD only in HTTP/1.
        let omits_body = is_http_2 && request.method() == Method::HEAD;
        let finish = move |response: Response<Body>| {
            response.map(|body| if omits_body { Body::empty() } else { body })
        };

        let mut grpc = self.grpc.clone();
        let server = Arc::clone(&self.server);
        let respond = async move {
            let site = server.site.as_ref().filter(|site| site.handles(&request));
            if let Some(site) = site
                && fits
            {
                if request.method() == Method::GET {
                    server.gateway.admission.low_priority.wait().await;
                }
                return Ok(site.respond(server.routes.clone(), request).await);
            }
            let facade =
                server.facade.as_deref().filter(|it| !is_grpc && it.handles(request.uri().path()));
            let reject = |status: &Status| match facade {
                Some(facade) => facade.reject(status),
                None => error::response_for(status).map(Body::new),
            };
            let allowed = &server.gateway.settings.allowed_origins;
            let origin = match cors::check_origin(request.headers(), allowed) {
                Ok(origin) => origin,
                Err(origin) => {
                    let origin = String::from_utf8_lossy(origin.as_bytes()).into_owned();
                    let facts: [(&str, &dyn Display); 1] = [("origin", &origin)];
                    let error = ApiError::with_metadata(ErrorReason::OriginRefused, &facts);
                    return Ok(reject(&error.status(request_language(&request))));
                }
            };
            let mut response = if origin.is_some() && cors::is_preflight(&request) {
                cors::preflight_response(&request)
            } else if !fits {
                let status = error::headers_too_large(request_language(&request));
                if is_grpc { status.into_http() } else { reject(&status) }
            } else if let Some(facade) = facade {
                facade::handle(&server, facade, request).await
            } else if is_grpc {
                grpc.call(request).await?
            } else {
                server.handle(request).await.map(Body::new)
            };
            if let Some(origin) = origin {
                cors::allow_origin(&mut response, origin);
            }
            Ok(response)
        };
        Either::Right(Box::pin(respond.map_ok(finish)))
    }
}

impl HttpServer {
    async fn handle(&self, request: Request<Body>) -> Response<axum::body::Body> {
        if request.uri().path().starts_with(CALLBACK_PATH) {
            return self.callbacks.handle(request).await;
        }
        // HEAD is handled as GET, and its body is omitted later.
        let method = match request.method() {
            &Method::HEAD => &Method::GET,
            method => method,
        };
        let path = request.uri().path();
        if path == monitoring::METRICS_PATH && method == Method::GET {
            return monitoring::authorized_metrics(self.routes.clone(), request).await;
        }
        let allowed_methods =
            match (self.server_endpoint(path, &request), self.bindings.find(method, path)) {
                (Some(endpoint_response), _) if method == Method::GET => return endpoint_response,
                (Some(_), _) => vec![&Method::GET],
                (None, Ok(route)) => return call::handle(self, route, request).await,
                (None, Err(allowed_methods)) => allowed_methods,
            };
        let truncated: String = path.chars().take(PATH_CHARS_IN_ERROR_MAX).collect();
        let facts: [(&str, &dyn Display); 2] = [("method", method), ("path", &truncated)];
        let mut response =
            error_response(&request, &ApiError::with_metadata(ErrorReason::UnknownPath, &facts));
        if !allowed_methods.is_empty() {
            *response.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
            for other in allowed_methods {
                let other = HeaderValue::from_bytes(other.as_str().as_bytes());
                response.headers_mut().extend(other.map(|other| (header::ALLOW, other)));
            }
        }
        response
    }

    /// Serves the server's own endpoints: index, health checks and OpenAPI.
    fn server_endpoint(
        &self,
        path: &str,
        request: &Request<Body>,
    ) -> Option<Response<axum::body::Body>> {
        match path {
            "/" => Some(text_response(StatusCode::OK, index_text(request_language(request)))),
            "/openapi.json" => Some(raw_json_response(openapi::document_bytes())),
            _ => monitoring::probe_response(&self.gateway, path),
        }
    }
}

/// Returns the HTTP method and URL against which a DPoP proof is checked. They are captured here
/// because admission sees only the RPC that the request is translated to.
fn dpop_target(request: &Request<Body>) -> RequestTarget {
    let host_header = || request.headers().get(header::HOST)?.to_str().ok();
    let host = request.uri().authority().map(|host| host.as_str()).or_else(host_header);
    RequestTarget {
        method: request.method().clone(),
        host: host.unwrap_or_default().to_owned(),
        path: request.uri().path().to_owned(),
    }
}

fn headers_fit(request: &Request<Body>) -> bool {
    let sizes = request.headers().iter().map(|(name, value)| name.as_str().len() + value.len());
    sizes.sum::<usize>() <= HEADER_BYTES_MAX as usize
}

/// The maximum number of characters of an unknown URL path that an error message quotes.
const PATH_CHARS_IN_ERROR_MAX: usize = 128;

fn index_text(language: Language) -> &'static str {
    t!(language, "api-description")
}

fn request_language(request: &Request<Body>) -> Language {
    let header = request.headers().get(header::ACCEPT_LANGUAGE);
    language::negotiate(header.and_then(|value| value.to_str().ok()))
}

fn error_response(request: &Request<Body>, error: &ApiError) -> Response<axum::body::Body> {
    error::response_for(&error.status(request_language(request)))
}

fn text_response(status: StatusCode, text: &'static str) -> Response<axum::body::Body> {
    let mut response = Response::new(axum::body::Body::from(text));
    *response.status_mut() = status;
    let kind = HeaderValue::from_static("text/plain; charset=utf-8");
    response.headers_mut().insert(header::CONTENT_TYPE, kind);
    response
}

/// Returns a JSON response.
fn serialize_response(value: &impl Serialize) -> Response<axum::body::Body> {
    raw_json_response(Bytes::from(to_json_text(value)))
}

fn raw_json_response(text: Bytes) -> Response<axum::body::Body> {
    let mut response = Response::new(axum::body::Body::from(text));
    let kind = HeaderValue::from_static("application/json");
    response.headers_mut().insert(header::CONTENT_TYPE, kind);
    response
}

/// Serializes a value as JSON. This should not fail, because all map keys are strings.
fn to_json_text(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_else(|error| {
        tracing::error!(%error, "failed to serialize a JSON response");
        String::from("{}")
    })
}

/// Returns a message as indented JSON. `name` is its name in the package `cupo.v1`.
pub(crate) fn message_to_json(name: &str, message: &impl prost::Message) -> String {
    let kind = DESCRIPTOR_POOL.get_message_by_name(&format!("cupo.v1.{name}"));
    let mut dynamic = prost_reflect::DynamicMessage::new(kind.expect("the message is published"));
    dynamic.transcode_from(message).expect("the name is that of the message");
    serde_json::to_string_pretty(&write::JsonMessage(&dynamic)).unwrap_or_default()
}

/// Returns whether a bytes field holds a person id, which JSON represents as a UUID.
fn is_person_id(field: &FieldDescriptor) -> bool {
    const NAMES: [&str; 9] = [
        "person",
        "number",
        "into",
        "merged_from",
        "representative",
        "collector",
        "duplicate",
        "other",
        "different_from",
    ];
    field.kind() == Kind::Bytes && NAMES.contains(&field.name())
}
