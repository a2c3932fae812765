//! The layout and the encryption of files in the document store.
//!
//! A file is a series of objects `files-DAY/ID-INDEX`, each encrypted with the file's own key. A
//! marker, `uploads/ID`, exists until its upload ends. An ID starts with the upload's time.

use crate::blocking::spawn_blocking;
use crate::limits::{EXPIRED_DAYS_SWEPT, STORE_CALLS_MAX};
use api::limits::FILE_PART_BYTES;
use blobstore::Destination;
use hex::FromHex;
use i18n::Texts;
use identity::limits::SEALED_FILE_BYTES_MAX;
use ledger::limits::ATTACHMENT_RETENTION_SECONDS;
use ring::aead::{AES_256_GCM, Aad, LessSafeKey, MAX_TAG_LEN, NONCE_LEN, Nonce, UnboundKey};
use ring::rand::{SecureRandom, SystemRandom};
use std::fmt;
use std::sync::Arc;
use tokio::sync::Semaphore;

const UPLOADS: &str = "uploads";

/// The marker of an upload that accepts parts. Markers are told apart by their size.
const OPEN: &[u8] = b"open";
/// The marker of an upload that may have been proposed to the ledger.
const FROZEN: &[u8] = b"frozen";

pub(crate) const DAY_SECONDS: u64 = 86_400;

pub(crate) type StoreResult<T> = Result<T, Texts<String>>;

/// The ID of a stored file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FileId(pub [u8; 16]);

impl FileId {
    pub fn new(seconds: u64) -> Self {
        let mut id = random_bytes::<16>();
        id[..8].copy_from_slice(&seconds.to_be_bytes());
        Self(id)
    }

    fn marker(self) -> String {
        format!("{UPLOADS}/{}", hex::encode(self.0))
    }

    fn part(self, index: usize) -> String {
        let day = (u128::from_be_bytes(self.0) >> 64) as u64 / DAY_SECONDS;
        format!("files-{day}/{}-{index}", hex::encode(self.0))
    }

    /// Encrypts a part. Its nonce is random, because a caller can repeat a part with other bytes.
    pub fn encrypt(self, key: &[u8], index: usize, data: &[u8]) -> Option<Vec<u8>> {
        let nonce = random_bytes::<NONCE_LEN>();
        let mut object = Vec::with_capacity(data.len() + MAX_TAG_LEN + NONCE_LEN);
        object.extend_from_slice(data);
        let path = Aad::from(self.part(index));
        cipher(key)?
            .seal_in_place_append_tag(Nonce::assume_unique_for_key(nonce), path, &mut object)
            .ok()?;
        object.extend(nonce);
        Some(object)
    }

    /// Decrypts a part. Returns `None` if it was altered or moved.
    pub fn decrypt(self, key: &[u8], index: usize, mut object: Vec<u8>) -> Option<Vec<u8>> {
        let (sealed, nonce) = object.split_last_chunk_mut::<NONCE_LEN>()?;
        let nonce = Nonce::assume_unique_for_key(*nonce);
        let path = Aad::from(self.part(index));
        let length = cipher(key)?.open_in_place(nonce, path, sealed).ok()?.len();
        object.truncate(length);
        Some(object)
    }
}

fn cipher(key: &[u8]) -> Option<LessSafeKey> {
    UnboundKey::new(&AES_256_GCM, key).ok().map(LessSafeKey::new)
}

pub(crate) fn random_bytes<const BYTES: usize>() -> [u8; BYTES] {
    let mut bytes = [0; BYTES];
    SystemRandom::new().fill(&mut bytes).expect("the system has a random number generator");
    bytes
}

/// A folder or a bucket with attached files.
pub struct DocumentStore {
    destination: Box<dyn Destination>,
    restore_days: u64,
    calls: Arc<Semaphore>,
}

impl DocumentStore {
    /// Wraps a destination. Expired files stay for `restore_days`, the reach of a restore.
    #[must_use]
    pub fn new(destination: impl Destination + 'static, restore_days: u64) -> Self {
        let calls = Arc::new(Semaphore::new(STORE_CALLS_MAX));
        Self { destination: Box::new(destination), restore_days, calls }
    }

