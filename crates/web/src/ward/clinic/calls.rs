//! The call list: the patients whom no message reached.

use super::contacts::{Contacts, Subject, fetch_deliveries};
use super::period::Clinic;
use super::{details, messages};
use crate::components::page::Page;
use crate::components::recovery::{self, Part};
use crate::components::{datetime, layout};
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Flag, with};
use crate::ui::{self, Button, Card, Icon, Item};
use api::Order as _;
use api::names::{Name, NameField};
use api::v1::{self, DeliveryStatus, ErrorReason, MessageKind};
use i18n::{Message, t};
use maud::html;
use serde::Deserialize;
use std::cmp::Reverse;

/// A message that a call replaces.
struct Call {
    delivery: v1::Delivery,
    /// `None` for a result or a medicine.
    booking: Option<v1::Commitment>,
}

/// Lists the patients to call, soonest appointment first, and those who were called.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let clinic = &Clinic::fetch(context).await?;
    let active = clinic.active_bookings().await?;
    let mut care = fetch_calls(context, &active, true).await?;
    let mut visits: Vec<_> = care.extract_if(.., |call| call.booking.is_some()).collect();
    let mut made = fetch_calls(context, &active, false).await?;

    // A patient who relies on a wrong result, or may travel in vain, comes first.
    let good_news = [MessageKind::ResultReleased, MessageKind::MedicineReserved];
    care.order_by_key(|call| good_news.contains(&call.delivery.kind()));
    visits.order_by_key(|call| call.booking.as_ref()?.slot_start_time.map(datetime::moment));
    made.order_by_key(|call| Reverse(call.delivery.update_time.map(datetime::moment)));
    let lists = [
        (t!(context, "web-clinic-calls-results-pending"), &care),
        (t!(context, "web-clinic-calls-pending"), &visits),
        (t!(context, "web-clinic-calls-made"), &made),
    ];

    let mut records = Vec::new();
    for Call { delivery, booking } in lists.iter().flat_map(|(_, all)| all.iter().take(ROWS_MAX)) {
        records.push(booking.as_ref().map_or(&delivery.name, |booking| &booking.name));
    }
    let contacts = Contacts::fetch_names(clinic, records).await;

    let (restored, has_lost) = Box::pin(recovery::render(context, Part::Calls)).await;

    let body = html! { (restored) div.column id="calls" data-live {
        (messages::offer(&contacts, visits.iter().flat_map(|it| &it.booking), with("calls", 1)))
        @if care.is_empty() && visits.is_empty() && !has_lost {
            (ui::panel(ui::empty_state(Icon::Ok, t!(context, "web-clinic-calls-empty"), "")))
        }
        @for (title, calls) in lists.iter().filter(|(_, calls)| !calls.is_empty()) {
            (Card::new(title).counted_list(calls.iter().map(|call| row(&contacts, call))))
        }
    } };
    let page = Page::new(t!(context, "web-clinic-calls")).wide().live("live");
    page.subtitle(t!(context, "web-clinic-calls-hint")).render(context, body)
}

/// Fetches the calls to make, or else those that were made.
async fn fetch_calls(
    context: &RequestContext<'_>,
    active: &[v1::Commitment],
    is_pending: bool,
) -> Result<Vec<Call>, PageError> {
    let mut calls = Vec::new();
    let mut lookups = 0;
    for subject in [Subject::Result, Subject::Medicine, Subject::Booking] {
        let mut deliveries = fetch_deliveries(context, subject, is_pending).await?;
        deliveries.retain(|delivery| is_pending || delivery.status() == DeliveryStatus::Called);

        for delivery in deliveries {
            let id = delivery.name.number().filter(|_| subject == Subject::Booking);
            let mut booking = active.iter().find(|it| Some(it.id) == id).cloned();
            // A cancelled appointment is not among the active ones.
            if delivery.kind() == MessageKind::Cancellation && lookups < ROWS_MAX {
                lookups += 1;
                match context.fetch_booking(&delivery.name, context.read_consistency()).await {
                    Err(error) if error.reason() == Some(ErrorReason::Forgotten) => {}
                    response => booking = response?.commitment,
                }
            }
            if booking.is_some() || subject != Subject::Booking {
                calls.push(Call { delivery, booking });
            }
        }
    }
    Ok(calls)
}

