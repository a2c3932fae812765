//! Drives the history indexer in the background, step by step and rate-limited. Once it has caught
//! up, prunes the events that the retention policy no longer requires.

use crate::backup::CheckpointBackup;
use crate::history::{
    HistoryError, IndexingRate, JournalFollower, PruneResult, Retention, StepResult,
};
use crate::journal;
use crate::limits::PRUNE_CHECK_INTERVAL;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailures;
use crate::runtime::background::{Completions, Worker};
use crate::views::published::PublishedState;
use std::sync::Arc;
use std::time::Duration;
use store::checkpoint::CheckpointReader;
use store::journal::JournalReader;
use tokio::sync::{mpsc, oneshot, watch};

/// The worker that updates the history index. It has its own thread, because sled does blocking
/// I/O.
pub(crate) struct Indexer {
    follower: JournalFollower,
    journal: JournalReader,
}

/// A request to the indexer.
pub(crate) enum Request {
    /// Index the next part of the journal.
    Step(oneshot::Sender<Result<StepResult, HistoryError>>),
    /// Prune part of the expired events.
    Prune(Retention, oneshot::Sender<Result<PruneResult, HistoryError>>),
}

/// The name of the job that indexes the journal.
pub(crate) const TASK_NAME: &str = "history";

/// The polling interval once the index has caught up with the journal.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// While the history index is behind, the indexer sleeps this many times as long as it worked. sled
/// takes tens of microseconds to index an event, ten times as long as the ledger takes to apply it,
/// so an unthrottled catch-up would take CPU from bookings. The resulting sixteenth of a core is
/// more than enough for the country's 1,000 events per second.
const SLEEP_TO_WORK_RATIO: u32 = 15;
/// The delay after a failed step.
const RETRY_DELAY: Duration = Duration::from_secs(5);

impl Indexer {
    pub const fn new(follower: JournalFollower, journal: JournalReader) -> Self {
        Self { follower, journal }
    }
}

impl Worker for Indexer {
    type Request = Request;

    /// Indexing can run at low priority, because queries do not wait for it: each response states
    /// the revision that it covers.
    const LOW_PRIORITY: bool = true;

    fn work(&mut self, requests: Vec<Request>, completions: &mut Completions) {
        for request in requests {
            match request {
                Request::Step(reply) => {
                    let step = self.follower.step(&self.journal);
                    completions.push(move || drop(reply.send(step)));
                }
                Request::Prune(retention, reply) => {
                    let pruned = self.follower.prune(&self.journal, &retention);
                    completions.push(move || drop(reply.send(pruned)));
                }
            }
        }
    }
}

/// The task that schedules indexing and pruning.
pub(crate) struct IndexScheduler {
    pub indexer: mpsc::Sender<Request>,
    pub journal: mpsc::Sender<journal::Request>,
    pub published: Arc<PublishedState>,
    pub checkpoints: CheckpointReader,
    pub rate: IndexingRate,
    pub failures: TaskFailures,
}

/// The error returned when the node is stopping.
struct Stopping;

impl IndexScheduler {
    /// Requests steps until the node stops.
    pub async fn drive(self, mut stopping: watch::Receiver<bool>) {
        let mut retention_due = Instant::now();
        loop {
            let Ok(delay) = self.run_step(&mut retention_due).await else { return };
            tokio::select! {
                () = tokio::time::sleep(delay) => {}
                _ = stopping.wait_for(|stopping| *stopping) => return,
            }
        }
    }

    /// Performs one step and returns the time to sleep after it.
    async fn run_step(&self, retention_due: &mut Instant) -> Result<Duration, Stopping> {
        let started = Instant::now();
        let delay = |events: usize| {
            self.rate.sleep_after(events).max(started.elapsed() * SLEEP_TO_WORK_RATIO)
        };
        let Some(step) = self.call(Request::Step).await? else { return Ok(RETRY_DELAY) };
        if step.revisions_behind > 0 {
            return Ok(delay(step.events));
        }
        if Instant::now() < *retention_due {
            return Ok(POLL_INTERVAL);
        }
        let Some(retention) = self.retention() else {
            *retention_due = Instant::now() + PRUNE_CHECK_INTERVAL;
            return Ok(POLL_INTERVAL);
        };
        match self.call(|reply| Request::Prune(retention, reply)).await? {
            // More of the segment remains to be pruned.
            Some(PruneResult::Partial(count)) => return Ok(delay(count)),
            Some(PruneResult::Segment { through, note }) => {
                let request = journal::Request::Remove(through.0, note);
                self.journal.send(request).await.map_err(|_| Stopping)?;
            }
            Some(PruneResult::Nothing) => *retention_due = Instant::now() + PRUNE_CHECK_INTERVAL,
            None => return Ok(RETRY_DELAY),
        }
        Ok(POLL_INTERVAL)
    }

    /// Returns which events must be retained, or `None` if nothing may be pruned. The cutoff is
    /// computed from the timestamp of the last applied log entry, not from the system clock, so
    /// that a clock jump cannot delete data early.
    fn retention(&self) -> Option<Retention> {
        let view = self.published.view();
        let (_, policy) = view.policy()?;
        let from = policy.journal_days.retention_cutoff(view.moment())?;
        let newest = CheckpointBackup::newest(&self.checkpoints).ok()??;
        Some(Retention { from, after_revision: newest.revision() })
    }

    /// Sends a request to the indexer and waits for the result. Returns `None` if the request
    /// failed, in which case the failure has already been recorded.
    async fn call<T>(
        &self,
        request: impl FnOnce(oneshot::Sender<Result<T, HistoryError>>) -> Request,
    ) -> Result<Option<T>, Stopping> {
        let (reply, response) = oneshot::channel();
        self.indexer.send(request(reply)).await.map_err(|_| Stopping)?;
        // If the indexer panicked, the reply was dropped, and the supervisor has already recorded
        // the failure.
        let Ok(result) = response.await else { return Ok(None) };
        Ok(result.inspect_err(|error| self.failures.record(TASK_NAME, "", error)).ok())
    }
}
