//! The commands that change one facility, or one of its services.

use crate::commands::change::{Preview, print_undo_hint, start_import};
use crate::commands::{CommandError, Context};
use api::names::{Name, NameField};
use api::v1::catalogue_service_client::CatalogueServiceClient;
use api::v1::preview_change_request::Change;
use api::v1::referral_service_client::ReferralServiceClient;
use api::v1::{
    AddFacilityServiceRequest, BedArea, BedType, CloseFacilityRequest, CloseFacilityServiceRequest,
    ConfirmCapacityRequest, GetFacilityRequest, Intake, MergeFacilityRequest,
    ReopenFacilityRequest, ReopenFacilityServiceRequest, ServiceRecord, SetIntakeRequest,
    SetServicePreparationRequest,
};
use clap::{ArgGroup, Args};
use client::LATEST;
use errors::Exit;
use i18n::{localize, t};
use input::catalogue::{self, ServiceConflict};
use input::values;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::Clues;

/// Arguments that identify a facility or one of its services.
#[derive(Clone, Debug, Args)]
pub struct FacilityOrService {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    pub clues: Clues,
    #[arg(value_name = "CODE",
        help = localize(t!("help-facility-part-service")))]
    pub service: Option<String>,
}

/// Arguments of `cupo facility add`: a ward or an appointment service.
#[derive(Clone, Debug, Args)]
#[command(group = ArgGroup::new("type").required(true).args(["specialty", "beds"]))]
pub struct NewService {
    #[arg(value_parser = values::parse_clues, value_name = "CLUES",
        help = localize(t!("help-facility-any-clues")))]
    clues: Clues,
    #[arg(value_name = "CODE",
        help = localize(t!("help-facility-new-service-service")))]
    service: String,
    #[arg(long, value_name = "general-practice|cardiology|8|…", value_parser = values::specialty,
        help = localize(t!("help-facility-new-service-specialty")))]
    specialty: Option<i32>,
    #[arg(long, conflicts_with = "beds",
        help = localize(t!("help-facility-new-service-teleconsultation")))]
    teleconsultation: bool,
    #[arg(long, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=i64::from(BEDS_PER_SERVICE_MAX)),
        help = localize(t!("help-facility-new-service-beds")))]
    beds: Option<u32>,
    #[arg(long, conflicts_with = "specialty", value_parser = values::parse_bed_area,
        value_name = "general|intensive|emergency|…",
        help = localize(t!("help-facility-new-service-area")))]
    area: Option<i32>,
    #[arg(long, conflicts_with = "specialty", value_parser = values::age_group,
        value_name = "adult|paediatric",
        help = localize(t!("help-facility-new-service-age")))]
    age: Option<i32>,
    #[arg(long, conflicts_with = "specialty",
        help = localize(t!("help-facility-new-service-isolation")))]
    isolation: bool,
    #[arg(long, conflicts_with = "specialty",
        help = localize(t!("help-facility-new-service-ventilator")))]
    ventilator: bool,
}

impl NewService {
    fn to_record(&self) -> ServiceRecord {
        let Some(beds) = self.beds else {
            let specialty = self.specialty.expect("clap requires --specialty without --beds");
            return catalogue::clinic_record(&self.service, specialty, self.teleconsultation);
        };
        let bed = BedType {
            area: self.area.unwrap_or(BedArea::General.into()),
            age_group: self.age.unwrap_or_default(),
            isolation: self.isolation,
            ventilator: self.ventilator,
            ..BedType::default()
        };
        catalogue::ward_record(&self.service, bed, beds)
    }
}

/// Adds a service to a facility. Adding the same appointment service again changes nothing.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn add(context: &Context, new: &NewService) -> Result<Exit, CommandError> {
    let request = GetFacilityRequest {
        name: Name::Facility(new.clues.as_str()).to_string(),
        consistency: LATEST,
    };
    let current = request!(context, read, CatalogueServiceClient::get_facility, request)?;
    let facility = current.facility.unwrap_or_default();
    if let Some(conflict) = catalogue::service_conflict(&facility, &new.service, new.beds.is_some())
    {
        let service = format!("{} {}", facility.name.clues(), new.service.as_str());
        context.print_notice(match conflict {
            ServiceConflict::Closed => {
                let reopen = format!("cupo facility reopen {service}");
                t!("client-service-closed", reopen)
            }
            ServiceConflict::WardExists => {
                let confirm = format!("cupo facility confirm {service} --beds N");
                t!("client-ward-already-exists", confirm)
            }
        });
        return Ok(Exit::Conflict);
    }
    let name =
        Name::Service { clues: facility.name.clues(), code: new.service.as_str() }.to_string();
    let record = new.to_record();
    if facility.services.iter().any(|other| other.name == name && other.kind == record.kind) {
        return context.print_changed(&name, current.revision);
    }
    let parent = facility.name.clone();
    let service = Some(record);
    let (author, request_id) = context.author_and_request_id();
    let request =
        AddFacilityServiceRequest { parent, service, author, request_id, policy_version: None };
    let added = request!(context, send, CatalogueServiceClient::add_facility_service, request)?;
    if new.beds.is_some() {
        super::edit::warn_if_unconfirmed(context, new.clues, &new.service).await?;
    }
    context.print_changed(&name, added.revision)
}

