//! The dispatch queue: selects which searching referrals to plan offers for now, and tracks those
//! already planned.
//!
//! This state is safe to lose at any time. Each proposal of offers carries the referral's round (a
//! counter of its changes), and the ledger rejects a proposal for an outdated round, so planning
//! twice does no harm.

use crate::geo::service_index::ServiceIndex;
use crate::limits::{REFERRALS_PLANNED_MAX, REFERRALS_SCANNED_MAX, SCANNED_REFERRALS_CACHED_MAX};
use crate::referrals::freed::FreedPlaceScanner;
use crate::referrals::preview::Preview;
use ledger::View;
use ledger::model::{Moment, ReferralId, Stage};
use ledger::operations::MakeOffers;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// How long the dispatch queue waits before it searches again for a referral that has no place yet.
/// It searches sooner if more services of the needed class have free capacity, or if the referral
/// is next in line for a place that was just freed.
const REPLAN_INTERVAL: Duration = Duration::from_secs(5);

/// The delay before planning a referral again after its proposal was rejected. It is long enough
/// for the view to include the change that caused the rejection, and it limits the CPU time wasted
/// on a proposal that is rejected every time.
const RETRY_DELAY: Duration = Duration::from_millis(200);

/// Decides which referrals to search places for next, and remembers the last attempt for each. Its
/// times come from a monotonic clock.
#[derive(Clone, Debug, Default)]
pub struct DispatchQueue {
    attempts: BTreeMap<ReferralId, Attempt>,
    freed: FreedPlaceScanner,
    /// The referrals for which the previous planning pass proposed offers. The newest view may not
    /// include those offers yet, so these referrals are skipped when a freed place is assigned, and
    /// the place goes to a referral behind them in the queue.
    last_proposed: BTreeSet<ReferralId>,
}

/// The last planning attempt for a referral.
#[derive(Clone, Copy, Debug)]
struct Attempt {
    /// The number of services of the needed class that had free capacity at the time of the
    /// attempt.
    available_services: usize,
    /// The referral's round (its count of changes) at the time of the attempt.
    round: u32,
    /// The time at which the referral is planned again, unless a change triggers planning sooner.
    retry_at: Duration,
}

/// The result of one planning pass.
#[derive(Clone, Debug, Default)]
pub struct PlannedOffers {
    /// The proposals in queue order: most urgent and longest waiting first.
    pub proposals: Vec<MakeOffers>,
    /// Whether the pass stopped at `REFERRALS_PLANNED_MAX` referrals, so that another pass should
    /// run immediately.
    pub has_more: bool,
}

impl DispatchQueue {
    /// Searches places for the referrals that are due for an attempt, and returns the offers to
    /// propose. `now` is the replicated log's time, and `clock` is the local monotonic time.
    pub fn plan(
        &mut self,
        index: &ServiceIndex,
        view: &View,
        now: Moment,
        clock: Duration,
    ) -> PlannedOffers {
        let mut preview = Preview::new(index, view, now);
        self.plan_with(index, view, now, clock, &mut |id| preview.plan(id))
    }

    /// Like [`DispatchQueue::plan`], but calls `plan_one` to plan each referral, so that the caller
    /// can keep one referral's failure from affecting the others.
    pub fn plan_with(
        &mut self,
        index: &ServiceIndex,
        view: &View,
        now: Moment,
        clock: Duration,
        plan_one: &mut dyn FnMut(ReferralId) -> Option<MakeOffers>,
    ) -> PlannedOffers {
        for id in self.freed.next_referrals(index, view, now, &self.last_proposed) {
            self.attempts.remove(&id);
        }
        let due: Vec<ReferralId> = queued_referrals(view)
            .into_iter()
            .filter(|id| self.is_due(view, *id, clock))
            .take(REFERRALS_PLANNED_MAX)
            .collect();
        // Forget old attempts: the expired ones if no referral is due, or those of referrals that
        // stopped searching if the map is too large.
        if due.is_empty() {
            self.attempts.retain(|_, last| last.retry_at > clock);
        } else if self.attempts.len() > SCANNED_REFERRALS_CACHED_MAX {
            let is_searching = |id: &ReferralId| {
                view.referral(*id).is_some_and(|referral| referral.stage == Stage::Searching)
            };
            self.attempts.retain(|id, _| is_searching(id));
        }
        let has_more = due.len() == REFERRALS_PLANNED_MAX;
        let mut proposals = Vec::new();
        for id in due {
            self.record_attempt(view, id, clock);
            proposals.extend(plan_one(id));
        }
        self.last_proposed = proposals.iter().map(|proposal| proposal.referral).collect();
        PlannedOffers { proposals, has_more }
    }

    /// Schedules a retry for referrals whose proposals were rejected or have an unknown outcome.
    pub fn schedule_retry(&mut self, referrals: &[ReferralId], clock: Duration) {
        for id in referrals {
            if let Some(last) = self.attempts.get_mut(id) {
                last.retry_at = clock + RETRY_DELAY;
            }
        }
    }

    fn is_due(&self, view: &View, id: ReferralId, clock: Duration) -> bool {
        let Some(referral) = view.referral(id) else { return false };
        self.attempts.get(&id).is_none_or(|last| {
            last.round != referral.round
                || last.retry_at <= clock
                || view.available_service_count(referral.need.kind.class())
                    > last.available_services
        })
    }

    fn record_attempt(&mut self, view: &View, id: ReferralId, clock: Duration) {
        if let Some(referral) = view.referral(id) {
            let round = referral.round;
            let retry_at = clock + REPLAN_INTERVAL;
            let available_services = view.available_service_count(referral.need.kind.class());
            self.attempts.insert(id, Attempt { available_services, round, retry_at });
        }
    }
}

/// Returns the referrals that are looking for a place, in queue order. If there are too many,
/// returns only the first ones of each service class, so that a long queue for specialists does not
/// starve referrals for beds.
pub(crate) fn queued_referrals(view: &View) -> Vec<ReferralId> {
    let mut queues: Vec<_> = view.queued_classes().map(|class| view.queue(class)).collect();
    let mut queued_referrals = Vec::new();
    while !queues.is_empty() && queued_referrals.len() < REFERRALS_SCANNED_MAX {
        queues.retain_mut(|queue| {
            let next = queue.next().map(|(id, referral)| (referral.queue_priority(), id));
            queued_referrals.extend(next);
            next.is_some()
        });
    }
    queued_referrals.sort_unstable();
    queued_referrals.into_iter().map(|(_, id)| id).collect()
}

#[cfg(test)]
mod tests;
