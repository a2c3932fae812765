//! The forms that close a referral early or record a death, and those that undo either.

use crate::components::datetime;
use crate::request::context::RequestContext;
use crate::request::error::PageError;
use crate::request::fields::Fields;
use crate::ui::{self, Button, Field, Notice};
use api::v1;
use api::v1::CloseReason::{Died, Improved, TakenElsewhere, Withdrawn};
use i18n::t;
use maud::{Html, html};
use output::tables::labels;
use prost_types::Timestamp;

/// Renders the reasons for closing, which are posted to `action` in the field `close`. A death
/// also cancels the patient's other bookings, so it needs a confirmation.
pub fn render(context: &RequestContext<'_>, action: &str, fields: Fields) -> Html {
    let reasons = [Withdrawn, Improved, TakenElsewhere]
        .map(i32::from)
        .map(|reason| (reason, context.cell_title(labels::close_reason(reason))));
    html! {
        (ui::answer_form(action, fields.clone(), "close", reasons))
        (render_death(context, action, fields))
    }
}

/// Renders the reason of a close with its undo, which posts the field `reopen`, until `deadline`.
pub fn render_reopen(
    context: &RequestContext<'_>,
    reason: i32,
    deadline: Option<Timestamp>,
    action: &str,
    fields: Fields,
) -> Html {
    let is_undoable = deadline.is_some_and(|time| context.now < datetime::moment(time));
    html! { @if is_undoable {
        @let reason = context.cell_text(labels::close_reason(reason));
        @let text = t!(context, "web-referral-closed-as", reason);
        (ui::undo(context, text, action, fields.with("reopen", 1)))
    } }
}

/// Undoes the close of the referral `name`.
pub async fn reopen(
    context: &RequestContext<'_>,
    name: String,
) -> Result<v1::ReferralChangeResponse, PageError> {
    rpc_write!(context, Referrals.reopen_referral(ReopenReferralRequest { name }))
}

/// Renders the form that closes a referral because its patient died.
pub fn render_death(context: &RequestContext<'_>, action: &str, fields: Fields) -> Html {
    let form = death_form(context, action, fields.with("close", i32::from(Died)));
    ui::disclosure("death", context.cell_title(labels::close_reason(Died.into())), false, form)
}

/// Renders a form that records a death.
pub fn death_form(context: &RequestContext<'_>, action: &str, fields: Fields) -> Html {
    let button = Button::submit(t!(context, "web-desk-death-record")).danger();
    ui::form(action, fields, html! { (death_confirmation(context)) (ui::action_bar(button)) })
}

/// Renders the effects of a death, and a checkbox that the user must tick to submit the form.
pub fn death_confirmation(context: &RequestContext<'_>) -> Html {
    html! {
        p { (t!(context, "web-desk-death-effects")) }
        label.check {
            input type="checkbox" name="checked" value="1" required;
            (t!(context, "web-desk-death-checked"))
        }
    }
}

/// Whether the submitted form has that checkbox ticked.
pub fn is_death_confirmed(context: &RequestContext<'_>) -> bool {
    context.fields.has("checked")
}

/// Renders a form that undoes a death, and posts the reason in the field `mistake`.
pub fn undo_death_form(context: &RequestContext<'_>, action: &str, fields: Fields) -> Html {
    let button = Button::submit(t!(context, "web-desk-death-undo")).main();
    let reason = Field::text("mistake", t!(context, "web-desk-death-mistake")).required();
    ui::form(action, fields, reason.button(button))
}

/// Renders that form for a referral that a death closed.
pub fn render_undo_death(context: &RequestContext<'_>, action: &str, fields: Fields) -> Html {
    let form = undo_death_form(context, action, fields.with("alive", 1));
    ui::disclosure("alive", t!(context, "web-desk-death-patient-alive"), false, form)
}

/// Undoes the death that closed the referral `name`.
pub async fn undo_death(
    context: &RequestContext<'_>,
    name: String,
) -> Result<v1::UndoResponse, PageError> {
    let mistake = context.fields.text("mistake").to_owned();
    rpc_write!(context, Referrals.undo_referral_death(UndoReferralDeathRequest { name, mistake }))
}

/// Adds what was undone to the fields of the next page, for [`render_undone`].
pub fn with_undone(fields: Fields, undone: &v1::UndoResponse) -> Fields {
    if !undone.death_undone {
        return fields;
    }
    fields.with("restored", undone.restored_count).with("lost", undone.not_restored_count)
}

/// Reports what undoing a death restored.
pub fn render_undone(context: &RequestContext<'_>) -> Html {
    html! {
        @if let Some(count) = context.fields.parsed::<u32>("restored") {
            (Notice::success(t!(context, "web-desk-death-undone", count)))
        }
        @if let Some(count) = context.fields.parsed::<u32>("lost").filter(|count| *count > 0) {
            (Notice::error(t!(context, "web-desk-death-lost-count", count)))
        }
    }
}
