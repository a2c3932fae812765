//! Reads at a requested consistency: linearizable, at least a given revision, or with bounded
//! staleness.

use crate::core::Core;
use crate::error::ReadError;
use crate::limits::NO_QUORUM_RETRY_DELAY;
use crate::member::Member;
use crate::raft::members;
use crate::runtime::Instant;
use crate::runtime::dependencies::PeerCall;
use ledger::View;
use ledger::model::Revision;
use openraft::ReadPolicy;
use prost::Message;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};

/// The consistency that a read requires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Consistency {
    /// The view includes everything acknowledged anywhere before the read started.
    Linearizable,
    /// The view includes at least this revision, so that a writer reads its own write.
    AtLeast(Revision),
    /// The local view, if it is no older than `age_max`.
    Stale {
        /// The maximum staleness.
        age_max: Duration,
    },
}

/// A request for the read index: the entry that a node must have applied for a linearizable read.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ReadIndexRequestMessage {}

/// The leader's response with the read index.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ReadIndexMessage {
    /// Whether the responding node confirmed its leadership with a quorum. False if it is not the
    /// leader, or has no quorum.
    #[prost(bool, tag = "1")]
    pub confirmed: bool,
    #[prost(uint64, tag = "2")]
    pub index: u64,
}

/// Serves reads at a requested consistency.
#[derive(Clone)]
pub(crate) struct Reader {
    core: Core,
    read_index_requests: mpsc::UnboundedSender<oneshot::Sender<u64>>,
}

impl Reader {
    /// Creates a reader, and the task that confirms leadership for it.
    pub fn new(core: Core, heartbeat: Duration) -> (Self, ReadIndexTask) {
        let (read_index_requests, waiting) = mpsc::unbounded_channel();
        let reader = Self { core: core.clone(), read_index_requests };
        (reader, ReadIndexTask { core, heartbeat, waiting })
    }

    /// Returns a view with the requested consistency.
    ///
    /// # Errors
    /// Fails if none is available before the deadline.
    pub async fn read(
        &self,
        consistency: Consistency,
        deadline: Instant,
    ) -> Result<Arc<View>, ReadError> {
        loop {
            let view = self.read_once(consistency, deadline).await?;
            if !view.is_unloaded() {
                return Ok(view);
            }

            let loaded = self.core.published.wait_until_loaded();
            tokio::time::timeout_at(deadline, loaded).await.map_err(|_| ReadError::Loading)?;
        }
    }

    async fn read_once(
        &self,
        consistency: Consistency,
        deadline: Instant,
    ) -> Result<Arc<View>, ReadError> {
        match consistency {
            Consistency::Linearizable => self.read_linearizable(deadline).await,
            Consistency::AtLeast(revision) => self.read_at_least(revision, deadline).await,
            Consistency::Stale { age_max } => {
                if self.staleness() <= age_max {
                    return Ok(self.core.published.view());
                }
                // The local view is too old, but a leader may just have been elected, so briefly
                // try a linearizable read before failing.
                match self.read_linearizable(deadline.min(Instant::now() + CONFIRM_INTERVAL)).await
                {
                    Ok(view) => Ok(view),
                    Err(_) => Err(ReadError::TooStale { age: self.staleness(), age_max }),
                }
            }
        }
    }

    fn staleness(&self) -> Duration {
        self.core.published.staleness(Instant::now()).unwrap_or(Duration::MAX)
    }

    async fn read_linearizable(&self, deadline: Instant) -> Result<Arc<View>, ReadError> {
        let (confirmed, response) = oneshot::channel();
        let no_quorum = ReadError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY };
        if self.read_index_requests.send(confirmed).is_err() {
            return Err(no_quorum);
        }
        let Ok(Ok(index)) = tokio::time::timeout_at(deadline, response).await else {
            return Err(no_quorum);
        };
        let mut positions = self.core.published.subscribe();
        let applied = positions.wait_for(|position| position.index >= index);
        // Reduce the result to a bool, which releases the lock on the watched position before
        // `view` below locks the state. The state machine needs both locks.
        let applied =
            tokio::time::timeout_at(deadline, applied).await.is_ok_and(|reached| reached.is_ok());
        if applied { Ok(self.core.published.view()) } else { Err(no_quorum) }
    }

    async fn read_at_least(
        &self,
        requested: Revision,
        deadline: Instant,
    ) -> Result<Arc<View>, ReadError> {
        let mut positions = self.core.published.subscribe();
        let reached = positions.wait_for(|position| position.revision >= requested);
        if tokio::time::timeout_at(deadline, reached).await.is_ok_and(|reached| reached.is_ok()) {
            let view = self.core.published.view();
            // Fail if the revision that the caller saw was lost in a restore. The one just before
            // the first new revision was not: the restored state has it until the first change.
            let lost = view
                .restoration_that_lost(requested)
                .map(|lost| Revision(lost.first))
                .filter(|first| requested.next() < *first);
            return lost
                .map_or(Ok(view), |first| Err(ReadError::RevisionLost { requested, first }));
        }
        Err(ReadError::RevisionNotReached {
            requested,
            newest: self.core.published.position().revision,
        })
    }
}

