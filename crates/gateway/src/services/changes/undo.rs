//! Applies one command of an undo.

use super::messages;
use crate::admission::CallContext;
use crate::blocking::spawn_blocking;
use crate::errors::ApiError;
use crate::schedules::slots_for_undo;
use crate::state::GatewayState;
use api::v1::{self, ErrorReason};
use ledger::model::{Moment, Revision};
use ledger::operations::UndoChange;
use ledger::{Operation, Rejection, View};
use replica::Consistency;
use std::sync::Arc;

pub(super) async fn run(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::UndoChangeRequest,
) -> Result<v1::UndoChangeResponse, ApiError> {
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let (id, strand) = (Revision(input.id), input.strand);
    // The access check must find a change that another node has just listed.
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let now = gateway.now(&view);
    let task = spawn_blocking(move || next_command(&view, id, strand, now));
    let undo = task.await.map_err(|_| Rejection::Internal)??;

    let operation = |_: &View, _: &_| Ok(Operation::UndoChange(undo.clone()));
    let revision = gateway.change(call, input, operation).await?.revision;

    let view = gateway.view_at_least(call, revision).await.ok_or(ErrorReason::OutcomeUnknown)?;
    let change = view.recent_change(id).ok_or(Rejection::UnknownChange)?;
    let change = Some(messages::change(&view, id, change, author));
    let task = spawn_blocking(move || messages::kept(&view, id));
    let kept = task.await.map_err(|_| Rejection::Internal)?;
    Ok(v1::UndoChangeResponse { change, kept, revision: revision.0 })
}

/// Builds the next command of an undo, with the slots of the clinic that it restores.
pub(super) fn next_command(
    view: &View,
    id: Revision,
    strand: bool,
    now: Moment,
) -> Result<UndoChange, ApiError> {
    let slots = match view.next_undo_schedule(id) {
        Some((service, schedule)) => slots_for_undo(view, service, schedule, strand, now)?,
        None => None,
    };
    Ok(UndoChange { change: id.0, schedule: slots.map(Arc::new) })
}
