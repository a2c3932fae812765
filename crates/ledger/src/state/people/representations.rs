//! Representations. Each is stored in the represented person's record with the IDs in use at the
//! time, and resolved through merges when read.

use crate::model::{Day, PersonId, Representation};
use crate::state::People;
use alloc::vec::Vec;
use core::num::NonZeroU128;

impl People {
    /// Returns a person's representatives on `day`.
    pub fn representatives(&self, id: PersonId, day: Day) -> impl Iterator<Item = Representation> {
        self.recorded_for(id).filter_map(move |one| self.in_force(one, day))
    }

    /// Returns the people that a person represents on `day`.
    pub fn represented(&self, id: PersonId, day: Day) -> impl Iterator<Item = Representation> {
        self.recorded_of(id).filter_map(move |one| self.in_force(one, day))
    }

    /// Returns the representation between two people on `day`. If a merge left two, returns the
    /// broader one.
    pub fn representation(
        &self,
        person: PersonId,
        representative: PersonId,
        day: Day,
    ) -> Option<Representation> {
        let (representative, _) = self.person(representative).ok()?;
        let all = self.representatives(person, day);
        let theirs = all.filter(|one| one.representative == representative);
        theirs.min_by_key(|one| (one.kind as u8, core::cmp::Reverse(one.until)))
    }

    /// Adds a representation. None may exist yet for the same pair.
    pub fn represent(&mut self, new: Representation) {
        self.representing.insert((new.representative, new.person));
        self.update(new.person, |person| {
            person.put_representatives([person.representatives(), &[new]].concat());
        });
    }

    /// Among the representations that involve a person in either role, retains those that are in
    /// force and match `keep`.
    pub fn retain_representations(
        &mut self,
        id: PersonId,
        day: Day,
        keep: impl Fn(&Representation) -> bool,
    ) {
        let all = self.recorded_for(id).chain(self.recorded_of(id));
        let gone = all.filter(|one| !self.in_force(one, day).is_some_and(|one| keep(&one)));
        for gone in gone.copied().collect::<Vec<_>>() {
            self.representing.remove(&(gone.representative, gone.person));
            self.update(gone.person, |person| {
                let others = person.representatives().iter().filter(|one| **one != gone);
                person.put_representatives(others.copied().collect());
            });
        }
    }

    fn numbers(&self, id: PersonId) -> impl Iterator<Item = PersonId> {
        self.person(id).into_iter().flat_map(|(id, _)| self.numbers_of(id))
    }

    fn recorded_for(&self, person: PersonId) -> impl Iterator<Item = &Representation> {
        self.numbers(person).filter_map(|id| self.record(id)).flat_map(|one| one.representatives())
    }

    fn recorded_of(&self, representative: PersonId) -> impl Iterator<Item = &Representation> {
        let [first, last] = [NonZeroU128::MIN, NonZeroU128::MAX].map(PersonId);
        let numbers = self.numbers(representative);
        let pairs = numbers.flat_map(move |id| self.representing.range((id, first)..=(id, last)));
        pairs.filter_map(|(id, person)| {
            self.record(*person)?.representatives().iter().find(|one| one.representative == *id)
        })
    }

    /// Returns the representation with current IDs, or `None` if it has expired or either person
    /// has died.
    fn in_force(&self, recorded: &Representation, day: Day) -> Option<Representation> {
        let living = |id| self.person(id).ok().filter(|(_, one)| !one.has_died()).map(|(id, _)| id);
        let (person, representative) = (living(recorded.person)?, living(recorded.representative)?);
        let holds = day < recorded.until && person != representative;
        holds.then_some(Representation { person, representative, ..*recorded })
    }
}
