//! Confirms, corrects or removes a referral's pathway, or the time from which its limit runs.

use super::{alerts, corrections, state_response};
use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::referrals::treatment_plan;
use crate::state::GatewayState;
use api::convert::pathway;
use api::v1::{self, ErrorReason};
use api::{FieldError, Problem, names, time};
use i18n::t;
use ledger::model::{Referral, Revision};
use ledger::operations::SetPathway;
use ledger::{Operation, View};

const FIELD: &str = "onset_time";

pub(super) async fn apply(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::SetReferralPathwayRequest,
) -> Result<v1::ReferralChangeResponse, ApiError> {
    let referral = names::referral("name", &input.name)?;
    let pathway = pathway::parse_optional(input.pathway)?;
    let onset = input.onset_time.map(|onset| time::moment(FIELD, &onset)).transpose()?;
    if input.no_pathway && (pathway.is_some() || onset.is_some()) {
        let other = if pathway.is_some() { "pathway" } else { FIELD };
        return Err(FieldError::new("no_pathway", Problem::MutuallyExclusive { other }).into());
    }
    if let Some(onset) = onset {
        pathway::check_onset(onset, gateway.clock.now())
            .map_err(|texts| FieldError::inconsistent(FIELD, texts))?;
    } else if pathway.is_none() && !input.no_pathway {
        return Err(FieldError::new(FIELD, Problem::Missing).into());
    }

    if pathway.is_some() {
        corrections::check_pathway(gateway, call, referral, &input.request_id).await?;
    }

    let decline = input.no_pathway.then_some(true);
    let correction = SetPathway { referral, pathway, onset, decline };
    let operation = |_: &View, _: &_| Ok(Operation::SetPathway(correction.clone()));
    let mut response = match gateway.change(call, input, operation).await {
        Err(error) if error.reason() == ErrorReason::OutOfBounds => {
            return Err(FieldError::inconsistent(FIELD, t!("pathway-onset-needs-pathway")).into());
        }
        changed => state_response(&changed?)?,
    };

    if let Some(view) = gateway.view_at_least(call, Revision(response.revision)).await {
        let treatment = view.referral(referral).and_then(Referral::treatment);
        response.treatment = treatment.map(pathway::treatment_message);
        response.plan = treatment_plan(gateway, &view, referral).await;
        alerts::add_to_response(gateway, &view, &mut response).await;
    }
    Ok(response)
}
