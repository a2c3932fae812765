//! A referral's page, with the receiving ward's next action.

use super::record::{self, BookingAction};
use super::{inbox, incoming, offers};
use crate::components::layout;
use crate::components::page::Page;
use crate::referrals::next_step::Task;
use crate::referrals::page::{PortalParts, ReferralView};
use crate::referrals::{self, closing, pathway_answers};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::ui::{self, Button, Notice};
use api::convert::acknowledgement::awaited;
use api::names::{Name, NameField};
use api::v1::{CloseReason, OfferAnswer, ReferralStage as Stage};
use i18n::t;
use maud::html;
use output::tables::labels;

/// Renders the referral in the `id` field. After an action on its booking, `id` is the booking's,
/// and `number` is the referral's.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let id: u64 = context.required_field("number").or_else(|_| context.required_field("id"))?;
    let item = referrals::fetch(context, id).await?;
    let mut view = Box::pin(ReferralView::fetch(context, item)).await?;
    view.load_history_and_files(context).await;

    let item = &view.item;
    let back = with("number", id).to_url("referral");
    let is_coming =
        view.is_due() && view.is_for_bed() && view.receiver() == context.caller.facility;
    let is_sender = item.origin == context.caller.facility;
    let parts = PortalParts {
        alerts: html! {
            @if item.alert != 0 {
                (Notice::error(context.cell_title(labels::bed_alert(item.alert))))
            }
            @if is_sender {
                (pathway_answers::advice(context, item, view.directory.get(&item.origin)))
                (closing::render_reopen(context, item.close_reason, item.reopen_deadline_time,
                    "referral", with("id", id)))
            }
        },
        menu: html! { @if is_sender && item.stage() < Stage::Departed {
            (Button::submit(t!(context, "web-consulting-withdraw-referral")).danger()
                .post("referral", with("id", id)))
        } },
        task: next_task(context, &view, &back),
        cards: html! { @if is_coming {
            (record::earlier_arrival_form(context, item.commitment.id(), &back))
        } },
        ..PortalParts::default()
    };

    let title = t!(context, "web-ward-referral-id", id);
    let stream = with("id", id).to_url("referral-live");
    let page = Page::new(&title).layout("case").own_heading().live(&stream);
    page.render(context, view.render(context, parts))
}

/// Withdraws a referral that this facility sent, or undoes that.
pub async fn withdraw(context: &RequestContext<'_>) -> PageResult {
    let name = Name::Referral(context.required_field("id")?).to_string();
    let changed = if context.fields.has("reopen") {
        closing::reopen(context, name).await?
    } else {
        let reason = CloseReason::Withdrawn.into();
        rpc_write!(context, Referrals.close_referral(CloseReferralRequest { name, reason }))?
    };
    layout::redirect(&referrals::url(changed.id))
}

fn next_task(context: &RequestContext<'_>, view: &ReferralView, back: &str) -> Option<Task> {
    let item = &view.item;
    let here = context.caller.facility.as_str();
    let mut open: Vec<_> = item.offers.iter().collect();
    open.retain(|it| it.answer() == OfferAnswer::Open && it.service.facility_name() == here);
    if let Some(offer) = open.first().filter(|_| item.routine) {
        let answers = html! {
            (inbox::answer::accept_buttons(context, item.id, offer))
            (inbox::answer::decline_link(context, item.id))
        };
        return Some(Task::new(t!("web-referral-task-answer"), answers));
    }
    if !open.is_empty() {
        let answers =
            offers::render_answers(context, &item.name, &open, view.directory.get(here), &[]);
        return Some(Task::new(t!("web-referral-task-answer"), answers));
    }

    if let Some(owed) = awaited(item).filter(|_| view.receiver() != here)
        && owed.status() == api::v1::AcknowledgementStatus::Overdue
    {
        let call = Button::call(&view.directory.get(&owed.ward).telephone).map(Button::main);
        return Some(Task::new(t!("web-desk-telephone-now"), ui::optional(call)));
    }

    let record = |action| record::main_button(context, item.commitment.id(), action, back);
    let (title, action) = match (item.stage(), view.is_for_bed()) {
        _ if view.receiver() != here => return None,
        _ if awaited(item).is_some() => {
            (t!("web-referral-task-acknowledge"), incoming::acknowledge_button(context, item))
        }
        (_, true) if view.is_due() => {
            (t!("web-referral-task-arrival"), record(BookingAction::Arrival))
        }
        (Stage::Arrived, true) => {
            let button = Button::submit(t!(context, "web-referral-admit")).main();
            let title = if item.alert == 0 {
                t!("web-referral-task-admit")
            } else {
                t!("diversion-advice-arrived")
            };
            (title, button.post("referral-admit", with("id", item.id)))
        }
        (Stage::Admitted, true) => (t!("web-referral-next-care"), record(BookingAction::Discharge)),
        (Stage::Arrived | Stage::Admitted, false) => {
            (t!("web-referral-next-care"), record(BookingAction::Seen))
        }
        // Reception records the arrival for an appointment, on its day.
        _ => return None,
    };
    Some(Task::new(title, action))
}
