//! Starts a session in a portal, if the caller's role allows it.

use crate::components::frame;
use crate::limits::COOKIE_BYTES_MAX;
use crate::request::caller::caller;
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use crate::request::workplace::Workplace;
use i18n::t;
use wire::v1::{self, CallerProof};

pub(crate) fn works_in(caller: &v1::GetCallerResponse, workplace: Workplace) -> bool {
    matches!(caller.proof(), CallerProof::Token | CallerProof::Certificate)
        && caller.author.is_some_and(|author| author.role() == workplace.role())
}

/// Starts a session in a portal with this token, and redirects to the `next` page.
pub async fn enter(visit: &Visit<'_>, workplace: Workplace, token: &str, next: &str) -> Answer {
    if token.len() > COOKIE_BYTES_MAX {
        return Err(Failure::Wrong(t!(
            visit,
            "web-login-token-more-characters-too",
            cookie_bytes_max = COOKIE_BYTES_MAX
        )));
    }
    if !works_in(&caller(visit, token).await?, workplace) {
        return Err(Failure::Wrong(t!(
            visit,
            "web-login-login-not",
            workplace = visit.say(workplace)
        )));
    }
    for (name, value) in [("login", token), ("renewal", ""), ("facility", "")] {
        visit.keep(&workplace.path(), name, value);
    }
    frame::see(&(workplace.path() + next))
}
