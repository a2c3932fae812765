//! Protobuf messages for openraft's types, used in the log, in checkpoints and between peers.
//! Unknown fields are skipped, and field numbers are never reused.

use crate::raft::config::{
    Entry, LeaderId, LogId, Membership, Node, Proposal, RaftTypes, StoredMembership, Vote,
};
use crate::raft::snapshot::Meta;
use bytes::Bytes;
use openraft::EntryPayload;
use openraft::raft::{AppendEntriesRequest, AppendError, AppendResult, VoteRequest, VoteResponse};
use prost::{Message, Oneof};
use std::collections::{BTreeMap, BTreeSet};

/// A log ID: an entry's index, and the leader that created it.
#[derive(Clone, Copy, PartialEq, Message)]
pub(crate) struct LogIdMessage {
    #[prost(uint64, tag = "1")]
    pub term: u64,
    #[prost(uint64, tag = "2")]
    pub node: u64,
    #[prost(uint64, tag = "3")]
    pub index: u64,
}

/// A raft vote: a term, and the node voted for in that term.
#[derive(Clone, Copy, PartialEq, Message)]
pub(crate) struct VoteMessage {
    #[prost(uint64, tag = "1")]
    pub term: u64,
    #[prost(uint64, tag = "2")]
    pub node: u64,
    #[prost(bool, tag = "3")]
    pub committed: bool,
}

/// A cluster member's node ID and address.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct MemberMessage {
    #[prost(uint64, tag = "1")]
    pub id: u64,
    #[prost(string, tag = "2")]
    pub address: String,
}

/// A member and the store ID that it joined with.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct MemberRecordMessage {
    #[prost(uint64, tag = "1")]
    pub id: u64,
    #[prost(string, tag = "2")]
    pub address: String,
    /// The store ID, 16 bytes.
    #[prost(bytes = "bytes", tag = "3")]
    pub store: Bytes,
    #[prost(bool, tag = "4")]
    pub drained: bool,
    #[prost(bool, tag = "5")]
    pub added_as_replica: bool,
}

/// One set of voters.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct VotersMessage {
    #[prost(uint64, repeated, tag = "1")]
    pub ids: Vec<u64>,
}

/// The membership: one set of voters, or two during a change.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct MembershipMessage {
    #[prost(message, repeated, tag = "1")]
    pub voters: Vec<VotersMessage>,
    #[prost(message, repeated, tag = "2")]
    pub members: Vec<MemberRecordMessage>,
}

/// A log entry.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct EntryMessage {
    #[prost(message, optional, tag = "1")]
    pub log_id: Option<LogIdMessage>,
    #[prost(oneof = "EntryPayloadMessage", tags = "2, 3")]
    pub content: Option<EntryPayloadMessage>,
}

/// An entry's payload. Absent in the blank entry that starts a leader's term.
#[derive(Clone, PartialEq, Oneof)]
pub(crate) enum EntryPayloadMessage {
    #[prost(bytes = "bytes", tag = "2")]
    Commands(Bytes),
    #[prost(message, tag = "3")]
    Membership(MembershipMessage),
}

/// An append request, with entries or as a heartbeat.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct AppendMessage {
    #[prost(message, optional, tag = "1")]
    pub vote: Option<VoteMessage>,
    #[prost(message, optional, tag = "2")]
    pub previous: Option<LogIdMessage>,
    #[prost(message, optional, tag = "3")]
    pub committed: Option<LogIdMessage>,
    #[prost(message, repeated, tag = "4")]
    pub entries: Vec<EntryMessage>,
}

/// A follower's response to an append request.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct AppendResponseMessage {
    /// The result: 1 success, 2 partial success, 3 conflict, 4 higher vote.
    #[prost(uint32, tag = "1")]
    pub kind: u32,
    #[prost(message, optional, tag = "2")]
    pub matching: Option<LogIdMessage>,
    #[prost(message, optional, tag = "3")]
    pub vote: Option<VoteMessage>,
    /// The follower's clock, in microseconds since 1970.
    #[prost(uint64, tag = "4")]
    pub clock: u64,
}

/// A candidate's vote request.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct VoteRequestMessage {
    #[prost(message, optional, tag = "1")]
    pub vote: Option<VoteMessage>,
    #[prost(message, optional, tag = "2")]
    pub last: Option<LogIdMessage>,
}

