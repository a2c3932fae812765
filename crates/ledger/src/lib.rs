//! The replicated state: every rule about places, people, consent and referrals, as one pure
//! function from a [`Command`] and a [`Moment`](words::Moment) to an [`Outcome`].
//!
//! Start at [`Ledger::apply`]. The types are in [`words`], the kinds of command in [`acts`].
//!
//! Invariants: every command has a numbered outcome, and a refused one changes nothing; equal
//! commands give equal state, digest and events on every machine; no place is granted without room,
//! except as declared overcapacity.
//!
//! Must not use: clocks, random numbers, floats, hash order, threads, files, logging. The crate is
//! `no_std`, so the compiler enforces it.

#![no_std]

extern crate alloc;
#[macro_use]
extern crate ledger_derive;
#[cfg(test)]
extern crate std;

mod bound;
mod collections;
mod digest;
mod events;
mod invariants;
mod ledger;
pub mod limits;
pub mod model;
pub mod operations;
mod outcome;
mod prefetch;
mod queries;
mod recovery;
mod refusal;
mod state;

pub use crate::ledger::{Applied, Ledger, View};
pub use bound::Bound;
pub use collections::derived::Derived;
pub use collections::persistent_array::PersistentArray;
pub use collections::persistent_map::PersistentMap;
pub use digest::{Digest, Digester, Digestible, stamp};
pub use events::read::Shown;
pub use events::referral::Referred;
pub use events::schedule::Scheduled;
pub use events::{Crossing, Event, Happening};
pub use invariants::Violation;
pub use operations::command::{Act, Command};
pub use outcome::{Done, Granted, Outcome};
pub use queries::people::{Answering, Crossroad, Seeker};
pub use refusal::{Denial, Refusal};
pub use state::{Feed, Journal, Meta, Receipt, RestoreError, Restorer, Stream};

#[cfg(test)]
mod tests;
