//! How far this node is with the leader's checkpoint.

use std::sync::{Mutex, MutexGuard, PoisonError};

/// Counts each chunk twice: when it is on this node's disk, and when it is loaded.
#[derive(Debug, Default)]
pub(crate) struct LoadProgress(Mutex<Counts>);

#[derive(Clone, Copy, Debug, Default)]
struct Counts {
    /// The last entry that the checkpoint covers.
    index: u64,
    done: usize,
    total: usize,
}

impl LoadProgress {
    /// Starts counting for the checkpoint that covers the log up to `index`.
    pub fn begin(&self, index: u64, chunks: usize, missing: usize) {
        *self.counts() = Counts { index, done: chunks - missing, total: 2 * chunks };
    }

    /// Records that a chunk was received or loaded.
    pub fn advance(&self) {
        self.counts().done += 1;
    }

    /// Returns the percentage done, or `None` if the node has applied all that the checkpoint
    /// covers. It stays below 100, because indexes are built after the last chunk.
    pub fn percent(&self, applied: u64) -> Option<u8> {
        let Counts { index, done, total } = *self.counts();
        (applied < index).then(|| (100 * done / total.max(1)).min(99) as u8)
    }

    fn counts(&self) -> MutexGuard<'_, Counts> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
