//! The pages of the user guides. They need neither a session nor a quorum.

use crate::components::forms;
use crate::components::layout::{self, Layout};
use crate::guides::{self, GUIDES, Guide};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use http::{HeaderValue, header};
use i18n::{Language, t};
use maud::{PreEscaped, html};

/// Serves the index, a guide or a picture, by its path below [`guides::PATH`].
pub fn page(context: &RequestContext<'_>, path: &str) -> PageResult {
    if path.is_empty() {
        let links = GUIDES.iter().map(|guide| (guide.title, guide.name.to_owned()));
        let body = html! { div lang=(Language::Es.tag()) { (forms::link_list(links)) } };
        return context.page(t!(context, "web-guides"), body);
    }
    if let Some(picture) = guides::picture(path) {
        let mut response = layout::content_response("image/webp", picture);
        let cache_control = HeaderValue::from_static("max-age=3600");
        response.headers_mut().insert(header::CACHE_CONTROL, cache_control);
        return Ok(response);
    }
    let guide = Guide::find(path).ok_or(PageError::NotFound)?;
    let body = html! {
        div.actions {
            button type="button" data-print { (t!(context, "web-booking-print")) }
            a href=(guides::PATH) { (t!(context, "web-guides")) }
        }
        article lang=(Language::Es.tag()) {
            (PreEscaped(guides::to_html(guide.introduction)))
            nav aria-label=(t!(Language::Es, "web-guide-contents")) {
                ol { @for section in &guide.sections {
                    li { a href={ "#" (section.anchor()) } { (section.title) } }
                } }
            }
            @for section in &guide.sections {
                h2 id=(section.anchor()) { (section.title) }
                (PreEscaped(guides::to_html(section.text)))
            }
        }
    };
    Ok(context.render_layout(guide.title, &Layout { class: "guide", ..Layout::default() }, &body))
}
