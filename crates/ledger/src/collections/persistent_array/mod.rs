//! A persistent array of records with dense keys, constant-time clones and copy-on-write updates.
//! The published view, the checkpoint and the working state are clones of one another, so readers
//! and the writer never block each other.

mod lookups;

pub(crate) use lookups::Lookups;

use super::visits;
use crate::digest::{Digest, Digestible, record_hash};
use triomphe::Arc;

/// Children per branch. The number is small because copying a branch updates each child's reference
/// count, and each update may miss the CPU cache. Reads therefore traverse more levels, but the
/// upper levels stay cached.
const BRANCH_WIDTH: usize = 16;

const _: () = assert!(BRANCH_WIDTH.is_power_of_two());

/// An array of records with an incrementally maintained digest. `LEAF` is the number of records
/// that are stored and copied together: choose a large value for small, plain records, and 1 for
/// records that are costly to clone.
#[derive(Debug)]
pub struct PersistentArray<T, const LEAF: usize = 16> {
    root: Option<Node<T, LEAF>>,
    /// The number of branch levels above the leaves.
    height: u32,
    len: u64,
    digest: Digest,
}

/// A pointer to a subtree. The variant is stored in the parent, so a lookup reads one cache line at
/// each level, and a branch stays small however large the leaves are.
#[derive(Debug)]
enum Node<T, const LEAF: usize> {
    Branch(Arc<[Option<Self>; BRANCH_WIDTH]>),
    Leaf(Arc<[Option<T>; LEAF]>),
}

impl<T, const LEAF: usize> Clone for Node<T, LEAF> {
    fn clone(&self) -> Self {
        match self {
            Self::Branch(children) => Self::Branch(children.clone()),
            Self::Leaf(records) => Self::Leaf(records.clone()),
        }
    }
}

impl<T, const LEAF: usize> Clone for PersistentArray<T, LEAF> {
    fn clone(&self) -> Self {
        Self { root: self.root.clone(), height: self.height, len: self.len, digest: self.digest }
    }
}

impl<T, const LEAF: usize> Default for PersistentArray<T, LEAF> {
    fn default() -> Self {
        Self { root: None, height: 0, len: 0, digest: Digest::default() }
    }
}

impl<T: Clone + Digestible, const LEAF: usize> PersistentArray<T, LEAF> {
    /// Returns the number of records.
    #[must_use]
    pub const fn len(&self) -> u64 {
        self.len
    }

    /// Whether the array has no records.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Overrides the length, so that a test can reach a limit of millions of records without
    /// inserting them.
    #[cfg(test)]
    pub const fn set_len_for_test(&mut self, len: u64) {
        self.len = len;
    }

    /// Returns the sum of the record hashes.
    #[must_use]
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// Recomputes the digest from all records, for comparison with [`PersistentArray::digest`].
    #[must_use]
    pub fn recomputed_digest(&self) -> Digest {
        self.iter_from(0)
            .fold(Digest::default(), |sum, (number, record)| sum.plus(record_hash(number, record)))
    }

    /// Returns the record at index `number`, if any.
    #[must_use]
    pub fn get(&self, number: u64) -> Option<&T> {
        visits::record();
        if overflow_bits::<LEAF>(number, self.height) > 0 {
            return None;
        }
        let mut node = self.root.as_ref()?;
        let mut height = self.height;
        loop {
            match node {
                Node::Branch(children) => {
                    node = children[child_index::<LEAF>(number, height)].as_ref()?;
                    height -= 1;
                }
                Node::Leaf(records) => return records[index_in_leaf::<LEAF>(number)].as_ref(),
            }
        }
    }

    /// Inserts a record at an unused index.
    ///
    /// # Panics
    /// If the index is occupied, since IDs are never reused.
    pub fn insert(&mut self, number: u64, record: T) {
        while self.root.is_some() && overflow_bits::<LEAF>(number, self.height) > 0 {
            self.grow();
        }
        if self.root.is_none() {
            while overflow_bits::<LEAF>(number, self.height) > 0 {
                self.height += 1;
            }
        }
        self.digest = self.digest.plus(record_hash(number, &record));
        self.len += 1;
        let mut height = self.height;
        let mut node = self.root.get_or_insert_with(|| Node::empty(height));
        loop {
            match node {
                Node::Branch(children) => {
                    let next = &mut Arc::make_mut(children)[child_index::<LEAF>(number, height)];
                    height -= 1;
                    node = next.get_or_insert_with(|| Node::empty(height));
                }
                Node::Leaf(records) => {
                    let place = &mut Arc::make_mut(records)[index_in_leaf::<LEAF>(number)];
                    assert!(place.is_none(), "record {number} already exists");
                    *place = Some(record);
                    return;
                }
            }
        }
    }

