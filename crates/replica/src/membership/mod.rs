//! Membership changes. Every change can be retried, and resumes where it stopped.

pub(crate) mod gossip;
pub(crate) mod handshake;
pub(crate) mod leadership_transfer;
pub(crate) mod levels;

use crate::core::Core;
use crate::error::MembershipError;
use crate::limits::{ADDRESS_BYTES_MAX, LEARNER_LAG_MAX, MEMBERS_MAX, NO_QUORUM_RETRY_DELAY};
use crate::member::{Member, NodeId};
use crate::raft::config::Node;
use crate::raft::members;
use crate::raft::messages::MemberMessage;
use crate::runtime::Instant;
use crate::runtime::dependencies::PeerCall;
use ledger::model::FeatureLevel;
use openraft::ChangeMembers;
use openraft::error::{ChangeMembershipError, ClientWriteError, InitializeError, RaftError};
use prost::Message;
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

/// Performs membership changes.
#[derive(Clone)]
pub(crate) struct MembershipManager {
    pub core: Core,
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
}

/// The timeout for bootstrapping a cluster.
const BOOTSTRAP_TIMEOUT: Duration = Duration::from_secs(10);
/// The timeout for a joining node to catch up.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(600);
/// The timeout for a change that is forwarded to the leader.
const CHANGE_TIMEOUT: Duration = Duration::from_secs(610);

