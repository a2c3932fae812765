//! The state shared by most components of a replica.

use crate::agreement::PeerCompatibility;
use crate::gate::AdmissionGate;
use crate::member::{ClusterIdentity, NodeId, Residency};
use crate::peers::Peers;
use crate::peers::clocks::MemberClocks;
use crate::raft::config::{Metrics, Raft};
use crate::raft::members;
use crate::runtime::background::supervisor::Supervisor;
use crate::runtime::fatal::Fatal;
use crate::time::ClusterClock;
use crate::views::published::PublishedState;
use ledger::model::FeatureLevel;
use std::sync::Arc;
use tokio::sync::watch;

/// Handles to a replica's shared components.
#[derive(Clone)]
pub(crate) struct Core {
    /// This node's ID.
    pub node: NodeId,
    /// The cluster ID and configuration fingerprint, which all peers must share.
    pub cluster_identity: ClusterIdentity,
    /// The ID of this node's store. It changes if the data is lost.
    pub store_id: u128,
    /// The highest feature level that this binary supports.
    pub supported_level: FeatureLevel,
    /// This node's legal jurisdiction, and the jurisdictions in which cluster members may be
    /// located.
    pub residency: Residency,
    /// The accepted configuration fingerprints, and the identity keys' fingerprints.
    pub agreement: Arc<PeerCompatibility>,
    /// The raft instance.
    pub raft: Raft,
    /// The raft metrics.
    pub metrics: watch::Receiver<Metrics>,
    /// The client for calls to other nodes.
    pub peers: Peers,
    /// The estimates of the members' clocks.
    pub clocks: Arc<MemberClocks>,
    /// The cluster's time.
    pub time: Arc<ClusterClock>,
    /// The state that this node publishes to readers.
    pub published: Arc<PublishedState>,
    /// The flags that decide whether this node accepts commands.
    pub gate: Arc<AdmissionGate>,
    /// The supervisor of this node's background tasks.
    pub tasks: Supervisor,
    /// The callback that stops this node on a fatal error.
    pub on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
}

impl Core {
    /// Returns the leader to send requests to. A voter that cannot win a pre-vote stays in its
    /// term, so openraft keeps naming that term's leader, however long it has been silent.
    pub fn leader(&self, metrics: &Metrics) -> Option<u64> {
        let is_silent = self.gate.is_leader_silent(metrics.current_term);
        members::leader(metrics).filter(|id| *id == self.node.0 || !is_silent)
    }

    /// Returns whether this node believes that it is the leader.
    pub fn is_leader(&self) -> bool {
        members::leader(&self.metrics.borrow()) == Some(self.node.0)
    }
}
