//! Receives a checkpoint from the leader: stores its chunks, and fetches the journal up to its
//! revision. Only then is raft notified, and the state machine loads the ledger.

use crate::journal::{self, Page};
use crate::limits::{JOURNAL_PAGE_BYTES, PEER_BODY_BYTES_MAX};
use crate::member::Member;
use crate::peers::Peers;
use crate::raft::checkpoint_worker;
use crate::runtime::dependencies::PeerCall;
use bytes::Bytes;
use prost::Message;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;
use store::StoreError;
use store::checkpoint::Hash;
use store::journal::{JournalEnd, JournalReader, JournalStart};
use store::limits::NOTE_BYTES_MAX;
use tokio::sync::{mpsc, oneshot};

/// The maximum number of hashes of missing checkpoint chunks that one response lists.
const MISSING_HASHES_MAX: usize = 4_096;
/// The timeout for fetching one page of the journal.
const PAGE_TIMEOUT: Duration = Duration::from_secs(5);

/// The receiver of a checkpoint from the leader.
#[derive(Clone)]
pub(crate) struct CheckpointReceiver {
    checkpoint_worker: mpsc::Sender<checkpoint_worker::Request>,
    journal: mpsc::Sender<journal::Request>,
    reader: JournalReader,
    peers: Peers,
    state: Arc<Mutex<PreparationState>>,
}

#[derive(Default)]
enum PreparationState {
    #[default]
    Idle,
    /// The journal is being fetched, up to the checkpoint with this encoded manifest.
    Preparing(Bytes),
    /// The checkpoint is ready to install.
    Ready(Bytes),
    /// Preparation failed, and the leader has not been notified yet.
    Failed(Bytes, String),
}

/// A request for a page of the journal.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct JournalRequestMessage {
    /// The revision after which the page starts.
    #[prost(uint64, tag = "1")]
    pub after: u64,
}

/// A page of journal batches, in order.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct JournalMessage {
    #[prost(message, repeated, tag = "1")]
    pub batches: Vec<BatchMessage>,
    /// The start of the sender's journal. Set only if the sender has pruned the batches right after
    /// the requested revision.
    #[prost(message, optional, tag = "2")]
    pub beginning: Option<JournalStartMessage>,
}

/// The start of a journal.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct JournalStartMessage {
    /// The number of the journal's first segment.
    #[prost(uint64, tag = "1")]
    pub segment: u64,
    /// The revision before the journal's first batch.
    #[prost(uint64, tag = "2")]
    pub revision: u64,
    /// The head of the journal's hash chain at `revision`.
    #[prost(bytes = "bytes", tag = "3")]
    pub head: Bytes,
    /// SHA-256 of the last pruned journal segment.
    #[prost(bytes = "bytes", tag = "4")]
    pub previous_digest: Bytes,
    /// The summary of the pruned batches.
    #[prost(bytes = "bytes", tag = "5")]
    pub note: Bytes,
}

impl JournalStartMessage {
    fn new(beginning: &JournalStart) -> Self {
        Self {
            segment: beginning.segment,
            revision: beginning.base.revision,
            head: Bytes::copy_from_slice(&beginning.base.head),
            previous_digest: Bytes::copy_from_slice(&beginning.previous_digest),
            note: Bytes::copy_from_slice(&beginning.note),
        }
    }

    fn to_journal_start(&self) -> Option<JournalStart> {
        let head = <[u8; 32]>::try_from(&self.head[..]).ok()?;
        let previous_digest = <[u8; 32]>::try_from(&self.previous_digest[..]).ok()?;
        let base = JournalEnd { revision: self.revision, head };
        let valid = self.segment > 0 && self.note.len() <= NOTE_BYTES_MAX;
        let note = self.note.to_vec();
        valid.then_some(JournalStart { segment: self.segment, base, previous_digest, note })
    }
}

/// One journal batch: the encoded events of the revisions `first..=last`.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct BatchMessage {
    #[prost(uint64, tag = "1")]
    pub first: u64,
    #[prost(uint64, tag = "2")]
    pub last: u64,
    #[prost(bytes = "bytes", tag = "3")]
    pub payload: Bytes,
}

impl CheckpointReceiver {
    pub fn new(
        checkpoint_worker: mpsc::Sender<checkpoint_worker::Request>,
        journal: mpsc::Sender<journal::Request>,
        reader: JournalReader,
        peers: Peers,
    ) -> Self {
        Self { checkpoint_worker, journal, reader, peers, state: Arc::default() }
    }

    /// Starts or resumes an install, and returns the hashes of up to [`MISSING_HASHES_MAX`] chunks
    /// that are still missing.
    ///
    /// # Errors
    /// The reason why the checkpoint cannot be accepted.
    pub async fn begin_install(&self, manifest: Bytes) -> Result<Vec<Hash>, String> {
        if self.is_in_progress(&manifest) {
            return Ok(Vec::new());
        }
        let mut missing =
            self.call_worker(|reply| checkpoint_worker::Request::Begin(manifest, reply)).await?;
        missing.truncate(MISSING_HASHES_MAX);
        Ok(missing)
    }

    /// Stores a checkpoint chunk received from the leader.
    ///
    /// # Errors
    /// Fails if it is not one of the missing chunks.
    pub async fn accept_chunk(&self, hash: Hash, bytes: Bytes) -> Result<(), String> {
        self.call_worker(|reply| checkpoint_worker::Request::Accept(hash, bytes, reply)).await
    }

