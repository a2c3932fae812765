//! A replica's external dependencies: clock, disk, network, threads, and the fatal-error handler.

use crate::history::IndexStorage;
use crate::member::Member;
use crate::runtime::Instant;
use crate::runtime::background::{BackgroundExecutor, ThreadExecutor};
use crate::runtime::clock::{Clock, SystemClock};
use crate::runtime::fatal::Fatal;
use async_trait::async_trait;
use bytes::Bytes;
use std::sync::Arc;

/// A replica's injected dependencies. The simulator and the production binary each provide their
/// own implementations.
pub struct Dependencies {
    /// The disk for the log, the journal and checkpoints.
    pub disk: Arc<dyn store::disk::Disk>,
    /// The storage of the history index, which can be rebuilt from the journal.
    pub index: Box<dyn IndexStorage>,
    /// The transport to peers.
    pub network: Arc<dyn Network>,
    /// The clock.
    pub clock: Arc<dyn Clock>,
    /// The executor for blocking work.
    pub background: Arc<dyn BackgroundExecutor>,
    /// Called once when this node must stop. The binary then exits immediately and its process
    /// supervisor restarts it, because otherwise the node would appear alive while unable to work.
    pub on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
}

impl Dependencies {
    /// Creates dependencies with the system clock and real threads.
    #[must_use]
    pub fn new(
        disk: Arc<dyn store::disk::Disk>,
        index: Box<dyn IndexStorage>,
        network: Arc<dyn Network>,
        on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
    ) -> Self {
        let clock = Arc::new(SystemClock::default());
        Self { disk, index, network, clock, background: Arc::new(ThreadExecutor), on_fatal }
    }
}

/// The kinds of RPC between nodes. The numbers are part of the wire format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[repr(u32)]
pub enum PeerCall {
    /// A handshake, which identifies a node before it joins.
    Handshake = 1,
    /// A candidate requests a vote or a pre-vote.
    Vote = 2,
    /// A leader sends entries or a heartbeat.
    Append = 3,
    /// A leader offers a checkpoint.
    Offer = 4,
    /// A leader sends one chunk of the offered checkpoint.
    Chunk = 5,
    /// A leader requests that the offered checkpoint be installed.
    Install = 6,
    /// A node requests a page of the journal.
    Journal = 7,
    /// A follower forwards commands.
    Forward = 8,
    /// A follower requests the index that it must have applied for a linearizable read.
    ReadIndex = 9,
    /// Status gossip: clocks, digests and revisions.
    Gossip = 10,
    /// An outgoing leader asks another node to start an election.
    Elect = 11,
    /// A node asks the leader to change the membership.
    Membership = 12,
    /// A node requests the values of patients' details that are damaged on its own disk.
    Details = 13,
}

impl PeerCall {
    /// All calls, in the order of their numbers.
    pub const ALL: [Self; 13] = [
        Self::Handshake,
        Self::Vote,
        Self::Append,
        Self::Offer,
        Self::Chunk,
        Self::Install,
        Self::Journal,
        Self::Forward,
        Self::ReadIndex,
        Self::Gossip,
        Self::Elect,
        Self::Membership,
        Self::Details,
    ];

    /// Returns whether this is a consensus call. A member may handle such calls only while it still
    /// has the store (the data on disk) that it joined with.
    #[must_use]
    pub const fn is_consensus(self) -> bool {
        matches!(self, Self::Vote | Self::Append | Self::Offer | Self::Chunk | Self::Install)
    }

    /// Returns the call's number on the wire.
    #[must_use]
    pub const fn number(self) -> u32 {
        self as u32
    }

    /// Returns the call with this number, if there is one.
    #[must_use]
    pub fn from_number(number: u32) -> Option<Self> {
        Self::ALL.into_iter().find(|call| call.number() == number)
    }
}

/// The transport between nodes. Every call must honour its deadline, whatever the peer does.
#[async_trait]
pub trait Network: Send + Sync {
    /// Calls `to` and waits for its response until the deadline.
    ///
    /// # Errors
    /// Fails if there is no response. The error tells whether the request may have arrived.
    async fn call(
        &self,
        to: &Member,
        call: PeerCall,
        body: Bytes,
        deadline: Instant,
    ) -> Result<Bytes, Unreachable>;
}

/// The error for a call that got no response.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Unreachable {
    /// The request was never sent, or was rejected without any effect.
    #[error("request not delivered: {reason}")]
    NotSent {
        /// The cause of the failure.
        reason: String,
    },
    /// The request may have arrived, and its outcome is unknown.
    #[error("no response: {reason}")]
    OutcomeUnknown {
        /// The cause of the failure.
        reason: String,
    },
}
