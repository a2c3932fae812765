//! Implements openraft's log storage on the store's log, with three safety rules, guards G1 to G3.
//!
//! - **G1** A restarted leader reads its vote for itself as uncommitted, so it must win an election
//!   before it leads or serves reads. A vote for another node stays committed, so that node's
//!   leader lease is still respected.
//! - **G2** No entry is purged before a durable checkpoint covers it.
//! - **G3** A range whose start was purged reads as empty, never with a gap.

use crate::codec::{self, DecodeError};
use crate::error::StartError;
use crate::limits::APPEND_BYTES_MAX;
use crate::raft::config::{
    Entry, LogId, RaftStorageError, RaftTypes, Vote, read_error, write_error,
};
use crate::raft::early_send::EarlyAppendStreams;
use crate::raft::messages::{EntryMessage, LogIdMessage, VoteMessage};
use crate::raft::pending::PendingProposals;
use crate::raft::writer::{ReplySender, Request};
use bytes::Bytes;
use ledger::model::FeatureLevel;
use openraft::storage::{LogFlushed, RaftLogReader, RaftLogStorage};
use openraft::{EntryPayload, LogState};
use prost::Message;
use std::fmt::Debug;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;
use store::log::{LogReader, Payload};
use tokio::sync::{mpsc, oneshot, watch};

/// openraft's log storage.
pub(crate) struct LogStore {
    node: u64,
    reader: LogReader,
    requests: mpsc::Sender<Request>,
    pending: Arc<PendingProposals>,
    early_send: Arc<EarlyAppendStreams>,
    /// The last entry that a durable checkpoint covers, or 0 if there is none.
    checkpointed_index: watch::Receiver<u64>,
    /// The newest commit position, if it has not been written to the log yet. It is written
    /// together with the next entries, because a separate request would wake the log writer once
    /// more for each commit. If a crash loses it, the node applies the affected entries again once
    /// a leader sends its commit index. A node that was the leader must wait for an election first
    /// (guard G1 in the module documentation).
    committed: Option<LogId>,
}

/// openraft's log reader.
#[derive(Clone)]
pub(crate) struct EntryReader {
    reader: LogReader,
}

impl LogStore {
    pub fn new(
        node: u64,
        reader: LogReader,
        requests: mpsc::Sender<Request>,
        pending: Arc<PendingProposals>,
        early_send: Arc<EarlyAppendStreams>,
        checkpointed_index: watch::Receiver<u64>,
    ) -> Self {
        Self { node, reader, requests, pending, early_send, checkpointed_index, committed: None }
    }

    async fn call_writer(
        &self,
        request: impl FnOnce(ReplySender) -> Request,
    ) -> Result<(), RaftStorageError> {
        let (done, response) = oneshot::channel();
        self.send(request(done)).await?;
        wait_for_writer(response).await
    }

    /// Appends entries, and returns once they are readable and durable.
    ///
    /// openraft requires only that they are readable. But version 0.9 does nothing until the sync
    /// anyway, so returning between the two would just wake its task once more.
    async fn write_entries(&mut self, entries: Vec<Entry>) -> Result<(), RaftStorageError> {
        let Some(first) = entries.first().map(|first| first.log_id.index) else { return Ok(()) };
        let mut proposed_here = true;
        for entry in &entries {
            let (ticket, term) = match &entry.payload {
                EntryPayload::Normal(proposal) => (proposal.ticket, proposal.term),
                _ => (0, 0),
            };
            // Reject an entry that was timestamped in an earlier term. openraft checks only that
            // this node leads now. If this node lost and regained leadership in between, the
            // entry's timestamp could be older than those of the other leader's entries, and would
            // move every node's time backwards.
            if ticket != 0 && term != entry.log_id.leader_id.term {
                return Err(write_error("a group was timestamped in an earlier term"));
            }
            self.pending.set_position(ticket, &entry.log_id);
            proposed_here &= ticket != 0;
        }
        let payloads = entries.iter().map(encode).collect();
        let committed = self.committed.take();
        let mark = committed.as_ref().map(encode_log_id);
        let (done, response) = oneshot::channel();
        self.send(Request::Append { first, entries: payloads, committed: mark, done }).await?;
        if proposed_here {
            self.early_send.send(&entries, committed);
        }
        wait_for_writer(response).await
    }

