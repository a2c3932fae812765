//! Membership changes. Every change can be retried, and resumes where it stopped.

pub(crate) mod gossip;
pub(crate) mod handshake;
pub(crate) mod leadership_transfer;
pub(crate) mod levels;
pub(crate) mod messages;
pub(crate) mod pre_vote;

mod leadership;
mod quorum;

use crate::core::Core;
use crate::error::MembershipError;
use crate::limits::{ADDRESS_BYTES_MAX, LEARNER_LAG_MAX, MEMBERS_MAX, NO_QUORUM_RETRY_DELAY};
use crate::member::{Member, NodeId};
use crate::raft::config::{Node, RaftTypes};
use crate::raft::members;
use crate::runtime::Instant;
use crate::runtime::dependencies::PeerCall;
use futures::FutureExt;
use gossip::Gossip;
use messages::{ChangeMessage, ChangeResponseMessage};
use openraft::ChangeMembers;
use openraft::errors::{ChangeMembershipError, ClientWriteError, InitializeError, RaftError};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use tokio::sync::Mutex;

/// Performs membership changes.
pub(crate) struct MembershipManager {
    core: Core,
    gossip: Gossip,
    /// Held from checking a change until it is committed, so that two changes that are each safe
    /// alone cannot combine to leave the cluster without a quorum.
    change_lock: Mutex<()>,
}

/// A membership change, as requested from the leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Change {
    /// Add a node, or update a member's address.
    Join(Member),
    /// Add a node to replace one that is gone.
    Replace(NodeId, Member),
    /// Remove a node.
    Remove(NodeId),
    /// Add a node that stays a learner.
    AddReadReplica(Member),
    /// Make a learner a voter.
    Promote(NodeId),
    /// Mark a member as drained.
    Drain(NodeId),
    /// Return a drained member to service.
    Undrain(NodeId),
    /// Make this voter the leader, or any other that is fit to lead.
    TransferLeadership(Option<NodeId>),
}

/// The timeout for bootstrapping a cluster.
const BOOTSTRAP_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for a joining node to catch up.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(600);
/// The timeout for a change that is forwarded to the leader.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(610);

impl MembershipManager {
    pub fn new(gossip: Gossip) -> Self {
        Self { core: gossip.core.clone(), gossip, change_lock: Mutex::new(()) }
    }

