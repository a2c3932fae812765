//! The page of one appointment: its slip and the patient's actions.

use crate::components::booking::{self, BookingView};
use crate::components::{consent, forms, layout, teleconsultation};
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::with;
use crate::request::portal::HOME;
use i18n::t;
use maud::{Markup, html};
use wire::names::last_segment;
use wire::v1::{CommitmentStatus as Status, Disposal};

/// Renders the page of the booking in the `id` field.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let booking = BookingView::from_id_field(context).await?;
    let (commitment, id) = (&booking.commitment, with("id", booking.commitment.id));
    let remote = teleconsultation::details(context, &booking).await?;
    let mut successor = None;
    // A booking that was moved before feature level 9 does not name the booking that replaced it,
    // so search the patient's bookings for that one.
    if commitment.status() == Status::Transferred && commitment.transferred_to.is_empty() {
        let mut own = super::own_permissions(context).await?.commitments.into_iter();
        successor =
            own.find(|entry| last_segment(&entry.transferred_from) == commitment.id.to_string());
    }
    let body = html! {
        @if let Some(new) = successor {
            @let label = t!(context, "web-booking-see-new-appointment-number", successor = new.id);
            p { a.button.main href=(booking::url(new.id)) { (label) } }
        }
        @if commitment.undecided_time.is_some() {
            @let times =
                [commitment.undecided_time, commitment.slot_start_time].into_iter().flatten();
            @let due = context.date_time(times.min_by_key(|time| time.seconds), booking.zone());
            (forms::alert(&t!(context, "web-citizen-consent-coverage-booking", due)))
            div.actions {
                (forms::main_button("decide", id.clone().with("keep", 1),
                    t!(context, "web-citizen-keep")))
                (forms::button("decide", id.clone(), t!(context, "web-citizen-release")))
            }
        }
        (booking.slip(context))
        (remote)
        (consent::request_card(context, &booking))
        @if commitment.status() == Status::Held && booking.pending_consent_request().is_none() {
            (booking.hold_buttons(context))
        }
        @if commitment.status() == Status::Booked { (actions(context, &booking)) }
        @if super::family::is_page_available(context, "receipt") {
            p.screen {
                a href=(id.to_url("receipt")) {
                    (t!(context, "web-citizen-download-signed-receipt"))
                }
            }
        }
        p.screen { a href=(HOME) { (t!(context, "web-citizen-back-my-appointments")) } }
    };
    context.page(&booking.title(context), body)
}

fn actions(context: &RequestContext<'_>, booking: &BookingView) -> Markup {
    let calendar = with("id", booking.commitment.id).to_url("calendar");
    let commitment = &booking.commitment;
    let is_remote = booking.is_from_home();
    html! {
        @if !is_remote { p { (t!(context, "web-citizen-bring-credential-curp")) } }
        @if !commitment.transferred_from.is_empty() {
            p {
                (t!(context, "web-citizen-replaces-number",
                    number = last_segment(&commitment.transferred_from)))
            }
        }
        @if commitment.attending_time.is_some() {
            (forms::success(t!(context, "web-citizen-confirmed-attendance")))
        }
        div.actions {
            @if let Some(to) = super::book::reschedule_url(booking) {
                @if !commitment.stranded {
                    a.button.main href=(calendar) { (t!(context, "web-citizen-add-my-calendar")) }
                    @if commitment.attending_time.is_none() {
                        (forms::button("attend", with("id", commitment.id),
                            t!(context, "web-citizen-confirm-my-attendance")))
                    }
                }
                a.button.main[commitment.stranded] href=(to) {
                    (t!(context, "web-citizen-reschedule-appointment"))
                }
                @let start =
                    crate::components::datetime::moment(commitment.slot_start_time).seconds();
                a.button href={ (to) "&part=0&before=" (start) } {
                    (t!(context, "web-citizen-look-earlier-date"))
                }
            }
            @if let Some(position) = booking.destination().position.filter(|_| !is_remote) {
                // Link to an external map. Nothing is sent there unless the user follows the link,
                // and then only the facility's position.
                @let map = with("mlat", position.latitude)
                    .with("mlon", position.longitude)
                    .with("zoom", 16);
                a.button href=(map.to_url("https://www.openstreetmap.org/")) { (t!(context,
                    "web-citizen-directions-map")) }
            }
            (booking.print_cancel_buttons(context))
        }
    }
}

/// Keeps or releases a booking whose legal basis has ended.
pub async fn decide(context: &RequestContext<'_>) -> PageResult {
    let disposal =
        if context.fields.has("keep") { Disposal::Keep } else { Disposal::Release }.into();
    let (name, given) =
        (booking::requested_booking_name(context)?, consent::consent_statement(context));
    rpc_write!(context, Consents.decide_booking(DecideBookingRequest { name, disposal, given }))?;
    layout::redirect(&booking::url(context.fields.text("id")))
}

/// Confirms the patient's attendance.
pub async fn attend(context: &RequestContext<'_>) -> PageResult {
    let (name, attending) = (booking::requested_booking_name(context)?, Some(true));
    rpc_write!(context, Bookings.confirm_attendance(ConfirmAttendanceRequest { name, attending }))?;
    layout::redirect(&booking::url(context.fields.text("id")))
}
