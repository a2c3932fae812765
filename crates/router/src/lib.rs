//! Ranks places for a patient over a read-only view, and explains the ranking.
//!
//! Start at [`rank()`]. The [`Atlas`] it searches is rebuilt when the catalogue changes. [`Cost`]
//! is what places are ranked by, `way.rs` estimates travel times, `judge.rs` says why a service is
//! left out, and [`remedies`] what would lead to a better place. For referrals, [`plan()`] decides
//! what to propose, `reach.rs` how far to search, `overcapacity.rs` when to use a full ward,
//! [`nearer()`] whether a patient who got worse should go somewhere nearer, and [`Turns`] and
//! `rivals.rs` whose turn it is.
//!
//! Invariants: equal atlas, view, query and moment give an equal ranking on every machine; the
//! first candidate has the lowest cost in the country; a ranking only reads, so it can be outdated
//! but never give a place twice: the ledger decides again when a place is taken.
//!
//! Must not use: clocks, tokio, replication, messages.

mod geo;
pub mod limits;
mod ranking;
mod referrals;

pub use geo::atlas::Atlas;
pub use geo::way::MeasuredWays;
pub use ranking::candidate::Candidate;
pub use ranking::cost::{Cost, Facts};
pub use ranking::exclusion::{Excluded, Exclusion};
pub use ranking::query::{Query, Suits};
pub use ranking::remedy::{Remedies, remedies};
pub use ranking::{Ranking, rank};
pub use referrals::nearer::nearer;
pub use referrals::plan::{Recomputed, advise, is_ordered, plan, recompute};
pub use referrals::turns::{Planned, Turns};
