//! Cards: the surfaces that hold a page's content.

use crate::limits::ROWS_MAX;
use crate::ui::{Button, Facts, Icon, badge, initials};
use i18n::{Localize, t};
use maud::{Html, Output, ToHtml, html};

/// A card. Its parts appear in the order in which they are added. The default one has no title.
#[derive(Default)]
pub struct Card {
    id: Option<String>,
    is_live: bool,
    title: Option<Html>,
    count: Html,
    aside: Html,
    content: Html,
}

impl Card {
    /// Creates a card with a heading.
    pub fn new(title: impl ToHtml) -> Self {
        Self { title: Some(title.to_html()), ..Self::default() }
    }

    /// Sets the ID that links refer to.
    pub fn id(self, id: &str) -> Self {
        Self { id: Some(id.to_owned()), ..self }
    }

    /// Makes live updates replace the card's content.
    pub fn live(self, id: &str) -> Self {
        Self { is_live: true, ..self.id(id) }
    }

    /// Puts a note or an action beside the heading.
    pub fn aside(self, aside: impl ToHtml) -> Self {
        Self { aside: aside.to_html(), ..self }
    }

    /// Adds content that reaches the card's edges, such as a table or a map.
    pub fn part(mut self, content: impl ToHtml) -> Self {
        super::append(&mut self.content, content);
        self
    }

    /// Adds padded, stacked content.
    pub fn body(self, content: impl ToHtml) -> Self {
        self.part(html! { div.body.stack { (content) } })
    }

    /// Adds rows. Each renders as a list item, as [`Item`](super::Item) does.
    pub fn list(self, rows: impl IntoIterator<Item = impl ToHtml>) -> Self {
        let rows = html! { @for row in rows { (row) } };
        self.part(html! { @if !super::is_empty(&rows) { ul.list { (rows) } } })
    }

    /// Adds at most [`ROWS_MAX`] rows, and shows their number beside the heading.
    pub fn counted_list(self, rows: impl ExactSizeIterator<Item = impl ToHtml>) -> Self {
        let total = rows.len();
        let count = badge(html! { @if total > ROWS_MAX { (ROWS_MAX) " / " } (total) }, false);

        Self { count, ..self.list(rows.take(ROWS_MAX)) }
    }

    /// Adds a last line of buttons or notes.
    pub fn foot(self, content: impl ToHtml) -> Self {
        self.part(html! { div.foot.chips { (content) } })
    }
}

impl ToHtml for Card {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { div.card id=[&self.id] data-live[self.is_live] {
            @if let Some(title) = &self.title {
                div.head.row { h2.grow { (title) (self.count) } " " (self.aside) }
            }
            (self.content)
        } });
    }
}

/// Renders a card with padded, stacked content and no title.
pub fn panel(content: impl ToHtml) -> Html {
    html! { div.card.pad.stack { (content) } }
}

/// Renders a card that shows only `summary` until the user opens it. A live update finds it by its
/// ID, and keeps it open.
pub fn disclosure(id: &str, summary: impl ToHtml, is_open: bool, content: impl ToHtml) -> Html {
    html! { details.card.fold id=(id) open[is_open] {
        summary { span.grow { (summary) } (Icon::Down) }
        div.body.stack { (content) }
    } }
}

/// The first thing on every page about one patient. It has the page's heading.
pub struct PatientBanner<'a> {
    pub name: &'a str,
    /// The triage level and warnings.
    pub chips: Html,
    pub facts: Facts,
    /// A countdown or an action menu.
    pub end: Html,
}

impl ToHtml for PatientBanner<'_> {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { div.patient.card {
            div.row {
                (initials(self.name))
                div { h1 { bdi { (self.name) } } " " p.chips { (self.chips) } }
            }
            (self.facts)
            (self.end)
        } });
    }
}

/// A form beside the page that opened it.
pub struct Drawer<'a> {
    pub title: &'a str,
    /// The URL of the page without the drawer.
    pub close_url: &'a str,
    pub facts: Facts,
    pub content: Html,
}

impl Drawer<'_> {
    pub fn render(&self, language: &impl Localize) -> Html {
        let close = Button::link(t!(language, "web-close"), self.close_url);

        html! { section.card.drawer aria-label=(self.title) {
            div.head.row { h2.grow { (self.title) } (close.icon(Icon::Close).quiet()) }
            (self.facts)
            div.pad.stack { (self.content) }
        } }
    }
}

/// Renders a key figure. `trend` is a tag beside it, and `base` says what it counts.
pub fn key_figure(
    label: impl ToHtml,
    figure: impl ToHtml,
    trend: impl ToHtml,
    base: impl ToHtml,
) -> Html {
    html! { div.card.kpi {
        h2 { (label) } " " p.row.wrap { span.big { (figure) } " " (trend) } small { (base) }
    } }
}
