//! The cluster's time: that of a majority's wall clocks, for as long as they are plausible.

mod keeper;

pub(crate) use keeper::TimeMessage;

use crate::gate::AdmissionGate;
use crate::limits::CLOCK_AHEAD_MAX;
use crate::member::NodeId;
use crate::peers::clocks::{MemberClocks, distance};
use crate::raft::config::Metrics;
use crate::raft::members;
use crate::runtime::clock::Clock;
use crate::views::published::PublishedState;
use keeper::Timekeeper;
use ledger::model::Moment;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;

/// The cluster's time, and what it was derived from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TimeReading {
    /// The time by which data may expire; `None` while it is unknown or unconfirmed.
    pub trusted: Option<Moment>,
    /// The time that a majority's wall clocks have reached; `None` if too few are known.
    pub wall: Option<Moment>,
    /// The timestamp of the last applied entry.
    pub logged: Moment,
}

impl TimeReading {
    /// Returns the wall clocks' time if it is so far past the log that an operator must confirm it.
    #[must_use]
    pub const fn unconfirmed(&self) -> Option<Moment> {
        if self.trusted.is_none() { self.wall } else { None }
    }
}

/// This node's source of the cluster's time.
pub(crate) struct ClusterClock {
    clocks: Arc<MemberClocks>,
    metrics: watch::Receiver<Metrics>,
    published: Arc<PublishedState>,
    gate: Arc<AdmissionGate>,
    keeper: Mutex<Timekeeper>,
}

impl ClusterClock {
    pub fn new(
        clocks: Arc<MemberClocks>,
        metrics: watch::Receiver<Metrics>,
        published: Arc<PublishedState>,
        gate: Arc<AdmissionGate>,
    ) -> Self {
        Self { clocks, metrics, published, gate, keeper: Mutex::default() }
    }

    pub fn read(&self) -> TimeReading {
        let wall = self.wall_time();
        let logged = self.published.position().moment;
        let trusted = self.keeper().now(wall, logged, self.clocks.monotonic());
        TimeReading { trusted, wall, logged }
    }

    fn wall_time(&self) -> Option<Moment> {
        // A starting node first asks every peer, because one that kept running knows the time.
        if !self.gate.is_startup_checked() {
            return None;
        }
        let voters = members::voters(&self.metrics.borrow());
        self.clocks.quorum_time(&voters)
    }

    /// Returns the time for a new log entry. It prefers this node's clock if that agrees with the
    /// cluster's time, because samples of other clocks lag by the network's delay.
    pub fn timestamp(&self, reading: &TimeReading) -> Option<Moment> {
        if reading.unconfirmed().is_some() {
            return Some(reading.logged);
        }
        let trusted = reading.trusted?;
        let local = self.clocks.local_time();
        Some(if distance(local, trusted) <= CLOCK_AHEAD_MAX { local } else { trusted })
    }

    /// Makes `time` the cluster's time. Gossip passes it on to the other nodes.
    pub fn confirm(&self, time: Moment) {
        self.keeper().confirm(time, self.clocks.monotonic());
    }

    pub fn to_message(&self) -> TimeMessage {
        self.keeper().to_message(self.clocks.monotonic())
    }

    pub fn merge(&self, from: NodeId, message: TimeMessage) {
        let is_from_leader = members::leader(&self.metrics.borrow()) == Some(from.0);
        self.keeper().merge(message, is_from_leader, self.clocks.monotonic());
    }

    fn keeper(&self) -> MutexGuard<'_, Timekeeper> {
        self.keeper.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Clock for ClusterClock {
    /// Falls back on the wall clocks, so that no read relies on a consent that may have expired.
    fn now(&self) -> Moment {
        let reading = self.read();
        reading.trusted.or(reading.wall).unwrap_or_else(|| self.clocks.local_time())
    }

    fn monotonic(&self) -> Duration {
        self.clocks.monotonic()
    }
}
