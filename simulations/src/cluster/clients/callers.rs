//! A generic simulated client that sends one generated operation after another, each to a random
//! node.

use super::desk::Counter;
use crate::cluster::tally::Fate;
use ledger::model::Author;
use ledger::{Act, Command, View};
use rand::Rng;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, ProposeError};
use std::time::Duration;

/// Timeout of one request.
const PATIENCE: Duration = Duration::from_millis(800);

/// The identity and behaviour of a group of callers.
pub struct Callers {
    /// The client number in the recorded history.
    pub client: u32,
    /// The label used in the trace.
    pub name: &'static str,
    /// Maximum pause between two requests, in milliseconds.
    pub pause_millis_max: u64,
    /// Generates the next operation and its author.
    pub wish: fn(&View, &mut ChaCha8Rng) -> Option<(Author, Act)>,
}

impl Callers {
    /// Sends requests one after another until `until`.
    pub async fn call(self, counter: Counter, mut chance: ChaCha8Rng, until: Instant) {
        while Instant::now() < until {
            let pause = chance.random_range(20..=self.pause_millis_max);
            tokio::time::sleep(Duration::from_millis(pause)).await;
            let Some((_, replica)) = counter.mesh.somebody(&mut chance) else { continue };
            // The view that the operation is based on may be stale.
            let Some((author, act)) = (self.wish)(&replica.view(), &mut chance) else { continue };
            let Some((node, replica)) = counter.mesh.somebody(&mut chance) else { continue };
            let Counter { record, trace, mesh, .. } = &counter;
            let number = record.ask(self.client, author.principal, act.clone(), trace.micros());
            let command = Command { author: Some(author), ..Command::natural(act.clone()) };
            let answer = replica.propose(vec![command], Instant::now() + PATIENCE).await;
            trace.line(format_args!("{} {act:?} at {node}: {answer:?}", self.name));
            let fate = match answer {
                Ok(mut applied) => {
                    let applied = applied.remove(0);
                    let fate = Fate::of(&applied.outcome);
                    record.told(number, trace.micros(), applied);
                    fate
                }
                Err(ProposeError::OutcomeUnknown) => Fate::Unknown,
                Err(_) => {
                    record.denied(number);
                    Fate::Unknown
                }
            };
            mesh.tally.wrote(&act, fate);
        }
    }
}
