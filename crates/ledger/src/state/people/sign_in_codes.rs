//! The sign-in codes of the last day, from which their limits are counted.
//!
//! They are kept apart from the other one-time codes, because anyone can request them.

use crate::digest::{Digest, record_hash};
use crate::model::{Moment, PersonId, SignInCode};
use alloc::vec::Vec;
use imbl::{OrdMap, OrdSet};

/// The most old codes that a new one evicts. It is more than one, so that the table can shrink.
const EVICTED_PER_ISSUE: usize = 2;

/// Sign-in codes, numbered in the order of their issue.
#[derive(Clone, Debug, Default)]
pub(crate) struct SignInCodes {
    records: OrdMap<u64, SignInCode>,
    /// Derived from `records`.
    by_person: OrdSet<(PersonId, u64)>,
    /// Derived from `records`.
    by_phone: OrdSet<([u8; 16], u64)>,
    /// The sum of the record hashes. Derived from `records`.
    digest: Digest,
}

impl SignInCodes {
    pub fn iter(&self) -> impl Iterator<Item = (u64, SignInCode)> {
        self.records.iter().map(|(number, code)| (*number, *code))
    }

    /// Returns a person's codes, oldest first.
    pub fn of_person(&self, person: PersonId) -> impl Iterator<Item = (u64, SignInCode)> {
        let entries = self.by_person.range((person, 0)..=(person, u64::MAX));
        entries.map(|(_, number)| (*number, self.records[number]))
    }

    /// Returns how many codes a phone got in the last day.
    pub fn count_for_phone(&self, phone: [u8; 16], now: Moment) -> usize {
        let entries = self.by_phone.range((phone, 0)..=(phone, u64::MAX));
        entries.filter(|(_, number)| self.records[number].is_counted(now)).count()
    }

    /// Whether the last `budget` numbers were all issued in the last day.
    pub fn is_budget_spent(&self, budget: u32, now: Moment) -> bool {
        let Some(first) = self.next_number().checked_sub(budget.into()) else { return false };
        self.records.get_prev(&first).is_some_and(|(_, code)| code.is_counted(now))
    }

    fn next_number(&self) -> u64 {
        self.records.get_max().map_or(0, |(number, _)| number + 1)
    }

    /// Stores a new code, and evicts old ones.
    pub fn issue(&mut self, code: SignInCode) {
        self.insert(self.next_number(), code);
        for _ in 0..EVICTED_PER_ISSUE {
            match self.records.get_min().copied() {
                Some((number, oldest)) if !oldest.is_counted(code.issued) => self.remove(number),
                _ => break,
            }
        }
    }

    /// Inserts or replaces a code.
    pub fn insert(&mut self, number: u64, code: SignInCode) {
        self.remove(number);
        self.records.insert(number, code);
        self.by_person.insert((code.person, number));
        self.by_phone.insert((code.phone, number));
        self.digest = self.digest.plus(record_hash(0, &(number, code)));
    }

    /// Removes the codes that are stored under one ID of a person.
    pub fn erase(&mut self, person: PersonId) {
        let numbers: Vec<u64> = self.of_person(person).map(|(number, _)| number).collect();
        for number in numbers {
            self.remove(number);
        }
    }

    fn remove(&mut self, number: u64) {
        if let Some(code) = self.records.remove(&number) {
            self.by_person.remove(&(code.person, number));
            self.by_phone.remove(&(code.phone, number));
            self.digest = self.digest.minus(record_hash(0, &(number, code)));
        }
    }

    pub const fn digest(&self) -> Digest {
        self.digest
    }

    pub fn recomputed_digest(&self) -> Digest {
        self.iter().fold(Digest::default(), |sum, entry| sum.plus(record_hash(0, &entry)))
    }
}
