//! Metrics, and the health checks and alert rules that are derived from them.
//!
//! `catalogue` lists the metrics, and `samples` holds their values at one time. `conditions` is the
//! one list of what counts as a problem: `check` evaluates it on a node's samples, and the tests
//! generate the Prometheus alert rules from it.
//!
//! Invariant: a label's values come from a fixed list or from the membership, never from a request.

pub(crate) mod catalogue;
pub(crate) mod check;
pub(crate) mod condition;
pub(crate) mod conditions;
pub(crate) mod deployment;
pub(crate) mod loading;
#[cfg(target_os = "linux")]
mod memory_limit;
mod policy;
pub(crate) mod problem_log;
pub(crate) mod process;
pub(crate) mod requests;
pub(crate) mod samples;
pub(crate) mod service;
#[cfg(test)]
mod tests;
pub(crate) mod timeline;

use requests::RequestMetrics;
use samples::SampleCache;
use std::collections::BTreeMap;
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::SystemTime;
use timeline::Timeline;

/// The result of the last attempt to write to each store, by the store's label.
type StoreProbes = BTreeMap<&'static str, Result<(), String>>;

/// The monitoring state of one node.
pub(crate) struct Monitor {
    /// When the node started serving.
    pub started: SystemTime,
    /// The counts of API calls.
    pub requests: Arc<RequestMetrics>,
    /// The last measurements of the process.
    pub process: SampleCache,
    /// The last totals of wards and referrals.
    pub service: SampleCache,
    /// The number of unsent messages to patients, as of the leader's last scan of all bookings.
    pub messages_pending: AtomicU64,
    /// The number of messages that have been unsent for so long that staff are asked to telephone
    /// the patient.
    pub messages_overdue: AtomicU64,
    timeline: Mutex<Timeline>,
    store_probes: Mutex<StoreProbes>,
}

impl Monitor {
    /// Creates the state of a node that starts now.
    pub fn new() -> Self {
        Self {
            started: SystemTime::now(),
            requests: Arc::default(),
            process: SampleCache::default(),
            service: SampleCache::default(),
            messages_pending: AtomicU64::new(0),
            messages_overdue: AtomicU64::new(0),
            timeline: Mutex::default(),
            store_probes: Mutex::default(),
        }
    }

    /// Locks and returns the results of the node's write probes.
    pub fn store_probes(&self) -> MutexGuard<'_, StoreProbes> {
        self.store_probes.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Locks and returns the node's record of recent leader changes and counter values.
    pub fn timeline(&self) -> MutexGuard<'_, Timeline> {
        self.timeline.lock().unwrap_or_else(PoisonError::into_inner)
    }
}
