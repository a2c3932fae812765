//! Request errors, rendered as pages with a remedy.

use api::v1::{ErrorReason, Permission};
use http::{Response, StatusCode};
use tonic::body::Body;
use tonic::{Code, Status};
use tonic_types::StatusExt;

/// The result of a page handler.
pub type PageResult = Result<Response<Body>, PageError>;

/// An error in handling a web request.
#[derive(Debug)]
pub enum PageError {
    /// A service call failed or was rejected.
    Rpc(Status),
    /// The user's input is invalid. The message is in the user's language.
    InvalidInput(String),
    /// The form exceeds its size limit; the text states the limit.
    FormTooLarge(String),
    /// The page does not exist.
    NotFound,
    /// The form was submitted from another site.
    CrossSite,
    /// A list RPC returned more than `PAGES_MAX` pages of results.
    TooLong,
    /// A service's response lacks this field, or has an invalid value in it.
    MissingField(&'static str),
}

/// Reads a field that a response must have.
pub trait Required<T> {
    /// Returns the value, or an error that names the field.
    fn required(self, field: &'static str) -> Result<T, PageError>;
}

impl<T> Required<T> for Option<T> {
    fn required(self, field: &'static str) -> Result<T, PageError> {
        self.ok_or_else(|| {
            tracing::error!(field, "response lacks a field that the page needs");
            PageError::MissingField(field)
        })
    }
}

/// Turns "not permitted" into `None`, so that a page leaves out one part and shows the rest.
pub fn none_if_forbidden<T>(part: Result<T, PageError>) -> Result<Option<T>, PageError> {
    match part {
        Err(PageError::Rpc(status)) if status.code() == Code::PermissionDenied => Ok(None),
        part => part.map(Some),
    }
}

/// Like [`none_if_forbidden`], also for a part that the policy or the patient's state rules out.
pub fn none_if_rejected<T>(part: Result<T, PageError>) -> Result<Option<T>, PageError> {
    match part {
        Err(PageError::Rpc(status)) if status.code() == Code::FailedPrecondition => Ok(None),
        part => none_if_forbidden(part),
    }
}

/// Turns every rejection into `None`, and leaves only an outage as an error.
pub fn fail_on_outage<T>(result: Result<T, PageError>) -> Result<Option<T>, PageError> {
    match result {
        Err(error) if error.is_outage() => Err(error),
        result => Ok(result.ok()),
    }
}

impl PageError {
    /// Returns the service's error reason.
    pub fn reason(&self) -> Option<ErrorReason> {
        if let Self::Rpc(status) = self { client::reason_of(status) } else { None }
    }

    /// Returns a value of the service's error metadata.
    pub fn metadata(&self, key: &str) -> Option<String> {
        let Self::Rpc(status) = self else { return None };
        status.get_details_error_info()?.metadata.remove(key)
    }

    /// Returns the permission that the user's account lacks, if that is the error.
    pub fn missing_permission(&self) -> Option<Permission> {
        Permission::from_str_name(&format!("PERMISSION_{}", self.metadata("permission")?))
    }

    /// Returns the request field that the service rejected.
    pub fn rejected_field(&self) -> Option<String> {
        let Self::Rpc(status) = self else { return None };
        Some(status.get_details_bad_request()?.field_violations.into_iter().next()?.field)
    }

    /// Returns whether the error is transient: a retry may work, or the request may already have
    /// succeeded.
    pub fn is_retryable(&self) -> bool {
        self.status() == StatusCode::SERVICE_UNAVAILABLE
    }

    /// Returns whether the service failed to answer, so that nothing is known of what was asked.
    /// Every other error is an answer, such as "not found" or "not permitted".
    pub fn is_outage(&self) -> bool {
        use Code::{
            Aborted, Cancelled, DataLoss, DeadlineExceeded, Internal, ResourceExhausted,
            Unavailable, Unknown,
        };
        match self {
            Self::Rpc(status) => matches!(
                status.code(),
                Aborted
                    | Cancelled
                    | DataLoss
                    | DeadlineExceeded
                    | Internal
                    | ResourceExhausted
                    | Unavailable
                    | Unknown
            ),
            Self::TooLong | Self::MissingField(_) => true,
            Self::InvalidInput(_) | Self::FormTooLarge(_) | Self::NotFound | Self::CrossSite => {
                false
            }
        }
    }

    pub(crate) fn status(&self) -> StatusCode {
        match self {
            Self::InvalidInput(_) | Self::TooLong => StatusCode::BAD_REQUEST,
            Self::FormTooLarge(_) => StatusCode::PAYLOAD_TOO_LARGE,
            Self::NotFound => StatusCode::NOT_FOUND,
            Self::MissingField(_) => StatusCode::BAD_GATEWAY,
            Self::CrossSite => StatusCode::FORBIDDEN,
            Self::Rpc(status) => match status.code() {
                Code::Unavailable | Code::DeadlineExceeded => StatusCode::SERVICE_UNAVAILABLE,
                Code::Unauthenticated | Code::PermissionDenied => StatusCode::FORBIDDEN,
                Code::ResourceExhausted => StatusCode::TOO_MANY_REQUESTS,
                Code::NotFound => StatusCode::NOT_FOUND,
                Code::InvalidArgument => StatusCode::BAD_REQUEST,
                _ => StatusCode::CONFLICT,
            },
        }
    }
}