    async fn send(&self, request: Request) -> Result<(), RaftStorageError> {
        self.requests.send(request).await.map_err(|_| write_error("the log writer has stopped"))
    }
}

async fn wait_for_writer(
    response: oneshot::Receiver<Result<(), String>>,
) -> Result<(), RaftStorageError> {
    match response.await {
        Ok(result) => result.map_err(write_error),
        Err(_) => Err(write_error("the log writer has stopped")),
    }
}

impl EntryReader {
    pub const fn new(reader: LogReader) -> Self {
        Self { reader }
    }

    /// Returns entries from `start` on, up to about `bytes_max` bytes. Returns none if `start` is
    /// purged or not yet written.
    pub fn read(&self, start: u64, end: u64, bytes_max: u64) -> Result<Vec<Entry>, String> {
        if start >= end {
            return Ok(Vec::new());
        }
        let entries = self.reader.read(start..end, bytes_max).map_err(|error| error.to_string())?;
        if entries.first().is_some_and(|first| first.index != start) {
            return Ok(Vec::new());
        }
        entries.into_iter().map(|stored| decode(stored.index, stored.payload)).collect()
    }
}

/// Checks that a node that supports feature level `supported` can apply the log entries after index
/// `covered`, the last one that the checkpoint includes. Corrupt entries are reported later, when
/// they are applied.
///
/// # Errors
/// [`StartError::NeedsNewerVersion`] for the first entry that needs a newer version.
pub(crate) fn check_log_feature_levels(
    reader: &LogReader,
    covered: u64,
    supported: FeatureLevel,
) -> Result<(), StartError> {
    let mut next = reader.state().first.unwrap_or(0).max(covered + 1);
    loop {
        let entries = reader.read(next..u64::MAX, APPEND_BYTES_MAX)?;
        let Some(last) = entries.last() else { return Ok(()) };
        next = last.index + 1;
        for stored in entries {
            let location = || format!("entry {} of the log", stored.index);
            let Ok(Entry { payload: EntryPayload::Normal(proposal), .. }) =
                decode(stored.index, stored.payload.clone())
            else {
                continue;
            };
            let reason = match codec::decode_entry(&proposal.entry) {
                Ok((_, commands)) => crate::raft::level_check::check(&commands, supported).err(),
                Err(error @ DecodeError::Newer { .. }) => Some(error.to_string()),
                Err(_) => None,
            };
            if let Some(reason) = reason {
                return Err(StartError::NeedsNewerVersion { place: location(), reason });
            }
        }
    }
}

/// Encodes an entry for the log.
fn encode(entry: &Entry) -> Payload {
    Payload::from(EntryMessage::from(entry).encode_to_vec())
}

fn decode(index: u64, payload: Payload) -> Result<Entry, String> {
    let message = EntryMessage::decode(Bytes::from_owner(payload));
    let entry = message.map_err(|error| error.to_string())?.into_entry();
    match entry {
        Some(entry) if entry.log_id.index == index => Ok(entry),
        _ => Err(format!("entry {index} of the log has a missing or different index")),
    }
}

/// Encodes a log ID as the bytes that the store keeps to record how far the log is purged or
/// committed.
fn encode_log_id(log_id: &LogId) -> Payload {
    Payload::from(LogIdMessage::from(*log_id).encode_to_vec())
}

/// Decodes the log ID that the store keeps to record how far the log is purged or committed.
pub(crate) fn decode_log_id(bytes: &[u8]) -> Result<LogId, String> {
    LogIdMessage::decode(bytes).map(Into::into).map_err(|error| error.to_string())
}

impl RaftLogReader<RaftTypes> for EntryReader {
    async fn try_get_log_entries<R: RangeBounds<u64> + Clone + Debug + Send>(
        &mut self,
        range: R,
    ) -> Result<Vec<Entry>, RaftStorageError> {
        let start = match range.start_bound() {
            Bound::Included(start) => *start,
            Bound::Excluded(start) => start + 1,
            Bound::Unbounded => 0,
        };
        let end = match range.end_bound() {
            Bound::Included(end) => end + 1,
            Bound::Excluded(end) => *end,
            Bound::Unbounded => u64::MAX,
        };
        // No byte limit, because openraft needs every entry that it requests here: 64 entries at a
        // time, or those that it is about to apply.
        self.read(start, end, u64::MAX).map_err(read_error)
    }

