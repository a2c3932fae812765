//! Errors, and their form as an OperationOutcome.

use crate::vocabulary;
use api::v1::ErrorReason;
use http::StatusCode;
use i18n::{Language, Texts, t};
use serde_json::{Value, json};
use std::time::Duration;
use tonic::{Code, Status};
use tonic_types::StatusExt;

/// The code system of the API's error reasons.
const REASON_SYSTEM: &str = "https://cupo.mx/fhir/CodeSystem/error-reason";

/// The result of handling a request, or a part of it.
pub type Result<T> = std::result::Result<T, Error>;

/// The reason why a request failed.
#[derive(Clone, Debug)]
pub struct Error {
    /// The HTTP status.
    pub status: StatusCode,
    /// The FHIR issue type.
    code: &'static str,
    text: Texts<String>,
    /// The parameter or element that is wrong.
    field: Option<String>,
    /// The API's error reason, if a service rejected a call.
    pub reason: Option<ErrorReason>,
    /// The delay after which a retry can succeed.
    pub retry_after: Option<Duration>,
}

impl Error {
    /// Creates an error with this FHIR issue type.
    pub fn new(status: StatusCode, code: &'static str, text: impl Into<Texts<String>>) -> Self {
        Self { status, code, text: text.into(), field: None, reason: None, retry_after: None }
    }

    /// Names the parameter or element that is wrong.
    pub fn at(self, field: &str) -> Self {
        Self { field: Some(field.to_owned()), ..self }
    }

    /// Creates the error for a malformed request.
    pub fn bad_request(field: &str, text: impl Into<Texts<String>>) -> Self {
        Self::new(StatusCode::BAD_REQUEST, "invalid", text).at(field)
    }

    /// Creates the error for a well-formed request that cannot be applied.
    pub fn unprocessable(field: &str, text: impl Into<Texts<String>>) -> Self {
        Self::new(StatusCode::UNPROCESSABLE_ENTITY, "business-rule", text).at(field)
    }

    /// Creates the error for a missing value. `expected` shows a valid one.
    pub fn required(field: &str, expected: &str) -> Self {
        let text = t!("fhir-required", field, expected);
        Self::new(StatusCode::BAD_REQUEST, "required", text).at(field)
    }

    /// Creates the error for an invalid value, without quoting it: it may be personal data.
    pub fn invalid(field: &str, expected: &str) -> Self {
        let text = t!("fhir-invalid-value", field, expected);
        Self::new(StatusCode::BAD_REQUEST, "value", text).at(field)
    }

    /// Creates the error for an element whose meaning cannot be applied.
    pub fn unsupported(field: &str) -> Self {
        let text = t!("fhir-unsupported-element", field);
        Self::new(StatusCode::UNPROCESSABLE_ENTITY, "not-supported", text).at(field)
    }

    /// Creates the error for two elements that cannot both be right.
    pub fn contradictory(field: &str, other: &str) -> Self {
        Self::unprocessable(field, t!("fhir-contradictory", field, other))
    }

    /// Creates the error for an element whose values exclude each other.
    pub fn conflicting(field: &str) -> Self {
        Self::unprocessable(field, t!("fhir-conflicting-values", field))
    }

    /// Creates the error for a field that has more than `max` values.
    pub fn too_many_values(field: &str, max: usize) -> Self {
        Self::bad_request(field, t!("fhir-too-many-values", field, max))
    }

    /// Creates the error for an update of an element that cannot change.
    pub fn unchangeable(field: &str) -> Self {
        Self::unprocessable(field, t!("fhir-cannot-change", field))
    }

    /// Creates the error for a conditional create that neither creates nor returns a resource.
    pub fn duplicate(text: Texts<String>) -> Self {
        Self::new(StatusCode::PRECONDITION_FAILED, "duplicate", text).at("If-None-Exist")
    }

    /// Creates the error for a conditional create whose earlier resource cannot be returned.
    pub fn identifier_used(resource: &str) -> Self {
        Self::duplicate(t!("fhir-identifier-used", resource))
    }

    /// Returns whether the resource does not exist, or no longer does.
    pub const fn is_missing(&self) -> bool {
        matches!(self.status, StatusCode::NOT_FOUND | StatusCode::GONE)
    }

    /// Returns whether the caller may not make the request.
    pub const fn is_denied(&self) -> bool {
        matches!(self.status, StatusCode::UNAUTHORIZED | StatusCode::FORBIDDEN)
    }

