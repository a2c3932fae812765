//! Locks a demo's directory, so that a second demo cannot overwrite the files of the first.

use super::error::DemoError;
use std::fs::{File, OpenOptions, TryLockError};
use std::io::{self, Read, Seek, Write};
use std::path::{Path, PathBuf};
use store::identity::{DirectoryLock, IdentityError};

/// The lock file. It contains the demo's process ID.
const LOCK_FILE: &str = "demo.lock";

/// An exclusive lock on a demo's directory, released on drop.
#[derive(Debug)]
pub struct DemoLock {
    path: PathBuf,
    /// Kept open to hold the lock. The OS releases it even if the process is killed.
    _file: File,
}

impl DemoLock {
    /// Locks a directory for this process. Servers can outlive a killed demo, so this also fails
    /// while a server uses one of the data directories in `nodes`.
    ///
    /// # Errors
    /// Fails if the directory is in use, or on an I/O error.
    pub fn acquire(directory: &Path, nodes: &[PathBuf]) -> Result<Self, DemoError> {
        let busy = |process: Option<u32>| DemoError::DirectoryInUse {
            directory: directory.display().to_string(),
            process,
        };
        let path = directory.join(LOCK_FILE);
        let mut options = OpenOptions::new();
        options.create(true).truncate(false).read(true).write(true);
        let mut file = options.open(&path)?;
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::WouldBlock) => {
                let mut process = String::new();
                file.read_to_string(&mut process)?;
                return Err(busy(process.trim().parse().ok()));
            }
            Err(TryLockError::Error(error)) => return Err(error.into()),
        }
        for node in nodes.iter().filter(|node| node.exists()) {
            match DirectoryLock::acquire(node) {
                Ok(_released_at_once) => {}
                Err(IdentityError::Locked { .. }) => return Err(busy(None)),
                Err(error) => return Err(io::Error::other(error).into()),
            }
        }
        file.set_len(0)?;
        file.rewind()?;
        writeln!(file, "{}", std::process::id())?;
        Ok(Self { path, _file: file })
    }

    /// Removes the lock file.
    ///
    /// # Errors
    /// Returns any I/O error.
    pub fn remove(&self) -> io::Result<()> {
        std::fs::remove_file(&self.path)
    }
}
