//! The call list: the patients whom no message reached.

use super::contacts::{Contacts, fetch_deliveries, name_and_phone};
use super::details;
use super::period::Clinic;
use crate::components::patients::PatientsByCase;
use crate::components::{booking, datetime, forms, layout};
use crate::limits::ROWS_MAX;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use i18n::{Message, t};
use maud::{Markup, html};
use std::cmp::Reverse;
use wire::names::last_segment;
use wire::v1::{self, DeliveryStatus, ErrorReason, MessageKind};

/// Lists the patients to call, soonest appointment first, and those who were called.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let clinic = Clinic::fetch(context).await?;
    let unreached = fetch_deliveries(context, true).await?;
    let deliveries = fetch_deliveries(context, false).await?;
    let mut all = crate::ward::fetch_active_bookings(context, context.read_consistency()).await?;
    // Cancelled appointments are not among the active ones. Fetch those still to call first.
    let mut cancelled: Vec<_> =
        deliveries.values().filter(|it| it.kind() == MessageKind::Cancellation).collect();
    cancelled.sort_by_key(|delivery| delivery.status() == DeliveryStatus::Called);
    for delivery in cancelled.into_iter().take(ROWS_MAX) {
        match context.fetch_booking(&delivery.name, context.read_consistency()).await {
            Err(error) if error.reason() == Some(ErrorReason::Forgotten) => {}
            response => all.extend(response?.commitment.filter(|it| it.end_time.is_some())),
        }
    }
    all.sort_by_key(|booking| (datetime::moment(booking.slot_start_time), booking.id));
    let to_call: Vec<_> = all.iter().filter(|one| unreached.contains_key(&one.id)).collect();
    let call_time = |booking: &v1::Commitment| {
        let call = deliveries.get(&booking.id).filter(|one| one.status() == DeliveryStatus::Called);
        call.map(|call| datetime::moment(call.update_time))
    };
    let mut called: Vec<_> = all.iter().filter(|one| call_time(one).is_some()).collect();
    called.sort_by_key(|booking| Reverse(call_time(booking)));
    let shown = to_call.iter().take(ROWS_MAX).chain(called.iter().take(ROWS_MAX));
    let shown: Vec<_> = shown.copied().collect();
    let contacts = Contacts::with_deliveries(context, &shown, deliveries).await;
    let care = care_calls(context).await?;
    let row = |booking: &&v1::Commitment| row(context, &clinic, &contacts, booking);
    let body = html! {
        p.hint { (t!(context, "web-clinic-calls-hint")) }
        div id="calls" data-live {
            (care.pending)
            (forms::list_with_count(t!(context, "web-clinic-calls-pending"),
                to_call.iter().map(row)))
            @if to_call.is_empty() && care.pending.0.is_empty() {
                p { (t!(context, "web-clinic-calls-empty")) }
            }
            @if !called.is_empty() {
                (forms::list_with_count(t!(context, "web-clinic-calls-made"),
                    called.iter().map(row)))
            }
            (care.made)
        }
    };
    context.live_page(t!(context, "web-clinic-calls"), "live", body)
}

fn row(
    context: &RequestContext<'_>,
    clinic: &Clinic,
    contacts: &Contacts,
    booking: &v1::Commitment,
) -> Markup {
    let delivery = contacts.delivery(booking).cloned().unwrap_or_default();
    let fields = with("id", booking.id);
    html! {
        p {
            (contacts.render(context, clinic, booking)) br;
            (context.delivery_tag(delivery.status()))
            @if let Some(subject) = call_topic(delivery.kind()) { " " (context.translate(subject)) }
        }
        div.actions {
            @if delivery.status() == DeliveryStatus::Called {
                (forms::button("calls", fields, t!(context, "web-clinic-undo")))
            } @else {
                @if details::is_editable(booking) {
                    a href=(fields.to_url("details")) { (t!(context, "web-clinic-details-edit")) }
                }
                @let label = t!(context, "web-clinic-calls-reached");
                (forms::button("calls", fields.with("reached", 1), label))
            }
        }
    }
}

/// The lists of calls about results and medicines. A list without rows is empty markup.
struct CareCalls {
    pending: Markup,
    made: Markup,
}