    /// Bootstraps a cluster with these members.
    ///
    /// # Errors
    /// Fails if a member is not eligible, or the cluster is already initialised.
    pub async fn initialize(&self, members: Vec<Member>) -> Result<(), MembershipError> {
        check_members(&members, self.core.node)?;
        let mut nodes = BTreeMap::new();
        for member in members {
            let mut store_id = self.core.store_id;
            if member.id != self.core.node {
                let handshake = handshake::request_handshake(&self.core, &member).await?;
                if handshake.initialised {
                    return Err(MembershipError::AlreadyInitialized);
                }
                store_id = handshake.store();
            }
            nodes
                .insert(member.id.0, Node { address: member.address, store_id, ..Node::default() });
        }
        match self.core.raft.initialize(nodes).await {
            Ok(()) => {}
            Err(RaftError::APIError(InitializeError::NotAllowed(_))) => {
                return Err(MembershipError::AlreadyInitialized);
            }
            Err(RaftError::APIError(error)) => {
                return Err(MembershipError::InvalidMembers { reason: error.to_string() });
            }
            Err(RaftError::Fatal(_)) => return Err(MembershipError::Stopping),
        }
        // openraft returns before the membership is committed.
        let mut positions = self.core.published.subscribe();
        let committed = positions.wait_for(|position| position.index > 0);
        match tokio::time::timeout(BOOTSTRAP_TIMEOUT, committed).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) => Err(MembershipError::Stopping),
            Err(_) => {
                let reason = String::from("the members have not elected a leader yet");
                Err(MembershipError::Incomplete { reason })
            }
        }
    }

    /// Performs a change locally if this node is the leader, and otherwise forwards it.
    ///
    /// # Errors
    /// The reason why the change failed.
    pub async fn change(&self, change: Change) -> Result<(), MembershipError> {
        let leader = self.leader()?;
        if leader.id == self.core.node {
            return self.apply_on_leader(change).await;
        }
        let request = ChangeMessage::from(change);
        let response: ChangeResponseMessage = self
            .core
            .peers
            .call(&leader, PeerCall::Membership, &request, CHANGE_TIMEOUT)
            .await
            .map_err(|error| {
                let reason = error.to_string();
                MembershipError::Unreachable { id: leader.id, reason }
            })?;
        response.into_result()
    }

    /// Performs a change on the leader.
    ///
    /// # Errors
    /// The reason why the change failed.
    pub async fn apply_on_leader(&self, change: Change) -> Result<(), MembershipError> {
        match change {
            Change::Join(member) => self.join(&member).await,
            Change::Replace(dead, new) => self.replace(dead, &new).await,
            Change::Remove(id) => self.remove(id).await,
            Change::AddReadReplica(member) => self.add_read_replica(&member).await,
            Change::Promote(id) => self.promote(id).await,
            Change::Drain(id) => self.drain(id).await,
            Change::Undrain(id) => self.set_drained(id, false).await,
            Change::TransferLeadership(id) => self.transfer_leadership(id).await,
        }
    }

    async fn join(&self, member: &Member) -> Result<(), MembershipError> {
        self.add_learner_and_wait(member, false).await?;
        let _changing = self.change_lock.lock().await;
        if self.is_read_replica(member.id) {
            return Ok(());
        }
        self.add_voter(member.id).await
    }

    async fn add_read_replica(&self, member: &Member) -> Result<(), MembershipError> {
        if self.voters().contains(&member.id) {
            return Err(MembershipError::AlreadyAVoter { id: member.id });
        }
        self.add_learner_and_wait(member, true).await
    }

    async fn promote(&self, id: NodeId) -> Result<(), MembershipError> {
        let member = self.member(id)?;
        let is_learner = !self.voters().contains(&id);
        if is_learner {
            self.add_learner_and_wait(&member, false).await?;
        }
        let _changing = self.change_lock.lock().await;
        if is_learner {
            self.check_promotion(id).await?;
        }
        // If the node already votes, an earlier promotion may have been interrupted half-way, in
        // raft's joint configuration. This call then completes it.
        self.add_voter(id).await
    }

    /// Replaces a member. The new node takes over the old member's role: voter or read replica.
    async fn replace(&self, dead: NodeId, new: &Member) -> Result<(), MembershipError> {
        let current_members = members::members(&self.core.metrics.borrow());
        if !current_members.iter().any(|m| m.id == dead) && !current_members.contains(new) {
            return Err(MembershipError::NotAMember { id: dead });
        }
        // If an earlier attempt at this replacement was interrupted in raft's joint configuration,
        // both the old and the new node are voters.
        let membership = self.core.metrics.borrow().membership_config.clone();
        if let [voters] = &membership.membership().get_joint_config()[..]
            && voters.contains(&dead.0)
            && voters.contains(&new.id.0)
        {
            return Err(MembershipError::DuplicateMember { existing: self.member(new.id)? });
        }
        self.add_learner_and_wait(new, self.is_read_replica(dead)).await?;
        let _changing = self.change_lock.lock().await;
        let mut voters: BTreeSet<u64> = self.voters().into_iter().map(|id| id.0).collect();
        if voters.remove(&dead.0) || !self.is_read_replica(new.id) {
            voters.insert(new.id.0);
            self.change_membership(ChangeMembers::ReplaceAllVoters(voters), false).await?;
        }
        self.remove_node(dead).await
    }

    async fn remove(&self, id: NodeId) -> Result<(), MembershipError> {
        let _changing = self.change_lock.lock().await;
        self.member(id)?;
        if self.voters().contains(&id) {
            self.check_removal(id).await?;
            let ids = BTreeSet::from([id.0]);
            self.change_membership(ChangeMembers::RemoveVoters(ids), false).await?;
        }
        self.remove_node(id).await
    }

    async fn add_voter(&self, id: NodeId) -> Result<(), MembershipError> {
        self.change_membership(ChangeMembers::AddVoterIds(BTreeSet::from([id.0])), true).await
    }

    /// Changes what the membership records about a member. The caller holds `change_lock`.
    async fn update_record(
        &self,
        id: NodeId,
        update: impl FnOnce(&mut Node),
    ) -> Result<(), MembershipError> {
        let recorded = members::record(&self.core.metrics.borrow(), id)
            .cloned()
            .ok_or(MembershipError::NotAMember { id })?;
        let mut node = recorded.clone();
        update(&mut node);
        if node == recorded {
            return Ok(());
        }
        self.change_membership(ChangeMembers::SetNodes(BTreeMap::from([(id.0, node)])), true).await
    }

    fn member(&self, id: NodeId) -> Result<Member, MembershipError> {
        members::member(&self.core.metrics.borrow(), id.0).ok_or(MembershipError::NotAMember { id })
    }

    fn voters(&self) -> Vec<NodeId> {
        members::voters(&self.core.metrics.borrow())
    }

    fn is_read_replica(&self, id: NodeId) -> bool {
        members::is_read_replica(&self.core.metrics.borrow(), id)
    }

    fn is_drained(&self, id: NodeId) -> bool {
        members::is_drained(&self.core.metrics.borrow(), id)
    }

    fn leader(&self) -> Result<Member, MembershipError> {
        let metrics = self.core.metrics.borrow();
        let leader = self.core.leader(&metrics).and_then(|id| members::member(&metrics, id));
        leader.ok_or(MembershipError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY })
    }

    /// Adds a node as a learner or, if it is already a member and still has its data, updates its
    /// address. Then waits until the node has caught up with the log.
    async fn add_learner_and_wait(
        &self,
        member: &Member,
        as_replica: bool,
    ) -> Result<(), MembershipError> {
        let store_id = handshake::request_handshake(&self.core, member).await?.store();
        let changing = self.change_lock.lock().await;
        let (members, recorded) = {
            let metrics = self.core.metrics.borrow();
            let recorded = members::record(&metrics, member.id);
            (members::members(&metrics), recorded.map(|node| node.store_id))
        };
        let others = members.iter().find(|m| m.id != member.id && m.address == member.address);
        if let Some(existing) = others {
            return Err(MembershipError::DuplicateMember { existing: existing.clone() });
        }
        // A known member that reports a different store ID has lost its data and its votes, so it
        // must rejoin under a new node ID.
        if recorded.is_some_and(|recorded| recorded != store_id) {
            return Err(MembershipError::DuplicateMember { existing: member.clone() });
        }
        let address = member.address.clone();
        if recorded.is_some() {
            let update = |node: &mut Node| {
                node.address = address;
                node.added_as_replica |= as_replica;
            };
            self.update_record(member.id, update).await?;
        } else if members.len() >= MEMBERS_MAX {
            let reason = format!("the cluster already has {MEMBERS_MAX} members");
            return Err(MembershipError::InvalidMembers { reason });
        } else {
            let node = Node { address, store_id, drained: false, added_as_replica: as_replica };
            let nodes = BTreeMap::from([(member.id.0, node)]);
            self.change_membership(ChangeMembers::AddNodes(nodes), true).await?;
        }
        drop(changing);
        self.wait_until_caught_up(member.id, CATCH_UP_TIMEOUT).await
    }

    /// Waits until a member has nearly all of the log.
    async fn wait_until_caught_up(
        &self,
        id: NodeId,
        timeout: Duration,
    ) -> Result<(), MembershipError> {
        let mut metrics = self.core.metrics.clone();
        let deadline = Instant::now() + timeout;
        loop {
            {
                let metrics = metrics.borrow_and_update();
                let Some(replication) = &metrics.replication else {
                    return Err(MembershipError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY });
                };
                let matched_index =
                    replication.get(&id.0).copied().flatten().map_or(0, |log| log.index);
                let last = metrics.last_log_index.unwrap_or(0);
                if matched_index > 0 && matched_index + LEARNER_LAG_MAX >= last {
                    return Ok(());
                }
            }
            match tokio::time::timeout_at(deadline, metrics.changed()).await {
                Ok(Ok(())) => {}
                Ok(Err(_)) => return Err(MembershipError::Stopping),
                Err(_) => {
                    let reason = format!("node {id} has not caught up yet");
                    return Err(MembershipError::Incomplete { reason });
                }
            }
        }
    }

    /// Removes a non-voting node from the membership.
    async fn remove_node(&self, id: NodeId) -> Result<(), MembershipError> {
        if members::members(&self.core.metrics.borrow()).iter().any(|m| m.id == id) {
            let ids = BTreeSet::from([id.0]);
            return self.change_membership(ChangeMembers::RemoveNodes(ids), false).await;
        }
        Ok(())
    }

    async fn change_membership(
        &self,
        change: ChangeMembers<u64, Node>,
        retain: bool,
    ) -> Result<(), MembershipError> {
        let mut metrics = self.core.metrics.clone();
        let term = metrics.borrow().current_term;
        let change = async {
            // openraft rejects a change until a new leader has committed an entry.
            let mut positions = self.core.published.subscribe();
            if self.core.is_leader() {
                drop(positions.wait_for(|position| position.term >= term).await);
            }
            self.core.raft.change_membership(change, retain).await
        };

        // Give up when the term ends. A deposed leader may never learn the outcome, and would hold
        // `change_lock` meanwhile.
        let changed = tokio::select! {
            biased;
            changed = change => changed,
            () = metrics.wait_for(|metrics| metrics.current_term > term).map(drop) => {
                return Err(MembershipError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY });
            }
        };
        match changed {
            Ok(response) => {
                // Wait until raft's metrics show the new membership. They are updated slightly
                // after the change returns, and the following steps read them.
                let index = response.log_id.index;
                let seen = metrics.wait_for(|metrics| {
                    metrics.membership_config.log_id().is_some_and(|id| id.index >= index)
                });
                seen.await.map(drop).map_err(|_| MembershipError::Stopping)
            }
            Err(RaftError::Fatal(_)) => Err(MembershipError::Stopping),
            Err(RaftError::APIError(error)) => Err(to_membership_error(error)),
        }
    }
}

