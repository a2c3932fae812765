//! The file system abstraction. All I/O of the log, the journal and the checkpoints goes through
//! it.
//!
//! Paths are relative, `/`-separated and never leave the disk's root. There are two durability
//! guarantees. File contents are durable once [`DiskFile::sync`] returns. Creating, renaming or
//! removing a file is durable once [`Disk::sync_directory`] returns for its directory. Until then,
//! a power cut may keep or lose each change independently.

mod memory;
mod overlay;
mod real;
mod recording;

pub use memory::{FaultCounters, MemoryDisk, Operation, OperationHook};
pub use overlay::OverlayDisk;
pub use real::RealDisk;
pub use recording::RecordingDisk;

use crate::error::StoreError;

/// A directory tree of files.
pub trait Disk: Send + Sync {
    /// Durably creates `directory` and any missing parents.
    fn create_directory(&self, directory: &str) -> Result<(), StoreError>;

    /// Returns the names of the files directly in `directory`, sorted bytewise.
    fn list(&self, directory: &str) -> Result<Vec<String>, StoreError>;

    /// Creates an empty `file` and opens it for writing, replacing any existing file.
    fn create(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError>;

    /// Opens the existing `file` for writing.
    fn open(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError>;

    /// Reads into `buffer` from byte `offset` of `file`. A short read occurs only at the end of the
    /// file.
    fn read_at(&self, file: &str, offset: u64, buffer: &mut [u8]) -> Result<usize, StoreError>;

    /// Returns the length of `file` in bytes.
    fn size(&self, file: &str) -> Result<u64, StoreError>;

    /// Atomically renames `from` to `to`, replacing any existing file.
    fn rename(&self, from: &str, to: &str) -> Result<(), StoreError>;

    /// Removes `file`.
    fn remove(&self, file: &str) -> Result<(), StoreError>;

    /// Makes the entries of `directory` durable.
    fn sync_directory(&self, directory: &str) -> Result<(), StoreError>;

    /// Returns the free space in bytes.
    fn free_bytes(&self) -> Result<u64, StoreError>;
}

/// A file open for writing. Dropping it closes it without a sync.
pub trait DiskFile: Send {
    /// Appends `bytes`. After an error, some of them may have been written.
    fn append(&mut self, bytes: &[u8]) -> Result<(), StoreError>;

    /// Writes `bytes` at `offset`, which must not be past the end, extending the file if needed.
    /// After an error, some of them may have been written.
    fn write_at(&mut self, offset: u64, bytes: &[u8]) -> Result<(), StoreError>;

    /// Makes the content and the length durable. After an error, unsynced data cannot be trusted.
    fn sync(&mut self) -> Result<(), StoreError>;

    /// Truncates the file to `size` bytes.
    fn truncate(&mut self, size: u64) -> Result<(), StoreError>;
}

/// Joins a directory and a file name. An empty `directory` is the disk's root.
pub(crate) fn join(directory: &str, name: &str) -> String {
    if directory.is_empty() { name.to_owned() } else { format!("{directory}/{name}") }
}

/// Reads all of `file`, failing if it is larger than `bytes_max`.
pub fn read_whole(disk: &dyn Disk, file: &str, bytes_max: u64) -> Result<Vec<u8>, StoreError> {
    let size = disk.size(file)?;
    StoreError::check_limit("a file loaded into memory", size, bytes_max)?;
    let mut bytes = vec![0; usize::try_from(size).expect("bounded by bytes_max")];
    let read = disk.read_at(file, 0, &mut bytes)?;
    bytes.truncate(read);
    Ok(bytes)
}

/// Writes a file atomically and durably: writes a temporary file, syncs it, then renames it.
pub fn write_atomically(
    disk: &dyn Disk,
    directory: &str,
    name: &str,
    bytes: &[u8],
) -> Result<(), StoreError> {
    let file = join(directory, name);
    let temporary = format!("{file}.tmp");
    let mut handle = disk.create(&temporary)?;
    if let Err(error) = handle.append(bytes) {
        drop(handle);
        // A leftover temporary file only wastes space, and is removed on the next open.
        disk.remove(&temporary).unwrap_or_else(|error| {
            tracing::warn!(
                %error, "store: failed to remove a temporary file; it stays until the next start"
            );
        });
        return Err(error);
    }
    handle.sync()?;
    disk.rename(&temporary, &file)?;
    disk.sync_directory(directory)
}

#[cfg(test)]
mod tests;
