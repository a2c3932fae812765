//! The uploader: one thread for the log, and one for snapshots, so that a long snapshot never
//! delays the log. Both run on every node, and work only while that node leads.
//!
//! The uploader does not run on the replica's tasks, so a slow destination cannot delay a booking,
//! and the simulator stays deterministic.

pub(crate) mod chunks;
mod journal;
mod lineage;
mod log;
mod snapshot;

use crate::archive::Archive;
use crate::error::ArchiveError;
use crate::limits::{
    DESTINATION_CHECK_INTERVAL, LOG_BACKLOG_ENTRIES, LOG_UPLOAD_INTERVAL, POLL_INTERVAL,
};
use crate::objects::{LogName, SnapshotName};
use ledger::model::Moment;
use replica::checkpoint::identity_keys::Fingerprints;
use replica::{Replica, Role};
use snapshot::UnfinishedSnapshot;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};
use std::{io, thread};
use tokio::runtime::Handle;

/// When snapshots are taken and deleted.
#[derive(Clone, Copy, Debug)]
pub struct Schedule {
    /// The time between snapshots.
    pub snapshot_seconds: u64,
    /// How far back a restore must be able to go; at least a day.
    pub retention_seconds: u64,
}

/// How up to date the backup is. On a node that is not the leader, `is_uploader` is false and the
/// other fields are `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// Whether this node uploads.
    pub is_uploader: bool,
    /// When the newest snapshot was taken.
    pub snapshot_time: Option<Moment>,
    /// The time up to which the backup has every committed change.
    pub complete_until: Option<Moment>,
    /// Why the last attempt to upload the log or a snapshot failed.
    pub last_error: Option<ArchiveError>,
}

/// What the log thread and the snapshot thread know about the destination, during one term as
/// leader.
#[derive(Clone, Default)]
struct UploadState {
    /// The raft term in which this node leads, if it does.
    term: Option<u64>,
    /// The newest snapshot taken since the cluster's bootstrap or latest restore.
    snapshot: Option<SnapshotName>,
    /// The identity keys that the newest snapshot records.
    snapshot_keys: Fingerprints,
    /// The snapshot whose upload is in progress or waits for a retry.
    unfinished: Option<Arc<UnfinishedSnapshot>>,
    /// The indices of the latest unbroken run of uploaded log entries.
    log: Option<std::ops::Range<u64>>,
    /// The object that holds the most recently uploaded log entry.
    log_object: Option<LogName>,
    /// When the newest snapshot and log object were last found to exist.
    found_present: Option<Moment>,
    /// The path of an object that disappeared from the destination. It is cleared once a new
    /// snapshot has been uploaded.
    lost: Option<String>,
    complete_until: Option<Moment>,
    /// When the last successful check of the destination ran, including the deletion of expired
    /// objects.
    checked: Option<Moment>,
    /// Whether a snapshot was uploaded since expired objects were last deleted.
    needs_cleanup: bool,
    log_error: Option<ArchiveError>,
    snapshot_error: Option<ArchiveError>,
}

impl UploadState {
    /// Returns the newest snapshot, if the uploaded log continues it and nothing was lost.
    fn restorable_snapshot(&self) -> Option<SnapshotName> {
        let first = self.log.as_ref()?.start;
        self.snapshot.filter(|snapshot| self.lost.is_none() && first <= snapshot.log_index + 1)
    }

    /// Records that the object at `path` has disappeared, so that the backup is no longer reported
    /// as complete.
    fn record_loss(&mut self, path: String) {
        tracing::warn!(
            object = path.as_str(),
            "backup: the destination lost an object; check that it is mounted; taking a snapshot"
        );
        self.snapshot = None;
        self.unfinished = None;
        self.log_object = None;
        self.complete_until = None;
        self.lost = Some(path);
    }

    fn progress(&self) -> Progress {
        let error = self.log_error.clone().or_else(|| self.snapshot_error.clone());
        Progress {
            is_uploader: self.term.is_some(),
            snapshot_time: self.snapshot.map(|name| name.taken()),
            complete_until: self.complete_until,
            last_error: error.or_else(|| self.lost.clone().map(ArchiveError::Missing)),
        }
    }
}

/// Returns whether `time` is less than `interval` from `now`, which may have been set back.
fn is_within(time: Option<Moment>, now: Moment, interval: Duration) -> bool {
    time.is_some_and(|time| Duration::from_micros(now.micros().abs_diff(time.micros())) < interval)
}

/// Uploads a replica's data to an archive.
pub struct Uploader {
    archive: Arc<Archive>,
    replica: Replica,
    runtime: Handle,
    schedule: Schedule,
    road_table: Option<PathBuf>,
    state: Mutex<UploadState>,
    publish: Box<dyn Fn(Progress) + Send + Sync>,
}