    /// Replaces the field that a service rejected with the element that the client sent.
    pub fn in_terms_of(self, resource_type: &str) -> Self {
        let (Some(_), Some(field)) = (self.reason, &self.field) else { return self };
        let Some(element) = vocabulary::element_for(resource_type, field) else { return self };
        let rename = |text: String| text.replacen(&format!(" {field}"), &format!(" {element}"), 1);
        Self { text: self.text.map(rename), field: Some(element.to_owned()), ..self }
    }

    /// Creates the error for an ID that names no resource of this type.
    pub fn not_found(resource: &str) -> Self {
        Self::new(StatusCode::NOT_FOUND, "not-found", t!("fhir-not-found", resource))
    }

    /// Creates the error for a change whose result could not be read. The cause is not passed on,
    /// because its status would tell the client that nothing was applied.
    pub fn applied_but_not_read(resource: &str) -> Self {
        let text = t!("fhir-applied-not-read", resource);
        Self::new(StatusCode::GATEWAY_TIMEOUT, "incomplete", text)
    }

    /// Creates the error for a batch item that a service rejected.
    pub fn rejected(reason: ErrorReason, text: Texts<String>) -> Self {
        let entry = api::reason::catalogue_entry(reason);
        let (status, code) = classify(Code::from_i32(entry.code as i32));
        let error = Self::new(status, code, text);
        Self { reason: Some(reason), retry_after: entry.retry_after, ..error }
    }

    /// Sets the delay after which a retry can succeed.
    pub fn with_retry_after(self, delay: Duration) -> Self {
        Self { retry_after: Some(delay), ..self }
    }

    /// Returns the error as an OperationOutcome.
    pub fn outcome(&self, language: Language) -> Value {
        let coding = |reason| json!({ "system": REASON_SYSTEM, "code": api::reason::name(reason) });
        let text = vocabulary::translate_options(self.text.get(language));
        let issue = json!({
            "severity": "error",
            "code": self.code,
            "details": { "coding": [self.reason.map(coding)], "text": text },
            "expression": [self.field],
        });
        json!({ "resourceType": "OperationOutcome", "issue": [issue] })
    }
}

impl From<Status> for Error {
    fn from(status: Status) -> Self {
        let details = status.get_error_details();
        let reason = details.error_info().and_then(|info| api::reason::from_name(&info.reason));
        let violation = details.bad_request().and_then(|all| all.field_violations.first());
        let (http, code) = match reason {
            Some(ErrorReason::Forgotten) => (StatusCode::GONE, "deleted"),
            Some(ErrorReason::MessageTooLarge) => match violation {
                Some(violation) if violation.field == "headers" => {
                    (StatusCode::REQUEST_HEADER_FIELDS_TOO_LARGE, "too-long")
                }
                _ => (StatusCode::PAYLOAD_TOO_LARGE, "too-long"),
            },
            _ => classify(status.code()),
        };
        let text = details.localized_message().map_or(status.message(), |text| &text.message);
        let retry_after = details.retry_info().and_then(|info| info.retry_delay);
        // The text for a missing resource ends with the field that named it, in parentheses.
        let named_by =
            details.resource_info().and_then(|_| text.split(')').next()?.rsplit(' ').next());
        let field = violation.map(|it| it.field.as_str()).or(named_by).map(str::to_owned);
        Self { reason, retry_after, field, ..Self::new(http, code, Texts::untranslated(text)) }
    }
}

/// Returns the HTTP status and the FHIR issue type for a gRPC code.
const fn classify(code: Code) -> (StatusCode, &'static str) {
    match code {
        Code::InvalidArgument | Code::OutOfRange => (StatusCode::BAD_REQUEST, "invalid"),
        Code::FailedPrecondition => (StatusCode::UNPROCESSABLE_ENTITY, "business-rule"),
        Code::Unauthenticated => (StatusCode::UNAUTHORIZED, "login"),
        Code::PermissionDenied => (StatusCode::FORBIDDEN, "forbidden"),
        Code::NotFound => (StatusCode::NOT_FOUND, "not-found"),
        Code::Aborted => (StatusCode::CONFLICT, "conflict"),
        Code::AlreadyExists => (StatusCode::CONFLICT, "duplicate"),
        Code::ResourceExhausted => (StatusCode::TOO_MANY_REQUESTS, "throttled"),
        Code::Unavailable => (StatusCode::SERVICE_UNAVAILABLE, "transient"),
        Code::DeadlineExceeded | Code::Cancelled => (StatusCode::GATEWAY_TIMEOUT, "timeout"),
        Code::Ok | Code::Unknown | Code::Unimplemented | Code::Internal | Code::DataLoss => {
            (StatusCode::INTERNAL_SERVER_ERROR, "exception")
        }
    }
}
