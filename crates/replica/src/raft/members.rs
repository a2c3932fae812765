//! Reads the cluster's members from the raft metrics.

use super::config::{Metrics, Node};
use crate::member::{Member, NodeId};
use openraft::Instant;
use std::time::Duration;

/// Returns the ID of the leader. A leader that has been removed from the voters does not count,
/// although openraft names it until the next election.
pub(crate) fn leader(metrics: &Metrics) -> Option<u64> {
    let voter_sets = metrics.membership_config.membership().get_joint_config();
    metrics.current_leader.filter(|id| voter_sets.iter().any(|voters| voters.contains(id)))
}

/// Returns how long ago a quorum last acknowledged this node as its leader. Returns `None` if this
/// node does not lead, or no quorum has acknowledged it yet.
pub(crate) fn quorum_silence(metrics: &Metrics) -> Option<Duration> {
    if metrics.state.is_leader() && voters(metrics) == [NodeId(metrics.id)] {
        return Some(Duration::ZERO);
    }
    metrics.last_quorum_acked.map(|at| at.elapsed())
}

/// Returns the member with this ID.
pub(crate) fn member(metrics: &Metrics, id: u64) -> Option<Member> {
    let node = metrics.membership_config.membership().get_node(&id)?;
    Some(Member { id: NodeId(id), address: node.address.clone() })
}

/// Returns all members, both voters and learners.
pub(crate) fn members(metrics: &Metrics) -> Vec<Member> {
    let nodes = metrics.membership_config.membership().nodes();
    nodes.map(|(id, node)| Member { id: NodeId(*id), address: node.address.clone() }).collect()
}

/// Returns what the membership records about a member.
pub(crate) fn record(metrics: &Metrics, id: NodeId) -> Option<&Node> {
    metrics.membership_config.membership().get_node(&id.0)
}

/// Returns whether the node is a drained member.
pub(crate) fn is_drained(metrics: &Metrics, id: NodeId) -> bool {
    record(metrics, id).is_some_and(|node| node.drained)
}

/// Returns whether the node is a read replica: a learner that is meant to stay one.
pub(crate) fn is_read_replica(metrics: &Metrics, id: NodeId) -> bool {
    record(metrics, id).is_some_and(|node| node.added_as_replica) && !voters(metrics).contains(&id)
}

/// Returns the voters.
pub(crate) fn voters(metrics: &Metrics) -> Vec<NodeId> {
    let membership = metrics.membership_config.membership();
    match membership.get_joint_config().as_slice() {
        // This runs for every API call, so avoid the set that `voter_ids` builds.
        [voters] => voters.iter().copied().map(NodeId).collect(),
        _ => membership.voter_ids().map(NodeId).collect(),
    }
}
