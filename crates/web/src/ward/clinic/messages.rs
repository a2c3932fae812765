//! Turning the messages about visits on or off.

use super::contacts::Contacts;
use crate::components::layout;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::{Fields, with};
use crate::ui::{Button, Icon, Notice};
use api::names::Name;
use api::v1;
use i18n::t;
use ledger::limits::LISTED_VISITS_MAX;
use maud::{Html, html};

const PAGE: &str = "visit-messages";

/// Renders the button that turns one visit's messages on or off, and returns to its panel.
pub fn toggle(context: &RequestContext<'_>, booking: &v1::Commitment, filters: Fields) -> Html {
    let label =
        if booking.silent { t!("web-messages-turn-on") } else { t!("web-messages-turn-off") };
    let fields = filters.with("ids", booking.id).with("visit", booking.id);
    let button = Button::submit(context.translate(label)).icon(Icon::Phone).quiet();
    button.post(PAGE, fields.with_some("enabled", booking.silent.then_some(1)))
}

/// Offers to send messages in place of calls, to those of these patients who can receive them.
/// `next` has the field `calls`, or the agenda's fields to return to.
pub fn offer<'a>(
    contacts: &Contacts<'_>,
    bookings: impl Iterator<Item = &'a v1::Commitment>,
    next: Fields,
) -> Html {
    let context = contacts.clinic.context;
    let reachable = bookings.filter(|booking| {
        let details = contacts.patients.details(&booking.name);
        booking.silent && details.is_some_and(|it| !it.phone.is_empty() || !it.email.is_empty())
    });
    let ids: Vec<_> = reachable.take(LISTED_VISITS_MAX).map(|it| it.id.to_string()).collect();

    let fields = next.with("ids", ids.join(" ")).with("enabled", 1);
    let button = Button::submit(t!(context, "web-messages-turn-on")).post(PAGE, fields);
    html! { @if !ids.is_empty() {
        (Notice::warning(t!(context, "web-messages-offer", count = ids.len())).action(button))
    } }
}

/// Returns the value of `next` for [`offer`] that leads to the patients who lost their slots.
pub fn to_stranded(context: &RequestContext<'_>) -> Fields {
    with("panel", "stranded").with("date", context.fields.text("date"))
}

/// Sets the messages of the visits in the `ids` field.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    let ids = context.fields.text("ids").split(' ').map(|id| id.parse().map(Name::Booking));
    let bookings = ids.map(|name| name.map(|it| it.to_string())).collect::<Result<_, _>>();
    let response = rpc_write!(
        context,
        Clinics.set_visit_messages(SetVisitMessagesRequest {
            parent: context.caller.facility.clone(),
            bookings: bookings.map_err(|_| PageError::NotFound)?,
            enabled: Some(context.fields.has("enabled")),
        })
    )?;

    layout::redirect(&if context.fields.has("calls") {
        with("at", response.revision).to_url("calls")
    } else {
        let kept = ["date", "practitioner", "service", "status", "view", "visit", "panel"];
        context.fields.only(&kept).to_url("day")
    })
}
