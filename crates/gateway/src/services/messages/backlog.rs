//! Counts the messages that wait to be sent, during one sweep of all bookings.

use crate::limits::PHONE_FALLBACK_SECONDS;
use crate::monitoring::Monitor;
use ledger::model::{Delivery, Moment};
use std::ops::AddAssign;
use std::sync::atomic::Ordering::Relaxed;

/// The messages that are due and not yet sent.
#[derive(Clone, Copy, Default)]
pub(super) struct Backlog {
    pending: u64,
    overdue: u64,
}

impl Backlog {
    /// Counts one unsent message.
    pub fn count(&mut self, delivery: &Delivery, now: Moment) {
        self.pending += 1;
        self.overdue += u64::from(now.seconds_since(delivery.queued) >= PHONE_FALLBACK_SECONDS);
    }

    /// Publishes these counts as the node's metrics of unsent messages.
    pub fn publish(self, monitor: &Monitor) {
        monitor.messages_pending.store(self.pending, Relaxed);
        monitor.messages_overdue.store(self.overdue, Relaxed);
    }
}

impl AddAssign for Backlog {
    fn add_assign(&mut self, other: Self) {
        self.pending += other.pending;
        self.overdue += other.overdue;
    }
}
