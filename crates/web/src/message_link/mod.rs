//! The page behind the link in a message, `m/TOKEN`, which needs no sign-in. A GET changes nothing,
//! because mail scanners open links.

mod reschedule;

use crate::components::booking::preparation_notice;
use crate::components::{datetime, hours, layout, teleconsultation};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult, Required};
use crate::request::fields::{Flag, with};
use crate::request::portal::{Portal, ROOT};
use crate::ui::{self, Button, Card, Notice};
use api::v1;
use api::v1::answer_link_request::Answer;
use api::v1::{CommitmentStatus as Status, ErrorReason, Modality};
use http::StatusCode;
use i18n::{Message, t};
use maud::{Html, ToHtml, html};
use serde::Deserialize;

/// The step that the patient is at.
#[derive(Deserialize)]
struct Step {
    cancel: Flag,
    #[serde(rename = "move")]
    moves: Flag,
    /// Whether the appointment has just been moved.
    moved: Flag,
    /// The new time, in seconds.
    start: Option<u32>,
    /// The first day whose times are listed.
    #[serde(default)]
    date: String,
}

/// Shows the appointment of a link, or submits the patient's answer.
pub async fn page(context: &RequestContext<'_>, token: &str) -> PageResult {
    let url = page_url(token);
    let step: Step = context.form()?;
    let mut rejection = None;
    if context.is_post() {
        match submit(context, token, &step).await {
            Ok(response) => return Ok(response),
            Err(error) if error.is_retryable() => return Err(error),
            Err(error) => rejection = Some(error),
        }
    }
    let linked = match fetch(context, token).await {
        Err(error) if error.reason() == Some(ErrorReason::UnknownLink) => {
            return expired_page(context);
        }
        linked => linked?,
    };
    let booking = linked.commitment.required("commitment")?;
    let facility = context.facility(&booking.place).await?;
    let zone = &booking.time_zone;

    let asks_to_move = step.moves.is_set() && is_changeable(context, &booking);
    let (title, next_step) = if asks_to_move {
        reschedule::step(context, token, &step, zone).await?
    } else {
        next_step(context, &booking, &url, step.cancel.is_set())?
    };
    let is_active =
        matches!(booking.status(), Status::Booked | Status::Arrived) && !booking.stranded;
    let can_connect = is_active && !step.cancel.is_set() && !asks_to_move;

    let body = html! {
        @if let Some(error) = &rejection { (Notice::error(error.message(context))) }
        @if is_active && step.moved.is_set() {
            (Notice::success(t!(context, "web-message-move-done")))
        }
        (appointment(context, &booking, &facility, linked.from_home))
        @if !asks_to_move { (preparation_notice(context, &linked.preparation)) }
        @if let Some(visit) = linked.teleconsultation.filter(|_| can_connect) {
            @let answer = with("answer", Answer::Join as i32);
            @let join = teleconsultation::join_button(context).post(&url, answer);
            (teleconsultation::connection(context, &visit, &facility, zone, &join)?)
            @if visit.has_contact && visit.telephone.is_empty()
                && visit.open_time.is_some_and(|open| context.now < datetime::moment(open)) {
                small { (t!(context, "web-message-reload-hint")) }
                (Button::link(t!(context, "web-message-reload"), &url))
            }
        }
        (next_step)
    };
    let mut response = context.page(context.translate(title), body)?;
    *response.status_mut() = rejection.map_or(StatusCode::OK, |error| error.status());
    Ok(response)
}

fn page_url(token: &str) -> String {
    format!("{ROOT}m/{token}")
}

async fn fetch(
    context: &RequestContext<'_>,
    token: &str,
) -> Result<v1::GetLinkedBookingResponse, PageError> {
    let token = token.to_owned();
    rpc!(context, Messages.get_linked_booking(GetLinkedBookingRequest { token }))
}

async fn submit(context: &RequestContext<'_>, token: &str, step: &Step) -> PageResult {
    if step.moves.is_set() {
        return reschedule::submit(context, token, step).await;
    }
    let answer: i32 = context.required_field("answer")?;
    rpc_write!(
        context,
        Messages.answer_link(AnswerLinkRequest { token: token.to_owned(), answer })
    )?;
    if answer == Answer::Join as i32
        && let Some(visit) = fetch(context, token).await?.teleconsultation
        && !visit.video_link.is_empty()
    {
        return teleconsultation::enter_room(context, &visit.video_link);
    }
    layout::redirect(&page_url(token))
}

fn is_changeable(context: &RequestContext<'_>, booking: &v1::Commitment) -> bool {
    let start = booking.slot_start_time.map(datetime::moment);
    booking.status() == Status::Booked && start.is_some_and(|start| context.now < start)
}

