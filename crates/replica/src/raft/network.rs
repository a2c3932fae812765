//! Implements openraft's network interface.

use crate::member::{Member, NodeId};
use crate::peers::Peers;
use crate::peers::clocks::MemberClocks;
use crate::raft::appends::AppendStream;
use crate::raft::config::{Metrics, Node, RaftTypes, Vote};
use crate::raft::early_send::EarlyAppendStreams;
use crate::raft::members;
use crate::raft::messages::{
    AppendMessage, AppendResponseMessage, LogPositionMessage, VoteMessage, VoteRequestMessage,
    VoteResponseMessage,
};
use crate::raft::snapshot::{Meta, SnapshotHandle};
use crate::runtime::dependencies::{PeerCall, Unreachable};
use bytes::Bytes;
use openraft::error::{
    Fatal as RaftFatal, NetworkError, RPCError, RaftError, ReplicationClosed, StreamingError,
    Unreachable as RaftUnreachable,
};
use openraft::network::{Backoff, RPCOption, RaftNetwork, RaftNetworkFactory};
use openraft::raft::{
    AppendEntriesRequest, AppendEntriesResponse, SnapshotResponse, VoteRequest, VoteResponse,
};
use openraft::{AnyError, Snapshot};
use prost::Message;
use std::future::Future;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use store::checkpoint::{Checkpoint, CheckpointReader};
use tokio::sync::{Mutex, watch};

/// Creates openraft's client for each peer.
pub(crate) struct NetworkFactory {
    pub peers: Peers,
    pub clocks: Arc<MemberClocks>,
    pub checkpoints: CheckpointReader,
    pub heartbeat: Duration,
    /// The registry of the streams on which entries are sent before the leader's own disk has
    /// synced them. Each new client adds its stream to it.
    pub early_send: Arc<EarlyAppendStreams>,
    /// The raft metrics, set once raft has started.
    pub metrics: Arc<OnceLock<watch::Receiver<Metrics>>>,
}

/// openraft's client for one peer.
pub(crate) struct RaftClient {
    appends: Arc<Mutex<AppendStream>>,
    peers: Peers,
    checkpoints: CheckpointReader,
    heartbeat: Duration,
    metrics: Arc<OnceLock<watch::Receiver<Metrics>>>,
    to: Member,
}

/// A request that offers a checkpoint, or asks for it to be installed.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct CheckpointOfferMessage {
    /// The leader's vote.
    #[prost(message, optional, tag = "1")]
    pub vote: Option<VoteMessage>,
    /// The checkpoint's log position.
    #[prost(message, optional, tag = "2")]
    pub position: Option<LogPositionMessage>,
    /// The checkpoint's manifest.
    #[prost(bytes = "bytes", tag = "3")]
    pub manifest: Bytes,
    /// The leader's address. It is sent explicitly because the leader may have joined after the
    /// checkpoint was taken, and so be missing from the checkpoint's membership.
    #[prost(string, tag = "4")]
    pub leader_address: String,
}

/// The chunks that the receiver still needs.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct MissingChunksMessage {
    /// The hashes of some of the missing chunks.
    #[prost(bytes = "bytes", repeated, tag = "1")]
    pub hashes: Vec<Bytes>,
}

/// One chunk of a checkpoint that the leader sends to a peer.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ChunkMessage {
    #[prost(bytes = "bytes", tag = "1")]
    pub hash: Bytes,
    #[prost(bytes = "bytes", tag = "2")]
    pub bytes: Bytes,
}

/// The status of a checkpoint install.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct InstallResponseMessage {
    /// The receiver's vote, set once the install is complete.
    #[prost(message, optional, tag = "1")]
    pub vote: Option<VoteMessage>,
}

/// An empty response.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct EmptyMessage {}

/// The timeout of each call while sending a checkpoint.
const CALL_TIMEOUT: Duration = Duration::from_secs(5);
/// The interval for polling whether an install is complete.
const INSTALL_POLL_INTERVAL: Duration = Duration::from_millis(50);
/// Each poll repeats the manifest, which has megabytes at national size. Every this many bytes of
/// it add one interval, so polling takes at most about 5 MB a second from the leader.
const MANIFEST_BYTES_PER_POLL_INTERVAL: usize = 256 << 10;

type CallError = RPCError<u64, Node, RaftError<u64>>;

impl RaftNetworkFactory<RaftTypes> for NetworkFactory {
    type Network = RaftClient;

    async fn new_client(&mut self, target: u64, node: &Node) -> RaftClient {
        let peers = self.peers.with_target_store(node.store_id);
        let to = Member { id: NodeId(target), address: node.address.clone() };
        let appends =
            AppendStream::new(peers.clone(), self.clocks.clone(), self.heartbeat, to.clone());
        let appends = Arc::new(Mutex::new(appends));
        self.early_send.register(&appends);
        RaftClient {
            appends,
            peers,
            checkpoints: self.checkpoints.clone(),
            heartbeat: self.heartbeat,
            metrics: self.metrics.clone(),
            to,
        }
    }
}

fn unreachable(error: &Unreachable) -> CallError {
    match error {
        // `Unreachable` makes openraft back off before it retries this peer.
        Unreachable::NotSent { .. } => RPCError::Unreachable(RaftUnreachable::new(error)),
        Unreachable::OutcomeUnknown { .. } => RPCError::Network(NetworkError::new(error)),
    }
}

fn invalid_response() -> CallError {
    let error = AnyError::error("the peer's response is invalid");
    RPCError::Network(NetworkError::new(&error))
}

