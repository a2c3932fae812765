//! Messages to the user: what happened, and what to do next.

use crate::request::fields::Fields;
use crate::ui::{Button, Icon, disc};
use i18n::{Localize, t};
use maud::{Html, Output, ToHtml, html};

/// A tinted message with an icon.
pub struct Notice {
    class: &'static str,
    icon: Icon,
    text: Html,
    action: Html,
}

impl Notice {
    pub fn success(text: impl ToHtml) -> Self {
        Self { class: "success", icon: Icon::Success, text: text.to_html(), action: html! {} }
    }

    pub fn warning(text: impl ToHtml) -> Self {
        Self { class: "warning", icon: Icon::Warning, ..Self::success(text) }
    }

    /// Creates a notice that screen readers announce at once.
    pub fn error(text: impl ToHtml) -> Self {
        Self { class: "error", icon: Icon::Error, ..Self::success(text) }
    }

    /// Makes the text a heading, and adds what to do under it.
    pub fn advice(self, advice: impl ToHtml) -> Self {
        Self { text: html! { b { (self.text) } " " (advice) }, ..self }
    }

    /// Puts a button beside the text.
    pub fn action(self, action: impl ToHtml) -> Self {
        Self { action: action.to_html(), ..self }
    }
}

impl ToHtml for Notice {
    fn append_html_to(&self, output: &mut Output) {
        let role = if self.icon == Icon::Error { "alert" } else { "status" };

        output.push(html! { div.notice.(self.class) role=(role) {
            (self.icon) p.grow { (self.text) } (self.action)
        } });
    }
}

/// Renders the banner of a page that has lost its connection.
pub fn connection_banner(title: impl ToHtml, advice: impl ToHtml) -> Html {
    html! { div.connection role="alert" { (Icon::Offline) b { (title) } " " p.grow { (advice) } } }
}

/// Reports a reversible step, with the form that undoes it.
pub fn undo(language: &impl Localize, text: impl ToHtml, action: &str, fields: Fields) -> Html {
    let button = Button::submit(t!(language, "web-clinic-undo")).icon(Icon::Undo).quiet();

    html! { div.undo.dark {
        (Icon::Ok) p.grow role="status" { (text) } (button.post(action, fields))
    } }
}

/// Asks before a step that cannot be undone. It goes inside a form, and has the page's heading.
pub struct Confirmation<'a> {
    /// The question, which names the object.
    pub question: &'a str,
    pub consequences: &'a [&'a dyn ToHtml],
    pub confirm: Button,
    /// The link that leaves without a change.
    pub keep: Button,
}

impl Confirmation<'_> {
    pub fn render(self) -> Html {
        let lines = self.consequences.iter().map(|line| line.to_html());

        html! { div.card.confirm {
            h1 { (self.question) }
            ul { @for line in lines.filter(|line| !super::is_empty(line)) { li { (line) } } }
            p.chips { (self.confirm.danger()) (self.keep) }
        } }
    }
}

/// Says why a list is empty, and where to go.
pub fn empty_state(icon: Icon, title: impl ToHtml, advice: impl ToHtml) -> Html {
    html! { div.empty { (disc(icon)) b { (title) } " " div.soft { (advice) } } }
}
