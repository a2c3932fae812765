//! Taking in a checkpoint from a leader: chunks, then the journal up to it, then its ledger; only
//! when all of that is here does agreement hear of it.

use crate::journal::{self, Page};
use crate::limits::{JOURNAL_PAGE_BYTES, PEER_BODY_BYTES_MAX};
use crate::member::Member;
use crate::peers::Peers;
use crate::raft::checkpoint_worker;
use crate::runtime::parts::PeerCall;
use bytes::Bytes;
use ledger::Ledger;
use prost::Message;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use store::StoreError;
use store::checkpoint::Hash;
use store::journal::{Beginning, JournalEnd, JournalReader};
use store::limits::NOTE_BYTES_MAX;
use tokio::sync::{mpsc, oneshot};

/// Hashes named at a time.
const HASHES_MAX: usize = 4_096;
/// How long one page of the journal may take.
const STEP: Duration = Duration::from_secs(5);

/// The checkpoint being taken in, if one is.
#[derive(Clone)]
pub(crate) struct Incoming {
    checkpoint_worker: mpsc::Sender<checkpoint_worker::Order>,
    journal: mpsc::Sender<journal::Order>,
    reader: JournalReader,
    peers: Peers,
    state: Arc<Mutex<State>>,
}

#[derive(Default)]
enum State {
    #[default]
    Nothing,
    /// The rest of what belongs to this manifest is being fetched and restored.
    Preparing(Bytes),
    /// All is here.
    Ready(Bytes, Box<Ledger>),
    /// It could not be had, and the leader has not been told so yet.
    Failed(Bytes, String),
}

/// A page of the journal is asked for.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct AskJournalWord {
    /// What follows this revision.
    #[prost(uint64, tag = "1")]
    pub after: u64,
}

/// Batches of the journal in order.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct JournalWord {
    #[prost(message, repeated, tag = "1")]
    pub batches: Vec<BatchWord>,
    /// Where the journal begins, when that is behind what was asked for.
    #[prost(message, optional, tag = "2")]
    pub beginning: Option<BeginningWord>,
}

/// Where a journal begins.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct BeginningWord {
    /// The number of its first segment.
    #[prost(uint64, tag = "1")]
    pub segment: u64,
    /// The revision before its first batch.
    #[prost(uint64, tag = "2")]
    pub revision: u64,
    /// The head of the chain there.
    #[prost(bytes = "bytes", tag = "3")]
    pub head: Bytes,
    /// SHA-256 of the segment before the first one.
    #[prost(bytes = "bytes", tag = "4")]
    pub former_digest: Bytes,
    /// What is noted of what went before.
    #[prost(bytes = "bytes", tag = "5")]
    pub note: Bytes,
}

impl BeginningWord {
    fn of(beginning: &Beginning) -> Self {
        Self {
            segment: beginning.segment,
            revision: beginning.base.revision,
            head: Bytes::copy_from_slice(&beginning.base.head),
            former_digest: Bytes::copy_from_slice(&beginning.former_digest),
            note: Bytes::copy_from_slice(&beginning.note),
        }
    }

    fn read(&self) -> Option<Beginning> {
        let head = <[u8; 32]>::try_from(&self.head[..]).ok()?;
        let former_digest = <[u8; 32]>::try_from(&self.former_digest[..]).ok()?;
        let base = JournalEnd { revision: self.revision, head };
        let sound = self.segment > 0 && self.note.len() <= NOTE_BYTES_MAX;
        let note = self.note.to_vec();
        sound.then_some(Beginning { segment: self.segment, base, former_digest, note })
    }
}

/// The events of one entry.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct BatchWord {
    #[prost(uint64, tag = "1")]
    pub first: u64,
    #[prost(uint64, tag = "2")]
    pub last: u64,
    #[prost(bytes = "bytes", tag = "3")]
    pub payload: Bytes,
}

impl Incoming {
    pub fn new(
        checkpoint_worker: mpsc::Sender<checkpoint_worker::Order>,
        journal: mpsc::Sender<journal::Order>,
        reader: JournalReader,
        peers: Peers,
    ) -> Self {
        Self { checkpoint_worker, journal, reader, peers, state: Arc::default() }
    }

    /// Which chunks of the checkpoint of this manifest are still to be sent, some at a time.
    ///
    /// # Errors
    /// Why it cannot be taken in.
    pub async fn offer(&self, manifest: Bytes) -> Result<Vec<Hash>, String> {
        if self.is_known(&manifest) {
            return Ok(Vec::new());
        }
        let mut missing =
            self.ask(|reply| checkpoint_worker::Order::Begin(manifest, reply)).await?;
        missing.truncate(HASHES_MAX);
        Ok(missing)
    }

    /// Takes in a chunk.
    ///
    /// # Errors
    /// Why it is not one of those that are missing.
    pub async fn accept(&self, hash: Hash, bytes: Bytes) -> Result<(), String> {
        self.ask(|reply| checkpoint_worker::Order::Accept(hash, bytes, reply)).await
    }

