//! HealthcareService (any service of a facility) and Schedule (a service that gives appointments).

use super::facility::{self, location_reference};
use crate::context::Context;
use crate::error::{Error, Result};
use crate::ids;
use crate::parameters::Parameter;
use crate::reply::{Page, select_page};
use crate::terminology::{
    BED_AREA, SPECIALTY, bed_attributes, kind_concept, reference, specialty_concept,
};
use api::names::NameField;
use api::v1::{self, service_kind::Kind};
use i18n::Language;
use serde_json::{Value, json};

/// The search parameters of HealthcareService.
pub const SERVICE_SEARCH: &[Parameter] = &[
    Parameter::new("location", "reference"),
    Parameter::new("organization", "reference"),
    Parameter::new("specialty", "token"),
];

/// The search parameters of Schedule.
pub const SCHEDULE_SEARCH: &[Parameter] =
    &[Parameter::new("actor", "reference"), Parameter::new("specialty", "token")];

/// Returns what a service offers.
pub fn kind(service: &v1::Service) -> Option<Kind> {
    service.kind?.kind
}

/// Returns the type of a ward's beds; `None` for another service.
pub fn bed_type(service: &v1::Service) -> Option<v1::BedType> {
    match kind(service)? {
        Kind::Bed(bed) => Some(bed),
        Kind::Outpatient(_) | Kind::Teleconsultation(_) => None,
    }
}

fn specialty(service: &v1::Service) -> Option<i32> {
    match kind(service)? {
        Kind::Outpatient(specialty) | Kind::Teleconsultation(specialty) => Some(specialty),
        Kind::Bed(_) => None,
    }
}

/// Returns whether a service and its facility are both open.
pub fn is_open(facility: &v1::Facility, service: &v1::Service) -> bool {
    facility.status() == v1::FacilityStatus::Open && service.status() == v1::ServiceStatus::Open
}

/// Returns the open services that give appointments.
pub fn bookable(facility: &v1::Facility) -> impl Iterator<Item = &v1::Service> {
    facility.services.iter().filter(|it| specialty(it).is_some() && is_open(facility, it))
}

/// Finds a service by its code, because the name may have one of the facility's former CLUES.
pub fn find<'a>(facility: &'a v1::Facility, name: &str) -> Option<&'a v1::Service> {
    facility.services.iter().find(|service| service.name.code() == name.code())
}

/// Describes a service in words.
pub fn display_name(service: &v1::Service, language: Language) -> String {
    api_columns::tables::labels::kind(service.kind.as_ref()).to_display_text(language)
}

/// Reads a HealthcareService.
pub async fn read_service(context: &Context) -> Result<Value> {
    read(context, healthcare_service, |_| true).await
}

/// Reads a Schedule.
pub async fn read_schedule(context: &Context) -> Result<Value> {
    read(context, schedule, |service| specialty(service).is_some()).await
}

/// Searches the services of a facility.
pub async fn search_services(context: &Context) -> Result<Page> {
    let name = match context.parameters.exactly_one(&["location", "organization"])? {
        "location" => context.facility_parameter("location", "Location")?,
        other => context.facility_parameter(other, "Organization")?,
    };
    search(context, &name, healthcare_service, |_| true).await
}

/// Searches the schedules of a facility, or of one service.
pub async fn search_schedules(context: &Context) -> Result<Page> {
    let expected = "Location/CLUES | HealthcareService/ID";
    let actor =
        context.parameters.get("actor").ok_or_else(|| Error::required("actor", expected))?;
    let only = context.referenced_id("HealthcareService", actor).and_then(ids::service_name);
    let name = only
        .clone()
        .or_else(|| context.facility_parameter("actor", "Location").ok())
        .ok_or_else(|| Error::invalid("actor", expected))?;
    let is_match = |service: &v1::Service| {
        let is_named = |name: &String| name.code() == service.name.code();
        specialty(service).is_some() && only.as_ref().is_none_or(is_named)
    };
    search(context, &name, schedule, is_match).await
}

type Convert = fn(&v1::Facility, &v1::Service, Language) -> Value;

async fn read(
    context: &Context,
    convert: Convert,
    exists: fn(&v1::Service) -> bool,
) -> Result<Value> {
    let name = context.parse_id(ids::service_name)?;
    let facility = context.facility(&name).await?;
    let service = find(&facility, &name)
        .filter(|service| exists(service))
        .ok_or_else(|| Error::not_found(context.resource_type))?;
    Ok(convert(&facility, service, context.language()))
}

async fn search(
    context: &Context,
    name: &str,
    convert: Convert,
    is_match: impl Fn(&v1::Service) -> bool,
) -> Result<Page> {
    let wanted = context
        .parameters
        .get("specialty")
        .map(|token| SPECIALTY.parse("specialty", token))
        .transpose()?;
    let facility = facility::find(context, name).await?.unwrap_or_default();
    let services = facility
        .services
        .iter()
        .filter(|it| is_match(it) && (wanted.is_none() || specialty(it) == wanted));
    let (services, next) = select_page(context, services.collect(), |it| it.number.into())?;
    let resources = services.into_iter().map(|it| convert(&facility, it, context.language()));
    Ok(Page::new(resources, next))
}

fn healthcare_service(facility: &v1::Facility, service: &v1::Service, language: Language) -> Value {
    let id = ids::service_id(&service.name);
    let bed = bed_type(service);
    json!({
        "resourceType": "HealthcareService",
        "id": id,
        "active": is_open(facility, service),
        "providedBy": reference("Organization", facility.name.clues()),
        "category": [kind_concept(kind(service), language)],
        "type": [bed.map(|bed| BED_AREA.concept(bed.area, language))],
        "specialty": [specialty_concept(kind(service), language)],
        "location": [
            location_reference(&facility.name, &facility.display_name),
            bed.map(|_| reference("Location", &id)),
        ],
        "name": display_name(service, language),
        "characteristic": bed.as_ref().map(bed_attributes),
    })
}

/// Converts a service that gives appointments to a Schedule. Its only actor is the facility, as
/// SMART Scheduling Links requires.
pub fn schedule(facility: &v1::Facility, service: &v1::Service, language: Language) -> Value {
    json!({
        "resourceType": "Schedule",
        "id": ids::service_id(&service.name),
        "active": is_open(facility, service),
        "serviceType": [kind_concept(kind(service), language)],
        "specialty": [specialty_concept(kind(service), language)],
        "actor": [location_reference(&facility.name, &facility.display_name)],
    })
}
