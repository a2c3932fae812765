//! Checkpoints: a state stored as an ordered list of named chunks, each addressed by its SHA-256.
//!
//! A chunk that is already on disk is referenced instead of rewritten. A checkpoint's new chunks go
//! into one pack file. A checkpoint exists once its manifest has its final name, and by then
//! everything it refers to is durable. The newest two are retained. A manifest does not mention
//! packs, so it is the same on every node and tells a peer which chunks to request.

mod collect;
mod install;
mod manifest;
mod pack;
mod reader;
mod writer;

pub(crate) use manifest::manifest_format;
pub use manifest::{Checkpoint, Chunk, Hash};
pub use reader::CheckpointReader;
pub use writer::CheckpointWriter;

use crate::disk::{Disk, join, write_atomically};
use crate::error::StoreError;
use install::PendingInstall;
use manifest::{Manifest, manifest_name, read_manifest};
use pack::{PackWriter, salvage, scan_pack};
use reader::{CheckpointIndex, SharedCheckpoints};
use std::sync::{Arc, Weak};

/// The checkpoints in one directory. Only one thread writes them at a time.
pub struct Checkpoints {
    disk: Arc<dyn Disk>,
    directory: String,
    shared: Arc<SharedCheckpoints>,
    next_pack: u64,
    next_checkpoint: u64,
    install: Option<PendingInstall>,
    /// Removed checkpoints that a reader may still hold. Their chunks are retained until the last
    /// reader drops the checkpoint.
    retired: Vec<Weak<Checkpoint>>,
    /// The file whose sync failed. Once set, all writes are rejected.
    failed_sync_file: Option<String>,
}

impl Checkpoints {
    /// Opens the checkpoints in `directory`. Keeps the valid chunks of an interrupted install, and
    /// removes other unfinished files.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if a manifest fails verification or refers to a missing chunk.
    pub fn open(disk: Arc<dyn Disk>, directory: &str) -> Result<Self, StoreError> {
        disk.create_directory(directory)?;
        let mut state = CheckpointIndex::default();
        let mut next_pack = 1;
        let mut next_checkpoint = 1;
        let mut manifests = Vec::new();
        let names = disk.list(directory)?;
        // Remove leftover `.tmp` files first, because salvaging an unfinished pack below creates
        // `.tmp` files of its own.
        let (unfinished, names): (Vec<_>, Vec<_>) =
            names.into_iter().partition(|name| name.ends_with(".tmp"));
        for name in unfinished {
            disk.remove(&join(directory, &name))?;
        }
        for name in names {
            let file = join(directory, &name);
            if let Some(number) = parse_file_number(&name, ".manifest") {
                manifests.push((number, file));
                next_checkpoint = next_checkpoint.max(number + 1);
            } else if let Some(number) = parse_file_number(&name, ".pack") {
                state.add_pack(number, scan_pack(&*disk, &file, number)?);
                next_pack = next_pack.max(number + 1);
            } else if let Some(number) = parse_file_number(&name, ".part") {
                if state.pack_sizes.contains_key(&number) {
                    // The intact chunks of this `.part` file were already copied to a finished
                    // pack, but power was lost before the file was removed.
                    disk.remove(&file)?;
                    continue;
                }
                state.add_pack(number, salvage(&*disk, directory, number)?);
                next_pack = next_pack.max(number + 1);
            } else {
                tracing::warn!(
                    directory,
                    %name,
                    "checkpoint: ignoring a file that is neither a manifest nor a pack"
                );
            }
        }
        disk.sync_directory(directory)?;
        manifests.sort_unstable();
        for (number, file) in manifests {
            let checkpoint = read_manifest(&*disk, directory, number)?;
            if !checkpoint.chunks.iter().all(|chunk| state.contains(chunk)) {
                let reason = "the manifest refers to a missing chunk";
                return Err(StoreError::corrupt(&file, 0, reason));
            }
            state.checkpoints.push(Arc::new(checkpoint));
        }
        let shared = Arc::new(SharedCheckpoints::new(disk.clone(), directory, state));
        let directory = directory.to_owned();
        let install = None;
        let retired = Vec::new();
        let failed_sync_file = None;
        Ok(Self {
            disk,
            directory,
            shared,
            next_pack,
            next_checkpoint,
            install,
            retired,
            failed_sync_file,
        })
    }

