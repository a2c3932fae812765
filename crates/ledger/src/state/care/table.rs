//! A table of records that belong to a person and have a deadline.

use crate::collections::persistent_array::PersistentArray;
use crate::collections::persistent_map::PersistentMap;
use crate::digest::{Digest, Digestible, record_hash};
use crate::model::{FacilityId, Moment, PersonId};
use alloc::vec::Vec;
use imbl::OrdSet;

/// A record of a [`Table`].
pub trait Row: Clone + Digestible {
    /// The type of its ID.
    type Id: Copy + From<u64> + Into<u64>;

    /// Returns its person, by the ID that they had when the record was created.
    fn person(&self) -> PersonId;

    /// Returns the time at which its timer fires.
    fn deadline(&self) -> Moment;

    /// Returns the facilities whose worklists show it.
    fn facilities(&self) -> impl Iterator<Item = FacilityId>;

    /// Whether a message about it has yet to be sent.
    fn has_unsent_message(&self) -> bool {
        false
    }
}

/// The keys are small, so a smaller leaf would be mostly overhead.
const PERSON_INDEX_LEAF_MAX: usize = 160;

/// Returns the low half of a person's ID, which halves the size of the index, and a record's ID.
const fn person_key(person: PersonId, id: u64) -> u128 {
    person.key() << u64::BITS | id as u128
}

/// Records by ID, indexed by person, deadline and facility.
#[derive(Clone, Debug)]
pub struct Table<R> {
    rows: PersistentArray<R>,
    /// The highest ID that was assigned. The first ID is 1.
    pub(crate) last_id: u64,
    /// Each key is a [`person_key`].
    by_person: PersistentMap<(), PERSON_INDEX_LEAF_MAX>,
    by_deadline: OrdSet<(Moment, u64)>,
    by_facility: OrdSet<(FacilityId, u64)>,
    unsent: OrdSet<u64>,
}

impl<R> Default for Table<R> {
    fn default() -> Self {
        Self {
            rows: PersistentArray::default(),
            last_id: 0,
            by_person: PersistentMap::default(),
            by_deadline: OrdSet::new(),
            by_facility: OrdSet::new(),
            unsent: OrdSet::new(),
        }
    }
}

impl<R: Row> Table<R> {
    /// Returns the record with this ID.
    #[must_use]
    pub fn get(&self, id: R::Id) -> Option<&R> {
        self.rows.get(id.into())
    }

    /// Returns the number of records.
    #[must_use]
    pub const fn count(&self) -> u64 {
        self.rows.len()
    }

    /// Iterates over all records in ID order.
    pub fn iter(&self) -> impl Iterator<Item = (R::Id, &R)> {
        self.iter_from(0.into())
    }

    /// Iterates over the records in ID order, starting at `from`.
    pub fn iter_from(&self, from: R::Id) -> impl Iterator<Item = (R::Id, &R)> {
        self.rows.iter_from(from.into()).map(|(id, row)| (id.into(), row))
    }

    /// Iterates over the IDs of the records with an unsent message, starting at `from`.
    pub(crate) fn unsent_from(&self, from: R::Id) -> impl Iterator<Item = R::Id> {
        let from: u64 = from.into();
        self.unsent.range(from..).map(|id| (*id).into())
    }

    /// Returns the records of a person who has these IDs, in ID order.
    pub fn of_person(&self, ids: impl IntoIterator<Item = PersonId>) -> Vec<(R::Id, &R)> {
        let mut found = Vec::new();
        for person in ids.into_iter().take_while(|_| !self.rows.is_empty()) {
            let ids = self.by_person.with_prefix(person.key() as u64);
            let rows = ids.filter_map(|(id, ())| Some((id, self.rows.get(id)?)));
            found.extend(rows.filter(|(_, row)| row.person() == person));
        }
        found.sort_unstable_by_key(|(id, _)| *id);
        found.into_iter().map(|(id, row)| (id.into(), row)).collect()
    }

