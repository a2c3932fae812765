//! The metadata of a checkpoint.

use super::Journal;
use crate::digest::Digest;
use crate::model::{FeatureLevel, Moment, Restoration, Revision};
use alloc::vec::Vec;

/// The counters and other checkpoint data that belong to no record.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Meta {
    /// The timestamp of the last log entry.
    pub moment: Moment,
    /// The revision of the last command.
    pub revision: Revision,
    /// The cluster's incarnation: a generation number that changes whenever the cluster is
    /// restored.
    pub incarnation: u64,
    /// The feature level in force.
    pub level: FeatureLevel,
    /// The head of the journal.
    pub journal: Journal,
    /// The revision at which the catalogue last changed.
    pub catalogue_revision: Revision,
    /// The next agenda ID.
    pub next_agenda: u32,
    /// The next commitment ID.
    pub next_commitment: u64,
    /// The next position in the eviction queue of ended commitments.
    pub next_ended: u64,
    /// Unique requests created before this time, in milliseconds since 1970, are rejected.
    pub request_floor_millis: u64,
    /// Streams created before this time, in milliseconds since 1970, are rejected.
    pub stream_floor_millis: u64,
    /// The next consent ID.
    pub next_consent: u64,
    /// The consent ID at which the eviction of ended consents resumes.
    pub consent_sweep: Option<u64>,
    /// The next judicial order ID.
    pub next_order: u64,
    /// The next consent request ID.
    pub next_consent_request: u64,
    /// The next justification ID.
    pub next_justification: u64,
    /// The next referral ID.
    pub next_referral: u64,
    /// The cluster's restorations, oldest first.
    pub restorations: Vec<Restoration>,
    /// The digest of the whole state.
    pub digest: Digest,
}
