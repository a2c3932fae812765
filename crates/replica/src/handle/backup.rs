//! What a continuous backup reads from a replica.

use super::Replica;
use crate::journal;
use ledger::model::Revision;
use store::StoreError;
use store::journal::{Head, JournalReader};
use store::log::Payload;
use tokio::sync::oneshot;

impl Replica {
    /// Returns the index of the last log entry that this node has applied.
    #[must_use]
    pub fn applied_index(&self) -> u64 {
        self.inner.core.published.position().index
    }

    /// Reads applied log entries from index `first` on, as they are stored, up to about `bytes_max`
    /// bytes. Returns none if that entry is purged or not applied yet. May read the disk.
    ///
    /// # Errors
    /// Fails if the log cannot be read.
    pub fn applied_entries(&self, first: u64, bytes_max: u64) -> Result<Vec<Payload>, StoreError> {
        let entries = self.inner.readers.log.read(first..self.applied_index() + 1, bytes_max)?;
        Ok(entries.into_iter().map(|entry| entry.payload).collect())
    }

    /// Returns a reader of the journal's durable batches.
    #[must_use]
    pub fn journal_reader(&self) -> JournalReader {
        self.inner.readers.journal.clone()
    }

    /// Returns the head of the journal's hash chain at `revision`, or `None` unless this node has
    /// applied a batch that ends there and still retains it.
    pub async fn journal_head_at(&self, revision: Revision) -> Option<Head> {
        let journal = &self.inner.readers.journal;
        if journal.end().revision < revision.0 {
            // Readers see only the batches that were synced.
            let (done, synced) = oneshot::channel();
            self.inner.journal.send(journal::Request::Sync(done)).await.ok()?;
            synced.await.ok()?.ok()?;
        }
        journal.head_at(revision.0)
    }
}
