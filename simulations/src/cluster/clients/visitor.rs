//! A simulated client that requests one place without a request ID, never retries, and trusts the
//! response.

use super::desk::Counter;
use crate::cluster::nation::places;
use crate::cluster::tally::Fate;
use ledger::model::{Author, Revision, Role};
use ledger::operations::{Hold, Leg, Terms};
use ledger::{Act, Command};
use rand::Rng;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, ProposeError, Replica};
use std::time::Duration;

/// The visitors' client number.
const CLIENT: u32 = 1_000;
/// Timeout of one request.
const PATIENCE: Duration = Duration::from_millis(800);

/// Sends one visitor's request after another until `until`.
pub async fn visit(counter: Counter, chance: ChaCha8Rng, until: Instant) {
    let mut visitor = Visitor::new(counter, chance);
    while Instant::now() < until {
        let pause = visitor.chance.random_range(50..=400);
        tokio::time::sleep(Duration::from_millis(pause)).await;
        let somebody = visitor.counter.mesh.somebody(&mut visitor.chance);
        if let Some((_, replica)) = somebody {
            visitor.ask(&replica, PATIENCE).await;
        }
    }
}

/// Generates the requests of successive visitors.
pub struct Visitor {
    counter: Counter,
    chance: ChaCha8Rng,
    /// The last visitor's unique principal.
    number: u64,
}

impl Visitor {
    /// Creates a generator that has sent no request yet.
    pub fn new(counter: Counter, mut chance: ChaCha8Rng) -> Self {
        let number = u64::from(CLIENT) << 48 | u64::from(chance.random::<u16>()) << 24;
        Self { counter, chance, number }
    }

    /// Sends the next visitor's request to a node. Returns the response's revision, or `None` if
    /// there was no response.
    pub async fn ask(&mut self, replica: &Replica, patience: Duration) -> Option<Revision> {
        self.number += 1;
        let visitor = self.number;
        let act = Act::Hold(wish(&mut self.chance));
        let Counter { record, trace, mesh, .. } = &self.counter;
        let author = Author { principal: visitor, role: Role::Citizen };
        let number = record.ask(CLIENT, visitor, act.clone(), trace.micros());
        let command = Command { author: Some(author), ..Command::natural(act.clone()) };
        let answer = replica.propose(vec![command], Instant::now() + patience).await;
        trace.line(format_args!("visitor {visitor} {answer:?}"));
        match answer {
            Ok(mut applied) => {
                let applied = applied.remove(0);
                let revision = applied.revision;
                mesh.tally.wrote(&act, Fate::of(&applied.outcome));
                record.told(number, trace.micros(), applied);
                return Some(revision);
            }
            Err(ProposeError::OutcomeUnknown) => {}
            // Any other error means that the command was not applied and never will be.
            Err(_) => record.denied(number),
        }
        mesh.tally.wrote(&act, Fate::Unknown);
        None
    }
}

/// Generates a short anonymous hold with two random candidates.
fn wish(chance: &mut ChaCha8Rng) -> Hold {
    let candidates = places().choose_multiple(chance, 2).copied().collect();
    Hold {
        legs: vec![Leg { candidates }],
        terms: Terms::Hold { seconds: 10 },
        arrival_seconds: 0,
        person: None,
        triage: None,
        asks: false,
        another: ledger::model::Added(None),
        overcapacity: None,
    }
}
