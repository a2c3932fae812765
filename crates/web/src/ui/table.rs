//! Data tables.

use crate::ui::Icon;
use maud::{Html, Output, ToHtml, html};

/// The direction in which a column sorts a table.
#[derive(Clone, Copy)]
pub enum SortOrder {
    Ascending,
    Descending,
}

/// A table, which goes inside a card. It scrolls sideways on a narrow screen.
pub struct Table {
    label: String,
    headings: Vec<Html>,
    rows: Html,
    footer: Option<Html>,
    is_stacked: bool,
}

impl Table {
    /// Creates a table from its `tr` elements. `label` names it for screen readers.
    pub fn new(label: &str, headings: &[&str], rows: Html) -> Self {
        let headings = headings.iter().map(|heading| html! { th scope="col" { (heading) } });
        Self {
            label: label.to_owned(),
            headings: headings.collect(),
            rows,
            footer: None,
            is_stacked: false,
        }
    }

    /// Adds a column whose heading is a link that sorts by it. `note` says what it measures.
    pub fn sortable_column(
        mut self,
        heading: &str,
        note: &str,
        url: &str,
        order: Option<SortOrder>,
    ) -> Self {
        let order = order.map(|order| match order {
            SortOrder::Ascending => "ascending",
            SortOrder::Descending => "descending",
        });
        self.headings.push(html! { th scope="col" aria-sort=[order] {
            a.sort href=(url) { (heading) @if order.is_some() { (Icon::Down) } }
            @if !note.is_empty() { " " small { (note) } }
        } });
        self
    }

    /// Adds a row of totals, from its cells.
    pub fn footer(self, cells: Html) -> Self {
        Self { footer: Some(cells), ..self }
    }

    /// Wraps each row on a phone, so that its action stays in view. The headings are then hidden,
    /// and a cell shows its `data-label`.
    pub fn stacked(self) -> Self {
        Self { is_stacked: true, ..self }
    }
}

impl ToHtml for Table {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { div.scroll role="group" tabindex="0" aria-label=(self.label) {
            table.stacked[self.is_stacked] {
                thead { tr { @for heading in &self.headings { (heading) } } }
                tbody { (self.rows) }
                @if let Some(cells) = &self.footer { tfoot { tr { (cells) } } }
            }
        } });
    }
}
