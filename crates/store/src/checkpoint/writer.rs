//! Writes one checkpoint.

use super::manifest::{Checkpoint, Chunk, Hash, Manifest};
use super::pack::{PackWriter, unfinished_pack_file};
use super::{CheckpointReader, Checkpoints};
use crate::error::StoreError;
use crate::limits::{CHUNK_BYTES_MAX, CHUNK_NAME_BYTES_MAX, CHUNKS_MAX};
use crate::sha256::Sha256;
use std::collections::BTreeSet;
use std::sync::Arc;

/// A checkpoint being written. If it is dropped unfinished, its files are removed.
pub struct CheckpointWriter<'a> {
    checkpoints: &'a mut Checkpoints,
    manifest: Manifest,
    pack: Option<PackWriter>,
    packed: BTreeSet<Hash>,
    is_replacement: bool,
}

impl<'a> CheckpointWriter<'a> {
    pub(super) fn new(checkpoints: &'a mut Checkpoints, is_replacement: bool) -> Self {
        let manifest = Manifest::default();
        Self { checkpoints, manifest, pack: None, packed: BTreeSet::new(), is_replacement }
    }

    /// Adds the next chunk under `name` and returns its hash. A chunk that is already on disk is
    /// not rewritten, except by a replacement.
    ///
    /// # Errors
    /// [`StoreError::TooLarge`] if the name, the chunk or the number of chunks exceeds its limit.
    pub fn add(&mut self, name: &str, bytes: &[u8]) -> Result<Hash, StoreError> {
        StoreError::check_limit("a chunk", bytes.len() as u64, CHUNK_BYTES_MAX)?;
        self.check_next_chunk(name)?;
        let hash: Hash = Sha256::digest(bytes);
        let chunk = Chunk { name: name.to_owned(), hash, length: bytes.len() as u32 };
        let already_stored = self.packed.contains(&hash)
            || (!self.is_replacement && self.checkpoints.shared.read().contains(&chunk));
        if !already_stored {
            if self.pack.is_none() {
                self.pack = Some(self.checkpoints.new_pack()?);
            }
            if let Some(pack) = &mut self.pack {
                let added = pack.add(hash, bytes);
                self.checkpoints.record_sync_failure(added)?;
            }
            self.packed.insert(hash);
        }
        self.manifest.chunks.push(chunk);
        Ok(hash)
    }

    /// Returns the checkpoint whose chunks this one may [reuse](Self::reuse), and a reader for
    /// them. A replacement has none.
    pub fn previous(&self) -> Option<(Arc<Checkpoint>, CheckpointReader)> {
        let reader = self.checkpoints.reader();
        Some((reader.latest().filter(|_| !self.is_replacement)?, reader))
    }

    /// Adds a chunk of the [previous](Self::previous) checkpoint under `name`, without reading it.
    ///
    /// # Errors
    /// As [`Self::add`].
    pub fn reuse(&mut self, name: &str, chunk: &Chunk) -> Result<(), StoreError> {
        assert!(!self.is_replacement, "a replacement shares no chunk with earlier checkpoints");
        self.check_next_chunk(name)?;
        self.manifest.chunks.push(Chunk { name: name.to_owned(), ..*chunk });
        Ok(())
    }

    fn check_next_chunk(&self, name: &str) -> Result<(), StoreError> {
        StoreError::check_limit("a chunk's name", name.len() as u64, CHUNK_NAME_BYTES_MAX)?;
        let count = self.manifest.chunks.len() as u64 + 1;
        StoreError::check_limit("the number of chunks", count, CHUNKS_MAX)
    }

    /// Makes the checkpoint durable, syncing its chunks first and then its manifest. It becomes the
    /// newest checkpoint.
    pub fn finish(mut self, meta: &[u8]) -> Result<Arc<Checkpoint>, StoreError> {
        self.manifest.meta = meta.to_vec();
        self.manifest.check_limits()?;
        let earlier_packs = self.checkpoints.shared.read().pack_sizes.keys().copied().collect();
        if let Some(pack) = &mut self.pack {
            self.checkpoints.seal(pack)?;
        }
        self.pack = None;

        let checkpoint = self.checkpoints.commit(std::mem::take(&mut self.manifest))?;
        if self.is_replacement {
            self.checkpoints.remove_damaged(&earlier_packs)?;
        }
        Ok(checkpoint)
    }
}

impl Drop for CheckpointWriter<'_> {
    fn drop(&mut self) {
        if let Some(pack) = self.pack.take() {
            let file = unfinished_pack_file(&self.checkpoints.directory, pack.number());
            if let Err(error) = self.checkpoints.disk.remove(&file) {
                tracing::warn!(%file, %error, "checkpoint: failed to remove an unfinished pack; it \
                     stays until the next start");
            }
        }
    }
}
