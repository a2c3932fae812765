//! A simulated client that requests one place without a request ID, never retries, and trusts the
//! response.

use super::desk::ClientContext;
use crate::cluster::counters::CallResult;
use crate::cluster::country::places;
use ledger::model::{Author, Revision, Role};
use ledger::operations::{Hold, HoldItem, HoldOrBook};
use ledger::{Command, Operation};
use rand::RngExt;
use rand::seq::IndexedRandom;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, ProposeError, Replica};
use std::time::Duration;

/// The client number under which visitors' requests appear in the recorded history.
const VISITOR_CLIENT_NUMBER: u32 = 1_000;
/// The short and the long request timeout. The long one lasts longer than an election, which
/// exposes a follower that wrongly forwards the request a second time, to the new leader.
const REQUEST_TIMEOUTS: [Duration; 2] = [Duration::from_millis(800), Duration::from_secs(3)];

/// Until the time `until`, sends one hold request after another, each from a new visitor (a one-off
/// client that never retries) and to a random node.
pub async fn run_visitors(context: ClientContext, rng: ChaCha8Rng, until: Instant) {
    let mut visitor = Visitor::new(context, rng);
    while Instant::now() < until {
        let pause = visitor.rng.random_range(50..=400);
        tokio::time::sleep(Duration::from_millis(pause)).await;
        let node = visitor.context.mesh.random_node(&mut visitor.rng);
        if let Some((_, replica)) = node {
            visitor.send(&replica, REQUEST_TIMEOUTS[usize::from(pause % 4 > 0)]).await;
        }
    }
}

/// Generates the requests of successive visitors.
pub struct Visitor {
    context: ClientContext,
    rng: ChaCha8Rng,
}

impl Visitor {
    /// Creates a generator that has sent no request yet.
    pub const fn new(context: ClientContext, rng: ChaCha8Rng) -> Self {
        Self { context, rng }
    }

    /// Sends the next visitor's request to a node. Returns the response's revision, or `None` if
    /// there was no response.
    pub async fn send(&mut self, replica: &Replica, timeout: Duration) -> Option<Revision> {
        // The checkers match grants to requests by principal (author number), so it must be unique.
        let earlier_requests = self.context.recorder.history().requests.len() as u64;
        let visitor = u64::from(VISITOR_CLIENT_NUMBER) << 48 | earlier_requests;
        let operation = Operation::Hold(random_hold(&mut self.rng));
        let ClientContext { recorder, trace, mesh, .. } = &self.context;
        let author = Author { principal: visitor, role: Role::Citizen };
        let number = recorder.record_request(
            VISITOR_CLIENT_NUMBER,
            visitor,
            operation.clone(),
            trace.elapsed_micros(),
        );
        let command =
            Command { author: Some(author), ..Command::without_request_id(operation.clone()) };
        let response = replica.propose(vec![command], Instant::now() + timeout).await;
        trace.add_line(format_args!("visitor {visitor} {response:?}"));
        match response {
            Ok(mut applied) => {
                let applied = applied.remove(0);
                let revision = applied.revision;
                mesh.counters.count_write(&operation, CallResult::classify(&applied.outcome));
                recorder.record_response(number, trace.elapsed_micros(), applied);
                return Some(revision);
            }
            Err(ProposeError::OutcomeUnknown) => {}
            // Any other error means that the command was not applied and never will be.
            Err(_) => recorder.record_failure(number),
        }
        mesh.counters.count_write(&operation, CallResult::Unknown);
        None
    }
}

/// Generates a short anonymous hold with two random candidates.
fn random_hold(rng: &mut ChaCha8Rng) -> Hold {
    let item = HoldItem::new(places().sample(rng, 2).copied());
    Hold {
        items: [item].into(),
        terms: HoldOrBook::Hold { seconds: 10 },
        arrival_seconds: 0,
        person: None,
        triage: None,
        request_consent: false,
        allow_conflict: None,
        overcapacity: None,
        agreed: None,
        visit: None,
        summary: None,
    }
}
