//! The register of people: their identifier tokens, affiliations and credentials.

mod authority;
pub(crate) mod deaths;
pub(crate) mod detail_values;
pub(crate) mod details;
pub(crate) mod device_sessions;
mod identifications;
mod last_use;
pub(crate) mod link_revocation;
mod merges;
pub(crate) mod ownership;
mod pending;
mod reassignment;
mod registrations;
pub(crate) mod representations;
pub(crate) mod revocations;
mod separation;
pub(crate) mod sign_in_codes;
mod unmerge;

use crate::collections::persistent_map::PersistentMap;
use crate::digest::{Digest, record_hash};
use crate::limit_kind::Limit;
use crate::limits::{LINKS_PER_PERSON_MAX, PEOPLE_MAX};
use crate::model::{
    CredentialStatus, Day, InstitutionCode, Link, Moment, Person, PersonId, PersonStatus,
};
use crate::rejection::Rejection;
use core::num::NonZeroU128;
use imbl::{OrdMap, OrdSet};
use pending::{Pending, PendingIndex};

/// The largest leaf in the maps of people. With 110 to 140 million people, a smaller limit would
/// add a level to both trees, whose many small leaves would use more memory.
const LEAF_MAX: usize = 160;

/// Returns a record's entries in [`People::merges`] and [`People::proposals`].
fn pending_of(id: PersonId, person: &Person) -> [Option<Pending>; 2] {
    let proposal = person.proposal().filter(|it| it.facility.is_some());
    [
        person.merge().map(|it| (it.deadline(), id, it.facility)),
        proposal.map(|it| (it.expires, id, it.facility)),
    ]
}

/// All person records and their indexes.
#[derive(Clone, Debug, Default)]
pub(crate) struct People {
    records: PersistentMap<Person, LEAF_MAX>,
    /// The index from identifier tokens to people, derived from `records`. Each key is the first
    /// half of a token followed by the first half of the person's ID, so a match must be verified
    /// against the person's record.
    index: PersistentMap<(), LEAF_MAX>,
    /// Pairs of (representative, represented person). Derived from `records`.
    pub(super) by_representative: OrdSet<(PersonId, PersonId)>,
    /// The merges that are remembered. Derived from `records`.
    pub merges: PendingIndex,
    /// The changes of identity that a facility has proposed. Derived from `records`.
    pub proposals: PendingIndex,
    /// How far each institution's affiliation feed has been applied.
    pub feeds: OrdMap<InstitutionCode, Feed>,
    /// The credentials that were invalidated before their expiry date, as (expiry day, holder,
    /// generation).
    revoked_credentials: OrdSet<(Day, PersonId, u16)>,
    revoked_digest: Digest,
}

/// How far an institution's affiliation feed (its updates on who is affiliated) has been applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Digestible)]
pub struct Feed {
    /// The sequence number of the last applied batch.
    pub sequence: u64,
    /// The time at which that batch was applied.
    pub received_at: Moment,
    /// The total number of lines that changed something.
    pub changed: u64,
}

impl People {
    /// Returns a person's current ID, following merges, and their record.
    pub fn person(&self, id: PersonId) -> Result<(PersonId, &Person), Rejection> {
        let mut id = id;
        loop {
            let person = self.records.get(id.key()).ok_or(Rejection::UnknownPerson)?;
            match person.merged_into() {
                // The loop follows at most one merge, because merging a record also redirects the
                // duplicates that had been merged into it.
                Some(into) => id = into,
                None if person.status == PersonStatus::Erased => {
                    return Err(Rejection::PersonErased);
                }
                None => return Ok((id, person)),
            }
        }
    }

    /// Returns the record stored under this ID, without following merges.
    pub fn record(&self, id: PersonId) -> Option<&Person> {
        self.records.get(id.key())
    }

    /// Loads these people's records into the CPU cache.
    pub fn prefetch(&self, people: impl Iterator<Item = PersonId>) {
        self.records.prefetch(people.map(PersonId::key));
    }

