//! `cupo facility edit` and `cupo facility resize`.

use crate::commands::{CommandError, Context};
use api::names::Name;
use api::v1::capacity_service_client::CapacityServiceClient;
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::{
    CapabilityList, EditFacilityRequest, GetCapacityRequest, RegistrationStatus, SetBedsRequest,
};
use clap::{ArgGroup, Args};
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::values::{self, ValueError};
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::Clues;

/// Arguments of `cupo facility edit`.
#[derive(Clone, Debug, Args)]
#[command(group(ArgGroup::new("change").required(true).multiple(true)))]
pub struct EditArgs {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    clues: Clues,
    #[arg(long, group = "change", value_name = "TEXT",
        help = localize(t!("help-facility-edit-telephone")))]
    telephone: Option<String>,
    #[arg(long, group = "change", value_name = "TEXT",
        help = localize(t!("help-facility-edit-address")))]
    address: Option<String>,
    #[arg(long, group = "change", value_name = "TEXT", value_parser = parse_capabilities,
        help = localize(t!("help-facility-edit-capabilities")))]
    capabilities: Option<CapabilityList>,
    #[arg(long, group = "change", help = localize(t!("help-facility-edit-follow-catalogue")))]
    follow_catalogue: bool,
}

/// Arguments of `cupo facility resize`.
#[derive(Clone, Debug, Args)]
pub struct ResizeArgs {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    clues: Clues,
    #[arg(value_name = "CODE", help = localize(t!("help-service-code")))]
    service: String,
    #[arg(long, value_name = "N", help = localize(t!("help-facility-confirm-beds")),
        value_parser = clap::value_parser!(u32).range(1..=i64::from(BEDS_PER_SERVICE_MAX)))]
    beds: u32,
}

fn parse_capabilities(text: &str) -> Result<CapabilityList, ValueError> {
    Ok(CapabilityList { declared: values::capabilities::parse_declarations(text)? })
}

/// Edits a facility.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn run(context: &Context, args: EditArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = EditFacilityRequest {
        name: Name::Facility(args.clues.as_str()).to_string(),
        telephone: args.telephone,
        address: args.address,
        capabilities: args.capabilities,
        follow_catalogue: args.follow_catalogue,
        author,
        request_id,
        ..Default::default()
    };

    let response = request!(context, send, CatalogueServiceClient::edit_facility, request)?;
    context.print_changed(&request.name, response.revision)
}

/// Sets a ward's number of beds.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn resize(context: &Context, args: &ResizeArgs) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let name =
        Name::Service { clues: args.clues.as_str(), code: args.service.as_str() }.to_string();
    let request =
        SetBedsRequest { name, beds: args.beds, author, request_id, ..Default::default() };

    let response = request!(context, send, CatalogueServiceClient::set_beds, request)?;
    warn_if_unconfirmed(context, args.clues, &args.service).await?;
    context.print_changed(&request.name, response.revision)
}

/// Prints a notice if a ward's beds await an operator's confirmation.
pub(super) async fn warn_if_unconfirmed(
    context: &Context,
    clues: Clues,
    service: &str,
) -> Result<(), CommandError> {
    let name = Name::Service { clues: clues.as_str(), code: service }.to_string();
    let request = GetCapacityRequest { name, consistency: LATEST };
    let response = request!(context, read, CapacityServiceClient::get_capacity, request)?;

    if let Some(ward) = response.capacity
        && (ward.requested_beds.is_some() || ward.registration() != RegistrationStatus::Confirmed)
    {
        let confirm = format!("cupo facility confirm {clues} {service} --beds N");
        context.print_notice(t!("staff-beds-await-confirmation", confirm));
    }
    Ok(())
}