    /// Returns whether the checkpoint is ready to install. If not, starts preparing it, unless
    /// that is already in progress.
    ///
    /// # Errors
    /// The reason why preparation failed. The leader then starts over by offering the checkpoint
    /// again.
    pub fn poll_prepared(&self, manifest: &Bytes, from: &Member) -> Result<bool, String> {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        match std::mem::take(&mut *state) {
            PreparationState::Ready(ready) if ready == manifest => return Ok(true),
            PreparationState::Failed(failed, reason) if failed == manifest => return Err(reason),
            PreparationState::Preparing(current) if current == manifest => {
                *state = PreparationState::Preparing(current)
            }
            _ => {
                *state = PreparationState::Preparing(manifest.clone());
                let receiver = self.clone();
                let manifest = manifest.clone();
                let from = from.clone();
                self.peers.tasks.spawn("checkpoint-install", async move {
                    receiver.prepare(manifest, &from).await
                });
            }
        }
        Ok(false)
    }

    fn is_in_progress(&self, manifest: &Bytes) -> bool {
        let state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        match &*state {
            PreparationState::Idle | PreparationState::Failed(..) => false,
            PreparationState::Preparing(current) | PreparationState::Ready(current) => {
                current == manifest
            }
        }
    }

    async fn prepare(&self, manifest: Bytes, from: &Member) {
        let prepared = self.fetch(manifest.clone(), from).await;
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        // Another leader's checkpoint may have replaced this one meanwhile.
        if !matches!(&*state, PreparationState::Preparing(current) if *current == manifest) {
            return;
        }
        *state = match prepared {
            Ok(()) => PreparationState::Ready(manifest),
            Err(reason) => {
                tracing::warn!(
                    %reason, "checkpoint: failed to prepare the leader's checkpoint for install"
                );
                PreparationState::Failed(manifest, reason)
            }
        };
    }

    /// Fetches the leader's journal up to the checkpoint's revision, because a node that may vote
    /// must have the whole journal.
    async fn fetch(&self, manifest: Bytes, from: &Member) -> Result<(), String> {
        let meta =
            self.call_worker(|reply| checkpoint_worker::Request::Inspect(manifest, reply)).await?;
        let wanted = meta.revision.0;
        loop {
            let (end, head) = self.sync_journal().await?;
            if end >= wanted {
                if end == wanted && head != meta.journal.head {
                    return Err(String::from("the fetched journal does not match the checkpoint"));
                }
                return Ok(());
            }
            self.fetch_page(end, wanted, from).await?;
        }
    }

    /// Fetches one page of the leader's journal after revision `after`. If the leader has pruned
    /// that part, this node's journal is reset to the start of the leader's. The hash chain from
    /// there must still lead to the checkpoint, at revision `wanted`.
    async fn fetch_page(&self, after: u64, wanted: u64, from: &Member) -> Result<(), String> {
        let request = JournalRequestMessage { after };
        let page: Result<JournalMessage, _> =
            self.peers.call(from, PeerCall::Journal, &request, PAGE_TIMEOUT).await;
        let page = page.map_err(|error| error.to_string())?;
        let mut after = after;
        if let Some(beginning) = &page.beginning {
            let valid = beginning
                .to_journal_start()
                .filter(|start| (after + 1..=wanted).contains(&start.base.revision));
            let beginning =
                valid.ok_or("the start of the leader's journal is invalid for this checkpoint")?;
            after = beginning.base.revision;
            let sent = self.journal.send(journal::Request::Reset(beginning)).await;
            sent.map_err(|error| error.to_string())?;
            if after == wanted {
                return Ok(());
            }
        }
        if page.batches.first().is_none_or(|batch| batch.first != after + 1) {
            return Err(format!("the leader's journal has no batch right after revision {after}"));
        }
        let mut end = after;
        for batch in page.batches {
            if batch.first != end + 1 || batch.last < batch.first {
                return Err(format!("the leader's journal has a gap after revision {end}"));
            }
            end = batch.last;
            let page = Page { first: batch.first, last: batch.last, payload: batch.payload };
            let sent = self.journal.send(journal::Request::Append(page)).await;
            sent.map_err(|error| error.to_string())?;
        }
        Ok(())
    }

    /// Reads a page of this node's journal for a peer.
    ///
    /// # Errors
    /// Fails if the journal cannot be read.
    pub fn read_journal_page(&self, after: u64) -> Result<JournalMessage, StoreError> {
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
            let first = batch.first;
            let last = batch.last;
            batches.push(BatchMessage { first, last, payload: Bytes::from_owner(batch.payload) });
            if bytes >= JOURNAL_PAGE_BYTES {
                break;
            }
        }
        let beginning = beginning.map(|beginning| JournalStartMessage::new(&beginning));
        Ok(JournalMessage { batches, beginning })
    }

    async fn sync_journal(&self) -> Result<(u64, store::journal::Head), String> {
        let (done, response) = oneshot::channel();
        let sent = self.journal.send(journal::Request::Sync(done)).await;
        sent.map_err(|error| error.to_string())?;
        response.await.map_err(|error| error.to_string())?
    }

    async fn call_worker<T>(
        &self,
        request: impl FnOnce(checkpoint_worker::Reply<T>) -> checkpoint_worker::Request,
    ) -> Result<T, String> {
        let (reply, response) = oneshot::channel();
        self.checkpoint_worker.send(request(reply)).await.map_err(|error| error.to_string())?;
        response.await.map_err(|error| error.to_string())?.map_err(|error| error.to_string())
    }
}
