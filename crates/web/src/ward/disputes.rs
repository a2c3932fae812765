//! The worklist of disputed bookings, such as those that the hospital's own system has rejected.

use super::cases;
use crate::components::{booking, datetime, layout};
use crate::limits::DISPUTES_MAX;
use crate::request::calls;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Item, Notice, Tag};
use api::Order as _;
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::{Html, html};

/// Returns whether a patient is expected for a booking that the facility disputes.
pub fn is_open(booking: &v1::Commitment) -> bool {
    booking.status() == Status::Booked && !booking.dispute_reason.is_empty()
}

/// Renders a link to the worklist if any of these bookings is on it.
pub fn render_alert(context: &RequestContext<'_>, bookings: &[v1::Commitment]) -> Html {
    let count = bookings.iter().filter(|booking| is_open(booking)).count();
    let link = html! { a href="disputes" { (t!(context, "web-ward-disputes-count", count)) } };
    html! { div id="disputes" data-live { @if count > 0 { (Notice::warning(link)) } } }
}

/// Lists the disputed bookings: beds first, then appointments by time.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let facility = context.own_facility().await?;
    let all = super::fetch_active_bookings(context, calls::linearizable()).await?;
    let mut open: Vec<_> = all.iter().filter(|booking| is_open(booking)).collect();
    open.order_by_key(|one| (one.number == 0, one.slot_start_time.map(datetime::moment), one.id));
    let total = open.len();
    open.truncate(DISPUTES_MAX);
    let patients = context.fetch_patients(open.iter().map(|it| &it.name).collect()).await;

    let mut rows = Vec::new();
    for booking in open {
        let alternative = fetch_alternative(context, booking).await?;
        let time = booking.slot_start_time.map(|time| context.date_time(time, &booking.time_zone));
        let row = Item::new(context.patient_name(&patients, &booking.name)).meta(&[
            &cases::case_link(context, &booking.referral, booking.id),
            &context.service_label(&facility, &booking.service),
            &ui::optional(time),
            &ui::optional(patients.details(&booking.name).map(|it| ui::telephone(&it.phone))),
        ]);
        let actions = render_actions(context, booking, alternative);
        rows.push(row.detail(Tag::warning(&booking.dispute_reason)).end(actions));
    }

    let body = html! {
        @if let Some(id) = context.fields.parsed::<u64>("resolved") {
            @let text = t!(context, "web-ward-disputes-resolved", id);
            (ui::undo(context, text, "disputes", with("id", id).with("undo", 1)))
        }
        @if rows.is_empty() {
            (ui::empty_state(Icon::Ok, t!(context, "web-ward-disputes-none"), ""))
        } @else { (Card::default().body(t!(context, "web-ward-disputes-hint")).list(rows)) }
        @if total > DISPUTES_MAX { p { (t!(context, "web-ward-disputes-count", count = total)) } }
    };
    context.page(t!(context, "web-ward-disputes"), body)
}

/// Finds another slot of an appointment's service.
async fn fetch_alternative(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
) -> Result<Option<v1::Slot>, PageError> {
    if booking.slot_start_time.is_none() {
        return Ok(None);
    }

    let parent = booking.name.clone();
    let found =
        rpc!(context, Bookings.get_stranded_bookings(GetStrandedBookingsRequest { parent }))?;
    Ok(found.bookings.into_iter().flat_map(|it| it.places).find(|it| it.service == booking.service))
}

/// Renders the ways to repair a booking: honour it, move it within the facility, or cancel it.
fn render_actions(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    slot: Option<v1::Slot>,
) -> Html {
    let id = || with("id", booking.id);
    let move_button = slot.and_then(|slot| {
        let time = context.date_time(slot.start_time?, &slot.time_zone);
        let fields = id().with("service", slot.service).with("place", slot.name);
        Some(Button::submit(t!(context, "web-ward-move-time", time)).post("move", fields))
    });
    let cancel = match booking.slot_start_time {
        Some(_) => Button::link(t!(context, "web-booking-cancel-booking"), id().to_url("cancel")),
        None => Button::link(t!(context, "web-ward-cannot-receive"), id().to_url("withdraw")),
    };

    let others = html! { (ui::optional(move_button)) (cancel) };
    html! {
        (Button::submit(t!(context, "web-ward-disputes-resolve")).post("disputes", id()))
        (ui::action_menu(context, &format!("booking-{}", booking.id), others))
    }
}

/// Withdraws the dispute of the booking `id`, or opens it again if `undo` is set.
pub async fn resolve(context: &RequestContext<'_>) -> PageResult {
    let name = booking::requested_booking_name(context)?;
    if context.fields.has("undo") {
        let reason = t!(context, "web-ward-disputes-reopened").to_owned();
        rpc_write!(context, Bookings.dispute_booking(DisputeBookingRequest { name, reason }))?;
        return layout::redirect("disputes");
    }
    rpc_write!(context, Bookings.dispute_booking(DisputeBookingRequest { name, withdraw: true }))?;
    layout::redirect(&with("resolved", context.fields.text("id")).to_url("disputes"))
}
