//! Registers a patient in one step, unless they seem to be registered already.

use super::enrolment::{Enrolment, FIELDS, NewPatient, check_supported, plan};
use super::query::{Query, are_alike, names_agree};
use super::roster::{Found, Roster};
use crate::access::Viewer;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::PATIENT_MATCHES_MAX;
use crate::services::details::registration::{known_patient, own_copy};
use crate::state::GatewayState;
use api::convert::{details, request};
use api::v1::ErrorReason;
use api::{FieldError, MutatingRequest, Problem, v1};
use i18n::t;
use ledger::model::{Channel, DetailField, PersonId, RequestId};
use ledger::{Command, Operation, Outcome, Rejection, View};
use std::sync::Arc;

pub(in crate::services::details) async fn register(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RegisterPatientRequest,
) -> Result<v1::RegisterPatientResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let request = request::parse_uuid("request_id", &input.request_id)?;
    register_with_seed(gateway, call, input, request).await
}

/// Registers a patient. A new person's ID is derived from `seed`, which every retry must share.
pub(in crate::services) async fn register_with_seed(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RegisterPatientRequest,
    seed: u128,
) -> Result<v1::RegisterPatientResponse, ApiError> {
    gateway.while_key_is_stable(call, Box::pin(register_patient(gateway, call, input, seed))).await
}

/// Records the consent in a request for a visit today, by a patient whom the facility already has.
/// A clerk's statement covers one booking, so their earlier one may not suffice.
pub(in crate::services) async fn consent_to_visit(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RegisterPatientRequest,
    person: PersonId,
) -> Result<(), ApiError> {
    let details =
        input.details.as_ref().ok_or_else(|| FieldError::new("details", Problem::Missing))?;
    let view = gateway.view_for_access_check(call, None).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
    let enrolment = Enrolment {
        patient: &NewPatient::parse(gateway, &input.curp, details)?,
        known: Some(person),
        facility: Roster::of(&viewer)?.facility,
        consent: parse_consent(input.consent)?,
        visit: Some(viewer.now),
        request: 0,
    };

    let (_, mut operations) = plan(gateway, &viewer, &enrolment)?;
    operations.retain(|operation| matches!(operation, Operation::GrantConsent(_)));
    apply_all(gateway, call, input, operations).await.map(drop)
}

async fn register_patient(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RegisterPatientRequest,
    request: u128,
) -> Result<v1::RegisterPatientResponse, ApiError> {
    let details =
        input.details.as_ref().ok_or_else(|| FieldError::new("details", Problem::Missing))?;
    let patient = &NewPatient::parse(gateway, &input.curp, details)?;
    let consent = parse_consent(input.consent)?;
    gateway.migrate_tokens(call, None, patient.curp.as_ref()).await?;

    let view = gateway.view_for_access_check(call, None).await?;
    check_supported(&view)?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
    let roster = Roster::of(&viewer)?;
    let enrolment = Enrolment {
        patient,
        known: None,
        facility: roster.facility,
        consent,
        visit: None,
        request,
    };
    let person = enrolment.person(gateway, &view)?;
    if patient.curp.is_some() {
        check_holder_name(gateway, call, &viewer, person, &details.full_name).await?;
    }
    let mut response =
        v1::RegisterPatientResponse { revision: view.revision().0, ..Default::default() };

    if !input.allow_duplicate && roster.get(gateway, &viewer, person).is_none() {
        let similar = roster.scan(gateway, &view, &Query::resembling(&details.full_name)).await;
        let duplicates = duplicates(gateway, &viewer, &roster, patient, similar);
        response.duplicates = disclose(gateway, call, Arc::clone(&view), &duplicates).await?;
        if !response.duplicates.is_empty() {
            return Ok(response);
        }
    }

    let operations = match plan(gateway, &viewer, &enrolment) {
        Ok((_, operations)) => operations,
        Err(error) => {
            if error.reason() == ErrorReason::NeedsPermission && view.person(person).is_ok() {
                gateway.record_denial(call, &viewer, person).await;
            }
            return Err(error);
        }
    };
    let view = apply_all(gateway, call, input, operations).await?;
    response.revision = view.revision().0;

    let registered =
        disclose(gateway, call, view, &[person]).await?.pop().ok_or(ErrorReason::OutcomeUnknown)?;
    if let Some(stored) = &registered.details {
        response.kept_fields = kept_fields(&patient.details, stored);
    }
    response.patient = Some(registered);
    Ok(response)
}

