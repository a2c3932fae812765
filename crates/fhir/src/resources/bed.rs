//! The beds of a ward's board, as Locations. A bed's ID is its ward's, a dot and its position on
//! the board. Callers who may not see the board find no beds.

use crate::context::{Context, linearizable};
use crate::error::{Error, Result};
use crate::ids;
use crate::reply::{Page, select_page};
use crate::terminology::{hl7_concept, reference};
use api::names::NameField;
use api::v1::{self, BedState};
use serde_json::{Value, json};

/// Splits a bed's ID into its ward's resource name and its position.
pub fn parse_id(id: &str) -> Option<(String, u64)> {
    let (ward, position) = id.split_once('.')?;
    Some((ids::service_name(ward)?, ids::number(position)?))
}

/// Reads a bed.
pub async fn read(context: &Context, ward: &str, position: u64) -> Result<Value> {
    let found = fetch(context, ward)
        .await?
        .into_iter()
        .find(|(at, _)| *at == position)
        .ok_or_else(|| Error::not_found("Location"))?;
    Ok(resource(ward, found))
}

/// Lists the beds of a ward.
pub async fn search(context: &Context, ward: &str) -> Result<Page> {
    let (beds, next) = select_page(context, fetch(context, ward).await?, |(at, _)| *at)?;
    Ok(Page::new(beds.into_iter().map(|bed| resource(ward, bed)), next))
}

/// Returns a ward's beds with their positions, which start at 1.
async fn fetch(context: &Context, ward: &str) -> Result<Vec<(u64, v1::Bed)>> {
    let name = ward.to_owned();
    let consistency = linearizable();
    let response =
        rpc!(context, Capacities.get_capacity(GetCapacityRequest { name, consistency }))?;
    Ok((1..).zip(response.capacity.unwrap_or_default().board).collect())
}

fn resource(ward: &str, (position, bed): (u64, v1::Bed)) -> Value {
    // The second value is the code in HL7 table 0116, which has none for a blocked bed.
    let (status, code) = match bed.state() {
        BedState::Free => (Some("active"), Some("U")),
        BedState::Occupied => (Some("active"), Some("O")),
        BedState::Dirty => (Some("suspended"), Some("K")),
        BedState::Cleaning => (Some("suspended"), Some("H")),
        BedState::Blocked => (Some("suspended"), None),
        BedState::Closed => (Some("inactive"), Some("C")),
        BedState::Unknown | BedState::Unspecified => (None, None),
    };
    json!({
        "resourceType": "Location",
        "id": format!("{}.{position}", ids::service_id(ward)),
        "status": status,
        "operationalStatus": code.map(|code| hl7_concept("v2-0116", code)["coding"][0].take()),
        "name": bed.label,
        "mode": "instance",
        "physicalType": hl7_concept("location-physical-type", "bd"),
        "managingOrganization": reference("Organization", ward.clues()),
        "partOf": reference("Location", ids::service_id(ward)),
    })
}
