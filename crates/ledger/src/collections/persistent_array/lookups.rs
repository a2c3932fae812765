//! Looks up many records at once, so that their cache misses overlap.

use super::{Node, PersistentArray, child_index, index_in_leaf, overflow_bits};
use crate::collections::hint::hint;
use alloc::vec::Vec;

/// The number of lookups that need no reallocation.
const LOOKUPS_TYPICAL: usize = 32;

/// Lookups in one array, which descend its tree together. To overlap the lookups in several arrays,
/// step them in turn.
pub(crate) struct Lookups<'a, T, const LEAF: usize = 16> {
    /// Each record's index, and the node that its lookup has reached.
    paths: Vec<(u64, &'a Option<Node<T, LEAF>>)>,
    /// The number of levels that are left to read, including the leaves.
    levels: u32,
}

impl<T, const LEAF: usize> PersistentArray<T, LEAF> {
    /// Starts to look up the records at these indexes.
    pub(crate) fn lookups(&self, numbers: impl Iterator<Item = u64>) -> Lookups<'_, T, LEAF> {
        let held = numbers.filter(|number| overflow_bits::<LEAF>(*number, self.height) == 0);
        let mut paths = Vec::with_capacity(LOOKUPS_TYPICAL);
        paths.extend(held.map(|number| (number, &self.root)));
        Lookups { paths, levels: self.height + 1 }
    }
}

impl<'a, T, const LEAF: usize> Lookups<'a, T, LEAF> {
    /// Reads one level, and starts to load the next one into the CPU cache. Returns `false` if no
    /// level was left.
    pub fn step(&mut self) -> bool {
        let Some(height) = self.levels.checked_sub(1) else { return false };
        self.levels = height;
        for (number, node) in &mut self.paths {
            match node {
                Some(Node::Branch(children)) => {
                    *node = &children[child_index::<LEAF>(*number, height)];
                    hint(*node);
                }
                Some(Node::Leaf(records)) => hint(&records[index_in_leaf::<LEAF>(*number)]),
                None => {}
            }
        }
        true
    }

    /// Reads the remaining levels. Returns the records that exist, in the requested order.
    pub fn finish(&mut self) -> impl Iterator<Item = &'a T> + Clone {
        while self.step() {}
        self.paths.iter().filter_map(|(number, node)| match node {
            Some(Node::Leaf(records)) => records[index_in_leaf::<LEAF>(*number)].as_ref(),
            _ => None,
        })
    }
}
