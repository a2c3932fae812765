//! A log's in-memory state: the disk position of each live (not purged or truncated) entry, a cache
//! of the newest entries, the vote, and how far the log is purged and committed. The writer updates
//! it and readers read it. Nothing here blocks on disk I/O.

use super::Payload;
use crate::disk::Disk;
use crate::segments::{Position, StreamConfig};
use std::collections::VecDeque;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

/// State shared by the writer and the readers.
pub(super) struct SharedLog {
    pub(super) disk: Arc<dyn Disk>,
    pub(super) stream: StreamConfig,
    state: RwLock<LogIndex>,
}

impl SharedLog {
    pub(super) fn new(disk: Arc<dyn Disk>, stream: StreamConfig, state: LogIndex) -> Self {
        Self { disk, stream, state: RwLock::new(state) }
    }

    pub(super) fn read(&self) -> RwLockReadGuard<'_, LogIndex> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn write(&self) -> RwLockWriteGuard<'_, LogIndex> {
        self.state.write().unwrap_or_else(PoisonError::into_inner)
    }
}

/// A log's in-memory state. The live entries start at `first_index` and have no gaps. `positions`
/// locates each of them on disk, and `tail` caches the newest.
#[derive(Debug)]
pub(super) struct LogIndex {
    first_index: u64,
    positions: VecDeque<Position>,
    tail: VecDeque<Payload>,
    tail_bytes: u64,
    tail_bytes_max: u64,
    /// The segment and offset up to which records have been written to the file. Later entries can
    /// be read only from `tail`.
    written_up_to: (u64, u64),
    pub(super) purge: Option<(u64, Payload)>,
    pub(super) vote: Option<Payload>,
    pub(super) committed: Option<Payload>,
    /// The file whose sync failed. Once set, all reads fail.
    pub(super) failed_sync_file: Option<String>,
}

impl LogIndex {
    pub(super) fn new(tail_bytes_max: u64) -> Self {
        Self {
            first_index: 0,
            positions: VecDeque::new(),
            tail: VecDeque::new(),
            tail_bytes: 0,
            tail_bytes_max,
            written_up_to: (u64::MAX, 0),
            purge: None,
            vote: None,
            committed: None,
            failed_sync_file: None,
        }
    }

    /// Returns the number of entries that have not been purged or truncated.
    pub(super) fn count(&self) -> u64 {
        self.positions.len() as u64
    }

    pub(super) fn first(&self) -> Option<u64> {
        (!self.positions.is_empty()).then_some(self.first_index)
    }

    pub(super) fn last(&self) -> Option<u64> {
        self.count().checked_sub(1).map(|after_first| self.first_index + after_first)
    }

    pub(super) fn purged_to(&self) -> Option<u64> {
        self.purge.as_ref().map(|(index, _)| *index)
    }

    /// Returns the index that the next append must start at, or `None` if the log is completely
    /// empty.
    pub(super) fn next_index(&self) -> Option<u64> {
        self.last().or(self.purged_to()).map(|last| last + 1)
    }

    pub(super) fn first_position(&self) -> Option<Position> {
        self.positions.front().copied()
    }

    /// Returns the disk position of entry `index`, if the log still has it.
    pub(super) fn position(&self, index: u64) -> Option<Position> {
        let offset = index.checked_sub(self.first_index)?;
        self.positions.get(usize::try_from(offset).ok()?).copied()
    }

    /// Returns entry `index`, if it is cached.
    pub(super) fn cached_entry(&self, index: u64) -> Option<Payload> {
        let tail_first = self.first_index + (self.count() - self.tail.len() as u64);
        let offset = index.checked_sub(tail_first)?;
        self.tail.get(usize::try_from(offset).ok()?).cloned()
    }

    pub(super) fn push(&mut self, index: u64, position: Position, entry: Payload) {
        if self.positions.is_empty() {
            self.first_index = index;
        }
        assert_eq!(index, self.first_index + self.count(), "entries have no gaps");
        self.positions.push_back(position);
        self.tail_bytes += entry.len() as u64;
        self.tail.push_back(entry);
        self.shrink_tail();
    }

    pub(super) fn truncate_from(&mut self, index: u64) {
        while self.last().is_some_and(|last| last >= index) {
            self.positions.pop_back();
            if let Some(entry) = self.tail.pop_back() {
                self.tail_bytes -= entry.len() as u64;
            }
        }
    }

    pub(super) fn purge_to(&mut self, index: u64, mark: Payload) {
        while self.first().is_some_and(|first| first <= index) {
            self.positions.pop_front();
            self.first_index += 1;
            if self.tail.len() > self.positions.len() {
                self.drop_oldest_of_tail();
            }
        }
        self.purge = Some((index, mark));
    }

    /// Stores the segment and offset up to which the log has been written to disk. Then evicts
    /// written entries from the cache (`tail`) until it is within its size limit.
    pub(super) fn set_written_position(&mut self, segment: u64, offset: u64) {
        self.written_up_to = (segment, offset);
        self.shrink_tail();
    }

    fn shrink_tail(&mut self) {
        while self.tail_bytes > self.tail_bytes_max {
            let oldest = self.positions[self.positions.len() - self.tail.len()];
            if (u64::from(oldest.segment), oldest.end()) > self.written_up_to {
                return;
            }
            self.drop_oldest_of_tail();
        }
    }

    fn drop_oldest_of_tail(&mut self) {
        if let Some(entry) = self.tail.pop_front() {
            self.tail_bytes -= entry.len() as u64;
        }
    }

    /// Asserts the invariants that hold between operations.
    pub(super) fn assert_invariants(&self) {
        assert!(self.tail.len() <= self.positions.len());
        if let (Some(purged), Some(first)) = (self.purged_to(), self.first()) {
            assert_eq!(first, purged + 1, "the log starts right after the purge mark");
        }
        let bytes: u64 = self.tail.iter().map(|entry| entry.len() as u64).sum();
        assert_eq!(bytes, self.tail_bytes);
    }
}
