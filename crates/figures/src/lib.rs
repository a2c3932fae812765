//! The figures of directors' reports. Each node folds its journal into one immutable file of counts
//! per day, and keeps in memory only today's counts and the patients who still wait.
//!
//! Start at [`Recorder`]. [`Totals`] computes each figure.
//!
//! Must not use: clocks, threads, the network.

mod appointments;
mod catalogue;
mod counts;
mod day_file;
mod diversion;
mod histogram;
mod recorder;
mod referrals;
mod sample;
mod storage;
mod totals;
mod tracker;
mod visits;

pub use catalogue::{Catalogue, Scope, Site};
pub use counts::{Measure, Wait};
pub use recorder::Recorder;
pub use sample::{SampleHistory, SampleHospital, SampleSelection};
pub use totals::{Share, Totals, WaitSummary};

#[cfg(test)]
mod tests;