async fn care_calls(context: &RequestContext<'_>) -> Result<CareCalls, PageError> {
    let mut pending = fetch_care_deliveries(context, true).await?;
    // A patient who relies on a wrong result, or may travel in vain, comes first.
    pending.sort_by_key(|delivery| {
        matches!(delivery.kind(), MessageKind::ResultReleased | MessageKind::MedicineReserved)
    });
    let mut made = fetch_care_deliveries(context, false).await?;
    made.retain(|delivery| delivery.status() == DeliveryStatus::Called);
    made.sort_by_key(|delivery| Reverse(datetime::moment(delivery.update_time)));

    let shown = pending.iter().take(ROWS_MAX).chain(made.iter().take(ROWS_MAX));
    let patients = context.fetch_patients(shown.map(|delivery| &delivery.name).collect()).await;
    let list = |title: &str, deliveries: &[v1::Delivery]| {
        let rows = deliveries.iter().map(|delivery| care_row(context, &patients, delivery));
        html! { @if !deliveries.is_empty() { (forms::list_with_count(title, rows)) } }
    };
    Ok(CareCalls {
        pending: list(t!(context, "web-clinic-calls-results-pending"), &pending),
        made: list(t!(context, "web-clinic-calls-results-made"), &made),
    })
}

async fn fetch_care_deliveries(
    context: &RequestContext<'_>,
    unreached_only: bool,
) -> Result<Vec<v1::Delivery>, PageError> {
    let mut all = Vec::new();
    for medicines in [false, true] {
        let listed: Vec<v1::Delivery> = rpc_list!(
            context,
            Messages
                .list_deliveries(ListDeliveriesRequest {
                    parent: context.caller.facility.clone(),
                    consistency: context.read_consistency(),
                    unreached_only,
                    results: !medicines,
                    medicines,
                })
                .deliveries
        );
        all.extend(listed);
    }
    Ok(all)
}

fn care_row(
    context: &RequestContext<'_>,
    patients: &PatientsByCase,
    delivery: &v1::Delivery,
) -> Markup {
    let number = last_segment(&delivery.name);
    let fields = with("name", &delivery.name).with("kind", delivery.kind);
    let (title, fields) = match delivery.sequence {
        Some(it) => (t!(context, "web-care-line-number", number), fields.with("sequence", it)),
        None => (t!(context, "web-clinic-calls-result", number), fields),
    };

    html! {
        p {
            (name_and_phone(context, patients, &delivery.name))
            (title)
            @if let Some(pharmacy) = &delivery.pharmacy {
                @let until = context.date_time(delivery.expire_time, &pharmacy.time_zone);
                " · " (t!(context, "web-clinic-calls-pickup", name = pharmacy.display_name, until))
            }
            br;
            (context.delivery_tag(delivery.status()))
            @if let Some(subject) = call_topic(delivery.kind()) { " " (context.translate(subject)) }
        }
        div.actions {
            @if delivery.status() == DeliveryStatus::Called {
                (forms::button("calls", fields, t!(context, "web-clinic-undo")))
            } @else {
                @let label = t!(context, "web-clinic-calls-reached");
                (forms::button("calls", fields.with("reached", 1), label))
            }
        }
    }
}

/// Returns what the clerk must tell the patient by phone, in place of an undelivered message of
/// this kind.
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

/// Records a call about the booking `id`, or about the result or line `name`. Unless the `reached`
/// field is set, the patient goes back on the call list.
pub async fn record(context: &RequestContext<'_>) -> PageResult {
    let (name, kind) = if context.fields.has("name") {
        (context.required_field("name")?, context.required_field("kind")?)
    } else {
        (booking::requested_booking_name(context)?, MessageKind::Unspecified.into())
    };
    let sequence = context.fields.has("sequence").then(|| context.required_field("sequence"));
    let sequence = sequence.transpose()?;
    let reached = context.fields.has("reached");

    let response = rpc_write!(
        context,
        Messages.record_call(RecordCallRequest { name, reached, kind, sequence })
    )?;
    layout::redirect(&with("at", response.revision).to_url("calls"))
}
