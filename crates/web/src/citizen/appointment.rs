//! The page of one appointment: its slip and the patient's actions.

use crate::components::booking::{self, Booking};
use crate::components::{consent, forms, frame, remote};
use crate::request::failure::Answer;
use crate::request::fields::with;
use crate::request::visit::Visit;
use crate::request::workplace::HOME;
use i18n::t;
use maud::{Markup, html};
use wire::names::code;
use wire::v1::{CommitmentStatus as Status, Disposal};

/// Renders the page of the booking in the `id` field.
pub async fn page(visit: &Visit<'_>) -> Answer {
    let booking = Booking::named(visit).await?;
    let (it, id) = (&booking.it, with("id", booking.it.id));
    let remote = remote::shown(visit, &booking).await?;
    let mut successor = None;
    // A booking that was moved before feature level 9 does not name its successor.
    if it.status() == Status::Transferred && it.transferred_to.is_empty() {
        let mut own = super::own(visit).await?.commitments.into_iter();
        successor = own.find(|one| code(&one.transferred_from) == it.id.to_string());
    }
    let body = html! {
        @if let Some(new) = successor {
            @let label = t!(visit, "web-booking-see-new-appointment-number", successor = new.id);
            p { a.button.main href=(booking::address(new.id)) { (label) } }
        }
        @if it.undecided_time.is_some() {
            @let times = [it.undecided_time, it.slot_start_time].into_iter().flatten();
            @let due = visit.when(times.min_by_key(|time| time.seconds), booking.zone());
            (forms::alarm(&t!(visit, "web-citizen-permission-coverage-booking", due)))
            div.actions {
                (forms::main_button("decide", id.clone().with("keep", 1),
                    t!(visit, "web-citizen-i-keep")))
                (forms::button("decide", id.clone(), t!(visit, "web-citizen-i-give-up")))
            }
        }
        (booking.slip(visit))
        (remote)
        (consent::question(visit, &booking))
        @if it.status() == Status::Held && booking.question().is_none() { (booking.decide(visit)) }
        @if it.status() == Status::Booked { (actions(visit, &booking)) }
        @if super::family::is_offered(visit, "receipt") {
            p.screen {
                a href=(id.to("receipt")) { (t!(visit, "web-citizen-download-signed-receipt")) }
            }
        }
        p.screen { a href=(HOME) { (t!(visit, "web-citizen-back-my-appointments")) } }
    };
    visit.page(&booking.title(visit), body)
}

fn actions(visit: &Visit<'_>, booking: &Booking) -> Markup {
    let calendar = with("id", booking.it.id).to("calendar");
    let it = &booking.it;
    let is_remote = booking.is_from_home();
    html! {
        @if !is_remote { p { (t!(visit, "web-citizen-bring-credential-curp")) } }
        @if !it.transferred_from.is_empty() {
            p { (t!(visit, "web-citizen-replaces-number", number = code(&it.transferred_from))) }
        }
        @if it.attending_time.is_some() { (forms::done(t!(visit, "web-citizen-said-come"))) }
        div.actions {
            @if let Some(to) = super::book::moving(booking) {
                @if !it.stranded {
                    a.button.main href=(calendar) { (t!(visit, "web-citizen-add-my-calendar")) }
                    @if it.attending_time.is_none() {
                        (forms::button("attend", with("id", it.id),
                            t!(visit, "web-citizen-say-i-come")))
                    }
                }
                a.button.main[it.stranded] href=(to) { (t!(visit, "web-citizen-move-appointment")) }
                @let start = crate::components::when::moment(it.slot_start_time).seconds();
                a.button href={ (to) "&part=0&before=" (start) } {
                    (t!(visit, "web-citizen-look-earlier"))
                }
            }
            @if let Some(at) = booking.there().position.filter(|_| !is_remote) {
                // An external link that the user chooses to follow. It sends only the facility's
                // position.
                @let map = with("mlat", at.latitude).with("mlon", at.longitude).with("zoom", 16);
                a.button href=(map.to("https://www.openstreetmap.org/")) { (t!(visit,
                    "web-citizen-way-map")) }
            }
            (booking.print_or_cancel(visit))
        }
    }
}

/// Keeps or releases a booking whose legal basis has ended.
pub async fn decide(visit: &Visit<'_>) -> Answer {
    let disposal = if visit.fields.has("keep") { Disposal::Keep } else { Disposal::Release }.into();
    let (name, given) = (booking::name(visit)?, consent::given(visit));
    change!(visit, Consents.decide_booking(DecideBookingRequest { name, disposal, given }))?;
    frame::see(&booking::address(visit.fields.text("id")))
}

/// Confirms the patient's attendance.
pub async fn attend(visit: &Visit<'_>) -> Answer {
    let (name, attending) = (booking::name(visit)?, Some(true));
    change!(visit, Bookings.confirm_attendance(ConfirmAttendanceRequest { name, attending }))?;
    frame::see(&booking::address(visit.fields.text("id")))
}
