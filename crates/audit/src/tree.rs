//! The Merkle tree over the batches, hashed as in RFC 6962 §2.1.
//!
//! This is a custom implementation, because `ct-merkle` keeps all leaves in memory and depends on
//! another version of the digest traits. Here a cluster node stores the subtree hashes in its
//! on-disk index (one row per batch), and an auditor needs only the [`Frontier`].

use crate::chain::Hash;
use sha2::{Digest, Sha256};

/// Returns a batch's Merkle leaf hash, computed from its first and last revisions and from `head`,
/// the value of the hash chain after the batch. `head` already covers the batch's bytes, so a proof
/// does not need to include them.
#[must_use]
pub fn leaf_hash(first: u64, last: u64, head: &Hash) -> Hash {
    let mut bytes = [0; 49];
    bytes[1..9].copy_from_slice(&first.to_le_bytes());
    bytes[9..17].copy_from_slice(&last.to_le_bytes());
    bytes[17..].copy_from_slice(head);
    Sha256::digest(bytes).into()
}

/// Returns the parent hash of two sibling subtrees.
pub(crate) fn parent_hash(left: &Hash, right: &Hash) -> Hash {
    let mut bytes = [1; 65];
    bytes[1..33].copy_from_slice(left);
    bytes[33..].copy_from_slice(right);
    Sha256::digest(bytes).into()
}

/// An append-only tree that stores only its peaks: the roots of its complete subtrees, largest
/// first, one for each set bit of its size.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Frontier {
    size: u64,
    peaks: Vec<Hash>,
}

impl Frontier {
    /// Creates a tree from its size and peaks. Returns `None` if the number of peaks does not match
    /// the size.
    #[must_use]
    pub fn new(size: u64, peaks: Vec<Hash>) -> Option<Self> {
        (peaks.len() == size.count_ones() as usize).then_some(Self { size, peaks })
    }

    /// Returns the number of leaves.
    #[must_use]
    pub const fn size(&self) -> u64 {
        self.size
    }

    /// Returns the peaks, largest first.
    #[must_use]
    pub fn peaks(&self) -> &[Hash] {
        &self.peaks
    }

    /// Adds a leaf and calls `on_complete` with the root of every subtree that the leaf completes,
    /// from the leaf upwards. The caller must store these hashes to serve proofs.
    pub fn push(&mut self, leaf: Hash, mut on_complete: impl FnMut(&Hash)) {
        let mut top = leaf;
        on_complete(&top);
        for _ in 0..self.size.trailing_ones() {
            let left = self.peaks.pop().expect("there is a peak for each bit of the size");
            top = parent_hash(&left, &top);
            on_complete(&top);
        }
        self.peaks.push(top);
        self.size += 1;
        debug_assert_eq!(self.peaks.len(), self.size.count_ones() as usize);
    }

    /// Returns the root. For an empty tree, this is the SHA-256 of the empty string.
    #[must_use]
    pub fn root(&self) -> Hash {
        let mut peaks = self.peaks.iter().rev();
        let Some(last) = peaks.next() else {
            return Sha256::digest([]).into();
        };
        peaks.fold(*last, |right, left| parent_hash(left, &right))
    }
}
