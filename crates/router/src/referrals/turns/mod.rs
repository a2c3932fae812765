//! Chooses which searching referrals to consider now, and remembers those already considered.
//!
//! This memory can be lost at any time: a proposal names its round, and a repeated one is refused.

use crate::geo::atlas::Atlas;
use crate::limits::{LOOKED_AT_MAX, PLANNED_MAX, REMEMBERED_MAX};
use crate::referrals::freed::Freed;
use crate::referrals::plan::plan;
use ledger::View;
use ledger::model::{Moment, ReferralId, Stage};
use ledger::operations::MakeOffers;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// A referral without a place is considered again after this time, or as soon as more services of
/// its class have room or it is next for a place that became free.
const LOOKED_AGAIN: Duration = Duration::from_secs(5);

/// A proposal that was refused is made again after this time: by then the view shows what came
/// first, and a proposal that is always refused costs little.
const TRIED_AGAIN: Duration = Duration::from_millis(200);

/// What is remembered of the referrals considered. Times are those of a monotonic clock.
#[derive(Clone, Debug, Default)]
pub struct Turns {
    looked: BTreeMap<ReferralId, Looked>,
    freed: Freed,
    /// The last proposals: the newest view may not contain them yet, so other free places go to
    /// those behind them in the queue.
    served: BTreeSet<ReferralId>,
}

/// The result of considering a referral.
#[derive(Clone, Copy, Debug)]
struct Looked {
    /// Services of its class that had room.
    roomy: usize,
    /// Its round.
    round: u32,
    /// When it is considered again in any case.
    again: Duration,
}

/// The result of one pass.
#[derive(Clone, Debug, Default)]
pub struct Planned {
    /// The proposals in the order of the queue: more urgent and longest waiting first.
    pub proposals: Vec<MakeOffers>,
    /// Whether others could be considered at once.
    pub more: bool,
}

impl Turns {
    /// Considers those whose turn it is: `now` is the moment of the log, `clock` the local time.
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
        // Those that search no more are forgotten when there is time, and before they are too many.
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

    /// The proposals for these were not accepted: something else came first, or the result is
    /// unknown.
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

/// The searching referrals in the order of the queue. If there are too many, the head of each
/// class's queue, so that a long queue for specialists does not hide those who need a bed.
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
