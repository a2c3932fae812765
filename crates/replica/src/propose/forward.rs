//! Forwards commands from a follower to the leader.

use crate::codec;
use crate::core::Core;
use crate::error::ProposeError;
use crate::limits::{
    CALL_COMMANDS_MAX, GROUP_COMMANDS_MAX, NO_QUORUM_RETRY_DELAY, OVERLOAD_RETRY_DELAY,
};
use crate::member::Member;
use crate::raft::config::Metrics;
use crate::raft::submission::{Priority, Submission, SubmissionResult};
use crate::runtime::Instant;
use crate::runtime::dependencies::{PeerCall, Unreachable};
use bytes::Bytes;
use ledger::Applied;
use ledger::model::{FeatureLevel, RequestId};
use prost::Message;
use std::time::Duration;
use tokio::sync::watch;

/// Commands of several calls, forwarded together.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ForwardMessage {
    /// The encoded commands.
    #[prost(bytes = "bytes", repeated, tag = "1")]
    pub commands: Vec<Bytes>,
    /// How long the sender waits for their outcomes, in milliseconds.
    #[prost(uint64, tag = "2")]
    pub wait_millis: u64,
    /// Whether the commands have [`Priority::Urgent`].
    #[prost(bool, tag = "3")]
    pub is_urgent: bool,
}

/// The leader's response to forwarded commands.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ForwardResponseMessage {
    /// The status: 0 applied, 1 not the leader, 2 overloaded, 3 outcome unknown, 4 disk full, 5
    /// diverged, 6 no quorum, 7 time unconfirmed.
    #[prost(uint32, tag = "1")]
    pub kind: u32,
    /// The encoded outcomes, if the commands were applied.
    #[prost(bytes = "bytes", tag = "2")]
    pub applied: Bytes,
}

impl ForwardResponseMessage {
    /// Encodes the result of a proposal on the leader.
    pub fn from_result(response: &SubmissionResult) -> Self {
        let kind = match response {
            Ok(applied) => return Self { kind: 0, applied: codec::encode_applied(applied) },
            Err(ProposeError::Overloaded { .. }) => 2,
            Err(ProposeError::OutcomeUnknown) => 3,
            Err(ProposeError::DiskFull) => 4,
            Err(ProposeError::Diverged) => 5,
            Err(ProposeError::NoQuorum { .. }) => 6,
            Err(ProposeError::TimeUnconfirmed) => 7,
            Err(
                ProposeError::NotReady
                | ProposeError::Stopping
                | ProposeError::InvalidCallSize { .. }
                | ProposeError::FeatureLevelTooLow { .. },
            ) => 1,
        };
        Self { kind, applied: Bytes::new() }
    }

    fn into_outcome(self, expected: usize) -> ForwardOutcome {
        match self.kind {
            0 => match codec::decode_applied(&self.applied) {
                Ok(applied) if applied.len() == expected => ForwardOutcome::Applied(applied),
                _ => ForwardOutcome::Unknown,
            },
            1 => ForwardOutcome::NotAccepted,
            2 => ForwardOutcome::Error(ProposeError::Overloaded {
                retry_after: OVERLOAD_RETRY_DELAY,
            }),
            4 => ForwardOutcome::Error(ProposeError::DiskFull),
            5 => ForwardOutcome::Error(ProposeError::Diverged),
            6 => {
                ForwardOutcome::Error(ProposeError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY })
            }
            7 => ForwardOutcome::Error(ProposeError::TimeUnconfirmed),
            _ => ForwardOutcome::Unknown,
        }
    }
}

/// The result of forwarding a group of commands to the leader.
pub(crate) enum ForwardOutcome {
    /// The group was applied.
    Applied(Vec<Applied>),
    /// The group was not accepted: the other node is not the leader, or was not reached.
    NotAccepted,
    /// The group was not applied, and an immediate retry would not help.
    Error(ProposeError),
    /// The group may or may not have been applied.
    Unknown,
}

/// How long to keep waiting for the old leader after a new one is elected, so that it can still
/// respond for commands that it had committed. Commands with IDs are sent again at once instead.
const OLD_LEADER_GRACE: Duration = Duration::from_millis(100);

