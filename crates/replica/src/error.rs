//! The replica's errors, one type per operation. Each message tells the caller what to do.

use crate::member::{Member, MemberLevel, NodeId, describe_outdated};
use ledger::Rejection;
use ledger::model::{FeatureLevel, Moment, Revision};
use std::time::Duration;

/// The reason why a replica failed to start.
#[derive(Debug, thiserror::Error)]
pub enum StartError {
    /// The data on disk cannot be used.
    #[error(transparent)]
    Store(#[from] store::StoreError),
    /// The ledger cannot be restored from the newest checkpoint.
    #[error("checkpoint {number} cannot be restored: {reason}")]
    UnusableCheckpoint {
        /// The checkpoint's local number.
        number: u64,
        /// The reason why it cannot be restored.
        reason: String,
    },
    /// The data on disk needs a newer version. Nothing was modified.
    #[error("{place} was written by a newer version of cupo; start that version instead: {reason}")]
    NeedsNewerVersion {
        /// The file or record that the newer version wrote.
        place: String,
        /// The format or feature that this version does not support.
        reason: String,
    },
    /// The settings are inconsistent.
    #[error("the settings are inconsistent: {reason}")]
    InvalidSettings {
        /// A description of the inconsistency.
        reason: String,
    },
    /// Raft could not start from the data on disk.
    #[error("raft cannot start from the data on disk: {reason}")]
    Raft {
        /// The error that raft reported.
        reason: String,
    },
}

/// The reason why the feature level was not raised.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RaiseLevelError {
    /// Some cluster members do not support the feature level.
    #[error(
        "feature level {level} must be supported by every member, but {}: upgrade and start \
         them, or remove those that are gone",
        describe_outdated(behind)
    )]
    MembersBehind {
        /// The highest level that any member supports.
        level: FeatureLevel,
        /// The members that do not support that level or did not respond.
        behind: Vec<MemberLevel>,
    },
    /// The ledger rejected the change.
    #[error("the feature level was not changed: {0:?}")]
    Rejected(Rejection),
    /// The proposal failed, or its outcome is unknown.
    #[error(transparent)]
    Propose(#[from] ProposeError),
}

/// The reason why the time was not confirmed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConfirmTimeError {
    /// The clocks do not show the stated time. Nothing was changed.
    #[error("the nodes' clocks show {wall}: correct them, or state the right time")]
    ClocksDiffer {
        /// The time on a majority's clocks.
        wall: Moment,
    },
    /// The new time could not be logged.
    #[error(transparent)]
    Propose(#[from] ProposeError),
}

/// The reason why a proposal returned no outcome.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProposeError {
    /// No leader with a quorum could be reached. Nothing was applied.
    #[error("there is no quorum; try again in {retry_after:?}")]
    NoQuorum {
        /// The time to wait before retrying.
        retry_after: Duration,
    },
    /// This node has not started, or is not in a cluster yet. Nothing was applied.
    #[error("this node is not in a cluster yet: initialize a cluster or join one")]
    NotReady,
    /// The deadline passed while the commands were in flight. They may or may not be applied.
    #[error("timed out before the outcome was known: look up the request by its id")]
    OutcomeUnknown,
    /// The cluster's feature level is too low for one of the commands. Nothing was applied.
    #[error("this needs feature level {level}: upgrade every node, then `cupo cluster upgrade`")]
    FeatureLevelTooLow {
        /// The required feature level.
        level: FeatureLevel,
    },
    /// This node's queue is full. Nothing was applied.
    #[error("too many commands are queued; try again in {retry_after:?}")]
    Overloaded {
        /// The time to wait before retrying.
        retry_after: Duration,
    },
    /// The disk of the leader or of this node is nearly full. Nothing was applied.
    #[error("the disk of the leader or of this node is nearly full: free space on it")]
    DiskFull,
    /// The call has no commands, or its commands exceed the limit on their number or total size.
    #[error(
        "{count} commands of {bytes} bytes in one call; the limits are 1 to {count_max} commands \
         and {bytes_bound} bytes: split the call"
    )]
    InvalidCallSize {
        /// The number of commands in the call.
        count: usize,
        /// The maximum number of commands.
        count_max: usize,
        /// The total size of the commands, in bytes.
        bytes: usize,
        /// The maximum total size, in bytes.
        bytes_bound: usize,
    },
    /// The nodes' ledger states differ, and no state is known to have a majority. No commands are
    /// accepted until an operator intervenes.
    #[error("nodes disagree about the state and there is no majority: contact the operators")]
    Diverged,
    /// The clocks are implausibly far past the last log entry. Nothing was applied.
    #[error("the time is unconfirmed: correct the clocks, or run `cupo cluster confirm-time`")]
    TimeUnconfirmed,
    /// This node is stopping. Nothing was applied.
    #[error("this node is stopping: retry on another node")]
    Stopping,
}