impl MembershipManager {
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
            nodes.insert(member.id.0, Node { address: member.address, store_id });
        }
        match self.core.raft.initialize(nodes).await {
            Ok(()) => {}
            Err(RaftError::APIError(InitializeError::NotAllowed(_))) => {
                return Err(MembershipError::AlreadyInitialized);
            }
            Err(RaftError::APIError(InitializeError::NotInMembers(error))) => {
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
        let response =
            self.core.peers.call(&leader, PeerCall::Membership, &request, CHANGE_TIMEOUT).await;
        let response: ChangeResponseMessage = response.map_err(|error| {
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
            Change::Join(member) => {
                self.add_learner_and_wait(&member).await?;
                let ids = BTreeSet::from([member.id.0]);
                self.change_membership(ChangeMembers::AddVoterIds(ids), true).await
            }
            Change::Replace(dead, new) => {
                let current_members = members::members(&self.core.metrics.borrow());
                if !current_members.iter().any(|m| m.id == dead) && !current_members.contains(&new)
                {
                    return Err(MembershipError::NotAMember { id: dead });
                }
                self.add_learner_and_wait(&new).await?;
                let voters = members::voters(&self.core.metrics.borrow()).into_iter();
                let mut voters: BTreeSet<u64> = voters.map(|id| id.0).collect();
                voters.remove(&dead.0);
                voters.insert(new.id.0);
                self.change_membership(ChangeMembers::ReplaceAllVoters(voters), false).await?;
                self.remove_node(dead).await
            }
            Change::Remove(id) => {
                if !members::members(&self.core.metrics.borrow()).iter().any(|m| m.id == id) {
                    return Err(MembershipError::NotAMember { id });
                }
                if members::voters(&self.core.metrics.borrow()).contains(&id) {
                    let ids = BTreeSet::from([id.0]);
                    self.change_membership(ChangeMembers::RemoveVoters(ids), false).await?;
                }
                self.remove_node(id).await
            }
        }
    }

    fn leader(&self) -> Result<Member, MembershipError> {
        let metrics = self.core.metrics.borrow();
        let leader = metrics.current_leader.and_then(|id| members::member(&metrics, id));
        leader.ok_or(MembershipError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY })
    }

    /// Adds a node as a learner or, if it is already a member and still has its data, updates its
    /// address. Then waits until the node has caught up with the log.
    async fn add_learner_and_wait(&self, member: &Member) -> Result<(), MembershipError> {
        let store_id = handshake::request_handshake(&self.core, member).await?.store();
        let (members, recorded) = {
            let metrics = self.core.metrics.borrow();
            let recorded = metrics.membership_config.membership().get_node(&member.id.0);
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
        if recorded.is_some() && !members.contains(member) {
            let node = Node { address: member.address.clone(), store_id };
            let moved = BTreeMap::from([(member.id.0, node)]);
            self.change_membership(ChangeMembers::SetNodes(moved), true).await?;
        }
        let members = members::members(&self.core.metrics.borrow());
        if members.len() >= MEMBERS_MAX && !members.contains(member) {
            let reason = format!("the cluster already has {MEMBERS_MAX} members");
            return Err(MembershipError::InvalidMembers { reason });
        }
        if !members.contains(member) {
            let node = Node { address: member.address.clone(), store_id };
            let nodes = BTreeMap::from([(member.id.0, node)]);
            self.change_membership(ChangeMembers::AddNodes(nodes), true).await?;
        }
        self.wait_until_caught_up(member.id).await
    }

    /// Waits until a learner has nearly all of the log.
    async fn wait_until_caught_up(&self, id: NodeId) -> Result<(), MembershipError> {
        let mut metrics = self.core.metrics.clone();
        let deadline = Instant::now() + CATCH_UP_TIMEOUT;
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
        match self.core.raft.change_membership(change, retain).await {
            Ok(response) => {
                // Wait until raft's metrics show the new membership. They are updated slightly
                // after the change returns, and the following steps read them.
                let index = response.log_id.index;
                let mut metrics = self.core.metrics.clone();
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

fn to_membership_error(error: ClientWriteError<u64, Node>) -> MembershipError {
    match error {
        ClientWriteError::ForwardToLeader(_) => {
            MembershipError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY }
        }
        ClientWriteError::ChangeMembershipError(ChangeMembershipError::LearnerNotFound(error)) => {
            MembershipError::NotAMember { id: NodeId(error.node_id) }
        }
        ClientWriteError::ChangeMembershipError(ChangeMembershipError::InProgress(_)) => {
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

/// A membership change, forwarded to the leader.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ChangeMessage {
    /// The node to add.
    #[prost(message, optional, tag = "1")]
    pub join: Option<MemberMessage>,
    /// The node to remove.
    #[prost(uint64, optional, tag = "2")]
    pub remove: Option<u64>,
}

impl From<Change> for ChangeMessage {
    fn from(change: Change) -> Self {
        let message = |member: Member| MemberMessage { id: member.id.0, address: member.address };
        match change {
            Change::Join(member) => Self { join: Some(message(member)), remove: None },
            Change::Replace(dead, new) => Self { join: Some(message(new)), remove: Some(dead.0) },
            Change::Remove(id) => Self { join: None, remove: Some(id.0) },
        }
    }
}

impl ChangeMessage {
    /// Decodes the change. Returns `None` if the message specifies none.
    pub fn into_change(self) -> Option<Change> {
        let member =
            |message: MemberMessage| Member { id: NodeId(message.id), address: message.address };
        match (self.join, self.remove) {
            (Some(join), None) => Some(Change::Join(member(join))),
            (Some(join), Some(dead)) => Some(Change::Replace(NodeId(dead), member(join))),
            (None, Some(id)) => Some(Change::Remove(NodeId(id))),
            (None, None) => None,
        }
    }
}

/// The result of a membership change.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ChangeResponseMessage {
    /// 0 for success, otherwise the number that identifies the `MembershipError` variant.
    #[prost(uint32, tag = "1")]
    pub kind: u32,
    /// The node that the error is about.
    #[prost(message, optional, tag = "2")]
    pub member: Option<MemberMessage>,
    /// A numeric detail of the error. Depending on `kind`, it is a second node ID, two feature
    /// levels packed together, or an identity key's version.
    #[prost(uint64, tag = "3")]
    pub other: u64,
    /// The error's text.
    #[prost(string, tag = "4")]
    pub reason: String,
}

impl From<Result<(), MembershipError>> for ChangeResponseMessage {
    fn from(result: Result<(), MembershipError>) -> Self {
        use MembershipError as Error;
        let node = |id: NodeId| Some(MemberMessage { id: id.0, address: String::new() });
        let message = |kind| Self { kind, ..Self::default() };
        match result {
            Ok(()) => message(0),
            Err(Error::AlreadyInitialized) => message(1),
            Err(Error::NoQuorum { .. }) => message(2),
            Err(Error::DuplicateMember { existing }) => {
                let member = MemberMessage { id: existing.id.0, address: existing.address };
                Self { member: Some(member), ..message(3) }
            }
            Err(Error::NotAMember { id }) => Self { member: node(id), ..message(4) },
            Err(Error::Unreachable { id, reason }) => {
                Self { member: node(id), reason, ..message(5) }
            }
            Err(Error::NodeIdMismatch { expected, found }) => {
                Self { member: node(expected), other: found.0, ..message(6) }
            }
            Err(Error::OtherCluster { id }) => Self { member: node(id), ..message(7) },
            Err(Error::ConfigMismatch { id }) => Self { member: node(id), ..message(8) },
            Err(Error::InvalidMembers { reason }) => Self { reason, ..message(9) },
            Err(Error::Incomplete { reason }) => Self { reason, ..message(10) },
            Err(Error::Stopping) => message(11),
            Err(Error::OutsideJurisdiction { id, found, allowed }) => {
                let member = MemberMessage { id: id.0, address: found };
                Self { member: Some(member), reason: allowed, ..message(12) }
            }
            Err(Error::VersionTooOld { id, known: supported, in_force }) => {
                let levels = u64::from(in_force.0) << 16 | u64::from(supported.0);
                let reason = Error::VersionTooOld { id, known: supported, in_force }.to_string();
                Self { member: node(id), other: levels, reason, ..message(13) }
            }
            Err(Error::OtherIdentityKeys { id, version }) => {
                Self { member: node(id), other: version.into(), ..message(14) }
            }
        }
    }
}

impl ChangeResponseMessage {
    /// Decodes the result.
    ///
    /// # Errors
    /// The reason why the change failed.
    pub fn into_result(self) -> Result<(), MembershipError> {
        use MembershipError as Error;
        let member = self.member.unwrap_or_default();
        let id = NodeId(member.id);
        Err(match self.kind {
            0 => return Ok(()),
            1 => Error::AlreadyInitialized,
            2 => Error::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY },
            3 => Error::DuplicateMember { existing: Member { id, address: member.address } },
            4 => Error::NotAMember { id },
            5 => Error::Unreachable { id, reason: self.reason },
            6 => Error::NodeIdMismatch { expected: id, found: NodeId(self.other) },
            7 => Error::OtherCluster { id },
            8 => Error::ConfigMismatch { id },
            9 => Error::InvalidMembers { reason: self.reason },
            11 => Error::Stopping,
            12 => {
                let (found, allowed) = (member.address, self.reason);
                Error::OutsideJurisdiction { id, found, allowed }
            }
            13 => {
                let level = |bits: u64| FeatureLevel(u16::try_from(bits & 0xffff).unwrap_or(0));
                Error::VersionTooOld {
                    id,
                    known: level(self.other),
                    in_force: level(self.other >> 16),
                }
            }
            14 => {
                let version = u32::try_from(self.other).unwrap_or(0);
                Error::OtherIdentityKeys { id, version }
            }
            _ => Error::Incomplete { reason: self.reason },
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn errors_round_trip_through_the_wire_format() {
        use MembershipError as Error;
        let id = NodeId(4);
        let reason = String::from("so");
        let existing = Member { id, address: String::from("there") };
        let rows = [
            Ok(()),
            Err(Error::AlreadyInitialized),
            Err(Error::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY }),
            Err(Error::DuplicateMember { existing }),
            Err(Error::NotAMember { id }),
            Err(Error::Unreachable { id, reason: reason.clone() }),
            Err(Error::NodeIdMismatch { expected: id, found: NodeId(5) }),
            Err(Error::OtherCluster { id }),
            Err(Error::ConfigMismatch { id }),
            Err(Error::InvalidMembers { reason: reason.clone() }),
            Err(Error::Incomplete { reason }),
            Err(Error::Stopping),
            Err(Error::OutsideJurisdiction { id, found: "US".into(), allowed: "MX".into() }),
            Err(Error::VersionTooOld { id, known: FeatureLevel(2), in_force: FeatureLevel(3) }),
            Err(Error::OtherIdentityKeys { id, version: 2 }),
        ];
        for row in rows {
            let bytes = ChangeResponseMessage::from(row.clone()).encode_to_vec();
            assert_eq!(ChangeResponseMessage::decode(&bytes[..]).unwrap().into_result(), row);
        }
    }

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