    async fn limited_get_log_entries(
        &mut self,
        start: u64,
        end: u64,
    ) -> Result<Vec<Entry>, RaftStorageError> {
        self.read(start, end, APPEND_BYTES_MAX).map_err(read_error)
    }
}

impl RaftLogReader<RaftTypes> for LogStore {
    async fn try_get_log_entries<R: RangeBounds<u64> + Clone + Debug + Send>(
        &mut self,
        range: R,
    ) -> Result<Vec<Entry>, RaftStorageError> {
        EntryReader::new(self.reader.clone()).try_get_log_entries(range).await
    }
}

impl RaftLogStorage<RaftTypes> for LogStore {
    type LogReader = EntryReader;

    async fn get_log_state(&mut self) -> Result<LogState<RaftTypes>, RaftStorageError> {
        let state = self.reader.state();
        let purged =
            state.purge.map(|(_, mark)| decode_log_id(&mark)).transpose().map_err(read_error)?;
        let last = match state.last {
            None => purged,
            Some(last) => {
                let entries = EntryReader::new(self.reader.clone())
                    .read(last, last + 1, u64::MAX)
                    .map_err(read_error)?;
                entries.first().map(|entry| entry.log_id)
            }
        };
        Ok(LogState { last_purged_log_id: purged, last_log_id: last })
    }

    async fn get_log_reader(&mut self) -> EntryReader {
        EntryReader::new(self.reader.clone())
    }

    async fn save_vote(&mut self, vote: &Vote) -> Result<(), RaftStorageError> {
        let bytes = Payload::from(VoteMessage::from(*vote).encode_to_vec());
        self.call_writer(|done| Request::Vote(bytes, done)).await
    }

    async fn read_vote(&mut self) -> Result<Option<Vote>, RaftStorageError> {
        let Some(bytes) = self.reader.state().vote else {
            return Ok(None);
        };
        let mut message = VoteMessage::decode(&bytes[..]).map_err(read_error)?;
        // Read this node's vote for itself as uncommitted, so that a restarted leader must win a
        // new election before it leads again (guard G1). This affects only restarts, because
        // openraft reads the vote once, at startup.
        if message.node == self.node {
            message.committed = false;
        }
        Ok(Some(message.into()))
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> Result<(), RaftStorageError> {
        self.committed = committed.or(self.committed);
        Ok(())
    }

    async fn read_committed(&mut self) -> Result<Option<LogId>, RaftStorageError> {
        self.reader
            .state()
            .committed
            .map(|mark| decode_log_id(&mark))
            .transpose()
            .map_err(read_error)
    }

    async fn append<I>(
        &mut self,
        entries: I,
        flushed: LogFlushed<RaftTypes>,
    ) -> Result<(), RaftStorageError>
    where
        I: IntoIterator<Item = Entry> + Send,
        I::IntoIter: Send,
    {
        self.write_entries(entries.into_iter().collect()).await?;
        flushed.log_io_completed(Ok(()));
        Ok(())
    }

    async fn truncate(&mut self, since: LogId) -> Result<(), RaftStorageError> {
        self.call_writer(|done| Request::Truncate(since.index, done)).await?;
        self.pending.on_truncate(since.index);
        Ok(())
    }

    async fn purge(&mut self, upto: LogId) -> Result<(), RaftStorageError> {
        // Guard G2: wait until a durable checkpoint covers these entries. Another task is
        // installing that checkpoint, or has already finished.
        let covers = self.checkpointed_index.wait_for(|covered| *covered >= upto.index).await;
        covers
            .map_err(|_| write_error("the checkpoint that covers the purge was never completed"))?;
        let bytes = encode_log_id(&upto);
        self.call_writer(|done| Request::Purge(upto.index, bytes, done)).await
    }
}

#[cfg(test)]
mod tests;
