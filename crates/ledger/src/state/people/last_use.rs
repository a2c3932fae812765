//! An index of patient details by their last use. Derived from the details.

use crate::collections::persistent_map::PersistentMap;
use crate::model::{Moment, PersonId};
use alloc::vec::Vec;

/// Times are not random keys, so smaller leaves would often be nearly empty.
const LEAF_MAX: usize = 96;

/// The number of keys that are added to a new index at once.
const KEYS_PER_BATCH: usize = 8_192;

/// A key is a time followed by the first half of a person's ID. Its value counts the people who
/// share it.
#[derive(Clone, Debug, Default)]
pub(super) struct LastUseIndex(PersistentMap<u32, LEAF_MAX>);

impl LastUseIndex {
    pub fn insert(&mut self, time: Moment, person: PersonId) {
        let key = key(time, person);
        if self.0.update(key, |count| *count += 1).is_none() {
            self.0.insert(key, 1);
        }
    }

    pub fn remove(&mut self, time: Moment, person: PersonId) {
        let key = key(time, person);
        if let Some(count @ 2..) = self.0.remove(key) {
            self.0.insert(key, count - 1);
        }
    }

    /// Returns the earliest time, and the first half of the lowest ID that was last used then.
    pub fn oldest(&self) -> Option<(Moment, u64)> {
        let (key, _) = self.0.iter_from(0).next()?;
        Some((time_of(key), key as u64))
    }

    /// Counts the people whose last use was before a time.
    pub fn count_before(&self, time: Moment) -> u64 {
        let earlier = self.0.iter_from(0).take_while(|(key, _)| time_of(*key) < time);
        earlier.map(|(_, count)| u64::from(*count)).sum()
    }

    /// Builds the index of `count` people.
    pub fn build(count: usize, uses: impl Iterator<Item = (Moment, PersonId)>) -> Self {
        let mut keys = Vec::with_capacity(count);
        keys.extend(uses.map(|(time, person)| key(time, person)));
        keys.sort_unstable();

        let mut index = Self::default();
        let mut entries = keys.chunk_by(u128::eq).map(|run| (run[0], run.len() as u32)).peekable();
        while entries.peek().is_some() {
            index.0.append(entries.by_ref().take(KEYS_PER_BATCH));
        }
        index
    }
}

impl PartialEq for LastUseIndex {
    fn eq(&self, other: &Self) -> bool {
        self.0.iter_from(0).eq(other.0.iter_from(0))
    }
}

fn key(time: Moment, person: PersonId) -> u128 {
    u128::from(time.micros()) << u64::BITS | person.key() >> u64::BITS
}

const fn time_of(key: u128) -> Moment {
    Moment::from_micros((key >> u64::BITS) as u64)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::collections::BTreeSet;
    use core::num::NonZeroU128;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn index_behaves_like_a_set_when_ids_share_their_first_half(
            steps in proptest::collection::vec((0..4_u64, 0..3_u128, 1..4_u128), 1..100),
        ) {
            let mut index = LastUseIndex::default();
            let mut set = BTreeSet::new();
            for (seconds, high, low) in steps {
                let time = Moment::from_seconds(seconds);
                let person = PersonId(NonZeroU128::new(high << 64 | low).unwrap());
                if set.remove(&(time, person)) {
                    index.remove(time, person);
                } else {
                    set.insert((time, person));
                    index.insert(time, person);
                }

                let oldest = set.first().map(|(time, person)| (*time, (person.key() >> 64) as u64));
                let earlier = set.iter().filter(|(other, _)| *other < time).count();
                prop_assert_eq!(index.oldest(), oldest);
                prop_assert_eq!(index.count_before(time), earlier as u64);
            }
            prop_assert_eq!(index, LastUseIndex::build(set.len(), set.into_iter()));
        }
    }
}
