//! A citizen's sign-in with their CURP and a code sent to their phone. The CURP travels only in
//! form bodies, never in a URL or a cookie.

use super::{Form, start_session};
use crate::components::page::Page;
use crate::request::calls::person_reference;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Field};
use api::v1::person_reference::Person;
use api::v1::sign_in_request::Proof;
use i18n::t;
use ledger::limits::{CODE_VALID_SECONDS, SIGN_IN_CODES_PER_PERSON_MAX};
use maud::{Html, html};

/// Renders the form that asks for the CURP.
pub(super) fn curp_form(
    context: &RequestContext<'_>,
    form: &Form,
    error: Option<String>,
    is_main: bool,
) -> Html {
    let field = Field::text("curp", t!(context, "web-login-curp"))
        .hint(t!(context, "web-login-curp-hint"))
        .button(Button::submit(t!(context, "web-citizen-send-code")).main_if(is_main))
        .value(&form.curp)
        .error(error)
        .required()
        .autofocus(is_main);
    ui::panel(ui::form("sign-in", context.fields.only(&["next"]), field))
}

/// Signs in if the form has a code, and otherwise requests one.
pub(super) async fn submit(context: &RequestContext<'_>, form: &Form) -> PageResult {
    let person = person_reference(Person::Curp(form.curp.split_whitespace().collect()));
    let page = |title| Page::new(title).back(context.fields.only(&["next"]).to_url("sign-in"));
    let code_page = page(t!(context, "web-login-code-title"));
    if form.code.is_empty() {
        let sent = rpc!(context, Access.send_sign_in_code(SendSignInCodeRequest { person }));
        let Err(failure) = sent else { return code_page.render(context, code_form(context, None)) };
        let error = failure.message_with_label(context, t!(context, "web-login-curp"));
        let body = curp_form(context, form, Some(error), true);
        return page(t!(context, "web-login-sign")).render(context, body);
    }

    let proof = Some(Proof::OneTimeCode(api::v1::EnteredCode { person, code: form.code.clone() }));
    // With the form's own request ID, the browser's next user could resubmit it and sign in.
    let request_id = uuid::Uuid::now_v7().to_string();
    match rpc!(context, Access.sign_in(SignInRequest { proof, request_id })) {
        Ok(session) => start_session(context, Portal::Citizen, &session.token, &form.next).await,
        Err(failure) => {
            let error = failure.message_with_label(context, t!(context, "web-login-code"));
            code_page.render(context, code_form(context, Some(error)))
        }
    }
}

fn code_form(context: &RequestContext<'_>, error: Option<String>) -> Html {
    let fields = context.fields.only(&["next", "curp"]);
    let code = Field::text("code", t!(context, "web-login-code"))
        .hint(t!(context, "web-login-code-hint", minutes = CODE_VALID_SECONDS / 60))
        .button(Button::submit(t!(context, "web-login-sign")).main())
        .input_mode("numeric")
        .autocomplete("one-time-code")
        .error(error);

    html! {
        (ui::panel(ui::form("sign-in", fields.clone(), code.required().autofocus(true))))
        (Card::new(t!(context, "web-login-code-missing")).body(html! {
            p { (t!(context, "web-login-code-wait", max = SIGN_IN_CODES_PER_PERSON_MAX)) }
            (Button::submit(t!(context, "web-citizen-send-another-code")).post("sign-in", fields))
            p.soft { (t!(context, "web-login-code-verify-phone")) }
        }))
    }
}
