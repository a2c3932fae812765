//! Tabs and menus.

use crate::request::fields::Fields;
use crate::ui::{Button, Icon, badge, optional};
use i18n::{Localize, t};
use maud::{Html, Output, ToHtml, html};

/// The entries that fit in the top bar of a laptop, and in the bottom bar of a phone.
const TOP_ENTRIES_MAX: usize = 7;
const BOTTOM_ENTRIES_MAX: usize = 4;

/// A link to one of several sections or views.
pub struct TabLink {
    label: Html,
    url: String,
    is_current: bool,
    is_index: bool,
    icon: Option<Icon>,
    count: Html,
}

impl TabLink {
    pub fn new(label: impl ToHtml, url: impl Into<String>, is_current: bool) -> Self {
        Self {
            label: label.to_html(),
            url: url.into(),
            is_current,
            is_index: false,
            icon: None,
            count: html! {},
        }
    }

    /// Puts an icon before the label.
    pub fn icon(self, icon: Icon) -> Self {
        Self { icon: Some(icon), ..self }
    }

    /// Sets whether its page lists all sections. If it does not fit, the menu of the other links
    /// takes its label, so that users find them under one name on every screen.
    pub fn index(self, is_index: bool) -> Self {
        Self { is_index, ..self }
    }

    /// Shows how many entries the section has.
    pub fn count(self, count: impl ToHtml, is_urgent: bool) -> Self {
        Self { count: badge(count, is_urgent), ..self }
    }
}

impl ToHtml for TabLink {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { a href=(self.url) aria-current=[self.is_current.then_some("page")] {
            (optional(self.icon)) (self.label) (self.count)
        } });
    }
}

/// Renders the tabs of a card.
pub fn tabs(label: &str, links: impl IntoIterator<Item = TabLink>) -> Html {
    html! { nav.tabs aria-label=(label) { @for link in links { (link) } } }
}

/// Renders the link to the rest of a list, unless `token` is empty. It is passed as `from`.
pub fn next_page(label: &str, fields: Fields, token: &str) -> Html {
    html! { @if !token.is_empty() {
        (Button::link(label, fields.with("from", token).to_url("")).quiet())
    } }
}

/// Renders a switch between a few views of one page.
pub fn view_switch(label: &str, links: impl IntoIterator<Item = TabLink>) -> Html {
    html! { nav.switch aria-label=(label) { @for link in links { (link) } } }
}

/// Renders a portal's sections for the top bar. A phone hides them.
pub fn top_tabs(language: &impl Localize, label: &str, links: &[TabLink]) -> Html {
    html! { nav.sections aria-label=(label) { (fit_links(language, links, TOP_ENTRIES_MAX)) } }
}

/// Renders a portal's sections for the bottom of a phone.
pub fn bottom_tabs(language: &impl Localize, label: &str, links: &[TabLink]) -> Html {
    html! { nav.tabbar aria-label=(label) { (fit_links(language, links, BOTTOM_ENTRIES_MAX)) } }
}

/// Renders at most `room` entries. If there are more links, the last entry is a menu of the rest.
fn fit_links(language: &impl Localize, links: &[TabLink], room: usize) -> Html {
    let (shown, rest) = links.split_at(if links.len() > room { room - 1 } else { links.len() });

    html! {
        @for link in shown { (link) }
        @if !rest.is_empty() {
            details.more {
                summary {
                    (Icon::Down)
                    @if let Some(index) = rest.iter().find(|link| link.is_index) { (index.label) }
                    @else { (t!(language, "web-more")) }
                }
                div.card.menu { @for link in rest {
                    @if link.is_index {
                        hr;
                        (TabLink::new(t!(language, "web-all-sections"), &link.url, link.is_current))
                    } @else { (link) }
                } }
            }
        }
    }
}

/// Renders the less common actions under "More", or nothing if there are none. `actions` are
/// buttons, with an `hr` before one that cannot be undone. A live update finds the menu by its ID,
/// and keeps it open.
pub fn action_menu(language: &impl Localize, id: &str, actions: Html) -> Html {
    html! { @if !super::is_empty(&actions) {
        details.more id=(id) {
            summary.btn { (t!(language, "web-more")) (Icon::Down) }
            div.card.menu { (actions) }
        }
    } }
}
