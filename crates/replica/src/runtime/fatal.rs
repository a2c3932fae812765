//! Errors after which a node must stop.

use crate::member::NodeId;
use crate::runtime::background::failures::PANICKED;
use store::StoreError;

/// Why a node must not go on.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum Fatal {
    /// The disk refused or lost something.
    #[error("the disk failed: {reason}")]
    Disk {
        /// What it said.
        reason: String,
    },
    /// What is on the disk is not what was written. Another node serves what this one cannot.
    #[error("the disk holds something else than was written: {reason}")]
    Damaged {
        /// What was found, and where.
        reason: String,
    },
    /// This node's state is not that of the majority.
    #[error(
        "at revision {revision} this node's state differs from the majority's: \
         keep its directory for examination and rejoin under a new id"
    )]
    Diverged {
        /// Where it was seen.
        revision: u64,
    },
    /// The cluster knows this node by data that are gone: its votes are lost, and it must not vote
    /// again under its id.
    #[error(
        "node {node} lost its disk: its cluster knows it by other data; \
         rejoin under a new id with `cupo cluster replace`"
    )]
    Lost {
        /// Its number.
        node: NodeId,
    },
    /// This node's disk is older than what others know it to have held: it has forgotten what it
    /// had acknowledged, and how it had voted.
    #[error(
        "node {node} had entry {had} before it started, and now ends at {holds}: its disk was put \
         back to an older copy; rejoin under a new id with `cupo cluster replace`"
    )]
    WentBack {
        /// Its number.
        node: NodeId,
        /// The last entry that another node knows it to have had.
        had: u64,
        /// The last one that it had when it started.
        holds: u64,
    },
    /// This node turns identifiers of people into other tokens than the members do.
    #[error(
        "its identity key {version} is not that of node {other}: one CURP would become two people"
    )]
    OtherIdentityKeys {
        /// The key's version.
        version: u32,
        /// A node that has another one.
        other: NodeId,
    },
    /// An assertion failed while a command was applied, or an entry could not be read.
    #[error("entry {index} could not be applied: {reason}")]
    Apply {
        /// The entry in the log.
        index: u64,
        /// What failed.
        reason: String,
    },
    /// Agreement stopped by itself.
    #[error("agreement stopped: {reason}; the process must be started again")]
    Agreement {
        /// What it said.
        reason: String,
    },
    /// A background task that the node depends on has failed.
    #[error("background task {task} failed: {reason}")]
    Task {
        /// The task's name.
        task: &'static str,
        /// How it failed.
        reason: String,
    },
}

impl Fatal {
    /// A task panicked. The panic hook has already written the message and location to stderr.
    #[must_use]
    pub fn panic_in(task: &'static str) -> Self {
        Self::Task { task, reason: String::from(PANICKED) }
    }

    /// Whether a node must not go on after what it met when it read from its disk.
    pub(crate) fn of_reading(error: &StoreError) -> Option<Self> {
        let damaged = matches!(error, StoreError::Damaged { .. });
        damaged.then(|| Self::Damaged { reason: error.to_string() })
    }
}
