//! A day's grid, and the slots in it.

use crate::ui::{Icon, optional};
use maud::{Html, Output, ToHtml, html};

/// How a slot looks.
#[derive(Clone, Copy)]
pub enum SlotState {
    Free,
    Booked,
    Arrived,
    Late,
    Ended,
    Closed,
}

/// A slot or a visit in an agenda.
pub struct Slot {
    state: SlotState,
    title: Html,
    note: Html,
    id: Option<String>,
    url: Option<String>,
    is_selected: bool,
}

impl Slot {
    pub fn new(state: SlotState, title: impl ToHtml) -> Self {
        let title = title.to_html();
        Self { state, title, note: html! {}, id: None, url: None, is_selected: false }
    }

    /// Names the state under the title, unless `text` is empty.
    pub fn note(self, icon: Option<Icon>, text: impl ToHtml) -> Self {
        let text = text.to_html();
        let note =
            html! { @if !super::is_empty(&text) { small { (optional(icon)) span { (text) } } } };
        Self { note, ..self }
    }

    /// Sets the ID that links refer to.
    pub fn id(self, id: String) -> Self {
        Self { id: Some(id), ..self }
    }

    /// Makes the slot a link.
    pub fn link(self, url: impl Into<String>) -> Self {
        Self { url: Some(url.into()), ..self }
    }

    /// Sets whether the slot is highlighted.
    pub fn selected(self, is_selected: bool) -> Self {
        Self { is_selected, ..self }
    }
}

impl ToHtml for Slot {
    fn append_html_to(&self, output: &mut Output) {
        let class = match self.state {
            SlotState::Free => "slot open",
            SlotState::Booked => "slot",
            SlotState::Arrived => "slot arrived",
            SlotState::Late => "slot late",
            SlotState::Ended => "slot ended",
            SlotState::Closed => "slot off",
        };
        let current = self.is_selected.then_some("true");

        output.push(
            html! { a class=(class) id=[&self.id] href=[&self.url] aria-current=[current] {
                b { (self.title) } " " (self.note) " "
            } },
        );
    }
}

/// Renders the grid from its `th` headings and `tr` rows. They stay in view while it scrolls. On a
/// desk's screen, a dense grid gives each slot one line.
pub fn day_grid(label: &str, is_dense: bool, headings: Html, rows: Html) -> Html {
    html! { div.scroll role="group" tabindex="0" aria-label=(label) {
        table.daygrid.dense[is_dense] { thead { tr { (headings) } } tbody { (rows) } }
    } }
}
