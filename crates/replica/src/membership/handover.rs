//! Leadership transfer: a leader that is stopping hands over first, so that no request is rejected
//! meanwhile.
//!
//! openraft has no leadership transfer, and followers grant no vote until their leader's lease has
//! expired. So once a follower has the whole log, the leader stops sending heartbeats and asks that
//! follower to campaign as soon as the lease expires. Callers wait only that long.

use crate::core::Core;
use crate::member::{Member, NodeId};
use crate::raft::config::Metrics;
use crate::raft::members;
use crate::raft::network::DoneWord;
use crate::runtime::Instant;
use crate::runtime::parts::PeerCall;
use prost::Message;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

/// A request for a follower to start an election.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ElectWord {
    /// The term of the outgoing leader.
    #[prost(uint64, tag = "1")]
    pub term: u64,
}

/// Both sides of a leadership transfer.
#[derive(Clone)]
pub(crate) struct Handover {
    pub core: Core,
    pub lease: Duration,
    /// The time of the last message from a leader.
    pub heard: Arc<Mutex<Option<Instant>>>,
    /// The number of transfers started. Only the newest attempt may clear the transfer state.
    pub attempts: Arc<AtomicU64>,
}

/// How long to wait for in-flight entries to replicate before a transfer.
const SETTLE: Duration = Duration::from_secs(1);
/// An extra wait after the lease, because other followers' leases may expire slightly later.
const MARGIN: Duration = Duration::from_millis(10);
/// The maximum number of elections that a node starts on request.
const ATTEMPTS: u32 = 8;
/// The number of leases after a leader's last message during which other nodes may campaign first:
/// enough for two elections.
const PRECEDENCE: u32 = 4;

impl Handover {
    /// Transfers leadership. Returns false if this node still leads, or no follower could take
    /// over.
    pub async fn give(&self) -> bool {
        let voters = members::voters(&self.core.metrics.borrow());
        self.give_to(&voters).await
    }

    /// Like [`Handover::give`], but transfers to one of these voters.
    pub async fn give_to(&self, voters: &[NodeId]) -> bool {
        let term = self.core.metrics.borrow().current_term;
        if !self.core.leads() {
            return true;
        }
        let attempt = self.attempts.fetch_add(1, Ordering::AcqRel) + 1;
        let is_newest = || self.attempts.load(Ordering::Acquire) == attempt;
        self.core.gate.set_handing_over(true);
        let taken = match self.settle(voters).await.filter(|_| is_newest()) {
            Some(successor) => self.ask(&successor, term).await,
            None => false,
        };
        if is_newest() {
            self.core.raft.runtime_config().heartbeat(true);
            self.core.gate.set_handing_over(false);
        }
        taken
    }

    /// Waits until one of these followers has the whole log, and returns it.
    async fn settle(&self, voters: &[NodeId]) -> Option<Member> {
        let mut metrics = self.core.metrics.clone();
        let until = Instant::now() + SETTLE;
        loop {
            if let Some(successor) = self.successor(&metrics.borrow_and_update(), voters) {
                return Some(successor);
            }
            tokio::time::timeout_at(until, metrics.changed()).await.ok()?.ok()?;
        }
    }

    fn successor(&self, metrics: &Metrics, voters: &[NodeId]) -> Option<Member> {
        let last = metrics.last_log_index?;
        if self.core.published.position().index < last {
            return None;
        }
        let replication = metrics.replication.as_ref()?.iter();
        let mut complete = replication.filter(|(id, log)| {
            **id != self.core.node.0
                && voters.contains(&NodeId(**id))
                && log.is_some_and(|log| log.index >= last)
        });
        complete.next().and_then(|(id, _)| members::member(metrics, *id))
    }

    async fn ask(&self, successor: &Member, term: u64) -> bool {
        self.core.raft.runtime_config().heartbeat(false);
        let word = ElectWord { term };
        let asked = self.core.peers.call(successor, PeerCall::Elect, &word, self.lease).await;
        let asked: Result<DoneWord, _> = asked;
        if asked.is_err() {
            return false;
        }
        let mut metrics = self.core.metrics.clone();
        let taken = metrics.wait_for(|metrics| {
            metrics.current_term > term
                && metrics.current_leader.is_some_and(|l| l != self.core.node.0)
        });
        tokio::time::timeout(self.lease * 4, taken).await.is_ok()
    }

    /// Records that a message from the current leader has just arrived.
    pub fn heard_leader(&self) {
        *self.heard.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    /// Returns whether a leader was in contact so recently that it still leads, or a successor may
    /// yet be elected. A node that is a poor candidate lets the others campaign first.
    pub fn is_led(&self) -> bool {
        let heard = *self.heard.lock().unwrap_or_else(PoisonError::into_inner);
        heard.is_some_and(|at| at.elapsed() < self.lease * PRECEDENCE)
    }

    /// Starts an election as soon as the outgoing leader's lease expires.
    pub fn stand(&self, term: u64) {
        let this = self.clone();
        self.core.tasks.spawn("election", async move {
            for _ in 0..ATTEMPTS {
                let heard = *this.heard.lock().unwrap_or_else(PoisonError::into_inner);
                if let Some(heard) = heard {
                    tokio::time::sleep_until(heard + this.lease + MARGIN).await;
                }
                let mut metrics = this.core.metrics.clone();
                let led = |metrics: &Metrics| {
                    metrics.current_term > term && metrics.current_leader.is_some()
                };
                if led(&metrics.borrow()) || this.core.raft.trigger().elect().await.is_err() {
                    return;
                }
                let over = tokio::time::timeout(MARGIN * 8, metrics.wait_for(led)).await.is_ok();
                if over {
                    return;
                }
            }
        });
    }
}
