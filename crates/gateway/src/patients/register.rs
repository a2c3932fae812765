//! Registers a patient in one step, unless they seem to be registered already.

use super::comparison::describe;
use super::enrolment::{Enrolment, plan};
use super::entry::{FIELDS, NewPatient};
use super::query::numbers;
use super::roster::Roster;
use super::scan::Probe;
use super::{comparison, required_person};
use crate::access::Viewer;
use crate::admission::CallContext;
use crate::details::write::check_enabled;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::Order as _;
use api::convert::{details, request};
use api::limits::PATIENT_MATCHES_MAX;
use api::v1::ErrorReason;
use api::{FieldError, MutatingRequest, Problem, v1};
use i18n::t;
use ledger::model::{Channel, DetailField, PersonId, RequestId};
use ledger::operations::MarkDifferent;
use ledger::{Command, Operation, Outcome, Rejection, View};
use matching::{Comparison, Depth, NameQuery, Verdict, compare, normalize_chart_number};
use replica::Consistency;
use std::cmp::Reverse;
use std::sync::Arc;

pub(crate) async fn register(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RegisterPatientRequest,
) -> Result<v1::RegisterPatientResponse, ApiError> {
    let call = &call.with_author(input.author.as_ref())?;
    let request = request::parse_uuid("request_id", &input.request_id)?;
    register_with_seed(gateway, call, input, request).await
}

/// Registers a patient. A new person's ID is derived from `seed`, which every retry must share.
pub(crate) async fn register_with_seed(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::RegisterPatientRequest,
    seed: u128,
) -> Result<v1::RegisterPatientResponse, ApiError> {
    gateway.while_key_is_stable(call, Box::pin(register_patient(gateway, call, input, seed))).await
}

/// Records the consent in a request for a visit today, by a patient whom the facility already has.
/// A clerk's statement covers one booking, so their earlier one may not suffice.
pub(crate) async fn consent_to_visit(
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
    gateway.migrate_tokens(call, None, patient.tokens()).await?;

    let view = gateway.view_for_access_check(call, None).await?;
    check_enabled(&view)?;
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
    if let Some(curp) = &patient.curp {
        let is_confirmed = input.confirm_curp || input.allow_duplicate;
        curp.check(gateway, call, &viewer, &patient.entered, is_confirmed).await?;
    }
    let others = different_people(gateway, &viewer, &roster, input)?;
    let mut response =
        v1::RegisterPatientResponse { revision: view.revision().0, ..Default::default() };

    if !input.allow_duplicate && roster.get(gateway, &viewer, person).is_none() {
        response.duplicates = duplicates(gateway, call, &view, &viewer, patient).await?;
        if !response.duplicates.is_empty() {
            return Ok(response);
        }
    }

    let mut operations = match plan(gateway, &viewer, &enrolment) {
        Ok((_, operations)) => operations,
        Err(error) => {
            if error.reason() == ErrorReason::NeedsPermission && view.person(person).is_ok() {
                gateway.record_denial(call, &viewer, person).await;
            }
            return Err(error);
        }
    };
    let marks = others.into_iter().filter(|other| *other != person);
    let marks = marks.map(|other| MarkDifferent { person, other, different: true });
    operations.extend(marks.map(Operation::MarkDifferent));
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

/// Parses `different_from`, and leaves out those who are not the caller's patients.
fn different_people(
    gateway: &GatewayState,
    viewer: &Viewer<'_>,
    roster: &Roster,
    input: &v1::RegisterPatientRequest,
) -> Result<Vec<PersonId>, ApiError> {
    if input.different_from.len() > PATIENT_MATCHES_MAX {
        return Err(ApiError::batch_too_large(input.different_from.len(), PATIENT_MATCHES_MAX));
    }

    let mut people = Vec::new();
    for id in &input.different_from {
        let person = required_person("different_from", id)?;
        if roster.get(gateway, viewer, person).is_some() {
            people.push(viewer.view.person(person)?.0);
        }
    }
    Ok(people)
}

pub(super) fn parse_consent(input: i32) -> Result<Option<Channel>, FieldError> {
    match v1::Channel::try_from(input) {
        Ok(v1::Channel::Unspecified) => Ok(None),
        Ok(v1::Channel::Counter) => Ok(Some(Channel::Counter)),
        Ok(v1::Channel::Telephone) => Ok(Some(Channel::Telephone)),
        Ok(v1::Channel::Paper) => Ok(Some(Channel::Paper)),
        _ => Err(FieldError::inconsistent("consent", t!("details-consent-needs-witness"))),
    }
}

/// Returns whether the facility has a patient other than `person` who may have these details.
pub(crate) async fn resembles_another(
    gateway: &GatewayState,
    call: &CallContext,
    details: &v1::PersonDetails,
    person: PersonId,
) -> Result<bool, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let viewer = Viewer::new(&call.caller, None, &view, gateway.now(&view))?;
    let patient = NewPatient::parse(gateway, "", details)?;

    let found = similar_patients(gateway, &view, &viewer, &patient).await?;
    Ok(found.iter().any(|(id, _)| *id != person))
}

