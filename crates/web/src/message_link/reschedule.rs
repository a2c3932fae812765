//! Rescheduling from a message's link: the patient picks a time, and then confirms it.

use super::{Step, page_url, portal_link};
use crate::components::{datetime, hours, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::translation::capitalize;
use crate::ui::{self, Button, Field, Notice, Picker};
use i18n::{Message, t};
use maud::{Html, html};
use prost_types::Timestamp;

fn chosen_time(step: &Step) -> Option<Timestamp> {
    Some(Timestamp { seconds: step.start?.into(), nanos: 0 })
}

/// Returns the title and content of the current step. After a rejection, that is the list again.
pub async fn step(
    context: &RequestContext<'_>,
    token: &str,
    step: &Step,
    zone: &str,
) -> Result<(Message, Html), PageError> {
    let url = page_url(token);
    let token = token.to_owned();
    let first_date = step.date.clone();
    let free =
        rpc!(context, Messages.get_linked_times(GetLinkedTimesRequest { token, first_date }))?;
    let others = html! { @for start in &free.other_start_times {
        @let when = context.date_time(*start, zone);
        (Notice::warning(t!(context, "web-message-move-other-visit", when)))
    } };

    let moves = with("move", 1);
    if let Some(start) = chosen_time(step).filter(|_| !context.is_post()) {
        let question = html! {
            h2 { (t!(context, "web-message-move-to", when = context.date_time(start, zone))) }
            (others)
            (Button::submit(t!(context, "web-message-move-yes")).main()
                .post(&url, moves.clone().with("start", start.seconds)))
            (Button::link(t!(context, "web-message-go-back"), moves.to_url(&url)))
        };
        return Ok((t!("web-message-move-title"), question));
    }

    let date = |time: &Timestamp| hours::local_date(*time, zone);
    let days = free.start_times.chunk_by(|one, next| date(one) == date(next));
    let button = |time: &Timestamp| {
        Button::submit(datetime::format_hour(*time, zone)).value("start", time.seconds)
    };
    let later = Field::input("date", "date", t!(context, "web-message-move-from"))
        .value(&free.next_date)
        .button(Button::submit(t!(context, "web-message-move-more")));

    let list = html! {
        (others)
        @for (index, day) in days.enumerate() {
            (ui::disclosure(&format!("day-{index}"), capitalize(&context.format_date(day[0], zone)),
                index == 0, Picker::Hours.form(&url, &moves, day.iter().map(button))))
        }
        @if free.start_times.is_empty() {
            p { (t!(context, "web-message-move-none")) } (portal_link(context))
        }
        @if !free.next_date.is_empty() { form action=(url) { (ui::hidden_inputs(&moves)) (later) } }
        (Button::link(t!(context, "web-message-move-keep"), &url))
    };
    Ok((t!("web-message-move"), list))
}

/// Moves the appointment, and redirects to its new link.
pub async fn submit(context: &RequestContext<'_>, token: &str, step: &Step) -> PageResult {
    let token = token.to_owned();
    let start_time = chosen_time(step);
    let moved = rpc_write!(
        context,
        Messages.move_linked_booking(MoveLinkedBookingRequest { token, start_time })
    )?;
    layout::redirect(&with("moved", 1).to_url(&page_url(&moved.token)))
}
