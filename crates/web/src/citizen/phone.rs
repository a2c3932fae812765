//! Verifies the patient's phone with a one-time code.

use super::details;
use crate::components::forms::{self, TextInput};
use crate::components::{datetime, layout};
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, with};
use i18n::t;
use ledger::model::Moment;
use maud::{Markup, html};
use wire::v1::{self, send_code_request::Use};

/// Renders whether the phone is verified and, if it is not, the button that sends a code.
pub fn status(context: &RequestContext<'_>, details: &v1::PersonDetails) -> Markup {
    let digits = details::last_phone_digits(details);
    html! {
        @if details.phone_verified {
            p { span.tag { (t!(context, "web-citizen-phone-verified", digits)) } }
            @if details.sign_in_limited && context.caller.code_sign_in_enabled {
                p.hint { (t!(context, "web-citizen-phone-limited")) }
            } @else if context.caller.code_sign_in_enabled {
                p.hint { (t!(context, "web-citizen-phone-change-warning")) }
            }
        } @else if !details.phone.is_empty() && context.caller.codes_enabled { div.card {
            h2 { (t!(context, "web-citizen-verify-phone")) }
            p { (t!(context, "web-citizen-verify-phone-why", digits)) }
            (forms::button("code", Fields::default(), t!(context, "web-citizen-send-code")))
        } }
    }
}

/// Sends a code to the phone.
pub async fn send_code(context: &RequestContext<'_>) -> PageResult {
    let person = reference_by_id(&context.caller.person);
    let code_use = Use::ConfirmPhone.into();
    let sent = rpc_write!(context, Messages.send_code(SendCodeRequest { person, code_use }))?;
    layout::redirect(&with("until", datetime::moment(sent.expire_time).seconds()).to_url("phone"))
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
    let details = details::fetch_own(context).await;
    if details.phone.is_empty() || details.phone_verified {
        return layout::redirect("details");
    }
    let until = context.fields.parsed("until").map(Moment::from_seconds);
    let input = TextInput {
        name: "code",
        label: t!(context, "web-citizen-code"),
        hint: &t!(context, "web-citizen-code-sent", digits = details::last_phone_digits(&details)),
        value: "",
        error,
        button: t!(context, "web-verify"),
    };
    let body = html! {
        (forms::form("phone", context.fields.only(&["until"]), html! { (input) }))
        @if let Some(until) = until { p.hint {
            (t!(context, "web-citizen-code-expires")) " "
            (context.render_countdown(wire::time::timestamp(until)))
        } }
        div.actions {
            (forms::button("code", Fields::default(), t!(context, "web-citizen-send-another-code")))
            a.button href="details" { (t!(context, "web-citizen-correct-number")) }
        }
    };
    context.page(t!(context, "web-citizen-verify-phone"), body)
}
