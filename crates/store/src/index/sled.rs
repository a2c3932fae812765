//! The parts of an index that sled stores, with workarounds for sled's failure modes.
//!
//! sled holds only the newest rows, because it costs time for each key and memory for each page.
//! The window is never synced, because the journal restores what a power cut loses.

use super::{IndexedPosition, KeyValue, LegacyIndex, WindowStore};
use crate::error::StoreError;
use crate::limits::{INDEX_CACHE_BYTES, INDEX_LEGACY_SEGMENT_BYTES, INDEX_WINDOW_SEGMENT_BYTES};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{fs, io};

/// How long to wait for the lock of a database that this process has just closed.
const LOCK_TIMEOUT: Duration = Duration::from_secs(2);
const LOCK_RETRY_DELAY: Duration = Duration::from_millis(10);

/// The key of a legacy index's position. Its other keys start with [`LEGACY_KEY_PREFIX`].
pub(super) const LEGACY_POSITION_KEY: [u8; 1] = [0];
pub(super) const LEGACY_KEY_PREFIX: u8 = 1;

/// The window of recent batches. A batch is one value, because sled takes longer to insert a key
/// than the ledger takes to book.
pub(super) struct SledWindow {
    path: PathBuf,
    database: Option<sled::Db>,
}

impl SledWindow {
    pub fn new(path: PathBuf) -> Self {
        Self { path, database: None }
    }

    fn with_database<T>(
        &mut self,
        action: impl FnOnce(&sled::Db) -> sled::Result<T>,
    ) -> Result<T, StoreError> {
        let open = || open_database(&self.path, INDEX_WINDOW_SEGMENT_BYTES);
        let database = self
            .database
            .take()
            .map_or_else(open, Ok)
            .map_err(|error| sled_error(&self.path, error))?;
        let result = catch_panic(|| action(&database));
        self.database = Some(database);
        result.map_err(|error| sled_error(&self.path, error))
    }
}

impl WindowStore for SledWindow {
    fn load(&mut self) -> Result<Vec<Vec<u8>>, StoreError> {
        self.with_database(|database| {
            database.iter().map(|pair| pair.map(|(_, record)| record.to_vec())).collect()
        })
    }

    fn append(&mut self, sequence: u64, record: Vec<u8>) -> Result<(), StoreError> {
        self.with_database(|database| database.insert(sequence.to_be_bytes(), record).map(drop))
    }

    /// Deletes the whole database, because sled keeps the memory and space of removed keys, and
    /// writes nothing more after a failed write.
    fn clear(&mut self) -> Result<(), StoreError> {
        self.database = None;
        remove_if_exists(&self.path)
    }
}

/// The database in which earlier releases kept the whole index.
pub(super) struct LegacySled {
    path: PathBuf,
    database: sled::Db,
    mark: IndexedPosition,
}

impl LegacySled {
    /// Opens the database in `path`, if there is one. A corrupt one is deleted, but an error of the
    /// operating system is returned, because it may be temporary.
    pub fn open(path: &Path) -> Result<Option<Box<dyn LegacyIndex>>, StoreError> {
        if path.join("db").try_exists().map_err(|error| io_error(path, "list", error))? {
            match Self::load(path) {
                Ok(legacy) => return Ok(Some(Box::new(legacy))),
                Err(sled::Error::Io(error)) if error.raw_os_error().is_some() => {
                    return Err(io_error(path, "open", error));
                }
                Err(error) => tracing::warn!(%error, "index: deleting a corrupt legacy index"),
            }
        }
        delete_legacy_files(path)?;
        Ok(None)
    }

    fn load(path: &Path) -> sled::Result<Self> {
        // sled's write-ahead log does not protect the large values that it stores under `blobs`.
        if fs::read_dir(path.join("blobs")).is_ok_and(|mut files| files.next().is_some()) {
            return Err(io::Error::other("values have spilled into separate files").into());
        }
        let database = open_database(path, INDEX_LEGACY_SEGMENT_BYTES)?;
        let mark = catch_panic(|| database.get(LEGACY_POSITION_KEY))?
            .and_then(|bytes| IndexedPosition::decode(&bytes))
            .ok_or_else(|| io::Error::other("its journal position is missing"))?;
        Ok(Self { path: path.to_owned(), database, mark })
    }
}

impl LegacyIndex for LegacySled {
    fn mark(&self) -> IndexedPosition {
        self.mark
    }

    fn scan(&self, start: &[u8]) -> Box<dyn Iterator<Item = Result<KeyValue, StoreError>> + '_> {
        let start = [[LEGACY_KEY_PREFIX].as_slice(), start].concat();
        Box::new(self.database.range(start..).map(move |pair| match pair {
            Ok((key, value)) => Ok((key[1..].to_vec(), value.to_vec())),
            Err(error) => Err(sled_error(&self.path, error)),
        }))
    }

    fn delete(self: Box<Self>) -> Result<(), StoreError> {
        let Self { path, database, .. } = *self;
        drop(database);
        delete_legacy_files(&path)
    }
}

fn delete_legacy_files(path: &Path) -> Result<(), StoreError> {
    let to_error = |error| io_error(path, "remove", error);
    for entry in fs::read_dir(path).map_err(to_error)? {
        let file = entry.map_err(to_error)?.path();
        if file.is_file() {
            fs::remove_file(file).map_err(to_error)?;
        }
    }
    remove_if_exists(&path.join("blobs"))
}

/// Opens sled, and retries while it is locked: sled's threads may briefly hold the lock after a
/// database is dropped. No other process can hold it, because the whole data directory is locked.
pub(super) fn open_database(path: &Path, segment_bytes: usize) -> sled::Result<sled::Db> {
    let config = sled::Config::new()
        .path(path)
        .segment_size(segment_bytes)
        .cache_capacity(INDEX_CACHE_BYTES);
    let mut waited = Duration::ZERO;
    loop {
        match catch_panic(|| config.open()) {
            Err(error) if is_locked(&error) && waited < LOCK_TIMEOUT => {
                std::thread::sleep(LOCK_RETRY_DELAY);
                waited += LOCK_RETRY_DELAY;
            }
            opened => return opened,
        }
    }
}

/// Turns sled's panic on a corrupt file into an error.
fn catch_panic<T>(action: impl FnOnce() -> sled::Result<T>) -> sled::Result<T> {
    catch_unwind(AssertUnwindSafe(action))
        .unwrap_or_else(|_| Err(io::Error::other("sled panicked").into()))
}

/// Detects a lock error by its message, because sled reports it with the error kind `Other`.
fn is_locked(error: &sled::Error) -> bool {
    matches!(error, sled::Error::Io(source) if source.to_string().contains("acquire lock"))
}

pub(super) fn remove_if_exists(path: &Path) -> Result<(), StoreError> {
    match fs::remove_dir_all(path) {
        Err(error) if error.kind() != io::ErrorKind::NotFound => {
            Err(io_error(path, "remove", error))
        }
        _ => Ok(()),
    }
}

pub(super) fn io_error(path: &Path, operation: &'static str, error: io::Error) -> StoreError {
    StoreError::from_io(&path.display().to_string(), operation, error)
}

fn sled_error(path: &Path, error: sled::Error) -> StoreError {
    io_error(path, "access", error.into())
}
