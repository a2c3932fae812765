//! A disk that records every change, so that its state after a power cut at any earlier point can
//! be reconstructed.

use super::{Disk, DiskFile, MemoryDisk};
use crate::error::StoreError;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Wraps a disk and records every change made through it.
#[derive(Clone)]
pub struct RecordingDisk {
    inner: Arc<dyn Disk>,
    /// The disk's content when recording started.
    base: MemoryDisk,
    recording: Arc<Mutex<Recording>>,
}

#[derive(Default)]
struct Recording {
    steps: Vec<RecordedStep>,
    last_handle: u64,
}

#[derive(Debug, Clone)]
enum RecordedStep {
    CreateDirectory { directory: String },
    Create { file: String, handle: u64 },
    Open { file: String, handle: u64 },
    Append { handle: u64, bytes: Vec<u8> },
    WriteAt { handle: u64, offset: u64, bytes: Vec<u8> },
    Sync { handle: u64 },
    Truncate { handle: u64, size: u64 },
    Rename { from: String, to: String },
    Remove { file: String },
    SyncDirectory { directory: String },
}

impl RecordingDisk {
    /// Wraps `inner`, which must be empty.
    pub fn new(inner: Arc<dyn Disk>) -> Self {
        Self { inner, base: MemoryDisk::new(0), recording: Arc::default() }
    }

    /// Wraps a memory disk that may already hold files, durable or not. Tests pass it a disk in its
    /// state after a crash, to simulate a second power cut during recovery.
    pub fn from_memory_disk(memory: &MemoryDisk) -> Self {
        let inner = Arc::new(memory.clone());
        Self { inner, base: memory.fork(0), recording: Arc::default() }
    }

    /// Returns the number of recorded changes. This is the largest useful `cut` argument of
    /// `crash_image`.
    pub fn step_count(&self) -> usize {
        self.recording().steps.len()
    }

    /// Returns the state that the disk would be in if power were cut after the first `cut` recorded
    /// changes. `seed` determines which unsynced data survives.
    pub fn crash_image(&self, cut: usize, seed: u64) -> Result<MemoryDisk, StoreError> {
        let image = self.replay(cut, seed)?;
        image.power_cut();
        Ok(image)
    }

    /// Returns the state that the disk would be in if the process were killed after the first `cut`
    /// recorded changes: all data is visible, but not all of it is durable.
    pub fn image_after_kill(&self, cut: usize, seed: u64) -> Result<MemoryDisk, StoreError> {
        let image = self.replay(cut, seed)?;
        image.process_restart();
        Ok(image)
    }

    fn replay(&self, cut: usize, seed: u64) -> Result<MemoryDisk, StoreError> {
        let image = self.base.fork(seed);
        let mut handles: BTreeMap<u64, Box<dyn DiskFile>> = BTreeMap::new();
        for step in self.recording().steps.iter().take(cut) {
            step.replay(&image, &mut handles)?;
        }
        Ok(image)
    }

    fn recording(&self) -> MutexGuard<'_, Recording> {
        self.recording.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn push_step(&self, step: RecordedStep) {
        self.recording().steps.push(step);
    }

    fn next_handle(&self) -> u64 {
        let mut recording = self.recording();
        recording.last_handle += 1;
        recording.last_handle
    }

    fn wrap(&self, inner: Box<dyn DiskFile>, handle: u64) -> Box<dyn DiskFile> {
        Box::new(RecordingFile { inner, handle, disk: self.clone() })
    }
}

