//! The journal's batches, as they are, for those who read it outside.

use crate::codec::decode_events;
use crate::history::HistoryError;
use ledger::Event;
use ledger::model::Revision;
use store::journal::{Batch, Batches, JournalReader};

/// Batches in order.
pub struct Leaves {
    batches: Batches,
}

/// A batch of the journal.
#[derive(Clone, Debug)]
pub struct LeafBatch {
    batch: Batch,
}

impl Leaves {
    pub(crate) fn new(journal: &JournalReader, from: Revision) -> Self {
        Self { batches: journal.read_from(from.0.max(1)) }
    }
}

impl Iterator for Leaves {
    type Item = Result<LeafBatch, HistoryError>;

    fn next(&mut self) -> Option<Self::Item> {
        let next = self.batches.next()?;
        Some(next.map(|batch| LeafBatch { batch }).map_err(HistoryError::from))
    }
}

impl LeafBatch {
    /// Its first revision.
    #[must_use]
    pub const fn first(&self) -> Revision {
        Revision(self.batch.first)
    }

    /// Its last revision.
    #[must_use]
    pub const fn last(&self) -> Revision {
        Revision(self.batch.last)
    }

    /// The head of the chain after it.
    #[must_use]
    pub const fn head(&self) -> &[u8; 32] {
        &self.batch.head
    }

    /// Its bytes, as they were chained.
    #[must_use]
    pub fn payload(&self) -> &[u8] {
        &self.batch.payload
    }

    /// What happened in it.
    ///
    /// # Errors
    /// When a newer version wrote it.
    pub fn events(&self) -> Result<Vec<Event>, HistoryError> {
        let revision = self.batch.first;
        decode_events(&self.batch.payload)
            .map_err(|source| HistoryError::Unreadable { revision, source })
    }
}
