//! A leader that goes has another take its place first, so that nothing is refused meanwhile.
//!
//! openraft has no transfer of leadership, and followers grant no vote before their leader's lease
//! has passed. So the leader falls silent when one follower has all of its log, and asks that one
//! to stand for election as soon as the lease is over. Callers wait that long, and no longer.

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

/// Asks a follower to stand for election.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ElectWord {
    /// The term of the leader that goes.
    #[prost(uint64, tag = "1")]
    pub term: u64,
}

/// Gives leadership away, and takes it over.
#[derive(Clone)]
pub(crate) struct Handover {
    pub core: Core,
    pub lease: Duration,
    /// When a leader was last heard.
    pub heard: Arc<Mutex<Option<Instant>>>,
    /// How often leadership was to be given away: the newest attempt alone says when that is over.
    pub attempts: Arc<AtomicU64>,
}

/// How long entries under way may take to arrive before leadership is given away.
const SETTLE: Duration = Duration::from_secs(1);
/// After the lease, others' leases may have a little left.
const MARGIN: Duration = Duration::from_millis(10);
/// How often a node stands for election on request.
const ATTEMPTS: u32 = 8;
/// For how many leases after a leader's last word others may try first: time for two elections.
const PRECEDENCE: u32 = 4;

impl Handover {
    /// Gives leadership away. False when this node leads still, or nobody could take over.
    pub async fn give(&self) -> bool {
        let voters = members::voters(&self.core.metrics.borrow());
        self.give_to(&voters).await
    }

    /// Gives leadership away to one of these voters, as [`Handover::give`].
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

    /// Waits until one of these followers has all of the log, and names it.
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

    /// A leader of this term was heard just now.
    pub fn heard_leader(&self) {
        *self.heard.lock().unwrap_or_else(PoisonError::into_inner) = Some(Instant::now());
    }

    /// Whether a leader was heard so lately that it leads still, or that another may yet take its
    /// place: who could lead only badly lets the others try first.
    pub fn is_led(&self) -> bool {
        let heard = *self.heard.lock().unwrap_or_else(PoisonError::into_inner);
        heard.is_some_and(|at| at.elapsed() < self.lease * PRECEDENCE)
    }

    /// Stands for election as soon as the lease of the leader that goes is over.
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
