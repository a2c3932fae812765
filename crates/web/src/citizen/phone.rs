//! Verifies the patient's phone with a one-time code.

use super::details;
use crate::components::layout;
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Card, Field, Icon, Tag};
use api::v1::{self, send_code_request::Use};
use i18n::t;
use ledger::model::Moment;
use maud::{Html, html};

/// Renders whether the phone is verified and, if it is not, the button that sends a code.
pub fn status(context: &RequestContext<'_>, details: &v1::PersonDetails) -> Html {
    let Some(digits) = details::last_phone_digits(details) else { return html! {} };
    html! {
        @if details.phone_verified {
            p { (Tag::good(t!(context, "web-citizen-phone-verified", digits)).icon(Icon::Ok)) }
            @if details.sign_in_limited && context.caller.code_sign_in_enabled {
                small { (t!(context, "web-citizen-phone-limited")) }
            } @else if context.caller.code_sign_in_enabled {
                small { (t!(context, "web-citizen-phone-change-warning")) }
            }
        } @else if context.caller.codes_enabled {
            (Card::new(t!(context, "web-citizen-verify-phone")).body(html! {
                small { (t!(context, "web-citizen-verify-phone-why", digits)) }
                (Button::submit(t!(context, "web-citizen-send-code"))
                    .post("code", Fields::default()))
            }))
        }
    }
}

/// Sends a code to the phone.
pub async fn send_code(context: &RequestContext<'_>) -> PageResult {
    let person = reference_by_id(&context.caller.person);
    let code_use = Use::ConfirmPhone.into();
    let sent = rpc_write!(context, Messages.send_code(SendCodeRequest { person, code_use }))?;

    // A resubmitted form gets no expiry if its code has been used.
    let until = sent.expire_time.map(|time| time.seconds);
    layout::redirect(&Fields::default().with_some("until", until).to_url("phone"))
}

/// Renders the form for entering the one-time code. The `until` field holds the code's expiry time.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    render(context, None).await
}

/// Verifies the phone with the submitted code, or asks for it again.
pub async fn confirm(context: &RequestContext<'_>) -> PageResult {
    let person = reference_by_id(&context.caller.person);
    let one_time_code = context.fields.text("code").split_whitespace().collect();
    match rpc_write!(context, Messages.confirm_phone(ConfirmPhoneRequest { person, one_time_code }))
    {
        Ok(_) => layout::redirect("details?verified=1"),
        Err(failure) if failure.is_retryable() => Err(failure),
        Err(failure) => render(context, Some(&failure.message(context))).await,
    }
}

async fn render(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let details = details::fetch_own(context).await.filter(|details| !details.phone_verified);
    let Some(digits) = details.as_ref().and_then(details::last_phone_digits) else {
        return layout::redirect("details");
    };

    let until = context.fields.parsed("until").map(Moment::from_seconds);
    let code = Field::text("code", t!(context, "web-citizen-code"))
        .hint(t!(context, "web-citizen-code-sent", digits))
        .input_mode("numeric")
        .autocomplete("one-time-code")
        .button(Button::submit(t!(context, "web-verify")).main());
    let again = Button::submit(t!(context, "web-citizen-send-another-code"));

    let body = ui::panel(html! {
        (ui::form("phone", context.fields.only(&["until"]),
            code.required().autofocus(true).error(error)))
        @if let Some(until) = until.and_then(api::time::timestamp) {
            p { (t!(context, "web-citizen-code-expires")) " " (context.render_countdown(until)) }
        }
        (again.post("code", Fields::default()))
        (Button::link(t!(context, "web-citizen-correct-number"), "details"))
    });
    context.page(t!(context, "web-citizen-verify-phone"), body)
}