/// Merges a duplicate facility, so that its codes resolve to the surviving record.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn merge(
    context: &Context,
    duplicate: Clues,
    into: Clues,
    dry_run: bool,
) -> Result<Exit, CommandError> {
    let name = Name::Facility(duplicate.as_str()).to_string();
    let into = Name::Facility(into.as_str()).to_string();
    let (author, request_id) = context.author_and_request_id();
    let request = MergeFacilityRequest { name, into, policy_version: None, author, request_id };
    Preview::show(context, Change::MergeFacility(request.clone()), dry_run).await?;
    if dry_run {
        return Ok(Exit::Success);
    }

    let response = request!(context, send, CatalogueServiceClient::merge_facility, request)?;
    print_undoable(context, &request.into, response.revision).await
}

/// Closes a facility or one of its services.
///
/// # Errors
/// Fails if the call fails or is rejected, for example because of conflicting bookings.
pub async fn close(
    context: &Context,
    target: &FacilityOrService,
    dry_run: bool,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let name = resource_name(target);
    let policy_version = None;
    let facility = CloseFacilityRequest {
        name: name.clone(),
        policy_version,
        author,
        request_id: request_id.clone(),
    };
    let service = CloseFacilityServiceRequest { name, policy_version, author, request_id };
    let change = match target.service {
        Some(_) => Change::CloseFacilityService(service.clone()),
        None => Change::CloseFacility(facility.clone()),
    };
    Preview::show(context, change, dry_run).await?;
    if dry_run {
        return Ok(Exit::Success);
    }

    let response = match target.service {
        Some(_) => {
            request!(context, send, CatalogueServiceClient::close_facility_service, service)?
        }
        None => request!(context, send, CatalogueServiceClient::close_facility, facility)?,
    };
    print_undoable(context, &facility.name, response.revision).await
}

async fn print_undoable(
    context: &Context,
    name: &str,
    revision: u64,
) -> Result<Exit, CommandError> {
    let exit = context.print_changed(name, revision)?;
    print_undo_hint(context, Some(revision)).await;
    Ok(exit)
}

/// Reopens a facility or one of its services.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn reopen(context: &Context, target: &FacilityOrService) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let name = resource_name(target);
    let policy_version = None;
    if target.service.is_some() {
        let request = ReopenFacilityServiceRequest { name, policy_version, author, request_id };
        let response =
            request!(context, send, CatalogueServiceClient::reopen_facility_service, request)?;
        return context.print_changed(&request.name, response.revision);
    }
    let request = ReopenFacilityRequest { name, policy_version, author, request_id };
    let response = request!(context, send, CatalogueServiceClient::reopen_facility, request)?;
    context.print_changed(&request.name, response.revision)
}

fn resource_name(target: &FacilityOrService) -> String {
    match &target.service {
        Some(service) => {
            Name::Service { clues: target.clues.as_str(), code: service.as_str() }.to_string()
        }
        None => Name::Facility(target.clues.as_str()).to_string(),
    }
}

/// Confirms a service's number of beds.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn confirm_beds(
    context: &Context,
    target: &FacilityOrService,
    beds: u32,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let name = resource_name(target);
    let policy_version = None;
    let request = ConfirmCapacityRequest { name, beds, policy_version, author, request_id };
    start_import(context).await?;
    let response = request!(context, send, CatalogueServiceClient::confirm_capacity, request)?;
    context.print_changed(&request.name, response.revision)
}

/// Sets a service's preparation instructions.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn set_preparation(
    context: &Context,
    clues: Clues,
    service: &str,
    preparation: String,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = SetServicePreparationRequest {
        name: Name::Service { clues: clues.as_str(), code: service }.to_string(),
        preparation,
        policy_version: None,
        author,
        request_id,
    };
    let response =
        request!(context, send, CatalogueServiceClient::set_service_preparation, request)?;
    context.print_changed(&request.name, response.revision)
}

/// Sets a service's admission criteria.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn set_intake(
    context: &Context,
    clues: Clues,
    service: &str,
    intake: Intake,
    expected_revision: Option<u64>,
) -> Result<Exit, CommandError> {
    let (author, request_id) = context.author_and_request_id();
    let request = SetIntakeRequest {
        name: Name::Service { clues: clues.as_str(), code: service }.to_string(),
        intake: Some(intake),
        policy_version: None,
        author,
        request_id,
        expected_revision,
    };
    let response = request!(context, send, ReferralServiceClient::set_intake, request)?;
    context.print_changed(&request.name, response.revision)
}
