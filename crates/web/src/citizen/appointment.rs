//! The page of one appointment: its slip and the patient's actions.

use super::{book, clinic, details, family, pending};
use crate::components::booking::{self, BookingView};
use crate::components::page::Page;
use crate::components::{consent, datetime, hours, layout, teleconsultation};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::translation::capitalize;
use crate::ui::{self, Button, Card, Icon, Item, NextStep, Notice};
use api::names::NameField;
use api::v1::{self, CommitmentStatus as Status, Disposal};
use i18n::t;
use maud::{Html, html};
use output::drawing::QrImage;
use prost_types::Timestamp;

/// Renders the page of the booking in the `id` field.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let mut booking = match BookingView::from_id_field(context).await {
        Err(failure) if failure.reason() == Some(v1::ErrorReason::Forgotten) => {
            let old: u64 = context.required_field("id")?;
            let id = context.current_booking_id(old).await?;
            return if id == old { Err(failure) } else { layout::redirect(&booking::url(id)) };
        }
        found => found?,
    };
    let details = details::fetch_own(context).await;
    let remote = teleconsultation::details(context, &booking).await?;

    // A booking that was moved before feature level 9 does not name the booking that replaced it,
    // so search the patient's bookings for that one.
    let old = &mut booking.commitment;
    if old.status() == Status::Transferred && old.transferred_to.is_empty() {
        let mut own = super::fetch_own_permissions(context).await?.commitments.into_iter();
        if let Some(new) = own.find(|it| it.transferred_from.number() == Some(old.id)) {
            old.transferred_to = new.name;
        }
    }

    render(context, &booking, details.as_ref(), &remote)
}

fn render(
    context: &RequestContext<'_>,
    booking: &BookingView,
    details: Option<&v1::PersonDetails>,
    remote: &Html,
) -> PageResult {
    let entry = &booking.commitment;
    let title = booking.title(context);
    let is_booked = entry.status() == Status::Booked;
    let is_confirmed = is_booked && !entry.stranded && entry.undecided_time.is_none();
    let when = html! { @if let Some(start) = entry.slot_start_time {
        b { (capitalize(&context.date_time(start, booking.zone()))) }
        br; (context.zone_label(booking.zone()))
    } };
    let patient =
        details.filter(|it| entry.person == context.caller.person && !it.full_name.is_empty());

    let body = html! {
        @if is_confirmed { (ui::success_panel(&title, when)) } @else { h1 { (title) } }
        (booking.alerts(context))
        @if context.fields.has("clinic") {
            (Notice::success(t!(context, "web-citizen-clinic-saved")))
        }
        @if is_confirmed && entry.attending_time.is_some() {
            (Notice::success(t!(context, "web-citizen-confirmed-attendance")))
        }
        (consent::request_card(context, booking))
        (ui::optional(keep_or_release(context, booking)))
        @if entry.status() == Status::Held && booking.pending_consent_request().is_none() {
            (booking.hold_buttons(context))
        }
        (remote)
        (booking::preparation_notice(context, booking.preparation()))
        (slip(context, booking, patient, is_confirmed))
        @if is_booked && !entry.transferred_from.is_empty() {
            @let number = entry.transferred_from.id();
            small { (t!(context, "web-citizen-replaces-number", number)) }
        }
        @if is_confirmed && !booking.is_from_home() {
            small { (t!(context, "web-citizen-bring-credential-curp")) }
        }
        @if is_booked && !details::has_contact(details)
            && family::is_page_available(context, "details") {
            (Button::link(t!(context, "web-citizen-add-contact"), "details").quiet())
        }
        (ui::action_bar(html! {
            @for button in actions(context, booking) { (button) }
            (ui::action_menu(context, "more", rare_actions(context, booking, details)))
        }))
    };
    Page::new(&title).own_heading().render(context, body)
}

