//! The rules for deaths that several services share.

use crate::access::Resource;
use crate::access::operations::accessed_resources;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::{AppliedChange, GatewayState};
use api::convert::booking::parse_reason;
use api::{InputError, names, v1};
use ledger::model::{PersonId, PersonStatus, Place, ReferralId, ReturnReason, Stage, Status};
use ledger::operations::{EarlyCloseReason, PatientIdentity, Return, UndoReferralDeath};
use ledger::{Done, Operation, View};
use replica::Consistency;

/// Rejects an operation that would record a death without the confirmation that it needs. A caller
/// who does not say, as released clients cannot, may record a death that is not in doubt.
pub(super) async fn check_confirmed(
    gateway: &GatewayState,
    call: &CallContext,
    confirmed: Option<bool>,
    build: &(dyn Fn(&View) -> Result<Operation, InputError> + Sync),
) -> Result<(), ApiError> {
    if confirmed == Some(true) {
        return Ok(());
    }

    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let operation = build(&view)?;
    let is_needed = match reported_death(&view, &operation) {
        Some((person, referral)) => {
            confirmed == Some(false) || is_in_doubt(gateway, call, &view, person, referral)
        }
        None => passes_death_on(&view, &operation),
    };
    if !is_needed {
        return Ok(());
    }

    // A caller without access must learn nothing about the person.
    for resource in accessed_resources(&view, &operation)? {
        gateway.check_access(call, &view, &resource)?;
    }
    Err(v1::ErrorReason::DeathUnconfirmed.into())
}

/// Returns the living person whose death an operation reports, and the referral that it closes.
fn reported_death(view: &View, operation: &Operation) -> Option<(PersonId, Option<ReferralId>)> {
    let patient_of = |id| Some((view.referral(id)?.person?, Some(id)));
    let (person, referral) = match operation {
        Operation::RecordDeath(it) if it.mistake.is_none() => (it.person, None),
        Operation::CloseReferral(it) if it.exit == EarlyCloseReason::Died => {
            patient_of(it.referral)?
        }
        Operation::ReturnReferral(it) if it.method == Return::Waived(ReturnReason::Died) => {
            patient_of(it.referral)?
        }
        _ => return None,
    };
    let (person, record) = view.person(person).ok()?;
    (!record.has_died()).then_some((person, referral))
}

/// Whether the caller may have the wrong person.
fn is_in_doubt(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    person: PersonId,
    referral: Option<ReferralId>,
) -> bool {
    let is_denied = |resource| gateway.check_access(call, view, &resource).is_err();
    let open = || view.referrals_of(person).map(|(id, _)| id);
    let may_be_two =
        open().any(|one| open().any(|other| view.may_be_different_patients(one, other)));

    let mut stays = view.live_commitments_of_person(person).filter_map(|id| view.commitment(id));
    let is_in_bed_elsewhere = stays.any(|stay| {
        matches!((stay.status, stay.place), (Status::Arrived, Place::Bed(_)))
            && (referral.is_none() || stay.referral() != referral)
            && view
                .service_of(stay.place)
                .is_some_and(|(_, it)| is_denied(Resource::Facility(it.facility)))
    });

    let stage = referral.and_then(|id| view.referral(id)).map(|it| it.stage);
    let is_only_sender = stage == Some(Stage::Departed)
        && !is_unidentified(view, person)
        && is_denied(Resource::Death(person));
    may_be_two || is_in_bed_elsewhere || is_only_sender
}

/// Whether an operation identifies a patient, and so applies one record's death to another.
fn passes_death_on(view: &View, operation: &Operation) -> bool {
    let has_died = |id| view.person(id).is_ok_and(|(_, record)| record.has_died());
    match operation {
        Operation::IdentifyPatient(it) => {
            view.referral(it.referral).and_then(|referral| referral.person).is_some_and(has_died)
                && !matches!(it.identity, PatientIdentity::Known(person) if has_died(person))
        }
        Operation::MergePersons(it) => {
            has_died(it.duplicate) != has_died(it.into)
                && (is_unidentified(view, it.duplicate) || is_unidentified(view, it.into))
        }
        _ => false,
    }
}

fn is_unidentified(view: &View, person: PersonId) -> bool {
    view.person(person).is_ok_and(|(_, record)| record.status == PersonStatus::Unidentified)
}

/// Undoes the death that closed a referral.
pub(super) async fn undo(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UndoReferralDeathRequest,
) -> Result<v1::UndoResponse, ApiError> {
    let referral = names::referral("name", &input.name)?;
    let mistake = parse_reason("mistake", input.mistake.trim())?;
    let operation = Operation::UndoReferralDeath(UndoReferralDeath { referral, mistake });

    let changed = gateway.change(call, input, |_: &View, _: &_| Ok(operation.clone())).await?;
    Ok(undo_response(&changed))
}

pub(super) fn undo_response(changed: &AppliedChange) -> v1::UndoResponse {
    let mut response = v1::UndoResponse { revision: changed.revision.0, ..Default::default() };
    if let Done::DeathUndone(undone) = &changed.done {
        response.death_undone = true;
        response.restored_count = undone.restored_bookings.len() as u32;
        response.not_restored_count =
            (undone.lost_bookings.len() + undone.lost_referrals.len()) as u32;
    }
    response
}
