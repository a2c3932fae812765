//! Messages to the user: what happened, and what to do next.

use crate::request::fields::Fields;
use crate::ui::{Button, Icon, disc};
use i18n::{Localize, t};
use maud::{Markup, Render, html};

/// A tinted message with an icon.
pub struct Notice {
    class: &'static str,
    icon: Icon,
    text: Markup,
    action: Markup,
}

impl Notice {
    pub fn success(text: impl Render) -> Self {
        Self { class: "success", icon: Icon::Success, text: text.render(), action: html! {} }
    }

    pub fn warning(text: impl Render) -> Self {
        Self { class: "warning", icon: Icon::Warning, ..Self::success(text) }
    }

    /// Creates a notice that screen readers announce at once.
    pub fn error(text: impl Render) -> Self {
        Self { class: "error", icon: Icon::Error, ..Self::success(text) }
    }

    /// Makes the text a heading, and adds what to do under it.
    pub fn advice(self, advice: impl Render) -> Self {
        Self { text: html! { b { (self.text) } " " (advice) }, ..self }
    }

    /// Puts a button beside the text.
    pub fn action(self, action: impl Render) -> Self {
        Self { action: action.render(), ..self }
    }
}

impl Render for Notice {
    fn render(&self) -> Markup {
        let role = if self.icon == Icon::Error { "alert" } else { "status" };

        html! { div.notice.(self.class) role=(role) {
            (self.icon) p.grow { (self.text) } (self.action)
        } }
    }
}

/// Renders the banner of a page that has lost its connection.
pub fn connection_banner(title: impl Render, advice: impl Render) -> Markup {
    html! { div.connection role="alert" { (Icon::Offline) b { (title) } " " p.grow { (advice) } } }
}

/// Reports a reversible step, with the form that undoes it.
pub fn undo(language: &impl Localize, text: impl Render, action: &str, fields: Fields) -> Markup {
    let button = Button::submit(t!(language, "web-clinic-undo")).icon(Icon::Undo).quiet();

    html! { div.undo.dark {
        (Icon::Ok) p.grow role="status" { (text) } (button.post(action, fields))
    } }
}

/// Asks before a step that cannot be undone. It goes inside a form, and has the page's heading.
pub struct Confirmation<'a> {
    /// The question, which names the object.
    pub question: &'a str,
    pub consequences: &'a [&'a dyn Render],
    pub confirm: Button,
    /// The link that leaves without a change.
    pub keep: Button,
}

impl Confirmation<'_> {
    pub fn render(self) -> Markup {
        let lines = self.consequences.iter().map(|line| line.render());

        html! { div.card.confirm {
            h1 { (self.question) }
            ul { @for line in lines.filter(|line| !line.0.is_empty()) { li { (line) } } }
            p.chips { (self.confirm.danger()) (self.keep) }
        } }
    }
}

/// Says why a list is empty, and where to go.
pub fn empty_state(icon: Icon, title: impl Render, advice: impl Render) -> Markup {
    html! { div.empty { (disc(icon)) b { (title) } " " div.soft { (advice) } } }
}
