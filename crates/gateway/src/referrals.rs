//! Who may see a referral, and how its plan and alternatives are described.

use crate::access::{CareParties, Resource};
use crate::admission::CallContext;
use crate::search::plan_message;
use crate::state::GatewayState;
use api::convert::{pathway, referral_message};
use api::{InputError, v1};
use ledger::View;
use ledger::model::{Moment, RankedCandidate, Referral, ReferralId};
use std::sync::Arc;

/// Returns the error for a referral that was not found.
pub(crate) fn referral_not_found(view: &View, id: ReferralId, name: &str) -> InputError {
    InputError::unknown("name", name, view.missing_referral_error(id))
}

/// Returns the two steps of a referral whose bed misses its pathway's limit.
pub(crate) async fn treatment_plan(
    gateway: &GatewayState,
    view: &Arc<View>,
    id: ReferralId,
) -> Option<v1::TreatmentPlan> {
    let referral = view.referral(id).filter(|it| it.need.pathway.is_some() && it.awaits_bed())?;
    let index = gateway.service_index.get(view).await;
    plan_message(view, &router::plan_referral_treatment(&index, view, referral, gateway.now(view))?)
}

/// Returns whether the caller may see a referral. Listings omit referrals for which this is false.
pub(crate) fn is_visible(
    gateway: &GatewayState,
    call: &CallContext,
    view: &View,
    record: &Referral,
) -> bool {
    let care = || CareParties::for_referral(view, record).with_readers(view, Some(record));
    !call.caller.own_resources_only
        || gateway.check_access(call, view, &Resource::CareParties(care())).is_ok()
}

/// Converts a suggested ward, with the treatment that a redirect to it would record.
pub(crate) fn alternative_row(
    view: &View,
    referral: &Referral,
    row: &RankedCandidate,
    now: Moment,
) -> v1::DecisionRow {
    let treatment =
        router::treatment_at(view, &referral.need, row.service, row.travel_seconds, now);
    v1::DecisionRow {
        treatment: treatment.map(pathway::treatment_message),
        ..referral_message::decision_row(view, row)
    }
}