    /// Returns the newest checkpoint in `directory`, if any, without modifying the directory. Some
    /// of its chunks may be missing.
    ///
    /// # Errors
    /// [`StoreError::Corrupt`] if its manifest fails verification.
    pub fn newest(disk: &dyn Disk, directory: &str) -> Result<Option<Checkpoint>, StoreError> {
        let names = match disk.list(directory) {
            Err(StoreError::FileNotFound { .. }) => return Ok(None),
            names => names?,
        };
        let number = names.iter().filter_map(|name| parse_file_number(name, ".manifest")).max();
        number.map(|number| read_manifest(disk, directory, number)).transpose()
    }

    /// Returns a handle for reading concurrently with the writer.
    pub fn reader(&self) -> CheckpointReader {
        CheckpointReader::new(self.shared.clone())
    }

    /// Checks that writes are still accepted.
    ///
    /// # Errors
    /// [`StoreError::SyncFailed`] after a failed sync, until the process restarts.
    pub fn check_usable(&self) -> Result<(), StoreError> {
        match &self.failed_sync_file {
            Some(file) => Err(StoreError::SyncFailed { file: file.clone() }),
            None => Ok(()),
        }
    }

    /// Starts a checkpoint. It is not visible until [`CheckpointWriter::finish`].
    pub fn begin_checkpoint(&mut self) -> Result<CheckpointWriter<'_>, StoreError> {
        self.check_usable()?;
        Ok(CheckpointWriter::new(self, false))
    }

    /// Starts a checkpoint that shares no file with the earlier ones, because they are damaged.
    /// [`CheckpointWriter::finish`] removes them.
    pub fn begin_replacement(&mut self) -> Result<CheckpointWriter<'_>, StoreError> {
        self.check_usable()?;
        Ok(CheckpointWriter::new(self, true))
    }

    /// Writes the manifest to disk, which makes its checkpoint the newest. All the chunks that it
    /// lists must already be durable.
    fn commit(&mut self, manifest: Manifest) -> Result<Arc<Checkpoint>, StoreError> {
        assert!(
            manifest.chunks.iter().all(|chunk| self.shared.read().contains(chunk)),
            "every chunk is durable before the manifest"
        );
        let number = self.next_checkpoint;
        let bytes = manifest.encode();
        let name = manifest_name(number);
        let written = write_atomically(&*self.disk, &self.directory, &name, &bytes);
        self.record_sync_failure(written)?;
        self.next_checkpoint += 1;
        let checkpoint = Arc::new(Checkpoint::new(number, manifest, bytes));
        self.shared.write().checkpoints.push(checkpoint.clone());
        Ok(checkpoint)
    }

    fn new_pack(&mut self) -> Result<PackWriter, StoreError> {
        let pack = PackWriter::create(&*self.disk, &self.directory, self.next_pack)?;
        self.next_pack += 1;
        Ok(pack)
    }

    /// Makes a pack (a file of chunks) durable, and adds its chunks to the in-memory index.
    fn seal(&mut self, pack: &mut PackWriter) -> Result<(), StoreError> {
        let sealed = pack.seal(&*self.disk, &self.directory);
        let frames = self.record_sync_failure(sealed)?;
        self.shared.write().add_pack(pack.number(), frames);
        Ok(())
    }

    fn record_sync_failure<T>(&mut self, result: Result<T, StoreError>) -> Result<T, StoreError> {
        if let Err(StoreError::SyncFailed { file }) = &result {
            self.failed_sync_file = Some(file.clone());
        }
        result
    }
}

/// Parses the number in a name like `00000012.pack`. Returns `None` for other names.
fn parse_file_number(name: &str, suffix: &str) -> Option<u64> {
    let number: u64 = name.strip_suffix(suffix)?.parse().ok()?;
    (format!("{number:08}{suffix}") == name && number < u64::MAX).then_some(number)
}

#[cfg(test)]
mod tests;
