//! Raft consensus: timestamps and batches commands, replicates them with openraft, and publishes
//! views.
//!
//! Start at [`Replica`]: call [`Replica::start`] with [`Settings`] (configuration) and
//! [`Dependencies`] (clock, disk, network, threads), then use [`Replica::propose`],
//! [`Replica::read`] and [`Replica::watch`].
//!
//! Invariants:
//! - A group of commands is acknowledged only after a majority has synced it (`raft::writer`).
//! - A command with an ID is applied once, however often it is retried (`raft::submission`,
//!   `raft::pending`, the ledger).
//! - Time never goes backwards and follows no implausible jump of the clocks (`time`).
//! - The log is purged only below a durable checkpoint (`raft::log`).
//! - Nodes have equal digests at equal revisions, or the minority stops (`peers::digests`).
//! - All queues are bounded (`limits`).
//!
//! Must not use: sled, tonic, time zones. No openraft type is public.

pub mod checkpoint;
pub mod codec;
pub mod history;
pub mod limits;
pub mod restore;

mod agreement;
mod backup;
mod core;
mod error;
#[cfg(test)]
mod fixture;
mod gate;
mod handle;
mod histogram;
mod journal;
mod maintenance;
mod member;
mod membership;
mod peers;
mod propose;
mod raft;
mod read;
mod runtime;
mod settings;
mod status;
mod time;
mod views;

pub use crate::handle::Replica;
pub use agreement::{KeyReport, PeerCompatibility};
pub use backup::CheckpointBackup;
pub use error::{
    CheckpointError, ConfirmTimeError, MembershipError, PeerError, ProposeError, RaiseLevelError,
    ReadError, StartError, WatchError,
};
pub use histogram::{DurationCounts, DurationHistogram};
pub use journal::leaves::{LeafBatch, LeafBatches};
pub use maintenance::integrity::IntegrityReport;
pub use maintenance::scrubber::TASK_NAME as CHECKPOINT_CHECK_TASK;
pub use member::{ClusterIdentity, Member, MemberLevel, NodeId, Residency};
pub use raft::load_progress::LoadProgress;
pub use raft::submission::Priority;
pub use read::Consistency;
pub use runtime::background::{
    BackgroundExecutor, Completions, Job, TaskExecutor, TaskFailure, TaskFailures, ThreadExecutor,
};
pub use runtime::clock::{Clock, SystemClock};
pub use runtime::dependencies::{Dependencies, Network, PeerCall, Unreachable};
pub use runtime::fatal::Fatal;
pub use runtime::{Instant, TaskGroup};
pub use settings::{CheckpointPolicy, ElectionTiming, EventRingLimits, Settings};
pub use status::{LogStatus, Measurements, MemberStatus, Role, Status};
pub use time::TimeReading;
pub use views::guard::LedgerGuard;
pub use views::ring::EventBatch;
pub use views::watch::Watch;
