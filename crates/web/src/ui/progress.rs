//! Where a task stands: its steps, next action, deadline and history.

use crate::ui::{Icon, disc};
use i18n::{Localize, t};
use maud::{Html, Output, ToHtml, html};

/// One step of a task.
pub struct Step {
    pub label: String,
    /// When it happened, or what it still needs.
    pub note: Html,
}

/// Renders the steps side by side. Those before the index `current` are finished.
pub fn steps(steps: &[Step], current: usize) -> Html {
    html! { ol.steps { @for (index, step) in steps.iter().enumerate() {
        li aria-current=[(index == current).then_some("step")] {
            @if index <= current { b { (step.label) } } @else { (step.label) }
            " " small { (step.note) }
        }
    } } }
}

/// An entry of a checklist.
pub struct Task<'a> {
    pub label: &'a str,
    /// The page that does it; `None` once it is done.
    pub url: Option<String>,
    /// What it needs, and its button.
    pub note: Html,
}

/// Renders tasks that can be done in any order. Only the first open one shows its note.
pub fn checklist(language: &impl Localize, tasks: &[Task<'_>]) -> Html {
    let current = tasks.iter().position(|task| task.url.is_some());

    html! { ol.checklist { @for (index, task) in tasks.iter().enumerate() {
        @if current == Some(index) {
            li aria-current="step" {
                (disc(index + 1)) div.grow.stack.tight { b { (task.label) } " " (task.note) }
            }
        } @else if let Some(url) = &task.url {
            li { (disc(index + 1)) a href=(url) { (task.label) } }
        } @else {
            li.done {
                (disc(Icon::Ok)) (task.label) span.sr { ": " (t!(language, "web-hospital-done")) }
            }
        }
    } } }
}

/// What is missing, and the one button that does it.
pub struct NextStep<'a> {
    /// Whose turn it is.
    pub turn: &'a str,
    pub title: &'a str,
    pub detail: Html,
    pub action: Html,
}

impl ToHtml for NextStep<'_> {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { section.next {
            div.grow { small { (self.turn) } " " h2 { (self.title) } " " (self.detail) }
            (self.action)
        } });
    }
}

/// The time until or since a deadline.
pub struct Countdown<'a> {
    pub label: &'a str,
    pub duration: Html,
    /// The deadline as a clock time, which stays right without a script.
    pub clock: String,
    pub is_late: bool,
}

impl ToHtml for Countdown<'_> {
    fn append_html_to(&self, output: &mut Output) {
        output.push(html! { p.countdown.late[self.is_late] {
            small { (self.label) } " " b { (self.duration) } " " small { (self.clock) }
        } });
    }
}

/// One entry of a history.
pub struct TimelineEntry {
    pub time: String,
    pub title: String,
    pub note: Html,
}

/// Renders a history, newest first.
pub fn timeline(entries: impl IntoIterator<Item = TimelineEntry>) -> Html {
    html! { ol.timeline { @for entry in entries {
        li { span { (entry.time) } " " p { b { (entry.title) } " " small { (entry.note) } } }
    } } }
}
