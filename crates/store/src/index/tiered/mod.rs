//! The persistent index: a bounded window of recent rows, and immutable tables for the rest.
//!
//! A full window is *sealed*: its rows become a table, the manifest records the new position, and
//! the window's store is cleared. The tables cover disjoint spans of revisions, so a lost table
//! leaves a known gap, which the caller fills from the journal.
//!
//! Unlike in a general LSM tree, expiry also needs no tombstones, because the oldest rows are all
//! in the oldest tables.

mod layers;
mod maintenance;
mod merge;
mod open;
mod window;

pub use layers::LegacyIndex;
pub use window::WindowStore;

use super::page::Page;
use super::table::{TableName, TableWriter};
use super::{Change, Index, IndexError, IndexedPosition, KeyValue, Maintenance, Row, Span};
use crate::disk::Disk;
use crate::error::StoreError;
use crate::limits::INDEX_WINDOW_BATCHES;
use layers::Layers;
use merge::Merge;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

/// An index whose memory use and time to open do not depend on the number of its rows.
pub struct TieredIndex {
    disk: Arc<dyn Disk>,
    window_rows: u64,
    /// Readers hold this lock while they read files. The writer never holds it for writing during
    /// I/O, and deletes a file only after it has removed it from here.
    layers: RwLock<Layers>,
    writer: Mutex<Writer>,
}

/// The state that only changes to the index need.
struct Writer {
    window: Box<dyn WindowStore>,
    /// Whether `window` holds exactly the batches since the manifest.
    is_window_intact: bool,
    next_table: u64,
    /// The unfinished merges. The newest runs first, so a long merge does not delay short ones.
    merges: Vec<Merge>,
}

impl TieredIndex {
    fn layers(&self) -> RwLockReadGuard<'_, Layers> {
        self.layers.read().unwrap_or_else(PoisonError::into_inner)
    }

    fn layers_mut(&self) -> RwLockWriteGuard<'_, Layers> {
        self.layers.write().unwrap_or_else(PoisonError::into_inner)
    }

    fn writer(&self) -> MutexGuard<'_, Writer> {
        self.writer.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn create_table(&self, writer: &mut Writer, span: Span) -> Result<TableWriter, StoreError> {
        let number = writer.next_table;
        writer.next_table += 1;
        TableWriter::create(&self.disk, TableName { span, number })
    }

    fn is_window_full(&self) -> bool {
        let layers = self.layers();
        layers.memtable.rows.len() as u64 >= self.window_rows
            || layers.memtable.state.sequence - layers.manifest.sequence >= INDEX_WINDOW_BATCHES
    }

    /// Makes the window's rows and state durable. After an error, it resumes where it failed.
    fn seal(&self, writer: &mut Writer) -> Result<(), IndexError> {
        let state = self.layers().memtable.state.clone();
        if state == self.layers().manifest {
            return Ok(());
        }
        writer.is_window_intact = false;
        let after = self.layers().sealed_through.max(state.expired);
        let through = state.mark.revision;
        let mut table = None;
        if after < through {
            let mut output = self.create_table(writer, Span { after, through })?;
            for (key, (revision, value)) in &self.layers().memtable.rows {
                output.push(key, *revision, value)?;
            }
            table = Some(output.finish()?);
        }
        let mut layers = self.layers_mut();
        layers.tables.extend(table);
        layers.sealed_through = through;
        let rows = std::mem::take(&mut layers.memtable.rows);
        // Release the lock first, because freeing the rows takes milliseconds.
        drop(layers);
        drop(rows);
        state.write_manifest(&*self.disk)?;
        self.layers_mut().manifest = state;
        Ok(())
    }

    /// Seals the window, and starts an empty one.
    fn rotate(&self, writer: &mut Writer) -> Result<(), IndexError> {
        self.seal(writer)?;
        if !writer.is_window_intact {
            writer.window.clear()?;
            writer.is_window_intact = true;
        }
        Ok(())
    }
}

impl Index for TieredIndex {
    fn apply_batch(&self, changes: &[Change], mark: IndexedPosition) -> Result<(), IndexError> {
        let mut writer = self.writer();
        let state = self.layers().memtable.state.after(changes, mark)?;
        if !writer.is_window_intact || self.is_window_full() {
            self.rotate(&mut writer)?;
        }
        writer.is_window_intact = false;
        writer.window.append(state.sequence, window::encode_batch(&state, changes))?;
        writer.is_window_intact = true;
        self.layers_mut().memtable.apply(state, changes.iter().filter_map(Change::row));
        Ok(())
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, IndexError> {
        Ok(self.layers().memtable.state.variables.get(key).cloned())
    }

    fn row(&self, key: &[u8]) -> Result<Option<Vec<u8>>, IndexError> {
        let mut page = Page::new(key, None, 1)?;
        let layers = self.layers();
        layers.read_intact(&mut page)?;
        // Rows never change, so a gap cannot affect one that was found.
        if page.get(key).is_none() {
            layers.read_gaps(&mut page)?;
        }
        Ok(page.get(key))
    }

    fn range(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: u64,
    ) -> Result<Vec<KeyValue>, IndexError> {
        let mut page = Page::new(prefix, after, limit)?;
        let layers = self.layers();
        layers.read_intact(&mut page)?;
        layers.read_gaps(&mut page)?;
        Ok(page.into_pairs())
    }

    fn mark(&self) -> Result<IndexedPosition, IndexError> {
        Ok(self.layers().memtable.state.mark)
    }

    fn flush(&self) -> Result<(), IndexError> {
        self.rotate(&mut self.writer())
    }

    fn maintenance(&self) -> Option<&dyn Maintenance> {
        Some(self)
    }
}

impl Maintenance for TieredIndex {
    fn compact(&self) -> Result<bool, IndexError> {
        let mut writer = self.writer();
        self.retire_damaged_table(&mut writer)?;
        self.delete_obsolete_files(&mut writer)?;
        self.start_merge(&mut writer)?;
        self.continue_merge(&mut writer)
    }

    fn first_gap(&self) -> Option<Span> {
        self.layers().gaps().first().copied()
    }

    fn fill(&self, span: Span, mut rows: Vec<&Row>) -> Result<(), IndexError> {
        let mut writer = self.writer();
        assert!(self.layers().gaps().iter().any(|gap| gap.contains(span)), "{span:?} is no gap");
        rows.sort_unstable_by(|one, other| one.key.cmp(&other.key));
        let mut output = self.create_table(&mut writer, span)?;
        for row in rows {
            output.push(&row.key, row.revision, &row.value)?;
        }
        let table = output.finish()?;
        self.layers_mut().insert(table);
        Ok(())
    }

    fn legacy_revision(&self) -> Option<u64> {
        self.layers().legacy.as_ref().map(|legacy| legacy.mark().revision)
    }
}

#[cfg(test)]
mod tests;