    /// Applies `change` to the record at index `number`. Returns `None` if there is no such record.
    pub fn update<R>(&mut self, number: u64, change: impl FnOnce(&mut T) -> R) -> Option<R> {
        let (before, result, after) = self.update_derived(number, |record| {
            (record_hash(number, record), change(record), record_hash(number, record))
        })?;
        self.digest = self.digest.minus(before).plus(after);
        Some(result)
    }

    /// Updates a record without recomputing its hash. `change` must therefore modify only `Derived`
    /// fields, which the hash excludes.
    pub fn update_derived<R>(
        &mut self,
        number: u64,
        change: impl FnOnce(&mut T) -> R,
    ) -> Option<R> {
        let leaf = find_leaf(self.root.as_mut()?, self.height, number)?;
        Some(change(leaf[index_in_leaf::<LEAF>(number)].as_mut()?))
    }

    /// Removes a record, and any leaves and branches that become empty.
    pub fn remove(&mut self, number: u64) -> Option<T> {
        let root = self.root.as_mut()?;
        let leaf = find_leaf(root, self.height, number)?;
        let record = leaf[index_in_leaf::<LEAF>(number)].take()?;
        let is_leaf_empty = leaf.iter().rev().all(Option::is_none);
        self.digest = self.digest.minus(record_hash(number, &record));
        self.len -= 1;
        if is_leaf_empty && prune(root, self.height, number) {
            self.root = None;
        }
        Some(record)
    }

    /// Iterates over the records in index order, starting at index `number`.
    pub fn iter_from(&self, number: u64) -> impl Iterator<Item = (u64, &T)> {
        Iter { array: self, leaf: None, next: number }
    }

    fn grow(&mut self) {
        let mut children = [const { None }; BRANCH_WIDTH];
        children[0] = self.root.take();
        self.root = Some(Node::Branch(Arc::new(children)));
        self.height += 1;
    }

    /// Returns the leaf that contains index `number`, or else the next existing leaf, together with
    /// the index at which that leaf starts.
    fn leaf_from(&self, number: u64) -> Option<(u64, &[Option<T>; LEAF])> {
        let root = self.root.as_ref()?;
        if overflow_bits::<LEAF>(number, self.height) > 0 {
            return None;
        }
        find_leaf_from(root, self.height, number)
    }
}

struct Iter<'a, T, const LEAF: usize> {
    array: &'a PersistentArray<T, LEAF>,
    leaf: Option<(u64, &'a [Option<T>; LEAF])>,
    next: u64,
}

impl<'a, T: Clone + Digestible, const LEAF: usize> Iterator for Iter<'a, T, LEAF> {
    type Item = (u64, &'a T);

    fn next(&mut self) -> Option<Self::Item> {
        visits::record();
        loop {
            let (first, records) = match self.leaf {
                Some(found) => found,
                None => {
                    let found = self.array.leaf_from(self.next)?;
                    self.next = self.next.max(found.0);
                    *self.leaf.insert(found)
                }
            };
            while self.next < first + LEAF as u64 {
                let number = self.next;
                self.next += 1;
                if let Some(record) = &records[index_in_leaf::<LEAF>(number)] {
                    return Some((number, record));
                }
            }
            self.leaf = None;
        }
    }
}

impl<T, const LEAF: usize> Node<T, LEAF> {
    #[cold]
    fn empty(height: u32) -> Self {
        if height == 0 {
            Self::Leaf(Arc::new([const { None }; LEAF]))
        } else {
            Self::Branch(Arc::new([const { None }; BRANCH_WIDTH]))
        }
    }

