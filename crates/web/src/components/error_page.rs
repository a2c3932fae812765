//! Describes an error to the user and offers the next step.

use crate::components::help_link;
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::translation::capitalize;
use crate::ui::{self, Button, Notice};
use api::names::last_segment;
use api::v1::ErrorReason;
use http::Response;
use i18n::t;
use maud::{Html, html};
use tonic::body::Body;
use tonic_types::StatusExt;

impl RequestContext<'_> {
    /// Converts a parse error to an invalid-input error.
    pub fn invalid_input(&self, error: &input::values::ValueError) -> PageError {
        PageError::InvalidInput(error.texts().into_language(self.language))
    }

    /// Converts a parse error to an invalid-input error that names the field, for forms with
    /// several fields.
    pub fn invalid_field(&self, label: &str, error: &input::values::ValueError) -> PageError {
        PageError::InvalidInput(format!("{label}: {}", error.texts().into_language(self.language)))
    }
}

impl PageError {
    /// Returns the user-facing message and remedy. Where a service's own remedy is meant for API
    /// clients, a text for web users replaces it. If the account lacks a permission, the page
    /// that shows this message also offers to take it.
    pub fn message(&self, context: &RequestContext<'_>) -> String {
        if let Some(permission) = self.missing_permission() {
            context.missing_permission.get_or_init(|| permission);
        }

        let text = match (self, self.reason()) {
            (Self::InvalidInput(text) | Self::FormTooLarge(text), _) => return capitalize(text),
            (Self::MissingField(field), _) => return t!(context, "web-response-incomplete", field),
            (Self::NotFound, _) => t!("web-page-not-exist"),
            (Self::CrossSite, _) => t!("web-form-came-another-site"),
            (Self::TooLong, _) => t!("web-list-too-long-page"),
            (_, Some(ErrorReason::DocumentStoreUnavailable)) => t!("web-care-store-down"),
            _ if self.is_retryable() => t!("web-try-again-few-seconds"),
            (_, Some(ErrorReason::NeedsPermission)) => t!("web-consent-missing"),
            (_, Some(ErrorReason::Taken)) => t!("web-place-taken-moment-ago"),
            (_, Some(ErrorReason::HasAnother | ErrorReason::SlotTwice)) => {
                t!("web-another-booking-conflicts")
            }
            (_, Some(ErrorReason::AlreadyReferred)) => t!("web-consulting-referred-before"),
            (_, Some(ErrorReason::ReferralPending))
                if let Some(name) = self.metadata("referral") =>
            {
                return t!(context, "web-referral-another-is-open", id = last_segment(&name));
            }
            (_, Some(ErrorReason::HoldsAnother)) => t!("web-place-type-already-held"),
            (_, Some(ErrorReason::Forgotten)) => t!("web-ended-time-ago-no"),
            (Self::Rpc(status), _) => {
                let localized =
                    status.get_details_localized_message().map(|localized| localized.message);
                return capitalize(localized.as_deref().unwrap_or(status.message()));
            }
        };
        context.translate(text).to_owned()
    }

    /// Returns the message with the name of the rejected API field replaced by a form's label.
    pub fn message_with_label(&self, context: &RequestContext<'_>, label: &str) -> String {
        let message = self.message(context);
        match self.rejected_field() {
            Some(field) => message.replacen(&field, &format!("«{label}»"), 1),
            None => message,
        }
    }
}

/// Renders an error page. After a transient error, a form can be resubmitted with the same request
/// ID.
pub fn page(context: &RequestContext<'_>, failure: &PageError) -> Response<Body> {
    page_with_action(context, failure, &html! {})
}

/// Renders an error page that also offers `action`.
pub fn page_with_action(
    context: &RequestContext<'_>,
    failure: &PageError,
    action: &Html,
) -> Response<Body> {
    // The whole page failed, so naming some of its parts would mislead.
    context.clear_unavailable();

    // A hidden form cannot send a file again. An import's confirmation has none.
    let has_file = context.is_upload() && !context.fields.has("confirm");
    let can_repeat = failure.is_retryable() && !has_file;
    // A multipart form may exceed the size limit of an ordinary one.
    let multipart = "multipart/form-data";
    let encoding = context.header("content-type").starts_with(multipart).then_some(multipart);

    let retry = t!(context, "web-try-again");
    let body = html! {
        (Notice::error(failure.message(context)))
        @if can_repeat && context.is_post() { p { (t!(context, "web-succeeded-already")) } }
        div.chips {
            @if can_repeat && context.is_post() {
                form method="post" enctype=[encoding] {
                    (ui::hidden_inputs(&context.fields))
                    (Button::submit(retry).main().autofocus(true))
                }
            } @else if can_repeat {
                (Button::link(retry, "").main())
            } @else if context.is_post() {
                @let back = context.home_path() + &context.back_url();
                (Button::link(t!(context, "web-go-back"), back).main().autofocus(true))
            }
            (Button::link(t!(context, "web-go-home-page"), context.home_path()))
        }
        (action)
        @if failure.is_retryable() { p { (help_link::render_downtime(context)) } }
    };

    let title = if failure.is_retryable() {
        t!("web-service-not-respond")
    } else {
        t!("web-request-could-not")
    };
    let mut response = Page::new(context.translate(title)).response(context, &body);
    *response.status_mut() = failure.status();
    response
}
