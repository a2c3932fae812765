//! Handles RPCs from other nodes.

use crate::error::{PeerError, ProposeError};
use crate::handle::inner::Inner;
use crate::limits::PEER_BODY_BYTES_MAX;
use crate::maintenance::checkpoint_receiver::JournalRequestMessage;
use crate::maintenance::details_repair;
use crate::member::{Member, NodeId};
use crate::membership::gossip::GossipMessage;
use crate::membership::handshake::HandshakeMessage;
use crate::membership::leadership_transfer::ElectMessage;
use crate::membership::messages::{ChangeMessage, ChangeResponseMessage};
use crate::membership::pre_vote::PreVote;
use crate::peers::header::{PeerHeader, decode_message, split_header};
use crate::propose::forward::{self, ForwardMessage, ForwardResponseMessage};
use crate::raft::messages::{
    AppendMessage, AppendResponseMessage, VoteRequestMessage, VoteResponseMessage,
};
use crate::raft::network::{
    CheckpointOfferMessage, ChunkMessage, EmptyMessage, InstallResponseMessage,
    MissingChunksMessage,
};
use crate::raft::snapshot::{Meta, Snapshot, SnapshotHandle};
use crate::raft::submission::Priority;
use crate::read::{self, ReadIndexMessage};
use crate::runtime::Instant;
use crate::runtime::dependencies::PeerCall;
use crate::runtime::fatal::Fatal;
use bytes::Bytes;
use openraft::raft::AppendError;
use prost::Message;
use std::time::Duration;

/// How long a call waits for a checkpoint to load. The load then continues, and the leader polls.
const INSTALL_WAIT_MAX: Duration = Duration::from_secs(1);

impl Inner {
    /// Handles a peer's call and returns the encoded response.
    pub(crate) async fn handle_peer_call(
        &self,
        call: PeerCall,
        body: Bytes,
    ) -> Result<Bytes, PeerError> {
        if body.len() > PEER_BODY_BYTES_MAX {
            let reason = format!("{} bytes exceed the limit of {PEER_BODY_BYTES_MAX}", body.len());
            return Err(PeerError::Malformed { reason });
        }
        if call == PeerCall::Handshake {
            // Answer even another cluster's handshake, so the caller can report the mismatch.
            return Ok(encode(&self.handshake()));
        }
        let (header, body) = self.split_header(body)?;
        self.check_store_id(call, header)?;
        if call.is_consensus() && !self.core.gate.is_startup_checked() {
            let reason = "this node is still checking its previous state with its peers";
            return Err(unavailable(reason));
        }
        let from = header.from;
        let is_loading = self.core.published.is_loading();
        match call {
            // Raft and the checkpoint worker wait for the load, so these calls would pile up.
            PeerCall::Vote | PeerCall::Append | PeerCall::Chunk if is_loading => {
                Err(unavailable("this node is loading a checkpoint"))
            }
            // Asking for no chunks makes a new leader poll until the load has ended.
            PeerCall::Offer if is_loading => Ok(encode(&MissingChunksMessage::default())),
            PeerCall::Handshake => Ok(encode(&self.handshake())),
            PeerCall::Vote => {
                self.handle_vote(decode_message(body)?).await.map(|message| encode(&message))
            }
            PeerCall::Append => {
                self.handle_append(decode_message(body)?).await.map(|message| encode(&message))
            }
            PeerCall::Offer => self
                .handle_checkpoint_offer(decode_message(body)?)
                .await
                .map(|message| encode(&message)),
            PeerCall::Chunk => {
                self.handle_chunk(decode_message(body)?).await.map(|message| encode(&message))
            }
            PeerCall::Install => self
                .handle_install(from, decode_message(body)?)
                .await
                .map(|message| encode(&message)),
            PeerCall::Journal => {
                let request: JournalRequestMessage = decode_message(body)?;
                self.journal_page(request.after)
            }
            PeerCall::Details => {
                let response = details_repair::respond(&self.core, &decode_message(body)?);
                Ok(encode(&response.map_err(malformed)?))
            }
            PeerCall::Forward => {
                self.handle_forward(decode_message(body)?).await.map(|message| encode(&message))
            }
            PeerCall::ReadIndex => {
                let index = read::confirm_leadership(&self.core).await;
                let confirmed = index.is_some();
                Ok(encode(&ReadIndexMessage { confirmed, index: index.unwrap_or(0) }))
            }
            PeerCall::Gossip => {
                let message: GossipMessage = decode_message(body)?;
                self.gossip.handle(from, &message).map(|message| encode(&message))
            }
            PeerCall::Elect => {
                let message: ElectMessage = decode_message(body)?;
                self.leadership_transfer.campaign(message.term);
                Ok(encode(&EmptyMessage {}))
            }
            PeerCall::Membership => {
                let message: ChangeMessage = decode_message(body)?;
                let change = message
                    .into_change()
                    .ok_or_else(|| malformed("the request specifies no membership change"))?;
                let result = self.membership_manager.apply_on_leader(change).await;
                Ok(encode(&ChangeResponseMessage::from(result)))
            }
        }
    }

