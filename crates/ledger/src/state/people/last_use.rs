//! An index of patient details by their last use. Derived from the details.
//!
//! It divides the people into ranges of IDs, and has only the earliest time of each range. An entry
//! for each person would take half as much memory as their record.

use crate::collections::persistent_map::PersistentMap;
use crate::model::{DetailsRecord, Moment, PersonId};
use alloc::vec::Vec;
use core::num::NonZeroU128;
use imbl::OrdSet;

/// The low bits of an ID that vary within a range. The nation has about 120 people in each range.
const RANGE_BITS: u32 = u128::BITS - 20;

type Records = PersistentMap<DetailsRecord>;

/// The earliest time of each range that has a record, and the range's number.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LastUseIndex(OrdSet<(Moment, u32)>);

impl LastUseIndex {
    /// Applies a change to one person's record, and updates the index.
    pub fn change(
        &mut self,
        records: &mut Records,
        person: PersonId,
        change: impl FnOnce(&mut Records),
    ) {
        let range = range_of(person.key());
        let earliest = |records: &Records| uses_in(records, range).map(|(time, _)| time).min();

        let before = earliest(records);
        change(records);
        let after = earliest(records);

        if before != after {
            before.and_then(|time| self.0.remove(&(time, range)));
            self.0.extend(after.map(|time| (time, range)));
        }
    }

    /// Returns the earliest time of a last use.
    pub fn earliest(&self) -> Option<Moment> {
        self.0.get_min().map(|(time, _)| *time)
    }

    /// Returns the person whose details have been unused for longest; the lowest ID among equals.
    pub fn least_recently_used(&self, records: &Records) -> Option<PersonId> {
        let (_, range) = self.0.get_min()?;
        let (_, key) = uses_in(records, *range).min()?;
        NonZeroU128::new(key).map(PersonId)
    }

    /// Counts the people whose last use was before a time.
    pub fn count_before(&self, records: &Records, limit: Moment) -> u64 {
        let ranges = self.0.iter().take_while(|(time, _)| *time < limit);
        let uses = ranges.flat_map(|(_, range)| uses_in(records, *range));
        uses.filter(|(time, _)| *time < limit).count() as u64
    }

    pub fn build(records: &Records) -> Self {
        let mut entries = Vec::<(Moment, u32)>::new();
        for (key, record) in records.iter_from(0) {
            match entries.last_mut() {
                Some((time, range)) if *range == range_of(key) => {
                    *time = record.last_used.min(*time);
                }
                _ => entries.push((record.last_used, range_of(key))),
            }
        }

        entries.sort_unstable();
        Self(entries.into_iter().collect())
    }
}

const fn range_of(key: u128) -> u32 {
    (key >> RANGE_BITS) as u32
}

/// Iterates over the time of last use and the key of each record in a range.
fn uses_in(records: &Records, range: u32) -> impl Iterator<Item = (Moment, u128)> {
    records
        .iter_from(u128::from(range) << RANGE_BITS)
        .take_while(move |(key, _)| range_of(*key) == range)
        .map(|(key, record)| (record.last_used, key))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{FieldsStub, PersonDetails};
    use alloc::collections::BTreeSet;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn index_behaves_like_a_set_of_all_uses(
            steps in proptest::collection::vec((0..4_u64, 0..3_u128, 1..4_u128), 1..100),
        ) {
            let mut index = LastUseIndex::default();
            let mut records = Records::default();
            for (seconds, range, low) in steps {
                let last_used = Moment::from_seconds(seconds);
                let person = PersonId(NonZeroU128::new(range << RANGE_BITS | low).unwrap());
                let details = PersonDetails { last_used, ..PersonDetails::default() };
                let record = DetailsRecord::new(FieldsStub::new(person, &details.fields), &details);
                index.change(&mut records, person, |records| {
                    if records.remove(person.key()).as_ref() != Some(&record) {
                        records.insert(person.key(), record);
                    }
                });

                let uses: BTreeSet<_> =
                    records.iter_from(0).map(|(key, it)| (it.last_used, key)).collect();
                let oldest = index.least_recently_used(&records).map(PersonId::key);
                let earlier = uses.iter().filter(|(time, _)| *time < last_used).count();
                prop_assert_eq!(index.earliest().zip(oldest), uses.first().copied());
                prop_assert_eq!(index.count_before(&records, last_used), earlier as u64);
            }
            prop_assert_eq!(index, LastUseIndex::build(&records));
        }
    }
}
