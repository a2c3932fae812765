//! The encrypted objects of one cluster at one destination.

use crate::cipher::Cipher;
use crate::error::ArchiveError;
use crate::limits::{OBJECT_BYTES_MAX, READ_RETRIES_MAX, READ_RETRY_DELAY, TRANSFERS_MAX};
use crate::objects::{ObjectName, SnapshotName, join_numbers};
use blobstore::Destination;
use i18n::Texts;
use ledger::model::Moment;
use prost::Message;
use std::fmt;

/// A cluster's continuous backup. Every call blocks.
pub struct Archive {
    destination: Box<dyn Destination>,
    cipher: Cipher,
    read_retries: u32,
}

impl Archive {
    /// Combines a destination with the cluster's key. Connects to nothing.
    pub fn new(destination: impl Destination + 'static, cipher: Cipher) -> Self {
        Self { destination: Box::new(destination), cipher, read_retries: 0 }
    }

    /// Repeats failed reads a few times, for a caller that would otherwise have to start over. A
    /// folder has no retries of its own, and those of a bucket last only seconds.
    #[must_use]
    pub fn with_read_retries(self) -> Self {
        Self { read_retries: READ_RETRIES_MAX, ..self }
    }

    /// Lists the snapshots, oldest first.
    ///
    /// # Errors
    /// If the destination cannot be read.
    pub fn snapshots(&self) -> Result<Vec<SnapshotName>, ArchiveError> {
        self.list()
    }

    /// Checks that the node with this name could upload.
    ///
    /// # Errors
    /// If the destination cannot be written to.
    pub fn check_writable(&self, name: &str) -> Result<(), ArchiveError> {
        self.destination.check_writable(name).map_err(|problem| self.destination_error(problem))
    }

    pub(crate) const fn cipher(&self) -> &Cipher {
        &self.cipher
    }

    /// Lists all objects of one kind, in order.
    pub(crate) fn list<N: ObjectName + Ord>(&self) -> Result<Vec<N>, ArchiveError> {
        self.list_range(&[], &[u64::MAX, u64::MAX, u64::MAX])
    }

    /// Lists the objects whose names, read as sequences of numbers, are in the range `from..until`.
    pub(crate) fn list_range<N: ObjectName + Ord>(
        &self,
        from: &[u64],
        until: &[u64],
    ) -> Result<Vec<N>, ArchiveError> {
        let after = join_numbers(from);
        let before = join_numbers(until);
        let mut names: Vec<N> = self
            .read_with_retries(|| self.destination.list(N::FOLDER, &after, &before))?
            .iter()
            .filter_map(|name| N::parse(name))
            .collect();
        names.sort_unstable();
        Ok(names)
    }

    /// Encrypts and uploads an object, and returns the bytes that were sent.
    fn upload(&self, path: &str, data: Vec<u8>) -> Result<Vec<u8>, ArchiveError> {
        let object = self.cipher.encrypt(path, data)?;
        if object.len() > OBJECT_BYTES_MAX {
            return Err(ArchiveError::Local(format!("{path} exceeds {OBJECT_BYTES_MAX} bytes")));
        }
        self.destination.put(path, &object).map_err(|problem| self.destination_error(problem))?;
        Ok(object)
    }

    /// Encrypts and uploads an object, and checks only its stored size.
    pub(crate) fn put_without_read_back(
        &self,
        name: &impl ObjectName,
        data: Vec<u8>,
    ) -> Result<(), ArchiveError> {
        let data_bytes = data.len() as u64;
        self.upload(&name.path(), data)?;
        self.check_size(name, data_bytes)
    }

    /// Checks that an object exists and holds this many bytes of data, without downloading it.
    pub(crate) fn check_size(
        &self,
        name: &impl ObjectName,
        data_bytes: u64,
    ) -> Result<(), ArchiveError> {
        let path = name.path();
        match self.read_with_retries(|| self.destination.size(&path))? {
            Some(size) if size == Cipher::object_bytes(data_bytes) => Ok(()),
            Some(_) => Err(ArchiveError::Corrupt(path)),
            None => Err(ArchiveError::Missing(path)),
        }
    }