impl RecordedStep {
    fn replay(
        &self,
        image: &MemoryDisk,
        handles: &mut BTreeMap<u64, Box<dyn DiskFile>>,
    ) -> Result<(), StoreError> {
        let handle_invariant = "a handle is recorded before its use";
        match self {
            Self::CreateDirectory { directory } => image.create_directory(directory),
            Self::Create { file, handle } => {
                handles.insert(*handle, image.create(file)?);
                Ok(())
            }
            Self::Open { file, handle } => {
                handles.insert(*handle, image.open(file)?);
                Ok(())
            }
            Self::Append { handle, bytes } => {
                handles.get_mut(handle).expect(handle_invariant).append(bytes)
            }
            Self::WriteAt { handle, offset, bytes } => {
                handles.get_mut(handle).expect(handle_invariant).write_at(*offset, bytes)
            }
            Self::Sync { handle } => handles.get_mut(handle).expect(handle_invariant).sync(),
            Self::Truncate { handle, size } => {
                handles.get_mut(handle).expect(handle_invariant).truncate(*size)
            }
            Self::Rename { from, to } => image.rename(from, to),
            Self::Remove { file } => image.remove(file),
            Self::SyncDirectory { directory } => image.sync_directory(directory),
        }
    }
}

impl Disk for RecordingDisk {
    fn create_directory(&self, directory: &str) -> Result<(), StoreError> {
        self.inner.create_directory(directory)?;
        self.push_step(RecordedStep::CreateDirectory { directory: directory.to_owned() });
        Ok(())
    }

    fn list(&self, directory: &str) -> Result<Vec<String>, StoreError> {
        self.inner.list(directory)
    }

    fn create(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        let inner = self.inner.create(file)?;
        let handle = self.next_handle();
        self.push_step(RecordedStep::Create { file: file.to_owned(), handle });
        Ok(self.wrap(inner, handle))
    }

    fn open(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        let inner = self.inner.open(file)?;
        let handle = self.next_handle();
        self.push_step(RecordedStep::Open { file: file.to_owned(), handle });
        Ok(self.wrap(inner, handle))
    }

    fn read_at(&self, file: &str, offset: u64, buffer: &mut [u8]) -> Result<usize, StoreError> {
        self.inner.read_at(file, offset, buffer)
    }

    fn size(&self, file: &str) -> Result<u64, StoreError> {
        self.inner.size(file)
    }

    fn rename(&self, from: &str, to: &str) -> Result<(), StoreError> {
        self.inner.rename(from, to)?;
        self.push_step(RecordedStep::Rename { from: from.to_owned(), to: to.to_owned() });
        Ok(())
    }

    fn remove(&self, file: &str) -> Result<(), StoreError> {
        self.inner.remove(file)?;
        self.push_step(RecordedStep::Remove { file: file.to_owned() });
        Ok(())
    }

    fn sync_directory(&self, directory: &str) -> Result<(), StoreError> {
        self.inner.sync_directory(directory)?;
        self.push_step(RecordedStep::SyncDirectory { directory: directory.to_owned() });
        Ok(())
    }

    fn free_bytes(&self) -> Result<u64, StoreError> {
        self.inner.free_bytes()
    }
}

struct RecordingFile {
    inner: Box<dyn DiskFile>,
    handle: u64,
    disk: RecordingDisk,
}

impl DiskFile for RecordingFile {
    fn append(&mut self, bytes: &[u8]) -> Result<(), StoreError> {
        self.inner.append(bytes)?;
        self.disk.push_step(RecordedStep::Append { handle: self.handle, bytes: bytes.to_vec() });
        Ok(())
    }

    fn write_at(&mut self, offset: u64, bytes: &[u8]) -> Result<(), StoreError> {
        self.inner.write_at(offset, bytes)?;
        self.disk.push_step(RecordedStep::WriteAt {
            handle: self.handle,
            offset,
            bytes: bytes.to_vec(),
        });
        Ok(())
    }

    fn sync(&mut self) -> Result<(), StoreError> {
        self.inner.sync()?;
        self.disk.push_step(RecordedStep::Sync { handle: self.handle });
        Ok(())
    }

    fn truncate(&mut self, size: u64) -> Result<(), StoreError> {
        self.inner.truncate(size)?;
        self.disk.push_step(RecordedStep::Truncate { handle: self.handle, size });
        Ok(())
    }
}
