//! Request routing, and the security headers common to all responses.

use crate::components::layout;
use crate::login::{self, providers};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::portal::{Portal, ROOT};
use crate::start_page;
use crate::state::WebUi;
use crate::state::assets::Asset;
use crate::{
    accounts, auditor, citizen, desk, guides, help, incidents, message_link, operator, regulation,
    transfers, ward,
};
use futures::future::BoxFuture;
use http::{HeaderValue, Request, Response, header};
use tonic::body::Body;
use tonic::service::Routes;

/// The default headers of every response.
const DEFAULT_HEADERS: [(&str, &str); 4] = [
    (
        "content-security-policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; \
         connect-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
    ),
    ("x-content-type-options", "nosniff"),
    ("referrer-policy", "same-origin"),
    ("cache-control", "no-store"),
];

impl WebUi {
    /// Returns whether a request is for the web UI: a path under `/web/`, or a browser's request
    /// for `/`.
    #[must_use]
    pub fn handles(request: &Request<Body>) -> bool {
        let accept = request.headers().get(header::ACCEPT).and_then(|value| value.to_str().ok());
        match request.uri().path() {
            "/" | "/web" => accept.is_some_and(|accept| accept.contains("text/html")),
            path => path.starts_with(ROOT),
        }
    }

    /// Handles a request by calling these services. Errors are rendered as pages too.
    pub fn handle(
        &self,
        services: Routes,
        request: Request<Body>,
    ) -> BoxFuture<'_, Response<Body>> {
        Box::pin(async move {
            let (head, body) = request.into_parts();
            let mut context = RequestContext::new(self, services, head);
            let result = match context.read_form(body).await {
                Ok(()) => self.route(&mut context).await,
                Err(failure) => Err(failure),
            };
            context.discard_file().await;
            if result.as_ref().is_ok_and(|response| response.status().is_redirection()) {
                context.wait_for_own_writes().await;
            }
            let mut response = result
                .unwrap_or_else(|failure| crate::components::error_page::page(&context, &failure));
            for (name, value) in DEFAULT_HEADERS {
                response.headers_mut().entry(name).or_insert(HeaderValue::from_static(value));
            }
            for cookie in context.into_cookies() {
                response.headers_mut().append(header::SET_COOKIE, cookie);
            }
            response
        })
    }

    async fn route(&self, context: &mut RequestContext<'_>) -> PageResult {
        let Some(portal) = context.portal else {
            if let Some(asset) = self.assets.get(&context.page) {
                return Ok(self.asset(context, asset));
            }
            return match context.page.as_str() {
                "" => Box::pin(crate::front::page(context)).await,
                "components" => crate::gallery::page(context),
                "emergency" => Box::pin(crate::front::emergency::page(context)).await,
                "invitation" => Box::pin(accounts::invitation::page(context)).await,
                "calendar.ics" => Box::pin(crate::components::subscription::feed(context)).await,
                page if let Some(token) = page.strip_prefix("m/") => {
                    Box::pin(message_link::page(context, token)).await
                }
                page if let Some(token) = page.strip_prefix("a/") => {
                    Box::pin(transfers::alert::page(context, token)).await
                }
                page if let Some(token) = page.strip_prefix("t/") => {
                    Box::pin(transfers::crew::page(context, token)).await
                }
                "help" => layout::redirect(guides::PATH),
                page if let Some(name) = page.strip_prefix("help/") => help::page(context, name),
                page if page.starts_with("back") => Box::pin(providers::callback(context)).await,
                page => {
                    layout::redirect(&Portal::from_code(page).ok_or(PageError::NotFound)?.path())
                }
            };
        };
        if let Some(response) = Box::pin(login::authenticate(context, portal)).await? {
            return Ok(response);
        }
        Box::pin(start_page::load_facility(context)).await;
        if let Some(path) = Box::pin(start_page::redirect_path(context)).await {
            return layout::redirect(&path);
        }
        Box::pin(context.read_upload()).await?;
        let is_allowed = match portal {
            _ if context.subject_key.is_empty() => true,
            Portal::Citizen => Box::pin(citizen::act_as_representative(context)).await?,
            Portal::Desk => desk::enter_case(context),
            _ => return Err(PageError::NotFound),
        };
        if !is_allowed {
            let own_url = context.home_path() + &context.fields.to_url(&context.page);
            return if context.is_post() {
                Err(PageError::NotFound)
            } else {
                layout::redirect(&own_url)
            };
        }
        match portal {
            _ if accounts::handles(context) => accounts::route(context),
            _ if crate::imports::handles(context) => crate::imports::route(context),
            _ if crate::patient::handles(context) => crate::patient::route(context),
            _ if crate::care::handles(context) => crate::care::route(context),
            _ if incidents::handles(context) => incidents::route(context),
            _ if crate::referrals::handles(context) => crate::referrals::route(context),
            _ if regulation::handles(context) => regulation::route(context),
            _ if transfers::handles(context) => transfers::route(context),
            _ if crate::report::handles(context) => crate::report::route(context),
            Portal::Citizen => citizen::route(context),
            Portal::Desk => desk::route(context),
            Portal::Ward => ward::route(context),
            Portal::Operations => operator::route(context),
            Portal::Auditor => auditor::route(context),
        }
        .await
    }

    /// Serves a static asset. The response is cacheable only if the URL's `v` field equals this
    /// server's asset version. During an upgrade, a page from one server may request its assets
    /// from a server of another version, and those must not be cached under the page's URL for
    /// them.
    fn asset(&self, context: &RequestContext<'_>, asset: &Asset) -> Response<Body> {
        let mut response = layout::content_response(asset.media_type, asset.text.clone());
        if context.fields.text("v") == self.assets.hash {
            let cache_control = HeaderValue::from_static("max-age=31536000, immutable");
            response.headers_mut().insert(header::CACHE_CONTROL, cache_control);
        }
        response
    }
}
