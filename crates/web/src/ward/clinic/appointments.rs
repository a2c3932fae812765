//! One appointment at this facility: booking it, showing it, and swapping it with another.

use super::period::Clinic;
use super::{details, services, stranded};
use crate::components::booking::{self, BookingView};
use crate::components::page::Page;
use crate::components::{card, consent, hours, layout, teleconsultation};
use crate::request::calls::{facility_prefix, single_candidate};
use crate::request::context::RequestContext;
use crate::request::error::{PageResult, Required};
use crate::request::fields::{Fields, with};
use crate::ui::{self, Button, Card, Field, Item, Notice};
use i18n::{Message, t};
use maud::{Render, html};
use serde::Deserialize;
use wire::names::last_segment;
use wire::v1::{self, CommitmentStatus as Status};

/// Lists the services in which to book.
pub async fn choose_service(context: &RequestContext<'_>) -> PageResult {
    let clinic = Clinic::fetch(context).await?;
    context.page(t!(context, "web-front-book"), services::links(&clinic, "hours"))
}

/// Renders a service's free days and times, for a new appointment or the one in the `move` field.
pub async fn choose_time(context: &RequestContext<'_>) -> PageResult {
    let offer = |slot: Fields, hour: &str| match slot.has("move") {
        true => Button::submit(hour).post("reschedule", slot),
        false => Button::link(hour, slot.to_url("keep")).render(),
    };
    hours::page(context, offer).await
}

/// Asks for the patient of the chosen slot, and holds it. The hold's page confirms it.
pub async fn hold(context: &RequestContext<'_>) -> PageResult {
    let slot = hours::require_slot(context).await?;
    let typed = context.fields.text("card").trim();
    let failure = card::identify(context, typed).err().filter(|_| context.is_post());
    if !context.is_post() || failure.is_some() {
        let field = Field::text("card", t!(context, "web-care-patient-box"))
            .hint(context.date_time(slot.start_time.required("start_time")?, &slot.time_zone))
            .error(failure.map(|failure| failure.message(context)))
            .button(Button::submit(t!(context, "web-desk-hold")).main());
        let field = field.value(typed).required().autofocus(true);
        let form = ui::form("keep", context.fields.only(&["service", "start", "by"]), field);
        return context.page(t!(context, "web-front-book"), ui::panel(form));
    }

    let (person, _) = card::register(context).await?;
    let legs = vec![v1::Leg { candidates: single_candidate(&slot.name) }];
    let request_id = context.request_id(1)?;
    let granted = rpc!(
        context,
        Bookings.create_hold(CreateHoldRequest { legs, person, ask_person: true, request_id })
    )?;
    layout::redirect(&booking::url(granted.grants.first().required("grants")?.id))
}

/// Returns a field for a booking's number.
pub fn number_field(context: &RequestContext<'_>, name: &str, label: Message) -> Field {
    let field = Field::input("number", name, context.translate(label)).min(0).required();
    let button = Button::submit(t!(context, "web-ward-show"));
    field.hint(t!(context, "web-ward-booking-number-27")).button(button)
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
    let is_own_hold =
        commitment.status() == Status::Held && commitment.author == context.caller.author;

    let id = with("id", commitment.id);
    let hours = with("service", &commitment.service).with("move", commitment.id).to_url("hours");
    let cancel = Button::link(t!(context, "web-booking-cancel-booking"), id.to_url("cancel"));
    let actions = html! {
        @if is_changeable { (Button::link(t!(context, "web-desk-change-day-time"), hours)) }
        (ui::action_menu(context, "booking-menu", html! {
            (teleconsultation::modality_buttons(context, &booking)) @if is_changeable { (cancel) }
        }))
    };
    let saved = Notice::success(t!(context, "web-clinic-details-saved"));
    let other = number_field(context, "other", t!("web-ward-exchange-another-appointment"));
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

    let confirm = Button::submit(t!(context, "web-ward-yes-exchange")).main();
    let confirm = confirm.post("exchange", with("id", id).with("other", other));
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
    let name = format!("bookings/{}", form.id);
    let other = format!("bookings/{}", form.other);
    let response =
        rpc_write!(context, Bookings.exchange_bookings(ExchangeBookingsRequest { name, other }))?;

    let mut rows = Vec::new();
    for moved in response.exchanged {
        let v1::Commitment { id, transferred_from, slot_start_time, time_zone, .. } = moved;
        let was = last_segment(&transferred_from);
        let when = context.date_time(slot_start_time.required("slot_start_time")?, &time_zone);
        rows.push(Item::link(t!(context, "web-ward-number-now", was, id, when), booking::url(id)));
    }
    let body = html! {
        @for number in response.in_the_way.iter().map(|name| last_segment(name)) {
            (Notice::warning(t!(context, "web-ward-patients-another-appointment", number)))
        }
        (Card::default().list(rows))
    };
    context.page(t!(context, "web-ward-appointments-exchanged"), body)
}
