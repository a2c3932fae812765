//! Drives the history indexer in the background, step by step and rate-limited. Once it has caught
//! up, prunes the events that the retention policy no longer requires.

use crate::backup::CheckpointCopy;
use crate::history::{Follower, HistoryError, Pace, Retention, Retired, Step};
use crate::journal;
use crate::limits::RETENTION_INTERVAL;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailures;
use crate::runtime::background::{Announcements, Worker};
use crate::views::published::Published;
use std::sync::Arc;
use std::time::Duration;
use store::checkpoint::CheckpointReader;
use store::journal::JournalReader;
use tokio::sync::{mpsc, oneshot, watch};

/// The worker that updates the history index. It has its own thread, because sled does blocking
/// I/O.
pub(crate) struct Historian {
    follower: Follower,
    journal: JournalReader,
}

/// A request to the indexer.
pub(crate) enum Order {
    /// Index the next part of the journal.
    Step(oneshot::Sender<Result<Step, HistoryError>>),
    /// Prune part of the expired events.
    Retire(Retention, oneshot::Sender<Result<Retired, HistoryError>>),
}

/// The name of the job that indexes the journal.
pub(crate) const TASK: &str = "history";

/// The polling interval once the index has caught up with the journal.
const LOOK: Duration = Duration::from_millis(200);
/// The ratio of sleep to work while the index is behind. sled takes tens of microseconds per event,
/// ten times as long as applying it, so an unthrottled catch-up would take CPU from bookings. A
/// sixteenth of a core is more than enough for the country's 1,000 events per second.
const REST_PER_WORK: u32 = 15;
/// The delay after a failed step.
const PAUSE: Duration = Duration::from_secs(5);

impl Historian {
    pub const fn new(follower: Follower, journal: JournalReader) -> Self {
        Self { follower, journal }
    }
}

impl Worker for Historian {
    type Order = Order;

    /// Queries do not wait for indexing. Each response states the revision that it covers.
    const PATIENT: bool = true;

    fn work(&mut self, orders: Vec<Order>, announcements: &mut Announcements) {
        for order in orders {
            match order {
                Order::Step(reply) => {
                    let step = self.follower.step(&self.journal);
                    announcements.push(move || drop(reply.send(step)));
                }
                Order::Retire(kept, reply) => {
                    let retired = self.follower.retire(&self.journal, &kept);
                    announcements.push(move || drop(reply.send(retired)));
                }
            }
        }
    }
}

/// The task that schedules indexing and pruning.
pub(crate) struct Driver {
    pub historian: mpsc::Sender<Order>,
    pub journal: mpsc::Sender<journal::Order>,
    pub published: Arc<Published>,
    pub checkpoints: CheckpointReader,
    pub pace: Pace,
    pub failures: TaskFailures,
}

/// The error returned when the node is stopping.
struct Stopping;

impl Driver {
    /// Requests steps until the node stops.
    pub async fn drive(self, mut stopping: watch::Receiver<bool>) {
        let mut retention_due = Instant::now();
        loop {
            let Ok(rest) = self.go(&mut retention_due).await else { return };
            tokio::select! {
                () = tokio::time::sleep(rest) => {}
                _ = stopping.wait_for(|stopping| *stopping) => return,
            }
        }
    }

    /// Performs one step and returns the time to sleep after it.
    async fn go(&self, retention_due: &mut Instant) -> Result<Duration, Stopping> {
        let started = Instant::now();
        let rest = |events: usize| self.pace.rest(events).max(started.elapsed() * REST_PER_WORK);
        let Some(step) = self.ask(Order::Step).await? else { return Ok(PAUSE) };
        if step.behind > 0 {
            return Ok(rest(step.events));
        }
        if Instant::now() < *retention_due {
            return Ok(LOOK);
        }
        let Some(kept) = self.retention() else {
            *retention_due = Instant::now() + RETENTION_INTERVAL;
            return Ok(LOOK);
        };
        match self.ask(|reply| Order::Retire(kept, reply)).await? {
            // More of the segment remains to be pruned.
            Some(Retired::Part(count)) => return Ok(rest(count)),
            Some(Retired::Segment { through, note }) => {
                let order = journal::Order::Remove(through.0, note);
                self.journal.send(order).await.map_err(|_| Stopping)?;
            }
            Some(Retired::Nothing) => *retention_due = Instant::now() + RETENTION_INTERVAL,
            None => return Ok(PAUSE),
        }
        Ok(LOOK)
    }

    /// Returns what must be retained, or `None` if everything is. It uses the log's time, so that a
    /// clock jump cannot delete data early.
    fn retention(&self) -> Option<Retention> {
        let view = self.published.view();
        let (_, policy) = view.policy()?;
        let from = policy.journal_days.kept_from(view.moment())?;
        let newest = CheckpointCopy::newest(&self.checkpoints).ok()??;
        Some(Retention { from, behind: newest.revision() })
    }

    /// Sends a request and waits for its result. `None` means that it failed, and the failure has
    /// been recorded.
    async fn ask<T>(
        &self,
        order: impl FnOnce(oneshot::Sender<Result<T, HistoryError>>) -> Order,
    ) -> Result<Option<T>, Stopping> {
        let (reply, answer) = oneshot::channel();
        self.historian.send(order(reply)).await.map_err(|_| Stopping)?;
        // A panic drops the reply, and the supervisor has recorded it.
        let Ok(result) = answer.await else { return Ok(None) };
        Ok(result.inspect_err(|error| self.failures.record(TASK, "", error)).ok())
    }
}
