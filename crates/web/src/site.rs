//! Which request goes where, and what guards all of them.

use crate::failure::{self, Answer, Failure};
use crate::settings::Settings;
use crate::visit::Visit;
use crate::workplace::{ROOT, Workplace};
use crate::{auditor, citizen, desk, frame, operations, providers, sign_in, ward};
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use http::{HeaderValue, Request, Response, header};
use ledger::model::Moment;
use sha2::{Digest, Sha256};
use tonic::body::Body;
use tonic::service::Routes;

const STYLE: &str = include_str!("../assets/cupo.css");
const SCRIPT: &str = include_str!("../assets/cupo.js");
const ICON: &str = include_str!("../assets/icon.svg");

/// What every answer says, unless it says otherwise.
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

type Changes = dyn Fn(String) -> Option<BoxStream<'static, ()>> + Send + Sync;

/// The pages of one server.
pub struct Pages {
    pub(crate) settings: Settings,
    pub(crate) clock: Box<dyn Fn() -> Moment + Send + Sync>,
    pub(crate) changes: Box<Changes>,
    pub(crate) providers: providers::Known,
    pub(crate) country: operations::Shared,
    /// Names the present style, script and logo, so that browsers may keep them for good.
    pub(crate) version: String,
    style: String,
}

impl Pages {
    /// Pages that tell the time by the cluster's `clock`. `changes` yields whenever what has a
    /// resource name changed, or gives nothing if there is no room for another stream.
    pub fn new(
        settings: Settings,
        clock: impl Fn() -> Moment + Send + Sync + 'static,
        changes: impl Fn(String) -> Option<BoxStream<'static, ()>> + Send + Sync + 'static,
    ) -> Self {
        let style: String = STYLE.lines().map(str::trim).collect();
        let style = format!("{style}:root{{--own:{}}}", settings.said.colour);
        let logo = settings.logo.as_deref().unwrap_or(ICON);
        let digest = Sha256::digest([style.as_str(), SCRIPT, logo].concat());
        Self {
            version: digest[..4].iter().map(|byte| format!("{byte:02x}")).collect(),
            providers: providers::Known::new(settings.said.provider.len()),
            country: operations::Shared::default(),
            clock: Box::new(clock),
            changes: Box::new(changes),
            settings,
            style,
        }
    }

    /// Whether a request is for a page: one under `/web/`, or a browser's for `/`.
    #[must_use]
    pub fn takes(request: &Request<Body>) -> bool {
        let accept = request.headers().get(header::ACCEPT).and_then(|one| one.to_str().ok());
        match request.uri().path() {
            "/" | "/web" => accept.is_some_and(|accept| accept.contains("text/html")),
            path => path.starts_with(ROOT),
        }
    }

    /// Answers a request by calling these services. Whatever goes wrong is a page too.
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
            let mut answer = answered.unwrap_or_else(|failure| failure::page(&visit, &failure));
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
                "" => sign_in::front(visit).await,
                "calendar.ics" => Box::pin(crate::subscription::feed(visit)).await,
                "cupo.css" => Ok(self.asset(visit, "text/css; charset=utf-8", &self.style)),
                "cupo.js" => Ok(self.asset(visit, "text/javascript; charset=utf-8", SCRIPT)),
                "logo.svg" => Ok(self.asset(visit, "image/svg+xml", logo)),
                page if page.starts_with("back") => Box::pin(providers::back(visit)).await,
                page => frame::see(&Workplace::of(page).ok_or(Failure::NoPage)?.path()),
            };
        };
        if let Some(answer) = Box::pin(sign_in::admit(visit, workplace)).await? {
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
            Workplace::Operations => operations::route(visit),
            Workplace::Auditor => auditor::route(visit),
        }
        .await
    }

    /// During an upgrade a page of one server may ask another for its style: that is not kept.
    fn asset(&self, visit: &Visit<'_>, kind: &'static str, text: &str) -> Response<Body> {
        let mut answer = frame::content(kind, text.to_owned());
        if visit.fields.text("v") == self.version {
            let kept = HeaderValue::from_static("max-age=31536000, immutable");
            answer.headers_mut().insert(header::CACHE_CONTROL, kept);
        }
        answer
    }
}
