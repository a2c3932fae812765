//! HTTP error responses according to AIP-193, with the same code, texts and details as in gRPC.

use crate::errors::ApiError;
use crate::limits::HEADER_BYTES_MAX;
use i18n::{Language, t};
use serde_json::{Value, json};
use tonic::codegen::http::{HeaderValue, Response, StatusCode, header};
use tonic::{Code, Status};
use tonic_types::StatusExt;

/// The HTTP error statuses and their descriptions.
pub(super) const STATUSES: [(u16, &str); 12] = [
    (400, "The request is invalid, or conflicts with the current state."),
    (401, "Credentials are missing, or the token is no longer valid."),
    (403, "The caller lacks permission, or a legal basis is missing."),
    (404, "The resource or path does not exist."),
    (405, "The path requires a different HTTP method."),
    (409, "The resource was changed concurrently, or already exists."),
    (413, "The body is too large: send less at once."),
    (429, "A rate limit or quota is exceeded; `retry-after` gives the retry delay."),
    (431, "The headers are too large: remove cookies, or use a shorter token."),
    (500, "An internal error occurred; the cluster operators can find it in the logs."),
    (503, "Nothing was applied: retry after `retry-after`, or on another server."),
    (504, "The deadline passed; retry with the same `request_id`."),
];

/// Returns the HTTP status and the name of a gRPC code (google/rpc/code.proto).
pub(super) const fn http_status_for_code(code: Code) -> (StatusCode, &'static str) {
    match code {
        Code::Ok => (StatusCode::OK, "OK"),
        Code::InvalidArgument => (StatusCode::BAD_REQUEST, "INVALID_ARGUMENT"),
        Code::FailedPrecondition => (StatusCode::BAD_REQUEST, "FAILED_PRECONDITION"),
        Code::OutOfRange => (StatusCode::BAD_REQUEST, "OUT_OF_RANGE"),
        Code::Unauthenticated => (StatusCode::UNAUTHORIZED, "UNAUTHENTICATED"),
        Code::PermissionDenied => (StatusCode::FORBIDDEN, "PERMISSION_DENIED"),
        Code::NotFound => (StatusCode::NOT_FOUND, "NOT_FOUND"),
        Code::Aborted => (StatusCode::CONFLICT, "ABORTED"),
        Code::AlreadyExists => (StatusCode::CONFLICT, "ALREADY_EXISTS"),
        Code::ResourceExhausted => (StatusCode::TOO_MANY_REQUESTS, "RESOURCE_EXHAUSTED"),
        Code::Unavailable => (StatusCode::SERVICE_UNAVAILABLE, "UNAVAILABLE"),
        Code::DeadlineExceeded | Code::Cancelled => {
            (StatusCode::GATEWAY_TIMEOUT, "DEADLINE_EXCEEDED")
        }
        Code::Unknown => (StatusCode::INTERNAL_SERVER_ERROR, "UNKNOWN"),
        Code::Unimplemented => (StatusCode::INTERNAL_SERVER_ERROR, "UNIMPLEMENTED"),
        Code::Internal => (StatusCode::INTERNAL_SERVER_ERROR, "INTERNAL"),
        Code::DataLoss => (StatusCode::INTERNAL_SERVER_ERROR, "DATA_LOSS"),
    }
}

/// Returns the HTTP status of an error. Oversized requests get 413 or 431, because retrying cannot
/// help.
fn http_status(status: &Status) -> (StatusCode, &'static str) {
    let (http, name) = http_status_for_code(status.code());
    let info = status.get_details_error_info();
    let is_large = info.is_some_and(|info| info.reason == "MESSAGE_TOO_LARGE");
    match is_large.then(|| status.get_details_bad_request()) {
        Some(Some(violation))
            if violation.field_violations.iter().any(|item| item.field == HEADERS_FIELD) =>
        {
            (StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE, name)
        }
        Some(_) => (StatusCode::PAYLOAD_TOO_LARGE, name),
        None => (http, name),
    }
}

/// The field that an error names if the headers are too large.
const HEADERS_FIELD: &str = "headers";

/// Returns the error for oversized headers. It uses the same error reason as an oversized
/// message, but with a different text.
pub(super) fn headers_too_large(language: Language) -> Status {
    let max = HEADER_BYTES_MAX as usize;
    let texts = t!("api-headers-too-large", max);
    let general = ApiError::message_too_large(max).status(language);
    let mut details = general.get_error_details();
    details.add_bad_request_violation(HEADERS_FIELD, &texts.en);
    details.set_localized_message(language.tag(), texts.get(language));
    Status::with_error_details(general.code(), texts.en, details)
}

/// Returns the JSON body of an error.
pub(super) fn error_body(status: &Status) -> Value {
    let (http, name) = http_status(status);
    let source = status.get_error_details();
    let mut details = Vec::new();
    let mut add_detail = |kind: &str, mut detail: Value| {
        detail["@type"] = format!("type.googleapis.com/google.rpc.{kind}").into();
        details.push(detail);
    };
    if let Some(info) = source.error_info() {
        let reason = &info.reason;
        let domain = &info.domain;
        let metadata = &info.metadata;
        add_detail(
            "ErrorInfo",
            json!({ "reason": reason, "domain": domain, "metadata": metadata }),
        );
    }
    if let Some(violation) = source.bad_request() {
        let fields: Vec<_> = violation.field_violations.iter()
            .map(|violation| {
                json!({ "field": violation.field, "description": violation.description })
            })
            .collect();
        add_detail("BadRequest", json!({ "fieldViolations": fields }));
    }
    if let Some(resource) = source.resource_info() {
        let kind = &resource.resource_type;
        let name = &resource.resource_name;
        add_detail("ResourceInfo", json!({ "resourceType": kind, "resourceName": name }));
    }
    if let Some(after) = source.retry_info().and_then(|info| info.retry_delay) {
        add_detail("RetryInfo", json!({ "retryDelay": format!("{}s", after.as_secs_f64()) }));
    }
    if let Some(text) = source.localized_message() {
        add_detail("LocalizedMessage", json!({ "locale": text.locale, "message": text.message }));
    }
    let code = http.as_u16();
    let message = status.message();
    json!({ "error": { "code": code, "status": name, "message": message, "details": details } })
}

/// Returns the HTTP response for an error.
pub(super) fn response_for(status: &Status) -> Response<axum::body::Body> {
    let mut response = super::serialize_response(&error_body(status));
    *response.status_mut() = http_status(status).0;
    if let Some(after) = status.get_details_retry_info().and_then(|info| info.retry_delay) {
        let seconds = after.as_secs() + u64::from(after.subsec_nanos() > 0);
        response.headers_mut().insert(header::RETRY_AFTER, HeaderValue::from(seconds));
    }
    if status.code() == Code::Unauthenticated {
        let scheme = HeaderValue::from_static("Bearer, DPoP");
        response.headers_mut().insert(header::WWW_AUTHENTICATE, scheme);
    }
    response
}
