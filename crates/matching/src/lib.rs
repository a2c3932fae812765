//! Decides whether two descriptions are of the same patient.
//!
//! Start at [`compare`], which every path that registers, imports or merges patients calls.
//! [`check_curp`] compares a CURP with its patient, and [`NameQuery`] ranks names for a search.
//! [`Index`] and [`Signature`] only choose which patients are worth comparing.
//!
//! The crate reads no clock and stores nothing. Types that hold personal data have no `Debug`, so
//! that they cannot be logged.

mod compare;
mod curp;
mod index;
mod name;
mod patient;
mod query;
mod sex;
mod signature;

pub use compare::{Agreement, Comparison, Reason, Verdict, compare};
pub use curp::{CurpFit, check_curp};
pub use index::Index;
pub use name::Name;
pub use patient::{Patient, normalize_chart_number};
pub use query::{Closeness, Depth, NameQuery};
pub use sex::Sex;
pub use signature::Signature;

#[cfg(test)]
mod tests;
