//! The commands that change one facility, or one of its services.

use crate::commands::{Context, Failure};
use clap::{ArgGroup, Args};
use client::{ClientError, catalogue};
use errors::Exit;
use i18n::say;
use i18n::t;
use input::values;
use ledger::limits::BEDS_PER_SERVICE_MAX;
use ledger::model::Clues;
use output::tables;
use wire::v1::catalogue_service_client::CatalogueServiceClient;
use wire::v1::consistency::Want;
use wire::v1::referral_service_client::ReferralServiceClient;
use wire::v1::{
    BedArea, BedType, CloseFacilityRequest, CloseFacilityServiceRequest, ConfirmCapacityRequest,
    Consistency, GetFacilityRequest, ImportFacilitiesRequest, Intake, MergeFacilityRequest,
    ReopenFacilityRequest, ReopenFacilityServiceRequest, ServiceRecord, SetIntakeRequest,
};

/// Arguments that identify a facility or one of its services.
#[derive(Clone, Debug, Args)]
pub struct FacilityPart {
    #[arg(value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-facility-clues-present")))]
    pub clues: Clues,
    #[arg(value_name = "CODE",
        help = say(t!("help-facility-part-service")))]
    pub service: Option<String>,
}

/// Arguments of `cupo facility add`: a ward or an appointment service.
#[derive(Clone, Debug, Args)]
#[command(group = ArgGroup::new("type").required(true).args(["specialty", "beds"]))]
pub struct NewService {
    #[arg(value_parser = values::clues, value_name = "CLUES",
        help = say(t!("help-facility-clues-present")))]
    clues: Clues,
    #[arg(value_name = "CODE",
        help = say(t!("help-facility-new-service-service")))]
    service: String,
    #[arg(long, value_name = "general-practice|cardiology|8|…", value_parser = values::specialty,
        help = say(t!("help-facility-new-service-specialty")))]
    specialty: Option<i32>,
    #[arg(long, conflicts_with = "beds",
        help = say(t!("help-facility-new-service-teleconsultation")))]
    teleconsultation: bool,
    #[arg(long, value_name = "N",
        value_parser = clap::value_parser!(u32).range(1..=i64::from(BEDS_PER_SERVICE_MAX)),
        help = say(t!("help-facility-new-service-beds")))]
    beds: Option<u32>,
    #[arg(long, conflicts_with = "specialty", value_parser = values::area,
        value_name = "general|intensive|emergency|…",
        help = say(t!("help-facility-new-service-area")))]
    area: Option<i32>,
    #[arg(long, conflicts_with = "specialty", value_parser = values::age_group,
        value_name = "adult|paediatric",
        help = say(t!("help-facility-new-service-age")))]
    age: Option<i32>,
    #[arg(long, conflicts_with = "specialty",
        help = say(t!("help-facility-new-service-isolation")))]
    isolation: bool,
    #[arg(long, conflicts_with = "specialty",
        help = say(t!("help-facility-new-service-ventilator")))]
    ventilator: bool,
}

impl NewService {
    fn record(&self) -> ServiceRecord {
        let Some(beds) = self.beds else {
            let specialty = self.specialty.expect("clap requires --specialty without --beds");
            return catalogue::clinic(&self.service, specialty, self.teleconsultation);
        };
        let bed = BedType {
            area: self.area.unwrap_or(BedArea::General.into()),
            age_group: self.age.unwrap_or_default(),
            isolation: self.isolation,
            ventilator: self.ventilator,
            ..BedType::default()
        };
        catalogue::ward(&self.service, bed, beds)
    }
}

