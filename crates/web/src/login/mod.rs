//! Authentication. A session is a token in a cookie, which every server validates like any other
//! token.

pub(crate) mod account;
mod code;
pub(crate) mod providers;

use crate::components::layout;
use crate::components::page::Page;
use crate::limits::COOKIE_BYTES_MAX;
use crate::request::caller::{demo_token, fetch_caller, named_demo_token};
use crate::request::cases;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, fail_on_outage};
use crate::request::fields::{Fields, Flag, with};
use crate::request::portal::{HOME, Portal, ROOT};
use crate::ui::{self, Button, Field, Notice};
use api::names::Name;
use api::v1::{self, CallerProof};
use http::{HeaderValue, Response};
use i18n::t;
use maud::html;
use tonic::Code;
use tonic::body::Body;

/// The fields of all the sign-in forms. Those of the other forms are empty.
#[derive(Default, serde::Deserialize)]
#[serde(default)]
struct Form {
    next: String,
    ended: Flag,
    /// Whether the citizen has just signed out of all their devices.
    everywhere: Flag,
    trial: Flag,
    /// The job that a demo's visitor chose.
    job: u8,
    token: String,
    username: String,
    password: String,
    curp: String,
    code: String,
}

/// Authenticates the user. Returns `None` if the requested page may be served, or else the response
/// to send instead, such as a redirect to the sign-in page.
pub async fn authenticate(
    context: &mut RequestContext<'_>,
    portal: Portal,
) -> Result<Option<Response<Body>>, PageError> {
    match (context.is_post(), context.page.as_str()) {
        (false, "sign-in") => return page(context, portal, None).await.map(Some),
        (true, "sign-in") => return submit(context, portal).await.map(Some),
        (false, "provider") => return providers::start_sign_in(context, portal).await.map(Some),
        (true, "sign-out") => return sign_out(context, portal).await.map(Some),
        _ => {}
    }
    let mut token = context.cookie("login").to_owned();
    let mut identity = fetch_caller(context, &token).await;
    if let Err(failure) = &identity
        && let Some(renewed) = providers::renew(context, failure).await
    {
        identity = fetch_caller(context, &renewed).await;
        token = renewed;
    }
    let identity = match identity {
        Err(PageError::Rpc(status)) if status.code() == Code::Unauthenticated => None,
        identity => Some(identity?).filter(|identity| has_portal_role(identity, portal)),
    };
    let Some(identity) = identity else {
        let query =
            with("next", context.back_url()).with("ended", if token.is_empty() { "" } else { "1" });
        return layout::redirect(&query.to_url(&(context.home_path() + "sign-in"))).map(Some);
    };
    context.token = token;
    context.caller = identity;
    if matches!(portal, Portal::Desk | Portal::Ward) && context.caller.facility.is_empty() {
        context.caller.facility = context.cookie("facility").to_owned();
        if context.caller.facility.is_empty() {
            return choose_facility(context).await.map(Some);
        }
    }
    Ok(None)
}

async fn page(context: &RequestContext<'_>, portal: Portal, error: Option<&str>) -> PageResult {
    let form: Form = context.form()?;
    let is_demo = demo_token(context, portal).await.is_some();
    let available = providers::available(context, portal).await?;
    let offered = fail_on_outage(fetch_caller(context, "").await)?;
    let has_accounts = matches!(portal, Portal::Desk | Portal::Ward)
        && offered.as_ref().is_some_and(|it| it.accounts_enabled);
    let has_codes = portal == Portal::Citizen && offered.is_some_and(|it| it.code_sign_in_enabled);
    let has_buttons = is_demo || !available.is_empty();

    let next = with("next", &form.next);
    let title = t!(context, "web-login-sign");
    let label = t!(context, "web-login-access-token");
    let needs_token = !form.token.is_empty() || !has_buttons && !has_accounts && !has_codes;
    let token = Field::text("token", label)
        .hint(t!(context, "web-login-paste-token-service"))
        .required()
        .autofocus(needs_token)
        .button(Button::submit(title).main_if(needs_token));
    let body = html! {
        @if form.ended.is_set() { (Notice::warning(t!(context, "web-login-session-expired"))) }
        @if form.everywhere.is_set() {
            (Notice::success(t!(context, "web-citizen-devices-all-done")))
        }
        (ui::optional(error.map(Notice::error)))
        @if is_demo {
            (Button::submit(t!(context, "web-login-enter-demo")).main().large()
                .post("sign-in", next.clone().with("trial", 1)))
        }
        // These are links, because the content security policy forbids forms that leave the site.
        @for (number, name) in &available {
            @let url = next.clone().with("number", number).to_url("provider");
            (Button::link(t!(context, "web-login-sign-name", name), url).main_if(!is_demo).large())
        }
        @if has_accounts { (account::form(context, &form, !has_buttons)) }
        @if has_codes { (code::curp_form(context, &form, None, !has_buttons && !needs_token)) }
        @let summary = t!(context, "web-login-sign-name", name = label.to_lowercase());
        (ui::disclosure("with-token", summary, needs_token, ui::form("sign-in", next, token)))
        @if portal == Portal::Citizen { p.soft { (t!(context, "web-login-no-account")) } }
    };
    Page::new(title).subtitle(context.translate(portal)).render(context, body)
}

