//! Who acts for whom. It is kept with the represented person, under the numbers of the day on which
//! it was recorded, and read through merges.

use crate::model::{Day, PersonId, Representation};
use crate::state::People;
use alloc::vec::Vec;
use core::num::NonZeroU128;

impl People {
    /// Who acts for somebody on a day.
    pub fn representatives(&self, id: PersonId, day: Day) -> impl Iterator<Item = Representation> {
        self.recorded_for(id).filter_map(move |one| self.in_force(one, day))
    }

    /// For whom somebody acts on a day.
    pub fn represented(&self, id: PersonId, day: Day) -> impl Iterator<Item = Representation> {
        self.recorded_of(id).filter_map(move |one| self.in_force(one, day))
    }

    /// By what one acts for the other on a day. A merge may leave two: the one that allows more.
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

    /// Records one; none of the same two may be there.
    pub fn represent(&mut self, new: Representation) {
        self.representing.insert((new.representative, new.person));
        self.update(new.person, |person| {
            person.put_representatives([person.representatives(), &[new]].concat());
        });
    }

    /// Of those that name somebody on either side, keeps what is in force and wanted.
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

    /// The same under today's numbers, unless it has run out or one of the two has died.
    fn in_force(&self, recorded: &Representation, day: Day) -> Option<Representation> {
        let living = |id| self.person(id).ok().filter(|(_, one)| !one.has_died()).map(|(id, _)| id);
        let (person, representative) = (living(recorded.person)?, living(recorded.representative)?);
        let holds = day < recorded.until && person != representative;
        holds.then_some(Representation { person, representative, ..*recorded })
    }
}
