//! Continuous backups: encrypted snapshots, log and journal in a folder or an S3 bucket.
//!
//! Start at [`Archive`], then [`Uploader`] and [`download()`]. The leader uploads its committed log
//! entries every second. On a schedule it uploads a snapshot, and the journal up to that snapshot.
//! A restore applies the log to a snapshot, which also rebuilds the rest of the journal.
//! [`Backfill`] can download the older journal while the cluster serves.
//!
//! Invariants:
//! - An object's name determines its content, so two uploaders at once, or a restored cluster and
//!   its predecessor, never overwrite each other's data.
//! - A snapshot is listed only after its chunks and its journal were uploaded and checked.
//! - An object decrypts only under its own name, for its own cluster.
//! - Nothing is buffered for a destination that is down, and the replica never waits for one.

mod archive;
mod backfill;
mod cipher;
mod download;
mod error;
pub mod limits;
mod objects;
mod retention;
mod road_table;
#[cfg(test)]
mod tests;
mod upload;

pub use archive::Archive;
pub use backfill::Backfill;
pub use cipher::Cipher;
pub use download::{Download, JournalScope, download};
pub use error::ArchiveError;
pub use objects::{ObjectName, SnapshotName};
pub use upload::{Progress, Schedule, Uploader};
