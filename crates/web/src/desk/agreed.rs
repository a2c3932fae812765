//! Enters a transfer that staff agreed by phone, for example during an outage. The clerk names the
//! ward, which a search may not list: it can be far away, or full because of this patient. The bed
//! is held and confirmed directly, because a referral could choose another ward.

use super::need::{self, CaseWithNeed};
use super::{patient, take};
use crate::components::page::Page;
use crate::components::{datetime, layout, places, suspensions};
use crate::downtime::fetch_hospitals;
use crate::request::context::RequestContext;
use crate::request::error::{PageError, PageResult};
use crate::ui::{self, Button, Field, Icon, Tag};
use crate::ward::is_ward;
use api::Order as _;
use api::convert::ward_table::ward_fit;
use api::names::NameField;
use api::time::timestamp;
use api::v1::{self, ErrorReason};
use i18n::t;
use input::values;
use maud::{Html, html};
use prost_types::Timestamp;

/// Lists a state's hospitals, each with a button for every ward.
pub async fn page(context: &RequestContext<'_>) -> PageResult {
    let case_need = CaseWithNeed::read(context).await?;
    let patient = patient::case_card(context, &case_need.case).await;
    let zone = datetime::zone(&context.own_facility().await?.time_zone);
    let state = context.chosen_state();
    let mut hospitals = fetch_hospitals(context, state).await?;
    hospitals.order_by(|a, b| a.display_name.cmp(&b.display_name));

    let title = t!(context, "web-desk-agreed");
    let now = zone.to_local(context.now);
    let hour = datetime::format_time_of_day(now.time.second_of_day() / 60);
    let agreed = match context.fields.text("agreed") {
        "" => format!("{}T{hour}", now.date),
        typed => typed.to_owned(),
    };
    let time = Field::input("datetime-local", "agreed", t!(context, "web-desk-agreed-time"));
    let wards = html! {
        // Without a disabled default button, Enter in the time field would book the first ward.
        button disabled hidden { (title) }
        (time.value(agreed).required())
        div.filters {
            (places::state_select(context, state))
            (Button::submit(t!(context, "web-desk-agreed-show")).value("show", 1))
        }
        h2 { (t!(context, "web-desk-agreed-wards")) }
        @for hospital in &hospitals { (render_hospital(context, &case_need, hospital)) }
        @if hospitals.is_empty() {
            (ui::empty_state(Icon::Bed, t!(context, "web-downtime-no-hospitals"), ""))
        }
    };
    let introduction = ui::panel(html! {
        h2 { (title) }
        p { (ui::triage(context, case_need.triage)) (context.need_label(Some(&case_need.need))) }
        p.soft { (t!(context, "web-desk-agreed-hint")) }
    });

    let body = html! { (patient) (introduction) (ui::form("agreed", need::query(context), wards)) };
    Page::new(title).own_heading().render(context, body)
}

/// Holds a bed in the chosen ward, or lists another state and keeps the typed time.
pub async fn submit(context: &RequestContext<'_>) -> PageResult {
    if !context.fields.has("show") {
        return take::hold(context).await;
    }

    let query = need::query(context).with("state", context.chosen_state());
    layout::redirect(&query.with("agreed", context.fields.text("agreed")).to_url("agreed"))
}

/// Returns the time at which the transfer was agreed, or `None` for any other form.
pub async fn submitted_time(context: &RequestContext<'_>) -> Result<Option<Timestamp>, PageError> {
    if context.page != "agreed" {
        return Ok(None);
    }
    let zone = datetime::zone(&context.own_facility().await?.time_zone);
    let agreed = values::time::parse_time(context.fields.text("agreed"))
        .and_then(|time| time.resolve_in(zone))
        .map_err(|error| context.invalid_field(t!(context, "web-desk-agreed-time"), &error))?;
    Ok(timestamp(agreed))
}

/// Renders a hospital's wards, the most suitable first. An unsuitable one can be chosen too,
/// because the patient may already be there.
fn render_hospital(
    context: &RequestContext<'_>,
    case_need: &CaseWithNeed,
    hospital: &v1::Facility,
) -> Html {
    let is_open_ward = |it: &&v1::Service| is_ward(it) && it.status() == v1::ServiceStatus::Open;
    let fit = |ward: &v1::Service| ward_fit(&case_need.need, ward.kind, case_need.is_emergency);
    let open = hospital.services.iter().filter(is_open_ward);
    let (mut suitable, others): (Vec<_>, Vec<_>) = open.partition(|ward| fit(ward).is_some());
    suitable.order_by_key(|ward| fit(ward));

    let buttons = |wards: &[&v1::Service]| {
        html! { ul.chips { @for ward in wards { li {
            (Button::submit(context.service_label(hospital, &ward.name)).value("place", &ward.name))
        } } } }
    };
    let clues = hospital.name.clues();
    let meta = ui::meta(&[&places::institution_label(&hospital.institution), &clues]);
    let wards = html! {
        (suspensions::render_all(context, &hospital.suspensions))
        @if !suitable.is_empty() { (buttons(&suitable)) }
        @if !others.is_empty() {
            p { (Tag::warning(t!(context, "web-decision-unsuitable-wards"))) }
            (buttons(&others))
        }
    };

    ui::disclosure(clues, html! { (hospital.display_name) (meta) }, false, wards)
}

/// Returns the reason for exceeding the ward's capacity; empty until the clerk has confirmed it.
pub fn overcapacity_reason(context: &RequestContext<'_>) -> String {
    if context.fields.has("overcapacity") {
        t!(context, "web-desk-agreed-reason").to_owned()
    } else {
        String::new()
    }
}

/// Explains why the ward was not booked. If it is full, offers to exceed its capacity.
pub fn rejected(context: &RequestContext<'_>, failure: PageError) -> PageResult {
    match failure.reason() {
        Some(ErrorReason::Taken) if !context.fields.has("overcapacity") => {
            let full = context.input_error(t!("web-desk-agreed-full"));
            let label = t!(context, "web-desk-agreed-overcapacity");
            take::offer_override(context, &full, "overcapacity", label)
        }
        Some(ErrorReason::HasAnother) if let Some(other) = failure.metadata("booking") => {
            let other = other.replace("bookings/", "");
            let booked = PageError::InvalidInput(t!(context, "web-desk-agreed-duplicate", other));
            let label = t!(context, "web-desk-agreed-left-bed");
            take::offer_override(context, &booked, "another", label)
        }
        Some(ErrorReason::StaleFacility | ErrorReason::NeverReported) => {
            Err(context.input_error(t!("web-desk-agreed-unreported")))
        }
        _ if failure.rejected_field().as_deref() == Some("agreed_time") => {
            let label = t!(context, "web-desk-agreed-time");
            Err(PageError::InvalidInput(failure.message_with_label(context, label)))
        }
        _ => Err(failure),
    }
}
