//! Replaces the summary of a hold, booking or referral.

use crate::admission::CallContext;
use crate::details::age::corrected_age_of_case;
use crate::details::summary::{EncryptedSummary, encrypt_summary};
use crate::details::write::apply;
use crate::errors::ApiError;
use crate::needs;
use crate::state::GatewayState;
use api::convert::details;
use api::{FieldError, Problem, v1};
use identity::Binding;
use ledger::Operation;
use ledger::operations::PutSummary;

pub(super) async fn put_summary(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::PutCaseSummaryRequest,
) -> Result<v1::ChangeResponse, ApiError> {
    let case = details::parse_case_name("name", &input.name)?;
    let summary =
        input.summary.as_ref().ok_or_else(|| FieldError::new("summary", Problem::Missing))?;
    let summary = details::validate_summary(summary).map_err(|error| error.within("summary"))?;
    let EncryptedSummary { value, whole } =
        encrypt_summary(&*gateway.details_keys()?, Binding::Summary(case), &summary);
    let before = gateway.replica.view();
    let age = corrected_age_of_case(&before, case, summary.age_years);
    let operation = Operation::PutSummary(PutSummary { case, value, age, whole });
    let revision = apply(gateway, call, input, operation).await?;

    let suggested_pathways = needs::suggested_by_summary(gateway, &before, case, &summary);
    Ok(v1::ChangeResponse { revision, suggested_pathways, ..Default::default() })
}