    fn split_header(&self, body: Bytes) -> Result<(PeerHeader, Bytes), PeerError> {
        let is_accepted = |other: &[u8]| self.core.agreement.accepts_fingerprint(other);
        split_header(&self.settings.cluster_identity, is_accepted, body)
    }

    /// Returns the encoded page of the journal that follows a revision.
    fn journal_page(&self, after: u64) -> Result<Bytes, PeerError> {
        let page = self.checkpoint_receiver.read_journal_page(after);
        // Stop this node if its journal is unreadable: it must not stay the leader of followers
        // that need that journal.
        if let Some(fatal) = page.as_ref().err().and_then(Fatal::from_read_error) {
            (self.core.on_fatal)(fatal);
        }
        page.map(|message| encode(&message)).map_err(unavailable)
    }

    fn handshake(&self) -> HandshakeMessage {
        HandshakeMessage::new(&self.settings, &self.core.agreement, self.is_initialised())
    }

    fn is_initialised(&self) -> bool {
        let metrics = self.core.metrics.borrow();
        metrics.current_term > 0 || metrics.last_log_index.is_some()
    }

    /// Rejects a consensus call unless this node's store ID is the one that the caller's membership
    /// list records for it. Otherwise a node that lost its disk could vote twice in a term, and
    /// forget entries that it had acknowledged. (This is raft safety guard G5.)
    fn check_store_id(&self, call: PeerCall, header: PeerHeader) -> Result<(), PeerError> {
        if !call.is_consensus() || header.target_store_id == self.settings.store_id {
            return Ok(());
        }
        tracing::error!(
            from = %header.from,
            ?call,
            "peer call rejected: it is addressed to a different store of this node"
        );
        // If this node's store is initialised, keep running: the caller may simply not know yet
        // that this store replaced an older one. If the store is empty, the caller knows an earlier
        // store of this node, so the node must have lost its data and has to stop.
        if !self.is_initialised() {
            (self.core.on_fatal)(Fatal::DiskLost { node: self.settings.node });
        }
        Err(PeerError::StoreIdMismatch)
    }

    async fn handle_vote(
        &self,
        message: VoteRequestMessage,
    ) -> Result<VoteResponseMessage, PeerError> {
        let request =
            message.into_request().ok_or_else(|| malformed("a required field is missing"))?;
        let is_pre_vote = request.vote == PreVote::request().vote;
        let response = self.core.raft.vote(request).await.map_err(unavailable)?;
        let mut response = VoteResponseMessage::from(response);
        if is_pre_vote {
            response.has_live_leader = Some(self.gossip.pre_vote.has_live_leader().await);
        }
        Ok(response)
    }

