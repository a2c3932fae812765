//! What went wrong, as a page that says what to do.

use http::{Response, StatusCode};
use tonic::body::Body;
use tonic::{Code, Status};
use tonic_types::StatusExt;
use wire::v1::ErrorReason;

/// A page, or why there is none.
pub type Answer = Result<Response<Body>, Failure>;

/// Why a visitor does not get what they asked for.
#[derive(Debug)]
pub enum Failure {
    /// A service refused.
    Refused(Status),
    /// What they wrote cannot be used, and why, in their language.
    Wrong(String),
    /// The form exceeds its size limit; the text states the limit.
    FormTooLarge(String),
    /// The address leads nowhere.
    NoPage,
    /// Another site sent the form.
    Foreign,
    /// A list has more pages than are read.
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
    /// The reason that a service gave.
    pub fn reason(&self) -> Option<ErrorReason> {
        if let Self::Refused(status) = self { client::reason_of(status) } else { None }
    }

    /// The field of its message that a service refused.
    pub fn field(&self) -> Option<String> {
        let Self::Refused(status) = self else { return None };
        Some(status.get_details_bad_request()?.field_violations.into_iter().next()?.field)
    }

    /// Whether the same may work in a moment, or has worked.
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
