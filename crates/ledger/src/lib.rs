//! The replicated state machine. All rules about places, people, consent and referrals form one
//! pure function from a [`Command`] and a [`Moment`](model::Moment) to an [`Outcome`].
//!
//! Start at [`Ledger::apply`]. The domain types are in [`model`], the operations in [`operations`].
//! These two, `state` and `tests` have the same domain folders.
//!
//! Invariants: every command gets an outcome with a revision, and a rejected command changes
//! nothing, with the one exception that [`Ledger::apply`] names; the same commands produce the same
//! state, digest and events on every machine; no place is granted without free capacity, unless it
//! is declared as overcapacity.
//!
//! This crate must not use clocks, random numbers, floats, hash iteration order, threads, files or
//! logging. It is `no_std`, so the compiler enforces all of this except the ban on floats. It reads
//! the values of patients' details through [`SavedValues`], and verifies them against its state.

#![no_std]

extern crate alloc;
#[macro_use]
extern crate ledger_derive;
#[cfg(test)]
extern crate std;

mod collections;
mod denials;
mod digest;
#[macro_use]
mod events;
mod invariants;
mod ledger;
mod limit_kind;
pub mod limits;
pub mod model;
pub mod operations;
mod outcome;
mod prefetch;
mod queries;
mod recovery;
mod rejection;
mod state;

pub use crate::ledger::{Applied, Ledger, View};
pub use collections::derived::Derived;
pub use collections::persistent_array::PersistentArray;
pub use collections::persistent_map::PersistentMap;
pub use collections::thin_slice::ThinSlice;
pub use collections::visits::count_visits;
pub use digest::{Digest, Digester, Digestible, record_hash};
pub use events::care::{CareChange, CareEvent};
pub use events::details::DetailsEvent;
pub use events::read::ReadEvent;
pub use events::referral::ReferralEvent;
pub use events::schedule::ScheduleEvent;
pub use events::staff::StaffEvent;
pub use events::{Crossing, Event, EventKind, ProvidedCare};
pub use invariants::Violation;
pub use limit_kind::Limit;
pub use operations::command::{Command, Operation};
pub use outcome::{Done, Granted, Outcome};
pub use queries::people::{CoveringInstitution, HoldTarget, Requester};
pub use recovery::bookings::Reconciliation;
pub use recovery::repeat::{LaterChanges, RepeatedChanges, UndoneChanges};
pub use recovery::rules::{RestoreRule, Withdrawal};
pub use rejection::{Denial, Rejection};
pub use state::{
    AgendaOpening, CachedOutcome, Feed, IndexJob, Journal, Meta, Region, RestoreError, Restorer,
    Row, SavedValues, Shortage, Stream, Table,
};

#[cfg(test)]
mod tests;
