//! External sign-in: citizens with Llave MX, staff with their institution's OpenID Connect provider
//! (authorization code with PKCE, RFC 7636).
//!
//! Providers are numbered from 1 in the order of the settings; Llave MX is 0. Each has its own
//! redirect URI, to prevent mix-up attacks (RFC 9700 §4.4.2.2).

use crate::components::frame;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::{Fields, with};
use crate::request::visit::Visit;
use crate::request::workplace::{ROOT, Workplace};
use crate::state::providers::Known;
use crate::{login, settings};
use auth::{Pkce, Provider, SignInError, Tokens, Unproven};
use base64::prelude::{BASE64_URL_SAFE_NO_PAD as BASE64, Engine};
use i18n::t;
use std::sync::Arc;
use tonic_types::StatusExt;
use uuid::Uuid;
use wire::v1::sign_in_request::Proof;

const LLAVE_MX: usize = 0;
const LLAVE_MX_NAME: &str = "Llave MX";

/// Returns the number and name of each provider available for a portal.
pub async fn offered(visit: &Visit<'_>, workplace: Workplace) -> Vec<(usize, String)> {
    if workplace == Workplace::Citizen {
        let page = llave_mx(visit, "-").await;
        return page.iter().map(|_| (LLAVE_MX, LLAVE_MX_NAME.to_owned())).collect();
    }
    (1..).zip(visit.site.settings.said.provider.iter().map(|one| one.name.clone())).collect()
}

async fn llave_mx(visit: &Visit<'_>, state: &str) -> Result<String, Failure> {
    Ok(ask!(visit, Access.get_sign_in_page(GetSignInPageRequest { state: state.into() }))?.uri)
}

fn way_back(number: usize) -> String {
    format!("{ROOT}back/{number}")
}

fn redirect(visit: &Visit<'_>, number: usize) -> String {
    format!("{}://{}{}", visit.scheme(), visit.host(), way_back(number))
}

/// Starts sign-in by redirecting the browser to a provider.
pub async fn leave(visit: &Visit<'_>, workplace: Workplace) -> Answer {
    let number = visit.needs("number")?;
    let (state, pkce) = (BASE64.encode(rand::random::<[u8; 32]>()), Pkce::new(rand::random()));
    let verifier = pkce.verifier();
    let trip = visit.fields.only(&["next"]).with("workplace", workplace.code());
    visit.keep(&way_back(number), "trip", trip.with("state", &state).with("verifier", verifier));
    if number == LLAVE_MX {
        return frame::see(&llave_mx(visit, &state).await?);
    }
    let asked = with("response_type", "code")
        .with("redirect_uri", redirect(visit, number))
        .with("state", state)
        // Desks are shared, so force re-authentication: a user who signed out must not be signed in
        // again silently.
        .with("prompt", "login");
    let asked = pkce.challenge().into_iter().fold(asked, |all, (name, text)| all.with(name, text));
    let page = at(visit, number, move |provider, said| {
        let page = provider.page()?;
        let asked = asked
            .with("client_id", &said.client)
            .with("scope", said.scope.as_deref().unwrap_or("openid"))
            .with("resource", said.resource.as_deref().unwrap_or_default());
        Ok(format!("{page}{}{asked}", if page.contains('?') { '&' } else { '?' }))
    });
    frame::see(&page.await?)
}

/// Handles the provider's callback, which carries a code or an error.
pub async fn back(visit: &Visit<'_>) -> Answer {
    let number = visit.page.strip_prefix("back/").and_then(|number| number.parse().ok());
    let number: usize = number.ok_or(Failure::NoPage)?;
    let trip = Fields::read(visit.cookie("trip").as_bytes());
    visit.keep(&way_back(number), "trip", "");
    let code = visit.fields.text("code").to_owned();
    let is_own = trip.has("state") && trip.text("state") == visit.fields.text("state");
    // Without a matching state, any link could put its own text on this page.
    if is_own && visit.fields.has("error") {
        let name =
            if number == LLAVE_MX { LLAVE_MX_NAME } else { &configured(visit, number)?.name };
        let [error, description] = ["error", "error_description"].map(|key| visit.fields.text(key));
        return Err(failure(visit, name, &SignInError::refused(name, error, description)));
    }
    let workplace = Workplace::of(trip.text("workplace")).filter(|_| is_own && !code.is_empty());
    let workplace = workplace
        .ok_or_else(|| Failure::Wrong(t!(visit, "web-sign-cancelled-not-begin").into()))?;
    if number == LLAVE_MX {
        let (proof, request_id) = (Some(Proof::LlaveMxCode(code)), Uuid::now_v7().to_string());
        let signed = ask!(visit, Access.sign_in(SignInRequest { proof, request_id }))?;
        return login::session::enter(visit, workplace, &signed.token, trip.text("next")).await;
    }
    let (verifier, redirect) = (trip.text("verifier").to_owned(), redirect(visit, number));
    let tokens = at(visit, number, move |provider, said| {
        provider.redeem([&code, &verifier, &redirect], said.resource.as_deref())
    });
    let tokens = tokens.await?;
    let entered =
        login::session::enter(visit, workplace, tokens.access.reveal(), trip.text("next"));
    entered.await.inspect(|_| keep_renewal(visit, &workplace.path(), number, &tokens))
}

