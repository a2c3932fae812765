//! Reads one hold or booking for a caller.

use super::teleconsultations::teleconsultation_message;
use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::commitment;
use api::{InputError, names, v1};
use ledger::View;
use ledger::model::CommitmentId;

/// Returns a live or recently ended hold or booking.
pub(crate) async fn find(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::GetBookingRequest,
) -> Result<v1::GetBookingResponse, ApiError> {
    let id = names::commitment("name", &input.name)?;
    let view = gateway.read(call, input.consistency.as_ref()).await?;
    read_booking(gateway, call, &view, id, &input.name)
}

/// Authorises and journals the read of a booking that the caller requested as `name`.
pub(crate) fn read_booking(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    id: CommitmentId,
    name: &str,
) -> Result<v1::GetBookingResponse, ApiError> {
    let booking = view
        .commitment(id)
        .ok_or_else(|| InputError::unknown("name", name, view.missing_commitment_error(id)))?;
    let referral = booking.referral().and_then(|id| view.referral(id));
    let care = CareParties::for_booking(view, booking).with_readers(view, referral);
    gateway.check_read(call, view, &Resource::CareParties(care))?;
    let commitment = Some(commitment::message(gateway, view, id, booking));
    let teleconsultation = teleconsultation_message(gateway, view, call, id);
    Ok(v1::GetBookingResponse { commitment, teleconsultation, revision: view.revision().0 })
}
