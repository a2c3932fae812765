//! Choosing a day and a time, and showing the booked appointment.

use crate::request::fields::Fields;
use crate::ui::{Icon, hidden_inputs};
use maud::{Html, Output, ToHtml, html};

/// A date in its short parts, as in `mar 9 feb`. It renders as a calendar's leaf.
pub struct DateTile {
    pub weekday: String,
    pub day: usize,
    pub month: String,
}

impl DateTile {
    /// Renders the label of a day in a [`Picker`].
    pub fn with_note(&self, note: &str) -> Html {
        html! { (self.weekday) " " span { b.big { (self.day) } " " (self.month) } " " (note) }
    }
}

impl ToHtml for DateTile {
    fn append_html_to(&self, output: &mut Output) {
        output.push(
            html! { p.date { (self.weekday) " " b.big { (self.day) } " " (self.month) " " } },
        );
    }
}

/// A grid of buttons, of which the user presses one.
#[derive(Clone, Copy)]
pub enum Picker {
    Days,
    Hours,
    Names,
}

impl Picker {
    pub fn render(self, buttons: impl IntoIterator<Item = impl ToHtml>) -> Html {
        let class = match self {
            Self::Days => "days",
            Self::Hours => "hours",
            Self::Names => "chips",
        };

        html! { ul class=(class) { @for button in buttons { li { (button) } } } }
    }

    /// Renders a GET form whose buttons each add a value to `query`. It is much smaller than links.
    pub fn form(
        self,
        action: &str,
        query: &Fields,
        buttons: impl IntoIterator<Item = impl ToHtml>,
    ) -> Html {
        html! { form action=(action) { (hidden_inputs(query)) (self.render(buttons)) } }
    }
}

/// Renders the end of a citizen's task. It has the page's heading.
pub fn success_panel(title: &str, detail: impl ToHtml) -> Html {
    html! { div.panel.n { (Icon::Success) h1 { (title) } p { (detail) } } }
}
