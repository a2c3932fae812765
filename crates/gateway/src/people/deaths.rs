//! The rules for deaths that several services share.

use crate::access::operations::accessed_resources;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::{AppliedChange, GatewayState};
use api::convert::booking::parse_reason;
use api::{InputError, names, v1};
use ledger::model::ReturnReason;
use ledger::operations::{EarlyCloseReason, PatientIdentity, Return, UndoReferralDeath};
use ledger::{Done, Operation, View};
use replica::Consistency;

/// Rejects an operation that would record a death without a confirmation.
pub(crate) async fn check_confirmed(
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
    if !records_death(&view, &operation) {
        return Ok(());
    }

    // A caller without access must learn nothing about the person.
    for resource in accessed_resources(&view, &operation)? {
        gateway.check_access(call, &view, &resource)?;
    }
    Err(v1::ErrorReason::DeathUnconfirmed.into())
}

/// Whether an operation reports a death, or applies one record's death to another.
fn records_death(view: &View, operation: &Operation) -> bool {
    let has_died = |id| view.person(id).is_ok_and(|(_, record)| record.has_died());
    match operation {
        Operation::RecordDeath(it) => it.mistake.is_none(),
        Operation::CloseReferral(it) => it.exit == EarlyCloseReason::Died,
        Operation::ReturnReferral(it) => it.method == Return::Waived(ReturnReason::Died),
        Operation::IdentifyPatient(it) => {
            view.referral(it.referral).and_then(|referral| referral.person).is_some_and(has_died)
                && !matches!(it.identity, PatientIdentity::Known(person) if has_died(person))
        }
        Operation::MergePersons(it) => has_died(it.duplicate) != has_died(it.into),
        _ => false,
    }
}

/// Undoes the death that closed a referral.
pub(crate) async fn undo(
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

pub(crate) fn undo_response(changed: &AppliedChange) -> v1::UndoResponse {
    let mut response = v1::UndoResponse { revision: changed.revision.0, ..Default::default() };
    if let Done::DeathUndone(undone) = &changed.done {
        response.death_undone = true;
        response.restored_count = undone.restored_bookings.len() as u32;
        response.not_restored_count =
            (undone.lost_bookings.len() + undone.lost_referrals.len()) as u32;
    }
    response
}