fn row(contacts: &Contacts<'_>, Call { delivery, booking }: &Call) -> Item {
    let context = contacts.clinic.context;
    let v1::Delivery { name, kind, sequence, .. } = delivery;
    let pickup = delivery.pharmacy.as_ref().zip(delivery.expire_time).map(|(pharmacy, time)| {
        let until = context.date_time(time, &pharmacy.time_zone);
        t!(context, "web-clinic-calls-pickup", name = pharmacy.display_name, until)
    });
    let facts = ui::meta(&[&contacts.phone(name), &contacts.number(name), &ui::optional(pickup)]);
    let record = with("name", name).with("kind", kind);
    let record = sequence.iter().fold(record, |all, sequence| all.with("sequence", sequence));
    let (item, fields) = match booking {
        Some(booking) => (contacts.call_item(booking), with("id", booking.id)),
        None => (Item::new(contacts.title(name)).detail(facts), record),
    };

    let topic = call_topic(delivery.kind()).map(|topic| context.translate(topic));
    let item = item.detail(ui::optional(topic));
    if delivery.status() == DeliveryStatus::Called {
        let undo = Button::submit(t!(context, "web-clinic-undo")).icon(Icon::Undo).quiet();
        return item.end(undo.post("calls", fields));
    }

    let editable = booking.as_ref().filter(|booking| details::is_editable(booking));
    let reached = Button::submit(t!(context, "web-clinic-calls-reached")).icon(Icon::Ok);
    let status = match booking {
        Some(booking) => contacts.delivery_tag(booking, delivery),
        None => context.delivery_tag(delivery.status()),
    };
    item.end(status)
        .end(ui::optional(editable.map(|booking| details::edit_link(context, booking).quiet())))
        .end(reached.post("calls", fields.with("reached", 1)))
}

/// Returns what the clerk must tell the patient in place of an undelivered message.
const fn call_topic(kind: MessageKind) -> Option<Message> {
    match kind {
        MessageKind::Unspecified => None,
        MessageKind::Confirmation => Some(t!("web-clinic-calls-confirmation")),
        MessageKind::Reminder => Some(t!("web-clinic-calls-reminder")),
        MessageKind::Offer => Some(t!("web-clinic-calls-offer")),
        MessageKind::Change => Some(t!("web-clinic-calls-change")),
        MessageKind::Cancellation => Some(t!("web-clinic-calls-cancellation")),
        MessageKind::ResultReleased => Some(t!("web-clinic-calls-result-released")),
        MessageKind::ResultCorrected => Some(t!("web-clinic-calls-result-corrected")),
        MessageKind::ResultWithdrawn => Some(t!("web-clinic-calls-result-withdrawn")),
        MessageKind::MedicineReserved => Some(t!("web-clinic-calls-medicine-reserved")),
        MessageKind::MedicineReleased => Some(t!("web-clinic-calls-medicine-released")),
    }
}

/// A call about the booking `id`, or about the result or medicine `name`.
#[derive(Deserialize)]
struct CallForm {
    id: Option<u64>,
    name: Option<String>,
    #[serde(default)]
    kind: i32,
    sequence: Option<u32>,
    reached: Flag,
}

/// Records a call. Unless the patient was reached, they go back on the list.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let CallForm { id, name, kind, sequence, reached } = context.form()?;
    let name = name.or(id.map(|id| Name::Booking(id).to_string())).ok_or(PageError::NotFound)?;

    let response = rpc_write!(
        context,
        Messages.record_call(RecordCallRequest { name, kind, sequence, reached: reached.is_set() })
    )?;
    layout::redirect(&with("at", response.revision).to_url("calls"))
}
