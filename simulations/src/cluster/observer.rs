//! Polls the nodes' status and counts changes: elections, membership changes, checkpoints and
//! purges.

use super::counters::{Activity, Counters};
use super::machine::Machine;
use replica::Role;
use std::collections::{BTreeMap, BTreeSet};

/// The state seen at the last poll.
pub struct Observer {
    counters: Counters,
    /// Terms in which a leader was seen.
    terms: BTreeSet<u64>,
    /// The newest term with a leader, and the IDs of the voters according to that leader.
    voters: (u64, Vec<u64>),
    nodes: BTreeMap<u64, NodeSnapshot>,
}

/// A node's state at the last poll.
#[derive(Clone, Copy, Default)]
struct NodeSnapshot {
    start_count: u64,
    checkpoint_index: u64,
    purged_index: u64,
    install_count: u64,
}

impl Observer {
    /// Creates an observer that has seen nothing yet.
    pub fn new(counters: Counters) -> Self {
        Self { counters, terms: BTreeSet::new(), voters: (0, Vec::new()), nodes: BTreeMap::new() }
    }

    /// Polls a node. `install_count` is the number of checkpoints that it has installed from peers.
    pub fn poll(&mut self, machine: &mut Machine, install_count: u64) {
        let Some(replica) = machine.replica() else { return };
        let status = replica.status();
        if status.role == Role::Leader {
            if self.terms.insert(status.term) {
                self.counters.count(Activity::LeaderElected);
            }
            let voters: Vec<u64> = status
                .members
                .iter()
                .filter(|member| member.is_voter)
                .map(|voter| voter.member.id.0)
                .collect();
            self.update_voters(status.term, voters);
        }
        let start_count = machine.start_count();
        let checkpoint_index = status.log.checkpointed;
        let purged_index = status.log.purged;
        let now = NodeSnapshot { start_count, checkpoint_index, purged_index, install_count };
        let before = self.nodes.insert(machine.id, now).unwrap_or_default();
        if before.start_count != start_count {
            return;
        }
        if before.purged_index < purged_index {
            self.counters.count(Activity::LogPurged);
        }
        if before.install_count < install_count {
            self.counters.count(Activity::CheckpointInstalled);
        } else if before.checkpoint_index < checkpoint_index {
            let requested = machine.take_checkpoint_request();
            let activity =
                if requested { Activity::CheckpointRequested } else { Activity::CheckpointTaken };
            self.counters.count(activity);
        }
    }

    fn update_voters(&mut self, term: u64, voters: Vec<u64>) {
        if term < self.voters.0 || voters.is_empty() {
            return;
        }
        if !self.voters.1.is_empty() && self.voters.1 != voters {
            self.counters.count(Activity::MembersChanged);
        }
        self.voters = (term, voters);
    }
}
