//! CORS: only the configured origins may call from a browser. Other clients send no `origin`
//! header.

use tonic::body::Body;
use tonic::codegen::http::{HeaderMap, HeaderValue, Method, Request, Response, StatusCode, header};

/// How long a browser caches a preflight response, in seconds. Two hours is the most that browsers
/// accept.
const REMEMBERED_SECONDS: u64 = 7_200;

/// The response headers that a page may read.
const SHOWN: &str = "grpc-status, grpc-message, grpc-status-details-bin, retry-after, \
                     x-cupo-deadline-default";

/// Returns the request's origin if it is allowed, `Err` if not, and `None` if the request has none.
pub(super) fn asked(
    headers: &HeaderMap,
    allowed: &[String],
) -> Result<Option<HeaderValue>, HeaderValue> {
    let Some(origin) = headers.get(header::ORIGIN) else { return Ok(None) };
    if allowed.iter().any(|allowed| allowed.as_bytes() == origin.as_bytes()) {
        return Ok(Some(origin.clone()));
    }
    Err(origin.clone())
}

/// Returns whether the request is a CORS preflight.
pub(super) fn is_question(request: &Request<Body>) -> bool {
    let asks = request.headers().contains_key(header::ACCESS_CONTROL_REQUEST_METHOD);
    request.method() == Method::OPTIONS && asks
}

/// Returns a preflight response that allows the requested method and headers.
pub(super) fn permission(request: &Request<Body>) -> Response<Body> {
    let mut answer = Response::new(Body::empty());
    *answer.status_mut() = StatusCode::NO_CONTENT;
    let (asked, to) = (request.headers(), answer.headers_mut());
    let named = [
        (header::ACCESS_CONTROL_REQUEST_METHOD, header::ACCESS_CONTROL_ALLOW_METHODS),
        (header::ACCESS_CONTROL_REQUEST_HEADERS, header::ACCESS_CONTROL_ALLOW_HEADERS),
    ];
    for (from, name) in named {
        if let Some(value) = asked.get(from) {
            to.insert(name, value.clone());
        }
    }
    to.insert(header::ACCESS_CONTROL_MAX_AGE, REMEMBERED_SECONDS.into());
    answer
}

/// Adds the headers that let the origin read the response.
pub(super) fn show(answer: &mut Response<Body>, origin: HeaderValue) {
    let to = answer.headers_mut();
    to.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    to.insert(header::ACCESS_CONTROL_EXPOSE_HEADERS, HeaderValue::from_static(SHOWN));
    to.append(header::VARY, HeaderValue::from_static("origin"));
}
