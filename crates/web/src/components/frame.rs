//! The common page layout, and responses other than pages.

use crate::components::forms;
use crate::request::failure::{Answer, Failure};
use crate::request::fields::Fields;
use crate::request::visit::Visit;
use crate::request::workplace::{ROOT, Workplace};
use http::{HeaderValue, Response, StatusCode, header};
use i18n::Language;
use i18n::t;
use maud::{DOCTYPE, Markup, html};
use tonic::body::Body;

impl Visit<'_> {
    /// Renders a page.
    pub fn page(&self, title: &str, body: Markup) -> Answer {
        Ok(self.framed(title, None, &body))
    }

    /// Renders a page whose `data-live` parts refresh when the event stream at this URL signals a
    /// change.
    pub fn live_page(&self, title: &str, stream: &str, body: Markup) -> Answer {
        Ok(self.framed(title, Some(stream), &body))
    }

    /// Wraps a body in the page layout, with an optional event stream.
    pub fn framed(&self, title: &str, stream: Option<&str>, body: &Markup) -> Response<Body> {
        let said = &self.site.settings.said;
        let asset = |name| format!("{ROOT}{name}?v={}", self.site.version);
        let page = html! {
            (DOCTYPE)
            html lang=(self.tag()) {
                head {
                    meta charset="utf-8";
                    meta name="viewport" content="width=device-width, initial-scale=1";
                    title { (title) " · " (said.name) }
                    link rel="stylesheet" href=(asset("cupo.css"));
                    link rel="icon" href=(asset("logo.svg"));
                    script type="module" src=(asset("cupo.js")) {}
                }
                body class=[self.workplace.map(Workplace::code)] {
                    (self.heading(&asset("logo.svg")))
                    main id="main" data-stream=[stream] data-now=(self.now.seconds()) {
                        @if let Some(acting) = &self.acting {
                            p.done { strong { (crate::components::representatives::person(self, acting)) } }
                        }
                        h1 id="title" data-live { (title) }
                        @if stream.is_some() {
                            @let refresh = html! { a href="" { (t!(self, "web-refresh")) } };
                            p.alarm id="stale" role="alert" hidden {
                                (t!(self, "web-screen-not-being-updated")) " " (refresh)
                            }
                            noscript { p { (refresh) } }
                        }
                        (body)
                    }
                    @if matches!(self.workplace, None | Some(Workplace::Citizen)) {
                        footer {
                            (t!(self, "web-emergency-call")) " " (forms::telephone("911")) ". "
                            @if !said.telephone.is_empty() {
                                (t!(self, "web-help")) " " (forms::telephone(&said.telephone))
                            }
                        }
                    }
                }
            }
        };
        content("text/html; charset=utf-8", page.into_string())
    }

    fn heading(&self, logo: &str) -> Markup {
        // Submitted form data may identify a person, so it must never go into a URL.
        let (here, fields) = match self.posts() {
            true => (self.home(), Fields::default()),
            false => (String::new(), self.fields.clone()),
        };
        let built_in = [Language::Es, Language::En].map(|one| (one.tag(), t!(one, "web-english")));
        let added = self.site.settings.translations.iter().map(|one| (&*one.tag, &*one.name));
        let others = built_in.into_iter().chain(added).filter(|(tag, _)| *tag != self.tag());
        html! {
            header {
                a.skip href="#main" { (t!(self, "web-skip-content")) }
                a.name href=(ROOT) { img src=(logo) alt=""; (self.site.settings.said.name) }
                @if let Some(workplace) = self.workplace {
                    a href=(self.home()) { (self.say(workplace)) }
                }
                div {
                    @for (tag, name) in others {
                        a href=(fields.clone().with("lang", tag).to(&here)) lang=(tag) { (name) }
                    }
                    @if !self.token.is_empty() {
                        form method="post" action={ (self.home()) "sign-out" } {
                            button { (t!(self, "web-sign-out")) }
                        }
                    }
                }
            }
        }
    }
}

/// Builds a response with this media type.
pub fn content(kind: &'static str, body: impl Into<axum::body::Body>) -> Response<Body> {
    let mut answer = Response::new(Body::new(body.into()));
    answer.headers_mut().insert(header::CONTENT_TYPE, HeaderValue::from_static(kind));
    answer
}

/// Builds a file download response.
pub fn download(kind: &'static str, name: &str, text: String) -> Answer {
    let mut answer = content(kind, text);
    let saved = HeaderValue::try_from(format!("attachment; filename=\"{name}\""));
    answer.headers_mut().insert(header::CONTENT_DISPOSITION, saved.map_err(|_| Failure::NoPage)?);
    Ok(answer)
}

/// Redirects with 303 See Other, so that a reload does not repeat a change.
pub fn see(address: &str) -> Answer {
    let mut answer = Response::new(Body::empty());
    *answer.status_mut() = StatusCode::SEE_OTHER;
    let address = HeaderValue::try_from(address).map_err(|_| Failure::NoPage)?;
    answer.headers_mut().insert(header::LOCATION, address);
    Ok(answer)
}
