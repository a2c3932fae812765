//! The commands of one stream message: parsed individually, proposed together and answered in
//! order.

use crate::admission::Who;
use crate::errors::Complaint;
use crate::state::Edge;
use ledger::model::CommitmentId;
use ledger::{Act, Applied, Command, Done, Outcome};
use replica::Instant;
use wire::outcome;
use wire::{InputError, v1};

/// One message's commands.
pub(super) struct Batch {
    who: Who,
    commands: Vec<Command>,
    /// The outcomes of all items, once one has failed to parse; empty until then.
    outcomes: Vec<v1::Outcome>,
    /// The index in `outcomes` of each command.
    asked_of: Vec<usize>,
}

/// The outcomes of a message's commands.
pub(super) struct Answered {
    /// The outcome of each item, in order.
    pub outcomes: Vec<v1::Outcome>,
    /// The retry delay in milliseconds, if the whole batch failed.
    pub retry_after_millis: Option<u32>,
}

impl Batch {
    /// Creates a caller's batch with capacity for `commands` commands.
    pub fn with_capacity(who: Who, commands: usize) -> Self {
        let commands = Vec::with_capacity(commands);
        Self { who, commands, outcomes: Vec::new(), asked_of: Vec::new() }
    }

    /// Adds a command, or the outcome of an item that failed to parse.
    pub fn push(&mut self, command: Result<Command, InputError>) {
        match command {
            Ok(command) => {
                if !self.outcomes.is_empty() {
                    self.asked_of.push(self.outcomes.len());
                    self.outcomes.push(v1::Outcome::default());
                }
                self.commands.push(command);
            }
            Err(error) => {
                if self.outcomes.is_empty() {
                    let before = self.commands.len();
                    self.asked_of = (0..before).collect();
                    self.outcomes = vec![v1::Outcome::default(); before];
                }
                self.outcomes.push(outcome::unfit(0, &error));
            }
        }
    }

    /// Proposes the commands, unless the message was already rejected, and returns each outcome.
    pub async fn carry_out(
        mut self,
        edge: &Edge,
        until: Instant,
        refused: Option<Complaint>,
    ) -> Answered {
        let commands = std::mem::take(&mut self.commands);
        let count = commands.len();
        let confirmed: Vec<_> = commands.iter().map(|command| confirmed(&command.act)).collect();
        let proposed = match refused {
            Some(complaint) => Err(complaint),
            None if count == 0 => Ok(Vec::new()),
            None => edge.propose(&self.who, commands, until).await,
        };
        match proposed {
            Ok(applied) => {
                let told = applied.iter().zip(confirmed).map(|(one, confirmed)| match one {
                    Ok(applied) => {
                        let in_the_way = in_the_way(edge, applied, confirmed);
                        v1::Outcome { in_the_way, ..outcome::message(0, applied) }
                    }
                    Err(complaint) => complaint.outcome(0),
                });
                Answered { outcomes: self.merge(told), retry_after_millis: None }
            }
            Err(complaint) => {
                let refused = complaint.outcome(0);
                let after = complaint.retry_after().unwrap_or_default().as_millis();
                Answered {
                    outcomes: self.merge(std::iter::repeat_n(refused, count)),
                    retry_after_millis: Some(u32::try_from(after).unwrap_or(u32::MAX)),
                }
            }
        }
    }

    fn merge(mut self, told: impl Iterator<Item = v1::Outcome>) -> Vec<v1::Outcome> {
        if self.outcomes.is_empty() {
            return told.collect();
        }
        for (index, told) in self.asked_of.into_iter().zip(told) {
            self.outcomes[index] = told;
        }
        self.outcomes
    }
}

/// Returns the hold that an operation confirms, if any.
const fn confirmed(act: &Act) -> Option<CommitmentId> {
    match act {
        Act::Confirm(confirm) => Some(confirm.commitment),
        _ => None,
    }
}

/// Returns the person's commitments that conflict with the one granted or confirmed, according to
/// the local view.
fn in_the_way(edge: &Edge, applied: &Applied, confirmed: Option<CommitmentId>) -> Vec<u64> {
    let first = match &applied.outcome {
        Outcome::Done(Done::Granted(granted)) => Some(granted.first),
        Outcome::Done(_) => confirmed,
        Outcome::Refused(_) => None,
    };
    let Some(first) = first else { return Vec::new() };
    edge.replica.look_up(|view| view.in_the_way(first).into_iter().map(|id| id.0).collect())
}
