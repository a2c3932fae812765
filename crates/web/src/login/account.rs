//! Sign-in to a staff account, with a password and an authenticator code.

use super::{Form, start_session};
use crate::components::account_fields;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Field};
use api::v1;
use i18n::t;
use maud::{Html, html};

/// Renders the sign-in form.
pub(super) fn form(context: &RequestContext<'_>, form: &Form, is_main: bool) -> Html {
    let username = Field::text("username", t!(context, "web-account-username"));
    let label = t!(context, "web-account-password");
    let inputs = html! {
        (username.value(&form.username).autocomplete("username").required())
        (account_fields::password("password", label, "current-password", None))
        (account_fields::code(context))
        (ui::action_bar(Button::submit(t!(context, "web-account-sign-in")).main_if(is_main)))
        small { (t!(context, "web-account-lost")) }
    };
    ui::panel(ui::form("sign-in", context.fields.only(&["next"]), inputs))
}

/// Signs in with the submitted form.
pub(super) async fn submit(context: &RequestContext<'_>, form: Form) -> PageResult {
    let Form { username, password, code, .. } = form;
    let session = rpc!(
        context,
        Accounts.sign_in_to_account(SignInToAccountRequest { username, password, code })
    )?;
    enter_portal(context, &session).await
}

/// Starts a session in the portal of the account's role, whichever portal the form came from.
pub(crate) async fn enter_portal(
    context: &RequestContext<'_>,
    session: &v1::AccountSession,
) -> PageResult {
    let portal = account_portal(session);
    let next = if context.portal == Some(portal) { context.fields.text("next") } else { "" };
    start_session(context, portal, &session.token, next).await
}

/// Returns the portal of the account's role.
pub(crate) fn account_portal(session: &v1::AccountSession) -> Portal {
    let is_desk = session.login.is_some_and(|login| login.role() == v1::Role::Desk);
    if is_desk { Portal::Desk } else { Portal::Ward }
}
