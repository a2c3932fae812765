//! The replica methods through which a continuous backup reads the raft log and the journal.

use super::Replica;
use crate::journal;
use store::StoreError;
use store::journal::JournalReader;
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

    /// Waits until the journal is durable up to the last applied entry, so that readers see all of
    /// it. Returns false if the node is stopping or its disk has failed.
    pub async fn sync_journal(&self) -> bool {
        let (done, synced) = oneshot::channel();
        let sent = self.inner.journal.send(journal::Request::Sync(done)).await;
        sent.is_ok() && matches!(synced.await, Ok(Ok(_)))
    }
}