/// The reason why no view with the requested consistency is available.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ReadError {
    /// This node is loading the leader's checkpoint.
    #[error("this node is loading the leader's checkpoint; use another node")]
    Loading,
    /// No leader could confirm its leadership.
    #[error("there is no quorum; try again in {retry_after:?}, or read at bounded staleness")]
    NoQuorum {
        /// The time to wait before retrying.
        retry_after: Duration,
    },
    /// This node did not reach the revision in time.
    #[error("this node did not reach revision {requested} in time; it is at {newest}")]
    RevisionNotReached {
        /// The requested revision.
        requested: Revision,
        /// This node's latest revision.
        newest: Revision,
    },
    /// The requested revision no longer exists: the cluster was restored after a disaster, from
    /// data that did not include that revision.
    #[error(
        "revision {requested} was lost when the cluster was restored; it continues at revision \
         {first}"
    )]
    RevisionLost {
        /// The requested revision.
        requested: Revision,
        /// The first revision that the cluster issued after it was restored.
        first: Revision,
    },
    /// This node's view may be staler than allowed.
    #[error("this node's data may be {age:?} old, more than the allowed {age_max:?}")]
    TooStale {
        /// How old the view may be. `Duration::MAX` if this node has never been in contact with a
        /// leader.
        age: Duration,
        /// The maximum allowed age.
        age_max: Duration,
    },
}

/// The reason why a watch cannot start or continue.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum WatchError {
    /// The events after the requested revision are no longer retained.
    #[error(
        "events are retained only from revision {first}: read the state, then watch from there"
    )]
    Compacted {
        /// The first revision whose events are retained.
        first: Revision,
    },
    /// This node has not reached the requested revision.
    #[error("this node is only at revision {newest}: wait, or use another node")]
    RevisionNotReached {
        /// This node's latest revision.
        newest: Revision,
    },
    /// The watcher read events more slowly than they were produced. It can start a new watch after
    /// revision `resume`.
    #[error("the reader was too slow: resume after revision {resume}")]
    ConsumerTooSlow {
        /// The revision after which to resume.
        resume: Revision,
    },
    /// This node has reached its limit of watchers.
    #[error("this node has too many watchers: use another node")]
    TooManyWatchers,
    /// This node is stopping.
    #[error("this node is stopping: resume on another node")]
    Stopping,
}