    /// Encrypts and uploads an object, and reads it back.
    pub(crate) fn put(&self, name: &impl ObjectName, data: Vec<u8>) -> Result<(), ArchiveError> {
        let path = name.path();
        let object = self.upload(&path, data)?;
        match self.destination.get(&path, object.len() + 1) {
            Ok(Some(stored)) if stored == object => Ok(()),
            // The bytes differ if another node has just uploaded the same object with another salt.
            // That is fine as long as the stored copy decrypts.
            Ok(Some(_)) => self.get_bytes(name).map(drop),
            Ok(None) => Err(ArchiveError::Missing(path)),
            Err(problem) => Err(self.destination_error(problem)),
        }
    }

    /// Downloads and decrypts an object.
    pub(crate) fn get_bytes(&self, name: &impl ObjectName) -> Result<Vec<u8>, ArchiveError> {
        let path = name.path();
        match self.read_with_retries(|| self.destination.get(&path, OBJECT_BYTES_MAX))? {
            Some(object) => self.cipher.decrypt(&path, object),
            None => Err(ArchiveError::Missing(path)),
        }
    }

    /// Returns whether an object exists, without downloading it.
    pub(crate) fn contains(&self, path: &str) -> Result<bool, ArchiveError> {
        Ok(self.read_with_retries(|| self.destination.size(path))?.is_some())
    }

    /// Downloads, decrypts and decodes an object.
    pub(crate) fn get<M: Message + Default>(
        &self,
        name: &impl ObjectName,
    ) -> Result<M, ArchiveError> {
        M::decode(&self.get_bytes(name)?[..]).map_err(|_| ArchiveError::Corrupt(name.path()))
    }

    /// Deletes objects. Those that do not exist are skipped.
    pub(crate) fn delete(&self, names: &[impl ObjectName]) -> Result<(), ArchiveError> {
        transfer_in_parallel(names, |name| self.destination.delete(&name.path()))
            .try_for_each(|(_, result)| result.map_err(|problem| self.destination_error(problem)))
    }

    /// Deletes what is left of uploads that were interrupted before `cutoff`.
    pub(crate) fn delete_unfinished(&self, cutoff: Moment) -> Result<(), ArchiveError> {
        let deleted = self.destination.delete_unfinished(cutoff.micros());
        deleted.map_err(|problem| self.destination_error(problem))
    }

    fn read_with_retries<T>(
        &self,
        request: impl Fn() -> Result<T, Texts<String>>,
    ) -> Result<T, ArchiveError> {
        for _ in 0..self.read_retries {
            if let Ok(response) = request() {
                return Ok(response);
            }
            std::thread::sleep(READ_RETRY_DELAY);
        }
        request().map_err(|problem| self.destination_error(problem))
    }

    fn destination_error(&self, problem: Texts<String>) -> ArchiveError {
        ArchiveError::DestinationFailed(problem.map(|problem| format!("{self}: {problem}")))
    }
}

/// Calls `transfer` for each item, a few at a time, and yields the items in order with the results.
pub(crate) fn transfer_in_parallel<'a, I: Sync, T: Send>(
    items: &'a [I],
    transfer: impl Fn(&'a I) -> T + Sync,
) -> impl Iterator<Item = (&'a I, T)> {
    items.chunks(TRANSFERS_MAX).flat_map(move |group| {
        let transfer = &transfer;
        let results: Vec<T> = std::thread::scope(|scope| {
            let threads: Vec<_> =
                group.iter().map(|item| scope.spawn(move || transfer(item))).collect();
            let results = threads.into_iter().map(|thread| thread.join());
            results
                .map(|result| result.unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
                .collect()
        });
        group.iter().zip(results)
    })
}

/// Turns the error for a missing or corrupt object into `None`, for callers that can do without the
/// object.
pub(crate) fn none_if_damaged<T>(read: Result<T, ArchiveError>) -> Result<Option<T>, ArchiveError> {
    match read {
        Err(error) if error.is_damage() => Ok(None),
        read => read.map(Some),
    }
}

impl fmt::Display for Archive {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.destination.fmt(f)
    }
}

impl fmt::Debug for Archive {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Archive({self})")
    }
}
