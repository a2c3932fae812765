//! Capacity simulations: the same demand is run through the real router and a single-node ledger
//! under several exchange modes (the share of patients who consent to care at another institution),
//! and a report compares the results.
//!
//! Start at [`compare`] with a [`Scenario`]. [`model`] builds one from the synthetic country, and
//! [`occupancy`] from the daily hospital occupancy of 2020 and 2021. [`simulate`] simulates it;
//! [`Counters`] counts the outcomes from journal events alone, as an auditor would; [`report`]
//! writes the results.
//!
//! Invariants: the same scenario gives the same report, byte for byte; every exchange mode gets the
//! same patients, with the same random consent, waiting time, stay and declined offers, so only the
//! mode differs; every assumption is listed with its source or marked *assumed*.
//!
//! Must not use: clocks, system randomness, hash order, replication; floating point, except for
//! plots.

mod balance;
mod counters;
mod exchange;
mod histogram;
pub mod model;
pub mod occupancy;
mod patient;
pub mod report;
mod scenario;
mod world;

pub use balance::{Cell, MIN_PUBLISHED_COUNT, PublishedTables, TreatmentBalance};
pub use counters::{Counters, GroupKey, OutcomeCounts};
pub use exchange::{EXCHANGE_MODES, ExchangeMode};
pub use histogram::Histogram;
pub use patient::{Category, Patient, PatientNeed};
pub use scenario::{Assumption, Demand, FacilityClosure, InitialPatient, Scenario, Surge};
pub use world::{FinalState, Listener, simulate};

use std::panic::resume_unwind;
use std::thread;

/// The result of simulating a scenario under one exchange mode.
#[derive(Debug)]
pub struct ModeResult {
    /// The simulated exchange mode: the share of patients who consent to care at another
    /// institution.
    pub exchange: ExchangeMode,
    /// The patients' outcomes.
    pub counters: Counters,
    /// The ledger's final state.
    pub final_state: FinalState,
}

/// Simulates a scenario once per exchange mode, two independent runs at a time. Calls `on_result`
/// as each run finishes.
#[must_use]
pub fn compare(scenario: &Scenario, on_result: impl Fn(&ModeResult) + Sync) -> Vec<ModeResult> {
    let run = |exchange| {
        let mut counters = Counters::new(scenario);
        let final_state =
            simulate(scenario, exchange, &mut |event, view| counters.on_event(event, view));
        let run = ModeResult { exchange, counters: counters.count_open_referrals(), final_state };
        on_result(&run);
        run
    };
    let pairs = EXCHANGE_MODES.chunks(2).map(|pair| {
        thread::scope(|scope| {
            let handles: Vec<_> =
                pair.iter().map(|exchange| scope.spawn(|| run(*exchange))).collect();
            let both = handles
                .into_iter()
                .map(|handle| handle.join().unwrap_or_else(|payload| resume_unwind(payload)));
            both.collect::<Vec<ModeResult>>()
        })
    });
    pairs.flatten().collect()
}
