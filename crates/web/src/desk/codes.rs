//! One-time codes: sent to the patient's phone, and read out to the clerk.

use super::{case, series_consent};
use crate::components::booking::BookingView;
use crate::components::{consent, layout};
use crate::request::calls::reference_by_id;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, Flag, with};
use crate::ui::{self, Button, Card, Field, Notice};
use api::v1::send_code_request::Use;
use i18n::t;
use maud::{Html, html};
use serde::Deserialize;

/// Renders a button that sends a code with the fields `send`, and a form that submits the code to
/// `action` with `fields`.
pub fn code_forms(
    context: &RequestContext<'_>,
    send: Fields,
    (action, fields): (&str, Fields),
    label: &str,
) -> Html {
    let is_sent = context.fields.has("sent");
    let request = if is_sent { t!("web-desk-send-another-code") } else { t!("web-desk-send-code") };
    let entry = Field::text("otp", t!(context, "web-desk-code-received")).input_mode("numeric");

    html! {
        @if is_sent { (Notice::success(t!(context, "web-desk-code-sent"))) }
        div { (Button::submit(context.translate(request)).post("code", send)) }
        (ui::form(action, fields, entry.required().button(Button::submit(label))))
    }
}

/// Renders the card for recording a patient's consent with a one-time code.
pub fn consent_card(
    context: &RequestContext<'_>,
    send: Fields,
    action: &str,
    fields: Fields,
) -> Html {
    let card = Card::new(t!(context, "web-desk-consent-by-code")).body(html! {
        p.soft { (t!(context, "web-desk-consent-by-code-hint")) }
        (code_forms(context, send, (action, fields), t!(context, "web-desk-consent-with-code")))
    });
    ui::optional(context.caller.codes_enabled.then_some(card))
}

/// Renders the forms for answering a hold's pending consent request with a one-time code.
pub fn request_form(context: &RequestContext<'_>, hold: &BookingView) -> Html {
    let id = with("id", hold.commitment.id);
    let until = consent::requested_expiry(context, hold).seconds();
    html! { div.screen id="request-code" data-live {
        @if let Some(number) = hold.pending_consent_request() {
            @let fields = id.clone().with("question", number).with("until", until);
            (consent_card(context, id, "answer", fields))
        }
    } }
}

#[derive(Deserialize)]
struct CodeRequest {
    id: Flag,
    count: Flag,
    verify: Flag,
}

/// Sends a one-time code to the patient of the hold in the `id` field, or else of the current case.
/// The code confirms a consent or, if the `verify` field is set, verifies the phone number.
pub async fn send(context: &RequestContext<'_>) -> PageResult {
    let form: CodeRequest = context.form()?;
    let (person, query, page) = if form.id.is_set() {
        let hold = BookingView::from_id_field(context).await?.commitment;
        (hold.person, with("id", hold.id), "booking")
    } else if form.count.is_set() {
        (case::require_case(context)?.person(), series_consent::query(context), "several")
    } else {
        let case = case::require_case(context)?;
        let page = if form.verify.is_set() { "details" } else { "consent" };
        (case.person(), case.query(), page)
    };
    context.mark_present(&person);
    let code_use = if page == "details" { Use::ConfirmPhone } else { Use::Consent }.into();
    let person = reference_by_id(&person);
    rpc_write!(context, Messages.send_code(SendCodeRequest { person, code_use }))?;
    layout::redirect(&(query.with("sent", 1).to_url(page) + "#otp"))
}
