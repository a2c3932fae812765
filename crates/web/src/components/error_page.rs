//! Describes an error to the user and offers the next step.

use crate::components::forms;
use crate::request::failure::Failure;
use crate::request::visit::Visit;
use crate::translation::capital;
use http::Response;
use i18n::t;
use maud::html;
use tonic::body::Body;
use tonic_types::StatusExt;
use wire::v1::ErrorReason;

impl Visit<'_> {
    /// Converts a parse error to an invalid-input error.
    pub fn unread(&self, error: &input::values::ValueError) -> Failure {
        Failure::Wrong(error.texts().into_language(self.language))
    }

    /// Converts a parse error to an invalid-input error that names the field, for forms with
    /// several.
    pub fn unread_in(&self, label: &str, error: &input::values::ValueError) -> Failure {
        Failure::Wrong(format!("{label}: {}", error.texts().into_language(self.language)))
    }
}

impl Failure {
    /// Returns the user-facing message and remedy. Service remedies meant for API clients are
    /// replaced.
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

/// Renders an error page. After a transient error, a form can be resubmitted with the same request
/// ID.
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
