//! Serves gRPC, gRPC-Web and plain JSON on one port, over HTTP/1.1 and HTTP/2.
//!
//! Start at [`Front`]. A JSON request is transcoded to gRPC and reaches the same services through
//! the same admission, with the same headers and connection (`call`). Routes come from the
//! `google.api.http` annotations in `proto/` (`paths`), and `openapi` documents them. Streams are
//! server-sent events (`events`).
//!
//! Invariants: JSON is subject to exactly the rules of gRPC; no body is read before admission; an
//! unknown field or value is rejected by name; a browser request is served only if its origin is
//! configured.

mod call;
mod description;
mod drain;
mod events;
mod idempotency;
mod origin;
mod paths;
mod read;
mod refusal;
#[cfg(test)]
mod tests;
mod write;

use crate::errors::Complaint;
use crate::language;
use crate::limits::HEADER_BYTES_MAX;
use crate::site::Site;
use crate::state::Edge;
use auth::Target;
use futures::future::Either;
use i18n::Language;
use i18n::t;
use paths::Paths;
use prost::bytes::Bytes;
use prost_reflect::{DescriptorPool, FieldDescriptor, Kind};
use serde::Serialize;
use std::convert::Infallible;
use std::fmt::Display;
use std::future::Future;
use std::pin::Pin;
use std::sync::{Arc, LazyLock};
use std::task::{Context, Poll};
use tonic::body::Body;
use tonic::codegen::http::{HeaderValue, Method, Request, Response, StatusCode, Version, header};
use tonic::service::Routes;
use tonic_web::{GrpcWebLayer, GrpcWebService};
use tower::{Layer, Service};
use wire::v1::{ErrorReason, FILE_DESCRIPTOR_SET};

/// The descriptors of all messages and services, with their HTTP bindings.
static POOL: LazyLock<DescriptorPool> = LazyLock::new(|| {
    DescriptorPool::decode(FILE_DESCRIPTOR_SET).expect("the generated descriptors are valid")
});

/// Dispatches all requests on the client port by protocol.
#[derive(Clone)]
pub(crate) struct Front {
    grpc: GrpcWebService<Routes>,
    server: Arc<HttpServer>,
}

/// Serves everything except gRPC: JSON and the web UI.
struct HttpServer {
    routes: Routes,
    paths: Paths,
    edge: Arc<Edge>,
    site: Option<Arc<dyn Site>>,
}

impl Front {
    /// Wraps the gRPC services with their HTTP bindings.
    pub fn new(routes: Routes, edge: Arc<Edge>, site: Option<Arc<dyn Site>>) -> Self {
        let routes = routes.prepare();
        let server = HttpServer { routes: routes.clone(), paths: Paths::of(&POOL), edge, site };
        Self { grpc: GrpcWebLayer::new().layer(routes), server: Arc::new(server) }
    }
}

type Answering = Pin<Box<dyn Future<Output = Result<Response<Body>, Infallible>> + Send>>;

impl Service<Request<Body>> for Front {
    type Response = Response<Body>;
    type Error = Infallible;
    type Future = Either<<GrpcWebService<Routes> as Service<Request<Body>>>::Future, Answering>;

    fn poll_ready(&mut self, context: &mut Context<'_>) -> Poll<Result<(), Infallible>> {
        Service::<Request<Body>>::poll_ready(&mut self.grpc, context)
    }

    fn call(&mut self, mut request: Request<Body>) -> Self::Future {
        if request.headers().contains_key("dpop") {
            let target = target(&request);
            request.extensions_mut().insert(target);
        }
        let kind = request.headers().get(header::CONTENT_TYPE);
        let is_grpc = kind.is_some_and(|kind| kind.as_bytes().starts_with(b"application/grpc"));
        let fits = headers_fit(&request);
        if is_grpc && fits && !request.headers().contains_key(header::ORIGIN) {
            return Either::Left(self.grpc.call(request));
        }
        if request.version() == Version::HTTP_2 {
            request = request.map(drain::on_drop);
        }
        let (mut grpc, server) = (self.grpc.clone(), Arc::clone(&self.server));
        Either::Right(Box::pin(async move {
            let site = server.site.as_ref().filter(|site| site.takes(&request));
            if let Some(site) = site.filter(|_| fits) {
                return Ok(site.answer(server.routes.clone(), request).await);
            }
            let allowed = &server.edge.settings.origins;
            let origin = match origin::asked(request.headers(), allowed) {
                Ok(origin) => origin,
                Err(origin) => {
                    let origin = String::from_utf8_lossy(origin.as_bytes()).into_owned();
                    let facts: [(&str, &dyn Display); 1] = [("origin", &origin)];
                    let refused = Complaint::with(ErrorReason::OriginRefused, &facts);
                    return Ok(refuse(&request, &refused).map(Body::new));
                }
            };
            let mut answer = if origin.is_some() && origin::is_question(&request) {
                origin::permission(&request)
            } else if !fits {
                refusal::headers_too_large(spoken(&request), is_grpc)
            } else if is_grpc {
                grpc.call(request).await?
            } else {
                server.answer(request).await.map(Body::new)
            };
            if let Some(origin) = origin {
                origin::show(&mut answer, origin);
            }
            Ok(answer)
        }))
    }
}

