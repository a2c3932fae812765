//! Organization (an institution or a facility) and Location (a facility or a ward).

use super::{bed, service};
use crate::context::Context;
use crate::error::{Error, Result};
use crate::ids;
use crate::parameters::Parameter;
use crate::reply::{Page, select_page};
use crate::terminology::{BED_AREA, CARE_LEVEL, CLUES_SYSTEM, hl7_concept, reference, token_code};
use api::names::NameField;
use api::v1::{self, ErrorReason};
use i18n::Language;
use serde_json::{Value, json};

/// The search parameters of Organization.
pub const ORGANIZATION_SEARCH: &[Parameter] = &[
    Parameter::new("identifier", "token"),
    Parameter::new("partof", "reference"),
    Parameter::new("address-state", "string"),
];

/// The search parameters of Location.
pub const LOCATION_SEARCH: &[Parameter] = &[
    Parameter::new("identifier", "token"),
    Parameter::new("organization.partof", "reference"),
    Parameter::new("address-state", "string"),
    Parameter::new("partof", "reference"),
];

/// Marks the page tokens of institutions, which a search without filters lists before facilities.
const INSTITUTIONS_PREFIX: &str = "institutions-";

/// The token of the first page of facilities after the institutions.
const FIRST_FACILITIES: &str = "facilities";

/// Reads an institution or a facility.
pub async fn read_organization(context: &Context) -> Result<Value> {
    let Some(code) = ids::institution_code(&context.id) else {
        let facility = context.facility(&context.parse_id(ids::facility_name)?).await?;
        return Ok(organization(&facility, context.language()));
    };

    let pages = rpc_pages!(Catalogue.list_institutions(ListInstitutionsRequest {}));
    let all = pages.collect(context, |page| page.institutions).await?;
    let found = all.iter().find(|it| it.name.code() == code);
    found.map(institution).ok_or_else(|| Error::not_found("Organization"))
}

/// Searches institutions and open facilities.
pub async fn search_organizations(context: &Context) -> Result<Page> {
    let (page_size, token) = context.parameters.page()?;
    let has_filter = context.parameters.has_filter();
    let first = (token.is_empty() && !has_filter).then_some("");
    let Some(page_token) = token.strip_prefix(INSTITUTIONS_PREFIX).or(first) else {
        return search_facilities(context, "partof", organization).await;
    };
    let page_token = page_token.to_owned();
    let page = rpc!(
        context,
        Catalogue.list_institutions(ListInstitutionsRequest { page_size, page_token })
    )?;
    let next = match page.next_page_token.as_str() {
        "" => FIRST_FACILITIES.to_owned(),
        token => format!("{INSTITUTIONS_PREFIX}{token}"),
    };
    Ok(Page::new(page.institutions.iter().map(institution), next))
}

/// Reads a facility, a ward or a bed.
pub async fn read_location(context: &Context) -> Result<Value> {
    if let Some((ward, position)) = bed::parse_id(&context.id) {
        return bed::read(context, &ward, position).await;
    }
    if let Some(name) = ids::facility_name(&context.id) {
        return Ok(location(&context.facility(&name).await?, context.language()));
    }
    let name = context.parse_id(ids::service_name)?;
    let facility = context.facility(&name).await?;
    let found = service::find(&facility, &name)
        .filter(|it| service::bed_type(it).is_some())
        .ok_or_else(|| Error::not_found("Location"))?;
    Ok(ward(&facility, found, context.language()))
}

/// Searches open facilities or, with `partof`, the wards of one or the beds of a ward.
pub async fn search_locations(context: &Context) -> Result<Page> {
    let Some(parent) = context.parameters.get("partof") else {
        return search_facilities(context, "organization.partof", location).await;
    };
    context
        .parameters
        .exclude("partof", &["identifier", "organization.partof", "address-state"])?;
    if let Some(ward) = context.referenced_id("Location", parent).and_then(ids::service_name) {
        return bed::search(context, &ward).await;
    }
    let name = context.facility_parameter("partof", "Location")?;
    let facility = find(context, &name).await?.unwrap_or_default();
    let wards = facility.services.iter().filter(|it| service::bed_type(it).is_some()).collect();
    let (wards, next) = select_page(context, wards, |it| it.number.into())?;
    let wards = wards.into_iter().map(|it| ward(&facility, it, context.language()));
    Ok(Page::new(wards, next))
}

