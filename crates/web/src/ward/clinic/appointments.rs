//! One appointment at this facility, and swapping it with another.

use super::details;
use crate::components::booking::{self, BookingView};
use crate::components::forms::TextInput;
use crate::components::{consent, forms, teleconsultation};
use crate::request::calls::facility_prefix;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use i18n::{Message, t};
use maud::{Markup, html};
use wire::v1::CommitmentStatus as Status;

fn number_input(context: &RequestContext<'_>, name: &str, label: Message) -> Markup {
    let label = context.translate(label);
    let hint = t!(context, "web-ward-booking-number-27");
    let button = t!(context, "web-ward-show");
    TextInput { name, label, hint, value: "", error: None, button }.render_with_focus(false)
}

/// Renders the form that looks up an appointment by number.
pub fn lookup_form(context: &RequestContext<'_>) -> Markup {
    let input = number_input(context, "id", t!("web-ward-find-appointment"));
    html! { form action="booking" { (input) } }
}

/// Renders the booking in the `id` field.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    let commitment = &booking.commitment;
    let remote = teleconsultation::details(context, &booking).await?;
    let patients = context.fetch_patients(vec![&commitment.name]).await;
    // A ward also sees the return that it booked at a referral's origin, but cannot change it.
    let is_return_elsewhere = !commitment.referral.is_empty()
        && facility_prefix(&commitment.service) != context.caller.facility;
    let is_changeable = commitment.status() == Status::Booked
        && commitment.slot_start_time.is_some()
        && !is_return_elsewhere;
    let body = html! {
        @if context.fields.has("saved") {
            (forms::success(t!(context, "web-clinic-details-saved")))
        }
        @if details::is_editable(commitment) { (details::summary(context, &patients, commitment)) }
        (booking.slip(context))
        @if commitment.status() == Status::Held && commitment.author == context.caller.author {
            (consent::request_card(context, &booking))
            (booking.hold_buttons(context))
        }
        (remote)
        (teleconsultation::modality_buttons(context, &booking))
        @if is_changeable {
            @let to = with("id", commitment.id).to_url("cancel");
            @let query = with("service", &commitment.service).with("move", commitment.id);
            div.actions.screen {
                a.button href=(query.to_url("hours")) { (t!(context, "web-desk-change-day-time")) }
                a.button href=(to) { (t!(context, "web-booking-cancel-booking")) }
            }
        }
        @if is_changeable && commitment.joint_count == 1 {
            form.screen action="exchange" {
                (forms::hidden_inputs(&with("id", commitment.id)))
                (number_input(context, "other", t!("web-ward-exchange-another-appointment")))
            }
        }
    };
    context.page(&booking.title(context), body)
}

/// Shows the bookings in the `id` and `other` fields and asks for confirmation before swapping
/// them, since a mistyped number would move the wrong patient.
pub async fn confirm_exchange(context: &RequestContext<'_>) -> PageResult {
    let first = BookingView::from_id_field(context).await?;
    let other = BookingView::fetch_with_group(context, context.required_field("other")?).await?;
    let both = context.fields.only(&["id", "other"]);
    let column = |moved: &BookingView, to: &BookingView| {
        let times = [to.commitment.slot_start_time, to.commitment.slot_end_time];
        let warning = crate::care::move_warning(context, &moved.commitment, times);
        html! { div { (moved.slip(context)) (warning.unwrap_or_default()) } }
    };
    let body = html! {
        div.columns { (column(&first, &other)) (column(&other, &first)) }
        div.actions {
            (forms::main_button("exchange", both, t!(context, "web-ward-yes-exchange")))
            a.button href=(booking::url(first.commitment.id)) {
                (t!(context, "web-ward-change-nothing"))
            }
        }
    };
    context.page(t!(context, "web-ward-exchange-two-appointments"), body)
}

/// Swaps the two appointments and shows their new numbers.
pub async fn exchange(context: &RequestContext<'_>) -> PageResult {
    let name = booking::requested_booking_name(context)?;
    let other = format!("bookings/{}", context.required_field::<u64>("other")?);
    let response =
        rpc_write!(context, Bookings.exchange_bookings(ExchangeBookingsRequest { name, other }))?;
    let both = response.exchanged.iter().map(|moved| {
        let previous = wire::names::last_segment(&moved.transferred_from);
        let when = context.date_time(moved.slot_start_time, &moved.time_zone);
        (
            t!(context, "web-ward-number-now", was = previous, id = moved.id, when),
            booking::url(moved.id),
        )
    });
    let body = html! {
        @for other in &response.in_the_way {
            (forms::alert(&t!(context, "web-ward-patients-another-appointment",
                number = wire::names::last_segment(other))))
        }
        (forms::link_list(both))
    };
    context.page(t!(context, "web-ward-appointments-exchanged"), body)
}
