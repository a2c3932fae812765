//! A persistent ordered map for hundreds of millions of small records with random 128-bit keys.
//! Clones take constant time and updates are copy-on-write.
//!
//! It is a radix tree, which random keys keep balanced. Leaves have no spare capacity, so the
//! memory overhead per record is small.

use super::visits;
use crate::digest::{Digest, Digestible, record_hash};
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::hint::black_box;

/// Children of a branch: one for each value of a four-bit digit.
const BRANCH_WIDTH: usize = 16;

/// The number of four-bit digits in a key. It is also the tree's maximum depth, at which a leaf
/// holds a single record.
const KEY_DIGITS: u32 = 32;

/// A map with random keys and an incrementally maintained digest. A leaf with more than `LEAF_MAX`
/// records is split into a branch. Every write copies one leaf, but larger leaves use less memory.
#[derive(Debug)]
pub struct PersistentMap<T, const LEAF_MAX: usize = 48> {
    root: Tree<T>,
    len: u64,
    digest: Digest,
}

#[derive(Debug)]
enum Tree<T> {
    Empty,
    Branch(triomphe::Arc<[Self; BRANCH_WIDTH]>),
    Leaf(Arc<[Entry<T>]>),
}

/// A record and its key. The key is stored as big-endian bytes to avoid alignment padding.
#[derive(Clone, Debug)]
struct Entry<T> {
    key: [u8; 16],
    record: T,
}

impl<T> Entry<T> {
    const fn key(&self) -> u128 {
        u128::from_be_bytes(self.key)
    }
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

impl<T, const LEAF_MAX: usize> Clone for PersistentMap<T, LEAF_MAX> {
    fn clone(&self) -> Self {
        Self { root: self.root.clone(), len: self.len, digest: self.digest }
    }
}

impl<T, const LEAF_MAX: usize> Default for PersistentMap<T, LEAF_MAX> {
    fn default() -> Self {
        Self { root: Tree::Empty, len: 0, digest: Digest::default() }
    }
}

impl<T: Clone + Digestible, const LEAF_MAX: usize> PersistentMap<T, LEAF_MAX> {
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
        visits::record();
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
        insert(&mut self.root, key, entry, 0, LEAF_MAX);
    }

    /// Inserts many records at once. It is much faster than inserting each, because it builds each
    /// leaf only once.
    ///
    /// # Panics
    /// Unless the keys ascend and are greater than all keys in the map.
    pub fn append(&mut self, records: impl Iterator<Item = (u128, T)>) {
        let entries: Vec<_> =
            records.map(|(key, record)| Entry { key: key.to_be_bytes(), record }).collect();
        let Some(first) = entries.first() else { return };
        assert!(
            entries.is_sorted_by(|one, next| one.key() < next.key())
                && self.iter_from(first.key()).next().is_none(),
            "appended keys must ascend"
        );
        let hashes = entries.iter().map(|entry| entry_hash(&entry.key, &entry.record));
        self.digest = hashes.fold(self.digest, Digest::plus);
        self.len += entries.len() as u64;
        append(&mut self.root, &entries, 0, LEAF_MAX);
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
                    tree = &mut triomphe::Arc::make_mut(children)[key_digit(key, depth)]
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
        Iter { root: &self.root, leaf: &[], next: Some(key), fixed_digits: 0 }
    }

    /// Iterates in order over the records whose key has `prefix` as its high half. Each comes with
    /// the low half of its key.
    pub fn with_prefix(&self, prefix: u64) -> impl Iterator<Item = (u64, &T)> {
        let next = Some(u128::from(prefix) << u64::BITS);
        Iter { root: &self.root, leaf: &[], next, fixed_digits: KEY_DIGITS / 2 }
            .take_while(move |(key, _)| (key >> u64::BITS) as u64 == prefix)
            .map(|(key, record)| (key as u64, record))
    }

    /// Returns a map of the records that `earlier` does not have, or that `is_same` finds changed.
    /// If `earlier` is a former clone of this map, the time follows the number of changes.
    #[must_use]
    pub fn changed_since(&self, earlier: &Self, is_same: impl Fn(&T, &T) -> bool) -> Self {
        let mut changed = Self::default();
        visit_unshared(&self.root, Some(&earlier.root), &mut |entry| {
            if earlier.get(entry.key()).is_none_or(|former| !is_same(former, &entry.record)) {
                changed.insert(entry.key(), entry.record.clone());
            }
        });
        changed
    }

    /// Loads the paths to these keys into the CPU cache. It descends one level at a time for all
    /// keys, so that their cache misses overlap.
    pub fn prefetch(&self, keys: impl Iterator<Item = u128>) {
        if self.is_empty() {
            return;
        }
        let mut paths: Vec<_> = keys.map(|key| (key, &self.root)).collect();
        let mut depth = 0;
        while !paths.is_empty() {
            paths.retain_mut(|(key, tree)| match tree {
                Tree::Empty => false,
                Tree::Branch(children) => {
                    black_box(children.is_unique());
                    *tree = &children[key_digit(*key, depth)];
                    black_box(matches!(tree, Tree::Empty));
                    true
                }
                Tree::Leaf(entries) => {
                    let last = entries.len() - 1;
                    let positions = [0, estimated_position(entries, *key, depth), last];
                    black_box(positions.map(|at| entries[at].key[0]));
                    false
                }
            });
            depth += 1;
        }
    }
}

