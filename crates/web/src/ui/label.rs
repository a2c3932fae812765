//! Tags, counts and labelled facts.

use crate::ui::{Icon, optional};
use i18n::{Localize, t};
use maud::{Html, Output, ToHtml, html};
use output::Cell;
use output::tables::labels;

/// A short state or capability.
pub struct Tag {
    class: &'static str,
    icon: Option<Icon>,
    text: Html,
}

impl Tag {
    /// Marks something available or confirmed.
    pub fn good(text: impl ToHtml) -> Self {
        Self { class: "tag", icon: None, text: text.to_html() }
    }

    /// States a neutral fact.
    pub fn plain(text: impl ToHtml) -> Self {
        Self { class: "tag plain", ..Self::good(text) }
    }

    /// Marks something that needs attention.
    pub fn warning(text: impl ToHtml) -> Self {
        Self { class: "tag warn", ..Self::good(text).icon(Icon::Warning) }
    }

    /// Marks something that waits for another person.
    pub fn pending(text: impl ToHtml) -> Self {
        Self { class: "tag pending", ..Self::good(text).icon(Icon::Time) }
    }

    /// Puts an icon before the text.
    pub fn icon(self, icon: Icon) -> Self {
        Self { icon: Some(icon), ..self }
    }
}

impl ToHtml for Tag {
    fn append_html_to(&self, output: &mut Output) {
        output.push(
            html! { span class=(self.class) { (optional(self.icon)) span { (self.text) } } " " },
        );
    }
}

/// Renders a triage level with its colour and its name.
pub fn triage(language: &impl Localize, level: i32) -> Html {
    match labels::triage(level) {
        Cell::Label { names, .. } if level != 0 => {
            triage_chip(level, crate::translation::capitalize(language.localize(names)))
        }
        _ => Tag::plain(t!(language, "web-not-triaged")).to_html(),
    }
}

/// Renders a text in a triage level's colour. The text must name the level.
pub fn triage_chip(level: i32, text: impl ToHtml) -> Html {
    html! { span class={ "tri " (labels::triage(level).to_csv_field()) } { (text) } " " }
}

/// Renders the black triage tag of an incident's dead. The text must say what it means.
pub fn black_tag(text: impl ToHtml) -> Html {
    html! { span.tri.black { (text) } " " }
}

/// Renders a count beside a tab or heading. An urgent one needs an answer now.
pub fn badge(count: impl ToHtml, is_urgent: bool) -> Html {
    html! { " " span.badge.urgent[is_urgent] { (count) } }
}

/// Renders a person's initials in a disc.
pub fn initials(name: &str) -> Html {
    // A title such as "Dra." is not part of the name.
    let words = name.split_whitespace().filter(|word| !word.ends_with('.'));
    let letters: String = words
        .filter_map(|word| word.chars().next().filter(|it| it.is_uppercase()))
        .take(2)
        .collect();

    // A placeholder such as "Unidentified patient" has only one capital.
    if letters.chars().count() < 2 { disc(Icon::User) } else { disc(letters) }
}

/// Renders an icon or a few letters in a disc.
pub fn disc(content: impl ToHtml) -> Html {
    html! { span.disc aria-hidden="true" { (content) } }
}

/// Renders a line of short facts that need no label. It skips empty ones.
pub fn meta(facts: &[&dyn ToHtml]) -> Html {
    let facts = facts.iter().map(|fact| fact.to_html()).filter(|fact| !super::is_empty(fact));
    html! { " " span.meta { @for fact in facts { span { (fact) } " " } } }
}

/// Labelled values, side by side.
#[derive(Default)]
pub struct Facts(Vec<Html>);

impl Facts {
    /// Adds a value, unless it is empty.
    pub fn with(mut self, label: impl ToHtml, value: impl ToHtml) -> Self {
        let value = value.to_html();
        if !super::is_empty(&value) {
            self.0.push(html! { div { dt { (label) } " " dd { (value) } " " } });
        }
        self
    }

    /// Adds a value if there is one.
    pub fn with_some(self, label: impl ToHtml, value: Option<impl ToHtml>) -> Self {
        self.with(label, optional(value))
    }

    /// Renders the values as a card's rows, as in a clinical note.
    pub fn rows(&self) -> Html {
        self.render_as("list record")
    }

    fn render_as(&self, class: &str) -> Html {
        html! { @if !self.0.is_empty() { dl class=(class) { @for fact in &self.0 { (fact) } } } }
    }
}

impl ToHtml for Facts {
    fn append_html_to(&self, output: &mut Output) {
        output.push(self.render_as("facts"));
    }
}
