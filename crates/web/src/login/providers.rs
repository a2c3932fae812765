//! External sign-in: citizens with Llave MX, staff with their institution's OpenID Connect provider
//! (authorization code with PKCE, RFC 7636).
//!
//! Providers are numbered from 1 in the order of the settings; Llave MX is 0. Each has its own
//! redirect URI, to prevent mix-up attacks (RFC 9700 §4.4.2.2).

use super::start_session;
use crate::components::layout;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, fail_on_outage};
use crate::request::fields::{Fields, with};
use crate::request::portal::{Portal, ROOT};
use crate::settings;
use crate::state::providers::ProviderCache;
use api::v1::sign_in_request::Proof;
use auth::{AuthError, Pkce, Provider, SignInError, Tokens};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use i18n::t;
use std::sync::Arc;
use tonic_types::StatusExt;
use uuid::Uuid;

const LLAVE_MX_NUMBER: usize = 0;
const LLAVE_MX_NAME: &str = "Llave MX";

/// Returns the number and name of each provider available for a portal.
pub async fn available(
    context: &RequestContext<'_>,
    portal: Portal,
) -> Result<Vec<(usize, String)>, PageError> {
    if portal == Portal::Citizen {
        let page = fail_on_outage(llave_mx_url(context, "-").await)?;
        return Ok(page.iter().map(|_| (LLAVE_MX_NUMBER, LLAVE_MX_NAME.to_owned())).collect());
    }

    let names = context.site.settings.config.provider.iter().map(|it| it.name.clone());
    Ok((1..).zip(names).collect())
}

async fn llave_mx_url(context: &RequestContext<'_>, state: &str) -> Result<String, PageError> {
    Ok(rpc!(context, Access.get_sign_in_page(GetSignInPageRequest { state: state.into() }))?.uri)
}

fn callback_path(number: usize) -> String {
    format!("{ROOT}back/{number}")
}

fn redirect_uri(context: &RequestContext<'_>, number: usize) -> String {
    format!("{}://{}{}", context.scheme(), context.host(), callback_path(number))
}

/// Starts sign-in by redirecting the browser to a provider.
pub async fn start_sign_in(context: &RequestContext<'_>, portal: Portal) -> PageResult {
    let number = context.required_field("number")?;
    let state = BASE64.encode(rand::random::<[u8; 32]>());
    let pkce = Pkce::new(rand::random());
    let verifier = pkce.verifier();
    let login_state = context
        .fields
        .only(&["next"])
        .with("workplace", portal.code())
        .with("state", &state)
        .with("verifier", verifier);
    context.set_cookie(&callback_path(number), "trip", login_state);
    if number == LLAVE_MX_NUMBER {
        return layout::redirect(&llave_mx_url(context, &state).await?);
    }
    let query = with("response_type", "code")
        .with("redirect_uri", redirect_uri(context, number))
        .with("state", state)
        // Desk computers are shared, so make the provider ask for credentials again: a user who
        // signed out must not be signed back in silently.
        .with("prompt", "login");
    let query = pkce.challenge().into_iter().fold(query, |all, (name, text)| all.with(name, text));
    let page = call_provider(context, number, move |provider, config| {
        let page = provider.sign_in_url()?;
        let query = query
            .with("client_id", &config.client)
            .with("scope", config.scope.as_deref().unwrap_or("openid"));
        let query = config.resource.iter().fold(query, |query, it| query.with("resource", it));
        Ok(format!("{page}{}{query}", if page.contains('?') { '&' } else { '?' }))
    });
    layout::redirect(&page.await?)
}

/// Handles the provider's callback, which carries a code or an error.
pub async fn callback(context: &RequestContext<'_>) -> PageResult {
    let number: usize = context
        .page
        .strip_prefix("back/")
        .and_then(|number| number.parse().ok())
        .ok_or(PageError::NotFound)?;
    let login_state = Fields::read(context.cookie("trip").as_bytes());
    context.set_cookie(&callback_path(number), "trip", "");
    let code = context.fields.text("code").to_owned();
    let state_matches =
        login_state.has("state") && login_state.text("state") == context.fields.text("state");
    // Show the provider's error only if the OAuth `state` parameter matches the one in this
    // browser's cookie. Otherwise any link could put its own text on this page.
    if state_matches && context.fields.has("error") {
        let name = match number {
            LLAVE_MX_NUMBER => LLAVE_MX_NAME,
            _ => &provider_settings(context, number)?.name,
        };
        let error = context.fields.text("error");
        let description = context.fields.text("error_description");
        return Err(to_page_error(context, name, &SignInError::rejected(name, error, description)));
    }
    let is_valid = state_matches && !code.is_empty();
    let portal = if is_valid { Portal::from_code(login_state.text("workplace")) } else { None };
    let portal = portal.ok_or_else(|| context.input_error(t!("web-sign-cancelled-not-started")))?;

    let next = login_state.text("next");
    if number == LLAVE_MX_NUMBER {
        let proof = Some(Proof::LlaveMxCode(code));
        let request_id = Uuid::now_v7().to_string();
        let response = rpc!(context, Access.sign_in(SignInRequest { proof, request_id }))?;
        return start_session(context, portal, &response.token, next).await;
    }
    let verifier = login_state.text("verifier").to_owned();
    let redirect_uri = redirect_uri(context, number);
    let tokens = call_provider(context, number, move |provider, config| {
        provider.redeem_code([&code, &verifier, &redirect_uri], config.resource.as_deref())
    })
    .await?;
    let signed_in = start_session(context, portal, tokens.access.reveal(), next);
    signed_in.await.inspect(|_| store_refresh_token(context, &portal.path(), number, &tokens))
}

