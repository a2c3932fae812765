//! The parts that pages are made of.

use crate::limits::ROWS_MAX;
use crate::request::fields::Fields;
use maud::{Markup, html};
use uuid::Uuid;

/// Fields that go with a form unseen.
pub fn hidden(fields: &Fields) -> Markup {
    html! { @for (name, value) in fields.iter() { input type="hidden" name=(name) value=(value); } }
}

/// A form that changes something, with the identity under which that happens once.
pub fn form(action: &str, fields: Fields, inside: Markup) -> Markup {
    let fields = fields.with("request", Uuid::now_v7());
    html! { form method="post" action=(action) { (hidden(&fields)) (inside) } }
}

/// Such a form of one button.
pub fn button(action: &str, fields: Fields, label: &str) -> Markup {
    form(action, fields, html! { button { (label) } })
}

/// The same for what is usually done next.
pub fn main_button(action: &str, fields: Fields, label: &str) -> Markup {
    form(action, fields, html! { button.main { (label) } })
}

/// A form with a button for each value of one field.
pub fn one_of(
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

/// One line to write, with the cursor in it.
pub struct Line<'a> {
    /// The field's name.
    pub name: &'a str,
    /// What is asked.
    pub label: &'a str,
    /// How it is written.
    pub hint: &'a str,
    /// What stands there.
    pub value: &'a str,
    /// What is wrong with that.
    pub wrong: Option<&'a str>,
    /// What its button says.
    pub button: &'a str,
}

impl maud::Render for Line<'_> {
    fn render(&self) -> Markup {
        self.shown(true)
    }
}

impl Line<'_> {
    /// The line, with the cursor or without.
    pub fn shown(&self, has_cursor: bool) -> Markup {
        let Self { name, label, hint, value, wrong, button } = *self;
        html! {
            label for=(name) { (label) }
            div id={ (name) "-hint" } {
                p.hint { (hint) }
                @if let Some(wrong) = wrong { (alarm(wrong)) }
            }
            div.line {
                input id=(name) name=(name) value=(value) required autofocus[has_cursor]
                    autocomplete="off" spellcheck="false" aria-describedby={ (name) "-hint" }
                    aria-invalid=[wrong.map(|_| "true")];
                button.main[has_cursor] { (button) }
            }
        }
    }
}

/// What is wrong.
pub fn alarm(text: &str) -> Markup {
    html! { p.alarm role="alert" { (text) } }
}

/// What was done.
pub fn done(text: &str) -> Markup {
    html! { p.done role="status" { (text) } }
}

/// Links to choose from: what each says, and where it leads.
pub fn choices(all: impl IntoIterator<Item = (impl AsRef<str>, String)>) -> Markup {
    html! { ul.choices { @for (label, to) in all { li { a href=(to) { (label.as_ref()) } } } } }
}

/// A list under a heading that counts it.
pub fn counted(title: &str, rows: impl ExactSizeIterator<Item = Markup>) -> Markup {
    let count = rows.len();
    html! {
        h2 { (title) " " span.count { @if count > ROWS_MAX { (ROWS_MAX) " / " } (count) } }
        @if count > 0 { ul.rows { @for row in rows.take(ROWS_MAX) { li { (row) } } } }
    }
}

/// A table that scrolls by itself where the screen is narrow.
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

/// A number that a telephone dials, up to its extension.
pub fn telephone(number: &str) -> Markup {
    let first = number.chars().take_while(|one| !one.is_alphabetic() && !",;/".contains(*one));
    let dialled: String = first.filter(|one| one.is_ascii_digit() || *one == '+').collect();
    html! { @if dialled.is_empty() { (number) } @else { a href={ "tel:" (dialled) } { (number) } } }
}
