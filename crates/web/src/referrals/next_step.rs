//! The one thing that a referral needs next, and whose turn it is.

use super::notes::{is_versioned, latest};
use super::page::ReferralView;
use crate::request::context::RequestContext;
use crate::request::fields::with;
use crate::ui::{Button, Icon, NextStep};
use api::v1::{NoteKind, ReferralStage as Stage};
use i18n::{Message, t};
use maud::{Html, ToHtml, html};

/// Something that the user must do.
pub struct Task {
    pub title: Message,
    pub detail: Html,
    pub action: Html,
    /// Whether it comes before any paperwork.
    pub is_urgent: bool,
}

impl Task {
    pub fn new(title: Message, action: impl ToHtml) -> Self {
        Self { title, detail: html! {}, action: action.to_html(), is_urgent: false }
    }
}

/// Returns the link to the form for a kind of note.
pub(super) fn note_link(
    context: &RequestContext<'_>,
    view: &ReferralView,
    kind: NoteKind,
) -> Button {
    let label = match kind {
        _ if is_versioned(kind) && latest(&view.notes, kind).is_some() => {
            t!("web-referral-update-note")
        }
        NoteKind::Transfer | NoteKind::Unspecified => t!("web-referral-write-transfer"),
        NoteKind::Question => t!("web-referral-ask"),
        NoteKind::Answer => t!("web-referral-answer"),
        NoteKind::Advice => t!("web-referral-advise"),
        NoteKind::CounterReferral => t!("web-referral-write-counter"),
    };
    let to = with("id", view.item.id).with("kind", kind as i32).to_url("referral-note");
    Button::link(context.translate(label), to).icon(Icon::Pen)
}

/// Returns the user's most pressing task. `own` is the one that their portal gives them.
fn choose(context: &RequestContext<'_>, view: &ReferralView, own: Option<Task>) -> Option<Task> {
    let item = &view.item;
    let here = context.caller.facility.as_str();
    let id = with("id", item.id);
    let write = |title, kind| Some(Task::new(title, note_link(context, view, kind).main()));

    if item.alert != 0 || own.as_ref().is_some_and(|task| task.is_urgent) {
        own
    } else if view.may_write(NoteKind::Answer) {
        write(t!("web-referral-question-open"), NoteKind::Answer)
    } else if view.lacks(NoteKind::CounterReferral) {
        write(t!("web-referral-next-counter"), NoteKind::CounterReferral)
    } else if let Some(button) = raise_button(context, view, true) {
        Some(Task::new(t!("web-referral-next-raise"), button))
    } else if item.stage() == Stage::ReturnOwed && view.receiver() == here {
        let label = t!(context, "web-referral-arrange-return");
        let link = Button::link(label, id.to_url("referral-return")).main();
        Some(Task::new(t!("web-referral-next-return"), link))
    } else {
        own.or_else(|| write(missing_note(view)?, NoteKind::Transfer))
    }
}

/// Renders the sender's button that applies the note's triage level, if that is more urgent.
pub(super) fn raise_button(
    context: &RequestContext<'_>,
    view: &ReferralView,
    is_main: bool,
) -> Option<Html> {
    let item = &view.item;
    let suggestion = latest(&view.notes, NoteKind::Transfer)?.suggestion.as_ref()?;
    let may_triage = item.stage() < Stage::Arrived && item.origin == context.caller.facility;
    let button = Button::submit(t!(context, "web-referral-raise")).icon(Icon::Warning);
    (may_triage && suggestion.triage < item.urgency)
        .then(|| button.main_if(is_main).post("referral-triage", super::seen_fields(item)))
}

/// Says that the transfer note is missing, if the user's facility owes it.
pub(super) fn missing_note(view: &ReferralView) -> Option<Message> {
    let is_owed = view.lacks(NoteKind::Transfer) && view.item.stage() < Stage::ReturnOwed;
    is_owed.then(|| {
        if view.is_for_bed() {
            t!("web-referral-next-note")
        } else {
            t!("web-referral-next-note-visit")
        }
    })
}

/// Describes what the referral waits for.
fn stage_text(view: &ReferralView) -> Message {
    match view.item.stage() {
        Stage::Arrived if view.item.alert != 0 => t!("diversion-advice-arrived"),
        _ if view.item.alert != 0 => t!("web-referral-next-destination"),
        _ if view.item.question_open => t!("web-referral-question-open"),
        Stage::Unspecified | Stage::Requested => t!("web-referral-next-triage"),
        Stage::Searching => t!("web-referral-next-search"),
        Stage::Offered => t!("web-referral-next-offer"),
        Stage::Accepted | Stage::TransportArranged | Stage::Departed => {
            t!("web-referral-next-arrival")
        }
        Stage::Arrived | Stage::Admitted => t!("web-referral-next-care"),
        Stage::ReturnOwed => t!("web-referral-next-counter"),
        Stage::Returned => t!("web-referral-next-follow-up"),
        Stage::Closed => t!("web-referral-ended"),
    }
}

/// Renders the next step, with a portal's `exit` link after its button.
pub(super) fn render(
    context: &RequestContext<'_>,
    view: &ReferralView,
    own: Option<Task>,
    exit: &Html,
) -> Html {
    let (turn, task) = match choose(context, view, own) {
        Some(task) => (t!(context, "web-referral-your-turn"), task),
        None => (t!(context, "web-referral-now"), Task::new(stage_text(view), "")),
    };
    let action = html! { (task.action) (exit) };
    NextStep { turn, title: context.translate(task.title), detail: task.detail, action }.to_html()
}
