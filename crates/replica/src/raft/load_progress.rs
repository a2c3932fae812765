//! How far this node is with loading a checkpoint.

use std::sync::{Mutex, MutexGuard, PoisonError};

/// The progress of loading a checkpoint. Each chunk of a peer's counts twice: when it is on this
/// node's disk, and when it is loaded.
#[derive(Debug, Default)]
pub struct LoadProgress(Mutex<Counts>);

#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    /// The last entry that the checkpoint covers.
    index: u64,
    done: usize,
    total: usize,
}

impl LoadProgress {
    /// Returns the percentage done of a start, or `None` unless it loads a checkpoint.
    pub fn start_percent(&self) -> Option<u8> {
        self.percent(0)
    }

    /// Starts counting for this node's own checkpoint, which covers the log up to `index`.
    pub(crate) fn begin_own(&self, index: u64, chunks: usize) {
        *self.counts() = Counts { index, done: 0, total: chunks };
    }

    /// Starts counting for a peer's checkpoint, which covers the log up to `index`.
    pub(crate) fn begin(&self, index: u64, chunks: usize, missing: usize) {
        *self.counts() = Counts { index, done: chunks - missing, total: 2 * chunks };
    }

    /// Records that a chunk was received or loaded.
    pub(crate) fn advance(&self) {
        self.counts().done += 1;
    }

    /// Returns the percentage done, or `None` if the node has applied all that the checkpoint
    /// covers. It stays below 100, because indexes are built after the last chunk.
    pub(crate) fn percent(&self, applied: u64) -> Option<u8> {
        let Counts { index, done, total } = *self.counts();
        (applied < index).then(|| (100 * done / total.max(1)).min(99) as u8)
    }

    fn counts(&self) -> MutexGuard<'_, Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