    /// Runs `work` on a blocking thread. The methods below block, so call them only from it.
    pub(crate) async fn run<T: Send + 'static>(
        self: &Arc<Self>,
        work: impl FnOnce(&Self) -> StoreResult<T> + Send + 'static,
    ) -> StoreResult<T> {
        let permit = Arc::clone(&self.calls).try_acquire_owned();
        let permit = permit.map_err(|_| Texts::untranslated("too many calls in progress"))?;
        let store = Arc::clone(self);
        let task = spawn_blocking(move || {
            let _permit = permit;
            work(&store)
        });
        task.await.map_err(Texts::untranslated)?
    }

    pub(crate) fn check_writable(&self, name: &str) -> Result<(), String> {
        let checked = self.destination.check_writable(name);
        checked.map_err(|problem| format!("{}: {}", self.destination, problem.en))
    }

    pub(crate) fn begin(&self, id: FileId) -> StoreResult<()> {
        self.destination.put(&id.marker(), OPEN)
    }

    fn is_open(&self, id: FileId) -> StoreResult<bool> {
        Ok(self.destination.size(&id.marker())? == Some(OPEN.len() as u64))
    }

    /// Stores a part, unless its upload is frozen or has ended. Returns whether it did.
    pub(crate) fn write(&self, id: FileId, index: usize, object: &[u8]) -> StoreResult<bool> {
        if !self.is_open(id)? {
            return Ok(false);
        }
        self.destination.put(&id.part(index), object).map(|()| true)
    }

    pub(crate) fn read(&self, id: FileId, index: usize) -> StoreResult<Option<Vec<u8>>> {
        self.destination.get(&id.part(index), FILE_PART_BYTES + MAX_TAG_LEN + NONCE_LEN)
    }

    /// Whether the first part exists, which is also the first to be deleted.
    fn contains(&self, id: FileId) -> StoreResult<bool> {
        Ok(self.destination.size(&id.part(0))?.is_some())
    }

    /// Protects an upload from writes and cancellation. Returns whether its parts exist.
    pub(crate) fn freeze(&self, id: FileId) -> StoreResult<bool> {
        if self.is_open(id)? {
            self.destination.put(&id.marker(), FROZEN)?;
        }
        self.contains(id)
    }

    /// Deletes an upload, unless it is frozen or has ended.
    pub(crate) fn cancel(&self, id: FileId) -> StoreResult<()> {
        if self.is_open(id)? { self.end(id, false) } else { Ok(()) }
    }

    /// Ends an upload, and deletes its parts unless the ledger has attached it.
    pub(crate) fn end(&self, id: FileId, is_attached: bool) -> StoreResult<()> {
        if !is_attached {
            for index in 0..SEALED_FILE_BYTES_MAX.div_ceil(FILE_PART_BYTES) {
                self.destination.delete(&id.part(index))?;
            }
        }
        self.destination.delete(&id.marker())
    }

    /// Returns the uploads that began before this time and have not ended.
    pub(crate) fn uploads_before(&self, seconds: u64) -> StoreResult<Vec<FileId>> {
        let names = self.destination.list(UPLOADS, "", &format!("{seconds:016x}"))?;
        Ok(names.iter().filter_map(|name| <[u8; 16]>::from_hex(name).ok()).map(FileId).collect())
    }

    /// Deletes the files whose keys no ledger or backup has at this time. It goes by age alone, so
    /// that a cluster that was restored to the wrong time deletes nothing that is still needed.
    pub(crate) fn delete_expired(&self, seconds: u64) -> StoreResult<()> {
        self.destination.delete_unfinished(seconds * 1_000_000)?;
        let expired = seconds.saturating_sub(ATTACHMENT_RETENTION_SECONDS) / DAY_SECONDS;
        let first_kept = expired.saturating_sub(self.restore_days);
        for day in first_kept.saturating_sub(EXPIRED_DAYS_SWEPT)..first_kept {
            let folder = format!("files-{day}");
            for name in self.destination.list(&folder, "", "g")? {
                self.destination.delete(&format!("{folder}/{name}"))?;
            }
        }
        Ok(())
    }
}

impl fmt::Debug for DocumentStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "DocumentStore({})", self.destination)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn part_opens_only_with_its_key_file_and_position() {
        let id = FileId::new(1);
        let object = id.encrypt(&[1; 32], 0, b"scan").unwrap();
        assert_eq!(id.decrypt(&[1; 32], 0, object.clone()).unwrap(), b"scan");
        for (id, key, index) in [(id, 2, 0), (id, 1, 1), (FileId::new(1), 1, 0)] {
            assert_eq!(id.decrypt(&[key; 32], index, object.clone()), None);
        }
    }

    #[test]
    fn frozen_upload_is_neither_changed_nor_cancelled() {
        let folder = tempfile::tempdir().unwrap();
        let store = DocumentStore::new(blobstore::Folder(folder.path().into()), 7);
        let id = FileId::new(1);
        store.begin(id).unwrap();
        assert_eq!(store.write(id, 0, b"part"), Ok(true));
        assert_eq!(store.freeze(id), Ok(true));
        assert_eq!(store.write(id, 0, b"other"), Ok(false));
        store.cancel(id).unwrap();
        store.end(id, true).unwrap();
        store.cancel(id).unwrap();
        assert_eq!(store.read(id, 0), Ok(Some(b"part".to_vec())));
    }

    #[test]
    fn attached_file_stays_until_no_restore_needs_it() {
        let folder = tempfile::tempdir().unwrap();
        let store = DocumentStore::new(blobstore::Folder(folder.path().into()), 7);
        let ids = [10, 20].map(FileId::new);
        for id in ids {
            store.begin(id).unwrap();
            assert_eq!(store.write(id, 0, b"part"), Ok(true));
        }
        assert_eq!(store.uploads_before(20), Ok(vec![ids[0]]));
        store.end(ids[0], false).unwrap();
        store.end(ids[1], true).unwrap();
        assert_eq!(store.write(ids[1], 0, b"other"), Ok(false));
        for (days, is_kept) in [(7, true), (8, false)] {
            store.delete_expired(ATTACHMENT_RETENTION_SECONDS + days * DAY_SECONDS).unwrap();
            assert_eq!(ids.map(|id| store.contains(id).unwrap()), [false, is_kept]);
        }
    }
}
