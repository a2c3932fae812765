//! `cupo facility get`.

use crate::commands::{Context, Failure};
use client::ClientError;
use client::limits::PAGE_SIZE_MAX;
use errors::Exit;
use ledger::model::{Clues, Moment};
use output::Format;
use output::tables;
use output::tell;
use wire::v1::capacity_service_client::CapacityServiceClient;
use wire::v1::catalogue_service_client::CatalogueServiceClient;
use wire::v1::{Capacity, Facility, GetFacilityRequest, ListCapacitiesRequest};

/// Prints a facility with its services and beds: as three tables, as one JSON record, or as one CSV
/// row per service.
///
/// # Errors
/// Fails if the facility does not exist or a call fails.
pub async fn run(context: &Context, clues: Clues) -> Result<Exit, Failure> {
    let facility = context.facility(clues).await?;
    let beds = beds(context, &facility).await?;
    let now = tables::now();
    match context.format {
        Format::Table => tables(context, &facility, &beds, now)?,
        Format::Json | Format::Ndjson => {
            context.thing(&tables::WHOLE, &tables::whole(&facility, &beds, now))?;
        }
        Format::Csv => {
            let mut offers: Vec<_> =
                tables::offers(&facility, &beds, now).into_iter().map(Some).collect();
            if offers.is_empty() {
                offers.push(None);
            }
            let rows = offers.into_iter().map(|offer| tables::with_offer(&facility, offer));
            context.records(&tables::WITH_OFFER, &rows.collect::<Vec<_>>())?;
        }
    }
    Ok(Exit::Done)
}

/// Fetches a facility's bed capacities. All its services fit in one page.
pub(crate) async fn beds(context: &Context, facility: &Facility) -> Result<Vec<Capacity>, Failure> {
    let request = ListCapacitiesRequest {
        parent: facility.name.clone(),
        page_size: PAGE_SIZE_MAX,
        ..Default::default()
    };
    let found = asked!(context, read, CapacityServiceClient::list_capacities, request)?;
    Ok(found.capacities)
}

fn tables(
    context: &Context,
    facility: &Facility,
    beds: &[Capacity],
    now: Moment,
) -> Result<(), Failure> {
    context.thing(&tables::FACILITY, &tables::facility(facility))?;
    if !facility.services.is_empty() {
        tell(&"");
        let rows: Vec<_> = facility.services.iter().map(tables::service).collect();
        context.records(&tables::SERVICE, &rows)?;
    }
    if !beds.is_empty() {
        tell(&"");
        let rows: Vec<_> = beds.iter().map(|beds| tables::capacity(beds, now)).collect();
        context.records(&tables::CAPACITY, &rows)?;
    }
    Ok(())
}

impl Context {
    /// Fetches a facility by its current or a former CLUES.
    ///
    /// # Errors
    /// Fails if it does not exist or the call fails.
    pub async fn facility(&self, clues: Clues) -> Result<Facility, ClientError> {
        let request = GetFacilityRequest { name: format!("facilities/{clues}"), consistency: None };
        let found = asked!(self, read, CatalogueServiceClient::get_facility, request)?;
        found.facility.ok_or(ClientError::Incomplete { what: "facility" })
    }
}
