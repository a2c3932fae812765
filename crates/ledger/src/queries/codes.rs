//! Queries about one-time codes.

use crate::ledger::Ledger;
use crate::model::{OneTimeCode, PersonId, SignInCode};

impl Ledger {
    /// Returns a person's latest one-time code. `person` must be their current ID, not that of a
    /// merged duplicate.
    #[must_use]
    pub fn one_time_code(&self, person: PersonId) -> Option<OneTimeCode> {
        self.state().codes.get(person)
    }

    /// Iterates over all retained one-time codes, by person.
    pub fn one_time_codes(&self) -> impl Iterator<Item = (PersonId, OneTimeCode)> {
        self.state().codes.iter()
    }

    /// Iterates over a person's retained sign-in codes and their numbers, oldest first.
    pub fn sign_in_codes_of(&self, person: PersonId) -> impl Iterator<Item = (u64, SignInCode)> {
        self.state().sign_in_codes.of_person(person)
    }

    /// Iterates over all retained sign-in codes and their numbers, oldest first.
    pub fn sign_in_codes(&self) -> impl Iterator<Item = (u64, SignInCode)> {
        self.state().sign_in_codes.iter()
    }
}
