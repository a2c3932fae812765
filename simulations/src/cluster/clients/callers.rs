//! A generic simulated client that sends one generated operation after another, each to a random
//! node.

use super::desk::ClientContext;
use crate::cluster::counters::CallResult;
use ledger::model::{Author, CallerContext, PersonId};
use ledger::{Command, Operation, View};
use rand::RngExt;
use rand_chacha::ChaCha8Rng;
use replica::{Instant, ProposeError};
use std::time::Duration;

/// Timeout of one request.
const REQUEST_TIMEOUT: Duration = Duration::from_millis(800);

/// The identity and behaviour of a group of callers.
pub struct CallerGroup {
    /// The client number in the recorded history.
    pub client: u32,
    /// The label used in the trace.
    pub name: &'static str,
    /// Maximum pause between two requests, in milliseconds.
    pub pause_millis_max: u64,
    /// Generates the next operation and its author.
    pub generate: fn(&View, &mut ChaCha8Rng) -> Option<(Author, Operation)>,
}

impl CallerGroup {
    /// Sends requests one after another until `until`.
    pub async fn run(self, context: ClientContext, mut rng: ChaCha8Rng, until: Instant) {
        while Instant::now() < until {
            let pause = rng.random_range(20..=self.pause_millis_max);
            tokio::time::sleep(Duration::from_millis(pause)).await;
            let Some((_, replica)) = context.mesh.random_node(&mut rng) else { continue };
            // Generate the operation from this node's view of the ledger, which may be stale.
            let view = replica.view();
            let Some((author, operation)) = (self.generate)(&view, &mut rng) else { continue };
            let caller =
                CallerContext { person: deciding_person(&view, &operation), ..CallerContext::NONE };
            drop(view);

            let Some((node, replica)) = context.mesh.random_node(&mut rng) else { continue };
            let ClientContext { recorder, trace, mesh, .. } = &context;
            let number = recorder.record_request(
                self.client,
                author.principal,
                operation.clone(),
                trace.elapsed_micros(),
            );
            let command = Command {
                author: Some(author),
                caller,
                ..Command::without_request_id(operation.clone())
            };
            let response = replica.propose(vec![command], Instant::now() + REQUEST_TIMEOUT).await;
            trace.add_line(format_args!("{} {operation:?} at {node}: {response:?}", self.name));
            let result = match response {
                Ok(mut applied) => {
                    let applied = applied.remove(0);
                    let result = CallResult::classify(&applied.outcome);
                    recorder.record_response(number, trace.elapsed_micros(), applied);
                    result
                }
                Err(ProposeError::OutcomeUnknown) => CallResult::Unknown,
                Err(_) => {
                    recorder.record_failure(number);
                    CallResult::Unknown
                }
            };
            mesh.counters.count_write(&operation, result);
        }
    }
}

/// Returns the person who must be signed in to decide about their own consent or booking.
fn deciding_person(view: &View, operation: &Operation) -> Option<PersonId> {
    match operation {
        Operation::RevokeConsent(revoke) => Some(view.consent(revoke.consent)?.person),
        Operation::AnswerConsentRequest(answer) => {
            Some(view.consent_request(answer.request)?.person)
        }
        Operation::DecideBooking(decide) => view.commitment(decide.commitment)?.person,
        _ => None,
    }
}
