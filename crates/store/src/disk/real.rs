//! A `Disk` backed by the real file system, rooted at one directory.

use super::{Disk, DiskFile};
use crate::error::StoreError;
use std::fs::{self, File, OpenOptions};
use std::io::{Seek, SeekFrom, Write};
use std::os::unix::fs::FileExt;
use std::path::{Path, PathBuf};

/// The files under one directory of the real file system.
#[derive(Debug, Clone)]
pub struct RealDisk {
    root: PathBuf,
}

impl RealDisk {
    /// Opens a disk rooted at `root`, creating the directory if needed.
    pub fn open(root: &Path) -> Result<Self, StoreError> {
        let disk = Self { root: root.to_owned() };
        create_durably(root)
            .map_err(|source| StoreError::from_io(&disk.display_path(""), "create", source))?;
        Ok(disk)
    }

    fn path(&self, name: &str) -> PathBuf {
        assert!(!name.starts_with('/') && !name.split('/').any(|part| part == ".."));
        self.root.join(name)
    }

    fn display_path(&self, name: &str) -> String {
        self.root.join(name).display().to_string()
    }

    /// Opens a file for writing. Append mode is not used, because the OS would then ignore write
    /// offsets.
    fn open_for_writing(&self, file: &str, create: bool) -> Result<Box<dyn DiskFile>, StoreError> {
        let mut options = OpenOptions::new();
        let opened = options.write(true).create(create).truncate(create).open(self.path(file));
        let handle = opened
            .map_err(|source| StoreError::from_io(&self.display_path(file), "open", source))?;
        Ok(Box::new(RealFile { handle, display_path: self.display_path(file) }))
    }
}

impl Disk for RealDisk {
    fn create_directory(&self, directory: &str) -> Result<(), StoreError> {
        create_durably(&self.path(directory))
            .map_err(|source| StoreError::from_io(&self.display_path(directory), "create", source))
    }

    fn list(&self, directory: &str) -> Result<Vec<String>, StoreError> {
        let to_error = |source| StoreError::from_io(&self.display_path(directory), "list", source);
        let mut names = Vec::new();
        for entry in fs::read_dir(self.path(directory)).map_err(to_error)? {
            let entry = entry.map_err(to_error)?;
            if entry.file_type().map_err(to_error)?.is_file() {
                names.push(entry.file_name().to_string_lossy().into_owned());
            }
        }
        names.sort();
        Ok(names)
    }

    fn create(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        self.open_for_writing(file, true)
    }

    fn open(&self, file: &str) -> Result<Box<dyn DiskFile>, StoreError> {
        self.open_for_writing(file, false)
    }

    fn read_at(&self, file: &str, offset: u64, buffer: &mut [u8]) -> Result<usize, StoreError> {
        let to_error = |source| StoreError::from_io(&self.display_path(file), "read", source);
        let handle = File::open(self.path(file)).map_err(to_error)?;
        let mut read = 0;
        while read < buffer.len() {
            match handle.read_at(&mut buffer[read..], offset + read as u64) {
                Ok(0) => break,
                Ok(count) => read += count,
                Err(error) if error.kind() == std::io::ErrorKind::Interrupted => {}
                Err(error) => return Err(to_error(error)),
            }
        }
        Ok(read)
    }

    fn size(&self, file: &str) -> Result<u64, StoreError> {
        let metadata = fs::metadata(self.path(file))
            .map_err(|source| StoreError::from_io(&self.display_path(file), "size", source))?;
        Ok(metadata.len())
    }

    fn rename(&self, from: &str, to: &str) -> Result<(), StoreError> {
        fs::rename(self.path(from), self.path(to))
            .map_err(|source| StoreError::from_io(&self.display_path(from), "rename", source))
    }

    fn remove(&self, file: &str) -> Result<(), StoreError> {
        fs::remove_file(self.path(file))
            .map_err(|source| StoreError::from_io(&self.display_path(file), "remove", source))
    }

    fn sync_directory(&self, directory: &str) -> Result<(), StoreError> {
        sync_entries(&self.path(directory))
            .map_err(|_| StoreError::SyncFailed { file: self.display_path(directory) })
    }

    fn free_bytes(&self) -> Result<u64, StoreError> {
        let space = rustix::fs::statvfs(&self.root).map_err(|error| {
            StoreError::from_io(&self.display_path(""), "measure", error.into())
        })?;
        Ok(space.f_bavail.saturating_mul(space.f_frsize))
    }
}

struct RealFile {
    handle: File,
    display_path: String,
}

impl DiskFile for RealFile {
    fn append(&mut self, bytes: &[u8]) -> Result<(), StoreError> {
        let written = self.handle.seek(SeekFrom::End(0)).and_then(|_| self.handle.write_all(bytes));
        written.map_err(|source| StoreError::from_io(&self.display_path, "append", source))
    }

    fn write_at(&mut self, offset: u64, bytes: &[u8]) -> Result<(), StoreError> {
        self.handle
            .write_all_at(bytes, offset)
            .map_err(|source| StoreError::from_io(&self.display_path, "write", source))
    }

    fn sync(&mut self) -> Result<(), StoreError> {
        self.handle.sync_data().map_err(|error| {
            tracing::error!(file = %self.display_path, %error, "store: fsync failed");
            StoreError::SyncFailed { file: self.display_path.clone() }
        })
    }

    fn truncate(&mut self, size: u64) -> Result<(), StoreError> {
        self.handle
            .set_len(size)
            .map_err(|source| StoreError::from_io(&self.display_path, "truncate", source))
    }
}

/// Creates a directory and its parents, syncing each new entry in its parent.
fn create_durably(directory: &Path) -> std::io::Result<()> {
    if directory.is_dir() {
        return Ok(());
    }
    let parent = directory
        .parent()
        .filter(|parent| !parent.as_os_str().is_empty())
        .unwrap_or(Path::new("."));
    create_durably(parent)?;
    match fs::create_dir(directory) {
        Err(error) if error.kind() != std::io::ErrorKind::AlreadyExists => return Err(error),
        _ => {}
    }
    sync_entries(parent)
}

fn sync_entries(directory: &Path) -> std::io::Result<()> {
    File::open(directory)?.sync_all()
}
