//! Raw journal batches, for readers outside this crate.

use crate::codec::decode_events;
use crate::history::HistoryError;
use ledger::Event;
use ledger::model::Revision;
use store::journal::{Batch, Batches, JournalReader};

/// An iterator over journal batches, in order.
pub struct LeafBatches {
    batches: Batches,
}

/// A batch of the journal.
#[derive(Clone, Debug)]
pub struct LeafBatch {
    batch: Batch,
}

impl LeafBatches {
    pub(crate) fn new(journal: &JournalReader, from: Revision) -> Self {
        Self { batches: journal.read_from(from.0.max(1)) }
    }
}

impl Iterator for LeafBatches {
    type Item = Result<LeafBatch, HistoryError>;

    fn next(&mut self) -> Option<Self::Item> {
        let next = self.batches.next()?;
        Some(next.map(|batch| LeafBatch { batch }).map_err(HistoryError::from))
    }
}

impl LeafBatch {
    /// Returns the batch's first revision.
    #[must_use]
    pub const fn first(&self) -> Revision {
        Revision(self.batch.first)
    }

    /// Returns the batch's last revision.
    #[must_use]
    pub const fn last(&self) -> Revision {
        Revision(self.batch.last)
    }

    /// Returns the chain head after the batch.
    #[must_use]
    pub const fn head(&self) -> &[u8; 32] {
        &self.batch.head
    }

    /// Returns the batch's bytes, exactly as they were hashed.
    #[must_use]
    pub fn payload(&self) -> &[u8] {
        &self.batch.payload
    }

    /// Decodes the batch's events.
    ///
    /// # Errors
    /// Fails if a newer version wrote them.
    pub fn events(&self) -> Result<Vec<Event>, HistoryError> {
        let revision = self.batch.first;
        decode_events(&self.batch.payload)
            .map_err(|source| HistoryError::Unreadable { revision, source })
    }
}
