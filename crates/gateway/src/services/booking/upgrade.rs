//! Protects patients with the newest rules while a cluster's upgrade is unfinished.

use crate::access::operations::accessed_resources;
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::MutatingRequest;
use api::convert::request;
use ledger::model::RequestId;
use ledger::{Command, Operation, Rejection};
use replica::Consistency;

/// Fails if the newest feature level would give the operation a rejection that `is_enforced`.
/// Unlike the ledger's own check, it can miss a concurrent change.
pub(super) async fn check_newest_rules(
    gateway: &GatewayState,
    call: &CallContext,
    input: &(dyn MutatingRequest + Sync),
    operation: Operation,
    is_enforced: fn(&Rejection) -> bool,
) -> Result<(), ApiError> {
    let request = RequestId::Unique(request::parse_uuid("request_id", input.request_id())?);
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    if view.cached_outcome(&request).is_some() {
        return Ok(());
    }
    for resource in accessed_resources(&view, &operation)? {
        gateway.check_access(call, &view, &resource)?;
    }

    let command = Command {
        author: call.caller.resolve_author(input.author())?,
        caller: gateway.caller_context(call)?,
        ..Command::without_request_id(operation)
    };
    match view.rejection_at_newest_level(command, gateway.now(&view)) {
        Some(rejection) if is_enforced(&rejection) => Err(rejection.into()),
        _ => Ok(()),
    }
}
