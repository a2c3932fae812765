//! Buttons, and links that look like them.

use crate::request::fields::Fields;
use crate::ui::{Icon, optional, post_inputs};
use maud::{Html, Output, ToHtml, html};
use std::fmt::Display;

/// A button. It is outlined unless it is the task's one [`main`](Self::main) action.
#[derive(Default)]
pub struct Button {
    label: Html,
    url: Option<String>,
    icon: Option<Icon>,
    class: &'static str,
    size: &'static str,
    name: Option<&'static str>,
    value: Option<String>,
    is_selected: Option<bool>,
    has_focus: bool,
    is_disabled: bool,
    opens_tab: bool,
    prints: bool,
    skips_validation: bool,
}

impl Button {
    /// Creates a button that submits its form.
    pub fn submit(label: impl ToHtml) -> Self {
        Self { label: label.to_html(), class: "btn", ..Self::default() }
    }

    /// Creates a link.
    pub fn link(label: impl ToHtml, url: impl Into<String>) -> Self {
        Self { url: Some(url.into()), ..Self::submit(label) }
    }

    /// Creates a link that dials a number, if there is one. It shows the number, because a desk's
    /// computer cannot dial.
    pub fn call(number: &str) -> Option<Self> {
        Some(Self::link(number, telephone_url(number)?).icon(Icon::Phone))
    }

    /// Like [`Self::call`], and says whose number it is.
    pub fn call_named(name: &str, number: &str) -> Option<Self> {
        Some(Self { label: html! { (name) ": " (number) }, ..Self::call(number)? })
    }

    /// Creates a button that prints the page. It is hidden without JavaScript.
    pub fn print(label: impl ToHtml) -> Self {
        Self { prints: true, ..Self::submit(label).icon(Icon::Print) }
    }

    /// Puts an icon before the label.
    pub fn icon(self, icon: Icon) -> Self {
        Self { icon: Some(icon), ..self }
    }

    /// Makes it the task's one filled button.
    pub fn main(self) -> Self {
        Self { class: "btn main", ..self }
    }

    /// Makes it the main button on a condition, such as being in the first row.
    pub fn main_if(self, is_main: bool) -> Self {
        if is_main { self.main() } else { self }
    }

    /// Marks an action that cannot be undone.
    pub fn danger(self) -> Self {
        Self { class: "btn danger", ..self }
    }

    /// Makes it look like a plain link.
    pub fn quiet(self) -> Self {
        Self { class: "link", ..self }
    }

    /// Makes it taller.
    pub fn large(self) -> Self {
        Self { size: " large", ..self }
    }

    /// Makes it large enough to acknowledge an alert in passing.
    pub fn giant(self) -> Self {
        Self { size: " giant", ..self }
    }

    /// Submits a field with the form.
    pub fn value(self, name: &'static str, value: impl Display) -> Self {
        Self { name: Some(name), value: Some(value.to_string()), ..self }
    }

    /// Makes it one of several choices.
    pub fn selected(self, is_selected: bool) -> Self {
        Self { is_selected: Some(is_selected), ..self }
    }

    /// Sets whether it has the focus when the page opens.
    pub fn autofocus(self, has_focus: bool) -> Self {
        Self { has_focus, ..self }
    }

    /// Sets whether it is unavailable.
    pub fn disabled(self, is_disabled: bool) -> Self {
        Self { is_disabled, ..self }
    }

    /// Submits the form even if required fields are empty.
    pub fn skip_validation(self) -> Self {
        Self { skips_validation: true, ..self }
    }

    /// Opens the link in another tab.
    pub fn new_tab(self) -> Self {
        Self { opens_tab: true, ..self }
    }

    /// Renders a POST form that has only this button.
    pub fn post(self, action: &str, fields: Fields) -> Html {
        html! { form.inline method="post" action=(action) { (post_inputs(fields)) (self) } }
    }
}

impl ToHtml for Button {
    fn append_html_to(&self, output: &mut Output) {
        let class = [self.class, self.size].concat();
        let content = html! { (optional(self.icon)) (self.label) };

        output.push(html! {
            @if let Some(url) = &self.url {
                a class=(class) href=(url) aria-current=[self.is_selected]
                    target=[self.opens_tab.then_some("_blank")] autofocus[self.has_focus]
                    { (content) }
            } @else {
                button class=(class) name=[self.name] value=[&self.value]
                    type=[self.prints.then_some("button")] data-print[self.prints]
                    aria-pressed=[self.is_selected] autofocus[self.has_focus]
                    disabled[self.is_disabled] formnovalidate[self.skips_validation] { (content) }
            }
        });
    }
}

/// Renders a phone number inside a text, as a link that dials it.
pub fn telephone(number: &str) -> Html {
    html! {
        @if let Some(url) = telephone_url(number) { a href=(url) { (format_phone(number)) } }
        @else { (number) }
    }
}

/// Formats a Mexican number as it is read aloud, `222 000 0141`, and leaves any other as it is.
pub fn format_phone(number: &str) -> String {
    let is_national = |it: &&str| it.len() == 10 && it.bytes().all(|byte| byte.is_ascii_digit());
    match number.strip_prefix("+52").filter(is_national) {
        Some(digits) => format!("{} {} {}", &digits[..3], &digits[3..6], &digits[6..]),
        None => number.to_owned(),
    }
}

/// Returns the URL that dials the first number in a text, without its extension.
fn telephone_url(text: &str) -> Option<String> {
    let first = text.chars().take_while(|it| !it.is_alphabetic() && !",;/".contains(*it));
    let digits: String = first.filter(|it| it.is_ascii_digit() || *it == '+').collect();

    (!digits.is_empty()).then(|| format!("tel:{digits}"))
}
