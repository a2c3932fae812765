//! A teleconsultation: each participant's time, how to join, and its fallback modalities.

use crate::components::booking::{self, BookingView};
use crate::components::{datetime, layout};
use crate::request::calls::linearizable;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::with;
use crate::request::portal::Portal;
use crate::ui::{self, Button, Card, Icon, Item, Notice};
use api::v1::{self, CommitmentStatus as Status, Modality};
use http::{HeaderValue, header};
use i18n::t;
use maud::{Html, html};
use output::tables::schedules;

/// Renders the teleconsultation details of a booking, if it is an active teleconsultation.
pub async fn details(
    context: &RequestContext<'_>,
    booking: &BookingView,
) -> Result<Html, PageError> {
    let commitment = &booking.commitment;
    let Some(visit) = booking.teleconsultation.as_ref().filter(|_| commitment.end_time.is_none())
    else {
        return Ok(html! {});
    };
    let services = visit.sides.iter().map(|slot| &slot.service).collect();
    let directory = context.fetch_directory(services).await?;

    let mut participants = Vec::new();
    for slot in visit.sides.iter().filter(|_| visit.sides.len() > 1) {
        let facility = directory.get(&slot.service);
        let hour = datetime::format_hour(slot.start_time.required("start_time")?, &slot.time_zone);
        let row = Item::new(format!("{hour}, {}", context.zone_label(&slot.time_zone)));
        let phone = ui::telephone(&facility.telephone);
        participants.push(row.meta(&[
            &context.kind_label(slot.kind),
            &facility.display_name,
            &phone,
        ]));
    }

    let in_person = visit.sides.first().filter(|_| commitment.modality() == Modality::InPerson);
    let join = match context.portal {
        Some(Portal::Citizen) if booking.is_from_home() => {
            join_button(context).post("join", with("id", commitment.id))
        }
        Some(Portal::Ward) => connect_button(context, commitment.id, ""),
        _ => room_link(context, &visit.video_link),
    };
    let modality = context.cell_text(schedules::modality(commitment.modality));
    let card = Card::new(t!(context, "web-consultation-modality", modality)).body(html! {
        @if commitment.patient_waiting && context.portal != Some(Portal::Citizen) {
            (Notice::success(t!(context, "web-video-patient-waiting")))
        }
        @if let Some(facility) = in_person.map(|slot| &directory.get(&slot.service).display_name) {
            p { (t!(context, "web-takes-place", facility)) }
        } @else { (connection(context, visit, &booking.facility, booking.zone(), &join)?) }
    });
    Ok(html! { (card.list(participants)) })
}

/// Renders how to connect. `join` is shown while the video room is open.
pub fn connection(
    context: &RequestContext<'_>,
    visit: &v1::Teleconsultation,
    facility: &v1::Facility,
    zone: &str,
    join: &Html,
) -> Result<Html, PageError> {
    Ok(html! {
        @if !visit.video_link.is_empty() { (join) }
        @if !visit.telephone.is_empty() {
            p { (t!(context, "web-telephone")) " " (ui::telephone(&visit.telephone)) }
        } @else if !visit.has_contact {
            p { (t!(context, "web-call-facility-find-out")) }
            (ui::optional(Button::call(&facility.telephone)))
        } @else if datetime::moment(visit.close_time.required("close_time")?) <= context.now {
            p { (t!(context, "web-time-connect-passed")) }
        } @else if visit.video_link.is_empty() {
            @let from = datetime::format_hour(visit.open_time.required("open_time")?, zone);
            @let until = datetime::format_hour(visit.close_time.required("close_time")?, zone);
            @let clocks = context.zone_label(zone);
            p { (t!(context, "web-page-show-how-connect", from, until, clocks)) }
        }
    })
}

/// Returns the button with which a patient joins from home.
pub fn join_button(context: &RequestContext<'_>) -> Button {
    Button::submit(t!(context, "web-join-video-call")).icon(Icon::Video).main()
}

fn room_link(context: &RequestContext<'_>, url: &str) -> Html {
    html! { (Button::link(t!(context, "web-join-video-call"), url).icon(Icon::Video).main()) }
}

/// Renders the doctor's button. It opens another tab, so that the day's list stays in view.
pub fn connect_button(context: &RequestContext<'_>, id: u64, patient: &str) -> Html {
    let label = html! {
        (t!(context, "web-video-connect")) @if !patient.is_empty() { span.sr { ": " (patient) } }
    };
    html! { (Button::link(label, with("id", id).to_url("connect")).main().new_tab()) }
}

async fn fetch_room_url(context: &RequestContext<'_>) -> Result<Option<String>, PageError> {
    let name = booking::requested_booking_name(context)?;
    let visit = context.fetch_booking(&name, linearizable()).await?.teleconsultation;
    Ok(visit.map(|visit| visit.video_link).filter(|url| !url.is_empty()))
}

/// Sends staff to the room of the booking `id`, or else to its page, which says when that opens.
pub async fn connect(context: &RequestContext<'_>) -> PageResult {
    match fetch_room_url(context).await? {
        Some(url) => layout::redirect(&url),
        None => booking::redirect_to_booking(context),
    }
}

/// Marks the patient of the booking `id` as waiting, and sends them to the room.
pub async fn join(context: &RequestContext<'_>) -> PageResult {
    let Some(url) = fetch_room_url(context).await? else {
        return booking::redirect_to_booking(context);
    };
    let name = booking::requested_booking_name(context)?;
    rpc_write!(context, Bookings.join_video_visit(JoinVideoVisitRequest { name }))?;
    enter_room(context, &url)
}

/// Answers a form with a page that goes on to the room. The content security policy forbids a form
/// to redirect to another site.
pub fn enter_room(context: &RequestContext<'_>, url: &str) -> PageResult {
    let mut response = context.page(t!(context, "web-video-entering"), room_link(context, url))?;
    if let Ok(refresh) = HeaderValue::try_from(format!("0; url={url}")) {
        response.headers_mut().insert(header::REFRESH, refresh);
    }
    Ok(response)
}

/// Renders the buttons with which staff change the modality.
pub fn modality_buttons(context: &RequestContext<'_>, booking: &BookingView) -> Html {
    let commitment = &booking.commitment;
    let all = [Modality::Video, Modality::Telephone, Modality::InPerson].map(i32::from);
    let is_active = matches!(commitment.status(), Status::Booked | Status::Arrived);
    html! { @if booking.teleconsultation.is_some() && is_active {
        @for other in all.into_iter().filter(|other| *other != commitment.modality) {
            @let modality = context.cell_text(schedules::modality(other));
            (Button::submit(t!(context, "web-switch-consultation", modality))
                .post("modality", with("id", commitment.id).with("modality", other)))
        }
    } }
}

/// Sets the `modality` of the teleconsultation `id`.
pub async fn set_modality(context: &RequestContext<'_>) -> PageResult {
    let name = booking::requested_booking_name(context)?;
    let modality = context.required_field("modality")?;
    rpc_write!(context, Bookings.set_modality(SetModalityRequest { name, modality }))?;
    booking::redirect_to_booking(context)
}
