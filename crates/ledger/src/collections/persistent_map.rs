//! A persistent ordered map for hundreds of millions of small records with random 128-bit keys.
//! Clones take constant time and updates are copy-on-write.
//!
//! It is a radix tree, which random keys keep balanced. Leaves have no spare capacity, so the
//! memory overhead per record is small.

use crate::digest::{Digest, Digestible, record_hash};
use alloc::sync::Arc;

/// Children of a branch: one for each value of a four-bit digit.
const BRANCH_WIDTH: usize = 16;

/// Maximum records per leaf; a fuller leaf is split into a branch. Leaves are kept small because
/// every write copies one.
const LEAF_MAX: usize = 48;

/// The number of four-bit digits in a key. It is also the tree's maximum depth, at which a leaf
/// holds a single record.
const KEY_DIGITS: u32 = 32;

/// A map with random keys and an incrementally maintained digest.
#[derive(Debug)]
pub struct PersistentMap<T> {
    root: Tree<T>,
    len: u64,
    digest: Digest,
}

#[derive(Debug)]
enum Tree<T> {
    Empty,
    Branch(Arc<[Self; BRANCH_WIDTH]>),
    Leaf(Arc<[Entry<T>]>),
}

/// A record and its key. The key is stored as big-endian bytes to avoid alignment padding.
#[derive(Clone, Debug)]
struct Entry<T> {
    key: [u8; 16],
    record: T,
}

impl<T> Clone for Tree<T> {
    fn clone(&self) -> Self {
        match self {
            Self::Empty => Self::Empty,
            Self::Branch(children) => Self::Branch(children.clone()),
            Self::Leaf(entries) => Self::Leaf(entries.clone()),
        }
    }
}

impl<T> Clone for PersistentMap<T> {
    fn clone(&self) -> Self {
        Self { root: self.root.clone(), len: self.len, digest: self.digest }
    }
}

impl<T> Default for PersistentMap<T> {
    fn default() -> Self {
        Self { root: Tree::Empty, len: 0, digest: Digest::default() }
    }
}

impl<T: Clone + Digestible> PersistentMap<T> {
    /// Returns the number of records.
    #[must_use]
    pub const fn len(&self) -> u64 {
        self.len
    }

    /// Whether the map has no records.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Returns the sum of the record hashes.
    #[must_use]
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// Recomputes the digest from all records, for comparison with [`PersistentMap::digest`].
    #[must_use]
    pub fn recomputed_digest(&self) -> Digest {
        self.iter_from(0).fold(Digest::default(), |sum, (key, record)| {
            sum.plus(entry_hash(&key.to_be_bytes(), record))
        })
    }

    /// The record under this key.
    #[must_use]
    pub fn get(&self, key: u128) -> Option<&T> {
        let mut tree = &self.root;
        for depth in 0.. {
            match tree {
                Tree::Empty => return None,
                Tree::Branch(children) => tree = &children[key_digit(key, depth)],
                Tree::Leaf(entries) => {
                    let at = search_leaf(entries, key, depth).ok()?;
                    return Some(&entries[at].record);
                }
            }
        }
        None
    }

    /// Inserts a record under an unused key.
    ///
    /// # Panics
    /// If the key exists. The caller must check first.
    pub fn insert(&mut self, key: u128, record: T) {
        let entry = Entry { key: key.to_be_bytes(), record };
        self.digest = self.digest.plus(entry_hash(&entry.key, &entry.record));
        self.len += 1;
        insert(&mut self.root, key, entry, 0);
    }

    /// Changes a record in place; `None` when there is none under this key.
    pub fn update<R>(&mut self, key: u128, change: impl FnOnce(&mut T) -> R) -> Option<R> {
        // Check first, so that no nodes are copied for a missing key.
        self.get(key)?;
        let mut tree = &mut self.root;
        for depth in 0.. {
            match tree {
                Tree::Empty => return None,
                Tree::Branch(children) => {
                    tree = &mut Arc::make_mut(children)[key_digit(key, depth)]
                }
                Tree::Leaf(entries) => {
                    let at = search_leaf(entries, key, depth).ok()?;
                    let entry = &mut Arc::make_mut(entries)[at];
                    let before = entry_hash(&entry.key, &entry.record);
                    let result = change(&mut entry.record);
                    let after = entry_hash(&entry.key, &entry.record);
                    self.digest = self.digest.minus(before).plus(after);
                    return Some(result);
                }
            }
        }
        None
    }