/// Rejects a CURP whose holder the caller knows by another name. A hidden name is not compared,
/// because it could then be guessed letter by letter. Nor is another facility's copy, whose mistake
/// must not lock the holder out.
pub(super) async fn check_holder_name(
    gateway: &GatewayState,
    call: &CallContext,
    viewer: &Viewer<'_>,
    holder: PersonId,
    name: &str,
) -> Result<(), ApiError> {
    let has_name =
        viewer.view.details(holder).is_some_and(|it| it.get(DetailField::FullName).is_some());
    let known = if has_name {
        known_patient(gateway, viewer, holder)
    } else {
        own_copy(gateway, viewer, holder)
    };
    let Some((access, stored)) = known else { return Ok(()) };

    gateway.record_details_reads(call, viewer, [access]).await?;
    if !names_agree(&stored.full_name, name) {
        return Err(FieldError::inconsistent("curp", t!("details-curp-other-name")).into());
    }
    Ok(())
}

fn parse_consent(input: i32) -> Result<Option<Channel>, FieldError> {
    match v1::Channel::try_from(input) {
        Ok(v1::Channel::Unspecified) => Ok(None),
        Ok(v1::Channel::Counter) => Ok(Some(Channel::Counter)),
        Ok(v1::Channel::Telephone) => Ok(Some(Channel::Telephone)),
        Ok(v1::Channel::Paper) => Ok(Some(Channel::Paper)),
        _ => Err(FieldError::inconsistent("consent", t!("details-consent-needs-witness"))),
    }
}

/// Returns those of `similar` who are probably the new patient. Two CURPs are two people.
fn duplicates(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    roster: &Roster,
    new: &NewPatient,
    similar: Vec<PersonId>,
) -> Vec<PersonId> {
    let is_duplicate = |Found { patient, .. }: Found| {
        !(patient.has_curp && new.curp.is_some())
            && patient.details.is_some_and(|stored| are_alike(&stored, &new.details))
    };
    let people = similar.into_iter();
    let found = people.filter(|id| roster.get(gateway, viewer, *id).is_some_and(is_duplicate));
    found.take(PATIENT_MATCHES_MAX).collect()
}

fn kept_fields(entered: &v1::PersonDetails, stored: &v1::PersonDetails) -> Vec<String> {
    let is_kept = |field: &DetailField| {
        let text = details::text(entered, *field);
        !text.is_empty() && text != details::text(stored, *field)
    };
    FIELDS.into_iter().filter(is_kept).map(|it| details::field_name(it).to_owned()).collect()
}

/// Journals a read of the facility's patients, and returns those whom the caller may still see.
pub(in crate::services) async fn disclose(
    gateway: &GatewayState,
    call: &CallContext,
    mut view: Arc<View>,
    people: &[PersonId],
) -> Result<Vec<v1::PatientMatch>, ApiError> {
    loop {
        let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
        let roster = Roster::of(&viewer)?;
        let found: Vec<_> =
            people.iter().filter_map(|id| roster.get(gateway, &viewer, *id)).collect();

        let reads: Vec<_> = found.iter().map(|found| found.access).collect();
        let Some(newer) = gateway.record_details_reads(call, &viewer, reads).await? else {
            return Ok(found.into_iter().map(|found| found.patient).collect());
        };
        view = newer;
    }
}

/// Applies operations in order, and returns a view that shows them. Only a consent is not
/// idempotent, so it carries the request's ID.
pub(super) async fn apply_all(
    gateway: &GatewayState,
    call: &CallContext,
    input: &(dyn MutatingRequest + Sync),
    operations: Vec<Operation>,
) -> Result<Arc<View>, ApiError> {
    let id = request::parse_uuid("request_id", input.request_id())?;
    let caller = gateway.caller_context(call)?;
    let mut commands = Vec::new();
    for operation in operations {
        let is_consent = matches!(operation, Operation::GrantConsent(_));
        commands.push(Command {
            request: if is_consent { RequestId::Unique(id) } else { RequestId::Natural },
            not_after: call.not_after,
            author: call.caller.author,
            caller,
            policy: request::expected_policy_version(input.policy_version()),
            operation,
        });
    }

    let mut revision = gateway.replica.view().revision();
    for applied in gateway.propose(&call.caller, commands, call.deadline).await? {
        let applied = applied?;
        // A new person's ID comes from the request, so only a concurrent retry can have taken it.
        if let Outcome::Rejected(rejection) = applied.outcome
            && rejection != Rejection::PersonTaken
        {
            return Err(rejection.into());
        }
        revision = revision.max(applied.revision);
    }
    Ok(gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?)
}
