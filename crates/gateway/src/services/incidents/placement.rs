//! Previews and books the beds of an incident's new patients.

use super::{board, evacuation};
use crate::access::operations::incident;
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::needs;
use crate::state::GatewayState;
use api::convert::{incident, request};
use api::v1::ErrorReason;
use api::{FieldError, MutatingRequest, names, v1};
use i18n::t;
use ledger::model::{IncidentId, PersonId, Referral, ReferralId};
use ledger::operations::{AddIncidentPatients, IncidentPatient, IncidentTarget, InitialOffering};
use ledger::{Done, Operation, Rejection, View};
use replica::Consistency;
use router::Preview;
use sha2::{Digest, Sha256};
use std::num::NonZeroU128;
use std::sync::Arc;

/// The patients of one request.
struct Batch<'a> {
    target: IncidentTarget,
    groups: &'a [v1::PatientGroup],
    deceased_count: u32,
    is_preview: bool,
}

pub(super) async fn create(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CreateIncidentRequest,
) -> Result<v1::IncidentResponse, ApiError> {
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let profile = incident::parse_profile(&view, input)?;
    let counted = if input.groups.is_empty() { profile.evacuated } else { None };
    let target = IncidentTarget::Opening(profile);
    let deceased_count = input.deceased_count;
    let batch = Batch { target, groups: &input.groups, deceased_count, is_preview: input.preview };
    let Some(hospital) = counted else { return place(gateway, call, view, input, batch).await };

    // The counts may have changed since the first attempt, so a retry is not the same operation.
    let first_patient = person_id(request::parse_uuid("request_id", &input.request_id)?, 0);
    let earlier = view.referrals_of(first_patient).find_map(|(_, referral)| referral.incident());
    if let Some(earlier) = earlier.filter(|it| it.profile.evacuated == Some(hospital)) {
        return board::response(gateway, call, &view, earlier.id, ..);
    }
    let (groups, wards) = evacuation::inpatients(&view, hospital);
    if groups.iter().all(|group| group.count == 0) {
        return Err(FieldError::inconsistent("groups", t!("incident-no-inpatients")).into());
    }
    let response = place(gateway, call, view, input, Batch { groups: &groups, ..batch }).await?;
    Ok(v1::IncidentResponse { wards, ..response })
}

pub(super) async fn add(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::AddIncidentPatientsRequest,
) -> Result<v1::IncidentResponse, ApiError> {
    let target = IncidentTarget::Ongoing(names::numbered::<IncidentId>("name", &input.name)?);
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let deceased_count = input.deceased_count;
    let batch = Batch { target, groups: &input.groups, deceased_count, is_preview: input.preview };
    place(gateway, call, view, input, batch).await
}

async fn place<T: MutatingRequest + Sync>(
    gateway: &GatewayState,
    call: &CallContext,
    view: Arc<View>,
    input: &T,
    batch: Batch<'_>,
) -> Result<v1::IncidentResponse, ApiError> {
    gateway.check_access(call, &view, &incident(&view, &batch.target)?)?;
    let uuid = request::parse_uuid("request_id", input.request_id())?;
    let mut operation = AddIncidentPatients { target: batch.target, patients: Vec::new() };
    let groups = needs::assess_groups(&view, batch.groups, request::creation_time(uuid))?;
    let patients = incident::parse_patients(&view, &groups, batch.deceased_count)?;
    for (patient, row) in patients.into_iter().zip(0..) {
        operation.patients.push(IncidentPatient {
            person: person_id(uuid, row),
            need: patient.need,
            triage: patient.triage,
            initial_offering: InitialOffering::default(),
            deceased: patient.is_deceased.then_some(true),
        });
    }
    let author = call.caller.resolve_author(input.author())?;
    let caller = gateway.caller_context(call)?;
    let index = gateway.service_index.get_at_least(&view, view.revision()).await;
    let now = gateway.now(&view);
    let revision = view.revision().0;
    let planning = spawn_blocking(move || {
        let mut preview = Preview::new(&index, &view, now);
        let first = router::plan_incident(&mut preview, &mut operation, author, caller);
        (operation, first.map(|first| (first, Box::new(preview.view().clone()))))
    });
    let (operation, plan) = planning.await.map_err(|_| Rejection::Internal)?;
    let respond = |view: &View, first: ReferralId| -> Result<_, ApiError> {
        let incident = view.referral(first).and_then(Referral::incident);
        let end = ReferralId(first.0 + operation.patients.len() as u64);
        board::response(gateway, call, view, incident.ok_or(Rejection::Forgotten)?.id, first..end)
    };
    if batch.is_preview {
        let (first, tentative) = plan?;
        let mut response = v1::IncidentResponse { revision, ..respond(&tentative, first)? };
        clear_tentative_fields(&mut response, &operation.target);
        return Ok(response);
    }
    // Even a rejected plan is proposed, because a retry must get its cached outcome.
    drop(plan);
    let build = |_: &View, _: &T| Ok(Operation::AddIncidentPatients(operation.clone()));
    let changed = gateway.change(call, input, build).await?;
    let Done::Referral { referral, .. } = changed.done else {
        return Err(Rejection::Internal.into());
    };
    let view =
        gateway.view_at_least(call, changed.revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    respond(&view, referral)
}

/// Removes the numbers that other patients may get, and whatever suggests that a bed is booked.
fn clear_tentative_fields(response: &mut v1::IncidentResponse, target: &IncidentTarget) {
    if let (Some(incident), IncidentTarget::Opening(_)) = (&mut response.incident, target) {
        incident.name.clear();
    }
    for patient in &mut response.patients {
        patient.wristband.clear();
        patient.referral.clear();
        patient.stage = 0;
        patient.acknowledgement = None;
    }
}

/// Derives a patient's ID, which is the same on a retry and reveals no other patient's.
fn person_id(request: u128, row: u32) -> PersonId {
    let digest = Sha256::new()
        .chain_update(b"cupo incident patient")
        .chain_update(request.to_be_bytes())
        .chain_update(row.to_be_bytes())
        .finalize();
    let number = u128::from_be_bytes(std::array::from_fn(|index| digest[index]));
    PersonId(NonZeroU128::new(number).unwrap_or(NonZeroU128::MIN))
}