fn store_refresh_token(context: &RequestContext<'_>, path: &str, number: usize, tokens: &Tokens) {
    if let Some(refresh) = &tokens.refresh {
        context.set_cookie(path, "renewal", with("number", number).with("token", refresh.reveal()));
    }
}

fn stored_refresh_token(context: &RequestContext<'_>) -> Option<(usize, String)> {
    let stored = Fields::read(context.cookie("renewal").as_bytes());
    Some((stored.parsed("number")?, stored.text("token").to_owned()))
}

/// Refreshes the token if it was rejected as expired. Returns `None` for any other error.
pub async fn renew(context: &RequestContext<'_>, error: &PageError) -> Option<String> {
    let PageError::Rpc(status) = error else { return None };
    let cause = status.get_details_error_info()?.metadata.remove("why")?;
    if cause != AuthError::Expired.as_str() {
        return None;
    }
    let (number, refresh) = stored_refresh_token(context)?;
    let renewal = call_provider(context, number, move |it, _| it.refresh_tokens(&refresh));
    let tokens = renewal.await.ok()?;
    store_refresh_token(context, &context.home_path(), number, &tokens);
    context.set_cookie(&context.home_path(), "login", tokens.access.reveal());
    Some(tokens.access.reveal().to_owned())
}

/// Revokes the refresh token at the provider. Best effort: sign-out does not depend on it.
pub async fn revoke(context: &RequestContext<'_>) {
    if let Some((number, refresh)) = stored_refresh_token(context) {
        drop(call_provider(context, number, move |provider, _| provider.revoke(&refresh)).await);
    }
}

/// Calls a provider on a blocking thread.
async fn call_provider<T: Send + 'static>(
    context: &RequestContext<'_>,
    number: usize,
    call: impl FnOnce(&Provider, &settings::Provider) -> Result<T, SignInError> + Send + 'static,
) -> Result<T, PageError> {
    let index = number.wrapping_sub(1);
    let settings_entry = provider_settings(context, number)?;
    // Make a call to the cluster's API first, so that this request counts against the rate limit of
    // the client's address.
    crate::request::caller::fetch_caller(context, "").await?;
    let name = &settings_entry.name;
    let failed = || PageError::InvalidInput(t!(context, "web-sign-failed-not-responding", name));
    let ProviderCache { discovered, threads } = &context.site.providers;
    let permit = Arc::clone(threads).try_acquire_owned().map_err(|_| failed())?;
    let discovered = Arc::clone(discovered);
    let config = settings_entry.clone();
    let task = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        let provider = match discovered[index].get() {
            Some(provider) => provider,
            None => {
                let provider = Provider::discover(&config.issuer, &config.client)?;
                discovered[index].get_or_init(|| provider)
            }
        };
        call(provider, &config)
    });
    task.await.map_err(|_| failed())?.map_err(|error| {
        tracing::warn!(provider = settings_entry.name, %error, "identity provider request failed");
        to_page_error(context, &settings_entry.name, &error)
    })
}

fn provider_settings<'a>(
    context: &'a RequestContext<'_>,
    number: usize,
) -> Result<&'a settings::Provider, PageError> {
    context.site.settings.config.provider.get(number.wrapping_sub(1)).ok_or(PageError::NotFound)
}

/// Converts a sign-in failure to a page error. It includes the provider's own error if the provider
/// sent one; the details of network errors are only logged.
fn to_page_error(context: &RequestContext<'_>, name: &str, error: &SignInError) -> PageError {
    PageError::InvalidInput(match error {
        SignInError::Rejected { error, .. } => t!(context, "web-rejected-sign", name, error),
        _ => t!(context, "web-sign-failed-not-responding", name),
    })
}
