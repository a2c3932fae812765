//! The sled-backed index, with workarounds for sled's failure modes.

use super::{Change, Index, IndexError, IndexedPosition, KeyValue, check_batch, check_limit};
use crate::error::StoreError;
use crate::limits::{INDEX_CACHE_BYTES, INDEX_SEGMENT_BYTES};
use std::fs::{self, File};
use std::ops::Bound;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

/// The key under which the [`IndexedPosition`] is stored. All other keys are prefixed with
/// [`KEY_PREFIX`]. The position and the data share one sled tree, because sled's batches are atomic
/// only within a tree.
const POSITION_KEY: [u8; 1] = [0];
const KEY_PREFIX: u8 = 1;

/// An index stored in its own directory.
pub struct SledIndex {
    database: sled::Db,
    path: PathBuf,
    /// Serialises batches, so that the stored journal position is checked and updated atomically.
    write_lock: Mutex<()>,
}

impl SledIndex {
    /// Opens the index in the directory `path`, or creates it at revision 0. The callback
    /// `matches_journal` receives the index's stored position, and must return whether the journal
    /// has the same head hash at that revision.
    ///
    /// # Errors
    /// [`IndexError::Unusable`] if the caller must call [`SledIndex::reset`] and rebuild the index.
    pub fn open(
        path: &Path,
        matches_journal: &dyn Fn(&IndexedPosition) -> bool,
    ) -> Result<Self, IndexError> {
        remove_if_exists(&with_suffix(path, "new"))?;
        remove_if_exists(&with_suffix(path, "old"))?;
        if !path.exists() {
            create(path)?;
        }
        let index = open_database(path)?;
        let mark = index.mark()?;
        if !matches_journal(&mark) {
            let reason = format!("its mark at revision {} is not the journal's", mark.revision);
            return Err(IndexError::Unusable { reason });
        }
        Ok(index)
    }

    /// Renames and deletes the directory `path`, then creates an empty index in its place.
    pub fn reset(path: &Path) -> Result<Self, IndexError> {
        let old_path = with_suffix(path, "old");
        remove_if_exists(&old_path)?;
        if path.exists() {
            fs::rename(path, &old_path).map_err(|error| io_error(path, "rename", error))?;
            remove_if_exists(&old_path)?;
        }
        Self::open(path, &|mark| *mark == IndexedPosition::GENESIS)
    }
}

impl Index for SledIndex {
    fn apply_batch(&self, changes: &[Change], mark: IndexedPosition) -> Result<(), IndexError> {
        let _guard = self.write_lock.lock().unwrap_or_else(PoisonError::into_inner);
        check_batch(self.mark()?, changes, mark)?;
        let mut batch = sled::Batch::default();
        for change in changes {
            match change {
                Change::Put { key, value } => batch.insert(stored_key(key), value.as_slice()),
                Change::Remove { key } => batch.remove(stored_key(key)),
            }
        }
        batch.insert(&POSITION_KEY, mark.encode().as_slice());
        self.database.apply_batch(batch).map_err(unusable_error)
    }

    fn get(&self, key: &[u8]) -> Result<Option<Vec<u8>>, IndexError> {
        let entry = self.database.get(stored_key(key)).map_err(unusable_error)?;
        Ok(entry.map(|value| value.to_vec()))
    }

    fn range(
        &self,
        prefix: &[u8],
        after: Option<&[u8]>,
        limit: u64,
    ) -> Result<Vec<KeyValue>, IndexError> {
        let limit = check_limit(limit)?;
        let prefix_stored = stored_key(prefix);
        let start = match after {
            Some(after) if after >= prefix => Bound::Excluded(stored_key(after)),
            _ => Bound::Included(prefix_stored.clone()),
        };
        let mut pairs = Vec::new();
        for entry in self.database.range((start, Bound::Unbounded)).take(limit) {
            let (key, value) = entry.map_err(unusable_error)?;
            if !key.starts_with(&prefix_stored) {
                break;
            }
            pairs.push((key[1..].to_vec(), value.to_vec()));
        }
        Ok(pairs)
    }

    fn mark(&self) -> Result<IndexedPosition, IndexError> {
        let entry = self.database.get(POSITION_KEY).map_err(unusable_error)?;
        // The journal position is written when the index is created, so an index without one has
        // lost its data.
        let bytes = entry.ok_or_else(|| IndexError::Unusable {
            reason: "it is unexpectedly empty".to_owned(),
        })?;
        let corrupt = || IndexError::Unusable { reason: "its mark is corrupt".to_owned() };
        IndexedPosition::decode(&bytes).ok_or_else(corrupt)
    }