fn slip(
    context: &RequestContext<'_>,
    booking: &BookingView,
    patient: Option<&v1::PersonDetails>,
    is_confirmed: bool,
) -> Card {
    let entry = &booking.commitment;
    let zone = booking.zone();
    let is_from_home = booking.is_from_home();
    let has_code = is_confirmed && !is_from_home;
    let number = html! { div.pad.row {
        @if has_code {
            img src=(with("id", entry.id).to_url("slip.png")) width="116" height="116"
                alt=(t!(context, "web-citizen-slip-qr-code", id = entry.id));
        }
        p {
            small { (t!(context, "web-booking-number")) } span.big { (entry.id) }
            @if has_code { small { (t!(context, "web-citizen-show-code-reception")) } }
        }
    } };

    let deadline = match entry.status() {
        Status::Held => Some(t!(context, "web-booking-hold-expires")),
        Status::Booked if entry.slot_start_time.is_none() => {
            Some(t!(context, "web-booking-arrive"))
        }
        _ => None,
    };
    let deadline = deadline.zip(entry.deadline_time).map(|(label, time)| {
        Item::new(label)
            .lead(Icon::Time)
            .meta(&[&context.date_time(time, zone), &context.zone_label(zone)])
    });
    let role = t!(context, "web-booking-patient");
    // In a teleconsultation, the practitioner's room can be in another facility.
    let shows_room = !is_from_home && booking.destination().name == booking.facility.name;
    let is_void =
        entry.stranded || hours::has_ended(booking) && entry.status() != Status::Fulfilled;
    let void = is_void.then(|| ui::Tag::warning(t!(context, "web-citizen-time-void")));
    let start = entry.slot_start_time.filter(|_| !is_confirmed);

    let rows = [
        start.map(|start| time_row(context, start, zone).detail(ui::optional(void))),
        patient.map(|it| Item::new(&it.full_name).lead(Icon::Card).meta(&[&role])),
        Some(service_row(context, booking.kind(), booking.practitioner.as_ref(), shows_room)),
        Some(hours::facility_row(booking.destination(), is_from_home)),
        deadline,
    ];
    Card::default().id("slip").part(number).list(rows.into_iter().flatten())
}

/// Renders when an appointment starts.
pub fn time_row(context: &RequestContext<'_>, start: Timestamp, zone: &str) -> Item {
    let when = capitalize(&context.date_time(start, zone));
    Item::new(when).lead(Icon::Calendar).meta(&[&context.zone_label(zone)])
}

/// Renders an appointment's specialty and doctor.
pub fn service_row(
    context: &RequestContext<'_>,
    kind: Option<v1::ServiceKind>,
    doctor: Option<&v1::DisplayName>,
    shows_room: bool,
) -> Item {
    let name = ui::optional(doctor.map(|it| &it.text));
    let room = ui::optional(doctor.filter(|_| shows_room).map(|it| &it.room));
    Item::new(context.kind_label(kind)).lead(Icon::User).meta(&[&name, &room])
}

/// Returns a PNG with the QR code of the booking number in the `id` field. The booking itself is
/// not read, so the response discloses nothing.
pub async fn qr_code(context: &RequestContext<'_>) -> PageResult {
    let picture = QrImage::encode_number(context.required_field("id")?).png(8);
    Ok(layout::content_response("image/png", picture.map_err(|_| PageError::NotFound)?))
}

/// Asks whether the patient keeps a booking whose legal basis has ended.
fn keep_or_release(
    context: &RequestContext<'_>,
    booking: &BookingView,
) -> Option<NextStep<'static>> {
    let due = context.date_time(pending::decision_deadline(&booking.commitment)?, booking.zone());
    let buttons = html! {
        (Button::submit(t!(context, "web-citizen-keep")).main().value("keep", 1))
        (Button::submit(t!(context, "web-citizen-release")))
    };

    Some(NextStep {
        turn: t!(context, "web-citizen-needs-answer"),
        title: t!(context, "web-citizen-want-place"),
        detail: html! { (t!(context, "web-citizen-consent-coverage-booking", due)) },
        action: ui::form("decide", with("id", booking.commitment.id), buttons),
    })
}

/// Returns the link to the page on which the patient picks another time for this appointment.
pub fn change_button(context: &RequestContext<'_>, entry: &v1::Commitment) -> Button {
    let url = with("service", &entry.service).with("move", entry.id).to_url("hours");
    Button::link(t!(context, "web-citizen-change"), url).main_if(entry.stranded)
}

