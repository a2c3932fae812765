//! The alert about a referral's destination, and the wards that are suggested instead.

use crate::state::GatewayState;
use api::convert::{pathway, referral_message};
use api::v1;
use ledger::View;
use ledger::model::{Moment, RankedCandidate, Referral, ReferralId};
use std::sync::Arc;

/// Adds a changed referral's alert, if any, and the best other ward.
pub(super) async fn add_to_response(
    gateway: &GatewayState,
    view: &Arc<View>,
    response: &mut v1::ReferralChangeResponse,
) {
    let id = ReferralId(response.id);
    if let Some((alert, referral)) = view.referral_alert(id).zip(view.referral(id)) {
        response.alert = alert as i32;
        response.alternative = alternative(gateway, view, referral).await;
    }
}

/// Returns the best other ward, if the referral's bed has an alert.
pub(super) async fn alternative(
    gateway: &GatewayState,
    view: &Arc<View>,
    referral: &Referral,
) -> Option<v1::DecisionRow> {
    let index = gateway.service_index.get(view).await;
    let now = gateway.now(view);
    let best = router::find_new_destination(&index, view, referral, now)?;
    Some(alternative_row(view, referral, &best, now))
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
