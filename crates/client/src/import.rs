//! The calls of a catalogue import.

use crate::limits::PAGE_SIZE_MAX;
use crate::{ClientError, LATEST, Session, call, pages};
use api::convert::catalogue::{facility_profile, facility_record};
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{
    Capacity, ConfirmCapacityRequest, ErrorReason, Facility, GetFacilityRequest,
    ImportFacilitiesRequest, Institution, ListCapacitiesRequest, ListFacilitiesRequest, Outcome,
    PutInstitutionRequest,
};
use ledger::model::{Clues, FacilityProfile, InstitutionCode};
use ledger::operations::PutFacility;
use std::collections::{BTreeMap, BTreeSet};
use uuid::Uuid;

/// Rows per request: the server's maximum.
pub const BATCH_ROWS: usize = api::limits::IMPORT_ROWS_MAX;

/// Registers institutions by code, with their usual names.
///
/// # Errors
/// Fails if a server rejects a call or none responds in time.
pub async fn put_institutions(
    session: &Session,
    codes: &BTreeSet<InstitutionCode>,
) -> Result<(), ClientError> {
    for code in codes {
        let institution = Institution {
            name: api::names::institution_name(*code),
            display_name: api::institutions::display_name(code.as_str()).to_owned(),
            holidays: None,
        };
        let request = PutInstitutionRequest {
            institution: Some(institution),
            request_id: Uuid::now_v7().to_string(),
            ..Default::default()
        };
        session.send(call!(CatalogueServiceClient::put_institution, request)).await?;
    }
    Ok(())
}

/// Registers one batch of at most [`BATCH_ROWS`] facilities. Returns one outcome per row, in order.
///
/// # Errors
/// Fails if a server rejects the whole batch or none responds in time.
pub async fn import_batch(
    session: &Session,
    batch: &[&PutFacility],
    validate_only: bool,
) -> Result<Vec<Outcome>, ClientError> {
    let request = ImportFacilitiesRequest {
        facilities: batch.iter().map(|row| facility_record(row)).collect(),
        validate_only,
        request_id: Uuid::now_v7().to_string(),
        ..Default::default()
    };
    let response = session.send(call!(CatalogueServiceClient::import_facilities, request)).await?;
    if response.outcomes.len() != batch.len() {
        return Err(ClientError::IncompleteResponse { what: "outcomes" });
    }
    Ok(response.outcomes)
}

/// Fetches all facilities from the cluster, including closed ones.
///
/// # Errors
/// Fails if a server rejects the call or none responds in time.
pub async fn fetch_facilities(session: &Session) -> Result<Vec<Facility>, ClientError> {
    let request = ListFacilitiesRequest {
        page_size: PAGE_SIZE_MAX,
        show_closed: true,
        consistency: LATEST,
        ..ListFacilitiesRequest::default()
    };
    pages!(CatalogueServiceClient::list_facilities, request)
        .collect(session, |it| it.facilities)
        .await
}

/// Fetches a facility's profile, or `None` if the code is unknown.
///
/// # Errors
/// Fails if a server rejects the call or none responds in time.
pub async fn fetch_profile(
    session: &Session,
    clues: Clues,
) -> Result<Option<FacilityProfile>, ClientError> {
    let name = format!("facilities/{clues}");
    // Use a linearizable read, so that it sees a facility that was just imported.
    let request = GetFacilityRequest { name, consistency: LATEST };
    let response = session.read(call!(CatalogueServiceClient::get_facility, request)).await;
    match response {
        Ok(response) => Ok(response.facility.and_then(|facility| facility_profile(&facility).ok())),
        Err(error) if error.reason() == Some(ErrorReason::UnknownFacility) => Ok(None),
        Err(error) => Err(error),
    }
}

/// Fetches these facilities' wards.
///
/// # Errors
/// Fails if a server rejects a call or none responds in time.
pub async fn fetch_wards(
    session: &Session,
    facilities: &[&Facility],
) -> Result<Vec<Capacity>, ClientError> {
    let mut wards = Vec::new();
    for facility in facilities {
        // All wards of a facility fit in one page.
        let request = ListCapacitiesRequest {
            parent: facility.name.clone(),
            page_size: PAGE_SIZE_MAX,
            consistency: LATEST,
            ..Default::default()
        };
        let page = session.read(call!(CapacityServiceClient::list_capacities, request)).await?;
        wards.extend(page.capacities);
    }
    Ok(wards)
}

/// Confirms each ward's number of beds in the cluster.
///
/// # Errors
/// Fails if a server rejects a call or none responds in time.
pub async fn confirm_beds(
    session: &Session,
    wards: BTreeMap<String, u32>,
) -> Result<(), ClientError> {
    for (name, beds) in wards {
        let author = session.author();
        let request_id = Uuid::now_v7().to_string();
        let request =
            ConfirmCapacityRequest { name, beds, author, request_id, policy_version: None };
        session.send(call!(CatalogueServiceClient::confirm_capacity, request)).await?;
    }
    Ok(())
}
