//! The on-disk raft log: entries by index, the vote, the committed mark (how far the log is
//! committed) and the purge mark (how far its oldest entries have been discarded).
//!
//! Everything is a record in one append-only stream, including truncation. One [`Log::sync`] makes
//! all earlier calls durable, and the caller decides when to call it. Each segment starts with the
//! latest vote and marks, so deleting older segments never loses them. A purge mark is durable
//! before any segment is deleted, and purged entries are never returned, even if their bytes are
//! still on disk.

mod format;
mod reader;
mod replay;
mod scanned;
mod state;

pub use reader::{Entry, LogReader, LogState};
pub use scanned::ScannedLog;

use crate::disk::Disk;
use crate::error::StoreError;
use crate::limits::{LOG_CACHE_BYTES, LOG_ENTRIES_MAX, RECORD_BYTES_MAX, SEGMENT_BYTES};
use crate::segments::Segments;
use format::{INDEX_BYTES, RecordKind};
use state::SharedLog;
use std::sync::Arc;

/// Immutable bytes that are cheap to clone and to share between threads.
pub type Payload = Arc<[u8]>;

/// Log settings, which may differ between nodes.
#[derive(Debug, Clone)]
pub struct LogOptions {
    /// The size at which the log rolls to a new segment, in bytes.
    pub segment_bytes: u64,
    /// The size of the in-memory cache of the newest entries, in payload bytes.
    pub tail_bytes: u64,
}

impl Default for LogOptions {
    fn default() -> Self {
        Self { segment_bytes: SEGMENT_BYTES, tail_bytes: LOG_CACHE_BYTES }
    }
}

/// The writer of a log, owned by one thread.
pub struct Log {
    segments: Segments,
    shared: Arc<SharedLog>,
}

impl Log {
    /// Opens and replays the log in `directory`, or creates an empty one.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if durable data fails verification.
    pub fn open(
        disk: Arc<dyn Disk>,
        directory: &str,
        options: &LogOptions,
    ) -> Result<Self, StoreError> {
        ScannedLog::read(disk, directory, options)?.open()
    }

    /// Returns a handle for reading concurrently with this writer.
    pub fn reader(&self) -> LogReader {
        LogReader::new(self.shared.clone())
    }

    /// Atomically appends entries starting at `first_index`. Readers see them immediately, and
    /// [`Log::sync`] makes them durable. A completely empty log may start at any index.
    ///
    /// # Errors
    /// [`StoreError::OutOfOrder`] if `first_index` does not follow the last entry or the purge
    /// mark. [`StoreError::TooLarge`] if an entry, the append or the log exceeds its limit.
    pub fn append(&mut self, first_index: u64, entries: &[Payload]) -> Result<(), StoreError> {
        let count_before = self.check_append(first_index, entries)?;
        let bytes_total = entries.iter().map(|entry| entry.len() as u64 + INDEX_BYTES).sum();
        self.reserve(bytes_total)?;
        let mut positioned = Vec::with_capacity(entries.len());
        for (index, entry) in (first_index..).zip(entries) {
            let parts = [&index.to_le_bytes()[..], entry];
            positioned.push((self.segments.push(RecordKind::Entry as u8, &parts), entry.clone()));
        }
        let mut state = self.shared.write();
        for (index, (position, entry)) in (first_index..).zip(positioned) {
            state.push(index, position, entry);
        }
        assert_eq!(state.count(), count_before + entries.len() as u64);
        Ok(())
    }

    fn check_append(&self, first_index: u64, entries: &[Payload]) -> Result<u64, StoreError> {
        let state = self.shared.read();
        if let Some(expected) = state.next_index().filter(|expected| *expected != first_index) {
            let what = "the first index of an append";
            return Err(StoreError::OutOfOrder { what, expected, actual: first_index });
        }
        let count = state.count() + entries.len() as u64;
        StoreError::check_limit("the number of live log entries", count, LOG_ENTRIES_MAX)?;
        // Reject the index `u64::MAX`, so that computing the next index never overflows.
        let last = first_index.saturating_add(entries.len() as u64);
        StoreError::check_limit("a log index", last, u64::MAX - 1)?;
        for entry in entries {
            let bytes = entry.len() as u64 + INDEX_BYTES;
            StoreError::check_limit("a log entry", bytes, RECORD_BYTES_MAX)?;
        }
        Ok(state.count())
    }

    /// Removes the entries at and after `index`, if there are any.
    ///
    /// # Errors
    /// [`StoreError::OutOfOrder`] if `index` is purged, because those entries are committed.
    pub fn truncate_from(&mut self, index: u64) -> Result<(), StoreError> {
        {
            let state = self.shared.read();
            if let Some(purged) = state.purged_to().filter(|purged| index <= *purged) {
                let what = "the first index to remove";
                let expected = purged + 1;
                return Err(StoreError::OutOfOrder { what, expected, actual: index });
            }
            if state.last().is_none_or(|last| last < index) {
                return Ok(());
            }
        }
        self.reserve(INDEX_BYTES)?;
        self.segments.push(RecordKind::Truncate as u8, &[&index.to_le_bytes()]);
        let mut state = self.shared.write();
        state.truncate_from(index);
        assert!(state.last().is_none_or(|last| last < index));
        Ok(())
    }

