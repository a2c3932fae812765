//! Handles RPCs from other nodes.

use crate::error::{PeerError, ProposeError};
use crate::handle::inner::Inner;
use crate::limits::PEER_BODY_BYTES_MAX;
use crate::maintenance::incoming::AskJournalWord;
use crate::member::{Member, NodeId};
use crate::membership::handover::ElectWord;
use crate::membership::hello::HelloWord;
use crate::membership::pulse::PulseWord;
use crate::membership::{ChangeWord, ChangedWord};
use crate::peers::wrapping::{Heading, read, unwrap};
use crate::propose::forward::{self, ForwardWord, ForwardedWord};
use crate::raft::network::{ChunkWord, DoneWord, InstalledWord, MissingWord, OfferWord};
use crate::raft::snapshot::SnapshotHandle;
use crate::raft::words::{AppendWord, AppendedWord, AskVoteWord, VotedWord};
use crate::read::{self, IndexWord};
use crate::runtime::Instant;
use crate::runtime::fatal::Fatal;
use crate::runtime::parts::PeerCall;
use bytes::Bytes;
use openraft::Snapshot;
use openraft::raft::AppendEntriesResponse;
use prost::Message;

impl Inner {
    /// Handles a peer's call and returns the encoded response.
    pub(crate) async fn answer(&self, call: PeerCall, body: Bytes) -> Result<Bytes, PeerError> {
        if body.len() > PEER_BODY_BYTES_MAX {
            let reason = format!("{} bytes exceed the limit of {PEER_BODY_BYTES_MAX}", body.len());
            return Err(PeerError::Malformed { reason });
        }
        if call == PeerCall::Hello {
            // Respond to a handshake even from another cluster, so that the caller can report the
            // mismatch.
            return Ok(encode(&self.hello()));
        }
        let (heading, body) = unwrap(&self.settings.pact, body)?;
        self.check_store(call, heading)?;
        if call.is_of_agreement() && !self.core.gate.is_introduced() {
            return Err(unavailable(
                "this node is still checking its previous state with its peers",
            ));
        }
        let from = heading.from;
        match call {
            PeerCall::Hello => Ok(encode(&self.hello())),
            PeerCall::Vote => self.vote(read(body)?).await.map(|word| encode(&word)),
            PeerCall::Append => self.append(read(body)?).await.map(|word| encode(&word)),
            PeerCall::Offer => self.offer(read(body)?).await.map(|word| encode(&word)),
            PeerCall::Chunk => self.chunk(read(body)?).await.map(|word| encode(&word)),
            PeerCall::Install => self.install(from, read(body)?).await.map(|word| encode(&word)),
            PeerCall::Journal => {
                let ask: AskJournalWord = read(body)?;
                let page = self.incoming.page(ask.after);
                // A node that cannot read its journal must not lead followers that need it.
                if let Some(fatal) = page.as_ref().err().and_then(Fatal::of_reading) {
                    (self.core.fatal)(fatal);
                }
                page.map(|word| encode(&word)).map_err(unavailable)
            }
            PeerCall::Forward => self.forwarded(read(body)?).await.map(|word| encode(&word)),
            PeerCall::ReadIndex => {
                let index = read::confirm(&self.core).await;
                let confirmed = index.is_some();
                Ok(encode(&IndexWord { confirmed, index: index.unwrap_or(0) }))
            }
            PeerCall::Pulse => {
                let word: PulseWord = read(body)?;
                self.pulse.answer(from, &word).map(|word| encode(&word))
            }
            PeerCall::Elect => {
                let word: ElectWord = read(body)?;
                self.handover.stand(word.term);
                Ok(encode(&DoneWord {}))
            }
            PeerCall::Membership => {
                let word: ChangeWord = read(body)?;
                let change = word
                    .change()
                    .ok_or_else(|| malformed("the request specifies no membership change"))?;
                let result = self.registrar.carry_out(change).await;
                Ok(encode(&ChangedWord::from(result)))
            }
        }
    }

    fn hello(&self) -> HelloWord {
        HelloWord::new(&self.settings, self.has_begun())
    }

