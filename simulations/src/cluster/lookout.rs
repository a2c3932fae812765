//! Polls the nodes' status and counts changes: elections, membership changes, checkpoints and
//! purges.

use super::machine::Machine;
use super::tally::{Deed, Tally};
use replica::Role;
use std::collections::{BTreeMap, BTreeSet};

/// The state seen at the last poll.
pub struct Lookout {
    tally: Tally,
    /// Terms in which a leader was seen.
    terms: BTreeSet<u64>,
    /// The newest term with a leader, and that leader's voters.
    voters: (u64, Vec<u64>),
    nodes: BTreeMap<u64, Standing>,
}

/// A node's state at the last poll.
#[derive(Clone, Copy, Default)]
struct Standing {
    life: u64,
    covered: u64,
    purged: u64,
    installed: u64,
}

impl Lookout {
    /// Creates an observer that has seen nothing yet.
    pub fn new(tally: Tally) -> Self {
        Self { tally, terms: BTreeSet::new(), voters: (0, Vec::new()), nodes: BTreeMap::new() }
    }

    /// Polls a node. `installed` is the number of checkpoints that it has installed from peers.
    pub fn look(&mut self, machine: &mut Machine, installed: u64) {
        let Some(replica) = machine.replica() else { return };
        let status = replica.status();
        if status.role == Role::Leader {
            if self.terms.insert(status.term) {
                self.tally.count(Deed::LeaderElected);
            }
            let voters = status.members.iter().filter(|member| member.votes);
            let voters: Vec<u64> = voters.map(|voter| voter.member.id.0).collect();
            self.know(status.term, voters);
        }
        let (life, covered, purged) = (machine.lives(), status.log.covered, status.log.purged);
        let now = Standing { life, covered, purged, installed };
        let before = self.nodes.insert(machine.id, now).unwrap_or_default();
        if before.life != life {
            return;
        }
        if before.purged < purged {
            self.tally.count(Deed::LogPurged);
        }
        if before.installed < installed {
            self.tally.count(Deed::CheckpointInstalled);
        } else if before.covered < covered {
            let asked = machine.take_request();
            let deed = if asked { Deed::CheckpointAsked } else { Deed::CheckpointTaken };
            self.tally.count(deed);
        }
    }

    fn know(&mut self, term: u64, voters: Vec<u64>) {
        if term < self.voters.0 || voters.is_empty() {
            return;
        }
        if !self.voters.1.is_empty() && self.voters.1 != voters {
            self.tally.count(Deed::MembersChanged);
        }
        self.voters = (term, voters);
    }
}
