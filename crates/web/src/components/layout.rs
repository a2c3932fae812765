//! The common page layout, and responses other than pages.

use crate::components::{card, forms, help_link, tabs};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::request::portal::{Portal, ROOT};
use http::{HeaderValue, Response, StatusCode, header};
use i18n::{Language, t};
use maud::{DOCTYPE, Markup, html};
use output::{Format, Printer, Rows};
use tonic::body::Body;

/// How a page differs from the default layout.
#[derive(Default)]
pub struct Layout<'a> {
    /// The URL of an event stream. The page's `data-live` parts refresh when it signals a change.
    pub stream: Option<&'a str>,
    /// Further classes of the `body` element.
    pub class: &'a str,
    /// The portal's navigation or search box, shown in the page header.
    pub header: Markup,
    /// Whether the title is only for screen readers, because the body shows its own.
    pub hides_title: bool,
}

impl RequestContext<'_> {
    /// Renders a page.
    pub fn page(&self, title: &str, body: Markup) -> PageResult {
        Ok(self.render_layout(title, &Layout::default(), &body))
    }

    /// Renders a page whose `data-live` parts refresh when the event stream at this URL signals a
    /// change.
    pub fn live_page(&self, title: &str, stream: &str, body: Markup) -> PageResult {
        Ok(self.render_layout(title, &Layout { stream: Some(stream), ..Layout::default() }, &body))
    }

    /// Wraps a body in the page layout.
    pub fn render_layout(&self, title: &str, layout: &Layout<'_>, body: &Markup) -> Response<Body> {
        let config = &self.site.settings.config;
        let stream = layout.stream;
        let portal = self.portal.map_or("public", Portal::code);
        let stylesheet = format!("{}.css", self.portal.map_or("cupo", Portal::code));
        let own_script = format!("{portal}.js");
        let asset = |name: &str| format!("{ROOT}{name}?v={}", self.site.assets.hash);
        let page = html! {
            (DOCTYPE)
            html lang=(self.language_tag()) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    title { (title) " · " (config.name) }
                    link rel="stylesheet" href=(asset(&stylesheet));
                    link rel="icon" href=(asset("logo.svg"));
                    script type="module" src=(asset("cupo.js")) {}
                    @if self.site.assets.get(&own_script).is_some() {
                        script type="module" src=(asset(&own_script)) {}
                    }
                }
                body class={ (portal) " " (layout.class) } {
                    (self.page_heading(&asset("logo.svg"), &layout.header))
                    main id="main" data-stream=[stream] data-now=(self.now.seconds()) {
                        @if let Some(acting) = &self.acting_for {
                            p.done {
                                strong {
                                    (crate::components::representatives::represented_label(
                                        self, acting
                                    ))
                                }
                            }
                        }
                        h1.unseen[layout.hides_title] id="title" data-live { (title) }
                        @if stream.is_some() {
                            @let refresh = html! { a href="" { (t!(self, "web-refresh")) } };
                            p.alarm id="stale" role="alert" hidden {
                                (t!(self, "web-screen-not-updating")) " " (refresh)
                            }
                            noscript { p { (refresh) } }
                        }
                        (self.permission_link())
                        (body)
                    }
                    @if matches!(self.portal, None | Some(Portal::Citizen)) {
                        footer {
                            (t!(self, "web-emergency-call")) " " (forms::telephone_link("911")) ". "
                            @if !config.telephone.is_empty() {
                                (t!(self, "web-help")) " "
                                (forms::telephone_link(&config.telephone))
                            }
                            (self.demo_phone_link())
                        }
                    }
                }
            }
        };
        content_response("text/html; charset=utf-8", page.into_string())
    }

    /// Renders the link that takes a permission, if the page reports that the user lacks one.
    fn permission_link(&self) -> Markup {
        let Some(permission) = self.missing_permission.get() else { return html! {} };
        let query = with("permission", i32::from(*permission)).with("back", self.back_url());
        let url = self.home_path() + &query.to_url("permission");
        html! { p.screen { a.button href=(url) { (t!(self, "web-account-take-permission")) } } }
    }

    /// Renders the link to a demo's simulated phone, which only this machine can open.
    fn demo_phone_link(&self) -> Markup {
        let Some(url) = &self.site.settings.config.trial_phone else { return html! {} };
        html! { @if self.is_local() {
            p.screen { a href=(url) target="_blank" { (t!(self, "web-front-demo-phone")) } }
        } }
    }

    fn page_heading(&self, logo: &str, navigation: &Markup) -> Markup {
        // Leave a POST's fields out of links to this page, because submitted data may identify a
        // person and must never go into a URL.
        let (here, fields) = match self.is_post() {
            true => (self.home_path(), Fields::default()),
            false => (String::new(), self.fields.clone()),
        };
        let built_in =
            [Language::Es, Language::En].map(|item| (item.tag(), t!(item, "web-english")));
        let added = self.site.settings.translations.iter().map(|item| (&*item.tag, &*item.name));
        let others =
            built_in.into_iter().chain(added).filter(|(tag, _)| *tag != self.language_tag());
        html! {
            header.top {
                a.skip href="#main" { (t!(self, "web-skip-content")) }
                a.name href=(ROOT) { img src=(logo) alt=""; (self.site.settings.config.name) }
                @if let Some(tabs) = tabs::render(self) {
                    (tabs)
                } @else if let Some(workplace) = self.portal {
                    a href=(self.home_path()) { (self.translate(workplace)) }
                }
                @if self.portal == Some(Portal::Desk) && navigation.0.is_empty() {
                    (card::search_box(self, false))
                }
                (navigation)
                div.account {
                    @if !self.caller.display_name.is_empty() {
                        strong { (self.caller.display_name) }
                    }
                    @if self.caller.manages_accounts && self.portal != Some(Portal::Operations) {
                        a href={ (self.home_path()) "accounts" } { (t!(self, "web-account-tab")) }
                    }
                    @if self.caller.permissions_to_review {
                        a.tag.warn href={ (self.home_path()) "accounts" } {
                            (t!(self, "web-account-taken-permissions"))
                        }
                    }
                    (help_link::render(self))
                    @for (tag, name) in others {
                        a href=(fields.clone().with("lang", tag).to_url(&here)) lang=(tag) {
                            (name)
                        }
                    }
                    @if !self.token.is_empty() {
                        form method="post" action={ (self.home_path()) "sign-out" } {
                            button { (t!(self, "web-sign-out")) }
                        }
                    }
                }
            }
        }
    }
}

