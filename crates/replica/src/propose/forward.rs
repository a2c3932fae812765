//! Forwards commands from a follower to the leader.

use crate::codec;
use crate::core::Core;
use crate::error::ProposeError;
use crate::limits::{CALL_COMMANDS_MAX, GROUP_COMMANDS_MAX, NO_QUORUM_RETRY, OVERLOADED_RETRY};
use crate::member::Member;
use crate::raft::config::Metrics;
use crate::raft::submission::{Answer, Submission};
use crate::runtime::Instant;
use crate::runtime::parts::{PeerCall, Unreachable};
use bytes::Bytes;
use ledger::Applied;
use ledger::model::{FeatureLevel, RequestId};
use prost::Message;
use std::time::Duration;
use tokio::sync::watch;

/// Commands of several calls, forwarded together.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ForwardWord {
    /// The encoded commands.
    #[prost(bytes = "bytes", repeated, tag = "1")]
    pub commands: Vec<Bytes>,
    /// How long the sender waits for their outcomes, in milliseconds.
    #[prost(uint64, tag = "2")]
    pub wait_millis: u64,
}

/// The leader's response to forwarded commands.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ForwardedWord {
    /// The status: 0 applied, 1 not the leader, 2 overloaded, 3 outcome unknown, 4 disk full, 5
    /// diverged, 6 no quorum.
    #[prost(uint32, tag = "1")]
    pub kind: u32,
    /// The encoded outcomes, if the commands were applied.
    #[prost(bytes = "bytes", tag = "2")]
    pub applied: Bytes,
}

impl ForwardedWord {
    /// Encodes the result of a proposal on the leader.
    pub fn of(answer: &Answer) -> Self {
        let kind = match answer {
            Ok(applied) => return Self { kind: 0, applied: codec::encode_applied(applied) },
            Err(ProposeError::Overloaded { .. }) => 2,
            Err(ProposeError::OutcomeUnknown) => 3,
            Err(ProposeError::Full) => 4,
            Err(ProposeError::Diverged) => 5,
            Err(ProposeError::NoQuorum { .. }) => 6,
            Err(
                ProposeError::NotReady
                | ProposeError::Stopping
                | ProposeError::Size { .. }
                | ProposeError::Level { .. },
            ) => 1,
        };
        Self { kind, applied: Bytes::new() }
    }

    fn outcome(self, expected: usize) -> Outcome {
        match self.kind {
            0 => match codec::decode_applied(&self.applied) {
                Ok(applied) if applied.len() == expected => Outcome::Applied(applied),
                _ => Outcome::Unknown,
            },
            1 => Outcome::Refused,
            2 => Outcome::Error(ProposeError::Overloaded { retry_after: OVERLOADED_RETRY }),
            4 => Outcome::Error(ProposeError::Full),
            5 => Outcome::Error(ProposeError::Diverged),
            6 => Outcome::Error(ProposeError::NoQuorum { retry_after: NO_QUORUM_RETRY }),
            _ => Outcome::Unknown,
        }
    }
}

/// The result of forwarding a group.
pub(crate) enum Outcome {
    /// The group was applied.
    Applied(Vec<Applied>),
    /// The group was not accepted: the other node is not the leader, or was not reached.
    Refused,
    /// The group was not applied, and an immediate retry would not help.
    Error(ProposeError),
    /// The group may or may not have been applied.
    Unknown,
}

/// The time that an old leader still has to respond, after a new election, for commands that it had
/// committed.
const GRACE: Duration = Duration::from_millis(100);

/// Forwards a group and waits until its last caller's deadline, or until a new leader is elected. A
/// leader that lost power or its network never responds, so there is no point in waiting longer.
pub(crate) async fn forward(core: Core, leader: Member, group: Vec<Submission>) -> Returned {
    let now = Instant::now();
    let until = group.iter().map(|submission| submission.until).max().unwrap_or(now);
    let wait = until.saturating_duration_since(now);
    let commands: Vec<Bytes> =
        group.iter().flat_map(|submission| submission.commands.iter().cloned()).collect();
    let count = commands.len();
    let wait_millis = u64::try_from(wait.as_millis()).unwrap_or(u64::MAX);
    let word = ForwardWord { commands, wait_millis };
    let term = core.metrics.borrow().current_term;
    let answer: Result<ForwardedWord, _> = tokio::select! {
        biased;
        answer = core.peers.call(&leader, PeerCall::Forward, &word, wait) => answer,
        () = replaced(core.metrics.clone(), term) => {
            Err(Unreachable::Unknown { reason: String::from("another leader was elected") })
        }
    };
    let outcome = match answer {
        Ok(answer) => answer.outcome(count),
        Err(Unreachable::NotSent { .. }) => Outcome::Refused,
        Err(Unreachable::Unknown { .. }) => Outcome::Unknown,
    };
    Returned { group, outcome }
}

/// Completes shortly after a leader is elected in a later term, which may be the same node.
async fn replaced(mut metrics: watch::Receiver<Metrics>, term: u64) {
    let succeeded = metrics.wait_for(|now| now.current_term > term && now.current_leader.is_some());
    if succeeded.await.is_err() {
        // This node is shutting down, which notifies its callers.
        return std::future::pending().await;
    }
    tokio::time::sleep(GRACE).await;
}

/// A forwarded group and its result.
pub(crate) struct Returned {
    pub group: Vec<Submission>,
    pub outcome: Outcome,
}

impl Returned {
    /// Responds to the callers, and returns the submissions that must be sent again.
    pub fn tell(mut self) -> Vec<Submission> {
        match self.outcome {
            Outcome::Applied(mut applied) => {
                for submission in self.group.into_iter().rev() {
                    let own = applied.split_off(applied.len() - submission.commands.len());
                    submission.tell(Ok(own));
                }
                Vec::new()
            }
            Outcome::Refused => {
                for submission in &self.group {
                    submission.came_back();
                }
                self.group
            }
            Outcome::Error(error) => {
                for submission in self.group {
                    submission.tell(Err(error.clone()));
                }
                Vec::new()
            }
            Outcome::Unknown => {
                for submission in &mut self.group {
                    submission.doubt();
                }
                // The ledger deduplicates commands that have an ID. Those without one must not be
                // sent twice.
                let (again, lost): (Vec<_>, Vec<_>) =
                    self.group.into_iter().partition(|submission| submission.identified);
                for submission in lost {
                    submission.tell(Err(ProposeError::OutcomeUnknown));
                }
                again
            }
        }
    }
}

/// Validates forwarded commands. Each must be decodable, or no node could apply its entry. Returns
/// whether all have a request ID, or `None` if one needs a feature level that the sender has seen
/// but this node has not yet.
///
/// # Errors
/// A description of the invalid input.
pub(crate) fn inspect(commands: &[Bytes], in_force: FeatureLevel) -> Result<Option<bool>, String> {
    if commands.is_empty() || commands.len() > GROUP_COMMANDS_MAX + CALL_COMMANDS_MAX {
        return Err(format!("{} commands", commands.len()));
    }
    let mut identified = true;
    for command in commands {
        let command = codec::decode_command(command).map_err(|error| error.to_string())?;
        if command.waits_for(in_force).is_some() {
            return Ok(None);
        }
        identified &= command.request != RequestId::Natural;
    }
    Ok(Some(identified))
}

/// Returns the leader's time budget for a forwarded group: slightly less than the sender waits, so
/// that the response still arrives in time.
pub(crate) fn time_here(wait_millis: u64) -> Duration {
    Duration::from_millis(wait_millis).mul_f64(0.95)
}
