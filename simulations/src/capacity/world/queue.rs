//! What is due, in the order of time; what is due at once, in the order in which it was planned.

use ledger::model::{Moment, ReferralId, ServiceId};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// Something that happens in a drill without being a consequence of a command.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Due {
    /// A day begins, counted from the scenario's first.
    Day(u32),
    /// An hour begins: facilities say that what they said still stands.
    Hour,
    /// The next of the day's patients asks.
    Patient(u32),
    /// The worker looks for places.
    Look,
    /// A facility answers an offer.
    Answer {
        /// Which referral's.
        referral: ReferralId,
        /// Which offer.
        offer: u32,
        /// Whether it says yes.
        accepts: bool,
    },
    /// A patient departs.
    Depart(ReferralId),
    /// A patient is there.
    Arrive(ReferralId),
    /// A patient leaves the bed, or the visit is over.
    Leave(ReferralId),
    /// A patient waits no longer.
    GiveUp(ReferralId),
    /// Somebody leaves a bed of this service who was in it when the drill began.
    FormerLeaves(ServiceId),
}

/// What is due.
#[derive(Debug, Default)]
pub struct Queue {
    heap: BinaryHeap<Reverse<(Moment, u64, Due)>>,
    planned: u64,
}

impl Queue {
    /// Plans something.
    pub fn plan(&mut self, at: Moment, due: Due) {
        self.planned += 1;
        self.heap.push(Reverse((at, self.planned, due)));
    }

    /// When the next is due.
    pub fn next(&self) -> Option<Moment> {
        self.heap.peek().map(|Reverse((at, ..))| *at)
    }

    /// Takes what is due next.
    pub fn take(&mut self) -> Option<Due> {
        self.heap.pop().map(|Reverse((_, _, due))| due)
    }
}