    /// Iterates over the records of these facilities in ID order, starting at `from`.
    pub(crate) fn at_facilities(
        &self,
        ids: Vec<FacilityId>,
        mut from: u64,
    ) -> impl Iterator<Item = (R::Id, &R)> {
        core::iter::from_fn(move || {
            let first =
                |id: &FacilityId| self.by_facility.range((*id, from)..=(*id, u64::MAX)).next();
            let next = ids.iter().filter_map(first).map(|(_, row)| *row).min()?;
            from = next + 1;
            Some((next.into(), self.rows.get(next)?))
        })
    }

    /// Assigns an ID.
    pub(crate) fn next_id(&mut self) -> R::Id {
        self.last_id += 1;
        self.last_id.into()
    }

    /// Replaces or removes a record, and returns the previous one.
    pub(crate) fn put(&mut self, id: R::Id, row: Option<R>) -> Option<R> {
        let id = id.into();
        let old = self.rows.remove(id);
        if let Some(old) = &old {
            self.by_person.remove(person_key(old.person(), id));
            self.by_deadline.remove(&(old.deadline(), id));
            if old.has_unsent_message() {
                self.unsent.remove(&id);
            }
            for facility in old.facilities() {
                self.by_facility.remove(&(facility, id));
            }
        }
        if let Some(row) = row {
            self.by_person.insert(person_key(row.person(), id), ());
            self.by_deadline.insert((row.deadline(), id));
            self.by_facility.extend(row.facilities().map(|at| (at, id)));
            if row.has_unsent_message() {
                self.unsent.insert(id);
            }
            self.rows.insert(id, row);
        }
        old
    }

    /// Loads a record of a checkpoint. Call [`Self::rebuild_indexes`] after the last of them.
    pub(crate) fn load(&mut self, id: R::Id, row: R) {
        self.rows.remove(id.into());
        self.rows.insert(id.into(), row);
    }

    /// Builds the indexes of the loaded records.
    pub(crate) fn rebuild_indexes(&mut self) {
        let rows = || self.rows.iter_from(0);
        self.by_person = rows().map(|(id, row)| person_key(row.person(), id)).collect();
        for (id, row) in rows() {
            self.by_deadline.insert((row.deadline(), id));
            self.by_facility.extend(row.facilities().map(|at| (at, id)));
            self.unsent.extend(row.has_unsent_message().then_some(id));
        }
    }

    /// Returns the earliest deadline.
    pub(crate) fn next_deadline(&self) -> Option<Moment> {
        self.by_deadline.get_min().map(|(deadline, _)| *deadline)
    }

    /// Returns the record with the earliest deadline, if that has come.
    pub(crate) fn first_due(&self, now: Moment) -> Option<(R::Id, R)> {
        let (_, id) = self.by_deadline.get_min().filter(|(deadline, _)| *deadline <= now)?;
        Some(((*id).into(), self.rows.get(*id)?.clone()))
    }

    /// Returns the digest, which is empty for a table that was never used.
    pub(crate) fn digest(&self, recompute: bool) -> Digest {
        let rows = if recompute { self.rows.recomputed_digest() } else { self.rows.digest() };
        if self.last_id == 0 { rows } else { rows.plus(record_hash(0, &self.last_id)) }
    }

    /// Whether the indexes match the records.
    pub(crate) fn is_consistent(&self) -> bool {
        let mut facilities = 0;
        let is_indexed = self.rows.iter_from(0).all(|(id, row)| {
            let mut own: Vec<_> = row.facilities().collect();
            own.sort_unstable();
            own.dedup();
            facilities += own.len();
            id <= self.last_id
                && self.unsent.contains(&id) == row.has_unsent_message()
                && self.by_person.get(person_key(row.person(), id)).is_some()
                && self.by_deadline.contains(&(row.deadline(), id))
                && own.iter().all(|facility| self.by_facility.contains(&(*facility, id)))
        });
        let sizes = [self.by_person.len(), self.by_deadline.len() as u64];
        is_indexed && sizes == [self.count(); 2] && facilities == self.by_facility.len()
    }
}
