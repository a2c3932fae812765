//! The pages of the user guides. They need neither a session nor a quorum.

use crate::components::layout;
use crate::components::page::Page;
use crate::guides::{self, GUIDES, Guide};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{Button, Card, Icon, Item};
use http::{HeaderValue, header};
use i18n::{Language, t};
use maud::{Html, html};

/// Serves the index, a guide or a picture, by its path below [`guides::PATH`].
pub fn page(context: &RequestContext<'_>, path: &str) -> PageResult {
    if path.is_empty() {
        let links =
            GUIDES.iter().map(|guide| Item::link(guide.title, guide.name).lead(Icon::Document));
        let body = html! { div lang=(Language::Es.tag()) { (Card::default().list(links)) } };
        return context.page(t!(context, "web-guides"), body);
    }

    if let Some(picture) = guides::picture(path) {
        let mut response = layout::content_response("image/webp", picture);
        let cache_control = HeaderValue::from_static("max-age=3600");
        response.headers_mut().insert(header::CACHE_CONTROL, cache_control);
        return Ok(response);
    }

    let guide = Guide::find(path).ok_or(PageError::NotFound)?;
    let actions = html! {
        (Button::link(t!(context, "web-guides"), guides::PATH).quiet())
        (Button::print(t!(context, "web-booking-print")))
    };
    let body = html! {
        article.card.pad.prose lang=(Language::Es.tag()) {
            (Html::from_already_escaped(guides::to_html(guide.introduction)))
            nav aria-label=(t!(Language::Es, "web-guide-contents")) {
                ol { @for section in &guide.sections {
                    li { a href={ "#" (section.anchor()) } { (section.title) } }
                } }
            }
            @for section in &guide.sections {
                h2 id=(section.anchor()) { (section.title) }
                (Html::from_already_escaped(guides::to_html(section.text)))
            }
        }
    };
    Page::new(guide.title).layout("reading").actions(actions).render(context, body)
}
