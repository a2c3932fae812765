//! Tracks which callers wait for which log entry, on the node that proposed it.
//!
//! Each group of commands gets an ID, called its ticket. openraft then assigns the group a log
//! position. When the state machine applies that position, it looks the group up and responds to
//! its callers immediately. If another leader's entry is applied there instead, the group was
//! certainly not applied and may be proposed again.

use super::config::LogId;
use crate::error::ProposeError;
use crate::raft::submission::Submission;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use tokio::sync::mpsc;

/// The groups of commands that this node has proposed and whose outcome is not known yet.
pub(crate) struct PendingProposals {
    state: Mutex<PendingGroups>,
    requeued: mpsc::UnboundedSender<Vec<Submission>>,
}

#[derive(Default)]
struct PendingGroups {
    last_ticket: u64,
    groups: BTreeMap<u64, Vec<Submission>>,
    positions: BTreeMap<u64, (LogId, u64)>,
}

impl PendingProposals {
    /// Creates an empty registry, and a receiver for the groups of commands that must be proposed
    /// again.
    pub fn new() -> (Self, mpsc::UnboundedReceiver<Vec<Submission>>) {
        let (requeued, receiver) = mpsc::unbounded_channel();
        (Self { state: Mutex::default(), requeued }, receiver)
    }

    /// Registers a group of commands that is about to be proposed, and returns the ID (ticket)
    /// assigned to it.
    pub fn register(&self, group: Vec<Submission>) -> u64 {
        let mut state = self.lock();
        state.last_ticket += 1;
        let ticket = state.last_ticket;
        state.groups.insert(ticket, group);
        ticket
    }

    /// Returns whether no group is pending.
    pub fn is_empty(&self) -> bool {
        self.lock().groups.is_empty()
    }

    /// Records the log position that openraft assigned to the group of commands with ID `ticket`.
    pub fn set_position(&self, ticket: u64, log_id: &LogId) {
        if ticket == 0 {
            return;
        }
        let previous = self.lock().positions.insert(log_id.index, (*log_id, ticket));
        assert!(previous.is_none(), "a log index is reused only after a truncation or a purge");
    }

    /// Removes and returns the group of commands whose callers wait for the entry just applied, if
    /// any.
    pub fn take_applied(&self, log_id: &LogId) -> Option<Vec<Submission>> {
        let mut state = self.lock();
        let (placed, ticket) = state.positions.remove(&log_id.index)?;
        let group = state.groups.remove(&ticket)?;
        drop(state);
        if placed == *log_id {
            return Some(group);
        }
        self.requeue(group);
        None
    }

    /// Queues the group of commands with ID `ticket` to be proposed again, after openraft rejected
    /// the group or removed it from the log.
    pub fn withdraw(&self, ticket: u64) {
        let mut state = self.lock();
        let group = state.groups.remove(&ticket);
        state.positions.retain(|_, (_, placed)| *placed != ticket);
        drop(state);
        if let Some(group) = group {
            self.requeue(group);
        }
    }

    /// Handles a truncation of the log from `index`. The outcome of the groups of commands at the
    /// removed positions is unknown: in a cluster of five voters, for example, another node may
    /// still have their entries, become the leader, and commit them.
    pub fn on_truncate(&self, index: u64) {
        let mut state = self.lock();
        let positions = state.positions.split_off(&index);
        let tickets = positions.into_values().map(|(_, ticket)| ticket);
        let groups: Vec<_> = tickets.filter_map(|ticket| state.groups.remove(&ticket)).collect();
        drop(state);
        self.handle_unknown_outcome(groups.into_iter().flatten().collect());
    }

    /// Handles the install of a checkpoint that replaced all entries up to `index`. The groups of
    /// commands proposed at those positions get an unknown outcome, because the checkpoint does not
    /// show whether they were applied.
    pub fn on_checkpoint_install(&self, index: u64) {
        let mut state = self.lock();
        let mut groups = Vec::new();
        while let Some(entry) = state.positions.first_entry() {
            if *entry.key() > index {
                break;
            }
            let (_, ticket) = entry.remove();
            groups.extend(state.groups.remove(&ticket).into_iter().flatten());
        }
        drop(state);
        self.handle_unknown_outcome(groups);
    }