impl Uploader {
    /// Creates an uploader for a replica that runs on `runtime`. It reports to `publish`.
    pub fn new(
        archive: Arc<Archive>,
        replica: Replica,
        runtime: Handle,
        schedule: Schedule,
        publish: impl Fn(Progress) + Send + Sync + 'static,
    ) -> Self {
        let state = Mutex::default();
        let publish = Box::new(publish);
        Self { archive, replica, runtime, schedule, road_table: None, state, publish }
    }

    /// Also backs up the table of road times in this file.
    #[must_use]
    pub fn with_road_table(self, road_table: Option<PathBuf>) -> Self {
        Self { road_table, ..self }
    }

    /// Starts the threads, which end when the replica stops.
    ///
    /// # Errors
    /// If a thread cannot be started.
    pub fn start(self) -> io::Result<()> {
        let log = Arc::new(self);
        let name = |name: &str| thread::Builder::new().name(name.into());
        let snapshots = Arc::clone(&log);
        name("backup-log").spawn(move || log.run_log())?;
        name("backup-snapshot").spawn(move || snapshots.run_snapshots()).map(drop)
    }

    fn run_log(&self) {
        loop {
            let status = self.replica.status();
            if status.role == Role::Stopped {
                return;
            }
            let term = (status.role == Role::Leader && !status.diverged).then_some(status.term);
            if self.state().term != term {
                self.update(|state| *state = UploadState { term, ..UploadState::default() });
            }
            let started = Instant::now();
            if term.is_some() {
                let error = self.run_step(|| self.upload_log(self.replica.clock().now()));
                self.update(|state| state.log_error = error);
            }
            while started.elapsed() < LOG_UPLOAD_INTERVAL && !self.has_log_backlog() {
                thread::sleep(POLL_INTERVAL);
            }
        }
    }

    fn has_log_backlog(&self) -> bool {
        let UploadState { log, log_error, .. } = self.state();
        let applied = self.replica.applied_index();
        log_error.is_none() && log.is_some_and(|log| applied >= log.end + LOG_BACKLOG_ENTRIES)
    }

    fn run_snapshots(&self) {
        let mut delay = LOG_UPLOAD_INTERVAL;
        while self.replica.status().role != Role::Stopped {
            let before = self.state();
            if let Some(snapshot) = &before.unfinished
                && !snapshot.is_resumable(&before, self.replica.clock().now())
            {
                // Let the replica delete its checkpoint, even if the destination stays down.
                self.update(|state| state.unfinished = None);
            }
            // Skip the snapshot while log uploads fail, because it would put load on the node and
            // probably fail too.
            let error = if before.term.is_some()
                && before.log_error.is_none()
                && let Some(now) = self.replica.time().trusted
            {
                self.run_step(|| self.maintain_snapshots(now))
            } else {
                None
            };
            let longer = (delay * 2).min(DESTINATION_CHECK_INTERVAL);
            delay = if error.is_some() { longer } else { LOG_UPLOAD_INTERVAL };
            self.update_in_term(before.term, |state| state.snapshot_error = error);
            thread::sleep(delay);
        }
    }

    /// Runs one step and returns its error. A panic counts as an error, so the thread goes on.
    fn run_step(&self, step: impl FnOnce() -> Result<(), ArchiveError>) -> Option<ArchiveError> {
        let result = self.replica.failures().catch_panic("backup", String::new, step);
        result.map_or_else(|| Some(ArchiveError::local("the uploader panicked")), Result::err)
    }

    fn state(&self) -> UploadState {
        self.state.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Changes the state and publishes it. Logs when uploads start or stop failing.
    fn update(&self, change: impl FnOnce(&mut UploadState)) {
        let mut state = self.state.lock().unwrap_or_else(PoisonError::into_inner);
        let was_failing = state.progress().last_error.is_some();
        change(&mut state);
        let progress = state.progress();
        match &progress.last_error {
            Some(error) if !was_failing => {
                tracing::warn!(%error, "backup: upload failed; retrying")
            }
            None if was_failing && progress.is_uploader => tracing::info!("backup: upload resumed"),
            _ => {}
        }
        (self.publish)(progress);
    }

    /// Changes the state, unless leadership has changed since the work began in `term`.
    fn update_in_term(&self, term: Option<u64>, change: impl FnOnce(&mut UploadState)) {
        self.update(|state| {
            if state.term == term {
                change(state);
            }
        });
    }

    /// Runs a call to the replica on its runtime, and waits up to `timeout` for the result.
    fn call_replica<T: Send + 'static, F: Future<Output = T> + Send + 'static>(
        &self,
        timeout: Duration,
        call: impl FnOnce(Replica) -> F,
    ) -> Result<T, ArchiveError> {
        let (sender, result) = std::sync::mpsc::channel();
        let call = call(self.replica.clone());
        let task = self.runtime.spawn(async move { drop(sender.send(call.await)) });
        result.recv_timeout(timeout).inspect_err(|_| task.abort()).map_err(ArchiveError::local)
    }

    /// Returns the backup's current progress.
    #[cfg(test)]
    pub(crate) fn progress(&self) -> Progress {
        self.state().progress()
    }
}