/// Returns the page's title, and what the patient can do now.
fn next_step(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    url: &str,
    asks_to_cancel: bool,
) -> Result<(Message, Html), PageError> {
    let confirm =
        |label| Button::submit(label).main().post(url, with("answer", Answer::Confirm as i32));
    let cancel = |label| Button::link(label, with("cancel", 1).to_url(url));
    let are_you_sure = |yes: Message| {
        let yes = Button::submit(context.translate(yes)).danger();
        html! {
            p { (t!(context, "web-message-place-goes-to-another")) }
            (yes.post(url, with("answer", Answer::Cancel as i32)))
            (Button::link(t!(context, "web-message-go-back"), url))
        }
    };
    let ended = |text: Message| html! { p { (context.translate(text)) } (portal_link(context)) };

    Ok(match booking.status() {
        Status::Arrived if booking.patient_waiting => {
            (t!("web-message-title"), Notice::success(t!(context, "web-message-waiting")).to_html())
        }
        Status::Booked if !is_changeable(context, booking) => {
            if booking.stranded {
                (t!("web-message-closed-title"), ended(t!("web-message-book-again")))
            } else {
                (t!("web-message-title"), html! {})
            }
        }
        Status::Held if asks_to_cancel => {
            (t!("web-message-decline-title"), are_you_sure(t!("web-message-decline-yes")))
        }
        Status::Booked if asks_to_cancel => {
            (t!("web-message-cancel-title"), are_you_sure(t!("web-message-cancel-yes")))
        }
        Status::Held => {
            let deadline = booking.deadline_time.required("deadline_time")?;
            let until = context.format_short_time(deadline, &booking.time_zone);
            let choices = html! {
                p { (t!(context, "web-message-held-until", until)) }
                @if !booking.replaces.is_empty() { p { (t!(context, "web-message-replaces")) } }
                (confirm(t!(context, "web-message-accept")))
                (cancel(t!(context, "web-message-decline")))
            };
            (t!("web-message-offer-title"), choices)
        }
        Status::Booked => {
            let choices = html! {
                @if booking.stranded { (Notice::error(t!(context, "web-message-closed"))) }
                @else if booking.attending_time.is_some() {
                    (Notice::success(t!(context, "web-message-confirmed")))
                } @else { (confirm(t!(context, "web-message-confirm"))) }
                (Button::link(t!(context, "web-message-move"), with("move", 1).to_url(url))
                    .main_if(booking.stranded))
                (cancel(t!(context, "web-message-cancel")))
            };
            if booking.stranded {
                (t!("web-message-closed-title"), choices)
            } else {
                (t!("web-message-title"), choices)
            }
        }
        Status::Cancelled | Status::Withdrawn => {
            (t!("web-message-cancelled-title"), ended(t!("web-message-book-again")))
        }
        Status::Released | Status::Expired => {
            (t!("web-message-released-title"), ended(t!("web-message-book-again")))
        }
        Status::Transferred => (t!("web-message-moved-title"), ended(t!("web-message-moved"))),
        _ => (t!("web-message-title"), ended(t!("web-message-nothing-to-answer"))),
    })
}

/// Renders when and where the appointment is.
fn appointment(
    context: &RequestContext<'_>,
    booking: &v1::Commitment,
    facility: &v1::Facility,
    is_from_home: bool,
) -> Card {
    let zone = &booking.time_zone;
    let is_over = booking.stranded
        || !matches!(booking.status(), Status::Held | Status::Booked | Status::Arrived);
    let how = match booking.modality() {
        Modality::Video if is_from_home => Some(t!("reminder-video-call")),
        Modality::Video => Some(t!("reminder-video-call-own-clinic")),
        Modality::Telephone => Some(t!("reminder-telephone-call")),
        Modality::InPerson | Modality::Unspecified => None,
    };

    let when = html! { @if let Some(start) = booking.slot_start_time { div.pad.row {
        @if is_over { s { (context.date_time(start, zone)) } } @else {
            (ui::optional(hours::date_tile(context, hours::local_date(start, zone))))
            div {
                p.big { (datetime::format_hour(start, zone)) }
                small { (context.zone_label(zone)) }
                @if let Some(how) = how { b { (context.translate(how)) } }
            }
        }
    } } };
    let number = ui::Tag::good(t!(context, "web-message-number", number = booking.id));
    Card::default().part(when).list([hours::facility_row(facility, is_from_home)]).foot(number)
}

fn portal_link(context: &RequestContext<'_>) -> Button {
    Button::link(t!(context, "web-message-portal"), Portal::Citizen.path()).main()
}

fn expired_page(context: &RequestContext<'_>) -> PageResult {
    let body = html! { p { (t!(context, "web-message-expired")) } (portal_link(context)) };
    let mut response = context.page(t!(context, "web-message-expired-title"), body)?;
    *response.status_mut() = StatusCode::NOT_FOUND;
    Ok(response)
}
