//! An index of live commitments by person. Derived from the commitments.
//!
//! It is a hash table that grows by one bucket at a time (linear hashing; Litwin, 1980), so a
//! booking reads one bucket, rarely allocates, and never waits for the table to be rebuilt.

use crate::collections::derived::Derived;
use crate::collections::hint::hint;
use crate::collections::persistent_array::PersistentArray;
use crate::digest::record_hash;
use crate::model::{CommitmentId, PersonId};
use alloc::vec::Vec;
use smallvec::SmallVec;

/// The average number of entries per bucket above which the table grows.
const LOAD_MAX: u64 = 3;

/// Sorted entries. A bucket that is next to be split has twice the average number.
type Bucket = SmallVec<OwnedCommitment, { 2 * LOAD_MAX as usize }>;

/// A commitment, and the hash of its person's ID. The ID is hashed because a cluster without a
/// policy accepts any ID, random or not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct OwnedCommitment {
    hash: u32,
    /// The commitment's ID, high half first. As a `u64`, it would add padding.
    id: [u32; 2],
}

impl OwnedCommitment {
    fn new(person: PersonId, id: CommitmentId) -> Self {
        Self { hash: hash_of(person), id: [(id.0 >> 32) as u32, id.0 as u32] }
    }

    fn commitment(&self) -> CommitmentId {
        CommitmentId(u64::from(self.id[0]) << 32 | u64::from(self.id[1]))
    }
}

/// The live commitments of each person.
#[derive(Clone, Debug, Default)]
pub(crate) struct CommitmentsByPerson {
    buckets: PersistentArray<Derived<Bucket>, 32>,
    len: u64,
}

impl CommitmentsByPerson {
    /// Returns a person's commitments, oldest first. If two IDs have the same hash, the result
    /// includes the other person's commitments; callers must check each commitment's person.
    pub fn candidates(&self, person: PersonId) -> impl Iterator<Item = CommitmentId> + use<'_> {
        let hash = hash_of(person);
        self.bucket(hash)
            .iter()
            .filter(move |entry| entry.hash == hash)
            .map(OwnedCommitment::commitment)
    }

    /// Starts to load these people's entries into the CPU cache.
    pub fn prefetch(&self, people: impl Iterator<Item = PersonId>) {
        let numbers = people.map(|person| self.bucket_number(hash_of(person)));
        self.buckets.lookups(numbers).finish().for_each(|bucket| hint(&bucket[..]));
    }

    pub fn contains(&self, person: PersonId, id: CommitmentId) -> bool {
        let entry = OwnedCommitment::new(person, id);
        self.bucket(entry.hash).binary_search(&entry).is_ok()
    }

    /// Returns the number of commitments.
    pub const fn len(&self) -> u64 {
        self.len
    }

    pub fn insert(&mut self, person: PersonId, id: CommitmentId) {
        if self.len >= self.buckets.len() * LOAD_MAX {
            self.add_bucket();
        }
        let entry = OwnedCommitment::new(person, id);
        self.buckets.update_derived(self.bucket_number(entry.hash), |bucket| {
            if let Err(at) = bucket.binary_search(&entry) {
                bucket.insert(at, entry);
                self.len += 1;
            }
        });
    }

    pub fn remove(&mut self, person: PersonId, id: CommitmentId) {
        let entry = OwnedCommitment::new(person, id);
        self.buckets.update_derived(self.bucket_number(entry.hash), |bucket| {
            if let Ok(at) = bucket.binary_search(&entry) {
                bucket.remove(at);
                self.len -= 1;
            }
        });
    }

    fn bucket(&self, hash: u32) -> &[OwnedCommitment] {
        self.buckets.get(self.bucket_number(hash)).map_or(&[], |bucket| bucket)
    }

    const fn bucket_number(&self, hash: u32) -> u64 {
        bucket_among(self.buckets.len(), hash)
    }

    /// Adds a bucket, and moves its entries from the bucket that has held them.
    fn add_bucket(&mut self) {
        let number = self.buckets.len();
        let bit = (number + 1).next_power_of_two() / 2;
        let moved = self.buckets.update_derived(number - bit, |bucket| {
            let entries = bucket.iter().copied();
            let (moved, kept) = entries.partition(|entry| u64::from(entry.hash) & bit != 0);
            bucket.0 = kept;
            moved
        });
        self.buckets.insert(number, Derived(moved.unwrap_or_default()));
    }
}

impl FromIterator<(PersonId, CommitmentId)> for CommitmentsByPerson {
    fn from_iter<I: IntoIterator<Item = (PersonId, CommitmentId)>>(pairs: I) -> Self {
        let mut entries: Vec<_> =
            pairs.into_iter().map(|(person, id)| OwnedCommitment::new(person, id)).collect();
        let count = (entries.len() as u64).div_ceil(LOAD_MAX);
        entries.sort_unstable_by_key(|entry| (bucket_among(count, entry.hash), *entry));
        entries.dedup();
        let mut index = Self { len: entries.len() as u64, ..Self::default() };
        let mut entries = entries.into_iter().peekable();
        for number in 0..count {
            let next = || entries.next_if(|entry| bucket_among(count, entry.hash) == number);
            index.buckets.insert(number, Derived(core::iter::from_fn(next).collect()));
        }
        index
    }
}

/// Returns the hash's low bits, or one bit fewer if that bucket is not among the first `count`.
const fn bucket_among(count: u64, hash: u32) -> u64 {
    let size = count.next_power_of_two();
    let number = hash as u64 & (size - 1);
    if number < count { number } else { number - size / 2 }
}

pub(crate) fn hash_of(person: PersonId) -> u32 {
    record_hash(0, &person) as u32
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::collections::BTreeSet;
    use core::num::NonZeroU128;
    use proptest::prelude::*;

    fn person(number: u8) -> PersonId {
        PersonId(NonZeroU128::MIN.saturating_add(number.into()))
    }

    proptest! {
        /// The index behaves like a set while it grows, and clones never see later writes.
        #[test]
        fn index_behaves_like_a_set(
            steps in proptest::collection::vec((0..60_u8, 0..12_u64, 0..4_u8), 1..800),
        ) {
            let mut index = CommitmentsByPerson::default();
            let mut set = BTreeSet::<(PersonId, CommitmentId)>::new();
            let mut clones = Vec::new();
            for (count, (number, id, action)) in steps.into_iter().enumerate() {
                // These IDs differ in both of their halves.
                let pair = (person(number), CommitmentId(id * 0x9000_0001));
                if count % 300 == 150 {
                    // As after a restart.
                    index = set.iter().copied().collect();
                }
                if action == 0 {
                    index.remove(pair.0, pair.1);
                    set.remove(&pair);
                } else {
                    index.insert(pair.0, pair.1);
                    set.insert(pair);
                }
                prop_assert_eq!(index.contains(pair.0, pair.1), action != 0);
                clones.extend((count % 100 == 0).then(|| (index.clone(), set.clone())));
            }
            clones.push((index, set));
            for (index, set) in clones {
                prop_assert_eq!(index.len(), set.len() as u64);
                for person in (0..60).map(person) {
                    let own = set.iter().filter(|(other, _)| *other == person).map(|(_, id)| *id);
                    prop_assert!(index.candidates(person).eq(own));
                }
            }
        }
    }
}
