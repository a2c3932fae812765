//! Drives the index's background work, and fills its gaps from the journal. A gap is left by a
//! damaged file, or by the index of an earlier release, so repair and migration are the same work.
//!
//! An earlier release's index keeps answering reads while it is migrated, and an interrupted
//! migration resumes like any repair.

use super::error::HistoryError;
use super::follower::PendingChanges;
use super::lookup::{BatchLocation, journal_mismatch};
use super::pruned_prefix::PrunedPrefix;
use super::tree::{Tree, TreeState};
use super::{JournalFollower, key};
use std::sync::Arc;
use store::index::{Change, Index, Maintenance, Span};
use store::journal::JournalReader;
use store::limits::INDEX_WINDOW_ROWS;

impl JournalFollower {
    /// Performs one step of merging, repair and migration. Returns whether more may be left.
    ///
    /// # Errors
    /// Fails if the journal cannot be read or an index operation fails, and once for each damaged
    /// file. The next step retries.
    pub fn maintain(&mut self, journal: &JournalReader) -> Result<bool, HistoryError> {
        let history = Arc::clone(&self.history);
        let index = history.index();
        let index = index.as_deref().ok_or(HistoryError::NotReady)?;
        let Some(maintenance) = index.maintenance() else { return Ok(false) };
        // Each runs even if the other fails, because it may remove the cause.
        let filled = history.flag_if_unusable(self.fill_gap(index, maintenance, journal));
        let compacted = maintenance.compact()?;
        Ok(filled? || compacted)
    }

    /// Indexes the next part of the oldest gap. Returns whether it made progress.
    fn fill_gap(
        &mut self,
        index: &dyn Index,
        maintenance: &dyn Maintenance,
        journal: &JournalReader,
    ) -> Result<bool, HistoryError> {
        let Some(gap) = maintenance.first_gap() else { return Ok(false) };
        let pruned = PrunedPrefix::read(index)?;
        if gap.after < pruned.mark.revision {
            // A legacy index had pruned these revisions.
            index.apply_batch(&pruned.to_changes(), index.mark()?)?;
            return Ok(true);
        }
        if journal.end().revision < gap.through {
            return Ok(false);
        }
        let first = journal.beginning().base.revision + 1;
        if first > gap.after + 1 {
            return Err(HistoryError::JournalStartsTooLate { first, revision: gap.after });
        }
        let mut pending = match self.repair.take() {
            Some((span, pending)) if span == gap => pending,
            _ if gap.after == pruned.mark.revision => resume_after(&pruned),
            _ => resume_after(&summary_at(index, gap.after)?),
        };
        let read = pending.read(journal, gap.through, self.rate.events_per_step)?;
        let through = pending.mark.revision;
        if read.is_none() || through > gap.through {
            return Err(journal_mismatch());
        }
        if through == gap.through || pending.changes.len() as u64 >= INDEX_WINDOW_ROWS {
            let rows = pending.changes.iter().filter_map(Change::row).collect();
            maintenance.fill(Span { after: gap.after, through }, rows)?;
        } else {
            self.repair = Some((gap, pending));
        }
        Ok(true)
    }
}

fn resume_after(summary: &PrunedPrefix) -> PendingChanges {
    let tree = TreeState::from_pruned_prefix(summary);
    PendingChanges { changes: Vec::new(), mark: summary.mark, tree }
}

/// Summarises the batches up to `revision`, without reading any later row.
fn summary_at(index: &dyn Index, revision: u64) -> Result<PrunedPrefix, HistoryError> {
    let row = index.row(&key::batch_key(revision))?;
    let location = row.and_then(|value| BatchLocation::decode(&value));
    let number = location.ok_or_else(journal_mismatch)?.leaf;
    let tree = Tree::load(index)?.ok_or_else(journal_mismatch)?;
    let leaf = tree.leaf(number)?.ok_or_else(journal_mismatch)?;
    PrunedPrefix::through_leaf(&tree, &leaf)?.ok_or_else(journal_mismatch)
}

#[cfg(test)]
mod tests;