/// Returns the facility's patients who may be the new one, the likeliest first.
async fn similar_patients(
    gateway: &GatewayState,
    view: &Arc<View>,
    viewer: &Viewer<'_>,
    new: &NewPatient,
) -> Result<Vec<(PersonId, Comparison)>, ApiError> {
    let v1::PersonDetails { full_name, birth_date, phone, .. } = &new.details;
    let mut probes = vec![Probe::Name(NameQuery::new(full_name))];
    probes.extend((!birth_date.is_empty()).then(|| Probe::BirthDate(birth_date.clone())));
    probes.extend((!phone.is_empty()).then(|| Probe::Phone(phone.clone())));
    probes.extend(numbers(&new.details).into_iter().map(Probe::Number));
    let roster = Roster::of(viewer)?;
    let similar = roster.scan(gateway, view, probes, Depth::SeveralTypos).await.found;

    let entry = new.describe(view);
    let mut found: Vec<(PersonId, Comparison)> = similar
        .into_iter()
        .filter_map(|id| {
            let details = roster.get(gateway, viewer, id)?.patient.details?;
            Some((id, compare(&entry, &describe(view, id, &details))))
        })
        .filter(|(_, comparison)| comparison.verdict != Verdict::Different)
        .collect();
    found.order_by_key(|(_, comparison)| Reverse((comparison.verdict, comparison.bits)));
    found.truncate(PATIENT_MATCHES_MAX);
    Ok(found)
}

/// Discloses the [`similar_patients`].
async fn duplicates(
    gateway: &GatewayState,
    call: &CallContext,
    view: &Arc<View>,
    viewer: &Viewer<'_>,
    new: &NewPatient,
) -> Result<Vec<v1::PatientMatch>, ApiError> {
    let found = similar_patients(gateway, view, viewer, new).await?;
    let people: Vec<_> = found.iter().map(|(id, _)| *id).collect();
    let mut patients = disclose(gateway, call, Arc::clone(view), &people).await?;
    for patient in &mut patients {
        let own = found.iter().find(|(id, _)| patient.person == request::person_bytes(Some(*id)));
        patient.comparison = own.map(|(_, comparison)| comparison::message(comparison));
    }
    Ok(patients)
}

fn kept_fields(entered: &v1::PersonDetails, stored: &v1::PersonDetails) -> Vec<String> {
    let is_kept = |field: &DetailField| {
        let text = details::text(entered, *field);
        !text.is_empty() && text != details::text(stored, *field)
    };
    let mut kept: Vec<_> = FIELDS.into_iter().filter(is_kept).map(details::field_name).collect();

    let [charts, nss] = details::NUMBER_FIELDS;
    let is_stored = |number: &String| numbers(stored).contains(&normalize_chart_number(number));
    kept.extend((!entered.chart_numbers.iter().all(is_stored)).then_some(charts));
    kept.extend((!entered.nss.is_empty() && entered.nss != stored.nss).then_some(nss));
    kept.into_iter().map(str::to_owned).collect()
}

/// Journals a read of the facility's patients, and returns those whom the caller may still see.
pub(crate) async fn disclose(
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