    /// Removes a record, and any leaves and branches that become empty.
    pub fn remove(&mut self, key: u128) -> Option<T> {
        self.get(key)?;
        let record = remove(&mut self.root, key, 0)?;
        self.digest = self.digest.minus(entry_hash(&key.to_be_bytes(), &record));
        self.len -= 1;
        Some(record)
    }

    /// Iterates over the records in key order, starting at `key`.
    pub fn iter_from(&self, key: u128) -> impl Iterator<Item = (u128, &T)> {
        Iter { map: self, leaf: &[], next: Some(key) }
    }
}

struct Iter<'a, T> {
    map: &'a PersistentMap<T>,
    /// The remaining entries of the current leaf.
    leaf: &'a [Entry<T>],
    /// The key at which to search for the next leaf.
    next: Option<u128>,
}

impl<'a, T> Iterator for Iter<'a, T> {
    type Item = (u128, &'a T);

    fn next(&mut self) -> Option<Self::Item> {
        if self.leaf.is_empty() {
            self.leaf = leaf_from(&self.map.root, self.next?, 0)?;
        }
        let (entry, rest) = self.leaf.split_first()?;
        let key = u128::from_be_bytes(entry.key);
        (self.leaf, self.next) = (rest, key.checked_add(1));
        Some((key, &entry.record))
    }
}

fn entry_hash<T: Digestible>(key: &[u8; 16], record: &T) -> u64 {
    record_hash(0, &(u128::from_be_bytes(*key), record))
}

const fn key_digit(key: u128, depth: u32) -> usize {
    (key >> (4 * (KEY_DIGITS - 1 - depth))) as usize % BRANCH_WIDTH
}

/// Returns the index of `key` in a leaf, or its insertion point. Random keys are evenly
/// distributed, so this estimates the position from the key's next 16 bits and scans from there. A
/// binary search would touch a new cache line at each step.
fn search_leaf<T>(entries: &[Entry<T>], key: u128, depth: u32) -> Result<usize, usize> {
    let bytes = key.to_be_bytes();
    let next = key.checked_shl(4 * depth).unwrap_or_default() >> (u128::BITS - 16);
    let mut at = (next as usize * entries.len()) >> 16;
    while at > 0 && entries[at - 1].key >= bytes {
        at -= 1;
    }
    while at < entries.len() && entries[at].key < bytes {
        at += 1;
    }
    match entries.get(at) {
        Some(entry) if entry.key == bytes => Ok(at),
        _ => Err(at),
    }
}

fn insert<T: Clone>(tree: &mut Tree<T>, key: u128, entry: Entry<T>, depth: u32) {
    match tree {
        Tree::Empty => *tree = Tree::Leaf(Arc::new([entry])),
        Tree::Branch(children) => {
            insert(&mut Arc::make_mut(children)[key_digit(key, depth)], key, entry, depth + 1);
        }
        Tree::Leaf(entries) => match search_leaf(entries, key, depth) {
            Ok(_) => unreachable!("inserted a key that already exists"),
            Err(_) if entries.len() >= LEAF_MAX => {
                *tree = Tree::Branch(Arc::new(split(entries, depth)));
                insert(tree, key, entry, depth);
            }
            Err(at) => {
                let (before, after) = entries.split_at(at);
                let before = before.iter().cloned().chain(core::iter::once(entry));
                *entries = before.chain(after.iter().cloned()).collect();
            }
        },
    }
}

/// Splits a full leaf's records by their digit at this depth.
fn split<T: Clone>(entries: &[Entry<T>], depth: u32) -> [Tree<T>; BRANCH_WIDTH] {
    let mut rest = entries;
    core::array::from_fn(|wanted| {
        let same = |entry: &Entry<T>| key_digit(u128::from_be_bytes(entry.key), depth) == wanted;
        let (matching, others) = rest.split_at(rest.partition_point(same));
        rest = others;
        if matching.is_empty() { Tree::Empty } else { Tree::Leaf(matching.into()) }
    })
}

fn remove<T: Clone>(tree: &mut Tree<T>, key: u128, depth: u32) -> Option<T> {
    match tree {
        Tree::Empty => None,
        Tree::Branch(children) => {
            let children = Arc::make_mut(children);
            let record = remove(&mut children[key_digit(key, depth)], key, depth + 1);
            if children.iter().all(|child| matches!(child, Tree::Empty)) {
                *tree = Tree::Empty;
            }
            record
        }
        Tree::Leaf(entries) => {
            let at = search_leaf(entries, key, depth).ok()?;
            let record = entries[at].record.clone();
            if entries.len() == 1 {
                *tree = Tree::Empty;
            } else {
                let (before, after) = (&entries[..at], &entries[at + 1..]);
                *entries = before.iter().chain(after).cloned().collect();
            }
            Some(record)
        }
    }
}

/// Returns the entries whose key is at least `key`, from the first leaf that has such entries.
fn leaf_from<T>(tree: &Tree<T>, key: u128, depth: u32) -> Option<&[Entry<T>]> {
    match tree {
        Tree::Empty => None,
        Tree::Leaf(entries) => {
            let at = search_leaf(entries, key, depth).unwrap_or_else(|at| at);
            (at < entries.len()).then(|| &entries[at..])
        }
        Tree::Branch(children) => {
            let wanted = key_digit(key, depth);
            leaf_from(&children[wanted], key, depth + 1).or_else(|| {
                let later = &children[wanted + 1..];
                later.iter().find_map(|child| leaf_from(child, 0, depth + 1))
            })
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::collections::BTreeMap;
    use alloc::vec::Vec;
    use proptest::prelude::*;

    #[derive(Clone, Debug)]
    enum Step {
        Put(u128, u32),
        Change(u128, u32),
        Remove(u128),
        Clone,
    }

    fn steps() -> impl Strategy<Value = Vec<Step>> {
        // Random keys, keys with a long common prefix, and the minimum and maximum.
        let key = prop_oneof![
            4 => any::<u128>(),
            4 => (0..200_u128).prop_map(|low| (7 << 100) | low),
            1 => Just(0),
            1 => Just(u128::MAX),
        ];
        let step = prop_oneof![
            6 => (key.clone(), any::<u32>()).prop_map(|(k, v)| Step::Put(k, v)),
            2 => (key.clone(), any::<u32>()).prop_map(|(k, v)| Step::Change(k, v)),
            2 => key.prop_map(Step::Remove),
            1 => Just(Step::Clone),
        ];
        proptest::collection::vec(step, 1..400)
    }

    proptest! {
        /// The map behaves like a `BTreeMap` under any sequence of operations, and clones never see
        /// later writes.
        #[test]
        fn persistent_map_behaves_like_a_map(steps in steps()) {
            let mut persistent = PersistentMap::<u32>::default();
            let mut map = BTreeMap::new();
            let mut clones = Vec::new();
            for step in steps {
                match step {
                    Step::Put(k, v) => {
                        if persistent.get(k).is_none() {
                            persistent.insert(k, v);
                            prop_assert_eq!(map.insert(k, v), None);
                        }
                    }
                    Step::Change(k, v) => {
                        let previous = persistent.update(k, |old| core::mem::replace(old, v));
                        prop_assert_eq!(
                            previous, map.get_mut(&k).map(|old| core::mem::replace(old, v))
                        );
                    }
                    Step::Remove(k) => prop_assert_eq!(persistent.remove(k), map.remove(&k)),
                    Step::Clone => clones.push((persistent.clone(), map.clone())),
                }
            }
            clones.push((persistent, map));
            for (persistent, map) in clones {
                prop_assert_eq!(persistent.len(), map.len() as u64);
                prop_assert_eq!(persistent.digest(), persistent.recomputed_digest());
                let listed: Vec<_> = persistent.iter_from(0).map(|(k, v)| (k, *v)).collect();
                prop_assert_eq!(listed, map.iter().map(|(k, v)| (*k, *v)).collect::<Vec<_>>());
                for from in [1, 7 << 100, (7 << 100) + 99, u128::MAX] {
                    let first = persistent.iter_from(from).next().map(|(k, _)| k);
                    prop_assert_eq!(first, map.range(from..).next().map(|(k, _)| *k));
                }
            }
        }
    }
}
