//! What nearly every part of a replica works with.

use crate::gate::Gate;
use crate::member::{NodeId, Pact, Residence};
use crate::peers::Peers;
use crate::peers::clocks::Clocks;
use crate::raft::config::{Metrics, Raft};
use crate::raft::members;
use crate::runtime::background::supervisor::Supervisor;
use crate::runtime::clock::Clock;
use crate::runtime::fatal::Fatal;
use crate::views::published::Published;
use ledger::model::FeatureLevel;
use ledger::model::Moment;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;

/// The parts that others share.
#[derive(Clone)]
pub(crate) struct Core {
    /// This node.
    pub node: NodeId,
    /// What its peers must have in common with it.
    pub pact: Pact,
    /// Its data: another number once they were lost.
    pub store: u128,
    /// The highest feature level that it knows.
    pub level: FeatureLevel,
    /// Where it is, and where members may be.
    pub residence: Residence,
    /// Fingerprints of its identity keys, by version.
    pub identity_keys: Arc<BTreeMap<u32, u64>>,
    /// Agreement.
    pub raft: Raft,
    /// What agreement says of itself.
    pub metrics: watch::Receiver<Metrics>,
    /// The way to other nodes.
    pub peers: Peers,
    /// The members' clocks.
    pub clocks: Arc<Clocks>,
    /// What this node shows.
    pub published: Arc<Published>,
    /// Whether it takes commands.
    pub gate: Arc<Gate>,
    /// Runs its background tasks.
    pub tasks: Supervisor,
    /// Ends this node.
    pub fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
}

impl Core {
    /// Whether this node leads, as far as it knows.
    pub fn leads(&self) -> bool {
        self.metrics.borrow().current_leader == Some(self.node.0)
    }
}

/// The cluster's time: what most members' clocks show, or this node's where too few are known.
pub(crate) struct AgreedClock {
    pub clocks: Arc<Clocks>,
    pub metrics: watch::Receiver<Metrics>,
}

impl Clock for AgreedClock {
    fn now(&self) -> Moment {
        let voters = members::voters(&self.metrics.borrow());
        self.clocks.quorum(&voters).unwrap_or_else(|| self.clocks.own())
    }

    fn monotonic(&self) -> Duration {
        self.clocks.monotonic()
    }
}
