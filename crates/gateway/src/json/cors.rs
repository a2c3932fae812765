//! CORS: only the configured origins may call from a browser. Other clients send no `origin`
//! header.

use tonic::body::Body;
use tonic::codegen::http::{HeaderMap, HeaderValue, Method, Request, Response, StatusCode, header};

/// How long a browser caches a preflight response, in seconds. Two hours is the most that browsers
/// accept.
const PREFLIGHT_MAX_AGE_SECONDS: u64 = 7_200;

/// The response headers that a page may read.
const EXPOSED_HEADERS: &str = "grpc-status, grpc-message, grpc-status-details-bin, retry-after, \
                     x-cupo-deadline-default, location, etag, warning, date";

/// Returns the request's origin if it is allowed, `Err` if not, and `None` if the request has none.
pub(super) fn check_origin(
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
pub(super) fn is_preflight(request: &Request<Body>) -> bool {
    let has_method = request.headers().contains_key(header::ACCESS_CONTROL_REQUEST_METHOD);
    request.method() == Method::OPTIONS && has_method
}

/// Returns a preflight response that allows the requested method and headers.
pub(super) fn preflight_response(request: &Request<Body>) -> Response<Body> {
    let mut response = Response::new(Body::empty());
    *response.status_mut() = StatusCode::NO_CONTENT;
    let request_headers = request.headers();
    let response_headers = response.headers_mut();
    let mirrored = [
        (header::ACCESS_CONTROL_REQUEST_METHOD, header::ACCESS_CONTROL_ALLOW_METHODS),
        (header::ACCESS_CONTROL_REQUEST_HEADERS, header::ACCESS_CONTROL_ALLOW_HEADERS),
    ];
    for (from, name) in mirrored {
        if let Some(value) = request_headers.get(from) {
            response_headers.insert(name, value.clone());
        }
    }
    response_headers.insert(header::ACCESS_CONTROL_MAX_AGE, PREFLIGHT_MAX_AGE_SECONDS.into());
    response
}

/// Adds the headers that let the origin read the response.
pub(super) fn allow_origin(response: &mut Response<Body>, origin: HeaderValue) {
    let response_headers = response.headers_mut();
    response_headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, origin);
    response_headers
        .insert(header::ACCESS_CONTROL_EXPOSE_HEADERS, HeaderValue::from_static(EXPOSED_HEADERS));
    response_headers.append(header::VARY, HeaderValue::from_static("origin"));
}
