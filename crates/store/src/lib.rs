//! On-disk storage: the raft log, checkpoints, the journal and a rebuildable index.
//!
//! Everything is synchronous and deals only in bytes, indices and revisions. Start at [`disk`],
//! through which all files are accessed on a real or simulated disk. Then see [`log`], [`journal`],
//! [`checkpoint`], [`index`] and [`identity`].
//!
//! # Invariants
//! - Data confirmed by `sync` survives any later power cut, including one during recovery.
//! - The record of a purge is durable before any purged byte is deleted, and purged entries stay
//!   invisible.
//! - A checkpoint gets its final name only after every chunk it refers to is durable.
//! - Corruption of synced data is an explicit error whenever later data shows that it was synced.
//!   Only the unconfirmed tail of the last segment is truncated.
//! - After a failed sync, the affected log, journal or checkpoint store rejects all further work.
//! - Memory is bounded by [`limits`].
//!
//! If the records of the last sync are corrupted and nothing was written after them, that cannot be
//! distinguished from a write torn by a power cut.
//!
//! # Must not use
//! Clocks, threads, random numbers, consensus, or any knowledge of what the bytes mean.

pub mod checkpoint;
pub mod disk;
pub mod identity;
pub mod index;
pub mod journal;
pub mod key_fingerprints;
pub mod limits;
pub mod log;

mod error;
mod format_check;
mod random;
mod segments;
mod sha256;

pub use error::{InstallError, StoreError};
pub use format_check::reject_newer_format;
