//! Books an appointment at the user's own facility: the service, the time, then the patient.

use super::period::Clinic;
use crate::components::forms::{self, TextInput};
use crate::components::{booking, card, hours, layout};
use crate::request::calls::single_candidate;
use crate::request::context::RequestContext;
use crate::request::error::PageResult;
use crate::request::fields::{Fields, with};
use i18n::t;
use maud::html;
use wire::v1;

/// Lists the services that offer appointments.
pub async fn services(context: &RequestContext<'_>) -> PageResult {
    let clinic = Clinic::fetch(context).await?;
    let links = clinic.services().map(|service| {
        let url = with("service", &service.name).to_url("hours");
        (clinic.service_label(context, &service.name), url)
    });
    let body = html! {
        @if clinic.services().next().is_none() { p { (t!(context, "web-clinic-no-services")) } }
        @else { (forms::link_list(links)) }
    };
    context.page(t!(context, "web-front-book"), body)
}

/// Renders a service's free days and times, for a new appointment or the one in the `move` field.
pub async fn times(context: &RequestContext<'_>) -> PageResult {
    let offer = |slot: Fields, hour: &str| {
        if slot.has("move") {
            forms::button("reschedule", slot, hour)
        } else {
            html! { a.button href=(slot.to_url("keep")) { (hour) } }
        }
    };
    hours::page(context, offer).await
}

/// Asks for the patient of the chosen slot.
pub async fn patient_form(context: &RequestContext<'_>) -> PageResult {
    let slot = hours::require_slot(context).await?;
    let input = TextInput {
        name: "card",
        label: t!(context, "web-care-patient-box"),
        hint: &context.date_time(slot.start_time, &slot.time_zone),
        value: "",
        error: None,
        button: t!(context, "web-desk-hold"),
    };
    let fields = context.fields.only(&["service", "start", "by"]);
    context.page(t!(context, "web-front-book"), forms::form("keep", fields, html! { (input) }))
}

/// Holds the slot. The hold's page confirms it, and asks for the patient's consent if necessary.
pub async fn hold(context: &RequestContext<'_>) -> PageResult {
    let slot = hours::require_slot(context).await?;
    let (person, _) = card::register(context).await?;

    let legs = vec![v1::Leg { candidates: single_candidate(&slot.name) }];
    let request_id = context.request_id(1)?;
    let granted = rpc!(
        context,
        Bookings.create_hold(CreateHoldRequest { legs, person, ask_person: true, request_id })
    )?;
    layout::redirect(&booking::grant_url(&granted))
}
