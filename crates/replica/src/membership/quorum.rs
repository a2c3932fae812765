//! The leader's checks that a change leaves a majority of the voters available.
//!
//! A drained voter still votes, but counts as unavailable, because it may be stopped at any time.

use super::{MembershipManager, handshake};
use crate::error::MembershipError;
use crate::limits::NO_QUORUM_RETRY_DELAY;
use crate::member::NodeId;
use crate::raft::members;
use futures::future::join_all;
use std::time::Duration;

/// How long a voter that lags behind the leader gets to catch up before it counts as down.
const LAG_TIMEOUT: Duration = Duration::from_secs(1);

impl MembershipManager {
    /// Checks that a voter can be drained.
    pub(super) async fn check_drain(&self, id: NodeId) -> Result<(), MembershipError> {
        let voters = self.voters();
        let down = self.find_down_nodes(&voters).await?;
        check_quorum(&voters, |voter| {
            voter == id || down.contains(&voter) || self.is_drained(voter)
        })
    }

    /// Checks that a learner can become a voter.
    pub(super) async fn check_promotion(&self, id: NodeId) -> Result<(), MembershipError> {
        let mut voters = self.voters();
        if !voters.contains(&id) {
            voters.push(id);
        }
        let down = self.find_down_nodes(&voters).await?;
        check_quorum(&voters, |voter| down.contains(&voter) || self.is_drained(voter))
    }

    /// Checks that a voter can be removed.
    pub(super) async fn check_removal(&self, id: NodeId) -> Result<(), MembershipError> {
        let mut voters = self.voters();
        let down = self.find_down_nodes(&voters).await?;
        voters.retain(|voter| *voter != id);
        // Removing a voter that is already down cannot reduce availability, so in that case drained
        // voters count towards the quorum.
        let relies_on_drained = down.contains(&id);
        check_quorum(&voters, |voter| {
            down.contains(&voter) || self.is_drained(voter) && !relies_on_drained
        })
    }

    /// Returns the nodes that cannot acknowledge entries now. They are asked directly, because
    /// gossip takes seconds to show that a node has stopped.
    ///
    /// # Errors
    /// Fails if this node no longer leads, and so does not know how far behind the others are.
    pub(super) async fn find_down_nodes(
        &self,
        nodes: &[NodeId],
    ) -> Result<Vec<NodeId>, MembershipError> {
        let probes = nodes.iter().map(|id| async { (!self.is_up(*id).await).then_some(*id) });
        let down = join_all(probes).await.into_iter().flatten().collect();
        if !self.core.is_leader() {
            return Err(MembershipError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY });
        }
        Ok(down)
    }

    /// Returns whether a member responds, still has its data, and has nearly all of the log.
    async fn is_up(&self, id: NodeId) -> bool {
        if id == self.core.node {
            return true;
        }
        let Ok(member) = self.member(id) else { return false };
        let store_id = members::record(&self.core.metrics.borrow(), id).map(|node| node.store_id);
        let handshake = handshake::request_handshake(&self.core, &member).await;
        handshake.is_ok_and(|handshake| Some(handshake.store()) == store_id)
            && self.wait_until_caught_up(id, LAG_TIMEOUT).await.is_ok()
    }
}

/// Checks that a majority of these voters is available.
pub(super) fn check_quorum(
    voters: &[NodeId],
    is_unavailable: impl Fn(NodeId) -> bool,
) -> Result<(), MembershipError> {
    let unavailable: Vec<_> = voters.iter().copied().filter(|id| is_unavailable(*id)).collect();
    if voters.len() - unavailable.len() > voters.len() / 2 {
        return Ok(());
    }
    Err(MembershipError::QuorumAtRisk { voters: voters.len(), unavailable })
}
