//! A cache of the signatures of encrypted details, with which a search reads and decrypts few of
//! them. Each facility has a table for each kind of value, and the least recently used go first.
//!
//! The cache has no text and no person ID. Its keys come from the ciphertext, so a value that is
//! changed or destroyed needs no invalidation: nothing leads to its signature any more.

use crate::limits::{PEOPLE_PER_SIGNATURE, SIGNATURES_MIN};
use ledger::model::{Encrypted, FacilityId};
use matching::Signature;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// Identifies a table by its facility and its kind of value.
pub(crate) type TableId = (FacilityId, u8);

/// Returns the key of a facility's copy, which ends with a pseudorandom authentication tag.
pub(crate) fn copy_key(copy: &Encrypted) -> Option<u64> {
    Some(u64::from_le_bytes(*copy.bytes().last_chunk()?))
}

/// Signatures by key. The two lists are apart, because a pair would be padded to 32 bytes.
#[derive(Default)]
pub(crate) struct Table {
    keys: Box<[u64]>,
    signatures: Box<[Signature]>,
}

impl Table {
    pub fn new(mut entries: Vec<(u64, Signature)>) -> Self {
        entries.sort_unstable_by_key(|(key, _)| *key);
        entries.dedup_by_key(|(key, _)| *key);
        let (keys, signatures): (Vec<_>, Vec<_>) = entries.into_iter().unzip();
        Self { keys: keys.into(), signatures: signatures.into() }
    }

    pub fn get(&self, key: u64) -> Option<Signature> {
        self.keys.binary_search(&key).ok().map(|at| self.signatures[at])
    }

    pub fn len(&self) -> usize {
        self.keys.len()
    }
}

/// A node's cache of signatures.
#[derive(Default)]
pub(crate) struct Signatures(Mutex<Tables>);

#[derive(Default)]
struct Tables {
    /// Each table, with the number of its last use.
    by_id: BTreeMap<TableId, (u64, Arc<Table>)>,
    by_use: BTreeMap<u64, TableId>,
    uses: u64,
    signatures: usize,
}

impl Signatures {
    /// Returns a table, which is empty unless it is cached.
    pub fn get(&self, id: TableId) -> Arc<Table> {
        let mut tables = self.lock();
        let Some(table) = tables.remove(id) else { return Arc::default() };
        tables.insert(id, Arc::clone(&table));
        table
    }

    /// Replaces a table, and evicts others until the cache fits a country with this many `people`.
    pub fn put(&self, id: TableId, table: Table, people: u64) {
        self.put_within(id, table, SIGNATURES_MIN.max((people / PEOPLE_PER_SIGNATURE) as usize));
    }

    fn put_within(&self, id: TableId, table: Table, capacity: usize) {
        let mut tables = self.lock();
        tables.remove(id);
        while tables.signatures + table.len() > capacity
            && let Some((_, &oldest)) = tables.by_use.first_key_value()
        {
            tables.remove(oldest);
        }
        tables.insert(id, Arc::new(table));
    }

    fn lock(&self) -> MutexGuard<'_, Tables> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Tables {
    fn insert(&mut self, id: TableId, table: Arc<Table>) {
        self.uses += 1;
        self.signatures += table.len();
        self.by_use.insert(self.uses, id);
        self.by_id.insert(id, (self.uses, table));
    }

    fn remove(&mut self, id: TableId) -> Option<Arc<Table>> {
        let (used, table) = self.by_id.remove(&id)?;
        self.by_use.remove(&used);
        self.signatures -= table.len();
        Some(table)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn full_cache_evicts_only_the_least_recently_used_table() {
        let cache = Signatures::default();
        let id = |facility| (FacilityId(facility), 1);
        let put = |facility| {
            let entries = (0..10).map(|key| (key, Signature::default()));
            cache.put_within(id(facility), Table::new(entries.collect()), 30);
        };

        // A table that is replaced counts once.
        [1, 2, 3, 3].into_iter().for_each(put);
        cache.get(id(1));
        put(4);

        assert_eq!([1, 2, 3, 4].map(|facility| cache.get(id(facility)).len()), [10, 0, 10, 10]);
    }
}