impl HttpServer {
    async fn answer(&self, request: Request<Body>) -> Response<axum::body::Body> {
        // HEAD is handled as GET; the transport omits the body.
        let verb = match request.method() {
            &Method::HEAD => &Method::GET,
            verb => verb,
        };
        let path = request.uri().path();
        let others = match (self.own(path, &request), self.paths.find(verb, path)) {
            (Some(own), _) if verb == Method::GET => return own,
            (Some(_), _) => vec![&Method::GET],
            (None, Ok(found)) => return call::answer(self, found, request).await,
            (None, Err(others)) => others,
        };
        let shown: String = path.chars().take(PATH_SHOWN_MAX).collect();
        let facts: [(&str, &dyn Display); 2] = [("method", verb), ("path", &shown)];
        let mut answer = refuse(&request, &Complaint::with(ErrorReason::UnknownPath, &facts));
        if !others.is_empty() {
            *answer.status_mut() = StatusCode::METHOD_NOT_ALLOWED;
            for other in others {
                let other = HeaderValue::from_bytes(other.as_str().as_bytes());
                answer.headers_mut().extend(other.map(|other| (header::ALLOW, other)));
            }
        }
        answer
    }

    /// Serves the server's own endpoints: index, health checks and OpenAPI.
    fn own(&self, path: &str, request: &Request<Body>) -> Option<Response<axum::body::Body>> {
        let text = |status: StatusCode, text: &'static str| {
            let mut answer = Response::new(axum::body::Body::from(text));
            *answer.status_mut() = status;
            let kind = HeaderValue::from_static("text/plain; charset=utf-8");
            answer.headers_mut().insert(header::CONTENT_TYPE, kind);
            answer
        };
        Some(match path {
            "/" => text(StatusCode::OK, greeting(spoken(request))),
            "/livez" => text(StatusCode::OK, "ok\n"),
            "/readyz" if self.edge.is_ready() => text(StatusCode::OK, "ok\n"),
            "/readyz" => text(StatusCode::SERVICE_UNAVAILABLE, "not ready\n"),
            "/openapi.json" => as_json(description::text()),
            _ => return None,
        })
    }
}

/// Returns the request target for DPoP. Admission itself sees only the resulting RPC.
fn target(request: &Request<Body>) -> Target {
    let named = || request.headers().get(header::HOST)?.to_str().ok();
    let host = request.uri().authority().map(|host| host.as_str()).or_else(named);
    Target {
        method: request.method().clone(),
        host: host.unwrap_or_default().to_owned(),
        path: request.uri().path().to_owned(),
    }
}

fn headers_fit(request: &Request<Body>) -> bool {
    let sizes = request.headers().iter().map(|(name, value)| name.as_str().len() + value.len());
    sizes.sum::<usize>() <= HEADER_BYTES_MAX as usize
}

/// The maximum characters of an unknown path included in an error.
const PATH_SHOWN_MAX: usize = 128;

fn greeting(language: Language) -> &'static str {
    t!(language, "api-cupo-free-beds")
}

fn spoken(request: &Request<Body>) -> Language {
    let header = request.headers().get(header::ACCEPT_LANGUAGE);
    language::asked(header.and_then(|value| value.to_str().ok()))
}

fn refuse(request: &Request<Body>, complaint: &Complaint) -> Response<axum::body::Body> {
    refusal::answer(&complaint.status(spoken(request)))
}

/// Returns a JSON response.
fn json(value: &impl Serialize) -> Response<axum::body::Body> {
    as_json(Bytes::from(text(value)))
}

fn as_json(text: Bytes) -> Response<axum::body::Body> {
    let mut answer = Response::new(axum::body::Body::from(text));
    let kind = HeaderValue::from_static("application/json");
    answer.headers_mut().insert(header::CONTENT_TYPE, kind);
    answer
}

/// Serializes a value as JSON. This should not fail, because all map keys are strings.
fn text(value: &impl Serialize) -> String {
    serde_json::to_string(value).unwrap_or_else(|error| {
        tracing::error!(%error, "failed to serialize a JSON response");
        String::from("{}")
    })
}

/// Returns whether a bytes field holds a person id, which JSON represents as a UUID.
fn identifies(field: &FieldDescriptor) -> bool {
    field.kind() == Kind::Bytes
        && ["person", "number", "into", "merged_from", "representative"].contains(&field.name())
}
