//! Reads checkpoints concurrently with the writer, and tracks the location of each chunk.

use super::manifest::{Checkpoint, Chunk, Hash};
use super::pack::{Frame, pack_file, read_chunk};
use crate::disk::Disk;
use crate::error::StoreError;
use std::collections::BTreeMap;
use std::sync::{Arc, PoisonError, RwLock, RwLockReadGuard, RwLockWriteGuard};

/// State shared by the writer and the readers.
pub(super) struct SharedCheckpoints {
    disk: Arc<dyn Disk>,
    directory: String,
    state: RwLock<CheckpointIndex>,
}

impl SharedCheckpoints {
    pub(super) fn new(disk: Arc<dyn Disk>, directory: &str, state: CheckpointIndex) -> Self {
        Self { disk, directory: directory.to_owned(), state: RwLock::new(state) }
    }

    pub(super) fn read(&self) -> RwLockReadGuard<'_, CheckpointIndex> {
        self.state.read().unwrap_or_else(PoisonError::into_inner)
    }

    pub(super) fn write(&self) -> RwLockWriteGuard<'_, CheckpointIndex> {
        self.state.write().unwrap_or_else(PoisonError::into_inner)
    }

    /// Reads and verifies the chunk with this hash.
    pub(super) fn chunk(&self, hash: &Hash) -> Result<Vec<u8>, StoreError> {
        loop {
            let location = self.read().locations.get(hash).copied();
            let hex: String = hash.iter().map(|byte| format!("{byte:02x}")).collect();
            let location =
                location.ok_or(StoreError::FileNotFound { file: format!("chunk {hex}") })?;
            let file = pack_file(&self.directory, location.pack);
            match read_chunk(&*self.disk, &file, &location.frame) {
                // Garbage collection moved the chunk. Retry with its new location.
                Err(StoreError::FileNotFound { .. })
                    if self.read().locations.get(hash) != Some(&location) => {}
                Err(error) => return Err(error),
                Ok(Some(bytes)) => return Ok(bytes),
                Ok(None) => {
                    let reason = "a chunk does not match its hash";
                    return Err(StoreError::corrupt(&file, location.frame.offset, reason));
                }
            }
        }
    }
}

/// The in-memory index of the chunks, packs and checkpoints on disk.
#[derive(Debug, Default)]
pub(super) struct CheckpointIndex {
    pub(super) locations: BTreeMap<Hash, ChunkLocation>,
    /// The total size of the chunks in each pack, referenced or not, in bytes.
    pub(super) pack_sizes: BTreeMap<u64, u64>,
    /// The retained checkpoints, oldest first.
    pub(super) checkpoints: Vec<Arc<Checkpoint>>,
}

/// The location of a chunk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct ChunkLocation {
    pub(super) pack: u64,
    pub(super) frame: Frame,
}

impl CheckpointIndex {
    pub(super) fn add_pack(&mut self, pack: u64, frames: Vec<Frame>) {
        if frames.is_empty() {
            return;
        }
        self.pack_sizes.insert(pack, frames.iter().map(|frame| u64::from(frame.length)).sum());
        let locations = frames.into_iter().map(|frame| (frame.hash, ChunkLocation { pack, frame }));
        self.locations.extend(locations);
    }

    /// Returns whether the chunk is durably stored.
    pub(super) fn contains(&self, chunk: &Chunk) -> bool {
        self.locations
            .get(&chunk.hash)
            .is_some_and(|location| location.frame.length == chunk.length)
    }
}

/// A handle for reading from any thread; clones are cheap. While a checkpoint is held, its chunks
/// stay readable, even after newer checkpoints replace it.
#[derive(Clone)]
pub struct CheckpointReader {
    shared: Arc<SharedCheckpoints>,
}

impl CheckpointReader {
    pub(super) fn new(shared: Arc<SharedCheckpoints>) -> Self {
        Self { shared }
    }

    /// Returns the newest checkpoint.
    pub fn latest(&self) -> Option<Arc<Checkpoint>> {
        self.shared.read().checkpoints.last().cloned()
    }

    /// Reads and verifies the chunk with this hash.
    ///
    /// # Errors
    /// [`StoreError::FileNotFound`] if no checkpoint refers to it any more, [`StoreError::Corrupt`]
    /// if its bytes do not match its hash.
    pub fn chunk(&self, hash: &Hash) -> Result<Vec<u8>, StoreError> {
        self.shared.chunk(hash)
    }

    /// Verifies every chunk of every retained checkpoint, and returns the number of bytes read. An
    /// error gives the location of the first corruption.
    pub fn verify(&self) -> Result<u64, StoreError> {
        let checkpoints = self.shared.read().checkpoints.clone();
        let mut bytes = 0;
        for chunk in checkpoints.iter().flat_map(|checkpoint| &checkpoint.chunks) {
            bytes += self.shared.chunk(&chunk.hash)?.len() as u64;
        }
        Ok(bytes)
    }
}
