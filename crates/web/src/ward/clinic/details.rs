//! A booking's patient at the counter, with the links to their pages.

use crate::components::patients::PatientsByCase;
use crate::request::context::RequestContext;
use crate::request::fields::with;
use crate::ui::{self, Button, Card, Icon, Item};
use api::v1;
use i18n::t;
use maud::{Html, html};

/// Returns whether a booking has a patient whose details the counter can enter.
pub fn is_editable(booking: &v1::Commitment) -> bool {
    !booking.person.is_empty() && booking.end_time.is_none()
}

/// Renders a patient's contact details for the clerk to confirm, or says why they are withheld.
pub fn card(
    context: &RequestContext<'_>,
    patients: &PatientsByCase,
    booking: &v1::Commitment,
) -> Option<Html> {
    let url = with("booking", booking.id).to_url("patient");
    let item =
        Item::new(html! { a href=(url) { (context.patient_name(patients, &booking.name)) } });
    let item = match patients.details(&booking.name) {
        _ if !context.caller.details_enabled || !is_editable(booking) => return None,
        Some(it) if !it.phone.is_empty() => item.meta(&[&ui::telephone(&it.phone), &it.email]),
        Some(it) => item.meta(&[&t!(context, "web-clinic-no-phone"), &it.email]),
        None if !patients.is_withheld(&booking.name) => item,
        None => item.meta(&[&t!(context, "web-clinic-details-withheld")]),
    };

    let item = item.lead(ui::disc(Icon::User)).end(edit_link(context, booking).icon(Icon::Pen));
    Some(html! { div.screen { (Card::default().list([item])) } })
}

/// Returns the link to the form for a booking's patient.
pub fn edit_link(context: &RequestContext<'_>, booking: &v1::Commitment) -> Button {
    Button::link(t!(context, "web-clinic-details-edit"), with("id", booking.id).to_url("details"))
}