/// Builds a set from keys in any order, with or without duplicates.
impl<const LEAF_MAX: usize> FromIterator<u128> for PersistentMap<(), LEAF_MAX> {
    fn from_iter<I: IntoIterator<Item = u128>>(keys: I) -> Self {
        // Sort the keys in groups that share their first byte. A group fits the CPU's cache better,
        // and its memory is reused for the tree.
        let mut groups = alloc::vec![Vec::new(); 256];
        keys.into_iter().for_each(|key| groups[usize::from(key.to_be_bytes()[0])].push(key));
        let mut set = Self::default();
        for mut group in groups {
            group.sort_unstable();
            group.dedup();
            set.append(group.into_iter().map(|key| (key, ())));
        }
        set
    }
}

struct Iter<'a, T> {
    root: &'a Tree<T>,
    /// The remaining entries of the current leaf.
    leaf: &'a [Entry<T>],
    /// The key at which to search for the next leaf.
    next: Option<u128>,
    /// The number of leading digits that every wanted key shares with `next`.
    fixed_digits: u32,
}

impl<'a, T> Iterator for Iter<'a, T> {
    type Item = (u128, &'a T);

    fn next(&mut self) -> Option<Self::Item> {
        visits::record();
        if self.leaf.is_empty() {
            self.leaf = leaf_from(self.root, self.next?, 0, self.fixed_digits)?;
        }
        let (entry, rest) = self.leaf.split_first()?;
        let key = entry.key();
        self.leaf = rest;
        self.next = key.checked_add(1);
        Some((key, &entry.record))
    }
}

/// Visits the entries of `tree`, except in the subtrees that it shares with `other`.
fn visit_unshared<T>(tree: &Tree<T>, other: Option<&Tree<T>>, visit: &mut impl FnMut(&Entry<T>)) {
    match (tree, other) {
        (Tree::Empty, _) => {}
        (Tree::Leaf(own), Some(Tree::Leaf(other))) if Arc::ptr_eq(own, other) => {}
        (Tree::Leaf(own), _) => own.iter().for_each(visit),
        (Tree::Branch(own), Some(Tree::Branch(other))) => {
            if !triomphe::Arc::ptr_eq(own, other) {
                for (own, other) in own.iter().zip(other.iter()) {
                    visit_unshared(own, Some(other), visit);
                }
            }
        }
        (Tree::Branch(own), _) => own.iter().for_each(|own| visit_unshared(own, None, visit)),
    }
}

fn entry_hash<T: Digestible>(key: &[u8; 16], record: &T) -> u64 {
    record_hash(0, &(u128::from_be_bytes(*key), record))
}

const fn key_digit(key: u128, depth: u32) -> usize {
    (key >> (4 * (KEY_DIGITS - 1 - depth))) as usize % BRANCH_WIDTH
}

/// Estimates a key's index in a leaf from its next 16 bits, as random keys are evenly distributed.
fn estimated_position<T>(entries: &[Entry<T>], key: u128, depth: u32) -> usize {
    let next = key.checked_shl(4 * depth).unwrap_or_default() >> (u128::BITS - 16);
    (next as usize * entries.len()) >> 16
}

/// Returns the index of `key` in a leaf, or its insertion point. It scans from the estimated
/// position, because a binary search would touch a new cache line at each step.
fn search_leaf<T>(entries: &[Entry<T>], key: u128, depth: u32) -> Result<usize, usize> {
    let mut at = estimated_position(entries, key, depth);
    while at > 0 && entries[at - 1].key() >= key {
        at -= 1;
    }
    while at < entries.len() && entries[at].key() < key {
        at += 1;
    }
    match entries.get(at) {
        Some(entry) if entry.key() == key => Ok(at),
        _ => Err(at),
    }
}

fn insert<T: Clone>(tree: &mut Tree<T>, key: u128, entry: Entry<T>, depth: u32, leaf_max: usize) {
    match tree {
        Tree::Empty => *tree = Tree::Leaf(Arc::new([entry])),
        Tree::Branch(children) => {
            let child = &mut triomphe::Arc::make_mut(children)[key_digit(key, depth)];
            insert(child, key, entry, depth + 1, leaf_max);
        }
        Tree::Leaf(entries) => match search_leaf(entries, key, depth) {
            Ok(_) => unreachable!("inserted a key that already exists"),
            Err(_) if entries.len() >= leaf_max => {
                *tree = split(entries, depth);
                insert(tree, key, entry, depth, leaf_max);
            }
            Err(at) => {
                let (before, after) = entries.split_at(at);
                let before = before.iter().cloned().chain(core::iter::once(entry));
                *entries = before.chain(after.iter().cloned()).collect();
            }
        },
    }
}

/// Adds sorted entries whose keys are greater than all keys in `tree`.
fn append<T: Clone>(tree: &mut Tree<T>, entries: &[Entry<T>], depth: u32, leaf_max: usize) {
    let existing = match tree {
        _ if entries.is_empty() => return,
        Tree::Empty => &[][..],
        Tree::Leaf(existing) => existing,
        Tree::Branch(children) => {
            let parts = group_by_digit(entries, depth);
            for (child, part) in triomphe::Arc::make_mut(children).iter_mut().zip(parts) {
                append(child, part, depth + 1, leaf_max);
            }
            return;
        }
    };
    if existing.len() + entries.len() <= leaf_max {
        *tree = Tree::Leaf(existing.iter().chain(entries).cloned().collect());
    } else {
        *tree = split(existing, depth);
        append(tree, entries, depth, leaf_max);
    }
}

/// Turns a leaf's entries into a branch at this depth.
fn split<T: Clone>(entries: &[Entry<T>], depth: u32) -> Tree<T> {
    let leaf = |part: &[Entry<T>]| match part {
        [] => Tree::Empty,
        part => Tree::Leaf(part.into()),
    };
    Tree::Branch(triomphe::Arc::new(group_by_digit(entries, depth).map(leaf)))
}

/// Groups sorted entries by their digit at this depth.
fn group_by_digit<T>(mut entries: &[Entry<T>], depth: u32) -> [&[Entry<T>]; BRANCH_WIDTH] {
    core::array::from_fn(|digit| {
        let count = entries.partition_point(|entry| key_digit(entry.key(), depth) == digit);
        entries.split_off(..count).unwrap_or_default()
    })
}

fn remove<T: Clone>(tree: &mut Tree<T>, key: u128, depth: u32) -> Option<T> {
    match tree {
        Tree::Empty => None,
        Tree::Branch(children) => {
            let children = triomphe::Arc::make_mut(children);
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
                let before = &entries[..at];
                let after = &entries[at + 1..];
                *entries = before.iter().chain(after).cloned().collect();
            }
            Some(record)
        }
    }
}

