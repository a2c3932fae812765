//! The incident service: many patients from one site, and evacuations.

mod board;
mod evacuation;
mod overflow;
mod placement;

use crate::access::operations::incident;
use crate::admission::CallContext;
use crate::details::encryption::age_years;
use crate::errors::ApiError;
use crate::identify::PersonRef;
use crate::people::deaths;
use crate::referrals::is_visible;
use crate::state::GatewayState;
use api::convert::need::is_outside_age_group;
use api::convert::person::{ParsedPersonReference, parse_reference};
use api::convert::request;
use api::v1::incident_service_server::IncidentService;
use api::{names, v1};
use identity::Curp;
use ledger::limits::INCIDENT_PATIENTS_MAX;
use ledger::model::{AgeGroup, Moment, NeedKind, PersonStatus, Purpose, Referral, RequestId};
use ledger::operations::{
    CloseReferral, EarlyCloseReason, IdentifyPatient, IncidentTarget, PatientIdentity,
    UndoIdentification,
};
use ledger::{Command, Operation, Outcome, Rejection, View};
use replica::Consistency;
use std::sync::Arc;

/// The incident service.
pub(crate) struct IncidentHandler(pub Arc<GatewayState>);

impl IncidentService for IncidentHandler {
    unary! {
        create_incident(&CreateIncidentRequest) -> IncidentResponse = placement::create;
        add_incident_patients(&AddIncidentPatientsRequest) -> IncidentResponse = placement::add;
        cancel_incident(&CancelIncidentRequest) -> IncidentResponse = cancel;
        decline_casualties(&DeclineCasualtiesRequest) -> DeclineCasualtiesResponse
            = overflow::decline;
        identify_patient(&IdentifyPatientRequest) -> ChangeResponse = identify;
        undo_identification(&UndoIdentificationRequest) -> UndoResponse = undo_identification;
        get_incident(&GetIncidentRequest) -> IncidentResponse = board::get;
        list_incidents(&ListIncidentsRequest) -> ListIncidentsResponse = board::list;
    }
}

async fn cancel(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CancelIncidentRequest,
) -> Result<v1::IncidentResponse, ApiError> {
    let id = names::numbered("name", &input.name)?;
    let uuid = request::parse_uuid("request_id", &input.request_id)?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    gateway.check_access(call, &view, &incident(&view, &IncidentTarget::Ongoing(id))?)?;
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let caller = gateway.caller_context(call)?;
    let row_id = |row: u32| RequestId::Unique(request::row_uuid(uuid, row));
    // A retry must not withdraw the patients who were added after the first attempt.
    let is_retry = (0..=u32::from(INCIDENT_PATIENTS_MAX))
        .filter_map(|row| view.cached_outcome(&row_id(row)))
        .any(|cached| matches!(cached.outcome, Outcome::Done(_)));
    let mut commands = Vec::new();
    for ((referral, record), row) in view.incident_referrals(id).zip(0..) {
        if record.awaits_bed() && !record.has_left() && !is_retry {
            let exit = EarlyCloseReason::Withdrawn;
            commands.push(Command {
                request: row_id(row),
                not_after: call.not_after,
                author,
                caller,
                policy: request::expected_policy_version(input.policy_version),
                operation: Operation::CloseReferral(CloseReferral { referral, exit }),
            });
        }
    }
    for applied in gateway.propose(&call.caller, commands, call.deadline).await? {
        // The patient may have arrived or left meanwhile.
        if let Outcome::Rejected(error) = applied?.outcome
            && !matches!(error, Rejection::WrongStage { .. } | Rejection::ReferralClosed { .. })
        {
            return Err(error.into());
        }
    }
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    board::response(gateway, call, &view, id, ..)
}

async fn identify(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::IdentifyPatientRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    gateway.while_key_is_stable(call, apply_identity(gateway, call, input)).await
}

async fn apply_identity(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::IdentifyPatientRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let referral = names::referral("name", &input.name)?;
    let subject = gateway.person_ref("person", input.person.as_ref())?;
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let record = view.referral(referral).ok_or_else(|| view.missing_referral_error(referral))?;
    if !is_visible(gateway, call, &view, record) {
        return Err(Rejection::NotYours.into());
    }

    let mut register_as = None;
    let identity = match &subject {
        PersonRef::IdentifierTokens(tokens)
            if tokens.status == PersonStatus::Registered && tokens.find(&view).is_none() =>
        {
            let request = request::parse_uuid("request_id", &input.request_id)?;
            register_as = Some(tokens.person_id(&view, request));
            PatientIdentity::Unregistered(tokens.current_link)
        }
        _ => PatientIdentity::Known(subject.find("person", &view)?),
    };
    if !view.is_wristband_patient(record) {
        // A retry finds the CURP registered, so it would not be the same operation.
        let ids = record.incident().and(record.person).map_or_else(Vec::new, |id| view.ids_of(id));
        if !matches!(identity, PatientIdentity::Known(person) if ids.contains(&person)) {
            return Err(Rejection::AlreadyIdentified.into());
        }
        gateway.record_disclosure_async(call, record.person, None, Purpose::Booking);
        return Ok(v1::ChangeResponse { revision: view.revision().0, ..Default::default() });
    }

    let age = corrected_age(input, record, gateway.now(&view)).filter(|_| record.awaits_bed());
    let operation =
        Operation::IdentifyPatient(IdentifyPatient { referral, identity, register_as, age });
    deaths::check_confirmed(gateway, call, input.death_confirmed, &|_| Ok(operation.clone()))
        .await?;
    gateway.change_without_result(call, input, |_: &View, _: &_| Ok(operation.clone())).await
}

/// Returns the age group in a request's CURP, if the patient's bed is for the other one.
fn corrected_age(
    input: &v1::IdentifyPatientRequest,
    referral: &Referral,
    now: Moment,
) -> Option<AgeGroup> {
    let Ok(ParsedPersonReference::Curp(text)) = parse_reference("person", input.person.as_ref())
    else {
        return None;
    };
    let years = age_years(&Curp::parse(text).ok()?.birth_date().to_string(), now);

    let (stated, other) = match referral.need.kind {
        NeedKind::Bed { age: AgeGroup::Paediatric, .. } => {
            (v1::AgeGroup::Paediatric, AgeGroup::Adult)
        }
        _ => (v1::AgeGroup::Adult, AgeGroup::Paediatric),
    };
    is_outside_age_group(stated, years).then_some(other)
}

async fn undo_identification(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UndoIdentificationRequest,
) -> Result<v1::UndoResponse, ApiError> {
    let referral = names::referral("name", &input.name)?;
    let build =
        |_: &View, _: &_| Ok(Operation::UndoIdentification(UndoIdentification { referral }));
    Ok(deaths::undo_response(&gateway.change(call, input, build).await?))
}
