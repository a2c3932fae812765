//! Who may act on behalf of which person. Each representation is stored in the represented person's
//! record, with the person IDs that were current when it was recorded. If those records are merged
//! later, the IDs are resolved on reading.

use crate::model::{Day, PersonId, Representation};
use crate::state::People;
use alloc::vec::Vec;
use core::cmp::Reverse;
use core::num::NonZeroU128;

impl People {
    /// Returns a person's representatives on `day`.
    pub fn representatives(&self, id: PersonId, day: Day) -> impl Iterator<Item = Representation> {
        self.stored_representations_of(id)
            .filter_map(move |entry| self.active_representation(entry, day))
    }

    /// Returns the people that a person represents on `day`.
    pub fn people_represented_by(
        &self,
        id: PersonId,
        day: Day,
    ) -> impl Iterator<Item = Representation> {
        self.stored_representations_by(id)
            .filter_map(move |entry| self.active_representation(entry, day))
    }

    /// Returns the representation that lets `representative` act for `person` on `day`. If merging
    /// duplicate records left several, returns the one with the most authority: a confirmed one
    /// first, and among those parent, then guardian, then helper.
    pub fn representation(
        &self,
        person: PersonId,
        representative: PersonId,
        day: Day,
    ) -> Option<Representation> {
        let (representative, _) = self.person(representative).ok()?;
        let all = self.representatives(person, day);
        let matching = all.filter(|entry| entry.representative == representative);
        matching.min_by_key(|entry| {
            (!entry.is_confirmed(), entry.kind as u8, Reverse(entry.until), entry.witnesses)
        })
    }

    /// Adds a representation. None may exist yet for the same pair.
    pub fn add_representation(&mut self, new: Representation) {
        self.by_representative.insert((new.representative, new.person));
        self.update(new.person, |person| {
            person.set_representatives([person.representatives(), &[new]].concat());
        });
    }

    /// Removes representations in which this person is either the representative or the represented
    /// person. Only those that are in force on `day` and match `keep` remain. Returns the others.
    pub fn retain_representations(
        &mut self,
        id: PersonId,
        day: Day,
        keep: impl Fn(&Representation) -> bool,
    ) -> Vec<Representation> {
        let all = self.stored_representations_of(id).chain(self.stored_representations_by(id));
        let stale = all.filter(|entry| {
            !self.active_representation(entry, day).is_some_and(|entry| keep(&entry))
        });
        let removed: Vec<_> = stale.copied().collect();
        for &stale in &removed {
            self.by_representative.remove(&(stale.representative, stale.person));
            self.update(stale.person, |person| {
                let others = person.representatives().iter().filter(|entry| **entry != stale);
                person.set_representatives(others.copied().collect());
            });
        }
        removed
    }

    /// Returns the representations in which a person takes either part, with the IDs under which
    /// they were recorded.
    pub fn stored_representations(&self, id: PersonId) -> Vec<Representation> {
        self.stored_representations_of(id)
            .chain(self.stored_representations_by(id))
            .copied()
            .collect()
    }

    fn ids(&self, id: PersonId) -> impl Iterator<Item = PersonId> {
        self.person(id).into_iter().flat_map(|(id, _)| self.ids_of(id))
    }

    fn stored_representations_of(&self, person: PersonId) -> impl Iterator<Item = &Representation> {
        self.ids(person).filter_map(|id| self.record(id)).flat_map(|entry| entry.representatives())
    }

    fn stored_representations_by(
        &self,
        representative: PersonId,
    ) -> impl Iterator<Item = &Representation> {
        let [first, last] = [NonZeroU128::MIN, NonZeroU128::MAX].map(PersonId);
        let ids = self.ids(representative);
        let pairs = ids.flat_map(move |id| self.by_representative.range((id, first)..=(id, last)));
        pairs.filter_map(|(id, person)| {
            self.record(*person)?.representatives().iter().find(|entry| entry.representative == *id)
        })
    }

    /// Returns the representation with both person IDs resolved through any merges, or `None` if it
    /// has expired or either person has died.
    pub(super) fn active_representation(
        &self,
        recorded: &Representation,
        day: Day,
    ) -> Option<Representation> {
        let alive =
            |id| self.person(id).ok().filter(|(_, entry)| !entry.has_died()).map(|(id, _)| id);
        let person = alive(recorded.person)?;
        let representative = alive(recorded.representative)?;
        let is_valid = day < recorded.until && person != representative;
        is_valid.then_some(Representation { person, representative, ..*recorded })
    }
}
