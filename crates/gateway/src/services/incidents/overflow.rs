//! Lets a hospital give back the casualties whom it cannot receive.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::convert::{incident, referral_message};
use api::v1;
use ledger::model::Referral;
use ledger::{Operation, View};
use replica::Consistency;

pub(super) async fn decline(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::DeclineCasualtiesRequest,
) -> Result<v1::DeclineCasualtiesResponse, ApiError> {
    let build = |view: &View, input: &_| {
        incident::parse_decline(view, input).map(Operation::DeclineCasualties)
    };
    let revision = gateway.change(call, input, build).await?.revision;
    let view = gateway.replica.read(Consistency::AtLeast(revision), call.deadline).await?;
    let request = incident::parse_decline(&view, input)?;

    let mut response = v1::DeclineCasualtiesResponse { revision: revision.0, ..Default::default() };
    let is_coming = |referral: &&Referral| {
        referral.stage.is_open()
            && referral_message::receiving_facility(&view, referral) == Some(request.facility)
    };
    for group in &request.groups {
        let referrals = group.referrals.iter().filter_map(|id| view.referral(*id));
        let coming = referrals.filter(is_coming).count() as u32;
        response.declined_count += group.referrals.len() as u32 - coming;
        response.excess_count += coming.saturating_sub(group.kept);
    }
    Ok(response)
}
