//! Errors after which a node must stop.

use crate::member::NodeId;
use crate::runtime::background::failures::PANIC_MESSAGE;
use store::StoreError;

/// The reason why a node must stop.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Fatal {
    /// A disk operation failed.
    #[error("the disk failed: {reason}")]
    DiskFailed {
        /// The disk error.
        reason: String,
    },
    /// Data on this node's disk is corrupt. The other nodes keep serving without this node.
    #[error("data on disk is corrupt: {reason}")]
    Corrupt {
        /// A description of the corruption and its location.
        reason: String,
    },
    /// This node's state differs from the majority's.
    #[error(
        "at revision {revision} this node's state differs from the majority's: \
         keep its directory for examination and rejoin under a new id"
    )]
    Diverged {
        /// The revision at which the divergence was detected.
        revision: u64,
    },
    /// This node's data store is not the one with which it joined the cluster, so the node has lost
    /// its data. It no longer knows how it voted, and must not vote again under the same node ID.
    #[error(
        "node {node} lost its disk: the cluster has a different store on record for it; \
         rejoin under a new id with `cupo cluster replace`"
    )]
    DiskLost {
        /// This node's ID.
        node: NodeId,
    },
    /// This node's disk was rolled back to an older state than its peers have seen. It has
    /// forgotten entries that it acknowledged, and its votes.
    #[error(
        "node {node} had entry {expected_last_entry} before it started, but its log now ends \
         at {actual_last_entry}: its disk was rolled back to an older copy; rejoin under a \
         new id with `cupo cluster replace`"
    )]
    DiskRolledBack {
        /// This node's ID.
        node: NodeId,
        /// The last entry that a peer knows this node had.
        expected_last_entry: u64,
        /// The last entry that this node had at startup.
        actual_last_entry: u64,
    },
    /// This node's identity keys differ from the members', so it would derive different tokens from
    /// people's identifiers.
    #[error(
        "this node's identity key {version} differs from that of node {other}: one CURP \
         would map to two people"
    )]
    OtherIdentityKeys {
        /// The key's version.
        version: u32,
        /// A node that has a different key.
        other: NodeId,
    },
    /// An assertion failed while a command was applied, or an entry could not be read.
    #[error("entry {index} could not be applied: {reason}")]
    ApplyFailed {
        /// The entry's log index.
        index: u64,
        /// A description of the failure.
        reason: String,
    },
    /// Raft stopped unexpectedly.
    #[error("raft stopped: {reason}; the process must be restarted")]
    RaftStopped {
        /// The error that raft reported.
        reason: String,
    },
    /// A background task that the node depends on has failed.
    #[error("background task {task} failed: {reason}")]
    TaskFailed {
        /// The task's name.
        task: &'static str,
        /// A description of the failure.
        reason: String,
    },
}

impl Fatal {
    /// Returns the error for a task that panicked. The panic hook has already written the message
    /// and location to stderr.
    #[must_use]
    pub fn panic_in(task: &'static str) -> Self {
        Self::TaskFailed { task, reason: String::from(PANIC_MESSAGE) }
    }

    /// Returns the fatal error for a failed disk read, if the failure is corruption.
    pub(crate) fn from_read_error(error: &StoreError) -> Option<Self> {
        let is_corrupt = matches!(error, StoreError::Corrupt { .. });
        is_corrupt.then(|| Self::Corrupt { reason: error.to_string() })
    }
}
