//! The openraft type configuration and settings.

use crate::limits::APPEND_ENTRIES_MAX;
use crate::raft::state_machine::StateMachine;
use crate::runtime::Runtime;
use crate::settings::Settings;
use bytes::Bytes;
use openraft::vote::leader_id_adv;
use openraft::{EntryPayload, SnapshotPolicy, StepDownPolicy};
use std::sync::Arc;
use std::{fmt, io};

openraft::declare_raft_types!(
    /// This crate's openraft type configuration.
    pub(crate) RaftTypes:
        D = Proposal,
        R = (),
        NodeId = u64,
        Node = Node,
        AsyncRuntime = Runtime,
);

pub(crate) type Raft = openraft::Raft<RaftTypes, StateMachine>;
pub(crate) type Entry = openraft::Entry<LeaderId, EntryPayload<Proposal, Membership>>;
pub(crate) type LeaderId = leader_id_adv::LeaderId<u64, u64>;
pub(crate) type LogId = openraft::LogId<LeaderId>;
pub(crate) type Vote = openraft::Vote<LeaderId>;
pub(crate) type Membership = openraft::Membership<u64, Node>;
pub(crate) type StoredMembership = openraft::StoredMembership<LeaderId, Membership>;
pub(crate) type Metrics = openraft::RaftMetrics<RaftTypes>;

/// A member, as recorded in the raft membership.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Node {
    /// The address at which peers reach the member.
    pub address: String,
    /// The ID of the data store that the member had when it joined. A node with the same node ID
    /// but another store ID has lost its data and its votes.
    pub store_id: u128,
    /// Whether an operator has drained the member.
    pub drained: bool,
    /// Whether the member was added as a read replica. It stops being a read replica once it
    /// becomes a voter.
    pub added_as_replica: bool,
}

/// A group of commands proposed as one log entry.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Proposal {
    /// The encoded entry.
    pub entry: Bytes,
    /// On the proposing node, the ID of this group of commands, by which the state machine finds
    /// the callers that wait for the entry. It is never sent or stored, so it is 0 on other nodes.
    pub ticket: u64,
    /// The term in which the entry was timestamped. It is meaningful only on the proposing node,
    /// where `ticket` is not 0. The entry must not be appended in a later term, because another
    /// leader may have assigned later timestamps meanwhile.
    pub term: u64,
}

impl fmt::Debug for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for Proposal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} bytes", self.entry.len())
    }
}

/// Returns the size of an entry's commands.
pub(crate) fn entry_bytes(entry: &Entry) -> u64 {
    match &entry.payload {
        EntryPayload::Normal(proposal) => proposal.entry.len() as u64,
        EntryPayload::Blank | EntryPayload::Membership(_) => 0,
    }
}

/// Builds openraft's settings.
///
/// # Errors
/// Fails if the settings are inconsistent.
pub(crate) fn config(settings: &Settings) -> Result<Arc<openraft::Config>, String> {
    let election = settings.election;
    let millis = |time: std::time::Duration| u64::try_from(time.as_millis()).unwrap_or(u64::MAX);
    let config = openraft::Config {
        cluster_name: format!("{:032x}", settings.cluster_identity.cluster),
        heartbeat_interval: millis(election.heartbeat),
        election_timeout_min: millis(election.wait_min),
        election_timeout_max: millis(election.wait_max),
        // `membership::gossip::election_timer` starts the elections, after a pre-vote.
        enable_elect: false,
        enable_leader_restore: Some(false),
        // The heartbeats of a removed leader would delay the election of its successor.
        removed_leader_step_down: StepDownPolicy::After(0),
        // Send entries to the peers while this node's disk is still syncing them.
        broadcast_submitted_on_append: Some(true),
        max_payload_entries: APPEND_ENTRIES_MAX,
        // Disable openraft's own snapshot trigger: `maintenance::housekeeper` triggers checkpoints
        // by the log's growth in bytes and entries. openraft then purges the log.
        snapshot_policy: SnapshotPolicy::Never,
        max_in_snapshot_log_to_keep: settings.checkpoint.retained_entries,
        ..openraft::Config::default()
    };
    config.validate().map(Arc::new).map_err(|error| error.to_string())
}

/// Converts a failure of the log or the state machine to the error that stops openraft.
pub(crate) fn storage_error(error: impl fmt::Display) -> io::Error {
    io::Error::other(error.to_string())
}
