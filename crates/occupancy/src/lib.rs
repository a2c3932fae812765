//! The history of bed occupancy, and the early warning that is derived from it.
//!
//! Start at [`History`], which each node fills from its own view and keeps in a [`mod@file`]. The
//! [`outlook`] gives a state's likely range in three days, and whether it is near a limit.
//!
//! Invariants: the history is bounded by time and by the catalogue's size; it holds only totals of
//! beds. It is not replicated, so nothing in it may affect a booking or a ranking.
//!
//! Must not use: a clock, the ledger or the network.

pub mod file;
mod history;
pub mod limits;
pub mod outlook;

pub use history::{Beds, History, Region, Sample, Series, SeriesKey};