/// Returns the actions that are always in view: at most three.
fn actions(context: &RequestContext<'_>, booking: &BookingView) -> Vec<Button> {
    let entry = &booking.commitment;
    let successor = entry.transferred_to.id();
    if !successor.is_empty() {
        let label = match entry.slot_start_time {
            Some(_) => t!(context, "web-booking-see-new-appointment-number", successor),
            None => t!(context, "web-booking-see-new-bed").to_owned(),
        };
        return vec![Button::link(label, booking::url(successor)).main()];
    } else if hours::has_ended(booking) {
        let label = t!(context, "web-citizen-book-another-appointment");
        return vec![Button::link(label, "book").main()];
    } else if entry.status() != Status::Booked {
        return Vec::new();
    }

    let mut buttons = Vec::new();
    let stands = !entry.stranded && entry.undecided_time.is_none();
    if stands && entry.slot_start_time.is_some() {
        let can_join = booking.teleconsultation.iter().any(|it| !it.video_link.is_empty());
        let url = with("id", entry.id).to_url("calendar");
        let calendar = Button::link(t!(context, "web-citizen-add-my-calendar"), url);
        buttons.extend((!can_join).then(|| calendar.icon(Icon::Calendar).main()));
    }
    if let Some(at) = booking.destination().position.filter(|_| stands && !booking.is_from_home()) {
        // The external map gets only the facility's position, and only if the user opens it.
        let map = with("mlat", at.latitude).with("mlon", at.longitude).with("zoom", 16);
        let url = map.to_url("https://www.openstreetmap.org/");
        buttons.push(Button::link(t!(context, "web-citizen-directions-map"), url));
    }
    buttons.extend(entry.slot_start_time.map(|_| change_button(context, entry)));
    buttons
}

fn rare_actions(
    context: &RequestContext<'_>,
    booking: &BookingView,
    details: Option<&v1::PersonDetails>,
) -> Html {
    let BookingView { commitment: entry, facility, .. } = booking;
    let id = with("id", entry.id);
    let upcoming = entry.slot_start_time.filter(|start| context.now < datetime::moment(*start));
    let search = book::nearby_search_fields(facility, &entry.service);
    let can_be_usual = details.is_none_or(|details| details.home_facility != facility.name)
        && clinic::is_outpatient(facility, &entry.service)
        && family::is_page_available(context, "clinic");

    html! {
        @if entry.status() == Status::Booked {
            @if upcoming.is_some() && entry.attending_time.is_none() && !entry.stranded {
                (Button::submit(t!(context, "web-citizen-confirm-my-attendance"))
                    .post("attend", id.clone()))
            }
            @if let Some((search, start)) = search.zip(upcoming) {
                (Button::link(t!(context, "web-citizen-look-earlier-date"),
                    search.with("move", entry.id).with("before", start.seconds).to_url("book")))
            }
            @if !entry.series.is_empty() {
                @let query = with("service", &entry.service).with("move", entry.id);
                (Button::link(t!(context, "web-booking-reschedule-following"),
                    query.with("following", 1).to_url("hours")))
            }
            @if !entry.study.is_empty() {
                @let url = with("id", entry.study.id()).to_url("study");
                (Button::link(t!(context, "web-care-see-study"), url))
            }
            @if can_be_usual {
                (Button::submit(t!(context, "web-citizen-save-usual-clinic"))
                    .post("clinic", id.clone().with("facility", &facility.name)))
            }
            (Button::print(t!(context, "web-booking-print")))
        }
        @if family::is_page_available(context, "receipt") {
            (Button::link(t!(context, "web-citizen-download-signed-receipt"), id.to_url("receipt")))
        }
        @if entry.status() == Status::Booked {
            hr; (Button::link(t!(context, "web-booking-cancel-booking"), id.to_url("cancel")))
        }
    }
}

/// Keeps or releases a booking whose legal basis has ended.
pub async fn submit_keep_or_release(context: &RequestContext<'_>) -> PageResult {
    let disposal =
        if context.fields.has("keep") { Disposal::Keep } else { Disposal::Release }.into();
    let name = booking::requested_booking_name(context)?;
    let given = consent::consent_statement(context);
    rpc_write!(context, Consents.decide_booking(DecideBookingRequest { name, disposal, given }))?;
    booking::redirect_to_booking(context)
}

/// Confirms the patient's attendance.
pub async fn confirm_attendance(context: &RequestContext<'_>) -> PageResult {
    let name = booking::requested_booking_name(context)?;
    let attending = Some(true);
    rpc_write!(context, Bookings.confirm_attendance(ConfirmAttendanceRequest { name, attending }))?;
    booking::redirect_to_booking(context)
}
