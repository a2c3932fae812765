//! Whose paper is where: consents, orders and consent requests by person. Derived from the papers.

use crate::collections::persistent_map::PersistentMap;
use crate::model::{ConsentId, ConsentRequestId, OrderId, PersonId};

/// Bits of a key that name the paper; before them stands the first half of its person's number.
const PAPER_BITS: u32 = 64;
/// Bits of a paper's number, before which stands its kind.
const NUMBER_BITS: u32 = 62;

/// A paper about somebody.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Paper {
    Consent(ConsentId),
    Order(OrderId),
    Request(ConsentRequestId),
}

/// Everybody's papers. A person and a paper make one key and there is nothing beside it, so that a
/// leaf is copied as plain bytes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Papers(PersistentMap<()>);

impl Papers {
    /// A person's papers: consents, orders and requests, each oldest first; and, should it ever
    /// happen, those of another whose number begins alike: each paper says whose it is.
    pub fn of(&self, person: PersonId) -> impl Iterator<Item = Paper> + use<'_> {
        let first = person.key() >> PAPER_BITS << PAPER_BITS;
        let same = move |key: &u128| key >> PAPER_BITS == first >> PAPER_BITS;
        let keys = self.0.iter_from(first).map(|(key, ())| key).take_while(same);
        keys.map(|key| paper(key as u64))
    }

    pub fn contains(&self, person: PersonId, paper: Paper) -> bool {
        self.0.get(key(person, paper)).is_some()
    }

    /// How many papers there are.
    pub const fn len(&self) -> u64 {
        self.0.len()
    }

    /// Files a paper.
    pub fn insert(&mut self, person: PersonId, paper: Paper) {
        if !self.contains(person, paper) {
            self.0.insert(key(person, paper), ());
        }
    }

    /// Takes a paper out.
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
