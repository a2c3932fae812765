//! Leadership transfer: the leader hands over without an outage, so that no request is rejected
//! meanwhile.
//!
//! Followers grant no vote until their leader's lease has expired, and releases up to 1.1.0 lack
//! the call with which openraft's own transfer ends that lease. So once a follower has the whole
//! log, the leader stops sending heartbeats and asks that follower to campaign as soon as the lease
//! expires. Callers wait only that long.

use crate::core::Core;
use crate::member::{Member, NodeId};
use crate::raft::config::Metrics;
use crate::raft::members;
use crate::raft::network::EmptyMessage;
use crate::runtime::Instant;
use crate::runtime::dependencies::PeerCall;
use prost::Message;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// A request for a follower to start an election.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ElectMessage {
    /// The term of the outgoing leader.
    #[prost(uint64, tag = "1")]
    pub term: u64,
}

/// Transfers leadership between nodes. It implements both the outgoing leader's side and the
/// successor's side.
#[derive(Clone)]
pub(crate) struct LeadershipTransfer {
    pub core: Core,
    pub lease: Duration,
    /// The time of the last message from a leader.
    pub last_leader_contact: Arc<Mutex<Option<Instant>>>,
    /// The number of transfers started. Only the newest attempt may clear the transfer state.
    pub attempts: Arc<AtomicU64>,
}

/// How long to wait for in-flight entries to replicate before a transfer.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(1);
/// An extra wait after the old leader's lease expires on this node, because it may expire slightly
/// later on other followers.
pub(super) const LEASE_EXPIRY_MARGIN: Duration = Duration::from_millis(10);
/// The maximum number of elections that a node starts when the outgoing leader asks it to take
/// over.
const ELECTION_ATTEMPTS_MAX: u32 = 8;
/// How long a node that is drained or has a nearly full disk waits for others to campaign first,
/// measured in leader leases since the leader's last message. It is long enough for two elections.
const CAMPAIGN_DELAY_IN_LEASES: u32 = 4;

impl LeadershipTransfer {
    /// Transfers leadership to another voter, choosing a drained one only as a last resort. Returns
    /// false if this node still leads, or no follower could take over.
    pub async fn transfer(&self) -> bool {
        let voters = members::voters(&self.core.metrics.borrow());
        let is_drained = |id: &NodeId| members::is_drained(&self.core.metrics.borrow(), *id);
        let (drained, others): (Vec<_>, Vec<_>) = voters.into_iter().partition(is_drained);
        self.transfer_to(&others).await || !drained.is_empty() && self.transfer_to(&drained).await
    }

    /// Like [`LeadershipTransfer::transfer`], but transfers to one of these voters.
    pub async fn transfer_to(&self, voters: &[NodeId]) -> bool {
        let term = self.core.metrics.borrow().current_term;
        if !self.core.is_leader() {
            return true;
        }
        let attempt = self.attempts.fetch_add(1, Ordering::AcqRel) + 1;
        let is_newest = || self.attempts.load(Ordering::Acquire) == attempt;
        self.core.gate.set_transferring_leadership(true);
        let transferred = match self.wait_for_successor(voters).await {
            Some(successor) if is_newest() => self.request_election(&successor, term).await,
            _ => false,
        };
        if is_newest() {
            self.core.raft.runtime_config().heartbeat(true);
            self.core.gate.set_transferring_leadership(false);
        }
        transferred
    }

    /// Waits until one of these followers has the whole log, and returns it.
    async fn wait_for_successor(&self, voters: &[NodeId]) -> Option<Member> {
        let mut metrics = self.core.metrics.clone();
        let deadline = Instant::now() + CATCH_UP_TIMEOUT;
        loop {
            if let Some(successor) = self.successor(&metrics.borrow_and_update(), voters) {
                return Some(successor);
            }
            tokio::time::timeout_at(deadline, metrics.changed()).await.ok()?.ok()?;
        }
    }

    fn successor(&self, metrics: &Metrics, voters: &[NodeId]) -> Option<Member> {
        let last = metrics.last_log_index?;
        if self.core.published.position().index < last {
            return None;
        }
        let replication = metrics.replication.as_ref()?.iter();
        let mut caught_up = replication.filter(|(id, log)| {
            **id != self.core.node.0
                && voters.contains(&NodeId(**id))
                && log.is_some_and(|log| log.index >= last)
        });
        caught_up.next().and_then(|(id, _)| members::member(metrics, *id))
    }

    async fn request_election(&self, successor: &Member, term: u64) -> bool {
        self.core.raft.runtime_config().heartbeat(false);
        let message = ElectMessage { term };
        let response = self.core.peers.call(successor, PeerCall::Elect, &message, self.lease).await;
        let response: Result<EmptyMessage, _> = response;
        if response.is_err() {
            return false;
        }
        let mut metrics = self.core.metrics.clone();
        let transferred = metrics.wait_for(|metrics| {
            metrics.current_term > term
                && metrics.current_leader.is_some_and(|l| l != self.core.node.0)
        });
        tokio::time::timeout(self.lease * 4, transferred).await.is_ok()
    }

    /// Records that a message from the current leader has just arrived.
    pub fn record_leader_contact(&self) {
        self.core.gate.set_silent_term(None);
        *self.last_leader_contact.lock().unwrap_or_else(PoisonError::into_inner) =
            Some(Instant::now());
    }

    /// Returns the time of the last message from a leader.
    pub fn last_leader_contact(&self) -> Option<Instant> {
        *self.last_leader_contact.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns whether this node heard from a leader so recently that the leader may still be in
    /// place, or the election of its successor may still be under way. While this is true, a node
    /// that is drained or has a nearly full disk does not start an election, so that better
    /// candidates can go first.
    pub fn has_recent_leader(&self) -> bool {
        let delay = self.lease * CAMPAIGN_DELAY_IN_LEASES;
        self.last_leader_contact().is_some_and(|at| at.elapsed() < delay)
    }

    /// Starts an election as soon as the outgoing leader's lease expires. There is no pre-vote,
    /// because that leader asked to be replaced.
    pub fn campaign(&self, term: u64) {
        let this = self.clone();
        self.core.tasks.spawn("election", async move {
            for _ in 0..ELECTION_ATTEMPTS_MAX {
                if let Some(contact) = this.last_leader_contact() {
                    tokio::time::sleep_until(contact + this.lease + LEASE_EXPIRY_MARGIN).await;
                }
                let mut metrics = this.core.metrics.clone();
                let has_new_leader = |metrics: &Metrics| {
                    metrics.current_term > term && metrics.current_leader.is_some()
                };
                if has_new_leader(&metrics.borrow())
                    || this.core.raft.trigger().elect(false).await.is_err()
                {
                    return;
                }
                // A new attempt discards the votes of this one, so wait longer between distant
                // sites, which have a longer lease.
                let timeout = (this.lease / 5).max(LEASE_EXPIRY_MARGIN * 8);
                let elected =
                    tokio::time::timeout(timeout, metrics.wait_for(has_new_leader)).await.is_ok();
                if elected {
                    return;
                }
            }
        });
    }
}
