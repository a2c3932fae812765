//! The latest one-time code of each person who recently got one.

use crate::digest::{Digest, record_hash};
use crate::limits::{CODE_PERIOD_SECONDS, CODES_MAX};
use crate::model::{Moment, OneTimeCode, PersonId};
use crate::{Limit, Rejection};
use imbl::{OrdMap, OrdSet};

/// The maximum number of old codes evicted whenever a new code is issued. It is more than one, so
/// that the table can shrink.
const EVICTED_PER_ISSUE: usize = 2;

/// The latest one-time code of each person. An expired code is retained while its record still
/// counts towards the person's limit on codes per period.
#[derive(Clone, Debug, Default)]
pub(crate) struct Codes {
    by_person: OrdMap<PersonId, OneTimeCode>,
    /// The issue time and person of each code, oldest first, for eviction. Derived from
    /// `by_person`.
    order: OrdSet<(Moment, PersonId)>,
    /// The sum of the record hashes. Derived from `by_person`.
    digest: Digest,
}

impl Codes {
    pub fn get(&self, person: PersonId) -> Option<OneTimeCode> {
        self.by_person.get(&person).copied()
    }

    pub fn iter(&self) -> impl Iterator<Item = (PersonId, OneTimeCode)> {
        self.by_person.iter().map(|(person, code)| (*person, *code))
    }

    /// Stores a new code, and evicts old ones.
    pub fn issue(&mut self, person: PersonId, code: OneTimeCode) -> Result<(), Rejection> {
        for _ in 0..EVICTED_PER_ISSUE {
            match self.order.get_min().copied() {
                Some((at, oldest)) if code.issued.seconds_since(at) >= CODE_PERIOD_SECONDS => {
                    self.remove(oldest);
                }
                _ => break,
            }
        }
        // If the table is still full, the loop above evicted nothing, so this rejection leaves the
        // state unchanged.
        if self.by_person.len() >= CODES_MAX && !self.by_person.contains_key(&person) {
            return Err(Rejection::CatalogueFull { bound: Limit::Codes });
        }
        self.insert(person, code);
        Ok(())
    }

    /// Inserts or replaces a person's code.
    pub fn insert(&mut self, person: PersonId, code: OneTimeCode) {
        self.remove(person);
        self.by_person.insert(person, code);
        self.order.insert((code.issued, person));
        self.digest = self.digest.plus(record_hash(0, &(person, code)));
    }

    pub fn remove(&mut self, person: PersonId) {
        if let Some(code) = self.by_person.remove(&person) {
            self.order.remove(&(code.issued, person));
            self.digest = self.digest.minus(record_hash(0, &(person, code)));
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, entry| sum.plus(record_hash(0, &entry)))
    }
}
