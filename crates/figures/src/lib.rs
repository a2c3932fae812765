//! The figures of directors' reports. Each node folds its journal into one immutable file of counts
//! per day, and keeps in memory only today's counts and the patients who still wait.
//!
//! Start at [`Recorder`]. [`Totals`] computes each figure. The lines of monthly statements are
//! stored beside the counts, in one file per hour.
//!
//! Must not use: clocks, threads, the network.

mod appointments;
mod catalogue;
mod comparison;
mod counts;
mod day_file;
mod diversion;
mod histogram;
mod reading;
mod recorder;
mod referrals;
mod sample;
mod statements;
mod storage;
mod totals;
mod tracker;
mod visits;

pub use catalogue::{Catalogue, Scope, Site};
pub use comparison::Comparison;
pub use counts::{Measure, Wait};
pub use reading::Reading;
pub use recorder::Recorder;
pub use sample::{SampleHistory, SampleHospital, SampleSelection};
pub use statements::{
    CareKind, CareTotal, Line, LineKey, LocalDay, Parties, STATEMENT_DELAY_SECONDS,
};
pub use totals::{Share, Totals, WaitSummary};

#[cfg(test)]
mod tests;
