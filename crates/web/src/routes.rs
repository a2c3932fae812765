//! Request routing, and the security headers common to all responses.

use crate::components::frame;
use crate::login::{self, providers};
use crate::request::failure::{Answer, Failure};
use crate::request::visit::Visit;
use crate::request::workplace::{ROOT, Workplace};
use crate::state::Pages;
use crate::state::{ICON, SCRIPT};
use crate::{auditor, citizen, desk, operator, ward};
use futures::future::BoxFuture;
use http::{HeaderValue, Request, Response, header};
use tonic::body::Body;
use tonic::service::Routes;

/// The default headers of every response.
const GUARDS: [(&str, &str); 4] = [
    (
        "content-security-policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; \
         connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    ),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "same-origin"),
    ("cache-control", "no-store"),
];

impl Pages {
    /// Returns whether a request is for the web UI: a path under `/web/`, or a browser's request
    /// for `/`.
    #[must_use]
    pub fn takes(request: &Request<Body>) -> bool {
        let accept = request.headers().get(header::ACCEPT).and_then(|one| one.to_str().ok());
        match request.uri().path() {
            "/" | "/web" => accept.is_some_and(|accept| accept.contains("text/html")),
            path => path.starts_with(ROOT),
        }
    }

    /// Handles a request by calling these services. Errors are rendered as pages too.
    pub fn answer(
        &self,
        services: Routes,
        request: Request<Body>,
    ) -> BoxFuture<'_, Response<Body>> {
        Box::pin(async move {
            let (head, body) = request.into_parts();
            let mut visit = Visit::new(self, services, head);
            let answered = match visit.read_form(body).await {
                Ok(()) => self.route(&mut visit).await,
                Err(failure) => Err(failure),
            };
            let mut answer = answered
                .unwrap_or_else(|failure| crate::components::error_page::page(&visit, &failure));
            for (name, value) in GUARDS {
                answer.headers_mut().entry(name).or_insert(HeaderValue::from_static(value));
            }
            for cookie in visit.into_cookies() {
                answer.headers_mut().append(header::SET_COOKIE, cookie);
            }
            answer
        })
    }

    async fn route(&self, visit: &mut Visit<'_>) -> Answer {
        let Some(workplace) = visit.workplace else {
            let logo = self.settings.logo.as_deref().unwrap_or(ICON);
            return match visit.page.as_str() {
                "" => login::front(visit).await,
                "calendar.ics" => Box::pin(crate::components::subscription::feed(visit)).await,
                "cupo.css" => Ok(self.asset(visit, "text/css; charset=utf-8", &self.style)),
                "cupo.js" => Ok(self.asset(visit, "text/javascript; charset=utf-8", SCRIPT)),
                "logo.svg" => Ok(self.asset(visit, "image/svg+xml", logo)),
                page if page.starts_with("back") => Box::pin(providers::back(visit)).await,
                page => frame::see(&Workplace::of(page).ok_or(Failure::NoPage)?.path()),
            };
        };
        if let Some(answer) = Box::pin(login::admit(visit, workplace)).await? {
            return Ok(answer);
        }
        let stays = match workplace {
            _ if visit.whom.is_empty() => true,
            Workplace::Citizen => citizen::act_for(visit)?,
            Workplace::Desk => desk::serve(visit),
            _ => return Err(Failure::NoPage),
        };
        if !stays {
            let own = visit.home() + &visit.fields.to(&visit.page);
            return if visit.posts() { Err(Failure::NoPage) } else { frame::see(&own) };
        }
        match workplace {
            Workplace::Citizen => citizen::route(visit),
            Workplace::Desk => desk::route(visit),
            Workplace::Ward => ward::route(visit),
            Workplace::Operations => operator::route(visit),
            Workplace::Auditor => auditor::route(visit),
        }
        .await
    }

    /// Serves an asset. It is cacheable only if the version matches, because during an upgrade a
    /// page from one server may request it from another.
    fn asset(&self, visit: &Visit<'_>, kind: &'static str, text: &str) -> Response<Body> {
        let mut answer = frame::content(kind, text.to_owned());
        if visit.fields.text("v") == self.version {
            let kept = HeaderValue::from_static("max-age=31536000, immutable");
            answer.headers_mut().insert(header::CACHE_CONTROL, kept);
        }
        answer
    }
}
