//! The dispatch queue: selects the searching referrals to plan now, and tracks those already
//! planned.
//!
//! This state is safe to lose at any time: each proposal carries its round, and the ledger rejects
//! duplicates.

use crate::geo::atlas::Atlas;
use crate::limits::{LOOKED_AT_MAX, PLANNED_MAX, REMEMBERED_MAX};
use crate::referrals::freed::Freed;
use crate::referrals::plan::plan;
use ledger::View;
use ledger::model::{Moment, ReferralId, Stage};
use ledger::operations::MakeOffers;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// A referral without a place is planned again after this interval. It is planned sooner if more
/// services of its class have free capacity, or if it is next in line for a freed place.
const LOOKED_AGAIN: Duration = Duration::from_secs(5);

/// A rejected proposal is retried after this delay. By then the view includes the conflicting
/// change, and a proposal that is always rejected costs little.
const TRIED_AGAIN: Duration = Duration::from_millis(200);

/// Tracks which referrals have been planned. Times come from a monotonic clock.
#[derive(Clone, Debug, Default)]
pub struct Turns {
    looked: BTreeMap<ReferralId, Looked>,
    freed: Freed,
    /// The referrals in the latest proposals. The newest view may not include those proposals yet,
    /// so other free places go to the referrals behind them.
    served: BTreeSet<ReferralId>,
}

/// The last planning attempt for a referral.
#[derive(Clone, Copy, Debug)]
struct Looked {
    /// The number of services of its class that had free capacity.
    roomy: usize,
    /// The referral's round at the time.
    round: u32,
    /// The latest time at which it is planned again.
    again: Duration,
}

/// The result of one planning pass.
#[derive(Clone, Debug, Default)]
pub struct Planned {
    /// The proposals in queue order: most urgent and longest waiting first.
    pub proposals: Vec<MakeOffers>,
    /// Whether more referrals may be due immediately.
    pub more: bool,
}

impl Turns {
    /// Plans the referrals that are due. `now` is the log's time, and `clock` the local monotonic
    /// time.
    pub fn plan(&mut self, atlas: &Atlas, view: &View, now: Moment, clock: Duration) -> Planned {
        self.plan_with(atlas, view, now, clock, &mut |id| plan(atlas, view, id, now))
    }

    /// Like [`Turns::plan`], but the caller plans each referral, so it can isolate one that fails.
    pub fn plan_with(
        &mut self,
        atlas: &Atlas,
        view: &View,
        now: Moment,
        clock: Duration,
        plan_one: &mut dyn FnMut(ReferralId) -> Option<MakeOffers>,
    ) -> Planned {
        for id in self.freed.whose(atlas, view, now, &self.served) {
            self.looked.remove(&id);
        }
        let due = turns(view).into_iter().filter(|id| self.is_due(view, *id, clock));
        let due: Vec<ReferralId> = due.take(PLANNED_MAX).collect();
        // Evict stale entries when idle, or when there are too many.
        if due.is_empty() {
            self.looked.retain(|_, last| last.again > clock);
        } else if self.looked.len() > REMEMBERED_MAX {
            let searches = |id: &ReferralId| {
                view.referral(*id).is_some_and(|referral| referral.stage == Stage::Searching)
            };
            self.looked.retain(|id, _| searches(id));
        }
        let more = due.len() == PLANNED_MAX;
        let mut proposals = Vec::new();
        for id in due {
            self.note(view, id, clock);
            proposals.extend(plan_one(id));
        }
        self.served = proposals.iter().map(|made| made.referral).collect();
        Planned { proposals, more }
    }

    /// Schedules a retry for referrals whose proposals were rejected or have an unknown outcome.
    pub fn try_again(&mut self, referrals: &[ReferralId], clock: Duration) {
        for id in referrals {
            if let Some(last) = self.looked.get_mut(id) {
                last.again = clock + TRIED_AGAIN;
            }
        }
    }

    fn is_due(&self, view: &View, id: ReferralId, clock: Duration) -> bool {
        let Some(referral) = view.referral(id) else { return false };
        self.looked.get(&id).is_none_or(|last| {
            last.round != referral.round
                || last.again <= clock
                || view.roomy_count(referral.need.kind.class()) > last.roomy
        })
    }

    fn note(&mut self, view: &View, id: ReferralId, clock: Duration) {
        if let Some(referral) = view.referral(id) {
            let (round, again) = (referral.round, clock + LOOKED_AGAIN);
            let roomy = view.roomy_count(referral.need.kind.class());
            self.looked.insert(id, Looked { roomy, round, again });
        }
    }
}

/// Returns the searching referrals in queue order. If there are too many, returns the head of each
/// class's queue, so that a long queue for specialists does not starve referrals for beds.
pub(crate) fn turns(view: &View) -> Vec<ReferralId> {
    let mut queues: Vec<_> = view.queued_classes().map(|class| view.queue(class)).collect();
    let mut turns = Vec::new();
    while !queues.is_empty() && turns.len() < LOOKED_AT_MAX {
        queues.retain_mut(|queue| {
            let next = queue.next().map(|(id, referral)| (referral.turn(), id));
            turns.extend(next);
            next.is_some()
        });
    }
    turns.sort_unstable();
    turns.into_iter().map(|(_, id)| id).collect()
}

#[cfg(test)]
mod tests;
