//! The register of people: what leads to whom, and who answers for them.

pub(crate) mod belonging;
pub(crate) mod logins;
pub(crate) mod representations;

use crate::bound::Bound;
use crate::collections::persistent_map::PersistentMap;
use crate::digest::{Digest, stamp};
use crate::limits::{LINKS_PER_PERSON_MAX, PEOPLE_MAX};
use crate::model::{
    CredentialStatus, Day, InstitutionCode, Link, Moment, Person, PersonId, Standing,
};
use crate::refusal::Refusal;
use core::num::NonZeroU128;
use imbl::{OrdMap, OrdSet};

/// Everybody the ledger knows, and what institutions say of them.
#[derive(Clone, Debug, Default)]
pub(crate) struct People {
    records: PersistentMap<Person>,
    /// For every link, the first halves of its token and of its person's number: a step from one
    /// to the other that is confirmed by the person's own record. Derived.
    index: PersistentMap<()>,
    /// Each representative with whom they act for. Derived.
    pub(super) representing: OrdSet<(PersonId, PersonId)>,
    /// Where each institution's feed stands.
    pub feeds: OrdMap<InstitutionCode, Feed>,
    /// Credentials that are void before their time: what a revocation list tells, by the day from
    /// which it need not.
    voided: OrdSet<(Day, PersonId, u16)>,
    voided_digest: Digest,
}

/// Where an institution's feed of affiliations stands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Feed {
    /// The number of the last command that was taken.
    pub sequence: u64,
    /// When it was.
    pub heard: Moment,
    /// Lines that changed something, since the beginning.
    pub changed: u64,
}

impl People {
    /// Somebody, and what they were found to be the same as.
    pub fn person(&self, id: PersonId) -> Result<(PersonId, &Person), Refusal> {
        let mut id = id;
        loop {
            let person = self.records.get(id.key()).ok_or(Refusal::UnknownPerson)?;
            match person.merged_into() {
                // One step: a merge lets everybody who led to the one lead to the other.
                Some(into) => id = into,
                None if person.standing == Standing::Erased => return Err(Refusal::PersonErased),
                None => return Ok((id, person)),
            }
        }
    }

    /// The record under this very number.
    pub fn record(&self, id: PersonId) -> Option<&Person> {
        self.records.get(id.key())
    }

