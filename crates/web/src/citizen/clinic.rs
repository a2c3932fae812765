//! The patient's usual clinic, which the booking wizard offers first. It is the clinic stored in
//! their details, or else the clinic of their last appointment.

use super::{Paging, details, family, location};
use crate::components::{booking, layout, near, places};
use crate::limits::PLACES_SHOWN;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::request::fields::with;
use crate::ui::{self, Button, Notice};
use api::Order as _;
use api::v1::list_booking_history_request::By;
use api::v1::service_kind::Kind;
use api::v1::{self, commitment_change, event::Happening};
use i18n::t;
use maud::html;
use serde::Deserialize;
use std::cmp::Reverse;

/// The URL of the page for choosing a clinic. The server ignores the `choose` parameter.
pub const URL: &str = "clinic?choose=1";

/// Returns a facility's open outpatient services, each with its specialty.
pub fn outpatient_services(facility: &v1::Facility) -> impl Iterator<Item = (&v1::Service, i32)> {
    let open = facility.services.iter().filter(|entry| entry.status() == v1::ServiceStatus::Open);
    open.filter_map(|service| match service.kind?.kind? {
        Kind::Outpatient(specialty) => Some((service, specialty)),
        Kind::Bed(_) | Kind::Teleconsultation(_) => None,
    })
}

/// Returns whether a service is an outpatient service of this facility.
pub fn is_outpatient(facility: &v1::Facility, service: &str) -> bool {
    let kind = places::service_kind(facility, service).and_then(|kind| kind.kind);
    matches!(kind, Some(Kind::Outpatient(_)))
}

/// Fetches the patient's own clinic. Returns `None` if they have none that takes appointments, or
/// if a call fails: they can then still book by searching.
pub async fn fetch_own(
    context: &RequestContext<'_>,
    details: Option<&v1::PersonDetails>,
) -> Option<v1::Facility> {
    let has_services = |facility: &v1::Facility| outpatient_services(facility).next().is_some();
    if let Some(details) = details.filter(|details| !details.home_facility.is_empty()) {
        let facility = context.facility(&details.home_facility).await;
        return context.optional(t!("web-unavailable-facility"), facility).filter(has_services);
    }

    let services =
        context.optional(t!("web-unavailable-bookings"), booked_services(context).await)?;
    for service in services.iter().take(PLACES_SHOWN as usize) {
        let facility =
            context.optional(t!("web-unavailable-facility"), context.facility(service).await)?;
        if is_outpatient(&facility, service) && has_services(&facility) {
            return Some(facility);
        }
    }
    None
}

/// Returns the services of the patient's appointments at their own institution, latest booking
/// first. If the history cannot be read, returns those of the upcoming appointments.
async fn booked_services(context: &RequestContext<'_>) -> Result<Vec<String>, PageError> {
    if family::is_page_available(context, "seen")
        && let Ok(services) = services_in_history(context).await
    {
        return Ok(services);
    }
    let mut all = super::fetch_own_permissions(context).await?.commitments;
    all.retain(|entry| entry.slot_start_time.is_some() && entry.basis.is_none());
    all.order_by_key(|entry| Reverse(entry.id));
    Ok(all.into_iter().map(|entry| entry.service).collect())
}

async fn services_in_history(context: &RequestContext<'_>) -> Result<Vec<String>, PageError> {
    let by = Some(By::Person(context.caller.person.clone()));
    let history = rpc!(context, Bookings.list_booking_history(ListBookingHistoryRequest { by }))?;
    let events = history.histories.into_iter().flat_map(|history| history.events);
    let services = events.filter_map(|event| match event.happening? {
        Happening::Commitment(change) => (change.kind() == commitment_change::Kind::Granted
            && change.slot_start_time.is_some()
            && change.basis.is_none()
            && !change.service.is_empty())
        .then_some(change.service),
        _ => None,
    });
    Ok(services.collect())
}

/// Asks where the patient lives, and then offers the nearest clinics of their institution.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let title = t!(context, "web-citizen-which-clinic");
    if near::name(context).is_none() {
        let details = details::fetch_own(context).await;
        let form = location::form(context, &with("choose", 1), details.as_ref(), None);
        return context.page(title, form);
    }

    let (state, mut all) = location::own_facilities_near(context).await?;
    all.retain(|facility| outpatient_services(facility).next().is_some());
    let (shown, more) = context.form::<Paging>()?.split(context, &all, PLACES_SHOWN as usize);

    let body = html! {
        @if all.is_empty() {
            (Notice::warning(t!(context, "web-citizen-no-clinic-in-state", state = state.name)))
        }
        @for facility in shown { (ui::panel(html! {
            @let count = outpatient_services(facility).count();
            div {
                h2 { (facility.display_name) } small { (facility.address) }
                (ui::meta(&[&places::institution_label(&facility.institution),
                    &t!(context, "web-citizen-service-count", count)]))
            }
            (Button::submit(t!(context, "web-citizen-choose-this-clinic"))
                .post("clinic", with("facility", &facility.name)))
        })) }
        (more)
        (Button::link(t!(context, "web-citizen-search-near-another-town"), URL).quiet())
    };
    context.page(title, body)
}

#[derive(Deserialize)]
struct Choice {
    #[serde(default)]
    facility: String,
    id: Option<u64>,
}

/// Saves the `facility` field as the patient's usual clinic, or clears that choice if the field is
/// empty. Then redirects to the booking in the `id` field, if there is one.
pub async fn save(context: &RequestContext<'_>) -> PageResult {
    let Choice { facility: home_facility, id } = context.form()?;
    let clear = home_facility.is_empty().then(|| "home_facility".to_owned());
    let changed = v1::PersonDetails { home_facility, ..Default::default() };
    details::put(context, changed, clear.into_iter().collect()).await?;
    layout::redirect(&match id {
        Some(id) => format!("{}&clinic=1", booking::url(id)),
        None => details::SAVED_URL.to_owned(),
    })
}
