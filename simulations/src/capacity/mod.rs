//! Drills: a demand for places, put to the real router and the real ledger of one node, under
//! several ways of exchange between institutions in turn, and a report that compares them.
//!
//! Enter at [`compare`] with a [`Scenario`]: [`model`] makes one of the synthetic nation,
//! [`occupancy`] one of the hospitals' daily occupancy of 2020 and 2021. A nation of one node lives
//! through it ([`live`]); what is counted is read from the journal's events alone ([`Tally`]), as
//! an auditor would; [`report`] writes it down.
//!
//! Invariants: the same scenario gives the same report, byte by byte; every exchange meets the same
//! patients, who permit, wait, stay and are refused by the same draws, so that what differs is the
//! exchange; whatever is assumed is said, with its source or the word *assumed*.
//!
//! Absent: clocks, system randomness, hash order, replication; floating point but where plots are
//! drawn.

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

/// How a scenario was lived through.
#[derive(Debug)]
pub struct Lived {
    /// Under which exchange.
    pub exchange: Exchange,
    /// What came of everybody.
    pub tally: Tally,
    /// How the nation was in the end.
    pub ended: Ended,
}

/// Lives through a scenario once for each exchange, two at a time: none knows of the others. Each
/// is told of as soon as it is over.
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
