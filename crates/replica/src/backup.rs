//! Exports one of this node's checkpoints as a backup.

use crate::checkpoint;
use crate::checkpoint::identity_keys::Fingerprints;
use crate::raft::snapshot::AboutWord;
use bytes::Bytes;
use ledger::Digest;
use ledger::model::Revision;
use prost::Message;
use std::sync::Arc;
use store::StoreError;
use store::checkpoint::{Checkpoint, CheckpointReader};

/// A checkpoint on this node's disk, held for a backup. Its chunks are retained while it is held,
/// even after newer checkpoints replace it.
pub struct CheckpointCopy {
    reader: CheckpointReader,
    checkpoint: Arc<Checkpoint>,
    revision: Revision,
    digest: Digest,
    meta: Vec<u8>,
}

impl CheckpointCopy {
    /// Returns the newest checkpoint, if any.
    ///
    /// # Errors
    /// Fails if its metadata cannot be decoded.
    pub(crate) fn newest(reader: &CheckpointReader) -> Result<Option<Self>, String> {
        let Some(checkpoint) = reader.latest() else { return Ok(None) };
        let about = AboutWord::of(&checkpoint)?;
        let numbers = checkpoint::meta(&about.ledger).map_err(|error| error.to_string())?;
        let (revision, digest) = (numbers.revision, numbers.digest);
        let (reader, meta) = (reader.clone(), checkpoint.meta.to_vec());
        Ok(Some(Self { reader, checkpoint, revision, digest, meta }))
    }

    /// Adds what a backup needs on another node: the cluster ID, the note for a journal that starts
    /// after it, and the fingerprints of the identity keys.
    pub(crate) fn signed(
        self,
        cluster: u128,
        note: Option<Vec<u8>>,
        identity_keys: &Fingerprints,
    ) -> Result<Self, String> {
        let cluster = Bytes::copy_from_slice(&cluster.to_be_bytes());
        let note = Bytes::from(note.unwrap_or_default());
        let identity_keys = identity_keys.clone();
        let about = AboutWord { cluster, note, identity_keys, ..AboutWord::of(&self.checkpoint)? };
        Ok(Self { meta: about.encode_to_vec(), ..self })
    }

    /// Returns the checkpoint's revision.
    #[must_use]
    pub const fn revision(&self) -> Revision {
        self.revision
    }

    /// Returns the digest of the checkpoint's state.
    #[must_use]
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// Returns the encoded metadata.
    #[must_use]
    pub fn meta(&self) -> &[u8] {
        &self.meta
    }

    /// Returns the number of chunks.
    #[must_use]
    pub fn chunk_count(&self) -> usize {
        self.checkpoint.chunks.len()
    }

    /// Reads a chunk and its name from disk. Returns `None` if the index is out of range.
    ///
    /// # Errors
    /// Fails if the chunk is corrupt or cannot be read.
    pub fn chunk(&self, at: usize) -> Option<Result<(&str, Vec<u8>), StoreError>> {
        let chunk = self.checkpoint.chunks.get(at)?;
        Some(self.reader.chunk(&chunk.hash).map(|bytes| (chunk.name.as_str(), bytes)))
    }
}
