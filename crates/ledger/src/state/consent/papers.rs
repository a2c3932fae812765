//! An index of consents, orders and consent requests by person. Derived from those records.

use crate::collections::persistent_map::PersistentMap;
use crate::model::{ConsentId, ConsentRequestId, OrderId, PersonId};

/// The low bits of a key, which identify the record. The high bits are the first half of the
/// person's ID.
const PAPER_BITS: u32 = 64;
/// The bits of the record's ID. The two bits above them are its kind.
const NUMBER_BITS: u32 = 62;

/// A reference to a consent, order or consent request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Paper {
    Consent(ConsentId),
    Order(OrderId),
    Request(ConsentRequestId),
}

/// The index of all such records. The key encodes both person and record and there is no value, so
/// a leaf is copied as plain bytes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Papers(PersistentMap<()>);

impl Papers {
    /// Returns a person's consents, orders and requests, each oldest first. It may include those of
    /// another person with the same ID prefix, so callers must check each record's person.
    pub fn of(&self, person: PersonId) -> impl Iterator<Item = Paper> + use<'_> {
        let first = person.key() >> PAPER_BITS << PAPER_BITS;
        let same = move |key: &u128| key >> PAPER_BITS == first >> PAPER_BITS;
        let keys = self.0.iter_from(first).map(|(key, ())| key).take_while(same);
        keys.map(|key| paper(key as u64))
    }

    pub fn contains(&self, person: PersonId, paper: Paper) -> bool {
        self.0.get(key(person, paper)).is_some()
    }

    /// Returns the number of entries.
    pub const fn len(&self) -> u64 {
        self.0.len()
    }

    pub fn insert(&mut self, person: PersonId, paper: Paper) {
        if !self.contains(person, paper) {
            self.0.insert(key(person, paper), ());
        }
    }

    pub fn remove(&mut self, person: PersonId, paper: Paper) {
        self.0.remove(key(person, paper));
    }
}

const fn key(person: PersonId, paper: Paper) -> u128 {
    let (kind, number) = match paper {
        Paper::Consent(id) => (0, id.0),
        Paper::Order(id) => (1, id.0),
        Paper::Request(id) => (2, id.0),
    };
    person.key() >> PAPER_BITS << PAPER_BITS | (kind << NUMBER_BITS | number) as u128
}

const fn paper(low: u64) -> Paper {
    let number = low & ((1 << NUMBER_BITS) - 1);
    match low >> NUMBER_BITS {
        0 => Paper::Consent(ConsentId(number)),
        1 => Paper::Order(OrderId(number)),
        _ => Paper::Request(ConsentRequestId(number)),
    }
}
