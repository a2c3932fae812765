//! Reusable HTML components.

use crate::limits::ROWS_MAX;
use crate::request::fields::Fields;
use maud::{Markup, html};
use uuid::Uuid;

/// Renders fields as hidden inputs.
pub fn hidden_inputs(fields: &Fields) -> Markup {
    html! { @for (name, value) in fields.iter() { input type="hidden" name=(name) value=(value); } }
}

/// Renders a POST form with a fresh request ID, which makes resubmission idempotent.
pub fn form(action: &str, fields: Fields, content: Markup) -> Markup {
    let fields = fields.with("request", Uuid::now_v7());
    html! { form method="post" action=(action) { (hidden_inputs(&fields)) (content) } }
}

/// Like [`form`], for a form with a file.
pub fn upload_form(action: &str, fields: Fields, content: Markup) -> Markup {
    let fields = hidden_inputs(&fields.with("request", Uuid::now_v7()));
    html! {
        form method="post" action=(action) enctype="multipart/form-data" { (fields) (content) }
    }
}

/// Renders a POST form with a single button.
pub fn button(action: &str, fields: Fields, label: &str) -> Markup {
    form(action, fields, html! { button { (label) } })
}

/// Renders a POST form with a single primary button.
pub fn main_button(action: &str, fields: Fields, label: &str) -> Markup {
    form(action, fields, html! { button.main { (label) } })
}

/// Renders a form with one button for each value of a field.
pub fn button_per_value(
    action: &str,
    fields: Fields,
    name: &str,
    values: impl IntoIterator<Item = (i32, String)>,
) -> Markup {
    let buttons = html! { ul.choices {
        @for (value, label) in values { li { button name=(name) value=(value) { (label) } } }
    } };
    form(action, fields, buttons)
}

/// A single-line text input with a submit button, focused by default.
pub struct TextInput<'a> {
    /// The field's name.
    pub name: &'a str,
    /// The label.
    pub label: &'a str,
    /// The hint about the expected format.
    pub hint: &'a str,
    /// The current value.
    pub value: &'a str,
    /// The validation error, if any.
    pub error: Option<&'a str>,
    /// The button's label.
    pub button: &'a str,
}

impl maud::Render for TextInput<'_> {
    fn render(&self) -> Markup {
        self.render_with_focus(true)
    }
}

impl TextInput<'_> {
    /// Renders the input, with or without focus.
    pub fn render_with_focus(&self, has_focus: bool) -> Markup {
        let Self { name, label, hint, value, error, button } = *self;
        html! {
            label for=(name) { (label) }
            div id={ (name) "-hint" } {
                p.hint { (hint) }
                @if let Some(error) = error { (alert(error)) }
            }
            div.line {
                input id=(name) name=(name) value=(value) required autofocus[has_focus]
                    autocomplete="off" spellcheck="false" aria-describedby={ (name) "-hint" }
                    aria-invalid=[error.map(|_| "true")];
                button.main[has_focus] { (button) }
            }
        }
    }
}

/// Renders an error alert.
pub fn alert(text: &str) -> Markup {
    html! { p.alarm role="alert" { (text) } }
}

/// Renders a success message.
pub fn success(text: &str) -> Markup {
    html! { p.done role="status" { (text) } }
}

/// Renders a list of links from label and URL pairs.
pub fn link_list(all: impl IntoIterator<Item = (impl AsRef<str>, String)>) -> Markup {
    html! { ul.choices { @for (label, to) in all { li { a href=(to) { (label.as_ref()) } } } } }
}

/// Renders a list under a heading with its item count.
pub fn list_with_count(title: &str, rows: impl ExactSizeIterator<Item = Markup>) -> Markup {
    let count = rows.len();
    html! {
        h2 { (title) " " span.count { @if count > ROWS_MAX { (ROWS_MAX) " / " } (count) } }
        @if count > 0 { ul.rows { @for row in rows.take(ROWS_MAX) { li { (row) } } } }
    }
}

/// Renders a table that scrolls horizontally on narrow screens.
pub fn table(title: &str, headings: &[&str], rows: Markup) -> Markup {
    html! {
        section.table tabindex="0" aria-label=(title) {
            h2 { (title) }
            table {
                thead { tr { @for heading in headings { th scope="col" { (heading) } } } }
                tbody { (rows) }
            }
        }
    }
}

/// Renders a phone number as a link that dials it, without any extension.
pub fn telephone_link(number: &str) -> Markup {
    let first = number
        .chars()
        .take_while(|character| !character.is_alphabetic() && !",;/".contains(*character));
    let dialled: String =
        first.filter(|character| character.is_ascii_digit() || *character == '+').collect();
    html! { @if dialled.is_empty() { (number) } @else { a href={ "tel:" (dialled) } { (number) } } }
}