    /// Marks all entries up to and including `index` as purged, and stores the caller's opaque
    /// `mark` for that position. Readers stop seeing those entries immediately, and
    /// [`Log::reclaim`] deletes their bytes. An index past the last entry empties the log (as after
    /// a checkpoint install). An index that is already purged has no effect.
    pub fn purge_to(&mut self, index: u64, mark: &[u8]) -> Result<(), StoreError> {
        StoreError::check_limit("a purge index", index, u64::MAX - 1)?;
        StoreError::check_limit("a purge mark", mark.len() as u64, RECORD_BYTES_MAX / 2)?;
        if self.shared.read().purged_to().is_some_and(|purged| index <= purged) {
            return Ok(());
        }
        self.reserve(mark.len() as u64 + INDEX_BYTES)?;
        self.segments.push(RecordKind::Purge as u8, &[&index.to_le_bytes(), mark]);
        let mut state = self.shared.write();
        state.purge_to(index, Payload::from(mark));
        assert!(state.first().is_none_or(|first| first == index + 1));
        Ok(())
    }

    /// Replaces the stored vote. It is durable after [`Log::sync`].
    pub fn save_vote(&mut self, vote: &[u8]) -> Result<(), StoreError> {
        StoreError::check_limit("a vote", vote.len() as u64, RECORD_BYTES_MAX / 2)?;
        self.reserve(vote.len() as u64)?;
        self.segments.push(RecordKind::Vote as u8, &[vote]);
        self.shared.write().vote = Some(Payload::from(vote));
        Ok(())
    }

    /// Replaces the stored committed mark, an opaque record of how far the log is committed. It is
    /// durable after [`Log::sync`].
    pub fn save_committed(&mut self, committed: &[u8]) -> Result<(), StoreError> {
        let bytes = committed.len() as u64;
        StoreError::check_limit("a committed mark", bytes, RECORD_BYTES_MAX / 2)?;
        self.reserve(bytes)?;
        self.segments.push(RecordKind::Committed as u8, &[committed]);
        self.shared.write().committed = Some(Payload::from(committed));
        Ok(())
    }

    /// Makes all earlier changes durable, with one write and one sync.
    ///
    /// # Errors
    /// After [`StoreError::DiskFull`], the changes are still in memory and the call may be retried.
    /// After [`StoreError::SyncFailed`], this log and its readers reject all further work.
    pub fn sync(&mut self) -> Result<(), StoreError> {
        let synced = self.segments.sync();
        self.publish_status(&synced);
        synced
    }

    /// Deletes the segments that hold only purged or overwritten entries, and returns their number.
    /// Syncs first if needed, so that the purge mark is durable before anything is deleted.
    pub fn reclaim(&mut self) -> Result<u64, StoreError> {
        if self.segments.is_dirty() {
            self.sync()?;
        }
        let needed = {
            let state = self.shared.read();
            let active = self.segments.active().number;
            let first = state.first_position();
            let needed = first.map_or(active, |position| u64::from(position.segment));
            assert!(needed <= active);
            // Delete no segment if the log has never been purged: without a purge record, missing
            // leading segments would look like corruption on the next open.
            if state.purge.is_some() { needed } else { 0 }
        };
        let mut removed = 0;
        while self.segments.sealed().next().is_some_and(|oldest| oldest.number < needed) {
            assert!(!self.segments.is_dirty(), "the purge mark is durable before a removal");
            let result = self.segments.remove_oldest();
            self.publish_status(&result);
            result?;
            removed += 1;
        }
        Ok(removed)
    }

    /// Prepares the buffer and the segment for the next records. This is the only step of a change
    /// that can fail with a disk error, and it runs before anything is modified.
    fn reserve(&mut self, payload_bytes: u64) -> Result<(), StoreError> {
        let result = self.roll_if_due().and_then(|()| self.segments.flush_if_full(payload_bytes));
        self.publish_status(&result);
        result
    }

    fn roll_if_due(&mut self) -> Result<(), StoreError> {
        if !self.segments.should_roll() {
            return self.segments.check_usable();
        }
        let base = self.shared.read().last().unwrap_or(0);
        let (vote, committed, purge) = {
            let state = self.shared.read();
            (state.vote.clone(), state.committed.clone(), state.purge.clone())
        };
        let index = purge.as_ref().map_or(0, |(index, _)| *index).to_le_bytes();
        let vote = vote.as_deref().map(|vote| [vote]);
        let committed = committed.as_deref().map(|committed| [committed]);
        let purge = purge.as_ref().map(|(_, mark)| [&index[..], mark]);
        let mut opening: Vec<(u8, &[&[u8]])> = Vec::with_capacity(3);
        opening.extend(vote.iter().map(|parts| (RecordKind::Vote as u8, &parts[..])));
        opening.extend(committed.iter().map(|parts| (RecordKind::Committed as u8, &parts[..])));
        opening.extend(purge.iter().map(|parts| (RecordKind::Purge as u8, &parts[..])));
        self.segments.roll(base, [0; 64], &opening)
    }

    /// Tells readers how far the active segment's file has been written or, after a failed sync,
    /// that the log has failed.
    fn publish_status<T>(&self, result: &Result<T, StoreError>) {
        let mut state = self.shared.write();
        if self.segments.check_usable().is_err() {
            if let Err(StoreError::SyncFailed { file }) = self.segments.check_usable() {
                state.failed_sync_file = Some(file);
            }
        } else {
            debug_assert!(!matches!(result, Err(StoreError::SyncFailed { .. })));
            state
                .set_written_position(self.segments.active().number, self.segments.written_bytes());
        }
    }
}

#[cfg(test)]
mod tests;
