//! A read model of the history of bookings (by person, by facility and time, or by ID) and of
//! referrals. It indexes the journal asynchronously, at its own pace.
//!
//! Start at [`History::query`], [`History::person_events`], [`History::referral_events`],
//! [`History::audit_trail_events`], [`History::with_merkle_tree`], [`JournalFollower::step`],
//! [`JournalFollower::maintain`] and [`JournalFollower::prune`].
//!
//! Invariants:
//! - Every response gives the revision up to which it is complete.
//! - The index matches the journal up to its mark: the last indexed revision and the hash chain's
//!   head there. An index whose mark is lost, or is not on the journal's chain, is discarded and
//!   rebuilt. Damage to one of its files costs only that file's revisions.
//! - Events are pruned from the index before they are pruned from the journal, so the two cover the
//!   same range.
//! - Nothing here blocks the replica, and losing the index loses no data.
//!
//! Not covered here: clocks and threads (see `maintenance::indexer`), local dates (callers convert
//! them to timestamps), and authorisation.

mod access;
mod deferral;
mod error;
mod events;
mod follower;
mod key;
mod lookup;
mod prune;
mod pruned_prefix;
mod query;
mod repair;
mod storage;
mod summary;
mod trail;
mod tree;

pub use access::{Access, AccessKind};
pub use error::HistoryError;
pub use events::EventPage;
pub use follower::{IndexingRate, JournalFollower, StepResult};
pub use prune::{PruneResult, Retention};
pub(crate) use pruned_prefix::empty_tree_summary;
pub use query::{HistoryEntry, HistoryPage, HistoryQuery, HistorySubject, HistoryToken};
pub use storage::{DirectoryStorage, IndexStorage, MemoryStorage};
pub use summary::JournalSummary;
pub use trail::AuditTrailKey;
pub use tree::{Leaf, Tree, TreeHead};

use ledger::model::Revision;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, PoisonError, RwLock, RwLockReadGuard};
use store::index::Index;
use store::journal::JournalReader;
use tokio::sync::Notify;

/// The maximum number of entries in a page.
pub const PAGE_ENTRIES_MAX: usize = 500;

/// The maximum number of events per entry in a page of a query by person or facility. A booking
/// typically has five or six events. A booking whose hold was extended many times can exceed the
/// limit, and must be queried by its ID to get them all.
pub const ENTRY_EVENTS_MAX: usize = 64;

const _: () = assert!(PAGE_ENTRIES_MAX as u64 <= store::limits::INDEX_RANGE_MAX);
const _: () = assert!(ENTRY_EVENTS_MAX as u64 <= store::limits::INDEX_RANGE_MAX);

/// Answers queries about the history of bookings and referrals, from an index of the journal. Any
/// number of threads can query it while a [`JournalFollower`] adds to the index.
pub struct History {
    storage: Box<dyn IndexStorage>,
    /// The index, or `None` while there is no usable one.
    index: RwLock<Option<Box<dyn Index>>>,
    /// Whether a reader has found invalid data in the index.
    needs_rebuild: AtomicBool,
    /// The revision that the index has reached, or `None` while it is closed. Async tasks read this
    /// copy, because reads of the index wait while the low-priority indexer writes a batch.
    revision: Mutex<Option<Revision>>,
    /// The journal that the follower indexes, from which queries read the events.
    journal: Mutex<Option<JournalReader>>,
    /// Whether a query has waited for the index since the indexer last checked.
    is_awaited: AtomicBool,
    /// Wakes an idle indexer for such a query.
    pub(crate) awaited: Notify,
}

impl History {
    /// Creates a history on this storage. It can be queried once its [`JournalFollower`] has taken
    /// its first step.
    #[must_use]
    pub fn new(storage: Box<dyn IndexStorage>) -> Self {
        let (index, needs_rebuild, revision) = Default::default();
        Self {
            storage,
            index,
            needs_rebuild,
            revision,
            journal: Mutex::default(),
            is_awaited: AtomicBool::new(false),
            awaited: Notify::new(),
        }
    }

    /// Returns the revision that the index has reached, or `None` while it is not open. It never
    /// waits for the index.
    pub fn revision(&self) -> Option<Revision> {
        let indexed = (*self.revision.lock().unwrap_or_else(PoisonError::into_inner))?;
        // After a restart, the journal lacks the newest indexed events until the log is replayed.
        Some(indexed.min(Revision(self.journal()?.end().revision)))
    }

    /// Notes that a query is waiting for the index.
    pub(crate) fn set_awaited(&self) {
        self.is_awaited.store(true, Ordering::Relaxed);
        self.awaited.notify_one();
    }

    /// Returns whether a query has waited since the previous call.
    pub(crate) fn take_awaited(&self) -> bool {
        self.is_awaited.swap(false, Ordering::Relaxed)
    }

    fn journal(&self) -> Option<JournalReader> {
        self.journal.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn set_journal(&self, journal: &JournalReader) {
        *self.journal.lock().unwrap_or_else(PoisonError::into_inner) = Some(journal.clone());
    }

    fn set_revision(&self, revision: Option<u64>) {
        *self.revision.lock().unwrap_or_else(PoisonError::into_inner) = revision.map(Revision);
    }

    fn index(&self) -> RwLockReadGuard<'_, Option<Box<dyn Index>>> {
        self.index.read().unwrap_or_else(PoisonError::into_inner)
    }

    /// Closes the index. The next indexing step reopens it.
    fn close(&self) {
        self.set_revision(None);
        *self.index.write().unwrap_or_else(PoisonError::into_inner) = None;
    }

    /// Replaces the index. The old one is closed first, because two indexes must never share a
    /// directory.
    fn replace(
        &self,
        make: impl FnOnce(&dyn IndexStorage) -> Result<Box<dyn Index>, HistoryError>,
    ) -> Result<(), HistoryError> {
        let mut index = self.index.write().unwrap_or_else(PoisonError::into_inner);
        *index = None;
        self.set_revision(None);
        self.needs_rebuild.store(false, Ordering::Relaxed);
        let opened = index.insert(make(self.storage.as_ref())?);
        self.set_revision(Some(opened.mark()?.revision));
        Ok(())
    }
}

#[cfg(test)]
pub(crate) mod tests;
