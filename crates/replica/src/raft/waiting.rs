//! Tracks which callers wait for which log entry, on the node that proposed it.
//!
//! Each group gets a ticket. openraft assigns it a log position, and the state machine looks the
//! group up when it applies that position, and responds immediately. If another leader's entry is
//! applied there instead, the group was certainly not applied and may be proposed again.

use super::config::LogId;
use crate::error::ProposeError;
use crate::raft::submission::Submission;
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use tokio::sync::mpsc;

/// The proposed groups whose outcome is pending.
pub(crate) struct Waiting {
    state: Mutex<State>,
    back: mpsc::UnboundedSender<Vec<Submission>>,
}

#[derive(Default)]
struct State {
    last_ticket: u64,
    groups: BTreeMap<u64, Vec<Submission>>,
    places: BTreeMap<u64, (LogId, u64)>,
}

impl Waiting {
    /// Creates an empty registry. The receiver yields the groups that may be proposed again.
    pub fn new() -> (Self, mpsc::UnboundedReceiver<Vec<Submission>>) {
        let (back, receiver) = mpsc::unbounded_channel();
        (Self { state: Mutex::default(), back }, receiver)
    }

    /// Registers a group that is about to be proposed, and returns its ticket.
    pub fn ticket(&self, group: Vec<Submission>) -> u64 {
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

    /// Records the log position of a group.
    pub fn placed(&self, ticket: u64, log_id: &LogId) {
        if ticket == 0 {
            return;
        }
        let former = self.lock().places.insert(log_id.index, (*log_id, ticket));
        assert!(former.is_none(), "a log index is reused only after a truncation or a purge");
    }

    /// Removes and returns the group that waits for the entry just applied, if any.
    pub fn applied(&self, log_id: &LogId) -> Option<Vec<Submission>> {
        let mut state = self.lock();
        let (placed, ticket) = state.places.remove(&log_id.index)?;
        let group = state.groups.remove(&ticket)?;
        drop(state);
        if placed == *log_id {
            return Some(group);
        }
        self.come_back(group);
        None
    }

    /// Requeues a group that openraft rejected or removed from the log.
    pub fn withdrawn(&self, ticket: u64) {
        let mut state = self.lock();
        let group = state.groups.remove(&ticket);
        state.places.retain(|_, (_, placed)| *placed != ticket);
        drop(state);
        if let Some(group) = group {
            self.come_back(group);
        }
    }

    /// Handles a truncation of the log from `index`. The outcome of those groups is unknown: with
    /// five voters, another node may have them and become the leader.
    pub fn truncated(&self, index: u64) {
        let mut state = self.lock();
        let places = state.places.split_off(&index);
        let tickets = places.into_values().map(|(_, ticket)| ticket);
        let groups: Vec<_> = tickets.filter_map(|ticket| state.groups.remove(&ticket)).collect();
        drop(state);
        self.doubt(groups.into_iter().flatten().collect());
    }

    /// Handles a checkpoint that replaced all entries up to `index`. Whether it includes the groups
    /// at those positions is unknown.
    pub fn jumped(&self, index: u64) {
        let mut state = self.lock();
        let mut groups = Vec::new();
        while let Some(entry) = state.places.first_entry() {
            if *entry.key() > index {
                break;
            }
            let (_, ticket) = entry.remove();
            groups.extend(state.groups.remove(&ticket).into_iter().flatten());
        }
        drop(state);
        self.doubt(groups);
    }

    /// Handles groups with an unknown outcome. Submissions with request IDs are proposed again,
    /// because the ledger deduplicates them.
    fn doubt(&self, mut groups: Vec<Submission>) {
        for submission in &mut groups {
            submission.doubt();
        }
        let (identified, others): (Vec<_>, Vec<_>) =
            groups.into_iter().partition(|submission| submission.identified);
        for submission in others {
            submission.tell(Err(ProposeError::OutcomeUnknown));
        }
        if !identified.is_empty() {
            drop(self.back.send(identified));
        }
    }

    fn come_back(&self, group: Vec<Submission>) {
        for submission in &group {
            submission.came_back();
        }
        // Without a proposer the node is stopping, and dropping the group notifies its callers.
        drop(self.back.send(group));
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::submission::Waitroom;
    use crate::runtime::Instant;
    use bytes::Bytes;
    use openraft::CommittedLeaderId;
    use std::sync::Arc;

    fn group() -> Vec<Submission> {
        let room = Arc::new(Waitroom::default()).enter(1, 1).unwrap();
        let commands = vec![Bytes::from_static(b"x")];
        vec![Submission::new(room, commands, true, false, Instant::now()).0]
    }

    fn place(term: u64, index: u64) -> LogId {
        LogId::new(CommittedLeaderId::new(term, 1), index)
    }

    #[tokio::test]
    async fn group_is_resolved_by_position_or_requeued() {
        let (waiting, mut back) = Waiting::new();
        let ticket = waiting.ticket(group());
        waiting.placed(ticket, &place(1, 5));
        assert!(waiting.applied(&place(1, 4)).is_none());
        assert!(waiting.applied(&place(1, 5)).is_some());

        let ticket = waiting.ticket(group());
        waiting.placed(ticket, &place(1, 6));
        assert!(waiting.applied(&place(2, 6)).is_none());
        assert_eq!(back.try_recv().map(|group| group.len()), Ok(1));

        let ticket = waiting.ticket(group());
        waiting.withdrawn(ticket);
        waiting.withdrawn(ticket);
        assert_eq!(back.try_recv().map(|group| group.len()), Ok(1));

        let ticket = waiting.ticket(group());
        waiting.placed(ticket, &place(2, 9));
        waiting.truncated(10);
        assert!(back.try_recv().is_err());
        waiting.truncated(8);
        assert_eq!(back.try_recv().map(|group| group.len()), Ok(1));

        let ticket = waiting.ticket(group());
        waiting.placed(ticket, &place(2, 7));
        waiting.jumped(7);
        assert_eq!(back.try_recv().map(|group| group.len()), Ok(1));
        assert!(back.try_recv().is_err());
    }

    #[tokio::test]
    async fn truncated_group_without_ids_has_unknown_outcome() {
        let (waiting, mut back) = Waiting::new();
        let room = Arc::new(Waitroom::default()).enter(1, 1).unwrap();
        let commands = vec![Bytes::from_static(b"x")];
        let (submission, _, answer) = Submission::new(room, commands, false, false, Instant::now());
        let ticket = waiting.ticket(vec![submission]);
        waiting.placed(ticket, &place(1, 5));
        waiting.truncated(5);
        assert_eq!(answer.await, Ok(Err(ProposeError::OutcomeUnknown)));
        assert!(back.try_recv().is_err(), "commands without IDs are not proposed again");
    }
}
