//! Rescheduling from a message's link: the patient picks a time, and then confirms it.

use super::{page_url, portal_link};
use crate::components::{datetime, forms, layout};
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::translation::capitalize;
use i18n::{Message, t};
use ledger::model::Moment;
use maud::{Markup, html};
use prost_types::Timestamp;

/// Returns the time in the `start` field.
fn chosen_time(context: &RequestContext<'_>) -> Option<Timestamp> {
    let seconds: u32 = context.fields.parsed("start")?;
    wire::time::timestamp(Moment::from_seconds(seconds.into()))
}

/// Returns the title and content of the current step. After a rejection, that is the list again.
pub async fn step(
    context: &RequestContext<'_>,
    token: &str,
    zone: &str,
) -> Result<(Message, Markup), PageError> {
    let url = page_url(token);
    let token = token.to_owned();
    let first_date = context.fields.text("date").to_owned();
    let free =
        rpc!(context, Messages.get_linked_times(GetLinkedTimesRequest { token, first_date }))?;
    let others = html! { @for start in &free.other_start_times {
        @let when = context.date_time(Some(*start), zone);
        (forms::alert(&t!(context, "web-message-move-other-visit", when)))
    } };

    if let Some(start) = chosen_time(context)
        && !context.is_post()
    {
        let when = context.date_time(Some(start), zone);
        let fields = with("move", 1).with("start", start.seconds);
        let question = html! {
            p { strong { (t!(context, "web-message-move-to", when)) } }
            (others)
            (forms::main_button(&url, fields, t!(context, "web-message-move-yes")))
            a.button href=(with("move", 1).to_url(&url)) { (t!(context, "web-message-go-back")) }
        };
        return Ok((t!("web-message-move-title"), question));
    }

    let list = html! {
        (others)
        (times_by_day(context, &url, &free.start_times, zone))
        @if free.start_times.is_empty() {
            p { (t!(context, "web-message-move-none")) }
            (portal_link(context))
        }
        @if !free.next_date.is_empty() {
            form action=(url) {
                (forms::hidden_inputs(&with("move", 1)))
                label {
                    (t!(context, "web-message-move-from"))
                    input type="date" name="date" value=(free.next_date);
                }
                button { (t!(context, "web-message-move-more")) }
            }
        }
        a.button href=(url) { (t!(context, "web-message-move-keep")) }
    };
    Ok((t!("web-message-move"), list))
}

fn times_by_day(
    context: &RequestContext<'_>,
    url: &str,
    times: &[Timestamp],
    zone: &str,
) -> Markup {
    let local_zone = datetime::zone(zone);
    let date = |time: &Timestamp| local_zone.to_local(datetime::moment(Some(*time))).date;
    let days = times.chunk_by(|one, next| date(one) == date(next));
    html! { @for (index, day) in days.enumerate() {
        details open[index == 0] {
            summary { (capitalize(&context.format_day(date(&day[0])))) }
            div.hours { @for time in day {
                a.button href=(with("move", 1).with("start", time.seconds).to_url(url)) {
                    (datetime::format_hour(Some(*time), zone))
                }
            } }
        }
    } }
}

/// Moves the appointment, and redirects to its new link.
pub async fn submit(context: &RequestContext<'_>, token: &str) -> PageResult {
    let token = token.to_owned();
    let start_time = chosen_time(context);
    let moved = rpc_write!(
        context,
        Messages.move_linked_booking(MoveLinkedBookingRequest { token, start_time })
    )?;
    layout::redirect(&with("moved", 1).to_url(&page_url(&moved.token)))
}
