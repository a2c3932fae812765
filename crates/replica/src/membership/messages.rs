//! The peer messages that carry a membership change to the leader, and its result back.

use super::Change;
use crate::error::MembershipError;
use crate::limits::NO_QUORUM_RETRY_DELAY;
use crate::member::{Member, NodeId};
use crate::raft::messages::MemberMessage;
use ledger::model::FeatureLevel;
use prost::{Message, Oneof};

/// A membership change, forwarded to the leader.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct ChangeMessage {
    /// The node to add.
    #[prost(message, optional, tag = "1")]
    pub join: Option<MemberMessage>,
    /// The node to remove.
    #[prost(uint64, optional, tag = "2")]
    pub remove: Option<u64>,
    /// A change other than a join, a replacement or a removal. When this is set, `join` and
    /// `remove` are unset.
    #[prost(oneof = "OtherChangeMessage", tags = "3, 4, 5, 6, 7")]
    pub other: Option<OtherChangeMessage>,
}

/// A change other than a join, a replacement or a removal.
#[derive(Clone, PartialEq, Oneof)]
pub(crate) enum OtherChangeMessage {
    #[prost(message, tag = "3")]
    AddReadReplica(MemberMessage),
    #[prost(uint64, tag = "4")]
    Promote(u64),
    #[prost(uint64, tag = "5")]
    Drain(u64),
    #[prost(uint64, tag = "6")]
    Undrain(u64),
    /// The next leader's ID, or 0 to let the leader choose.
    #[prost(uint64, tag = "7")]
    TransferLeadership(u64),
}

impl From<Change> for ChangeMessage {
    fn from(change: Change) -> Self {
        use OtherChangeMessage as Other;
        let message = |member: Member| MemberMessage { id: member.id.0, address: member.address };
        let other = |other| Self { other: Some(other), ..Self::default() };
        match change {
            Change::Join(member) => Self { join: Some(message(member)), ..Self::default() },
            Change::Replace(dead, new) => {
                Self { join: Some(message(new)), remove: Some(dead.0), other: None }
            }
            Change::Remove(id) => Self { remove: Some(id.0), ..Self::default() },
            Change::AddReadReplica(member) => other(Other::AddReadReplica(message(member))),
            Change::Promote(id) => other(Other::Promote(id.0)),
            Change::Drain(id) => other(Other::Drain(id.0)),
            Change::Undrain(id) => other(Other::Undrain(id.0)),
            Change::TransferLeadership(id) => {
                other(Other::TransferLeadership(id.map_or(0, |id| id.0)))
            }
        }
    }
}

impl ChangeMessage {
    /// Decodes the change. Returns `None` if the message specifies none.
    pub fn into_change(self) -> Option<Change> {
        use OtherChangeMessage as Other;
        let member =
            |message: MemberMessage| Member { id: NodeId(message.id), address: message.address };
        Some(match (self.join, self.remove) {
            (Some(join), None) => Change::Join(member(join)),
            (Some(join), Some(dead)) => Change::Replace(NodeId(dead), member(join)),
            (None, Some(id)) => Change::Remove(NodeId(id)),
            (None, None) => match self.other? {
                Other::AddReadReplica(replica) => Change::AddReadReplica(member(replica)),
                Other::Promote(id) => Change::Promote(NodeId(id)),
                Other::Drain(id) => Change::Drain(NodeId(id)),
                Other::Undrain(id) => Change::Undrain(NodeId(id)),
                Other::TransferLeadership(id) => {
                    Change::TransferLeadership((id != 0).then_some(NodeId(id)))
                }
            },
        })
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
    /// A numeric detail of the error. Depending on `kind`, it is a second node ID, one feature
    /// level or two packed together, an identity key's version, or a number of voters.
    #[prost(uint64, tag = "3")]
    pub other: u64,
    /// The error's text.
    #[prost(string, tag = "4")]
    pub reason: String,
    /// The IDs of the unavailable voters.
    #[prost(uint64, repeated, tag = "5")]
    pub unavailable: Vec<u64>,
}

impl From<Result<(), MembershipError>> for ChangeResponseMessage {
    fn from(result: Result<(), MembershipError>) -> Self {
        use MembershipError as Error;
        let node = |id: NodeId| Some(MemberMessage { id: id.0, address: String::new() });
        // Include the error's text, which an older node displays if it does not know the error's
        // `kind`.
        let text = result.as_ref().err().map(ToString::to_string).unwrap_or_default();
        let message = |kind| Self { kind, reason: text.clone(), ..Self::default() };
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
                Self { member: node(id), other: levels, ..message(13) }
            }
            Err(Error::OtherIdentityKeys { id, version }) => {
                Self { member: node(id), other: version.into(), ..message(14) }
            }
            Err(Error::QuorumAtRisk { voters, unavailable }) => {
                let unavailable = unavailable.iter().map(|id| id.0).collect();
                Self { other: voters as u64, unavailable, ..message(15) }
            }
            Err(Error::NotAVoter { id }) => Self { member: node(id), ..message(16) },
            Err(Error::AlreadyAVoter { id }) => Self { member: node(id), ..message(17) },
            Err(Error::Drained { id }) => Self { member: node(id), ..message(18) },
            Err(Error::UnfitToLead { id }) => Self { member: node(id), ..message(19) },
            Err(Error::NoSuccessor) => message(20),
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
        let level = |bits: u64| FeatureLevel(u16::try_from(bits & 0xffff).unwrap_or(0));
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
                let found = member.address;
                let allowed = self.reason;
                Error::OutsideJurisdiction { id, found, allowed }
            }
            13 => Error::VersionTooOld {
                id,
                known: level(self.other),
                in_force: level(self.other >> 16),
            },
            14 => {
                let version = u32::try_from(self.other).unwrap_or(0);
                Error::OtherIdentityKeys { id, version }
            }
            15 => Error::QuorumAtRisk {
                voters: usize::try_from(self.other).unwrap_or(0),
                unavailable: self.unavailable.into_iter().map(NodeId).collect(),
            },
            16 => Error::NotAVoter { id },
            17 => Error::AlreadyAVoter { id },
            18 => Error::Drained { id },
            19 => Error::UnfitToLead { id },
            20 => Error::NoSuccessor,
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
            Err(Error::QuorumAtRisk { voters: 3, unavailable: vec![NodeId(1), id] }),
            Err(Error::NotAVoter { id }),
            Err(Error::AlreadyAVoter { id }),
            Err(Error::Drained { id }),
            Err(Error::UnfitToLead { id }),
            Err(Error::NoSuccessor),
        ];
        for row in rows {
            let bytes = ChangeResponseMessage::from(row.clone()).encode_to_vec();
            assert_eq!(ChangeResponseMessage::decode(&bytes[..]).unwrap().into_result(), row);
        }
    }

    #[test]
    fn changes_round_trip_through_the_wire_format() {
        let id = NodeId(4);
        let member = Member { id, address: String::from("there") };
        let rows = [
            Change::Join(member.clone()),
            Change::Replace(NodeId(3), member.clone()),
            Change::Remove(id),
            Change::AddReadReplica(member),
            Change::Promote(id),
            Change::Drain(id),
            Change::Undrain(id),
            Change::TransferLeadership(Some(id)),
            Change::TransferLeadership(None),
        ];
        for row in rows {
            let bytes = ChangeMessage::from(row.clone()).encode_to_vec();
            assert_eq!(ChangeMessage::decode(&bytes[..]).unwrap().into_change(), Some(row));
        }
    }
}
