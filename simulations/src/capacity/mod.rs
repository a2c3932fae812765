//! Capacity simulations: the same demand is run through the real router and a single-node ledger
//! under several exchange modes (the share of patients who consent to care at another institution),
//! and a report compares the results.
//!
//! Start at [`compare`] with a [`Scenario`]. [`model`] builds one from the synthetic country, and
//! [`occupancy`] from the daily hospital occupancy of 2020 and 2021. [`live`] simulates it;
//! [`Tally`] counts the outcomes from journal events alone, as an auditor would; [`report`] writes
//! the results.
//!
//! Invariants: the same scenario gives the same report, byte for byte; every exchange mode gets the
//! same patients, with the same random consent, waiting time, stay and declined offers, so only the
//! mode differs; every assumption is listed with its source or marked *assumed*.
//!
//! Must not use: clocks, system randomness, hash order, replication; floating point, except for
//! plots.

mod balance;
mod exchange;
pub mod model;
pub mod occupancy;
mod patient;
pub mod report;
mod scenario;
mod spread;
mod tally;
mod world;

pub use balance::{Balance, Published, SMALLEST, Shown};
pub use exchange::{EXCHANGES, Exchange};
pub use patient::{Lane, Patient, Wants};
pub use scenario::{Assumption, Closure, Demand, Former, Scenario, Surge};
pub use spread::Spread;
pub use tally::{Counts, Group, Tally};
pub use world::{Ended, Listener, live};

use std::panic::resume_unwind;
use std::thread;

/// The result of simulating a scenario under one exchange mode.
#[derive(Debug)]
pub struct Lived {
    /// The exchange mode.
    pub exchange: Exchange,
    /// The patients' outcomes.
    pub tally: Tally,
    /// The ledger's final state.
    pub ended: Ended,
}

/// Simulates a scenario once per exchange mode, two independent runs at a time. Calls `told` as
/// each run finishes.
#[must_use]
pub fn compare(scenario: &Scenario, told: impl Fn(&Lived) + Sync) -> Vec<Lived> {
    let lived = |exchange| {
        let mut tally = Tally::new(scenario);
        let ended = live(scenario, exchange, &mut |event, view| tally.hear(event, view));
        let lived = Lived { exchange, tally: tally.finished(), ended };
        told(&lived);
        lived
    };
    let pairs = EXCHANGES.chunks(2).map(|pair| {
        thread::scope(|scope| {
            let began = pair.iter().map(|exchange| scope.spawn(|| lived(*exchange)));
            let began: Vec<_> = began.collect();
            let both =
                began.into_iter().map(|one| one.join().unwrap_or_else(|why| resume_unwind(why)));
            both.collect::<Vec<Lived>>()
        })
    });
    pairs.flatten().collect()
}