impl RaftNetwork<RaftTypes> for RaftClient {
    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<RaftTypes>,
        _option: RPCOption,
    ) -> Result<AppendEntriesResponse<u64>, CallError> {
        self.appends.lock().await.send(request).await.map_err(|error| {
            tracing::debug!(peer = self.to.id.0, %error, "raft: append failed");
            unreachable(&error)
        })
    }

    async fn vote(
        &mut self,
        request: VoteRequest<u64>,
        option: RPCOption,
    ) -> Result<VoteResponse<u64>, CallError> {
        let message = VoteRequestMessage::from(request);
        let response: VoteResponseMessage = self
            .peers
            .call(&self.to, PeerCall::Vote, &message, option.hard_ttl())
            .await
            .map_err(|error| unreachable(&error))?;
        response.into_response().ok_or_else(invalid_response)
    }

    async fn full_snapshot(
        &mut self,
        vote: Vote,
        snapshot: Snapshot<RaftTypes>,
        cancel: impl Future<Output = ReplicationClosed> + Send + 'static,
        _option: RPCOption,
    ) -> Result<SnapshotResponse<u64>, StreamingError<RaftTypes, RaftFatal<u64>>> {
        let SnapshotHandle::Stored(checkpoint) = *snapshot.snapshot else {
            let error = AnyError::error("the checkpoint to send is not stored");
            return Err(StreamingError::Unreachable(RaftUnreachable::new(&error)));
        };
        let unsent = |error| StreamingError::Unreachable(RaftUnreachable::new(&error));
        tokio::select! {
            sent = self.send_checkpoint(vote, &snapshot.meta, &checkpoint) => {
                self.log_transfer(sent.as_ref().err());
                sent.map_err(unsent)
            }
            error = self.send_heartbeats(vote) => Err(unsent(error)),
            closed = cancel => Err(StreamingError::Closed(closed)),
        }
    }

    /// Retries an unreachable peer every heartbeat interval. That is shorter than an election
    /// timeout, so a follower that comes back hears from its leader before it starts an election.
    fn backoff(&self) -> Backoff {
        Backoff::new(std::iter::repeat(self.heartbeat))
    }
}

impl RaftClient {
    /// Sends heartbeats during a checkpoint transfer. openraft sends the peer nothing else
    /// meanwhile, and a voter without heartbeats would start an election and unseat its leader.
    ///
    /// This function returns only when the peer knows a newer leader, and the caller then aborts
    /// the transfer. openraft would let a former leader keep sending, and a node that is offered
    /// two different checkpoints would never install either.
    async fn send_heartbeats(&self, vote: Vote) -> Unreachable {
        let message = AppendMessage { vote: Some(vote.into()), ..AppendMessage::default() };
        loop {
            tokio::time::sleep(self.heartbeat).await;
            let response =
                self.peers.call(&self.to, PeerCall::Append, &message, CALL_TIMEOUT).await;
            let Ok(response) = response else { continue };
            let response: AppendResponseMessage = response;
            if let Some(AppendEntriesResponse::HigherVote(_)) = response.into_response() {
                let reason = String::from("the peer knows a newer leader");
                return Unreachable::NotSent { reason };
            }
        }
    }

    /// Logs the result of a checkpoint transfer. The retries to a peer that is down are not logged,
    /// because `peer unreachable` already explains them.
    fn log_transfer(&self, error: Option<&Unreachable>) {
        let peer = self.to.id.0;
        match error {
            None => tracing::info!(peer, "checkpoint sent to a peer that had fallen behind"),
            Some(error) if self.peers.reachability.is_responding(self.to.id) => {
                tracing::warn!(peer, %error, "checkpoint transfer failed; will retry");
            }
            Some(_) => {}
        }
    }

    /// Returns this node's address from the membership.
    fn own_address(&self) -> Option<String> {
        let metrics = self.metrics.get()?.borrow();
        members::member(&metrics, metrics.id).map(|own| own.address)
    }

    /// Sends the chunks that the peer lacks, and waits until it has installed the checkpoint.
    async fn send_checkpoint(
        &self,
        vote: Vote,
        meta: &Meta,
        checkpoint: &Checkpoint,
    ) -> Result<SnapshotResponse<u64>, Unreachable> {
        let offer = CheckpointOfferMessage {
            vote: Some(vote.into()),
            position: Some(meta.into()),
            manifest: Bytes::from_owner(checkpoint.manifest.clone()),
            leader_address: self.own_address().unwrap_or_default(),
        };
        loop {
            let missing: MissingChunksMessage =
                self.peers.call(&self.to, PeerCall::Offer, &offer, CALL_TIMEOUT).await?;
            if missing.hashes.is_empty() {
                break;
            }
            for hash in missing.hashes {
                self.send_chunk(hash).await?;
            }
        }
        loop {
            let installed: InstallResponseMessage =
                self.peers.call(&self.to, PeerCall::Install, &offer, CALL_TIMEOUT).await?;
            if let Some(vote) = installed.vote {
                return Ok(SnapshotResponse::new(vote.into()));
            }
            let intervals = 1 + offer.manifest.len() / MANIFEST_BYTES_PER_POLL_INTERVAL;
            tokio::time::sleep(INSTALL_POLL_INTERVAL * intervals as u32).await;
        }
    }

    async fn send_chunk(&self, hash: Bytes) -> Result<(), Unreachable> {
        let not_sent = |reason: String| Unreachable::NotSent { reason };
        let key =
            hash[..].try_into().map_err(|_| not_sent(String::from("a hash must have 32 bytes")))?;
        // A corrupt chunk makes this node replace its checkpoint, and then offer the new one.
        let bytes = self.checkpoints.chunk(&key).map_err(|error| not_sent(error.describe()))?;
        let chunk = ChunkMessage { hash, bytes: bytes.into() };
        let _: EmptyMessage =
            self.peers.call(&self.to, PeerCall::Chunk, &chunk, CALL_TIMEOUT).await?;
        Ok(())
    }
}
