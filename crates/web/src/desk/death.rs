//! Records the death of the patient at the desk, or undoes a mistaken record.

use super::{case, patient};
use crate::components::layout;
use crate::components::page::Page;
use crate::referrals::closing;
use crate::request::calls::reference_by_id;
use crate::request::cases::Case;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::translation::capitalize;
use crate::ui::{Button, Card, Notice};
use api::names::{Name, NameField};
use api::v1::ErrorReason;
use i18n::t;
use maud::{Html, html};

/// Renders the form that records a death or, if one is recorded, undoes it.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let case = case::require_case(context)?;
    let person = match context.fetch_person(reference_by_id(&case.person())).await {
        Err(failure) if failure.reason() == Some(ErrorReason::NeedsPermission) => {
            let asked = case.0.text("covered");
            let message = t!(context, "reason-death-not-yours", asked);
            return Err(PageError::InvalidInput(capitalize(&message)));
        }
        person => person?,
    };
    let body = html! {
        @if person.deceased {
            p { (t!(context, "web-desk-death-recorded")) }
            (closing::undo_death_form(context, "undo-death", case.query()))
        } @else {
            (closing::death_form(context, "death", case.query()))
        }
    };
    show(context, &case, body).await
}

/// Records the death.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let case = case::require_case(context)?;
    let person = reference_by_id(&case.person());
    let death_confirmed = Some(closing::is_death_confirmed(context));
    rpc_write!(context, People.record_death(RecordDeathRequest { person, death_confirmed }))?;
    layout::redirect(&case.query().to_url("death"))
}

/// Undoes the death, and lists what staff must arrange again.
pub async fn undo(context: &RequestContext<'_>) -> PageResult {
    let case = case::require_case(context)?;
    let person = reference_by_id(&case.person());
    let mistake = context.fields.text("mistake").trim().to_owned();
    // Without a reason, the same call would record a death.
    if mistake.is_empty() {
        return Err(context.input_error(t!("web-desk-death-mistake")));
    }
    let undone = rpc_write!(context, People.record_death(RecordDeathRequest { person, mistake }))?;
    let count = undone.restored_bookings.len();
    let body = html! {
        (Notice::success(t!(context, "web-desk-death-undone", count)))
        @if !undone.not_restored.is_empty() {
            (Notice::error(t!(context, "web-desk-death-lost")))
            ul { @for name in &undone.not_restored {
                @let id = name.id();
                @if let Some(Name::Booking(_)) = name.resource() {
                    li { (t!(context, "web-desk-death-lost-booking", id)) }
                } @else {
                    li { (t!(context, "web-desk-death-lost-referral", id)) }
                }
            } }
        }
        (Button::link(t!(context, "web-desk-bookings"), case.query().to_url("bookings")))
    };
    show(context, &case, body).await
}

async fn show(context: &RequestContext<'_>, case: &Case, content: Html) -> PageResult {
    let banner = patient::case_card(context, case).await;
    let title = t!(context, "web-desk-death");
    let body = html! { (banner) (Card::new(title).body(content)) };
    Page::new(title).own_heading().render(context, body)
}
