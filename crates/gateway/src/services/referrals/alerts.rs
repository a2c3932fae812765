//! The alert about a referral's destination, and the wards that are suggested instead.

use crate::referrals::alternative_row;
use crate::state::GatewayState;
use api::v1;
use ledger::View;
use ledger::model::{Referral, ReferralId};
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