async fn search_facilities(
    context: &Context,
    institution_parameter: &str,
    convert: fn(&v1::Facility, Language) -> Value,
) -> Result<Page> {
    let convert = |facility: &v1::Facility| convert(facility, context.language());
    let (page_size, token) = context.parameters.page()?;
    if let Some(identifier) = context.parameters.get("identifier") {
        context.parameters.exclude("identifier", &[institution_parameter, "address-state"])?;
        let name = token_code(identifier, CLUES_SYSTEM)
            .and_then(ids::facility_name)
            .ok_or_else(|| Error::invalid("identifier", &format!("{CLUES_SYSTEM}|CLUES")))?;
        let found = find(context, &name).await?;
        return Ok(Page::new(found.iter().map(convert), String::new()));
    }
    let page = rpc!(
        context,
        Catalogue.list_facilities(ListFacilitiesRequest {
            page_size,
            page_token: if token == FIRST_FACILITIES { String::new() } else { token },
            state: context.state_parameter("address-state")?,
            institution_code: context.institution_parameter(institution_parameter)?,
        })
    )?;
    Ok(Page::new(page.facilities.iter().map(convert), page.next_page_token))
}

/// Fetches a facility for a search, in which an unknown one is no match rather than an error.
pub async fn find(context: &Context, name: &str) -> Result<Option<v1::Facility>> {
    match context.facility(name).await {
        Err(error) if error.reason == Some(ErrorReason::UnknownFacility) => Ok(None),
        result => result.map(Some),
    }
}

/// Returns the two-letter code of a facility's state.
pub fn state_of(facility: &v1::Facility) -> &str {
    facility.name.state_code().unwrap_or_default()
}

/// Returns a Reference to a facility's Location, with its name.
pub fn location_reference(name: &str, display_name: &str) -> Value {
    json!({ "reference": format!("Location/{}", name.clues()), "display": display_name })
}

fn institution(institution: &v1::Institution) -> Value {
    json!({
        "resourceType": "Organization",
        "id": institution.name.code(),
        "active": true,
        "type": [hl7_concept("organization-type", "govt")],
        "name": institution.display_name,
    })
}

fn organization(facility: &v1::Facility, language: Language) -> Value {
    json!({
        "resourceType": "Organization",
        "id": facility.name.clues(),
        "identifier": identifiers(facility),
        "active": facility.status() == v1::FacilityStatus::Open,
        "type": [
            hl7_concept("organization-type", "prov"),
            CARE_LEVEL.concept(facility.level, language),
        ],
        "name": facility.display_name,
        "telecom": telecom(facility),
        "address": [address(facility)],
        "partOf": reference("Organization", facility.institution.code()),
    })
}

/// Converts a facility to a Location.
pub fn location(facility: &v1::Facility, language: Language) -> Value {
    let position = |at: v1::Position| json!({ "latitude": at.latitude, "longitude": at.longitude });
    json!({
        "resourceType": "Location",
        "id": facility.name.clues(),
        "identifier": identifiers(facility),
        "status": if facility.status() == v1::FacilityStatus::Open { "active" } else { "inactive" },
        "name": facility.display_name,
        "mode": "instance",
        "type": [CARE_LEVEL.concept(facility.level, language)],
        "telecom": telecom(facility),
        "address": address(facility),
        "physicalType": hl7_concept("location-physical-type", "si"),
        "position": facility.position.map(position),
        "managingOrganization": reference("Organization", facility.name.clues()),
    })
}

fn ward(facility: &v1::Facility, ward: &v1::Service, language: Language) -> Value {
    json!({
        "resourceType": "Location",
        "id": ids::service_id(&ward.name),
        "status": if service::is_open(facility, ward) { "active" } else { "inactive" },
        "name": service::display_name(ward, language),
        "mode": "instance",
        "type": [service::bed_type(ward).map(|bed| BED_AREA.concept(bed.area, language))],
        "physicalType": hl7_concept("location-physical-type", "wa"),
        "managingOrganization": reference("Organization", facility.name.clues()),
        "partOf": location_reference(&facility.name, &facility.display_name),
    })
}

fn identifiers(facility: &v1::Facility) -> Vec<Value> {
    let aliases = facility.aliases.iter().map(|alias| ("old", alias.clues.as_str()));
    let all = [("official", facility.name.clues())].into_iter().chain(aliases);
    all.map(|(usage, clues)| json!({ "use": usage, "system": CLUES_SYSTEM, "value": clues }))
        .collect()
}

fn telecom(facility: &v1::Facility) -> Value {
    let phone = Some(&facility.telephone).filter(|phone| !phone.is_empty());
    json!([phone.map(|phone| json!({ "system": "phone", "value": phone }))])
}

fn address(facility: &v1::Facility) -> Value {
    json!({ "line": [facility.address], "state": state_of(facility), "country": "MX" })
}
