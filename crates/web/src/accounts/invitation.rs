//! The page on which an invited person registers a password and an authenticator app.

use crate::components::{account_fields, layout, page::Page};
use crate::login::account::{account_portal, enter_portal};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Field, Notice};
use api::v1;
use auth::accounts::{INVITATION_PATH, InvitationSecret};
use auth::limits::PASSWORD_CHARS_MIN;
use http::{HeaderValue, header};
use i18n::t;
use maud::{Html, html};
use output::drawing::QrImage;

/// The size of one dot of the QR code, in micrometres. The code then fits a phone's screen.
const QR_MODULE_UM: u32 = 1_100;

/// Serves the invitation's link, its page and its form.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    if !context.is_post() {
        return match context.fields.text("secret") {
            "" => render(context, None).await,
            secret => open_link(context, secret),
        };
    }
    let failure = match accept(context).await {
        Ok(session) => {
            for name in ["invitation", "authenticator"] {
                context.set_cookie(INVITATION_PATH, name, "");
            }
            // The invitation cannot be used again, so if starting the session fails, redirect to
            // the sign-in page. An error page would contain the password in its form for retrying.
            let sign_in = account_portal(&session).path() + "sign-in";
            return enter_portal(context, &session).await.or_else(|_| layout::redirect(&sign_in));
        }
        Err(failure) => failure,
    };
    let label = match failure.rejected_field().as_deref() {
        Some("code") => t!(context, "web-account-code"),
        _ => t!(context, "web-account-password"),
    };
    render(context, Some(&failure.message_with_label(context, label))).await.map_err(|error| {
        // Do not show the retry page, because its form would contain the submitted password.
        PageError::InvalidInput(error.message(context))
    })
}

/// Moves the link's secret into a cookie, so that it is in no later URL or referrer. Opening the
/// link changes nothing, so a mail scanner cannot use it up.
fn open_link(context: &RequestContext<'_>, secret: &str) -> PageResult {
    if secret != context.cookie("invitation") {
        // Only a well-formed secret is safe to put into a cookie.
        let secret = InvitationSecret::parse(secret).map_or("", |_| secret);
        context.set_cookie(INVITATION_PATH, "invitation", secret);
        context.set_cookie(INVITATION_PATH, "authenticator", "");
    }
    let mut response = layout::redirect(INVITATION_PATH)?;
    response.headers_mut().insert(header::REFERRER_POLICY, HeaderValue::from_static("no-referrer"));
    Ok(response)
}

/// Returns the invitation's secret and the authenticator app's key. A submitted form includes both,
/// because opening another invitation may have replaced the cookies.
fn secret_and_key(context: &RequestContext<'_>) -> [String; 2] {
    ["invitation", "authenticator"].map(|name| {
        if context.is_post() {
            context.fields.text(name).to_owned()
        } else {
            context.cookie(name).to_owned()
        }
    })
}

async fn accept(context: &RequestContext<'_>) -> Result<v1::AccountSession, PageError> {
    let password = context.fields.text("password").to_owned();
    let code = context.fields.text("code").to_owned();
    if password != context.fields.text("again") {
        return Err(context.input_error(t!("web-account-passwords-differ")));
    }
    let [secret, authenticator_key] = secret_and_key(context);
    rpc!(
        context,
        Accounts.accept_invitation(AcceptInvitationRequest {
            secret,
            authenticator_key,
            code,
            password
        })
    )
}

async fn render(context: &RequestContext<'_>, error: Option<&str>) -> PageResult {
    let [secret, authenticator_key] = secret_and_key(context);
    let hidden = with("invitation", &secret);
    let invitation =
        rpc!(context, Accounts.get_invitation(GetInvitationRequest { secret, authenticator_key }))?;
    if !context.is_post() {
        // Keep the key in a cookie, because a phone may reload this page when the user switches
        // back from the authenticator app.
        context.set_cookie(INVITATION_PATH, "authenticator", &invitation.authenticator_key);
    }
    let account = invitation.account.as_ref().required("account")?;
    let facility = context.facility(&account.facility).await?.display_name;

    let hint = t!(context, "web-account-password-hint", min = PASSWORD_CHARS_MIN);
    let password = |name, label| account_fields::password(name, label, "new-password", None);
    let steps = html! {
        (ui::optional(error.map(Notice::error)))
        (key_card(context, &invitation))
        (Card::new(t!(context, "web-account-step-password")).body(html! {
            (Field::text("username", t!(context, "web-account-username")).value(&account.username)
                .hint(t!(context, "web-account-username-hint")).autocomplete("username")
                .read_only())
            (password("password", t!(context, "web-account-password")).hint(hint))
            (password("again", t!(context, "web-account-password-again")))
        }))
        (Card::new(t!(context, "web-account-step-code")).body(account_fields::code(context)))
        (ui::action_bar(Button::submit(t!(context, "web-account-register")).main()))
    };
    let hidden = hidden.with("authenticator", &invitation.authenticator_key);
    Page::new(t!(context, "web-account-register-title"))
        .subtitle(t!(context, "web-account-register-for", name = account.display_name, facility))
        .render(context, ui::form(INVITATION_PATH, hidden, steps))
}

fn key_card(context: &RequestContext<'_>, invitation: &v1::GetInvitationResponse) -> Card {
    let groups = invitation.authenticator_key.as_bytes().chunks(4).map(String::from_utf8_lossy);
    Card::new(t!(context, "web-account-step-app")).body(html! {
        p { (t!(context, "web-account-scan")) }
        @if let Some(qr) = QrImage::encode_uri(&invitation.authenticator_uri) {
            div.row.center role="img" aria-label=(t!(context, "web-account-qr")) {
                (Html::from_already_escaped(qr.drawing(QR_MODULE_UM).svg()))
            }
        }
        p { (t!(context, "web-account-type-key")) }
        code.effect.b id="key" translate="no" { (Vec::from_iter(groups).join(" ")) }
        (Button::link(t!(context, "web-account-open-app"), &invitation.authenticator_uri))
    })
}
