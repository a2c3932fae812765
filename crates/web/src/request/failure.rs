//! Request errors, rendered as pages with a remedy.

use http::{Response, StatusCode};
use tonic::body::Body;
use tonic::{Code, Status};
use tonic_types::StatusExt;
use wire::v1::ErrorReason;

/// The result of a page handler.
pub type Answer = Result<Response<Body>, Failure>;

/// An error in handling a web request.
#[derive(Debug)]
pub enum Failure {
    /// A service call failed or was rejected.
    Refused(Status),
    /// The user's input is invalid. The message is in the user's language.
    Wrong(String),
    /// The form exceeds its size limit; the text states the limit.
    FormTooLarge(String),
    /// The page does not exist.
    NoPage,
    /// The form was submitted from another site.
    Foreign,
    /// A list exceeds the page limit.
    TooLong,
}

/// Turns "not permitted" into `None`, so that a page leaves out one part and shows the rest.
pub fn if_permitted<T>(part: Result<T, Failure>) -> Result<Option<T>, Failure> {
    match part {
        Err(Failure::Refused(status)) if status.code() == Code::PermissionDenied => Ok(None),
        part => part.map(Some),
    }
}

impl Failure {
    /// Returns the service's error reason.
    pub fn reason(&self) -> Option<ErrorReason> {
        if let Self::Refused(status) = self { client::reason_of(status) } else { None }
    }

    /// Returns the request field that the service rejected.
    pub fn field(&self) -> Option<String> {
        let Self::Refused(status) = self else { return None };
        Some(status.get_details_bad_request()?.field_violations.into_iter().next()?.field)
    }

    /// Returns whether the error is transient: a retry may work, or the request may already have
    /// succeeded.
    pub fn passes(&self) -> bool {
        self.status() == StatusCode::SERVICE_UNAVAILABLE
    }

    pub(crate) fn status(&self) -> StatusCode {
        match self {
            Self::Wrong(_) | Self::TooLong => StatusCode::BAD_REQUEST,
            Self::FormTooLarge(_) => StatusCode::PAYLOAD_TOO_LARGE,
            Self::NoPage => StatusCode::NOT_FOUND,
            Self::Foreign => StatusCode::FORBIDDEN,
            Self::Refused(status) => match status.code() {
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