/// The response to a vote request.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct VoteResponseMessage {
    #[prost(message, optional, tag = "1")]
    pub vote: Option<VoteMessage>,
    #[prost(message, optional, tag = "2")]
    pub last: Option<LogIdMessage>,
    #[prost(bool, tag = "3")]
    pub granted: bool,
    /// In the response to a pre-vote, whether the voter still hears from a leader.
    #[prost(bool, optional, tag = "4")]
    pub has_live_leader: Option<bool>,
}

/// A checkpoint's log position, and the membership at that position. Releases up to 1.1.0
/// also wrote an ID as field 4.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct LogPositionMessage {
    #[prost(message, optional, tag = "1")]
    pub last: Option<LogIdMessage>,
    #[prost(message, optional, tag = "2")]
    pub membership_at: Option<LogIdMessage>,
    #[prost(message, optional, tag = "3")]
    pub membership: Option<MembershipMessage>,
}

impl From<LogId> for LogIdMessage {
    fn from(id: LogId) -> Self {
        Self { term: id.leader_id.term, node: id.leader_id.node_id, index: id.index }
    }
}

impl From<LogIdMessage> for LogId {
    fn from(message: LogIdMessage) -> Self {
        Self::new(LeaderId { term: message.term, node_id: message.node }, message.index)
    }
}

impl From<Vote> for VoteMessage {
    fn from(vote: Vote) -> Self {
        let leader = vote.leader_id();
        Self { term: leader.term, node: leader.node_id, committed: vote.is_committed() }
    }
}

impl From<VoteMessage> for Vote {
    fn from(message: VoteMessage) -> Self {
        if message.committed {
            Self::new_committed(message.term, message.node)
        } else {
            Self::new(message.term, message.node)
        }
    }
}

impl From<&Membership> for MembershipMessage {
    fn from(membership: &Membership) -> Self {
        let voters = membership
            .get_joint_config()
            .iter()
            .map(|ids| VotersMessage { ids: ids.iter().copied().collect() });
        let members = membership.nodes().map(|(id, node)| MemberRecordMessage {
            id: *id,
            address: node.address.clone(),
            store: encode_store_id(node.store_id),
            drained: node.drained,
            added_as_replica: node.added_as_replica,
        });
        Self { voters: voters.collect(), members: members.collect() }
    }
}

impl From<MemberRecordMessage> for Node {
    fn from(message: MemberRecordMessage) -> Self {
        Self {
            address: message.address,
            store_id: decode_store_id(&message.store),
            drained: message.drained,
            added_as_replica: message.added_as_replica,
        }
    }
}

/// Encodes a store ID.
pub(crate) fn encode_store_id(store: u128) -> Bytes {
    Bytes::copy_from_slice(&store.to_be_bytes())
}

/// Decodes a store ID. Invalid bytes give 0, which no store has.
pub(crate) fn decode_store_id(bytes: &[u8]) -> u128 {
    bytes.try_into().map_or(0, u128::from_be_bytes)
}

impl TryFrom<MembershipMessage> for Membership {
    type Error = String;

    fn try_from(message: MembershipMessage) -> Result<Self, String> {
        let voters: Vec<BTreeSet<u64>> =
            message.voters.into_iter().map(|set| set.ids.into_iter().collect()).collect();
        let nodes: BTreeMap<u64, Node> =
            message.members.into_iter().map(|m| (m.id, m.into())).collect();
        Self::new(voters, nodes).map_err(|error| error.to_string())
    }
}

impl From<&Entry> for EntryMessage {
    fn from(entry: &Entry) -> Self {
        let content = match &entry.payload {
            EntryPayload::Blank => None,
            EntryPayload::Normal(proposal) => {
                Some(EntryPayloadMessage::Commands(proposal.entry.clone()))
            }
            EntryPayload::Membership(members) => {
                Some(EntryPayloadMessage::Membership(members.into()))
            }
        };
        Self { log_id: Some(entry.log_id.into()), content }
    }
}

impl EntryMessage {
    /// Converts to an entry. Returns `None` if the log ID or a voter's record is missing.
    pub fn into_entry(self) -> Option<Entry> {
        let payload = match self.content {
            None => EntryPayload::Blank,
            Some(EntryPayloadMessage::Commands(entry)) => {
                EntryPayload::Normal(Proposal { entry, ticket: 0, term: 0 })
            }
            Some(EntryPayloadMessage::Membership(members)) => {
                EntryPayload::Membership(members.try_into().ok()?)
            }
        };
        Some(Entry { log_id: self.log_id?.into(), payload })
    }
}

