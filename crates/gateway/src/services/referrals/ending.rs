//! Ends a referral, either early or with its counter-referral. Both can report a death.

use super::state_response;
use crate::admission::CallContext;
use crate::details::returning;
use crate::errors::ApiError;
use crate::people::deaths;
use crate::state::GatewayState;
use api::convert::referral;
use api::{names, v1};
use ledger::model::Stage;
use ledger::operations::{ReopenReferral, Return, ReturnReferral};
use ledger::{Operation, View};
use replica::Consistency;

pub(super) async fn close(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::CloseReferralRequest,
) -> Result<v1::ReferralChangeResponse, ApiError> {
    let build = |_: &View| Ok(Operation::CloseReferral(referral::parse_close(input)?));
    if input.reason() == v1::CloseReason::Died {
        deaths::check_confirmed(gateway, call, input.death_confirmed, &build).await?;
    }
    state_response(&gateway.change(call, input, |view, _| build(view)).await?)
}

pub(super) async fn reopen(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReopenReferralRequest,
) -> Result<v1::ReferralChangeResponse, ApiError> {
    let referral = names::referral("name", &input.name)?;
    let build = |_: &View, _: &_| Ok(Operation::ReopenReferral(ReopenReferral { referral }));
    state_response(&gateway.change(call, input, build).await?)
}

pub(super) async fn refer_back(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::ReturnReferralRequest,
) -> Result<v1::ReferralChangeResponse, ApiError> {
    let build =
        |view: &View| referral::parse_counter_referral(view, input).map(Operation::ReturnReferral);
    if input.reason() == v1::ReturnReason::Died {
        deaths::check_confirmed(gateway, call, input.death_confirmed, &build).await?;
    } else if !input.candidates.is_empty() {
        // The discharge, or a corrected age, may have just been recorded through another node.
        let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;
        let operation = build(&view)?;
        if let Operation::ReturnReferral(ReturnReferral { referral, method }) = &operation
            && let Return::Visit { candidates } = method
            && view.referral(*referral).is_some_and(|it| it.stage == Stage::ReturnOwed)
        {
            returning::check_return_wards(gateway, call, &view, &operation, *referral, candidates)?;
        }
    }
    state_response(&gateway.change(call, input, |view, _| build(view)).await?)
}
