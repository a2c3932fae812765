//! Implements openraft's network interface.

use crate::member::{Member, NodeId};
use crate::peers::Peers;
use crate::peers::clocks::MemberClocks;
use crate::raft::appends::{AppendSender, omit_commit_notifications};
use crate::raft::config::{Metrics, Node, RaftTypes, Vote};
use crate::raft::log::unsynced::UnsyncedEntries;
use crate::raft::members;
use crate::raft::messages::{
    LogPositionMessage, VoteMessage, VoteRequestMessage, VoteResponseMessage,
};
use crate::raft::snapshot::{Meta, Snapshot, SnapshotHandle};
use crate::runtime::dependencies::{PeerCall, Unreachable};
use bytes::Bytes;
use futures::Stream;
use futures::future::BoxFuture;
use futures::stream::BoxStream;
use openraft::errors::{
    NetworkError, RPCError, ReplicationClosed, StreamingError, Unreachable as RaftUnreachable,
};
use openraft::network::{
    Backoff, RPCOption, RaftNetworkFactory, RaftNetworkV2, stream_append_sequential,
};
use openraft::raft::{
    AppendEntriesRequest, AppendResult, SnapshotResponse, VoteRequest, VoteResponse,
};
use prost::Message;
use std::future::Future;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use store::checkpoint::{Checkpoint, CheckpointReader};
use tokio::sync::watch;

/// Creates openraft's client for each peer.
pub(crate) struct NetworkFactory {
    pub peers: Peers,
    pub clocks: Arc<MemberClocks>,
    pub checkpoints: CheckpointReader,
    pub heartbeat: Duration,
    pub unsynced: UnsyncedEntries,
    /// The raft metrics, set once raft has started.
    pub metrics: Arc<OnceLock<watch::Receiver<Metrics>>>,
}

/// openraft's client for one peer.
pub(crate) struct RaftClient {
    appends: AppendSender,
    /// Whether openraft sends only heartbeats through this client.
    is_for_heartbeats: bool,
    unsynced: UnsyncedEntries,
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

type CallError = RPCError<RaftTypes>;

impl RaftNetworkFactory<RaftTypes> for NetworkFactory {
    type Network = RaftClient;

    async fn new_client(&mut self, target: u64, node: &Node) -> RaftClient {
        let peers = self.peers.with_target_store(node.store_id);
        let to = Member { id: NodeId(target), address: node.address.clone() };
        let appends =
            AppendSender::new(peers.clone(), self.clocks.clone(), self.heartbeat, to.clone());
        RaftClient {
            appends,
            is_for_heartbeats: false,
            unsynced: self.unsynced.clone(),
            peers,
            checkpoints: self.checkpoints.clone(),
            heartbeat: self.heartbeat,
            metrics: self.metrics.clone(),
            to,
        }
    }

    async fn new_heartbeat_client(&mut self, target: u64, node: &Node) -> RaftClient {
        RaftClient { is_for_heartbeats: true, ..self.new_client(target, node).await }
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
    RPCError::Network(NetworkError::from_string("the peer's response is invalid"))
}

impl RaftNetworkV2<RaftTypes> for RaftClient {
    type SnapshotData = SnapshotHandle;

    async fn append_entries(
        &mut self,
        request: AppendEntriesRequest<RaftTypes>,
        _option: RPCOption,
    ) -> Result<AppendResult<RaftTypes>, CallError> {
        let response = if self.is_for_heartbeats {
            // A leader whose disk has stalled cannot apply entries. It must fall silent, so that
            // its followers replace it.
            self.unsynced.wait_for_current().await;
            self.appends.send_heartbeat(request).await
        } else {
            self.appends.send(request).await
        };
        response.map_err(|error| {
            tracing::debug!(peer = self.to.id.0, %error, "raft: append failed");
            unreachable(&error)
        })
    }

    fn stream_append<'s, S>(
        &'s mut self,
        requests: S,
        option: RPCOption,
    ) -> BoxFuture<'s, Result<BoxStream<'s, Result<AppendResult<RaftTypes>, CallError>>, CallError>>
    where
        S: Stream<Item = AppendEntriesRequest<RaftTypes>> + Send + Unpin + 'static,
    {
        stream_append_sequential(self, Box::pin(omit_commit_notifications(requests)), option)
    }

    async fn vote(
        &mut self,
        request: VoteRequest<RaftTypes>,
        option: RPCOption,
    ) -> Result<VoteResponse<RaftTypes>, CallError> {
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
        snapshot: Snapshot,
        cancel: impl Future<Output = ReplicationClosed> + Send + 'static,
        _option: RPCOption,
    ) -> Result<SnapshotResponse<RaftTypes>, StreamingError<RaftTypes>> {
        let SnapshotHandle::Stored(checkpoint) = snapshot.snapshot else {
            let error = RaftUnreachable::from_string("the checkpoint to send is not stored");
            return Err(StreamingError::Unreachable(error));
        };
        let unsent = |error| StreamingError::Unreachable(RaftUnreachable::new(&error));
        tokio::select! {
            sent = self.send_checkpoint(vote, &snapshot.meta, &checkpoint) => {
                self.log_transfer(sent.as_ref().err());
                sent.map_err(unsent)
            }
            closed = cancel => Err(StreamingError::Closed(closed)),
        }
    }

    /// Retries an unreachable peer every heartbeat interval. That is shorter than an election
    /// timeout, so a follower that comes back hears from its leader before it starts an election.
    fn backoff(&self) -> Option<Backoff> {
        Some(Backoff::new(std::iter::repeat(self.heartbeat)))
    }
}

impl RaftClient {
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
    ) -> Result<SnapshotResponse<RaftTypes>, Unreachable> {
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
