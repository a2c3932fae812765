//! The history that the external checker records: every request sent, and its outcome.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

/// A person number. Each request uses a new one, so a booking identifies the request that made it.
pub type Person = [u8; 16];

/// The outcome of one request, as the client observed it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Told {
    /// No response has arrived.
    Nothing,
    /// The booking was acknowledged.
    Booked {
        /// The booking's ID.
        id: u64,
        /// The place's number.
        place: u64,
    },
    /// The request was rejected and must have no effect.
    Refused,
    /// The booking was acknowledged, and a cancellation was sent.
    Cancelled {
        /// The booking's ID.
        id: u64,
        /// Whether the cancellation was acknowledged. If not, the booking may be either live or
        /// cancelled.
        surely: bool,
    },
}

/// The shared history of request outcomes.
#[derive(Debug, Default)]
pub struct Notebook(Mutex<BTreeMap<Person, Told>>);

impl Notebook {
    /// Records that a request is about to be sent.
    pub fn asking(&self, person: Person) {
        self.note(person, Told::Nothing);
    }

    /// Records the outcome of a request.
    pub fn told(&self, person: Person, told: Told) {
        self.note(person, told);
    }

    /// Returns a copy of all outcomes.
    #[must_use]
    pub fn pages(&self) -> BTreeMap<Person, Told> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    fn note(&self, person: Person, told: Told) {
        // The map is consistent after each insertion, so a poisoned lock is safe to use.
        self.0.lock().unwrap_or_else(PoisonError::into_inner).insert(person, told);
    }
}
