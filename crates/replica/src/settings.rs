//! A replica's configuration, as plain data. Injected components are in [`crate::Dependencies`].

use crate::member::{ClusterIdentity, NodeId, Residency};
use ledger::model::FeatureLevel;
use std::collections::BTreeMap;
use std::time::Duration;

/// A replica's settings.
#[derive(Clone, Debug)]
pub struct Settings {
    /// This node's ID.
    pub node: NodeId,
    /// The store ID: a random non-zero number that is saved with the node's data, so it changes if
    /// the data is lost. Members use it to detect that a peer no longer has the data it joined
    /// with.
    pub store_id: u128,
    /// The cluster ID and configuration fingerprint, equal on all nodes.
    pub cluster_identity: ClusterIdentity,
    /// A second fingerprint that this node accepts from its peers, while the shared settings change
    /// node by node.
    pub transition_fingerprint: Option<[u8; 32]>,
    /// The jurisdiction that this node runs in, and those in which cluster members may run.
    pub residency: Residency,
    /// The incarnation number with which a new, empty ledger starts. The number increases each time
    /// that the cluster is restored after a disaster, and must be equal on all nodes.
    pub incarnation: u64,
    /// The highest feature level that this node supports: the binary's, or a lower one to emulate
    /// an older version.
    pub supported_level: FeatureLevel,
    /// The fingerprints of the keys that turn people's identifiers into tokens, by key version. If
    /// members had different keys for one version, they would register the same person as two
    /// people. Empty if there are no keys. [`crate::PeerCompatibility`] replaces them at run time.
    pub identity_keys: BTreeMap<u32, u64>,
    /// The heartbeat interval and election timeouts.
    pub election: ElectionTiming,
    /// The conditions that trigger a checkpoint.
    pub checkpoint: CheckpointPolicy,
    /// The size of the in-memory buffer of recent events for watchers.
    pub event_buffer: EventRingLimits,
    /// The interval at which nodes gossip their time, digests and revisions.
    pub gossip_interval: Duration,
    /// The size at which the log or the journal rolls to a new segment, in bytes.
    pub segment_bytes: u64,
    /// The free disk space below which no more commands are accepted, in bytes.
    pub free_bytes_min: u64,
    /// The maximum number of events indexed per second, so that the history does not starve other
    /// work.
    pub history_events_per_second: u32,
}

/// The timing of heartbeats and elections. A leader is not replaced until its lease (`wait_max`)
/// has passed since its last message. A follower then starts an election after a further `wait_min`
/// to `wait_max`, or sooner if the leader does not respond to gossip either.
#[derive(Clone, Copy, Debug)]
pub struct ElectionTiming {
    /// The interval between a leader's heartbeats, which is also the timeout of an append.
    pub heartbeat: Duration,
    /// The minimum time that a follower waits, after the leader's lease expires, before it starts
    /// an election.
    pub wait_min: Duration,
    /// The maximum time that a follower waits, after the leader's lease expires, before it starts
    /// an election. It is also the length of the lease.
    pub wait_max: Duration,
}

/// The conditions for a checkpoint. Whichever threshold is reached first triggers one.
#[derive(Clone, Copy, Debug)]
pub struct CheckpointPolicy {
    /// The log growth that triggers a checkpoint, in bytes.
    pub log_bytes: u64,
    /// The log growth that triggers a checkpoint, in entries.
    pub log_entries: u64,
    /// The minimum time between checkpoints.
    pub interval_min: Duration,
    /// The number of entries retained in the log after a checkpoint, for slightly lagging
    /// followers.
    pub retained_entries: u64,
}

/// The limits of the in-memory buffer of recent events.
#[derive(Clone, Copy, Debug)]
pub struct EventRingLimits {
    /// The maximum number of events.
    pub events: usize,
    /// The maximum size of the events as encoded in the journal, in bytes.
    pub bytes: usize,
}

impl Settings {
    /// Returns default settings for a small machine. The arguments are the settings without a
    /// default.
    #[must_use]
    pub fn new(
        node: NodeId,
        cluster_identity: ClusterIdentity,
        incarnation: u64,
        store_id: u128,
    ) -> Self {
        Self {
            node,
            store_id,
            cluster_identity,
            transition_fingerprint: None,
            residency: Residency::default(),
            incarnation,
            supported_level: FeatureLevel::NEWEST,
            identity_keys: BTreeMap::new(),
            election: ElectionTiming::default(),
            checkpoint: CheckpointPolicy::default(),
            event_buffer: EventRingLimits::default(),
            gossip_interval: Duration::from_millis(500),
            segment_bytes: 64 << 20,
            free_bytes_min: crate::limits::FREE_BYTES_MIN,
            history_events_per_second: 500_000,
        }
    }
}

impl Default for ElectionTiming {
    /// With these values, the first follower campaigns 400 ms after a leader crashes, 500 ms after
    /// it freezes, and 700 to 800 ms after its disk stalls.
    ///
    /// The values were chosen from the results that `simulations failover` prints. Shorter waits of
    /// 100 to 150 ms cause thousands of elections per hour if one sync in a hundred stalls for 400
    /// ms. A longer lease of one second doubles the time during which no booking succeeds.
    fn default() -> Self {
        Self {
            heartbeat: Duration::from_millis(100),
            wait_min: Duration::from_millis(300),
            wait_max: Duration::from_millis(400),
        }
    }
}

impl Default for CheckpointPolicy {
    fn default() -> Self {
        Self {
            log_bytes: 128 << 20,
            log_entries: 200_000,
            interval_min: Duration::from_secs(10),
            retained_entries: 2_000,
        }
    }
}

impl Default for EventRingLimits {
    fn default() -> Self {
        Self { events: 262_144, bytes: 64 << 20 }
    }
}
