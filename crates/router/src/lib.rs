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

mod atlas;
mod cost;
mod exclusion;
mod freed;
mod ground;
mod judge;
pub mod limits;
mod nearer;
mod overcapacity;
#[cfg(test)]
mod overcapacity_test;
mod plan;
#[cfg(test)]
mod plan_test;
mod query;
mod rank;
#[cfg(test)]
mod rank_test;
mod reach;
#[cfg(test)]
mod reach_test;
mod remedy;
mod rivals;
#[cfg(test)]
mod rivals_test;
mod same_day;
mod sphere;
mod turns;
#[cfg(test)]
mod turns_test;
mod way;

pub use atlas::Atlas;
pub use cost::{Cost, Facts};
pub use exclusion::{Excluded, Exclusion};
pub use nearer::nearer;
pub use plan::{Recomputed, advise, is_ordered, plan, recompute};
pub use query::{Query, Suits};
pub use rank::{Candidate, Ranking, rank};
pub use remedy::{Remedies, remedies};
pub use turns::{Planned, Turns};
pub use way::MeasuredWays;
