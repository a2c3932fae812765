//! Reads checkpoints concurrently with the writer, and tracks the location of each chunk.

use super::manifest::{Checkpoint, Chunk, Hash, read_manifest};
use super::pack::{Frame, pack_file, read_chunk, scan_pack};
use crate::disk::Disk;
use crate::error::StoreError;
use std::collections::BTreeMap;
use std::ops::Range;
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
        self.with_frame(hash, |file, frame| {
            read_chunk(&*self.disk, file, frame)?.ok_or_else(|| {
                let reason = "a chunk does not match its hash";
                let error = StoreError::corrupt(file, frame.offset, reason);
                self.record_damage(&error);
                error
            })
        })
    }

    /// Calls `read` with the file and the position of the chunk with this hash.
    fn with_frame<T>(
        &self,
        hash: &Hash,
        read: impl Fn(&str, &Frame) -> Result<T, StoreError>,
    ) -> Result<T, StoreError> {
        loop {
            let location = self.read().locations.get(hash).copied().ok_or_else(|| {
                let hex = hex::encode(hash);
                StoreError::FileNotFound { file: format!("chunk {hex}") }
            })?;

            match read(&pack_file(&self.directory, location.pack), &location.frame) {
                // Garbage collection moved the chunk. Retry with its new location.
                Err(StoreError::FileNotFound { .. })
                    if self.read().locations.get(hash) != Some(&location) => {}
                result => return result,
            }
        }
    }

    fn record_damage(&self, error: &StoreError) {
        self.write().damage.get_or_insert_with(|| error.describe());
    }

    /// Checks what the next start reads before any chunk: the manifests, and the headers in the
    /// packs. Skips the files that garbage collection removes meanwhile.
    fn verify_structure(&self) -> Result<(), StoreError> {
        let checkpoints = self.read().checkpoints.clone();
        for checkpoint in checkpoints {
            let read = read_manifest(&*self.disk, &self.directory, checkpoint.number);
            if self.read().checkpoints.iter().any(|it| it.number == checkpoint.number) {
                read?;
            }
        }

        let packs = self.read().pack_sizes.clone();
        for number in packs.into_keys() {
            let scanned = scan_pack(&*self.disk, &pack_file(&self.directory, number), number);
            if self.read().pack_sizes.contains_key(&number) {
                scanned?;
            }
        }
        Ok(())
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
    /// The first damage found since the files were last replaced.
    pub(super) damage: Option<String>,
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

    /// Reads a part of the chunk with this hash. It is not verified, so the caller must do that.
    ///
    /// # Errors
    /// As [`Self::chunk`]. [`StoreError::Corrupt`] if the chunk or its file ends before the range.
    pub fn chunk_part(&self, hash: &Hash, range: Range<u32>) -> Result<Vec<u8>, StoreError> {
        self.shared.with_frame(hash, |file, frame| {
            let offset = frame.offset + u64::from(range.start);
            let too_short = || StoreError::corrupt(file, offset, "a chunk is too short");
            if range.end > frame.length {
                return Err(too_short());
            }

            let mut bytes = vec![0; range.len()];
            let read = self.shared.disk.read_at(file, offset, &mut bytes)?;
            if read == bytes.len() { Ok(bytes) } else { Err(too_short()) }
        })
    }

    /// Verifies every file of every retained checkpoint, and returns the size of their chunks.
    /// An error gives the location of the first corruption.
    pub fn verify(&self) -> Result<u64, StoreError> {
        self.verify_structure()?;
        let checkpoints = self.shared.read().checkpoints.clone();
        checkpoints.iter().map(|checkpoint| self.verify_chunks(&checkpoint.chunks)).sum()
    }

    /// Verifies the manifests and the packs' headers, without reading any chunk.
    pub fn verify_structure(&self) -> Result<(), StoreError> {
        self.shared.verify_structure().inspect_err(|error| self.shared.record_damage(error))
    }

    /// Verifies chunks of a checkpoint that the caller holds, and returns the number of bytes read.
    pub fn verify_chunks(&self, chunks: &[Chunk]) -> Result<u64, StoreError> {
        let lengths = chunks.iter().map(|chunk| Ok(self.shared.chunk(&chunk.hash)?.len() as u64));
        lengths.sum::<Result<_, _>>().inspect_err(|error| self.shared.record_damage(error))
    }

    /// Describes the damage that a read or a verification found. It lasts until a
    /// [replacement](super::Checkpoints::begin_replacement) is finished.
    pub fn damage(&self) -> Option<String> {
        self.shared.read().damage.clone()
    }
}