    fn is_empty(&self) -> bool {
        match self {
            Self::Branch(children) => children.iter().all(Option::is_none),
            Self::Leaf(records) => records.iter().all(Option::is_none),
        }
    }
}

/// Returns the bits of `number` that do not fit in a tree of this height; zero if it fits.
const fn overflow_bits<const LEAF: usize>(number: u64, height: u32) -> u64 {
    match (number / LEAF as u64).checked_shr(height * BRANCH_WIDTH.ilog2()) {
        Some(high_bits) => high_bits,
        None => 0,
    }
}

const fn child_index<const LEAF: usize>(number: u64, height: u32) -> usize {
    overflow_bits::<LEAF>(number, height - 1) as usize % BRANCH_WIDTH
}

const fn index_in_leaf<const LEAF: usize>(number: u64) -> usize {
    number as usize % LEAF
}

fn find_leaf<T: Clone, const LEAF: usize>(
    root: &mut Node<T, LEAF>,
    height: u32,
    number: u64,
) -> Option<&mut [Option<T>; LEAF]> {
    if overflow_bits::<LEAF>(number, height) > 0 {
        return None;
    }
    let mut node = root;
    let mut height = height;
    loop {
        match node {
            Node::Branch(children) => {
                node = Arc::make_mut(children)[child_index::<LEAF>(number, height)].as_mut()?;
                height -= 1;
            }
            Node::Leaf(records) => return Some(Arc::make_mut(records)),
        }
    }
}

/// Removes empty nodes on the path to `number`. Returns whether `node` itself is empty.
fn prune<T: Clone, const LEAF: usize>(node: &mut Node<T, LEAF>, height: u32, number: u64) -> bool {
    if let Node::Branch(children) = node {
        let slot = &mut Arc::make_mut(children)[child_index::<LEAF>(number, height)];
        if !slot.as_mut().is_some_and(|next| prune(next, height - 1, number)) {
            return false;
        }
        *slot = None;
    }
    node.is_empty()
}

/// Returns the first leaf below `node` that contains index `number` or a later one.
fn find_leaf_from<T, const LEAF: usize>(
    node: &Node<T, LEAF>,
    height: u32,
    number: u64,
) -> Option<(u64, &[Option<T>; LEAF])> {
    match node {
        Node::Leaf(records) => Some((number - index_in_leaf::<LEAF>(number) as u64, records)),
        Node::Branch(children) => {
            let shift = (height - 1) * BRANCH_WIDTH.ilog2();
            let later = children[child_index::<LEAF>(number, height)..].iter();
            later.zip(overflow_bits::<LEAF>(number, height - 1)..).find_map(|(child, position)| {
                let first = (position << shift) * LEAF as u64;
                find_leaf_from(child.as_ref()?, height - 1, number.max(first))
            })
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::collections::BTreeMap;
    use alloc::collections::btree_map::Entry;
    use alloc::vec::Vec;
    use proptest::prelude::*;

    #[derive(Clone, Debug)]
    enum Step {
        Put(u64, u32),
        Change(u64, u32),
        Remove(u64),
        Clone,
    }

    fn steps() -> impl Strategy<Value = Vec<Step>> {
        let number = prop_oneof![0..600_u64, 0..40_000_u64, Just(1_000_000_u64)];
        let step = prop_oneof![
            4 => (number.clone(), any::<u32>()).prop_map(|(n, v)| Step::Put(n, v)),
            2 => (number.clone(), any::<u32>()).prop_map(|(n, v)| Step::Change(n, v)),
            2 => number.prop_map(Step::Remove),
            1 => Just(Step::Clone),
        ];
        proptest::collection::vec(step, 1..200)
    }

    proptest! {
        /// The array behaves like a `BTreeMap` under any sequence of operations, and clones never
        /// see later writes.
        #[test]
        fn persistent_array_behaves_like_a_map(steps in steps()) {
            let mut array = PersistentArray::<u32>::default();
            let mut map = BTreeMap::new();
            let mut clones = Vec::new();
            for step in steps {
                match step {
                    Step::Put(n, v) => {
                        if let Entry::Vacant(vacant) = map.entry(n) {
                            vacant.insert(v);
                            array.insert(n, v);
                        }
                    }
                    Step::Change(n, v) => {
                        let previous = array.update(n, |old| core::mem::replace(old, v));
                        prop_assert_eq!(
                            previous, map.get_mut(&n).map(|old| core::mem::replace(old, v))
                        );
                    }
                    Step::Remove(n) => prop_assert_eq!(array.remove(n), map.remove(&n)),
                    Step::Clone => clones.push((array.clone(), map.clone())),
                }
            }
            clones.push((array, map));
            for (array, map) in clones {
                prop_assert_eq!(array.len(), map.len() as u64);
                prop_assert_eq!(array.digest(), array.recomputed_digest());
                let listed: Vec<_> = array.iter_from(0).map(|(n, v)| (n, *v)).collect();
                prop_assert_eq!(listed, map.iter().map(|(n, v)| (*n, *v)).collect::<Vec<_>>());
                let numbers = || map.keys().rev().copied().chain([0, 599, 1 << 40, u64::MAX]);
                let expected: Vec<_> = numbers().filter_map(|n| map.get(&n)).collect();
                prop_assert_eq!(Vec::from_iter(array.lookups(numbers()).finish()), expected);
                for from in [1, 17, 513, 20_000] {
                    let first = array.iter_from(from).next().map(|(n, _)| n);
                    prop_assert_eq!(first, map.range(from..).next().map(|(n, _)| *n));
                }
            }
        }
    }
}
