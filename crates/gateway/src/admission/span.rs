//! The `tracing` span of a call.
//!
//! A caller can put anything in a path or a header, including personal data. So the span has only
//! a method that the gateway serves, and a request ID that is a UUID.

use crate::access::methods::AccessRule;
use replica::Instant;
use tonic::Code;
use tonic::codegen::http::{Request, Response};
use tracing::{Instrument, Span, field};
use uuid::Uuid;

/// Creates the span of a call. While the span is disabled, its fields are not evaluated.
pub(super) fn request_span<B>(request: &Request<B>) -> Span {
    tracing::debug_span!(
        "request",
        method = method_name(request.uri().path()),
        request_id = request_id(request).map(field::display),
        code = field::Empty,
    )
}

/// Runs a call in its span, and logs its status code and duration. For a stream, these cover only
/// the opening of the stream.
pub(super) async fn run_in_span<B, E>(
    span: Span,
    call: impl Future<Output = Result<Response<B>, E>>,
) -> Result<Response<B>, E> {
    let started = Instant::now();
    let response = call.instrument(span.clone()).await?;
    // A successful call sends its status in the trailers.
    let status = response.headers().get("grpc-status");
    let code = status.map_or(Code::Ok, |code| Code::from_bytes(code.as_bytes()));
    span.record("code", field::debug(code));
    let micros = started.elapsed().as_micros() as u64;
    // The event has its own target, so that spans can be exported without logging every call.
    span.in_scope(|| tracing::debug!(target: "gateway::requests", micros, "request finished"));
    Ok(response)
}

fn method_name(path: &str) -> &str {
    let is_served = AccessRule::for_path(path).is_some();
    match path.strip_prefix("/cupo.v1.") {
        Some(name) if is_served => name,
        _ => "unknown",
    }
}

fn request_id<B>(request: &Request<B>) -> Option<Uuid> {
    let parse = |name| Uuid::try_parse_ascii(request.headers().get(name)?.as_bytes()).ok();
    parse("x-request-id").or_else(|| parse("idempotency-key"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_chosen_by_the_caller_is_not_recorded() {
        assert_eq!(method_name("/cupo.v1.PeopleService/Verify"), "PeopleService/Verify");
        assert_eq!(method_name("/cupo.v1.PeopleService/XEXX010101HNEXXXA4"), "unknown");
        let with_id = |id| Request::get("/").header("x-request-id", id).body(()).unwrap();
        let id = "0b7e5c1e-6f5e-7a39-8d1c-2f0e6b1a9c11";
        assert_eq!(request_id(&with_id(id)), id.parse().ok());
        assert_eq!(request_id(&with_id("XEXX010101HNEXXXA4")), None);
    }
}