    /// Flushes sled and then syncs its file, because sled's own flush only hands the data to the
    /// operating system. Frequent flushes reduce the work to redo after a restart.
    fn flush(&self) -> Result<(), IndexError> {
        self.database.flush().map_err(unusable_error)?;
        let file = self.path.join("db");
        let synced = File::open(&file).and_then(|file| file.sync_data());
        Ok(synced.map_err(|error| io_error(&file, "sync", error))?)
    }
}

/// Creates an index under a temporary name, and renames it once its initial journal position is
/// durable.
fn create(path: &Path) -> Result<(), IndexError> {
    let building = with_suffix(path, "new");
    let index = open_database(&building)?;
    index
        .database
        .insert(POSITION_KEY, IndexedPosition::GENESIS.encode().as_slice())
        .map_err(unusable_error)?;
    index.flush()?;
    drop(index);
    fs::rename(&building, path).map_err(|error| io_error(path, "rename", error))?;
    let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty());
    let parent = parent.unwrap_or(Path::new("."));
    let synced = File::open(parent).and_then(|directory| directory.sync_all());
    Ok(synced.map_err(|error| io_error(parent, "sync", error))?)
}

/// How long to wait for the lock of a database that this process has just closed.
const LOCK_TIMEOUT: Duration = Duration::from_secs(2);
const LOCK_RETRY_DELAY: Duration = Duration::from_millis(10);

/// Opens sled, turning any panic on a corrupt file into an error.
///
/// Retries while the database is locked: sled's threads may briefly hold the lock after a database
/// is dropped, and `create` may have just dropped this one. No other process can hold the lock,
/// because the whole data directory is locked.
fn open_database(path: &Path) -> Result<SledIndex, IndexError> {
    let config = sled::Config::new()
        .path(path)
        .segment_size(INDEX_SEGMENT_BYTES)
        .cache_capacity(INDEX_CACHE_BYTES);
    let panicked = |_| IndexError::Unusable { reason: "sled panicked while opening it".to_owned() };
    let mut waited = Duration::ZERO;
    let database = loop {
        match catch_unwind(AssertUnwindSafe(|| config.open())).map_err(panicked)? {
            Err(error) if is_locked(&error) && waited < LOCK_TIMEOUT => {
                std::thread::sleep(LOCK_RETRY_DELAY);
                waited += LOCK_RETRY_DELAY;
            }
            opened => break opened.map_err(unusable_error)?,
        }
    };
    check_no_spilled_values(path)?;
    Ok(SledIndex { database, path: path.to_owned(), write_lock: Mutex::new(()) })
}

/// Detects a lock error by its message, because sled reports it with the error kind `Other`.
fn is_locked(error: &sled::Error) -> bool {
    matches!(error, sled::Error::Io(source) if source.to_string().contains("acquire lock"))
}

/// Fails if sled has stored large values in separate files under `blobs`, which its write-ahead log
/// does not protect.
fn check_no_spilled_values(path: &Path) -> Result<(), IndexError> {
    let blobs = path.join("blobs");
    let mut entries = match fs::read_dir(&blobs) {
        Ok(entries) => entries,
        Err(error) if error.kind() == std::io::ErrorKind::NotFound => return Ok(()),
        Err(error) => return Err(io_error(&blobs, "list", error).into()),
    };
    match entries.next() {
        None => Ok(()),
        Some(_) => {
            let reason = "values have spilled into separate files".to_owned();
            Err(IndexError::Unusable { reason })
        }
    }
}

fn stored_key(key: &[u8]) -> Vec<u8> {
    let mut stored = Vec::with_capacity(key.len() + 1);
    stored.push(KEY_PREFIX);
    stored.extend_from_slice(key);
    stored
}

/// Returns `path` with an extension appended.
fn with_suffix(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(".");
    name.push(suffix);
    PathBuf::from(name)
}

fn remove_if_exists(path: &Path) -> Result<(), StoreError> {
    match fs::remove_dir_all(path) {
        Err(error) if error.kind() != std::io::ErrorKind::NotFound => {
            Err(io_error(path, "remove", error))
        }
        _ => Ok(()),
    }
}

fn io_error(path: &Path, operation: &'static str, error: std::io::Error) -> StoreError {
    StoreError::from_io(&path.display().to_string(), operation, error)
}

fn unusable_error(error: sled::Error) -> IndexError {
    match error {
        sled::Error::Io(source) if source.kind() == std::io::ErrorKind::StorageFull => {
            StoreError::DiskFull { file: "the index".to_owned() }.into()
        }
        error => IndexError::Unusable { reason: error.to_string() },
    }
}
