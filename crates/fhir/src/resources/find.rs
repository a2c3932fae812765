//! `Appointment/$find` (IHE ITI-115): proposes appointments without reserving them.

use super::patient::Patient;
use super::{appointment, service};
use crate::context::Context;
use crate::error::{Error, Result};
use crate::ids;
use crate::limits::{PROPOSALS_DEFAULT, PROPOSALS_MAX};
use crate::parameters::Parameter;
use crate::reply::{self, Reply};
use crate::terminology::{SERVICE_KIND, SPECIALTY, system, token_code};
use crate::time::{self, Window};
use api::Order as _;
use api::names::Name;
use api::v1::{self, need, service_kind::Kind};
use calendar::Zone;

/// The parameters. IHE does not define `near` and `ask-consent`.
pub const PARAMETERS: &[Parameter] = &[
    Parameter::new("start", "date"),
    Parameter::new("end", "date"),
    Parameter::new("specialty", "token"),
    Parameter::new("visit-type", "token"),
    Parameter::repeated("organization", "reference"),
    Parameter::new("location-reference", "reference"),
    Parameter::new("patient-reference", "reference"),
    Parameter::new("patient-resource", "resource"),
    Parameter::new("near", "special"),
    Parameter::new("ask-consent", "token"),
    Parameter::new("_count", "number"),
];

/// A free slot and the name of its facility.
type Found = (v1::Slot, String);

/// Proposes the first free slot of each of the best services or, at one facility, its next slots.
pub async fn find(context: &Context) -> Result<Reply> {
    let count = context.parameters.count(PROPOSALS_DEFAULT, PROPOSALS_MAX)?;
    let kind = parse_kind(context)?;
    let ask = context.parameters.flag("ask-consent")?;
    let facility = context.facility_parameter("location-reference", "Location")?;
    let person = match Patient::from_operation(context)? {
        Some(patient) => Some(patient.look_up(context).await?),
        None => None,
    };
    let found = if facility.is_empty() {
        rank(context, kind, ids::person_bytes(person), ask, count).await?
    } else {
        context.parameters.exclude("location-reference", &["organization", "near"])?;
        list_at_facility(context, &facility, kind, count).await?
    };
    let propose =
        |(slot, name): &Found| appointment::proposal(slot, name, person, context.language());
    Ok(reply::operation_result(context, found.iter().map(propose).collect()))
}

fn parse_kind(context: &Context) -> Result<Kind> {
    let specialty = context
        .parameters
        .get("specialty")
        .ok_or_else(|| Error::required("specialty", &SPECIALTY.expected()))?;
    let specialty = SPECIALTY.parse("specialty", specialty)?;
    let visit_type = context.parameters.get("visit-type").unwrap_or("outpatient");
    match token_code(visit_type, &system(SERVICE_KIND)) {
        Some("outpatient") => Ok(Kind::Outpatient(specialty)),
        Some("teleconsultation") => Ok(Kind::Teleconsultation(specialty)),
        _ => Err(Error::invalid("visit-type", "outpatient | teleconsultation")),
    }
}

/// Parses the period, without its past.
fn parse_window(context: &Context, zone: Zone) -> Result<Window> {
    let fields = ["start", "end"];
    let window = Window::from_period(fields, fields.map(|it| context.parameters.get(it)), zone)?;
    Ok(Window { from: window.from.filter(|from| *from > context.now), ..window })
}

/// Parses `latitude|longitude[|distance[|km]]` into a position and a radius in metres.
fn parse_near(text: &str) -> Option<(v1::Position, u32)> {
    let parts = text.trim_end_matches("|km").split('|');
    let numbers: Vec<f64> = parts.map(|part| part.parse().ok()).collect::<Option<_>>()?;
    let (latitude, longitude, radius_metres) = match numbers[..] {
        [latitude, longitude] => (latitude, longitude, 0),
        [latitude, longitude, km] if km > 0.0 => {
            (latitude, longitude, (km * 1_000.0).ceil() as u32)
        }
        _ => return None,
    };
    Some((v1::Position { latitude, longitude }, radius_metres))
}

async fn rank(
    context: &Context,
    kind: Kind,
    person: bytes::Bytes,
    ask: bool,
    limit: i32,
) -> Result<Vec<Found>> {
    let [earliest_time, latest_time] = parse_window(context, Zone::MEXICO_CITY)?.timestamps();
    let slot_need = |specialty| v1::SlotNeed { specialty, earliest_time, latest_time };
    let invalid = || Error::invalid("near", "17.06|-96.72 | 17.06|-96.72|25|km");
    let (near, radius_metres) = context
        .parameters
        .get("near")
        .map(|text| parse_near(text).ok_or_else(invalid))
        .transpose()?
        .unzip();
    let institutions = context.parameters.all("organization").map(|text| {
        let code = context
            .referenced_id("Organization", text)
            .and_then(ids::institution_code)
            .ok_or_else(|| Error::invalid("organization", "Organization/IMB"))?;
        Ok(Name::Institution(&code).to_string())
    });
    let need = Some(v1::Need {
        kind: match kind {
            Kind::Outpatient(it) => Some(need::Kind::Outpatient(slot_need(it))),
            Kind::Teleconsultation(it) => Some(need::Kind::Teleconsultation(slot_need(it))),
            Kind::Bed(_) => None,
        },
        near,
        radius_metres: radius_metres.unwrap_or_default(),
        institutions: institutions.collect::<Result<_>>()?,
        ..Default::default()
    });
    let response =
        rpc!(context, Bookings.search_places(SearchPlacesRequest { need, limit, person, ask }))?;
    let found = response.candidates.into_iter().map(|candidate| {
        let v1::Candidate { place, service, kind, start_time, end_time, time_zone, .. } = candidate;
        let slot = v1::Slot {
            name: place,
            service,
            kind,
            start_time,
            end_time,
            time_zone,
            ..Default::default()
        };
        (slot, candidate.facility_display_name)
    });
    Ok(found.collect())
}

async fn list_at_facility(
    context: &Context,
    name: &str,
    kind: Kind,
    count: i32,
) -> Result<Vec<Found>> {
    let facility = context.facility(name).await?;
    let window = parse_window(context, time::zone(&facility.time_zone))?;
    let [earliest_time, latest_time] = window.timestamps();
    let mut slots = Vec::new();
    for service in service::bookable(&facility) {
        if service::kind(service) == Some(kind) {
            let parent = service.name.clone();
            let page_size = count;
            let page = rpc!(
                context,
                Capacities.list_slots(ListSlotsRequest {
                    parent,
                    page_size,
                    earliest_time,
                    latest_time
                })
            )?;
            slots.extend(page.slots);
        }
    }
    slots.order_by_key(|slot| time::moment(slot.start_time));
    slots.truncate(count as usize);
    Ok(slots.into_iter().map(|slot| (slot, facility.display_name.clone())).collect())
}
