//! The event queue, ordered by time and then by insertion.

use ledger::model::{Moment, ReferralId, ServiceId};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A scheduled simulation event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Due {
    /// A day starts, counted from the scenario's first.
    Day(u32),
    /// An hour starts, and facilities send heartbeats.
    Hour,
    /// The day's patient with this index requests a place.
    Patient(u32),
    /// The dispatcher runs a planning pass.
    Look,
    /// A facility answers an offer.
    Answer {
        /// The referral.
        referral: ReferralId,
        /// The offer's number.
        offer: u32,
        /// Whether the offer is accepted.
        accepts: bool,
    },
    /// A patient departs.
    Depart(ReferralId),
    /// A patient arrives.
    Arrive(ReferralId),
    /// A patient is discharged, or the visit ends.
    Leave(ReferralId),
    /// A patient gives up waiting.
    GiveUp(ReferralId),
    /// One of this service's initial patients is discharged.
    FormerLeaves(ServiceId),
}

/// A priority queue of scheduled events.
#[derive(Debug, Default)]
pub struct Queue {
    heap: BinaryHeap<Reverse<(Moment, u64, Due)>>,
    planned: u64,
}

impl Queue {
    /// Schedules an event.
    pub fn plan(&mut self, at: Moment, due: Due) {
        self.planned += 1;
        self.heap.push(Reverse((at, self.planned, due)));
    }

    /// Returns the time of the next event.
    pub fn next(&self) -> Option<Moment> {
        self.heap.peek().map(|Reverse((at, ..))| *at)
    }

    /// Removes and returns the next event.
    pub fn take(&mut self) -> Option<Due> {
        self.heap.pop().map(|Reverse((_, _, due))| due)
    }
}