async fn submit(context: &RequestContext<'_>, portal: Portal) -> PageResult {
    let form: Form = context.form()?;
    let result = if portal == Portal::Citizen && !form.curp.is_empty() {
        return code::submit(context, &form).await;
    } else if form.trial.is_set() {
        let shared = demo_token(context, portal).await.ok_or(PageError::NotFound)?;
        let own = named_demo_token(context, &format!("{}-job-{}", portal.code(), form.job)).await;
        let started =
            start_session(context, portal, own.unwrap_or(shared).trim(), &form.next).await;
        started.inspect(|_| context.set_cookie(&portal.path(), "job", form.job))
    } else if form.username.is_empty() {
        start_session(context, portal, form.token.trim(), &form.next).await
    } else {
        account::submit(context, form).await
    };

    match result {
        Err(failure) => page(context, portal, Some(&failure.message(context))).await,
        result => result,
    }
}

fn has_portal_role(caller: &v1::GetCallerResponse, portal: Portal) -> bool {
    matches!(caller.proof(), CallerProof::Token | CallerProof::Certificate)
        && caller.author.is_some_and(|author| author.role() == portal.role())
}

/// Starts a session in a portal with this token, and redirects to the `next` page.
async fn start_session(
    context: &RequestContext<'_>,
    portal: Portal,
    token: &str,
    next: &str,
) -> PageResult {
    let cookie_bytes_max = COOKIE_BYTES_MAX;
    if token.len() > cookie_bytes_max {
        let text = t!(context, "web-login-token-more-characters-too", cookie_bytes_max);
        return Err(PageError::InvalidInput(text));
    }
    if !has_portal_role(&fetch_caller(context, token).await?, portal) {
        let workplace = context.translate(portal);
        return Err(PageError::InvalidInput(t!(context, "web-login-account-not-role", workplace)));
    }

    for (name, value) in [("login", token), ("renewal", ""), ("facility", ""), ("job", "")] {
        context.set_cookie(&portal.path(), name, value);
    }
    layout::redirect(&(portal.path() + next))
}

async fn sign_out(context: &RequestContext<'_>, portal: Portal) -> PageResult {
    providers::revoke(context).await;
    for name in ["login", "renewal", "facility", "job"].into_iter().chain(cases::COOKIES) {
        context.set_cookie(&portal.path(), name, "");
    }
    let mut response = layout::redirect(ROOT)?;
    response.headers_mut().insert("clear-site-data", HeaderValue::from_static("\"storage\""));
    Ok(response)
}

/// Asks a user whose account covers a whole institution which facility they are at.
async fn choose_facility(context: &RequestContext<'_>) -> PageResult {
    let value = context.fields.text("clues");
    let mut error = None;
    if context.is_post() && !value.is_empty() {
        let parent = Name::Facility(&value.trim().to_uppercase()).to_string();
        // Use this call as a permission check: it is rejected unless the facility belongs to the
        // user's institution.
        match rpc!(context, Referrals.list_offers(ListOffersRequest { parent: parent.clone() })) {
            Ok(_) => {
                let facility = context.facility(&parent).await?;
                context.set_cookie(&context.home_path(), "facility", facility.name);
                return layout::redirect(HOME);
            }
            Err(failure) => error = Some(failure.message(context)),
        }
    }

    let field = Field::text("clues", t!(context, "web-login-facility-clues"))
        .hint(t!(context, "web-login-eleven-characters"))
        .button(Button::submit(t!(context, "web-login-sign")).main())
        .value(value)
        .error(error)
        .required()
        .autofocus(true);
    let form = ui::form(HOME, Fields::default(), field);
    context.page(t!(context, "web-login-facility-working-today"), ui::panel(form))
}