    /// The checkpoint's ledger once all is here; until then it is being prepared.
    ///
    /// # Errors
    /// Why it could not be had: the leader begins anew with its offer.
    pub fn prepared(&self, manifest: &Bytes, from: &Member) -> Result<Option<Box<Ledger>>, String> {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        match std::mem::take(&mut *state) {
            State::Ready(ready, ledger) if ready == manifest => return Ok(Some(ledger)),
            State::Failed(failed, reason) if failed == manifest => return Err(reason),
            State::Preparing(known) if known == manifest => *state = State::Preparing(known),
            _ => {
                *state = State::Preparing(manifest.clone());
                let (incoming, manifest, from) = (self.clone(), manifest.clone(), from.clone());
                self.peers.tasks.spawn("checkpoint-install", async move {
                    incoming.prepare(manifest, &from).await
                });
            }
        }
        Ok(None)
    }

    fn is_known(&self, manifest: &Bytes) -> bool {
        let state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        match &*state {
            State::Nothing | State::Failed(..) => false,
            State::Preparing(known) | State::Ready(known, _) => known == manifest,
        }
    }

    async fn prepare(&self, manifest: Bytes, from: &Member) {
        let prepared = self.fetch(manifest.clone(), from).await;
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        // Another leader's checkpoint may have taken its place meanwhile.
        if !matches!(&*state, State::Preparing(known) if *known == manifest) {
            return;
        }
        *state = match prepared {
            Ok(ledger) => State::Ready(manifest, ledger),
            Err(reason) => {
                tracing::warn!(%reason, "a checkpoint could not be taken in");
                State::Failed(manifest, reason)
            }
        };
    }

    /// Restores the ledger, then fetches the journal up to it: a node that may vote has it all.
    async fn fetch(&self, manifest: Bytes, from: &Member) -> Result<Box<Ledger>, String> {
        let ledger = self.ask(|reply| checkpoint_worker::Order::Restore(manifest, reply)).await?;
        let wanted = ledger.revision().0;
        loop {
            let (end, head) = self.sync_journal().await?;
            if end >= wanted {
                if end == wanted && head != ledger.journal().head {
                    return Err(String::from("the journal fetched is not the checkpoint's"));
                }
                return Ok(ledger);
            }
            self.fetch_page(end, wanted, from).await?;
        }
    }

    /// The journal after a revision. Where the leader no longer keeps that, this one begins where
    /// the leader's does: the chain from there must lead to the checkpoint all the same.
    async fn fetch_page(&self, after: u64, wanted: u64, from: &Member) -> Result<(), String> {
        let ask = AskJournalWord { after };
        let page: Result<JournalWord, _> =
            self.peers.call(from, PeerCall::Journal, &ask, STEP).await;
        let page = page.map_err(|error| error.to_string())?;
        let mut after = after;
        if let Some(beginning) = &page.beginning {
            let sound =
                beginning.read().filter(|one| (after + 1..=wanted).contains(&one.base.revision));
            let beginning = sound.ok_or("the leader's journal begins where no checkpoint can")?;
            after = beginning.base.revision;
            let sent = self.journal.send(journal::Order::BeginAnew(beginning)).await;
            sent.map_err(|error| error.to_string())?;
            if after == wanted {
                return Ok(());
            }
        }
        if page.batches.first().is_none_or(|batch| batch.first != after + 1) {
            return Err(format!("the leader's journal has nothing right after revision {after}"));
        }
        let mut end = after;
        for batch in page.batches {
            if batch.first != end + 1 || batch.last < batch.first {
                return Err(format!("the leader's journal has a gap after revision {end}"));
            }
            end = batch.last;
            let page = Page { first: batch.first, last: batch.last, payload: batch.payload };
            let sent = self.journal.send(journal::Order::Append(page)).await;
            sent.map_err(|error| error.to_string())?;
        }
        Ok(())
    }

    /// A page of this node's journal, for another.
    ///
    /// # Errors
    /// Why it cannot be read.
    pub fn page(&self, after: u64) -> Result<JournalWord, StoreError> {
        let mut batches = Vec::new();
        let mut bytes = 0;
        let beginning = self.reader.beginning();
        let beginning = (beginning.base.revision > after).then_some(beginning);
        let after = beginning.as_ref().map_or(after, |beginning| beginning.base.revision);
        for batch in self.reader.read_from(after + 1) {
            let batch = batch?;
            if bytes + batch.payload.len() > PEER_BODY_BYTES_MAX / 2 && !batches.is_empty() {
                break;
            }
            bytes += batch.payload.len();
            let (first, last) = (batch.first, batch.last);
            batches.push(BatchWord { first, last, payload: Bytes::from_owner(batch.payload) });
            if bytes >= JOURNAL_PAGE_BYTES {
                break;
            }
        }
        let beginning = beginning.map(|beginning| BeginningWord::of(&beginning));
        Ok(JournalWord { batches, beginning })
    }

    async fn sync_journal(&self) -> Result<(u64, store::journal::Head), String> {
        let (done, answer) = oneshot::channel();
        let sent = self.journal.send(journal::Order::Sync(done)).await;
        sent.map_err(|error| error.to_string())?;
        answer.await.map_err(|error| error.to_string())?
    }

    async fn ask<T>(
        &self,
        order: impl FnOnce(checkpoint_worker::Reply<T>) -> checkpoint_worker::Order,
    ) -> Result<T, String> {
        let (reply, answer) = oneshot::channel();
        self.checkpoint_worker.send(order(reply)).await.map_err(|error| error.to_string())?;
        answer.await.map_err(|error| error.to_string())?.map_err(|error| error.to_string())
    }
}
