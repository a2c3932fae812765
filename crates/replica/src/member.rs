//! Cluster members and their identity.

use audit::Jurisdiction;
use ledger::model::FeatureLevel;
use std::collections::BTreeSet;
use std::fmt;
use std::fmt::Write;

/// A node's ID. A node that has lost its disk rejoins under a new one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u64);

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A node and its peer address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// The node's ID.
    pub id: NodeId,
    /// The address at which peers reach the node. Only the network layer interprets it.
    pub address: String,
}

/// The identity of a cluster. Two nodes communicate only if their cluster identities are equal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClusterIdentity {
    /// The cluster ID: 128 random bits generated at bootstrap.
    pub cluster: u128,
    /// The SHA-256 of the configuration that must be equal on all nodes.
    pub fingerprint: [u8; 32],
}

/// Data residency: a node's jurisdiction, and those allowed in its cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Residency {
    /// This node's jurisdiction.
    pub local: Jurisdiction,
    /// The jurisdictions in which members may be located. The set is equal on all nodes, and is
    /// part of the cluster's configuration fingerprint.
    pub allowed: BTreeSet<Jurisdiction>,
}

impl Default for Residency {
    /// Places this node and all members in Mexico.
    fn default() -> Self {
        Self { local: Jurisdiction::MEXICO, allowed: [Jurisdiction::MEXICO].into() }
    }
}

impl Residency {
    /// Returns the allowed jurisdictions as a comma-separated list.
    #[must_use]
    pub fn format_allowed(&self) -> String {
        let names: Vec<&str> = self.allowed.iter().map(Jurisdiction::as_str).collect();
        names.join(", ")
    }
}

/// The feature level that a member supports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberLevel {
    /// The member that was queried.
    pub member: Member,
    /// The highest feature level that the member supports, or the reason why it is unknown.
    pub supported: Result<FeatureLevel, String>,
}

/// Describes the members that do not support the wanted feature level or did not respond, for an
/// error message.
pub(crate) fn describe_outdated(behind: &[MemberLevel]) -> String {
    let mut text = String::new();
    for MemberLevel { member, supported } in behind {
        let separator = if text.is_empty() { "" } else { ", " };
        let written = match supported {
            Ok(level) => write!(text, "{separator}node {} supports {level}", member.id),
            Err(reason) => write!(text, "{separator}{reason}"),
        };
        written.expect("writing to a String cannot fail");
    }
    text
}