    /// Returns a person's ID and the IDs of the duplicates merged into them.
    pub fn ids_of(&self, id: PersonId) -> impl Iterator<Item = PersonId> + use<'_> {
        let merged = self.record(id).map_or(&[][..], |record| record.merged_from());
        core::iter::once(id).chain(merged.iter().copied())
    }

    /// Iterates over records starting at `key`.
    pub fn iter_from(&self, key: u128) -> impl Iterator<Item = (PersonId, &Person)> {
        let records = self.records.iter_from(key);
        records.filter_map(|(key, person)| Some((PersonId(NonZeroU128::new(key)?), person)))
    }

    pub const fn len(&self) -> u64 {
        self.records.len()
    }

    /// Returns the person that an identifier token belongs to.
    pub fn find(&self, link: &Link) -> Option<PersonId> {
        for (person, ()) in self.index.with_prefix((index_key_prefix(&link.token) >> 64) as u64) {
            for (suffix, record) in self.records.with_prefix(person) {
                if record.links().any(|existing| existing == link) {
                    let key = u128::from(person) << 64 | u128::from(suffix);
                    return NonZeroU128::new(key).map(PersonId);
                }
            }
        }
        None
    }

    /// Checks that the limit on people allows one more.
    pub const fn check_capacity(&self) -> Result<(), Rejection> {
        self.check_room_for(1)
    }

    /// Checks that this many more people can be registered.
    pub const fn check_room_for(&self, count: u64) -> Result<(), Rejection> {
        if self.records.len() + count > PEOPLE_MAX {
            return Err(Rejection::CatalogueFull { bound: Limit::People });
        }
        Ok(())
    }

    /// Inserts a person under an unused ID.
    pub fn insert(&mut self, id: PersonId, person: Person) {
        for link in person.links() {
            self.add_index_key(index_key(link, id));
        }
        self.by_representative
            .extend(person.representatives().iter().map(|r| (r.representative, id)));
        self.index_pending([None; 2], pending_of(id, &person));
        self.records.insert(id.key(), person);
    }

    fn index_pending(&mut self, before: [Option<Pending>; 2], after: [Option<Pending>; 2]) {
        let indexes = [&mut self.merges, &mut self.proposals];
        for (index, (before, after)) in indexes.into_iter().zip(before.into_iter().zip(after)) {
            if before != after {
                if let Some(entry) = before {
                    index.remove(entry);
                }
                index.extend(after);
            }
        }
    }

    /// Loads people whose IDs ascend and exceed all loaded ones. Call [`Self::rebuild_indexes`]
    /// after the last of them.
    pub fn load(&mut self, people: impl Iterator<Item = (PersonId, Person)>) {
        self.records.append(people.map(|(id, person)| (id.key(), person)));
    }

    /// Builds the indexes from the records.
    pub fn rebuild_indexes(&mut self) {
        let mut by_representative = OrdSet::new();
        let mut merges = PendingIndex::default();
        let mut proposals = PendingIndex::default();
        let keys = self.iter_from(0).flat_map(|(id, person)| {
            let [merge, proposal] = pending_of(id, person);
            merges.extend(merge);
            proposals.extend(proposal);
            for representation in person.representatives() {
                by_representative.insert((representation.representative, id));
            }
            person.links().map(move |link| index_key(link, id))
        });
        self.index = keys.collect();
        self.by_representative = by_representative;
        self.merges = merges;
        self.proposals = proposals;
    }

    /// Updates a person's record. The closure must not change their identifier tokens.
    pub fn update<R>(&mut self, id: PersonId, change: impl FnOnce(&mut Person) -> R) -> Option<R> {
        let (before, result, after) = self.records.update(id.key(), |person| {
            (pending_of(id, person), change(person), pending_of(id, person))
        })?;

        self.index_pending(before, after);
        Some(result)
    }

    /// Adds an identifier token to a person. It must not belong to anyone yet.
    pub fn link(&mut self, id: PersonId, link: Link) {
        let added = self.records.update(id.key(), |person| person.add_link(link));
        assert!(added.is_some(), "a linked person must be registered");
        self.add_index_key(index_key(&link, id));
    }

    /// Adds a key to `index` unless it is already there. A key holds only half of a token and half
    /// of a person ID, both supplied from outside the ledger, so several tokens may produce the
    /// same key.
    fn add_index_key(&mut self, entry: u128) {
        if self.index.get(entry).is_none() {
            self.index.insert(entry, ());
        }
    }

    /// Whether any identifier token still uses this index key.
    fn is_index_key_used(&self, entry: u128) -> bool {
        self.records
            .with_prefix(entry as u64)
            .flat_map(|(_, person)| person.links())
            .any(|link| index_key_prefix(&link.token) >> 64 == entry >> 64)
    }

    /// Checks that a person can have `more` additional identifier tokens.
    pub fn check_link_capacity(person: &Person, more: usize) -> Result<(), Rejection> {
        if person.links().count() + more > LINKS_PER_PERSON_MAX {
            return Err(Rejection::OutOfBounds { bound: Limit::Links });
        }
        Ok(())
    }

    /// Removes and returns all of a person's identifier tokens.
    pub fn remove_all_links(&mut self, id: PersonId) -> alloc::vec::Vec<Link> {
        let links = self
            .records
            .update(id.key(), |person| {
                let links: alloc::vec::Vec<Link> = person.links().copied().collect();
                person.link = None;
                if person.extras.is_some() {
                    person.extras_mut().links.clear();
                }
                links
            })
            .unwrap_or_default();
        for link in &links {
            self.remove_index_key(index_key(link, id));
        }
        links
    }

    /// Removes one identifier token from a person. Returns whether they had it.
    pub fn remove_link(&mut self, id: PersonId, link: &Link) -> bool {
        let has_link =
            self.record(id).is_some_and(|person| person.links().any(|existing| existing == link));
        if has_link {
            self.records.update(id.key(), |person| person.remove_link(link));
            self.remove_index_key(index_key(link, id));
        }
        has_link
    }

    /// Removes an index key, unless another token still uses it.
    fn remove_index_key(&mut self, entry: u128) {
        if !self.is_index_key_used(entry) {
            self.index.remove(entry);
        }
    }

    /// Returns the credentials that were invalidated early, sorted by expiry day.
    pub fn revoked_credentials(&self) -> impl Iterator<Item = (Day, PersonId, u16)> {
        self.revoked_credentials.iter().copied()
    }

    /// Adds a credential to the revocation list until its expiry day.
    pub fn add_revocation(&mut self, id: PersonId, generation: u16, until: Day) {
        let entry = (until, id, generation);
        if self.revoked_credentials.insert(entry).is_none() {
            self.revoked_digest = self.revoked_digest.plus(record_hash(0, &entry));
        }
    }

    /// Removes a credential from the revocation list.
    pub fn remove_revocation(&mut self, id: PersonId, generation: u16, until: Day) {
        let entry = (until, id, generation);
        if self.revoked_credentials.remove(&entry).is_some() {
            self.revoked_digest = self.revoked_digest.minus(record_hash(0, &entry));
        }
    }

    /// Evicts a few expired credentials from the revocation list.
    pub fn evict_expired_revocations(&mut self, today: Day) {
        for _ in 0..4 {
            match self.revoked_credentials.get_min().copied() {
                Some((until, id, generation)) if until <= today => {
                    self.remove_revocation(id, generation, until);
                }
                _ => return,
            }
        }
    }

    pub fn digest(&self) -> Digest {
        self.combine_digests(self.records.digest(), self.revoked_digest)
    }

    pub fn recomputed_digest(&self) -> Digest {
        let voided = self
            .revoked_credentials
            .iter()
            .map(|entry| record_hash(0, entry))
            .fold(Digest::default(), Digest::plus);
        self.combine_digests(self.records.recomputed_digest(), voided)
    }

    fn combine_digests(&self, records: Digest, voided: Digest) -> Digest {
        let feeds = self.feeds.iter().map(|feed| record_hash(1, &feed));
        feeds.chain([record_hash(2, &voided)]).fold(records, Digest::plus)
    }

    /// Whether the indexes match the records.
    pub fn is_consistent(&self) -> bool {
        let mut link_count = 0;
        let all_indexed = self.records.iter_from(0).all(|(key, person)| {
            NonZeroU128::new(key).map(PersonId).is_some_and(|id| {
                person.links().all(|link| {
                    link_count += 1;
                    self.index.get(index_key(link, id)).is_some() && self.find(link) == Some(id)
                })
            })
        });
        // The index may have fewer keys than there are tokens, because tokens with the same first
        // half can share a key.
        let is_complete = |at: usize, index: &PendingIndex| {
            let entries = self.iter_from(0).filter_map(|(id, person)| pending_of(id, person)[at]);
            let mut expected = PendingIndex::default();
            expected.extend(entries);
            expected == *index
        };
        all_indexed
            && self.index.len() <= link_count
            && is_complete(0, &self.merges)
            && is_complete(1, &self.proposals)
    }
}

/// Credential checks.
impl Person {
    /// Whether the credential of this generation is valid on `day`.
    #[must_use]
    pub fn is_credential_valid(&self, generation: u16, day: Day) -> bool {
        self.credential.is_some_and(|held| {
            held.generation == generation
                && held.status == CredentialStatus::Active
                && day < held.until
        })
    }
}

/// Returns the smallest index key that starts with the first half of `token`.
const fn index_key_prefix(token: &[u8; 16]) -> u128 {
    u128::from_be_bytes(*token) & !(u64::MAX as u128)
}

/// Returns the index key for a token and its person.
const fn index_key(link: &Link, person: PersonId) -> u128 {
    index_key_prefix(&link.token) | (person.key() >> 64)
}