    async fn handle_append(
        &self,
        message: AppendMessage,
    ) -> Result<AppendResponseMessage, PeerError> {
        let request =
            message.into_request().ok_or_else(|| malformed("a required field is missing"))?;
        // Heartbeats are still accepted, because a node with a full disk is not dead.
        if !request.entries.is_empty() && self.core.gate.is_out_of_space() {
            return Err(unavailable("the disk is full"));
        }

        let last = request.last_log_id();
        let response = self.core.raft.append_entries(request).await.map_err(unavailable)?;
        if !matches!(response, Err(AppendError::HigherVote(_))) {
            self.leadership_transfer.record_leader_contact();
        }
        Ok(AppendResponseMessage::new(&response, last, self.core.clocks.local_time().micros()))
    }

    async fn handle_checkpoint_offer(
        &self,
        message: CheckpointOfferMessage,
    ) -> Result<MissingChunksMessage, PeerError> {
        let missing =
            self.checkpoint_receiver.begin_install(message.manifest).await.map_err(unavailable)?;
        let hashes = missing.iter().map(|hash| Bytes::copy_from_slice(hash)).collect();
        Ok(MissingChunksMessage { hashes })
    }

    async fn handle_chunk(&self, message: ChunkMessage) -> Result<EmptyMessage, PeerError> {
        let hash =
            message.hash[..].try_into().map_err(|_| malformed("a hash must have 32 bytes"))?;
        self.checkpoint_receiver.accept_chunk(hash, message.bytes).await.map_err(unavailable)?;
        Ok(EmptyMessage {})
    }

    async fn handle_install(
        &self,
        from: NodeId,
        message: CheckpointOfferMessage,
    ) -> Result<InstallResponseMessage, PeerError> {
        let (Some(vote), Some(snapshot_meta)) = (message.vote, message.position) else {
            return Err(malformed("a required field is missing"));
        };
        if message.leader_address.is_empty() {
            return Err(malformed("the sender's address is missing"));
        }

        let pending = InstallResponseMessage { vote: None };
        if self.core.published.is_loading() {
            return Ok(pending);
        }

        // For a checkpoint that the ledger already includes, raft only responds with its vote.
        let meta = Meta::try_from(snapshot_meta).map_err(|reason| malformed(&reason))?;
        let applied = self.core.published.position().index;
        let is_included = applied > 0 && meta.last_log_id.is_some_and(|id| id.index <= applied);
        let leader = Member { id: from, address: message.leader_address };
        let receiver = &self.checkpoint_receiver;
        if !is_included
            && !receiver.poll_prepared(&message.manifest, &leader).map_err(unavailable)?
        {
            return Ok(pending);
        }

        let snapshot = SnapshotHandle::Received(message.manifest);
        let install =
            self.core.raft.install_full_snapshot(vote.into(), Snapshot { meta, snapshot });
        let Ok(installed) = tokio::time::timeout(INSTALL_WAIT_MAX, install).await else {
            return Ok(pending);
        };
        Ok(InstallResponseMessage { vote: Some(installed.map_err(unavailable)?.vote.into()) })
    }

    async fn handle_forward(
        &self,
        message: ForwardMessage,
    ) -> Result<ForwardResponseMessage, PeerError> {
        let not_leading = || ForwardResponseMessage::from_result(&Err(ProposeError::NotReady));
        if !self.core.is_leader()
            || self.core.gate.is_transferring_leadership()
            || self.core.gate.is_stopping()
        {
            return Ok(not_leading());
        }
        let level = self.core.published.position().level;
        let inspected = forward::validate(&message.commands, level);
        let Some(identified) = inspected.map_err(|reason| malformed(&reason))? else {
            return Ok(not_leading());
        };
        let deadline = Instant::now() + forward::leader_time_budget(message.wait_millis);
        let priority = Priority::urgent_if(message.is_urgent);
        let result = self.submit(message.commands, identified, true, priority, deadline).await;
        Ok(ForwardResponseMessage::from_result(&result))
    }
}

fn encode(message: &impl Message) -> Bytes {
    message.encode_to_vec().into()
}

fn malformed(reason: &str) -> PeerError {
    PeerError::Malformed { reason: reason.to_owned() }
}

fn unavailable(reason: impl std::fmt::Display) -> PeerError {
    PeerError::Unavailable { reason: reason.to_string() }
}
