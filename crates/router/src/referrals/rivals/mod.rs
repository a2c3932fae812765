//! Checks whether another referral has waited longer for the same place.

use crate::geo::atlas::Atlas;
use crate::ranking::suits;
use crate::referrals::search::sought;
use ledger::View;
use ledger::model::{Moment, Referral, ReferralId, ServiceId};

/// The maximum number of waiting referrals to check, nationwide. If there are more, the decision is
/// left to the worker, which plans all of them in queue order.
const RIVALS_MAX: usize = 256;

/// Returns whether a referral ahead of this one in the queue could use a place at this service.
/// Also true if there are too many to check.
pub(crate) fn is_waited_for(
    atlas: &Atlas,
    view: &View,
    referral: &Referral,
    service: ServiceId,
    now: Moment,
) -> bool {
    let queue = view.queue(referral.need.kind.class());
    let mut before = queue.take_while(|(_, rival)| rival.turn() <= referral.turn());
    let could = |(id, rival)| could_take(atlas, view, id, rival, service, now);
    before.by_ref().take(RIVALS_MAX).any(could) || before.next().is_some()
}

/// Returns whether a searching referral could get a place at this service now.
pub(crate) fn could_take(
    atlas: &Atlas,
    view: &View,
    id: ReferralId,
    referral: &Referral,
    service: ServiceId,
    now: Moment,
) -> bool {
    view.held_elsewhere(id).is_none()
        && sought(view, referral, now).is_some_and(|it| suits(atlas, view, &it, service, now))
}

#[cfg(test)]
mod tests;