/// Builds a response with this media type.
pub fn content_response(
    media_type: &'static str,
    body: impl Into<axum::body::Body>,
) -> Response<Body> {
    let mut response = Response::new(Body::new(body.into()));
    response.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(media_type));
    response
}

/// Builds a file download response.
pub fn download(
    media_type: &'static str,
    name: &str,
    body: impl Into<axum::body::Body>,
) -> PageResult {
    let mut response = content_response(media_type, body);
    let disposition = HeaderValue::try_from(format!("attachment; filename=\"{name}\""));
    response
        .headers_mut()
        .insert(header::CONTENT_DISPOSITION, disposition.map_err(|_| PageError::NotFound)?);
    Ok(response)
}

/// Responds with a table as a CSV file for a spreadsheet.
pub fn download_csv(context: &RequestContext<'_>, name: &str, rows: &Rows) -> PageResult {
    let mut bytes = Vec::new();
    let printed = Printer::new(&mut bytes, Format::Excel, context.language).print_rows(rows);
    printed.map_err(|error| PageError::Rpc(tonic::Status::internal(error.to_string())))?;
    download("text/csv; charset=utf-8", name, bytes)
}

/// Redirects with 303 See Other, so that a reload does not repeat a change.
pub fn redirect(url: &str) -> PageResult {
    let mut response = Response::new(Body::empty());
    *response.status_mut() = StatusCode::SEE_OTHER;
    let url = HeaderValue::try_from(url).map_err(|_| PageError::NotFound)?;
    response.headers_mut().insert(header::LOCATION, url);
    Ok(response)
}
