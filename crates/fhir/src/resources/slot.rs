//! Slot. Its status is relative to the caller, for whom a quota may exclude a slot that has room.

use super::{facility, service};
use crate::context::Context;
use crate::error::{Error, Result};
use crate::ids::{self, SlotId};
use crate::limits::PAGE_SIZE_MAX;
use crate::parameters::Parameter;
use crate::reply::Page;
use crate::terminology::{kind_concept, reference, specialty_concept};
use crate::time::{self, Window};
use api::names::NameField;
use api::v1;
use ledger::model::Moment;
use serde_json::{Value, json};

/// The search parameters.
pub const SEARCH: &[Parameter] = &[
    Parameter::new("schedule", "reference"),
    Parameter::repeated("start", "date"),
    Parameter::new("status", "token"),
];

const STATUSES: [&str; 4] = ["free", "busy", "busy-tentative", "busy-unavailable"];

/// Reads a slot.
pub async fn read(context: &Context) -> Result<Value> {
    let slot = fetch(context, &context.parse_id(SlotId::parse)?).await?;
    let facility = context.facility(&slot.name).await?;
    Ok(resource(context, &slot, status(context, &facility, &slot)))
}

/// Searches the slots of one schedule, from now on unless `start` has a lower bound.
pub async fn search(context: &Context) -> Result<Page> {
    let schedule = context
        .parameters
        .get("schedule")
        .ok_or_else(|| Error::required("schedule", "Schedule/ID"))?;
    let parent = context
        .referenced_id("Schedule", schedule)
        .and_then(ids::service_name)
        .ok_or_else(|| Error::invalid("schedule", "Schedule/ID"))?;
    let wanted = context.parameters.statuses(&STATUSES)?;
    let (page_size, page_token) = context.parameters.page()?;
    let facility = facility::find(context, &parent).await?.unwrap_or_default();
    let zone = time::zone(&facility.time_zone);
    let window = Window::from_search("start", context.parameters.all("start"), zone)?;
    if service::find(&facility, &parent).is_none() {
        return Ok(Page::default());
    }
    let [earliest_time, latest_time] = window.timestamps();
    let show_full = wanted != ["free"];
    let page = rpc!(
        context,
        Capacities.list_slots(ListSlotsRequest {
            parent,
            page_size,
            page_token,
            earliest_time,
            latest_time,
            show_full,
        })
    )?;
    let slots = page.slots.iter().filter_map(|slot| {
        let status = status(context, &facility, slot);
        wanted.contains(&status).then(|| resource(context, slot, status))
    });
    Ok(Page::new(slots, page.next_page_token))
}

/// Fetches the slot that has both the name and the start of this ID.
pub async fn fetch(context: &Context, id: &SlotId) -> Result<v1::Slot> {
    let start = Moment::from_seconds(id.start_seconds.unsigned_abs());
    let slots = starting_at(context, &id.name, start).await?;
    let found = slots.into_iter().find(|it| it.name.id() == id.name.id());
    found.ok_or_else(|| Error::not_found("Slot"))
}

/// Fetches the slots, free or not, that start in one second. `parent` is their service, or any of
/// its slots.
pub async fn starting_at(context: &Context, parent: &str, start: Moment) -> Result<Vec<v1::Slot>> {
    let page = rpc!(
        context,
        Capacities.list_slots(ListSlotsRequest {
            parent: parent.to_owned(),
            page_size: PAGE_SIZE_MAX,
            earliest_time: api::time::timestamp(start),
            latest_time: api::time::timestamp(start.plus_seconds(1)),
            show_full: true,
        })
    )?;
    Ok(page.slots)
}

/// Returns a slot's ID.
pub fn id(slot: &v1::Slot) -> SlotId {
    SlotId { name: slot.name.clone(), start_seconds: slot.start_time.unwrap_or_default().seconds }
}

/// Returns a Reference to a slot's Schedule.
pub fn schedule_reference(slot: &v1::Slot) -> Value {
    reference("Schedule", ids::service_id(&slot.service))
}

fn status(context: &Context, facility: &v1::Facility, slot: &v1::Slot) -> &'static str {
    let is_open =
        service::find(facility, &slot.service).is_some_and(|it| service::is_open(facility, it));
    let has_begun = time::moment(slot.start_time).is_some_and(|start| start <= context.now);
    match slot.available {
        _ if slot.blocked || slot.practitioner_busy => "busy-unavailable",
        0 if slot.held > 0 => "busy-tentative",
        0 => "busy",
        _ if has_begun || !is_open => "busy-unavailable",
        _ => "free",
    }
}

fn resource(context: &Context, slot: &v1::Slot, status: &str) -> Value {
    let kind = slot.kind.and_then(|kind| kind.kind);
    json!({
        "resourceType": "Slot",
        "id": id(slot).to_string(),
        "serviceType": [kind_concept(kind, context.language())],
        "specialty": [specialty_concept(kind, context.language())],
        "schedule": schedule_reference(slot),
        "status": status,
        "start": time::instant(slot.start_time, &slot.time_zone),
        "end": time::instant(slot.end_time, &slot.time_zone),
    })
}
