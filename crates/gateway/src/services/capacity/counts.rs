//! Bed counts reported by people, or by clients that do not use a stream.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::limits::WARD_COUNTS_MAX;
use crate::state::GatewayState;
use api::convert::{capacity, request};
use api::{names, outcome, v1};
use ledger::model::RequestId;
use ledger::{Command, Operation};
use replica::Consistency;

/// Applies each ward's bed count independently of the others, and returns the outcome and resulting
/// capacity of each ward.
pub(super) async fn report(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReportCapacityRequest,
) -> Result<v1::ReportCapacityResponse, ApiError> {
    let batch = match input.request_id.as_str() {
        "" => None,
        id => Some(request::parse_uuid("request_id", id)?),
    };
    let author = call.caller.resolve_author(input.author.as_ref())?;
    let caller = gateway.caller_context(call)?;
    let policy = request::expected_policy_version(input.policy_version);
    if input.counts.len() > WARD_COUNTS_MAX {
        return Err(ApiError::batch_too_large(input.counts.len(), WARD_COUNTS_MAX));
    }
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
    let counts: Vec<_> = input
        .counts
        .iter()
        .flat_map(|count| capacity::parse_count_commands(&view, count))
        .collect();
    if counts.len() > WARD_COUNTS_MAX {
        return Err(ApiError::batch_too_large(counts.len(), WARD_COUNTS_MAX));
    }
    let mut wards = Vec::new();
    let mut commands = Vec::new();
    let mut proposed_rows = Vec::new();
    for ((name, count), sequence) in counts.into_iter().zip(1_u32..) {
        let outcome = match count {
            Err(error) => outcome::invalid_input(sequence.into(), &error),
            Ok(count) => {
                proposed_rows.push(wards.len());
                let request = batch.map_or(RequestId::Natural, |batch| {
                    RequestId::Unique(request::row_uuid(batch, sequence))
                });
                let operation = Operation::CountBeds(count);
                let not_after = call.not_after;
                commands.push(Command { request, not_after, author, caller, policy, operation });
                v1::Outcome::default()
            }
        };
        wards.push(v1::CountedWard { name, outcome: Some(outcome), capacity: None });
    }
    let mut revision = view.revision();
    if !commands.is_empty() {
        let applied = gateway.propose(&call.caller, commands, call.deadline).await?;
        for (index, applied) in proposed_rows.into_iter().zip(&applied) {
            let sequence = u64::try_from(index + 1).unwrap_or(u64::MAX);
            wards[index].outcome = Some(match applied {
                Ok(applied) => outcome::message(sequence, applied),
                Err(error) => error.outcome(sequence),
            });
            revision = revision.max(applied.as_ref().map_or(revision, |result| result.revision));
        }
    }
    let view = gateway.view_at_least(call, revision).await.unwrap_or(view);
    let now = gateway.now(&view);
    for ward in &mut wards {
        let id = names::service(&view, "name", &ward.name).ok();
        ward.capacity = id.and_then(|id| capacity::message(&view, id, view.service(id)?, now));
    }
    Ok(v1::ReportCapacityResponse { wards })
}
