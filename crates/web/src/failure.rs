//! What went wrong, as a page that says what to do.

use crate::forms;
use crate::visit::{Visit, capital};
use http::{Response, StatusCode};
use i18n::t;
use maud::html;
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

impl Visit<'_> {
    /// That something they wrote cannot be read.
    pub fn unread(&self, error: &input::values::ValueError) -> Failure {
        Failure::Wrong(error.texts().into_language(self.language))
    }

    /// The same of the field with this label, where a form has several.
    pub fn unread_in(&self, label: &str, error: &input::values::ValueError) -> Failure {
        Failure::Wrong(format!("{label}: {}", error.texts().into_language(self.language)))
    }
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

    fn status(&self) -> StatusCode {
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

    /// What happened and what to do. Where a service's remedy is for programs, this has its own.
    pub fn told(&self, visit: &Visit<'_>) -> String {
        let text = match (self, self.reason()) {
            (Self::Wrong(text) | Self::FormTooLarge(text), _) => return capital(text),
            (Self::NoPage, _) => t!("web-address-leads-no-page"),
            (Self::Foreign, _) => t!("web-form-comes-another-site"),
            (Self::TooLong, _) => t!("web-list-too-long-page"),
            _ if self.passes() => t!("web-try-again-few-seconds"),
            (_, Some(ErrorReason::Taken)) => t!("web-somebody-took-place-moment"),
            (_, Some(ErrorReason::HasAnother | ErrorReason::SlotTwice)) => {
                t!("web-another-booking-way")
            }
            (_, Some(ErrorReason::HoldsAnother)) => t!("web-place-kept-person-already"),
            (_, Some(ErrorReason::Forgotten)) => t!("web-ended-time-ago-no"),
            (Self::Refused(status), _) => {
                let said = status.get_details_localized_message().map(|said| said.message);
                return capital(said.as_deref().unwrap_or(status.message()));
            }
        };
        visit.say(text).to_owned()
    }
}

/// The page of a failure. A form without an answer can be sent again under the same identity.
pub fn page(visit: &Visit<'_>, failure: &Failure) -> Response<Body> {
    let body = html! {
        (forms::alarm(&failure.told(visit)))
        @if failure.passes() && visit.posts() {
            p { (t!(visit, "web-done-already")) }
            form method="post" {
                (forms::hidden(&visit.fields))
                button.main autofocus { (t!(visit, "web-try-again")) }
            }
        } @else if failure.passes() {
            p { a.button.main href="" { (t!(visit, "web-try-again")) } }
        } @else if visit.posts() {
            @let back = visit.home() + &visit.back();
            p { a.button.main href=(back) autofocus { (t!(visit, "web-go-back")) } }
        }
        p { a href=(visit.home()) { (t!(visit, "web-go-start")) } }
    };
    let title = if failure.passes() { t!("web-service-not-answer") } else { t!("web-not-work") };
    let mut answer = visit.framed(visit.say(title), None, &body);
    *answer.status_mut() = failure.status();
    answer
}
