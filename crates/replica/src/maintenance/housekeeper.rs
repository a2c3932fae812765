//! Housekeeping: triggers checkpoints as the log grows, verifies them, syncs the journal, checks
//! free disk space, and monitors raft.

use crate::core::Core;
use crate::gate::AdmissionGate;
use crate::journal;
use crate::limits::{DISK_CHECK_INTERVAL, JOURNAL_SYNC_INTERVAL};
use crate::maintenance::scrubber::{self, Scrubber};
use crate::raft::config::{Metrics, Raft};
use crate::raft::state_machine::LogGrowth;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailures;
use crate::runtime::fatal::Fatal;
use crate::settings::CheckpointPolicy;
use std::future::Future;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use store::disk::Disk;
use tokio::sync::{mpsc, watch};

/// The housekeeping tasks of a node.
pub(crate) struct Housekeeper {
    pub core: Core,
    pub log_growth: Arc<LogGrowth>,
    pub policy: CheckpointPolicy,
    pub scrubber: Scrubber,
    pub journal: mpsc::Sender<journal::Request>,
    pub disk: Arc<dyn Disk>,
    pub free_bytes_min: u64,
    pub stopping: watch::Receiver<bool>,
}

impl Housekeeper {
    /// Starts all housekeeping tasks.
    pub fn start(self) {
        let Self { core, log_growth, policy, scrubber, journal, disk, free_bytes_min, stopping } =
            self;
        let raft = core.raft;
        let gate = core.gate;
        let tasks = core.tasks;
        let checkpoints = async move { take_checkpoints(&raft, &log_growth, policy).await };
        tasks.spawn("checkpoint-timer", run_until_stopped(stopping.clone(), checkpoints));
        tasks.spawn(scrubber::TASK_NAME, run_until_stopped(stopping.clone(), scrubber.run()));
        let sync = async move { sync_journal(&journal).await };
        tasks.spawn("journal-sync", run_until_stopped(stopping.clone(), sync));
        let failures = tasks.failures().clone();
        let space =
            async move { monitor_disk_space(&*disk, &gate, free_bytes_min, &failures).await };
        tasks.spawn(DISK_SPACE_TASK, run_until_stopped(stopping.clone(), space));
        tasks.spawn("consensus-monitor", monitor_raft(core.metrics, stopping, core.on_fatal));
    }
}

/// The name of the task that measures free disk space.
const DISK_SPACE_TASK: &str = "disk-space";

/// Runs a task until this node stops.
async fn run_until_stopped(mut stopping: watch::Receiver<bool>, task: impl Future<Output = ()>) {
    tokio::select! {
        _ = stopping.wait_for(|stopping| *stopping) => {}
        () = task => {}
    }
}

async fn take_checkpoints(raft: &Raft, growth: &LogGrowth, policy: CheckpointPolicy) {
    let mut earliest = Instant::now();
    loop {
        growth.changed.notified().await;
        let is_due = growth.bytes.load(Ordering::Relaxed) >= policy.log_bytes
            || growth.entries.load(Ordering::Relaxed) >= policy.log_entries;
        if !is_due {
            continue;
        }
        tokio::time::sleep_until(earliest).await;
        // openraft ignores the trigger while a snapshot is in progress.
        if raft.trigger().snapshot().await.is_err() {
            return;
        }
        earliest = Instant::now() + policy.interval_min;
    }
}

async fn sync_journal(journal: &mpsc::Sender<journal::Request>) {
    loop {
        tokio::time::sleep(JOURNAL_SYNC_INTERVAL).await;
        // If the journal writer's queue is full, skip this sync; the next iteration tries again. If
        // the queue is closed, other senders report the error.
        drop(journal.try_send(journal::Request::BackgroundSync));
    }
}

async fn monitor_disk_space(
    disk: &dyn Disk,
    gate: &AdmissionGate,
    free_bytes_min: u64,
    failures: &TaskFailures,
) {
    loop {
        match disk.free_bytes() {
            Ok(free) => gate.set_free_space(free, free_bytes_min),
            Err(error) => failures.record(DISK_SPACE_TASK, "", &error),
        }
        tokio::time::sleep(DISK_CHECK_INTERVAL).await;
    }
}

/// Stops the node with a fatal error if the raft task exits without being asked to. (This is raft
/// safety guard G4.)
async fn monitor_raft(
    mut metrics: watch::Receiver<Metrics>,
    stopping: watch::Receiver<bool>,
    fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
) {
    let failed = metrics.wait_for(|metrics| metrics.running_state.is_err()).await;
    let reason = match &failed {
        Ok(metrics) => match &metrics.running_state {
            Err(error) => error.to_string(),
            Ok(()) => String::from("raft reports that it is running"),
        },
        Err(_) => String::from("the raft task has ended"),
    };
    drop(failed);
    if !*stopping.borrow() {
        tracing::error!(%reason, "raft stopped unexpectedly");
        fatal(Fatal::RaftStopped { reason });
    }
}