/// The reason why a membership change failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MembershipError {
    /// The cluster is already initialised.
    #[error("this cluster is already initialized: join the node to it instead")]
    AlreadyInitialized,
    /// No leader with a quorum could be reached.
    #[error("there is no quorum; try again in {retry_after:?}")]
    NoQuorum {
        /// The time to wait before retrying.
        retry_after: Duration,
    },
    /// Another node has this id or this address.
    #[error("node {} at {} is already a member", existing.id, existing.address)]
    DuplicateMember {
        /// The existing member.
        existing: Member,
    },
    /// The node is not a member.
    #[error("node {id} is not a member")]
    NotAMember {
        /// The requested node ID.
        id: NodeId,
    },
    /// The node did not respond.
    #[error("node {id} does not respond: {reason}")]
    Unreachable {
        /// The unreachable node.
        id: NodeId,
        /// The network error.
        reason: String,
    },
    /// The node at this address has a different ID.
    #[error("the node at this address is {found}, not {expected}")]
    NodeIdMismatch {
        /// The requested node ID.
        expected: NodeId,
        /// The ID that the node reported.
        found: NodeId,
    },
    /// The node belongs to another cluster.
    #[error("node {id} belongs to another cluster: give it an empty directory and a new id")]
    OtherCluster {
        /// The rejected node.
        id: NodeId,
    },
    /// The node has a different cluster configuration.
    #[error("node {id} has a different cluster configuration: use identical files on all nodes")]
    ConfigMismatch {
        /// The rejected node.
        id: NodeId,
    },
    /// The node is in a jurisdiction where the cluster's data must not be stored.
    #[error(
        "node {id} is in {found}, and this cluster's data may only be in {allowed}: add a \
         node located there instead"
    )]
    OutsideJurisdiction {
        /// The rejected node.
        id: NodeId,
        /// The jurisdiction that the node reported.
        found: String,
        /// The allowed jurisdictions.
        allowed: String,
    },
    /// The node's binary does not support the cluster's feature level.
    #[error(
        "node {id} supports feature level {known}, but the cluster is at {in_force}: upgrade \
         that node"
    )]
    VersionTooOld {
        /// The rejected node.
        id: NodeId,
        /// The highest level that the node supports.
        known: FeatureLevel,
        /// The cluster's feature level.
        in_force: FeatureLevel,
    },
    /// The node's identity keys differ from the members'.
    #[error(
        "node {id} has a different identity key {version}, so one CURP would map to two \
         people; give all nodes the same identity_keys file"
    )]
    OtherIdentityKeys {
        /// The rejected node.
        id: NodeId,
        /// The key's version.
        version: u32,
    },
    /// The list of members is invalid: it is empty, is too long, or omits this node.
    #[error("cannot initialize a cluster with these members: {reason}")]
    InvalidMembers {
        /// The problem with the list.
        reason: String,
    },
    /// After the change, fewer than a majority of the voters would be available.
    #[error("it would cost the quorum: {} of {voters} voters are unavailable", unavailable.len())]
    QuorumAtRisk {
        /// The number of voters after the change.
        voters: usize,
        /// The voters that would be drained, or that are down or far behind.
        unavailable: Vec<NodeId>,
    },
    /// The node cannot lead, because it does not vote.
    #[error("node {id} is not a voter: promote it first")]
    NotAVoter {
        /// The requested node.
        id: NodeId,
    },
    /// The node cannot become a read replica, because it is a voter.
    #[error("node {id} is already a voter")]
    AlreadyAVoter {
        /// The requested node.
        id: NodeId,
    },
    /// The node cannot become the leader, because an operator has drained it (marked it for
    /// maintenance).
    #[error("node {id} is drained: undrain it first")]
    Drained {
        /// The requested node.
        id: NodeId,
    },
    /// The node cannot lead, because it is down, far behind, short of disk space or has a skewed
    /// clock.
    #[error("node {id} is not fit to lead")]
    UnfitToLead {
        /// The requested node.
        id: NodeId,
    },
    /// No other voter can lead.
    #[error("no other voter can lead")]
    NoSuccessor,
    /// Another membership change is in progress, or this change timed out. Retrying resumes it.
    #[error("the change is not complete ({reason}): retry to resume it")]
    Incomplete {
        /// The step at which the change stopped.
        reason: String,
    },
    /// This node is stopping.
    #[error("this node is stopping: retry on another node")]
    Stopping,
}

/// The reason why an incoming peer call failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PeerError {
    /// The caller belongs to another cluster.
    #[error("the caller belongs to another cluster")]
    OtherCluster,
    /// The caller has a different cluster configuration.
    #[error("the caller has a different cluster configuration")]
    ConfigMismatch,
    /// The call is addressed to a store ID other than this node's, for example because the node
    /// lost its data.
    #[error("this node's store is not the one recorded in the cluster's membership")]
    StoreIdMismatch,
    /// The caller's binary does not support the cluster's feature level.
    #[error(
        "the caller supports feature level {known}, but the cluster is at {in_force}: \
         upgrade that node"
    )]
    VersionTooOld {
        /// The highest level that the caller supports.
        known: FeatureLevel,
        /// The cluster's feature level.
        in_force: FeatureLevel,
    },
    /// The request is malformed.
    #[error("malformed peer call: {reason}")]
    Malformed {
        /// The problem with the request.
        reason: String,
    },
    /// This node cannot handle the call right now.
    #[error("temporarily unavailable: {reason}")]
    Unavailable {
        /// The reason why the node is unavailable.
        reason: String,
    },
    /// This node is stopping.
    #[error("this node is stopping")]
    Stopping,
}

/// The reason why no new checkpoint was created.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CheckpointError {
    /// Raft has stopped.
    #[error("this node is stopping")]
    Stopping,
    /// The checkpoint did not finish in time.
    #[error("the checkpoint did not finish in time; it is still being written")]
    TimedOut,
}
