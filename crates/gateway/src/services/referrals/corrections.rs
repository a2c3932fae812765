//! Keeps a correction from giving a referral a need that its request could not have had.

use crate::admission::CallContext;
use crate::errors::ApiError;
use crate::needs;
use crate::referrals::is_visible;
use crate::state::GatewayState;
use api::convert::{referral, request};
use api::v1;
use ledger::View;
use ledger::model::{Feature, NeedKind, Referral, ReferralId, RequestId, Stage};
use replica::Consistency;

/// Rejects an outdated `etag`, a level that is too urgent for an appointment, and a first level
/// that is too low for a pathway. A patient who improves later can get any level.
pub(super) async fn check_triage(
    gateway: &GatewayState,
    call: &CallContext,
    input: &v1::TriageReferralRequest,
) -> Result<(), ApiError> {
    let change = referral::parse_triage_request(input)?;
    check(gateway, call, change.referral, &input.request_id, |view, current| {
        current.check_etag(change.etag)?;
        let changed = Referral {
            triage: change.triage.or(current.triage),
            suggested: change.suggested.or(current.suggested),
            ..current.clone()
        };
        match current.need.kind {
            NeedKind::Slot { .. } => needs::check_can_wait(view, changed.urgency()),
            NeedKind::Bed { .. } if current.triage.is_none() && current.need.pathway.is_some() => {
                needs::check_is_urgent(view, changed.urgency())
            }
            NeedKind::Bed { .. } => Ok(()),
        }
    })
    .await
}

/// Rejects a pathway for an appointment, or for a green or blue patient outside an incident.
pub(super) async fn check_pathway(
    gateway: &GatewayState,
    call: &CallContext,
    id: ReferralId,
    request_id: &str,
) -> Result<(), ApiError> {
    check(gateway, call, id, request_id, |view, current| match current.need.kind {
        NeedKind::Slot { .. } => Err(v1::ErrorReason::NeedsBed.into()),
        NeedKind::Bed { .. } if current.incident().is_some() => Ok(()),
        NeedKind::Bed { .. } => needs::check_is_urgent(view, current.urgency()),
    })
    .await
}

/// Returns an `etag` for the ledger to check too, where the cluster's level allows that.
pub(super) fn replicated_etag(view: &View, etag: Option<u64>) -> Option<u64> {
    etag.filter(|_| view.level().supports(Feature::ReferralEtags))
}

/// Applies a rule to a referral whose patient has yet to arrive. The ledger answers a retry, and a
/// caller who may not read the referral.
async fn check(
    gateway: &GatewayState,
    call: &CallContext,
    id: ReferralId,
    request_id: &str,
    rule: impl FnOnce(&View, &Referral) -> Result<(), ApiError>,
) -> Result<(), ApiError> {
    let request = RequestId::Unique(request::parse_uuid("request_id", request_id)?);
    // A colleague may have just changed the referral through another node.
    let view = gateway.replica.read(Consistency::Linearizable, call.deadline).await?;

    let current = view.referral(id).filter(|it| {
        it.stage < Stage::Arrived
            && view.cached_outcome(&request).is_none()
            && is_visible(gateway, call, &view, it)
    });
    current.map_or(Ok(()), |current| rule(&view, current))
}
