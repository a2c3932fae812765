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
    starts: u64,
    covered: u64,
    purged: u64,
    installed: u64,
}

impl Observer {
    /// Creates an observer that has seen nothing yet.
    pub fn new(counters: Counters) -> Self {
        Self { counters, terms: BTreeSet::new(), voters: (0, Vec::new()), nodes: BTreeMap::new() }
    }

    /// Polls a node. `installed` is the number of checkpoints that it has installed from peers.
    pub fn poll(&mut self, machine: &mut Machine, installed: u64) {
        let Some(replica) = machine.replica() else { return };
        let status = replica.status();
        if status.role == Role::Leader {
            if self.terms.insert(status.term) {
                self.counters.count(Activity::LeaderElected);
            }
            let voters = status.members.iter().filter(|member| member.is_voter);
            let voters: Vec<u64> = voters.map(|voter| voter.member.id.0).collect();
            self.update_voters(status.term, voters);
        }
        let (starts, covered, purged) =
            (machine.start_count(), status.log.checkpointed, status.log.purged);
        let now = NodeSnapshot { starts, covered, purged, installed };
        let before = self.nodes.insert(machine.id, now).unwrap_or_default();
        if before.starts != starts {
            return;
        }
        if before.purged < purged {
            self.counters.count(Activity::LogPurged);
        }
        if before.installed < installed {
            self.counters.count(Activity::CheckpointInstalled);
        } else if before.covered < covered {
            let requested = machine.take_request();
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
