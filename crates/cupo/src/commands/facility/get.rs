//! `cupo facility show`.

use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{Capacity, Facility, GetFacilityRequest, ListCapacitiesRequest};
use client::ClientError;
use client::limits::PAGE_SIZE_MAX;
use errors::Exit;
use ledger::model::{Clues, Moment};
use output::{Format, print_stderr, tables};

/// Prints a facility with its services and beds: as three tables, as one JSON record, or as one CSV
/// row per service.
///
/// # Errors
/// Fails if the facility does not exist or a call fails.
pub async fn run(context: &Context, clues: Clues) -> Result<Exit, CommandError> {
    let facility = context.get_facility(clues).await?;
    let beds = fetch_bed_counts(context, &facility).await?;
    let now = tables::now();
    match context.format {
        Format::Table => print_tables(context, &facility, &beds, now)?,
        Format::Json | Format::Ndjson => {
            context.print_record(
                &tables::FACILITY_WITH_SERVICES,
                &tables::facility_with_services(&facility, &beds, now),
            )?;
        }
        Format::Csv | Format::Excel => {
            let mut offers: Vec<_> =
                tables::service_rows(&facility, &beds, now).into_iter().map(Some).collect();
            if offers.is_empty() {
                offers.push(None);
            }
            let rows = offers.into_iter().map(|offer| tables::with_service(&facility, offer));
            context.print_table(&tables::WITH_SERVICE, &rows.collect::<Vec<_>>())?;
        }
    }
    Ok(Exit::Success)
}

/// Fetches the bed counts of a facility's wards. One request is enough, because all services of a
/// facility fit in one page.
pub(crate) async fn fetch_bed_counts(
    context: &Context,
    facility: &Facility,
) -> Result<Vec<Capacity>, CommandError> {
    let request = ListCapacitiesRequest {
        parent: facility.name.clone(),
        page_size: PAGE_SIZE_MAX,
        ..Default::default()
    };
    let response = request!(context, read, CapacityServiceClient::list_capacities, request)?;
    Ok(response.capacities)
}

fn print_tables(
    context: &Context,
    facility: &Facility,
    beds: &[Capacity],
    now: Moment,
) -> Result<(), CommandError> {
    context.print_record(&tables::FACILITY, &tables::facility(facility))?;
    if !facility.services.is_empty() {
        print_stderr(&"");
        context.print_all(&tables::SERVICE, &facility.services, tables::service)?;
    }
    if !facility.suspensions.is_empty() {
        print_stderr(&"");
        context.print_all(
            &tables::diversion::SUSPENSION,
            &facility.suspensions,
            tables::diversion::suspension,
        )?;
    }
    if !beds.is_empty() {
        print_stderr(&"");
        context.print_all(&tables::CAPACITY, beds, |beds| tables::capacity(beds, now))?;
    }
    Ok(())
}

impl Context {
    /// Fetches a facility by its current or a former CLUES.
    ///
    /// # Errors
    /// Fails if it does not exist or the call fails.
    pub async fn get_facility(&self, clues: Clues) -> Result<Facility, ClientError> {
        let request = GetFacilityRequest {
            name: Name::Facility(clues.as_str()).to_string(),
            consistency: None,
        };
        let response = request!(self, read, CatalogueServiceClient::get_facility, request)?;
        response.facility.ok_or(ClientError::IncompleteResponse { what: "facility" })
    }
}
