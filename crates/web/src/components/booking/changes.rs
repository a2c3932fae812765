//! Confirms, releases, cancels, restores and moves holds and bookings.

use super::{BookingView, requested_booking_name, url};
use crate::components::layout;
use crate::components::page::Page;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Flag, with};
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Confirmation, Notice};
use api::names::{Name, NameField};
use api::v1::CommitmentStatus as Status;
use i18n::t;
use maud::html;
use serde::Deserialize;

#[derive(Deserialize)]
struct Cancellation {
    undo: Flag,
    following: Flag,
}

/// Redirects to the booking in the `id` field.
pub fn redirect_to_booking(context: &RequestContext<'_>) -> PageResult {
    layout::redirect(&url(context.fields.text("id")))
}

/// Confirms a hold, turning it into a booking.
pub async fn confirm(context: &RequestContext<'_>) -> PageResult {
    let name = requested_booking_name(context)?;
    let fencing = context.required_field("fencing")?;
    rpc_write!(context, Bookings.confirm_hold(ConfirmHoldRequest { name, fencing }))?;
    redirect_to_booking(context)
}

/// Releases a hold.
pub async fn release(context: &RequestContext<'_>) -> PageResult {
    let name = requested_booking_name(context)?;
    let fencing = context.required_field("fencing")?;
    rpc_write!(context, Bookings.release_hold(ReleaseHoldRequest { name, fencing }))?;
    redirect_to_booking(context)
}

/// Asks for confirmation before cancelling, since someone else may take the place as soon as it is
/// free.
pub async fn confirm_cancellation(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    if booking.commitment.status() != Status::Booked {
        return redirect_to_booking(context);
    }

    let commitment = &booking.commitment;
    let title = t!(context, "web-booking-cancel-booking-2");
    let search = !commitment.referral.is_empty() && context.portal == Some(Portal::Desk);
    let search = ui::optional(search.then(|| t!(context, "web-desk-cancelling-searches-again")));
    let question = Confirmation {
        question: title,
        consequences: &[&t!(context, "web-booking-cancel-frees-place"), &search],
        confirm: Button::submit(t!(context, "web-booking-yes-cancel")),
        keep: Button::link(t!(context, "web-booking-no-keep"), url(commitment.id)),
    };
    let following = Button::submit(t!(context, "web-booking-cancel-following-visits"));

    let content = html! {
        (question.render())
        @if !commitment.series.is_empty() { (following.value("following", 1)) }
        (booking.alerts(context))
        (Card::default().part(booking.facts(context).rows()))
    };
    let form = ui::form("cancel", with("id", commitment.id), content);
    Page::new(title).own_heading().render(context, form)
}

/// Cancels a booking, optionally with the `following` visits of its series, or undoes a
/// cancellation if `undo` is set.
pub async fn cancel(context: &RequestContext<'_>) -> PageResult {
    let name = requested_booking_name(context)?;
    let form: Cancellation = context.form()?;
    if form.undo.is_set() {
        return undo_cancellation(context, name).await;
    }
    if form.following.is_set() {
        rpc_write!(context, Bookings.cancel_series(CancelSeriesRequest { name }))?;
    } else {
        rpc_write!(
            context,
            Bookings.cancel_booking(CancelBookingRequest { name, visit_only: true })
        )?;
    }
    redirect_to_booking(context)
}

async fn undo_cancellation(context: &RequestContext<'_>, name: String) -> PageResult {
    let recorded = Status::Cancelled.into();
    let reason = t!(context, "web-booking-cancelled-mistake-2").to_owned();
    let response = rpc_write!(
        context,
        Bookings.correct_booking(CorrectBookingRequest { name, recorded, reason })
    )?;
    if response.still_cancelled.is_empty() {
        return redirect_to_booking(context);
    }
    report_still_cancelled(context, &response.still_cancelled)
}

/// Says which visits of a series were not restored with the booking in the `id` field.
pub fn report_still_cancelled(context: &RequestContext<'_>, names: &[String]) -> PageResult {
    let numbers: Vec<_> = names.iter().map(|name| name.id()).collect();
    let text = t!(context, "web-booking-visits-series-remain", numbers = numbers.join(", "));
    let label = t!(context, "web-booking-view-appointment");
    let body =
        Notice::warning(text).action(Button::link(label, url(context.fields.text("id"))).main());
    context.page(t!(context, "web-booking-booking-restored"), body)
}

#[derive(Deserialize)]
struct Move {
    r#move: u64,
    following: Flag,
}

/// Moves the booking in the `move` field to a place, optionally with the `following` visits of its
/// series. Returns the URL of the new booking.
pub async fn move_to(context: &RequestContext<'_>, place: &str) -> Result<String, PageError> {
    let form: Move = context.form()?;
    let name = Name::Booking(form.r#move).to_string();
    if form.following.is_set() {
        let place = place.to_owned();
        let response =
            rpc_write!(context, Bookings.transfer_series(TransferSeriesRequest { name, place }))?;
        return Ok(url(response.bookings.first().required("bookings")?.id));
    }
    let candidates = crate::request::calls::single_candidate(place);
    let response = rpc_write!(
        context,
        Bookings.transfer_booking(TransferBookingRequest { name, candidates })
    )?;
    Ok(url(response.grants.first().required("grants")?.id))
}
