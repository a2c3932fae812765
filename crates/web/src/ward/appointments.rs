//! One appointment at this facility, and swapping it with another.

use crate::components::booking::{self, Booking};
use crate::components::forms::Line;
use crate::components::{forms, remote};
use crate::request::failure::Answer;
use crate::request::fields::with;
use crate::request::visit::Visit;
use i18n::{Message, t};
use maud::{Markup, html};
use wire::v1::CommitmentStatus as Status;

fn number(visit: &Visit<'_>, name: &str, label: Message) -> Markup {
    let [label, hint, button] =
        [label, t!("web-ward-number-like-27"), t!("web-ward-show")].map(|text| visit.say(text));
    Line { name, label, hint, value: "", wrong: None, button }.shown(false)
}

/// Renders the form that looks up an appointment by number.
pub fn finder(visit: &Visit<'_>) -> Markup {
    html! { form action="booking" { (number(visit, "id", t!("web-ward-find-appointment"))) } }
}

/// Renders the booking in the `id` field.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let booking = Booking::named(visit).await?;
    let (it, remote) = (&booking.it, remote::shown(visit, &booking).await?);
    let body = html! {
        (booking.slip(visit))
        (remote)
        (remote::fall_backs(visit, &booking))
        @if it.status() == Status::Booked && it.slot_start_time.is_some() {
            @let to = with("id", it.id).to("cancel");
            p.screen { a.button href=(to) { (t!(visit, "web-booking-cancel-booking")) } }
        }
        @if it.status() == Status::Booked && it.slot_start_time.is_some() && it.joint_count == 1 {
            form.screen action="exchange" {
                (forms::hidden(&with("id", it.id)))
                (number(visit, "other", t!("web-ward-exchange-another-appointment")))
            }
        }
    };
    visit.page(&booking.title(visit), body)
}

/// Shows `id` and `other` for confirmation, since a mistyped number would move the wrong patient.
pub async fn ask_to_exchange(visit: &Visit<'_>) -> Answer {
    let one = Booking::named(visit).await?;
    let other = Booking::numbered(visit, visit.needs("other")?).await?;
    let both = visit.fields.only(&["id", "other"]);
    let body = html! {
        div.columns { div { (one.slip(visit)) } div { (other.slip(visit)) } }
        div.actions {
            (forms::main_button("exchange", both, t!(visit, "web-ward-yes-exchange")))
            a.button href=(booking::address(one.it.id)) { (t!(visit, "web-ward-change-nothing")) }
        }
    };
    visit.page(t!(visit, "web-ward-exchange-two-appointments"), body)
}

/// Swaps the two appointments and shows their new numbers.
pub async fn exchange(visit: &Visit<'_>) -> Answer {
    let (name, other) =
        (booking::name(visit)?, format!("bookings/{}", visit.needs::<u64>("other")?));
    let done = change!(visit, Bookings.exchange_bookings(ExchangeBookingsRequest { name, other }))?;
    let both = done.exchanged.iter().map(|one| {
        let (was, when) = (
            wire::names::code(&one.transferred_from),
            visit.when(one.slot_start_time, &one.time_zone),
        );
        (t!(visit, "web-ward-number-now", was, id = one.id, when), booking::address(one.id))
    });
    let body = html! {
        @for other in &done.in_the_way {
            (forms::alarm(&t!(visit, "web-ward-another-appointment-new",
                number = wire::names::code(other))))
        }
        (forms::choices(both))
    };
    visit.page(t!(visit, "web-ward-appointments-exchanged"), body)
}
