//! The event queue, ordered by time and then by insertion.

use ledger::model::{Moment, ReferralId, ServiceId};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// A scheduled simulation event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum SimEvent {
    /// A day starts, counted from the scenario's first.
    Day(u32),
    /// An hour starts, and facilities send heartbeats.
    Hour,
    /// The day's patient with this index requests a place.
    Patient(u32),
    /// The dispatcher runs a planning pass.
    Plan,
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
    /// A patient who has been in this ward since the start of the simulation is discharged.
    InitialPatientLeaves(ServiceId),
}

/// A priority queue of scheduled events.
#[derive(Debug, Default)]
pub struct EventQueue {
    heap: BinaryHeap<Reverse<(Moment, u64, SimEvent)>>,
    sequence: u64,
}

impl EventQueue {
    /// Schedules an event.
    pub fn schedule(&mut self, at: Moment, event: SimEvent) {
        self.sequence += 1;
        self.heap.push(Reverse((at, self.sequence, event)));
    }

    /// Returns the time of the next event.
    pub fn next_time(&self) -> Option<Moment> {
        self.heap.peek().map(|Reverse((at, ..))| *at)
    }

    /// Removes and returns the next event.
    pub fn pop(&mut self) -> Option<SimEvent> {
        self.heap.pop().map(|Reverse((_, _, event))| event)
    }
}