    fn has_begun(&self) -> bool {
        let metrics = self.core.metrics.borrow();
        metrics.current_term > 0 || metrics.last_log_index.is_some()
    }

    /// Guard G5: consensus calls are accepted only if this node's store ID is the one in the
    /// caller's membership. Otherwise a node that lost its disk could vote twice in a term, and
    /// forget entries that it had acknowledged.
    fn check_store(&self, call: PeerCall, heading: Heading) -> Result<(), PeerError> {
        if !call.is_of_agreement() || heading.store == self.settings.store {
            return Ok(());
        }
        tracing::error!(from = %heading.from, ?call, "peer call rejected: it is addressed to a different store of this node");
        // If this store is initialised, the caller may not know yet that it replaced an older one.
        // An empty store is unknown to every peer, so this node must have lost its data.
        if !self.has_begun() {
            (self.core.fatal)(Fatal::Lost { node: self.settings.node });
        }
        Err(PeerError::OtherStore)
    }

    async fn vote(&self, word: AskVoteWord) -> Result<VotedWord, PeerError> {
        let request = word.request().ok_or_else(|| malformed("a required field is missing"))?;
        self.core.raft.vote(request).await.map(Into::into).map_err(unavailable)
    }

    async fn append(&self, word: AppendWord) -> Result<AppendedWord, PeerError> {
        let request = word.request().ok_or_else(|| malformed("a required field is missing"))?;
        // Heartbeats are still accepted, because a node with a full disk is not dead.
        if !request.entries.is_empty() && self.core.gate.is_out_of_space() {
            return Err(unavailable("the disk is full"));
        }
        let response = self.core.raft.append_entries(request).await.map_err(unavailable)?;
        if !matches!(response, AppendEntriesResponse::HigherVote(_)) {
            self.handover.heard_leader();
        }
        Ok(AppendedWord::new(&response, self.core.clocks.own().micros()))
    }

    async fn offer(&self, word: OfferWord) -> Result<MissingWord, PeerError> {
        let missing = self.incoming.offer(word.manifest).await.map_err(unavailable)?;
        let hashes = missing.iter().map(|hash| Bytes::copy_from_slice(hash)).collect();
        Ok(MissingWord { hashes })
    }

    async fn chunk(&self, word: ChunkWord) -> Result<DoneWord, PeerError> {
        let hash = word.hash[..].try_into().map_err(|_| malformed("a hash must have 32 bytes"))?;
        self.incoming.accept(hash, word.bytes).await.map_err(unavailable)?;
        Ok(DoneWord {})
    }

    async fn install(&self, from: NodeId, word: OfferWord) -> Result<InstalledWord, PeerError> {
        let (Some(vote), Some(place)) = (word.vote, word.place) else {
            return Err(malformed("a required field is missing"));
        };
        if word.leader_address.is_empty() {
            return Err(malformed("the sender's address is missing"));
        }
        let leader = Member { id: from, address: word.leader_address };
        let prepared = self.incoming.prepared(&word.manifest, &leader).map_err(unavailable)?;
        let Some(ledger) = prepared else {
            return Ok(InstalledWord { vote: None });
        };
        let snapshot = Box::new(SnapshotHandle::Received(word.manifest, ledger));
        let snapshot = Snapshot { meta: place.into(), snapshot };
        let installed = self.core.raft.install_full_snapshot(vote.into(), snapshot).await;
        let installed = installed.map_err(unavailable)?;
        Ok(InstalledWord { vote: Some(installed.vote.into()) })
    }

    async fn forwarded(&self, word: ForwardWord) -> Result<ForwardedWord, PeerError> {
        let not_leading = || ForwardedWord::of(&Err(ProposeError::NotReady));
        if !self.core.leads() || self.core.gate.is_handing_over() || self.core.gate.is_stopping() {
            return Ok(not_leading());
        }
        let level = self.core.published.position().level;
        let inspected = forward::inspect(&word.commands, level);
        let Some(identified) = inspected.map_err(|reason| malformed(&reason))? else {
            return Ok(not_leading());
        };
        let until = Instant::now() + forward::time_here(word.wait_millis);
        let answer = self.submit(word.commands, identified, true, until).await;
        Ok(ForwardedWord::of(&answer))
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