/// Forwards a group of calls to the leader. Waits for the response until the latest of the callers'
/// deadlines, or until a new leader is elected. In that case the old leader may have lost power or
/// its network and never respond, so there is no point in waiting longer.
pub(crate) async fn forward(core: Core, leader: Member, group: Vec<Submission>) -> ForwardResult {
    let now = Instant::now();
    let deadline = group.iter().map(|submission| submission.deadline).max().unwrap_or(now);
    let wait = deadline.saturating_duration_since(now);
    let commands: Vec<Bytes> =
        group.iter().flat_map(|submission| submission.commands.iter().cloned()).collect();
    let count = commands.len();
    let wait_millis = u64::try_from(wait.as_millis()).unwrap_or(u64::MAX);
    let is_urgent = group.iter().all(|submission| submission.priority() == Priority::Urgent);
    let message = ForwardMessage { commands, wait_millis, is_urgent };
    let term = core.metrics.borrow().current_term;
    let may_repeat = group.iter().all(|submission| submission.idempotent);
    let grace = if may_repeat { Duration::ZERO } else { OLD_LEADER_GRACE };
    let response: Result<ForwardResponseMessage, _> = tokio::select! {
        biased;
        response = core.peers.call(&leader, PeerCall::Forward, &message, wait) => response,
        () = wait_for_new_leader(core.metrics.clone(), term, grace) => {
            Err(Unreachable::OutcomeUnknown { reason: String::from("another leader was elected") })
        }
    };
    let outcome = match response {
        Ok(response) => response.into_outcome(count),
        Err(Unreachable::NotSent { .. }) => ForwardOutcome::NotAccepted,
        Err(Unreachable::OutcomeUnknown { .. }) => ForwardOutcome::Unknown,
    };
    ForwardResult { group, outcome }
}

/// Completes `grace` after a leader is elected in a later term, which may be the same node.
async fn wait_for_new_leader(mut metrics: watch::Receiver<Metrics>, term: u64, grace: Duration) {
    let succeeded = metrics.wait_for(|now| now.current_term > term && now.current_leader.is_some());
    if succeeded.await.is_err() {
        // This node is shutting down. The shutdown itself notifies the callers, so never complete.
        return std::future::pending().await;
    }
    tokio::time::sleep(grace).await;
}

/// A group of commands that was forwarded to the leader, and the result.
pub(crate) struct ForwardResult {
    pub group: Vec<Submission>,
    pub outcome: ForwardOutcome,
}

impl ForwardResult {
    /// Responds to the callers, and returns the submissions that must be sent again.
    pub fn respond(mut self) -> Vec<Submission> {
        match self.outcome {
            ForwardOutcome::Applied(mut applied) => {
                for submission in self.group.into_iter().rev() {
                    let own = applied.split_off(applied.len() - submission.commands.len());
                    submission.respond(Ok(own));
                }
                Vec::new()
            }
            ForwardOutcome::NotAccepted => {
                for submission in &self.group {
                    submission.mark_queued();
                }
                self.group
            }
            ForwardOutcome::Error(error) => {
                for submission in self.group {
                    submission.respond(Err(error.clone()));
                }
                Vec::new()
            }
            ForwardOutcome::Unknown => {
                for submission in &mut self.group {
                    submission.mark_uncertain();
                }
                // The ledger deduplicates commands that have an ID. Those without one must not be
                // sent twice.
                let (retry, unknown): (Vec<_>, Vec<_>) =
                    self.group.into_iter().partition(|submission| submission.idempotent);
                for submission in unknown {
                    submission.respond(Err(ProposeError::OutcomeUnknown));
                }
                retry
            }
        }
    }
}

/// Checks that each forwarded command can be decoded, because otherwise no node could apply its log
/// entry. Returns `Some(true)` if all commands have a request ID, and `Some(false)` if not. Returns
/// `None` if a command needs a higher feature level than `current_level`, which happens when the
/// sender has seen the level raised and this node has not yet.
///
/// # Errors
/// A description of the invalid input.
pub(crate) fn validate(
    commands: &[Bytes],
    current_level: FeatureLevel,
) -> Result<Option<bool>, String> {
    if commands.is_empty() || commands.len() > GROUP_COMMANDS_MAX + CALL_COMMANDS_MAX {
        return Err(format!("{} commands", commands.len()));
    }
    let mut has_request_ids = true;
    for command in commands {
        let command = codec::decode_command(command).map_err(|error| error.to_string())?;
        if command.missing_level(current_level).is_some() {
            return Ok(None);
        }
        has_request_ids &= command.request != RequestId::Natural;
    }
    Ok(Some(has_request_ids))
}

/// Returns the leader's time budget for a forwarded group: slightly less than the sender waits, so
/// that the response still arrives in time.
pub(crate) fn leader_time_budget(wait_millis: u64) -> Duration {
    Duration::from_millis(wait_millis).mul_f64(0.95)
}