/// Returns the entries whose key is at least `key`, from the first leaf that has such entries.
/// It skips subtrees that differ from `key` in the first `fixed_digits` digits.
fn leaf_from<T>(tree: &Tree<T>, key: u128, depth: u32, fixed_digits: u32) -> Option<&[Entry<T>]> {
    match tree {
        Tree::Empty => None,
        Tree::Leaf(entries) => {
            let at = search_leaf(entries, key, depth).unwrap_or_else(|at| at);
            (at < entries.len()).then(|| &entries[at..])
        }
        Tree::Branch(children) => {
            let wanted = key_digit(key, depth);
            let later = if depth < fixed_digits { &[] } else { &children[wanted + 1..] };
            leaf_from(&children[wanted], key, depth + 1, fixed_digits).or_else(|| {
                later.iter().find_map(|child| leaf_from(child, 0, depth + 1, fixed_digits))
            })
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::collections::BTreeMap;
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
        #[test]
        fn appending_in_batches_equals_inserting(steps in steps(), batch in 1..100_usize) {
            let puts = steps.into_iter().filter_map(|step| match step {
                Step::Put(key, value) => Some((key, value)),
                _ => None,
            });
            let records = Vec::from_iter(BTreeMap::from_iter(puts));
            let mut appended = PersistentMap::<u32, 4>::default();
            records.chunks(batch).for_each(|part| appended.append(part.iter().copied()));
            let mut inserted = PersistentMap::<u32, 4>::default();
            for (key, value) in &records {
                inserted.insert(*key, *value);
                prop_assert_eq!(appended.get(*key), Some(value));
            }
            prop_assert!(appended.iter_from(0).eq(inserted.iter_from(0)));
            prop_assert_eq!(appended.len(), inserted.len());
            prop_assert_eq!(appended.digest(), inserted.digest());
        }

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
            for (earlier, earlier_map) in &clones {
                let changed = persistent.changed_since(earlier, u32::eq);
                let expected = map.iter().filter(|(k, v)| earlier_map.get(k) != Some(v));
                prop_assert!(changed.iter_from(0).eq(expected.map(|(k, v)| (*k, v))));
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
                persistent.prefetch(map.keys().copied().chain([0, 1, u128::MAX]));
                for prefix in map.keys().map(|key| (key >> 64) as u64).chain([0, 1, u64::MAX]) {
                    let same = map.keys().filter(|key| (*key >> 64) as u64 == prefix);
                    let found = persistent.with_prefix(prefix).map(|(suffix, _)| suffix);
                    prop_assert!(found.eq(same.map(|key| *key as u64)));
                }
            }
        }
    }
}