impl From<AppendEntriesRequest<RaftTypes>> for AppendMessage {
    fn from(request: AppendEntriesRequest<RaftTypes>) -> Self {
        Self {
            vote: Some(request.vote.into()),
            previous: request.prev_log_id.map(Into::into),
            committed: request.leader_commit.map(Into::into),
            entries: request.entries.iter().map(Into::into).collect(),
        }
    }
}

impl AppendMessage {
    /// Converts to a request. Returns `None` if a required field is missing.
    pub fn into_request(self) -> Option<AppendEntriesRequest<RaftTypes>> {
        Some(AppendEntriesRequest {
            vote: self.vote?.into(),
            prev_log_id: self.previous.map(Into::into),
            leader_commit: self.committed.map(Into::into),
            entries: self
                .entries
                .into_iter()
                .map(EntryMessage::into_entry)
                .collect::<Option<_>>()?,
        })
    }
}

impl AppendResponseMessage {
    /// Builds the response to a request whose log ends at `last`. `clock` is this node's clock.
    pub fn new(result: &AppendResult<RaftTypes>, last: Option<LogId>, clock: u64) -> Self {
        let (kind, matching, vote) = match result {
            Ok(accepted) if *accepted >= last => (1, None, None),
            Ok(accepted) => (2, *accepted, None),
            Err(AppendError::Conflict { .. }) => (3, None, None),
            Err(AppendError::HigherVote(vote)) => (4, None, Some(*vote)),
        };
        Self { kind, matching: matching.map(Into::into), vote: vote.map(Into::into), clock }
    }

    /// Converts to the result of a request for the entries after `previous` up to `last`. Returns
    /// `None` if the message is invalid.
    pub fn into_result(
        self,
        previous: Option<LogId>,
        last: Option<LogId>,
    ) -> Option<AppendResult<RaftTypes>> {
        match self.kind {
            1 => Some(Ok(last)),
            2 => Some(Ok(self.matching.map(Into::into))),
            3 => Some(Err(AppendError::Conflict { log_id: previous?, hint: None })),
            4 => Some(Err(AppendError::HigherVote(self.vote?.into()))),
            _ => None,
        }
    }
}

impl From<VoteRequest<RaftTypes>> for VoteRequestMessage {
    fn from(request: VoteRequest<RaftTypes>) -> Self {
        Self { vote: Some(request.vote.into()), last: request.last_log_id.map(Into::into) }
    }
}

impl VoteRequestMessage {
    /// Converts to a request. Returns `None` if the vote is missing.
    pub fn into_request(self) -> Option<VoteRequest<RaftTypes>> {
        Some(VoteRequest::new(self.vote?.into(), self.last.map(Into::into)))
    }
}

impl From<VoteResponse<RaftTypes>> for VoteResponseMessage {
    fn from(response: VoteResponse<RaftTypes>) -> Self {
        Self {
            vote: Some(response.vote.into()),
            last: response.last_log_id.map(Into::into),
            granted: response.vote_granted,
            has_live_leader: None,
        }
    }
}

impl VoteResponseMessage {
    /// Converts to a response. Returns `None` if the vote is missing.
    pub fn into_response(self) -> Option<VoteResponse<RaftTypes>> {
        let vote: Vote = self.vote?.into();
        Some(VoteResponse::new(vote, self.last.map(Into::into), self.granted))
    }
}

impl From<&Meta> for LogPositionMessage {
    fn from(meta: &Meta) -> Self {
        Self {
            last: meta.last_log_id.map(Into::into),
            membership_at: meta.last_membership.log_id().map(Into::into),
            membership: Some(meta.last_membership.membership().into()),
        }
    }
}

impl TryFrom<LogPositionMessage> for Meta {
    type Error = String;

    fn try_from(message: LogPositionMessage) -> Result<Self, String> {
        let membership = message.membership.ok_or("the log position has no membership")?;
        let at = message.membership_at.map(Into::into);
        Ok(Self {
            last_log_id: message.last.map(Into::into),
            last_membership: StoredMembership::new(at, membership.try_into()?),
        })
    }
}
