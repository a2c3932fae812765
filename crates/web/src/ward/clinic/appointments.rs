//! One appointment at this facility: its slip, and swapping it with another.

use super::{details, stranded};
use crate::components::booking::{self, BookingView};
use crate::components::page::Page;
use crate::components::{consent, teleconsultation};
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Field, Item, Notice};
use api::names::{Name, NameField};
use api::v1::{self, CommitmentStatus as Status};
use i18n::t;
use maud::html;
use serde::Deserialize;

/// Renders the booking in the `id` field.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    let commitment = &booking.commitment;
    let remote = teleconsultation::details(context, &booking).await?;
    let patients = context.fetch_patients(vec![&commitment.name]).await;

    // A ward also sees the return that it booked at a referral's origin, but cannot change it.
    let is_return_elsewhere = !commitment.referral.is_empty()
        && commitment.service.facility_name() != context.caller.facility;
    let is_changeable = commitment.status() == Status::Booked
        && commitment.slot_start_time.is_some()
        && !is_return_elsewhere;
    let is_own_hold =
        commitment.status() == Status::Held && commitment.author == context.caller.author;

    let id = with("id", commitment.id);
    let hours = with("move", commitment.id).to_url("day");
    let cancel = Button::link(t!(context, "web-booking-cancel-booking"), id.to_url("cancel"));
    let actions = html! {
        @if is_changeable { (Button::link(t!(context, "web-desk-change-day-time"), hours)) }
        (ui::action_menu(context, "booking-menu", html! {
            (teleconsultation::modality_buttons(context, &booking)) @if is_changeable { (cancel) }
        }))
    };
    let saved = Notice::success(t!(context, "web-clinic-details-saved"));
    let other =
        Field::input("number", "other", t!(context, "web-ward-exchange-another-appointment"))
            .hint(t!(context, "web-ward-booking-number-27"))
            .button(Button::submit(t!(context, "web-ward-show")))
            .min(0)
            .required();
    let body = html! {
        @if context.fields.has("saved") { (saved) }
        @if is_own_hold { (consent::request_card(context, &booking)) }
        (remote)
        (ui::optional(details::card(context, &patients, commitment)))
        (booking.slip(context))
        @if is_own_hold { (booking.hold_buttons(context)) }
        @if is_changeable && commitment.joint_count == 1 {
            div.screen { (ui::panel(ui::filter_form("exchange", &id, other))) }
        }
    };
    Page::new(&booking.title(context)).actions(actions).render(context, body)
}

#[derive(Deserialize)]
struct Exchange {
    id: u64,
    other: u64,
}

/// Shows both bookings before swapping them, since a mistyped number would move the wrong patient.
pub async fn confirm_exchange(context: &RequestContext<'_>) -> PageResult {
    let Exchange { id, other } = context.form()?;
    let first = BookingView::fetch_with_group(context, id).await?;
    let second = BookingView::fetch_with_group(context, other).await?;

    let confirm = Button::submit(t!(context, "web-ward-yes-exchange"))
        .main()
        .post("exchange", with("id", id).with("other", other));
    let body = html! {
        div.split.halves { @for (moved, to) in [(&first, &second), (&second, &first)] { div.column {
            @let times = [to.commitment.slot_start_time, to.commitment.slot_end_time];
            (ui::optional(crate::care::move_warning(context, &moved.commitment, times)))
            (moved.slip(context))
        } } }
        (stranded::confirmation_bar(context, confirm, &booking::url(id)))
    };
    Page::new(t!(context, "web-ward-exchange-two-appointments")).wide().render(context, body)
}

/// Swaps the two appointments and shows their new numbers.
pub async fn exchange(context: &RequestContext<'_>) -> PageResult {
    let form: Exchange = context.form()?;
    let name = Name::Booking(form.id).to_string();
    let other = Name::Booking(form.other).to_string();
    let response =
        rpc_write!(context, Bookings.exchange_bookings(ExchangeBookingsRequest { name, other }))?;

    let mut rows = Vec::new();
    for moved in response.exchanged {
        let v1::Commitment { id, transferred_from, slot_start_time, time_zone, .. } = moved;
        let was = transferred_from.id();
        let when = context.date_time(slot_start_time.required("slot_start_time")?, &time_zone);
        rows.push(Item::link(t!(context, "web-ward-number-now", was, id, when), booking::url(id)));
    }
    let body = html! {
        @for number in response.in_the_way.iter().map(|name| name.id()) {
            (Notice::warning(t!(context, "web-ward-patients-another-appointment", number)))
        }
        (Card::default().list(rows))
    };
    context.page(t!(context, "web-ward-appointments-exchanged"), body)
}
