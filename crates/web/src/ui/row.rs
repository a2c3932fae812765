//! The rows of lists, and the tiles that open a file.

use crate::ui::{Icon, disc, meta};
use i18n::{Localize, t};
use maud::{Html, Output, ToHtml, html};

/// A row of a worklist: who or what, its state, and an action.
#[derive(Default)]
pub struct Item {
    id: Option<String>,
    lead: Html,
    title: Html,
    details: Html,
    status: Option<Html>,
    end: Html,
    url: Option<String>,
    is_selected: bool,
}

impl Item {
    pub fn new(title: impl ToHtml) -> Self {
        Self { title: title.to_html(), ..Self::default() }
    }

    /// Creates a row that is one link. It must not contain links or buttons.
    pub fn link(title: impl ToHtml, url: impl Into<String>) -> Self {
        Self { url: Some(url.into()), ..Self::new(title) }
    }

    /// Sets the ID that links refer to.
    pub fn id(self, id: String) -> Self {
        Self { id: Some(id), ..self }
    }

    /// Puts an icon, a disc or a chip before the title.
    pub fn lead(self, lead: impl ToHtml) -> Self {
        Self { lead: lead.to_html(), ..self }
    }

    /// Sets whether the row is highlighted.
    pub fn selected(self, is_selected: bool) -> Self {
        Self { is_selected, ..self }
    }

    /// Adds a line of short facts under the title.
    pub fn meta(self, facts: &[&dyn ToHtml]) -> Self {
        self.detail(meta(facts))
    }

    /// Adds content under the title.
    pub fn detail(mut self, content: impl ToHtml) -> Self {
        super::append(&mut self.details, content);
        self
    }

    /// Adds a line of text under the title.
    pub fn line(self, text: impl ToHtml) -> Self {
        self.detail(html! { " " div { (text) } })
    }

    /// Puts a tag or an action beside the text or, where that would squeeze it, under the text.
    pub fn status(self, status: impl ToHtml) -> Self {
        Self { status: Some(status.to_html()), ..self }
    }

    /// Ends the row with stacked content that has its whole width, such as a form.
    pub fn below(self, content: impl ToHtml) -> Self {
        self.end(html! { div.stack.below { (content) } })
    }

    /// Adds a tag or an action at the end of the row.
    pub fn end(mut self, content: impl ToHtml) -> Self {
        super::append(&mut self.end, content);
        self
    }
}

impl ToHtml for Item {
    fn append_html_to(&self, output: &mut Output) {
        let mut text = html! { div.grow { b { (self.title) } (self.details) } };
        if let Some(status) = &self.status {
            text = html! { div.grow.row.wrap.tight { (text) (status) } };
        }
        let content = html! { (self.lead) (text) (self.end) };

        output.push(html! {
            @if let Some(url) = &self.url {
                li.linked { a.item.sel[self.is_selected] href=(url) { (content) (Icon::Next) } }
            } @else {
                li.item.sel[self.is_selected] id=[&self.id] { (content) }
            }
        });
    }
}

/// A row that offers a destination.
pub struct Destination<'a> {
    /// The number of its pin on the map; 0 for none.
    pub rank: usize,
    pub is_recommended: bool,
    pub name: &'a str,
    pub meta: Html,
    /// Its capabilities and warnings.
    pub chips: Html,
    pub time_bar: Html,
    /// The time of arrival or treatment.
    pub time: String,
    /// What happens at that time.
    pub caption: Html,
    pub action: Html,
}

impl ToHtml for Destination<'_> {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { li.option.sel[self.is_recommended] {
            div.what.row {
                @if self.rank > 0 { span.disc.rank { (self.rank) } }
                div.grow { b { (self.name) } (self.meta) p.chips { (self.chips) } }
            }
            (self.time_bar)
            p.when { span.big { (self.time) } " " small { (self.caption) } }
            (self.action)
        } });
    }
}

/// A tile that opens an attached file.
pub struct Attachment<'a> {
    pub title: &'a str,
    pub url: &'a str,
    pub meta: Html,
    /// The URL of a picture to show in place of the icon.
    pub preview: Option<&'a str>,
}

impl Attachment<'_> {
    pub fn render(&self, language: &impl Localize) -> Html {
        html! { a.file.preview[self.preview.is_some()] href=(self.url) {
            @if let Some(picture) = self.preview { img src=(picture) alt=""; }
            @else { (disc(Icon::Document)) }
            span.grow { b { (self.title) } (self.meta) }
            u.own { (t!(language, "web-open")) }
        } }
    }
}

/// Renders a list item that is one large target for `control`, a quiet button.
pub fn entry_card(icon: Icon, control: impl ToHtml, purpose: &str) -> Html {
    html! { li.card.door { div.row { (disc(icon)) (control) } small { (purpose) } } }
}
