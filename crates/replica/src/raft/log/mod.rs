//! Implements openraft's log storage on the store's log, with three safety rules, guards G1 to G3.
//!
//! - **G1** A restarted leader must win an election before it leads or serves reads. openraft
//!   enforces this at startup.
//! - **G2** No entry is purged before a durable checkpoint covers it.
//! - **G3** A range whose start was purged reads as empty, never with a gap.

pub(crate) mod unsynced;

use crate::codec::{self, DecodeError};
use crate::error::StartError;
use crate::limits::APPEND_BYTES_MAX;
use crate::raft::config::{Entry, LogId, RaftTypes, Vote, storage_error};
use crate::raft::messages::{EntryMessage, LogIdMessage, VoteMessage};
use crate::raft::pending::PendingProposals;
use crate::raft::writer::{ReplySender, Request};
use bytes::Bytes;
use ledger::model::FeatureLevel;
use openraft::storage::{IOFlushed, RaftLogReader, RaftLogStorage};
use openraft::{EntryPayload, LogState};
use prost::Message;
use std::fmt::Debug;
use std::io;
use std::ops::{Bound, RangeBounds};
use std::sync::Arc;
use store::log::{LogReader, Payload};
use tokio::sync::{mpsc, oneshot, watch};
use unsynced::UnsyncedEntries;

/// openraft's log storage.
pub(crate) struct LogStore {
    reader: LogReader,
    unsynced: UnsyncedEntries,
    requests: mpsc::Sender<Request>,
    pending: Arc<PendingProposals>,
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
    unsynced: UnsyncedEntries,
}

impl LogStore {
    pub fn new(
        reader: LogReader,
        requests: mpsc::Sender<Request>,
        pending: Arc<PendingProposals>,
        checkpointed_index: watch::Receiver<u64>,
    ) -> Self {
        let unsynced = UnsyncedEntries::default();
        Self { reader, unsynced, requests, pending, checkpointed_index, committed: None }
    }

    pub fn unsynced_entries(&self) -> UnsyncedEntries {
        self.unsynced.clone()
    }

    async fn call_writer(&self, request: impl FnOnce(ReplySender) -> Request) -> io::Result<()> {
        let (done, response) = oneshot::channel();
        self.send(request(done)).await?;
        let result = response.await.map_err(|_| storage_error("the log writer has stopped"))?;
        result.map_err(storage_error)
    }

    /// Records the log position of each entry that this node has proposed.
    fn record_positions(&self, entries: &[Entry]) -> io::Result<()> {
        for entry in entries {
            let (ticket, term) = match &entry.payload {
                EntryPayload::Normal(proposal) => (proposal.ticket, proposal.term),
                _ => (0, 0),
            };
            // Reject an entry that was timestamped in an earlier term. openraft checks only that
            // this node leads now. If this node lost and regained leadership in between, the
            // entry's timestamp could be older than those of the other leader's entries, and would
            // move every node's time backwards.
            if ticket != 0 && term != entry.log_id.leader_id.term {
                return Err(storage_error("a group was timestamped in an earlier term"));
            }
            self.pending.set_position(ticket, &entry.log_id);
        }
        Ok(())
    }

    async fn send(&self, request: Request) -> io::Result<()> {
        self.requests.send(request).await.map_err(|_| storage_error("the log writer has stopped"))
    }
}

impl EntryReader {
    pub fn new(reader: LogReader) -> Self {
        Self { reader, unsynced: UnsyncedEntries::default() }
    }

