//! Starts a session in a portal, if the caller's role allows it.

use crate::components::layout;
use crate::limits::COOKIE_BYTES_MAX;
use crate::request::caller::fetch_caller;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::portal::Portal;
use i18n::t;
use wire::v1::{self, CallerProof};

pub(crate) fn has_portal_role(caller: &v1::GetCallerResponse, portal: Portal) -> bool {
    matches!(caller.proof(), CallerProof::Token | CallerProof::Certificate)
        && caller.author.is_some_and(|author| author.role() == portal.role())
}

/// Starts a session in a portal with this token, and redirects to the `next` page.
pub async fn start_session(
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
