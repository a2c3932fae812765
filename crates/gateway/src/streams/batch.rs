//! The commands of one stream message: parsed individually, proposed together and answered in
//! order.

use crate::access::CallerIdentity;
use crate::errors::ApiError;
use crate::state::GatewayState;
use api::{InputError, outcome, v1};
use ledger::model::CommitmentId;
use ledger::{Applied, Command, Done, Operation, Outcome};
use replica::{Instant, Priority};

/// One message's commands.
pub(super) struct Batch {
    caller: CallerIdentity,
    commands: Vec<Command>,
    /// One outcome per item. The vector stays empty as long as all items parse. After the first
    /// parse failure, it holds that item's error and placeholders for the valid items.
    outcomes: Vec<v1::Outcome>,
    /// The index in `outcomes` of each command.
    command_indices: Vec<usize>,
}

/// The outcomes of a message's commands.
pub(super) struct BatchResult {
    /// The outcome of each item, in order.
    pub outcomes: Vec<v1::Outcome>,
    /// The retry delay in milliseconds, if the whole batch failed.
    pub retry_after_millis: Option<u32>,
}

impl Batch {
    /// Creates a caller's batch with capacity for `commands` commands.
    pub fn with_capacity(caller: CallerIdentity, commands: usize) -> Self {
        let commands = Vec::with_capacity(commands);
        Self { caller, commands, outcomes: Vec::new(), command_indices: Vec::new() }
    }

    /// Adds a command, or the outcome of an item that failed to parse.
    pub fn push(&mut self, command: Result<Command, InputError>) {
        match command {
            Ok(command) => {
                if !self.outcomes.is_empty() {
                    self.command_indices.push(self.outcomes.len());
                    self.outcomes.push(v1::Outcome::default());
                }
                self.commands.push(command);
            }
            Err(error) => {
                if self.outcomes.is_empty() {
                    let before = self.commands.len();
                    self.command_indices = (0..before).collect();
                    self.outcomes = vec![v1::Outcome::default(); before];
                }
                self.outcomes.push(outcome::invalid_input(0, &error));
            }
        }
    }

    /// Proposes the commands, unless the message was already rejected, and returns each outcome.
    /// All messages of a stream must have the same `priority`, or they could overtake each other.
    pub async fn propose(
        mut self,
        gateway: &GatewayState,
        priority: Priority,
        deadline: Instant,
        rejection: Option<ApiError>,
    ) -> BatchResult {
        let commands = std::mem::take(&mut self.commands);
        let count = commands.len();
        let confirmed: Vec<_> =
            commands.iter().map(|command| confirmed_hold(&command.operation)).collect();
        let proposed = match rejection {
            Some(error) => Err(error),
            None if count == 0 => Ok(Vec::new()),
            None => {
                gateway
                    .propose_with_priority(&self.caller, commands, Some(priority), deadline)
                    .await
            }
        };
        match proposed {
            Ok(applied) => {
                let conflicts = find_conflicts(gateway, &applied, confirmed);
                let results =
                    applied.iter().zip(conflicts).map(|(result, in_the_way)| match result {
                        Ok(applied) => v1::Outcome { in_the_way, ..outcome::message(0, applied) },
                        Err(error) => error.outcome(0),
                    });
                BatchResult { outcomes: self.merge(results), retry_after_millis: None }
            }
            Err(error) => {
                let rejection = error.outcome(0);
                let after = error.retry_after().unwrap_or_default().as_millis();
                BatchResult {
                    outcomes: self.merge(std::iter::repeat_n(rejection, count)),
                    retry_after_millis: Some(u32::try_from(after).unwrap_or(u32::MAX)),
                }
            }
        }
    }

    fn merge(mut self, results: impl Iterator<Item = v1::Outcome>) -> Vec<v1::Outcome> {
        if self.outcomes.is_empty() {
            return results.collect();
        }
        for (index, results) in self.command_indices.into_iter().zip(results) {
            self.outcomes[index] = results;
        }
        self.outcomes
    }
}

/// Returns the hold that an operation confirms, if any.
const fn confirmed_hold(operation: &Operation) -> Option<CommitmentId> {
    match operation {
        Operation::Confirm(confirm) => Some(confirm.commitment),
        _ => None,
    }
}

/// Returns, for each command, the IDs of the patient's other commitments that conflict with the
/// commitment that it granted or confirmed, according to this node's current view.
fn find_conflicts(
    gateway: &GatewayState,
    results: &[Result<Applied, ApiError>],
    confirmed: Vec<Option<CommitmentId>>,
) -> Vec<Vec<u64>> {
    let commitments: Vec<_> = results
        .iter()
        .zip(confirmed)
        .map(|(result, confirmed)| match &result.as_ref().ok()?.outcome {
            Outcome::Done(Done::Granted(granted)) => Some(granted.first),
            Outcome::Done(_) => confirmed,
            Outcome::Rejected(_) => None,
        })
        .collect();
    gateway.replica.with_latest_view(|view| {
        view.prefetch_conflicts(commitments.iter().flatten().copied());
        let conflicts = |id| view.conflicts_of(id).into_iter().map(|other| other.0).collect();
        commitments.iter().map(|id| id.map_or_else(Vec::new, conflicts)).collect()
    })
}
