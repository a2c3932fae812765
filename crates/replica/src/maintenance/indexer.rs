//! Drives the history indexer in the background, step by step and rate-limited. Once it has caught
//! up, prunes the events that the retention policy no longer requires.

use crate::backup::CheckpointBackup;
use crate::history::{
    History, HistoryError, IndexingRate, JournalFollower, PruneResult, Retention, StepResult,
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

/// The worker that updates the history index. It has its own thread, because it does blocking I/O.
pub(crate) struct Indexer {
    follower: JournalFollower,
    journal: JournalReader,
}

/// A request to the indexer.
pub(crate) enum Request {
    /// Index the next part of the journal.
    Step(oneshot::Sender<Result<StepResult, HistoryError>>),
    /// Merge, repair or migrate part of the index, and respond whether more is left.
    Maintain(oneshot::Sender<Result<bool, HistoryError>>),
    /// Prune part of the expired events.
    Prune(Retention, oneshot::Sender<Result<PruneResult, HistoryError>>),
}

/// The name of the job that indexes the journal.
pub(crate) const TASK_NAME: &str = "history";

/// The polling interval once the index has caught up with the journal.
const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// The interval at which an index without background work is checked for some.
const MAINTENANCE_INTERVAL: Duration = Duration::from_secs(1);
/// While the history index is behind, the indexer sleeps this many times as long as it worked,
/// because an unthrottled catch-up would take CPU from bookings. The resulting sixteenth of a core
/// is more than enough for the country's 1,000 events per second.
const SLEEP_TO_WORK_RATIO: u32 = 15;
/// The same ratio on a quiet node, so that a backlog or a rebuild takes minutes instead of hours.
/// It also applies while a query waits for the index.
const QUIET_SLEEP_TO_WORK_RATIO: u32 = 1;
/// A node that applies this many commands within [`QUIET_PERIOD`] counts as busy for that period.
const BUSY_COMMANDS: u64 = 1_000;
const QUIET_PERIOD: Duration = Duration::from_secs(10);
/// The longest sleep for the work of one step, well below the time that a query waits for the
/// index. A step that takes longer has mostly waited for the disk.
const WORK_SLEEP_MAX: Duration = Duration::from_millis(500);
/// The delay after a failed step.
const RETRY_DELAY: Duration = Duration::from_secs(5);

impl Indexer {
    pub const fn new(follower: JournalFollower, journal: JournalReader) -> Self {
        Self { follower, journal }
    }
}

impl Worker for Indexer {
    type Request = Request;

    /// Indexing can run at low priority, because no booking waits for it.
    const LOW_PRIORITY: bool = true;

    fn work(&mut self, requests: Vec<Request>, completions: &mut Completions) {
        for request in requests {
            match request {
                Request::Step(reply) => {
                    let step = self.follower.step_unless_backfilling(&self.journal);
                    completions.push(move || drop(reply.send(step)));
                }
                Request::Maintain(reply) => {
                    let has_more = self.follower.maintain(&self.journal);
                    completions.push(move || drop(reply.send(has_more)));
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
    pub history: Arc<History>,
}

/// Tracks whether the node is busy with commands, to decide how long the indexer sleeps.
struct Throttle {
    /// When the current count of commands began, and the node's revision then.
    count_start: (Instant, u64),
    /// When the node was last found busy.
    busy_at: Instant,
    /// When a query last waited for an index that was behind.
    awaited_at: Option<Instant>,
}

impl Throttle {
    /// Creates the throttle of a node that starts at `now`. A starting node counts as busy.
    const fn new(now: Instant) -> Self {
        Self { count_start: (now, 0), busy_at: now, awaited_at: None }
    }

    /// Returns how many times as long as it worked the indexer must sleep, given the node's current
    /// revision.
    fn sleep_ratio(&mut self, now: Instant, revision: u64) -> u32 {
        let (since, first_revision) = self.count_start;
        if revision.saturating_sub(first_revision) >= BUSY_COMMANDS {
            if now.duration_since(since) <= QUIET_PERIOD {
                self.busy_at = now;
            }
            self.count_start = (now, revision);
        }
        let is_quiet = now.duration_since(self.busy_at) > QUIET_PERIOD;
        let is_awaited = self.awaited_at.is_some_and(|at| now.duration_since(at) < POLL_INTERVAL);
        if is_quiet || is_awaited { QUIET_SLEEP_TO_WORK_RATIO } else { SLEEP_TO_WORK_RATIO }
    }
}

/// The error returned when the node is stopping.
struct Stopping;

impl IndexScheduler {
    /// Requests steps until the node stops.
    pub async fn drive(self, mut stopping: watch::Receiver<bool>) {
        let mut retention_due = Instant::now();
        let mut maintenance_due = Instant::now();
        let mut throttle = Throttle::new(Instant::now());
        loop {
            if self.history.take_awaited() {
                throttle.awaited_at = Some(Instant::now());
            }
            let revision = self.published.position().revision.0;
            let sleep_ratio = throttle.sleep_ratio(Instant::now(), revision);
            let step = self.run_step(&mut retention_due, &mut maintenance_due, sleep_ratio);
            let Ok(delay) = step.await else { return };
            tokio::select! {
                () = tokio::time::sleep(delay) => {}
                // Any other delay is a rest after work, which a query must not shorten.
                () = self.history.awaited.notified(), if delay == POLL_INTERVAL => {}
                _ = stopping.wait_for(|stopping| *stopping) => return,
            }
        }
    }

    /// Performs one step and returns the time to sleep after it.
    async fn run_step(
        &self,
        retention_due: &mut Instant,
        maintenance_due: &mut Instant,
        sleep_ratio: u32,
    ) -> Result<Duration, Stopping> {
        let started = Instant::now();
        let delay = |events: usize| {
            let for_work = (started.elapsed() * sleep_ratio).min(WORK_SLEEP_MAX);
            self.rate.sleep_after(events).max(for_work)
        };
        let Some(step) = self.call(Request::Step).await? else { return Ok(RETRY_DELAY) };
        let has_maintenance = self.maintain(maintenance_due).await?;
        if step.revisions_behind > 0 {
            return Ok(delay(step.events));
        }
        if Instant::now() < *retention_due {
            return Ok(if has_maintenance { delay(0).min(POLL_INTERVAL) } else { POLL_INTERVAL });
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

    /// Performs one step of background work if it is due, and returns whether more is left. A
    /// failure postpones only this work, so new events are still indexed.
    async fn maintain(&self, due: &mut Instant) -> Result<bool, Stopping> {
        if Instant::now() < *due {
            return Ok(false);
        }
        let pause = match self.call(Request::Maintain).await? {
            Some(true) => return Ok(true),
            Some(false) => MAINTENANCE_INTERVAL,
            None => RETRY_DELAY,
        };
        *due = Instant::now() + pause;
        Ok(false)
    }

    /// Returns which events must be retained, or `None` if nothing may be pruned. The cutoff is
    /// computed from the timestamp of the last applied log entry, not from the system clock, so
    /// that a clock jump cannot delete data early.
    fn retention(&self) -> Option<Retention> {
        let view = self.published.view();
        let from = view.journal_cutoff()?;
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
        if matches!(result, Err(HistoryError::JournalIncomplete)) {
            // The download of the journal reports its own failures.
            return Ok(None);
        }
        Ok(result.inspect_err(|error| self.failures.record(TASK_NAME, "", error)).ok())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn indexer_speeds_up_briefly_for_a_waiting_query() {
        let start = Instant::now();
        let mut throttle = Throttle { awaited_at: Some(start), ..Throttle::new(start) };
        assert_eq!(throttle.sleep_ratio(start, 0), QUIET_SLEEP_TO_WORK_RATIO);
        assert_eq!(throttle.sleep_ratio(start + POLL_INTERVAL, 0), SLEEP_TO_WORK_RATIO);
    }

    #[test]
    fn indexer_speeds_up_only_while_few_commands_arrive() {
        let start = Instant::now();
        let mut throttle = Throttle::new(start);
        let mut ratio_at = |seconds, revision| {
            throttle.sleep_ratio(start + Duration::from_secs(seconds), revision)
        };
        for second in 0..30 {
            assert_eq!(ratio_at(second, second * 330), SLEEP_TO_WORK_RATIO, "second {second}");
        }
        assert_eq!(ratio_at(35, 9_600), SLEEP_TO_WORK_RATIO);
        for second in 0..100 {
            let ratio = ratio_at(45 + second, 9_700 + second * 90);
            assert_eq!(ratio, QUIET_SLEEP_TO_WORK_RATIO, "second {second}");
        }
        ratio_at(145, 20_000);
        assert_eq!(ratio_at(146, 21_000), SLEEP_TO_WORK_RATIO);
    }
}
