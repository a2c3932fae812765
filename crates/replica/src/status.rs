//! This node's view of itself and its cluster.

use crate::histogram::DurationCounts;
use crate::limits::QUORUM_CONFIRMATION_AGE_MAX;
use crate::member::{Member, NodeId};
use ledger::Digest;
use ledger::model::{FeatureLevel, Moment, Revision};
use std::fmt;
use std::time::Duration;

/// A node's status at one point in time.
#[derive(Clone, Debug)]
pub struct Status {
    /// This node's id.
    pub node: NodeId,
    /// This node's raft role.
    pub role: Role,
    /// The leader as known to this node. A leader that has lost contact with a majority reports
    /// `None`.
    pub leader: Option<Member>,
    /// The current raft term.
    pub term: u64,
    /// All members.
    pub members: Vec<MemberStatus>,
    /// The revision of the last command applied on this node.
    pub revision: Revision,
    /// The timestamp of the last entry applied on this node.
    pub moment: Moment,
    /// The ledger's digest (state hash) at `revision`.
    pub digest: Digest,
    /// The feature level in force at `revision`.
    pub level: FeatureLevel,
    /// The state of the raft log.
    pub log: LogStatus,
    /// The last revision that the journal index covers; `None` while the index is not open.
    pub indexed_revision: Option<Revision>,
    /// The time since this node's state was last known to include everything committed, as
    /// confirmed by a leader with a quorum. `None` if that has never been confirmed.
    pub staleness: Option<Duration>,
    /// The number of commands queued on this node.
    pub queued_commands: usize,
    /// Whether the disk has too little free space to accept commands.
    pub disk_full: bool,
    /// Whether this node's clock differs so much from the other nodes' clocks that it must not
    /// lead.
    pub clock_skewed: bool,
    /// Whether the nodes' ledger states differ, and no state is known to be held by a majority of
    /// the voters.
    pub diverged: bool,
}

impl Status {
    /// Whether this node knows a leader that still has a quorum. `leader` alone does not show that:
    /// a node that never campaigns, such as a read replica, keeps reporting the last leader that it
    /// knew.
    #[must_use]
    pub fn has_working_leader(&self) -> bool {
        let voters = || self.members.iter().filter(|member| member.is_voter);
        let reachable = voters().filter(|voter| !voter.is_silent).count();
        let is_confirmed = self.staleness.is_some_and(|age| age <= QUORUM_CONFIRMATION_AGE_MAX);
        self.leader.is_some() && (reachable > voters().count() / 2 || is_confirmed)
    }
}

/// A node's measurements of its log, disk and clock.
#[derive(Clone, Debug)]
pub struct Measurements {
    /// The last log entry that this node knows to be committed.
    pub committed_index: u64,
    /// How long the syncs of the raft log took, since the node started.
    pub log_syncs: DurationCounts,
    /// The free disk space; `None` before it is first measured.
    pub free_bytes: Option<u64>,
    /// The size of the newest checkpoint; `None` before the first.
    pub checkpoint_bytes: Option<u64>,
    /// The damage to this node's checkpoints, until it has replaced them.
    pub checkpoint_damage: Option<String>,
    /// The damage that the last integrity check found in the journal.
    pub journal_damage: Option<String>,
    /// How far this node's clock is from the median of the voters' clocks; `None` with fewer than
    /// three clocks to compare.
    pub clock_skew: Option<Duration>,
    /// The peers that this node cannot call, even if it receives their calls.
    pub unreachable_peers: Vec<NodeId>,
}

/// A node's raft role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// The current leader.
    Leader,
    /// A voting follower.
    Follower,
    /// A candidate in an election.
    Candidate,
    /// A non-voting follower.
    Learner,
    /// A node that has stopped.
    Stopped,
}

impl fmt::Display for Role {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Leader => "leader",
            Self::Follower => "follower",
            Self::Candidate => "candidate",
            Self::Learner => "learner",
            Self::Stopped => "stopped",
        })
    }
}

/// A member's status as known to this node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberStatus {
    /// The member's id and address.
    pub member: Member,
    /// Whether the member is a voter.
    pub is_voter: bool,
    /// Whether the member is a read replica, which does not vote until it is promoted.
    pub is_read_replica: bool,
    /// Whether an operator has drained the member.
    pub is_drained: bool,
    /// The last applied revision that the member reported; `None` before its first report.
    pub revision: Option<Revision>,
    /// The highest feature level that the member's binary supports; `None` before its first report.
    pub level: Option<FeatureLevel>,
    /// Whether this node has received no recent message from the member.
    pub is_silent: bool,
}

/// Positions in the raft log, as entry indices.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LogStatus {
    /// The last entry.
    pub last: u64,
    /// The last entry applied.
    pub applied: u64,
    /// The last entry that the newest checkpoint covers; 0 if there is no checkpoint yet.
    pub checkpointed: u64,
    /// The last entry purged from the log; 0 before the first purge.
    pub purged: u64,
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the status of a read replica, node 4, that names node 1 as its leader.
    fn read_replica(silent: &[u64], stale_seconds: u64) -> Status {
        let member = |id: u64| Member { id: NodeId(id), address: format!("host:{id}") };
        let member_status = |id: u64| MemberStatus {
            member: member(id),
            is_voter: id != 4,
            is_read_replica: id == 4,
            is_drained: false,
            revision: None,
            level: None,
            is_silent: silent.contains(&id),
        };
        Status {
            node: NodeId(4),
            role: Role::Learner,
            leader: Some(member(1)),
            term: 1,
            members: (1..=4).map(member_status).collect(),
            revision: Revision(1),
            moment: Moment::ZERO,
            digest: Digest::default(),
            level: FeatureLevel::NEWEST,
            log: LogStatus::default(),
            indexed_revision: None,
            staleness: Some(Duration::from_secs(stale_seconds)),
            queued_commands: 0,
            disk_full: false,
            clock_skewed: false,
            diverged: false,
        }
    }

    #[test]
    fn has_working_leader_requires_a_quorum() {
        assert!(read_replica(&[3], 60).has_working_leader(), "a lagging node has a leader");
        assert!(read_replica(&[2, 3], 0).has_working_leader(), "the leader still confirms");
        assert!(!read_replica(&[2, 3], 60).has_working_leader());
        assert!(!read_replica(&[1, 2], 60).has_working_leader());
        assert!(!Status { leader: None, ..read_replica(&[], 0) }.has_working_leader());
    }
}