/// The interval at which leadership is confirmed when there are no readers. A view is only known to
/// be current as of the last confirmation.
const CONFIRM_INTERVAL: Duration = Duration::from_millis(250);

/// Repeatedly asks the leader to confirm its leadership with a quorum, on behalf of waiting
/// readers. One round serves all readers that were waiting when it started, and establishes how
/// fresh this node's view is.
///
/// Merely receiving a message from the leader would not prove freshness: the message may have been
/// delayed, and another node may lead by then.
pub(crate) struct ReadIndexTask {
    core: Core,
    heartbeat: Duration,
    waiting: mpsc::UnboundedReceiver<oneshot::Sender<u64>>,
}

impl ReadIndexTask {
    /// Runs until every reader handle is dropped.
    pub async fn run(mut self) {
        let mut delay = Duration::ZERO;
        loop {
            match tokio::time::timeout(delay, self.waiting.recv()).await {
                Ok(Some(first)) => self.serve(first).await,
                Ok(None) => return,
                Err(_) => {
                    let fresh = self.run_confirmation_round().await.is_some();
                    delay = if fresh { CONFIRM_INTERVAL } else { self.heartbeat / 4 };
                }
            }
        }
    }

    async fn serve(&mut self, first: oneshot::Sender<u64>) {
        let mut readers = vec![first];
        loop {
            while let Ok(next) = self.waiting.try_recv() {
                readers.push(next);
            }
            readers.retain(|waiter| !waiter.is_closed());
            if readers.is_empty() {
                return;
            }
            if let Some(index) = self.run_confirmation_round().await {
                for waiter in readers.drain(..) {
                    // The reader may have given up meanwhile.
                    let _ = waiter.send(index);
                }
            } else {
                // Leadership was not confirmed, perhaps because an election is in progress, so wait
                // and retry. The next iteration drops the readers that have timed out.
                tokio::time::sleep(self.heartbeat / 4).await;
            }
        }
    }

    /// Asks the leader to confirm its leadership once. Returns the read index: the log index that
    /// this node must have applied to see everything committed before this call.
    async fn run_confirmation_round(&self) -> Option<u64> {
        let began = Instant::now();
        let index = self.fetch_read_index().await?;
        self.core.published.record_confirmation(began, index);
        Some(index)
    }

    async fn fetch_read_index(&self) -> Option<u64> {
        let leader = {
            let metrics = self.core.metrics.borrow();
            let leader = self.core.leader(&metrics)?;
            (leader != self.core.node.0).then(|| members::member(&metrics, leader)).flatten()
        };
        match leader {
            None => confirm_leadership(&self.core).await,
            Some(leader) => request_read_index(&self.core, &leader, self.heartbeat * 4).await,
        }
    }
}

/// Asks another node for the read index. Returns it if that node leads and a quorum confirms that.
pub(crate) async fn request_read_index(
    core: &Core,
    leader: &Member,
    timeout: Duration,
) -> Option<u64> {
    let request = ReadIndexRequestMessage {};
    let response: ReadIndexMessage =
        core.peers.call(leader, PeerCall::ReadIndex, &request, timeout).await.ok()?;
    response.confirmed.then_some(response.index)
}

/// Returns the read index (the log index that a linearizable read must wait for), if this node
/// leads and a quorum confirms that. Returns `None` during a leadership transfer, because
/// confirming sends heartbeats, which would prevent an election for as long as there are reads.
pub(crate) async fn confirm_leadership(core: &Core) -> Option<u64> {
    if core.gate.is_transferring_leadership() {
        return None;
    }
    let (read, _) = core.raft.get_read_log_id(ReadPolicy::ReadIndex).await.ok()?;
    Some(read.log_id().index)
}
