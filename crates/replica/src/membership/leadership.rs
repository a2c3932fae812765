//! Operator commands that control which node leads: transferring leadership, and draining a node.
//!
//! The raft membership records which members are drained, as it does for read replicas. Both marks
//! therefore survive a restart, but not a restore, which starts a new membership.

use super::MembershipManager;
use super::quorum::check_quorum;
use crate::error::MembershipError;
use crate::member::NodeId;
use tokio::sync::oneshot;

/// How long a drained leader waits for another node to take over, as a multiple of the leader lease
/// duration. It allows for two leadership transfers.
const HANDOVER_TIMEOUT_IN_LEASES: u32 = 12;

impl MembershipManager {
    /// Marks a member as drained, so that it avoids leading. If the member is this node, the
    /// current leader, also waits for another node to take over, provided that one can.
    pub(super) async fn drain(&self, id: NodeId) -> Result<(), MembershipError> {
        self.set_drained(id, true).await?;
        if id != self.core.node || self.gossip.preferred_successors().is_empty() {
            return Ok(());
        }
        // The gossip task transfers a drained node's leadership, and retries until it succeeds.
        let mut metrics = self.core.metrics.clone();
        let succeeded =
            metrics.wait_for(|metrics| metrics.current_leader.is_some_and(|leader| leader != id.0));
        let timeout = self.gossip.leadership_transfer.lease * HANDOVER_TIMEOUT_IN_LEASES;
        match tokio::time::timeout(timeout, succeeded).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) => Err(MembershipError::Stopping),
            Err(_) => {
                let reason = format!("node {id} is drained but still leads");
                Err(MembershipError::Incomplete { reason })
            }
        }
    }

    /// Records in the membership whether a member is drained.
    pub(super) async fn set_drained(
        &self,
        id: NodeId,
        drained: bool,
    ) -> Result<(), MembershipError> {
        let _changing = self.change_lock.lock().await;
        if drained && !self.is_drained(id) && self.voters().contains(&id) {
            self.check_drain(id).await?;
        }
        self.update_record(id, |node| node.drained = drained).await
    }

    /// Transfers leadership to the requested voter, or to any that is fit to lead.
    pub(super) async fn transfer_leadership(
        &self,
        requested: Option<NodeId>,
    ) -> Result<(), MembershipError> {
        let _changing = self.change_lock.lock().await;
        if requested == Some(self.core.node) && self.core.is_leader() {
            return Ok(());
        }
        let successors = self.find_successors(requested).await?;
        // Use a separate task, because a transfer that is cancelled half-way would leave this
        // leader without heartbeats.
        let (done, transferred) = oneshot::channel();
        let transfer = self.gossip.leadership_transfer.clone();
        self.core.tasks.spawn("leadership-transfer", async move {
            // The caller may have given up meanwhile.
            let _ = done.send(transfer.transfer_to(&successors).await);
        });
        let transferred = transferred.await.map_err(|_| MembershipError::Stopping)?;
        let leader = self.leader()?.id;
        if transferred && requested.is_none_or(|id| id == leader) {
            return Ok(());
        }
        Err(MembershipError::Incomplete { reason: format!("node {leader} won the election") })
    }

    /// Returns the voters that can take over now: the requested one, or all of them.
    async fn find_successors(
        &self,
        requested: Option<NodeId>,
    ) -> Result<Vec<NodeId>, MembershipError> {
        let voters = self.voters();
        if let Some(id) = requested {
            self.member(id)?;
            if !voters.contains(&id) {
                return Err(MembershipError::NotAVoter { id });
            }
            if self.is_drained(id) {
                return Err(MembershipError::Drained { id });
            }
        }
        let down = self.find_down_nodes(&voters).await?;
        check_quorum(&voters, |voter| down.contains(&voter))?;
        let mut successors = self.gossip.preferred_successors();
        successors.retain(|id| !down.contains(id) && requested.is_none_or(|wanted| wanted == *id));
        match requested {
            _ if !successors.is_empty() => Ok(successors),
            Some(id) => Err(MembershipError::UnfitToLead { id }),
            None => Err(MembershipError::NoSuccessor),
        }
    }
}
