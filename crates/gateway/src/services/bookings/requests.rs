//! The outcomes of earlier requests.

use super::take::consent_hold_id;
use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::request;
use api::v1::ErrorReason;
use api::{outcome, v1};
use ledger::model::{Moment, RequestId};
use ledger::{Command, Done, Operation, Outcome};

/// Returns a request's final outcome. A read cannot, because the request may be in a queue, or in
/// a log entry that is not committed yet. This proposes an expired command under the same ID, and
/// the ledger keeps the outcome of whichever comes first.
pub(super) async fn resolve(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ResolveRequestRequest,
) -> Result<v1::LookUpRequestResponse, ApiError> {
    let id = request::parse_uuid("id", &input.id)?;
    let expired = |id| Command {
        request: RequestId::Unique(id),
        not_after: Moment::from_seconds(1),
        ..Command::without_request_id(Operation::Tick)
    };
    gateway.replica.propose(vec![expired(id), expired(consent_hold_id(id))], call.deadline).await?;

    let lookup = v1::LookUpRequestRequest { request_id: input.id.clone(), sequence: 0 };
    look_up(gateway, call, &lookup).await
}

/// Returns a request's outcome, from a linearizable view.
pub(super) async fn look_up(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::LookUpRequestRequest,
) -> Result<v1::LookUpRequestResponse, ApiError> {
    let uuid = request::parse_uuid("request_id", &input.request_id)?;
    let id = match input.sequence {
        0 => RequestId::Unique(uuid),
        sequence => RequestId::Stream { stream: uuid, sequence },
    };
    let view = gateway.replica.read(replica::Consistency::Linearizable, call.deadline).await?;
    let receipt = view.cached_outcome(&id).ok_or(ErrorReason::UnknownRequest)?;
    let receipt = match view.cached_outcome(&RequestId::Unique(consent_hold_id(uuid))) {
        // The booking lacked consent, and became a hold that asks for it.
        Some(hold) if matches!(hold.outcome, Outcome::Done(_)) => hold,
        _ => receipt,
    };
    if let Outcome::Done(Done::Granted(granted)) = &receipt.outcome
        && let Some(record) = view.commitment(granted.first)
    {
        // The response includes the hold's fencing token, which is needed to confirm or release the
        // hold, so check that the caller may access the booking.
        gateway.check_access(
            call,
            &view,
            &Resource::CareParties(CareParties::for_booking(&view, record)),
        )?;
    }
    let applied = ledger::Applied { revision: receipt.revision, outcome: receipt.outcome.clone() };
    let outcome = Some(outcome::message(input.sequence, &applied));
    Ok(v1::LookUpRequestResponse { outcome, revision: view.revision().0 })
}