    /// Returns stored entries from `start` on, up to about `bytes_max` bytes. Returns none if
    /// `start` is purged or not yet written.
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
    ) -> io::Result<Vec<Entry>> {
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
        // The state machine reads through this method. It must not apply an entry that a power cut
        // could still remove from this node's log.
        self.unsynced.wait_until_synced(end).await;

        // No byte limit, because openraft needs every entry that it requests here: 64 entries at a
        // time, or those that it is about to apply.
        self.read(start, end, u64::MAX).map_err(storage_error)
    }

    async fn limited_get_log_entries(&mut self, start: u64, end: u64) -> io::Result<Vec<Entry>> {
        match self.unsynced.read(start, end, APPEND_BYTES_MAX) {
            Some(entries) => Ok(entries),
            None => self.read(start, end, APPEND_BYTES_MAX).map_err(storage_error),
        }
    }

    async fn read_vote(&mut self) -> io::Result<Option<Vote>> {
        let Some(bytes) = self.reader.state().vote else {
            return Ok(None);
        };
        let message = VoteMessage::decode(&bytes[..]).map_err(storage_error)?;
        Ok(Some(message.into()))
    }
}

impl RaftLogStorage<RaftTypes> for LogStore {
    type LogReader = EntryReader;

    async fn get_log_state(&mut self) -> io::Result<LogState<RaftTypes>> {
        self.unsynced.wait_until_synced(u64::MAX).await;

        let state = self.reader.state();
        let purged =
            state.purge.map(|(_, mark)| decode_log_id(&mark)).transpose().map_err(storage_error)?;
        let last = match state.last {
            None => purged,
            Some(last) => {
                let entries = EntryReader::new(self.reader.clone())
                    .read(last, last + 1, u64::MAX)
                    .map_err(storage_error)?;
                entries.first().map(|entry| entry.log_id)
            }
        };
        Ok(LogState { last_purged_log_id: purged, last_log_id: last })
    }

    async fn get_log_reader(&mut self) -> EntryReader {
        EntryReader { reader: self.reader.clone(), unsynced: self.unsynced.clone() }
    }

    async fn save_vote(&mut self, vote: &Vote) -> io::Result<()> {
        let bytes = Payload::from(VoteMessage::from(*vote).encode_to_vec());
        self.call_writer(|done| Request::Vote(bytes, done)).await
    }

    async fn save_committed(&mut self, committed: Option<LogId>) -> io::Result<()> {
        self.committed = committed.or(self.committed);
        Ok(())
    }

    async fn read_committed(&mut self) -> io::Result<Option<LogId>> {
        self.reader
            .state()
            .committed
            .map(|mark| decode_log_id(&mark))
            .transpose()
            .map_err(storage_error)
    }

    /// Queues the entries for the log writer, and returns without waiting for it.
    async fn append<I>(&mut self, entries: I, flushed: IOFlushed<RaftTypes>) -> io::Result<()>
    where
        I: IntoIterator<Item = Entry> + Send,
        I::IntoIter: Send,
    {
        let entries: Vec<Entry> = entries.into_iter().collect();
        let first = entries.first().ok_or_else(|| storage_error("an append has no entries"))?;
        let first = first.log_id.index;
        self.record_positions(&entries)?;

        let payloads = entries.iter().map(encode).collect();
        let committed = self.committed.take().as_ref().map(encode_log_id);
        let count = entries.len();
        self.unsynced.push(entries);

        let unsynced = self.unsynced.clone();
        let done = Box::new(move |result: Result<(), String>| {
            flushed.io_completed(result.map_err(storage_error));
            unsynced.remove_first(count);
        });
        self.send(Request::Append { first, entries: payloads, committed, done }).await
    }

    async fn truncate_after(&mut self, last: Option<LogId>) -> io::Result<()> {
        let start = last.map_or(0, |last| last.index + 1);
        // The writer works in order, so no entry is unsynced after this call.
        self.call_writer(|done| Request::Truncate(start, done)).await?;
        self.pending.on_truncate(start);
        Ok(())
    }

    async fn purge(&mut self, upto: LogId) -> io::Result<()> {
        // Guard G2: wait until a durable checkpoint covers these entries. Another task is
        // installing that checkpoint, or has already finished.
        let covers = self.checkpointed_index.wait_for(|covered| *covered >= upto.index).await;
        covers.map_err(|_| {
            storage_error("the checkpoint that covers the purge was never completed")
        })?;
        let bytes = encode_log_id(&upto);
        self.call_writer(|done| Request::Purge(upto.index, bytes, done)).await
    }
}

#[cfg(test)]
mod tests;
