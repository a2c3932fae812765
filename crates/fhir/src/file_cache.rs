//! The node's cache of published files.
//!
//! A file's memory counts against the budget until its last response has been sent, so slow readers
//! cannot make the node exceed it. An evicted file keeps its entity tag until it expires, so a
//! conditional request still needs no build. There is one entry per file in the catalogue at most.

use crate::limits::{BUILDS_MAX, FILE_LIFETIME};
use bytes::Bytes;
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, VecDeque};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};

/// A published file.
#[derive(Clone, Debug)]
pub struct File {
    /// The entity tag. It depends only on the content, so nodes agree on it.
    pub etag: String,
    /// When the file must be built again.
    pub expires: Instant,
    /// The content; `None` once it has been evicted.
    pub content: Option<Bytes>,
}

/// The files that were built recently.
pub struct FileCache {
    entries: Mutex<Entries>,
    /// One permit for each byte of the budget.
    budget: Arc<Semaphore>,
    builders: [tokio::sync::Mutex<()>; BUILDS_MAX],
}

#[derive(Default)]
struct Entries {
    by_name: BTreeMap<String, File>,
    /// The names of the files that have content, oldest first.
    resident: VecDeque<String>,
}

/// A file's content, with its share of the budget.
struct Content {
    bytes: Box<[u8]>,
    _share: OwnedSemaphorePermit,
}

impl AsRef<[u8]> for Content {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl FileCache {
    /// Creates a cache for this many bytes of content.
    pub fn new(bytes_max: usize) -> Self {
        let budget = Arc::new(Semaphore::new(bytes_max));
        Self { entries: Mutex::default(), budget, builders: Default::default() }
    }

    /// Returns a file, unless it has expired.
    pub fn get(&self, name: &str, now: Instant) -> Option<File> {
        self.entries().by_name.get(name).filter(|file| now < file.expires).cloned()
    }

    /// Waits for the right to build a file. One name always maps to the same lock, so concurrent
    /// requests for a file build it once.
    pub async fn lock_for_build(&self, name: &str) -> tokio::sync::MutexGuard<'_, ()> {
        self.builders[usize::from(Sha256::digest(name)[0]) % BUILDS_MAX].lock().await
    }

    /// Stores a file, and evicts the oldest files as needed. Returns `None` if responses in
    /// progress leave no room for it.
    pub fn insert(&self, name: &str, bytes: Vec<u8>, now: Instant) -> Option<File> {
        let hash = hex::encode(&Sha256::digest(&bytes)[..16]);
        let size = u32::try_from(bytes.len()).ok()?;
        let mut entries = self.entries();
        while entries.oldest().is_some_and(|file| file.expires <= now) {
            entries.evict_oldest();
        }
        let share = loop {
            match Arc::clone(&self.budget).try_acquire_many_owned(size) {
                Ok(share) => break share,
                Err(_) => entries.evict_oldest()?,
            }
        };
        let content = Some(Bytes::from_owner(Content { bytes: bytes.into(), _share: share }));
        let file = File { etag: format!("\"{hash}\""), expires: now + FILE_LIFETIME, content };
        entries.by_name.insert(name.to_owned(), file.clone());
        entries.resident.push_back(name.to_owned());
        Some(file)
    }

    fn entries(&self) -> MutexGuard<'_, Entries> {
        self.entries.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Entries {
    fn oldest(&self) -> Option<&File> {
        self.by_name.get(self.resident.front()?)
    }

    /// Drops the content of the oldest file; `None` if no file has content.
    fn evict_oldest(&mut self) -> Option<()> {
        let name = self.resident.pop_front()?;
        self.by_name.get_mut(&name)?.content = None;
        Some(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn evicted_file_keeps_its_tag_until_it_expires() {
        let cache = FileCache::new(10);
        let now = Instant::now();
        let etag = cache.insert("first", vec![1; 6], now).expect("there is room").etag;
        cache.insert("second", vec![2; 6], now).expect("the first is evicted");
        let first = cache.get("first", now).expect("the entry stays");
        assert_eq!((first.etag, first.content), (etag, None));
        assert!(cache.get("second", now).is_some_and(|file| file.content.is_some()));
        assert!(cache.get("second", now + FILE_LIFETIME).is_none());
    }

    #[test]
    fn file_that_is_being_sent_counts_against_the_budget() {
        let cache = FileCache::new(10);
        let now = Instant::now();
        let being_sent = cache.insert("first", vec![1; 6], now);
        assert!(cache.insert("second", vec![2; 6], now).is_none());
        drop(being_sent);
        assert!(cache.insert("second", vec![2; 6], now).is_some());
    }

    #[test]
    fn rebuilt_file_with_the_same_content_has_the_same_tag() {
        let cache = FileCache::new(100);
        let now = Instant::now();
        let build = |byte, lifetimes| {
            let file = cache.insert("file", vec![byte; 6], now + FILE_LIFETIME * lifetimes);
            file.expect("there is room").etag
        };
        assert_eq!(build(1, 0), build(1, 1));
        assert_ne!(build(1, 2), build(2, 3));
        assert_eq!(cache.budget.available_permits(), 94, "expired content is freed");
    }
}
