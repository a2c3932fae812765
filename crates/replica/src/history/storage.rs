//! Storage backends for the history index.

use std::path::PathBuf;
use store::index::{Index, IndexError, IndexedPosition, MemoryIndex, SledIndex};

/// Opens the history index, and recreates it when it is unusable.
pub trait IndexStorage: Send + Sync {
    /// Opens the existing index.
    ///
    /// # Errors
    /// [`IndexError::Unusable`] if the caller must call [`IndexStorage::recreate`].
    fn open(&self) -> Result<Box<dyn Index>, IndexError>;

    /// Discards the index, which must be closed, and creates an empty one.
    ///
    /// # Errors
    /// Fails if a file operation fails.
    fn recreate(&self) -> Result<Box<dyn Index>, IndexError>;
}

/// Stores the index in its own directory.
#[derive(Clone, Debug)]
pub struct DirectoryStorage {
    /// The index's directory. While an index is being created or discarded, it temporarily has this
    /// path plus a suffix.
    pub path: PathBuf,
}

impl IndexStorage for DirectoryStorage {
    fn open(&self) -> Result<Box<dyn Index>, IndexError> {
        // Accept any mark (last indexed journal position) here. `JournalFollower` checks the mark
        // against the journal later, because after a restart the journal may not have reached the
        // mark's revision yet.
        let accept_any_mark = |_: &IndexedPosition| true;
        Ok(Box::new(SledIndex::open(&self.path, &accept_any_mark)?))
    }

    fn recreate(&self) -> Result<Box<dyn Index>, IndexError> {
        Ok(Box::new(SledIndex::reset(&self.path)?))
    }
}

/// Stores the index in memory. It is rebuilt at every start.
#[derive(Clone, Copy, Debug, Default)]
pub struct MemoryStorage;

impl IndexStorage for MemoryStorage {
    fn open(&self) -> Result<Box<dyn Index>, IndexError> {
        Ok(Box::new(MemoryIndex::new()))
    }

    fn recreate(&self) -> Result<Box<dyn Index>, IndexError> {
        self.open()
    }
}