fn to_membership_error(error: ClientWriteError<RaftTypes>) -> MembershipError {
    match error {
        ClientWriteError::ForwardToLeader(_)
        | ClientWriteError::LogEntryDiscarded(_)
        | ClientWriteError::PreconditionFailed(_) => {
            MembershipError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY }
        }
        ClientWriteError::ChangeMembershipError(ChangeMembershipError::LearnerNotFound(error)) => {
            MembershipError::NotAMember { id: NodeId(error.node_id) }
        }
        ClientWriteError::ChangeMembershipError(
            ChangeMembershipError::InProgress(_) | ChangeMembershipError::UncommittedLeaderLog(_),
        ) => {
            let reason = String::from("another change is in progress");
            MembershipError::Incomplete { reason }
        }
        ClientWriteError::ChangeMembershipError(error) => {
            MembershipError::InvalidMembers { reason: error.to_string() }
        }
    }
}

fn check_members(members: &[Member], own: NodeId) -> Result<(), MembershipError> {
    let ids: BTreeSet<NodeId> = members.iter().map(|m| m.id).collect();
    let addresses: BTreeSet<&str> = members.iter().map(|m| m.address.as_str()).collect();
    let reason = if members.is_empty() || members.len() > MEMBERS_MAX {
        format!("{} members given, but 1 to {MEMBERS_MAX} are allowed", members.len())
    } else if ids.len() < members.len() || addresses.len() < members.len() {
        String::from("an id or an address appears twice")
    } else if !ids.contains(&own) {
        String::from("the node that received the request is not among them")
    } else if members.iter().any(|m| m.address.len() > ADDRESS_BYTES_MAX) {
        format!("an address is longer than {ADDRESS_BYTES_MAX} bytes")
    } else {
        return Ok(());
    };
    Err(MembershipError::InvalidMembers { reason })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn invalid_member_lists_are_rejected() {
        let member = |id, address: &str| Member { id: NodeId(id), address: address.to_owned() };
        let long = "x".repeat(ADDRESS_BYTES_MAX + 1);
        let rows = [
            (vec![member(1, "a"), member(2, "b")], ""),
            (vec![], "0 members given"),
            (vec![member(1, "a"), member(1, "b")], "twice"),
            (vec![member(1, "a"), member(2, "a")], "twice"),
            (vec![member(2, "a")], "not among them"),
            (vec![member(1, &long)], "longer"),
        ];
        for (members, expected) in rows {
            let text = match check_members(&members, NodeId(1)) {
                Ok(()) => String::new(),
                Err(error) => error.to_string(),
            };
            assert!(text.contains(expected) && text.is_empty() == expected.is_empty(), "{text}");
        }
    }
}
