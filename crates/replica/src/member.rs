//! Who takes part in a cluster.

use audit::Jurisdiction;
use ledger::model::FeatureLevel;
use std::collections::BTreeSet;
use std::fmt;
use std::fmt::Write;

/// A node's number. A node that lost its disk comes back under another one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct NodeId(pub u64);

impl fmt::Display for NodeId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

/// A node and where its peers reach it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// Its number.
    pub id: NodeId,
    /// Where its peers reach it; only the network knows what it means.
    pub address: String,
}

/// What must be equal on all nodes before one talks to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pact {
    /// The cluster: 128 random bits given when it was founded.
    pub cluster: u128,
    /// SHA-256 of the configuration that is equal on all nodes.
    pub fingerprint: [u8; 32],
}

/// Where a node is, and where the nodes of its cluster may be.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Residence {
    /// Where this node is.
    pub here: Jurisdiction,
    /// Where members may be; equal on all nodes, and so part of the fingerprint.
    pub allowed: BTreeSet<Jurisdiction>,
}

impl Default for Residence {
    /// In Mexico, with everybody else.
    fn default() -> Self {
        Self { here: Jurisdiction::MEXICO, allowed: [Jurisdiction::MEXICO].into() }
    }
}

impl Residence {
    /// Where members may be, as people read it.
    #[must_use]
    pub fn allowed_text(&self) -> String {
        let names: Vec<&str> = self.allowed.iter().map(Jurisdiction::as_str).collect();
        names.join(", ")
    }
}

/// What a member's program knows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberLevel {
    /// Who.
    pub member: Member,
    /// The highest feature level that its program knows, or why nothing is known of it.
    pub known: Result<FeatureLevel, String>,
}

/// Who is behind, in words.
pub(crate) fn told(behind: &[MemberLevel]) -> String {
    let mut text = String::new();
    for MemberLevel { member, known } in behind {
        let parting = if text.is_empty() { "" } else { ", " };
        let written = match known {
            Ok(level) => write!(text, "{parting}node {} knows {level}", member.id),
            Err(reason) => write!(text, "{parting}{reason}"),
        };
        written.expect("writing to text does not fail");
    }
    text
}
