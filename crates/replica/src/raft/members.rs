//! Reads the cluster's members from the raft metrics.

use super::config::Metrics;
use crate::member::{Member, NodeId};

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

/// Returns the voters.
pub(crate) fn voters(metrics: &Metrics) -> Vec<NodeId> {
    metrics.membership_config.membership().voter_ids().map(NodeId).collect()
}
