//! Which live commitments rest on what. Derived from the commitments.

use crate::collections::persistent_map::PersistentMap;
use crate::model::{Basis, BasisKind, CommitmentId};

/// Bits of a key that are the commitment's number.
const COMMITMENT_BITS: u32 = 64;
/// More than there are kinds of right.
const KINDS: u64 = 8;

/// The live commitments that rest on each right, oldest first. A right and a commitment make one
/// key and there is nothing beside it, so that a leaf is copied as plain bytes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Resting(PersistentMap<()>);

impl Resting {
    /// The live commitments that rest on this, oldest first.
    pub fn on(
        &self,
        kind: BasisKind,
        reference: u64,
    ) -> impl Iterator<Item = CommitmentId> + use<'_> {
        let first = key(kind, reference, CommitmentId(0));
        let same = move |key: &u128| key >> COMMITMENT_BITS == first >> COMMITMENT_BITS;
        let keys = self.0.iter_from(first).map(|(key, ())| key).take_while(same);
        keys.map(|key| CommitmentId(key as u64))
    }

    pub fn contains(&self, id: CommitmentId, basis: &Basis) -> bool {
        self.0.get(key(basis.kind, basis.reference, id)).is_some()
    }

    /// How many live commitments rest on anything.
    pub const fn len(&self) -> u64 {
        self.0.len()
    }

    /// Notes that a live commitment rests on something, as it did not before.
    pub fn insert(&mut self, id: CommitmentId, basis: &Basis) {
        self.0.insert(key(basis.kind, basis.reference, id), ());
    }

    /// Notes that it does no longer.
    pub fn remove(&mut self, id: CommitmentId, basis: &Basis) {
        self.0.remove(key(basis.kind, basis.reference, id));
    }
}

/// The key of a right and a commitment. The right's number is spread, so that neighbours part at
/// the first digit: a persistent map is balanced by keys that look random.
const fn key(kind: BasisKind, reference: u64, id: CommitmentId) -> u128 {
    let right = reference.wrapping_mul(KINDS).wrapping_add(kind as u64);
    let spread = right.wrapping_mul(0x9e37_79b9_7f4a_7c15).reverse_bits();
    (spread as u128) << COMMITMENT_BITS | id.0 as u128
}