fn keep_renewal(visit: &Visit<'_>, path: &str, number: usize, tokens: &Tokens) {
    if let Some(refresh) = &tokens.refresh {
        visit.keep(path, "renewal", with("number", number).with("token", refresh.reveal()));
    }
}

fn renewal(visit: &Visit<'_>) -> Option<(usize, String)> {
    let kept = Fields::read(visit.cookie("renewal").as_bytes());
    Some((kept.parsed("number")?, kept.text("token").to_owned()))
}

/// Refreshes the token if it was rejected as expired. Returns `None` for any other error.
pub async fn renew(visit: &Visit<'_>, refused: &Failure) -> Option<String> {
    let Failure::Refused(status) = refused else { return None };
    let why = status.get_details_error_info()?.metadata.remove("why")?;
    let (number, refresh) = renewal(visit).filter(|_| why == Unproven::Expired.as_str())?;
    let tokens = at(visit, number, move |provider, _| provider.renew(&refresh)).await.ok()?;
    keep_renewal(visit, &visit.home(), number, &tokens);
    visit.keep(&visit.home(), "login", tokens.access.reveal());
    Some(tokens.access.reveal().to_owned())
}

/// Revokes the refresh token at the provider. Best effort: sign-out does not depend on it.
pub async fn forget(visit: &Visit<'_>) {
    if let Some((number, refresh)) = renewal(visit) {
        drop(at(visit, number, move |provider, _| provider.forget(&refresh)).await);
    }
}

/// Calls a provider on a blocking thread.
async fn at<T: Send + 'static>(
    visit: &Visit<'_>,
    number: usize,
    ask: impl FnOnce(&Provider, &settings::Provider) -> Result<T, SignInError> + Send + 'static,
) -> Result<T, Failure> {
    let (index, known) = (number.wrapping_sub(1), configured(visit, number)?);
    // This call counts against the rate limit of the client's address.
    crate::request::caller::caller(visit, "").await?;
    let failed = || Failure::Wrong(t!(visit, "web-not-let-answer", name = known.name));
    let Known { found, threads } = &visit.site.providers;
    let thread = Arc::clone(threads).try_acquire_owned().map_err(|_| failed())?;
    let (found, said) = (Arc::clone(found), known.clone());
    let asked = tokio::task::spawn_blocking(move || {
        let _as_long_as_it_waits = thread;
        let provider = match found[index].get() {
            Some(provider) => provider,
            None => {
                let provider = Provider::find(&said.issuer, &said.client)?;
                found[index].get_or_init(|| provider)
            }
        };
        ask(provider, &said)
    });
    asked.await.map_err(|_| failed())?.map_err(|error| {
        tracing::warn!(provider = known.name, %error, "identity provider request failed");
        failure(visit, &known.name, &error)
    })
}

fn configured<'a>(visit: &'a Visit<'_>, number: usize) -> Result<&'a settings::Provider, Failure> {
    visit.site.settings.said.provider.get(number.wrapping_sub(1)).ok_or(Failure::NoPage)
}

/// Shows the provider's own error if it sent one. Network errors are only logged.
fn failure(visit: &Visit<'_>, name: &str, error: &SignInError) -> Failure {
    Failure::Wrong(match error {
        SignInError::Refused { error, .. } => t!(visit, "web-not-let", name, error),
        _ => t!(visit, "web-not-let-answer", name),
    })
}