/// Registers a service by re-importing the facility's record with that service added.
///
/// # Errors
/// Fails if a call fails or is rejected.
pub async fn add(context: &Context, new: &NewService) -> Result<Exit, Failure> {
    let consistency = Some(Consistency { want: Some(Want::Linearizable(true)) });
    let request = GetFacilityRequest { name: format!("facilities/{}", new.clues), consistency };
    let known = asked!(context, read, CatalogueServiceClient::get_facility, request)?;
    let known = known.facility.unwrap_or_default();
    if let Some(conflict) = catalogue::conflict(&known, &new.service, new.beds.is_some()) {
        context.tell(conflict);
        return Ok(Exit::Conflict);
    }
    let record = catalogue::with_service(&known, new.record());
    let (facilities, (author, request_id)) = (vec![record], context.said());
    let request = ImportFacilitiesRequest { facilities, author, request_id, ..Default::default() };
    let answer = asked!(context, ask, CatalogueServiceClient::import_facilities, request)?;
    let outcome = answer.outcomes.first().ok_or(ClientError::Incomplete { what: "outcomes" })?;
    if let Some(why) = tables::refusal(outcome) {
        context.tell(why);
        return Ok(wire::reason::row(outcome.reason()).exit);
    }
    context.changed(&format!("{}/services/{}", known.name, new.service), answer.revision)
}

/// Merges a duplicate facility, so that its codes resolve to the surviving record.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn merge(context: &Context, duplicate: Clues, into: Clues) -> Result<Exit, Failure> {
    let (name, into) = (format!("facilities/{duplicate}"), format!("facilities/{into}"));
    let (author, request_id) = context.said();
    let request = MergeFacilityRequest { name, into, policy_version: None, author, request_id };
    let answer = asked!(context, ask, CatalogueServiceClient::merge_facility, request)?;
    context.changed(&request.into, answer.revision)
}

/// Closes a facility or one of its services.
///
/// # Errors
/// Fails if the call fails or is rejected, for example because of conflicting bookings.
pub async fn close(context: &Context, part: &FacilityPart) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let (name, policy_version) = (name(part), None);
    if part.service.is_some() {
        let request = CloseFacilityServiceRequest { name, policy_version, author, request_id };
        let answer = asked!(context, ask, CatalogueServiceClient::close_facility_service, request)?;
        return context.changed(&request.name, answer.revision);
    }
    let request = CloseFacilityRequest { name, policy_version, author, request_id };
    let answer = asked!(context, ask, CatalogueServiceClient::close_facility, request)?;
    context.changed(&request.name, answer.revision)
}

/// Reopens a facility or one of its services.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn reopen(context: &Context, part: &FacilityPart) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let (name, policy_version) = (name(part), None);
    if part.service.is_some() {
        let request = ReopenFacilityServiceRequest { name, policy_version, author, request_id };
        let answer =
            asked!(context, ask, CatalogueServiceClient::reopen_facility_service, request)?;
        return context.changed(&request.name, answer.revision);
    }
    let request = ReopenFacilityRequest { name, policy_version, author, request_id };
    let answer = asked!(context, ask, CatalogueServiceClient::reopen_facility, request)?;
    context.changed(&request.name, answer.revision)
}

fn name(part: &FacilityPart) -> String {
    match &part.service {
        Some(service) => format!("facilities/{}/services/{service}", part.clues),
        None => format!("facilities/{}", part.clues),
    }
}

/// Confirms a service's number of beds.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn confirm(context: &Context, part: &FacilityPart, beds: u32) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let (name, policy_version) = (name(part), None);
    let request = ConfirmCapacityRequest { name, beds, policy_version, author, request_id };
    let answer = asked!(context, ask, CatalogueServiceClient::confirm_capacity, request)?;
    context.changed(&request.name, answer.revision)
}

/// Sets a service's admission criteria.
///
/// # Errors
/// Fails if the call fails or is rejected.
pub async fn intake(
    context: &Context,
    clues: Clues,
    service: &str,
    intake: Intake,
) -> Result<Exit, Failure> {
    let (author, request_id) = context.said();
    let request = SetIntakeRequest {
        name: format!("facilities/{clues}/services/{service}"),
        intake: Some(intake),
        policy_version: None,
        author,
        request_id,
    };
    let answer = asked!(context, ask, ReferralServiceClient::set_intake, request)?;
    context.changed(&request.name, answer.revision)
}