    /// Handles groups with an unknown outcome. Submissions with request IDs are proposed again,
    /// because the ledger deduplicates them.
    fn handle_unknown_outcome(&self, mut groups: Vec<Submission>) {
        for submission in &mut groups {
            submission.mark_uncertain();
        }
        let (identified, others): (Vec<_>, Vec<_>) =
            groups.into_iter().partition(|submission| submission.idempotent);
        for submission in others {
            submission.respond(Err(ProposeError::OutcomeUnknown));
        }
        if !identified.is_empty() {
            drop(self.requeued.send(identified));
        }
    }

    fn requeue(&self, group: Vec<Submission>) {
        for submission in &group {
            submission.mark_queued();
        }
        // Sending fails only if the proposer is gone, which means that the node is stopping.
        // Dropping the group then notifies its callers.
        drop(self.requeued.send(group));
    }

    fn lock(&self) -> MutexGuard<'_, PendingGroups> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::config::LeaderId;
    use crate::raft::submission::{Priority, ProposalQueue};
    use crate::runtime::Instant;
    use bytes::Bytes;
    use std::sync::Arc;

    fn group() -> Vec<Submission> {
        let permit = Arc::new(ProposalQueue::default()).reserve(1, 1, Priority::Normal).unwrap();
        let commands = vec![Bytes::from_static(b"x")];
        vec![Submission::new(permit, commands, true, false, Instant::now()).0]
    }

    fn log_id(term: u64, index: u64) -> LogId {
        LogId::new(LeaderId { term, node_id: 1 }, index)
    }

    #[tokio::test]
    async fn proposal_is_matched_by_log_id_or_requeued() {
        let (pending, mut requeued) = PendingProposals::new();
        let ticket = pending.register(group());
        pending.set_position(ticket, &log_id(1, 5));
        assert!(pending.take_applied(&log_id(1, 4)).is_none());
        assert!(pending.take_applied(&log_id(1, 5)).is_some());

        let ticket = pending.register(group());
        pending.set_position(ticket, &log_id(1, 6));
        assert!(pending.take_applied(&log_id(2, 6)).is_none());
        assert_eq!(requeued.try_recv().map(|group| group.len()), Ok(1));

        let ticket = pending.register(group());
        pending.withdraw(ticket);
        pending.withdraw(ticket);
        assert_eq!(requeued.try_recv().map(|group| group.len()), Ok(1));

        let ticket = pending.register(group());
        pending.set_position(ticket, &log_id(2, 9));
        pending.on_truncate(10);
        assert!(requeued.try_recv().is_err());
        pending.on_truncate(8);
        assert_eq!(requeued.try_recv().map(|group| group.len()), Ok(1));

        let ticket = pending.register(group());
        pending.set_position(ticket, &log_id(2, 7));
        pending.on_checkpoint_install(7);
        assert_eq!(requeued.try_recv().map(|group| group.len()), Ok(1));
        assert!(requeued.try_recv().is_err());
    }

    #[tokio::test]
    async fn truncated_group_without_ids_has_unknown_outcome() {
        let (pending, mut requeued) = PendingProposals::new();
        let permit = Arc::new(ProposalQueue::default()).reserve(1, 1, Priority::Normal).unwrap();
        let commands = vec![Bytes::from_static(b"x")];
        let (submission, _, response) =
            Submission::new(permit, commands, false, false, Instant::now());
        let ticket = pending.register(vec![submission]);
        pending.set_position(ticket, &log_id(1, 5));
        pending.on_truncate(5);
        assert_eq!(response.await, Ok(Err(ProposeError::OutcomeUnknown)));
        assert!(requeued.try_recv().is_err(), "commands without IDs are not proposed again");
    }
}