    /// The numbers under which places were taken for somebody: their own, and those of whoever was
    /// found to be the same.
    pub fn numbers_of(&self, id: PersonId) -> impl Iterator<Item = PersonId> + use<'_> {
        let merged = self.record(id).map_or(&[][..], |record| record.merged_from());
        core::iter::once(id).chain(merged.iter().copied())
    }

    /// All records from this number on.
    pub fn iter_from(&self, key: u128) -> impl Iterator<Item = (PersonId, &Person)> {
        let records = self.records.iter_from(key);
        records.filter_map(|(key, person)| Some((PersonId(NonZeroU128::new(key)?), person)))
    }

    pub const fn len(&self) -> u64 {
        self.records.len()
    }

    /// To whom a link leads.
    pub fn find(&self, link: &Link) -> Option<PersonId> {
        let (first, half) = (half(&link.token), u128::from(u64::MAX));
        let index = self.index.iter_from(first).take_while(|(key, ())| key & !half == first);
        for (key, ()) in index {
            let person = key << 64;
            let same = |key: u128| key & !half == person;
            let people = self.records.iter_from(person).take_while(|(key, _)| same(*key));
            for (key, record) in people {
                if record.links().any(|known| known == link) {
                    return NonZeroU128::new(key).map(PersonId);
                }
            }
        }
        None
    }

    /// Whether there is room for one more person.
    pub const fn room(&self) -> Result<(), Refusal> {
        if self.records.len() >= PEOPLE_MAX {
            return Err(Refusal::CatalogueFull { bound: Bound::People });
        }
        Ok(())
    }

    /// Enters a person under a number that is free.
    pub fn insert(&mut self, id: PersonId, person: Person) {
        for link in person.links() {
            self.lead(step_of(link, id));
        }
        self.representing.extend(person.representatives().iter().map(|r| (r.representative, id)));
        self.records.insert(id.key(), person);
    }

    /// Changes everything but what leads to a person.
    pub fn update<R>(&mut self, id: PersonId, change: impl FnOnce(&mut Person) -> R) -> Option<R> {
        self.records.update(id.key(), change)
    }

    /// One more way to a person; it must lead to nobody yet.
    pub fn link(&mut self, id: PersonId, link: Link) {
        let added = self.records.update(id.key(), |person| person.add_link(link));
        assert!(added.is_some(), "a link leads to a person who is registered");
        self.lead(step_of(&link, id));
    }

    /// One step of the index. Numbers and tokens come from outside: where several of them begin
    /// alike, one step serves all.
    fn lead(&mut self, step: u128) {
        if self.index.get(step).is_none() {
            self.index.insert(step, ());
        }
    }

    /// Whether a step of the index leads to anybody.
    fn leads(&self, step: u128) -> bool {
        let first = step << 64;
        let people = self.records.iter_from(first).take_while(|(key, _)| key >> 64 == first >> 64);
        people
            .flat_map(|(_, person)| person.links())
            .any(|link| half(&link.token) >> 64 == step >> 64)
    }

    /// Whether a person has room for so many more links.
    pub fn room_for_links(person: &Person, more: usize) -> Result<(), Refusal> {
        if person.links().count() + more > LINKS_PER_PERSON_MAX {
            return Err(Refusal::OutOfBounds { bound: Bound::Links });
        }
        Ok(())
    }

    /// Takes away all that leads to a person, and gives it back.
    pub fn unlink(&mut self, id: PersonId) -> alloc::vec::Vec<Link> {
        let links = self.records.update(id.key(), |person| {
            let links: alloc::vec::Vec<Link> = person.links().copied().collect();
            person.link = None;
            if person.rare.is_some() {
                person.rare_mut().links.clear();
            }
            links
        });
        let links = links.unwrap_or_default();
        for link in &links {
            self.mislead(step_of(link, id));
        }
        links
    }

    /// Takes one way to a person away; says whether there was one.
    pub fn unlink_one(&mut self, id: PersonId, link: &Link) -> bool {
        let leads = self.record(id).is_some_and(|person| person.links().any(|one| one == link));
        if leads {
            self.records.update(id.key(), |person| person.remove_link(link));
            self.mislead(step_of(link, id));
        }
        leads
    }

    /// Takes a step out of the index, unless another link needs it.
    fn mislead(&mut self, step: u128) {
        if !self.leads(step) {
            self.index.remove(step);
        }
    }

    /// Credentials that are void before their time, by the day from which they would be anyway.
    pub fn voided(&self) -> impl Iterator<Item = (Day, PersonId, u16)> {
        self.voided.iter().copied()
    }

    /// A credential that is void before its time is listed until it would have run out.
    pub fn void(&mut self, id: PersonId, generation: u16, until: Day) {
        let entry = (until, id, generation);
        if self.voided.insert(entry).is_none() {
            self.voided_digest = self.voided_digest.plus(stamp(0, &entry));
        }
    }

    /// A credential that was void for a while is good again.
    pub fn unvoid(&mut self, id: PersonId, generation: u16, until: Day) {
        let entry = (until, id, generation);
        if self.voided.remove(&entry).is_some() {
            self.voided_digest = self.voided_digest.minus(stamp(0, &entry));
        }
    }

    /// Takes those off the list that have run out, a few at a time.
    pub fn forget_voided(&mut self, today: Day) {
        for _ in 0..4 {
            match self.voided.get_min().copied() {
                Some((until, id, generation)) if until <= today => {
                    self.unvoid(id, generation, until);
                }
                _ => return,
            }
        }
    }

    pub fn digest(&self) -> Digest {
        self.sum(self.records.digest(), self.voided_digest)
    }

    pub fn recomputed_digest(&self) -> Digest {
        let voided = self.voided.iter().map(|entry| stamp(0, entry));
        let voided = voided.fold(Digest::default(), Digest::plus);
        self.sum(self.records.recomputed_digest(), voided)
    }

    fn sum(&self, records: Digest, voided: Digest) -> Digest {
        let feeds = self.feeds.iter().map(|feed| stamp(1, &feed));
        feeds.chain([stamp(2, &voided)]).fold(records, Digest::plus)
    }

    /// Whether the index says what the records say.
    pub fn is_sound(&self) -> bool {
        let mut steps = 0;
        let known = self.records.iter_from(0).all(|(key, person)| {
            NonZeroU128::new(key).map(PersonId).is_some_and(|id| {
                person.links().all(|link| {
                    steps += 1;
                    self.index.get(step_of(link, id)).is_some() && self.find(link) == Some(id)
                })
            })
        });
        // Several links may begin alike: then one step serves them all.
        known && self.index.len() <= steps
    }
}

/// What is said of a credential.
impl Person {
    /// Whether a credential of this generation is good on a day.
    #[must_use]
    pub fn credential_holds(&self, generation: u16, day: Day) -> bool {
        self.credential.is_some_and(|held| {
            held.generation == generation
                && held.status == CredentialStatus::Active
                && day < held.until
        })
    }
}

/// The first half of a token, as the first key that begins with it.
const fn half(token: &[u8; 16]) -> u128 {
    u128::from_be_bytes(*token) & !(u64::MAX as u128)
}

/// The step from a link to its person.
const fn step_of(link: &Link, person: PersonId) -> u128 {
    half(&link.token) | (person.key() >> 64)
}
