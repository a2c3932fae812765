//! The history's driver: takes it forward step by step, at its pace, beside everything else; and
//! when it has caught up, lets go of what policy no longer has kept.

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

/// Takes the history forward; sled works on the disk, so this has a thread of its own.
pub(crate) struct Historian {
    follower: Follower,
    journal: JournalReader,
}

/// What the historian is asked to do.
pub(crate) enum Order {
    /// Take in some of the journal.
    Step(oneshot::Sender<Result<Step, HistoryError>>),
    /// Take out some of what need not be kept.
    Retire(Retention, oneshot::Sender<Result<Retired, HistoryError>>),
}

/// The name of the job that indexes the journal.
pub(crate) const TASK: &str = "history";

/// How often the journal is looked at when the history has caught up with it.
const LOOK: Duration = Duration::from_millis(200);
/// How much longer than it worked the driver rests while the history is behind. sled spends tens
/// of microseconds on an event, ten times what deciding it costs: without a share of its own, a
/// history that catches up would take the processor from the bookings it tells of. A sixteenth of
/// a core is more than the nation's thousand events a second ask for.
const REST_PER_WORK: u32 = 15;
/// How long the driver waits after a step that failed.
const PAUSE: Duration = Duration::from_secs(5);

impl Historian {
    pub const fn new(follower: Follower, journal: JournalReader) -> Self {
        Self { follower, journal }
    }
}

impl Worker for Historian {
    type Order = Order;

    /// Whoever asks for history is told how far it is known.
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

/// What the driver works with.
pub(crate) struct Driver {
    pub historian: mpsc::Sender<Order>,
    pub journal: mpsc::Sender<journal::Order>,
    pub published: Arc<Published>,
    pub checkpoints: CheckpointReader,
    pub pace: Pace,
    pub failures: TaskFailures,
}

/// The node stops.
struct Stopping;

impl Driver {
    /// Asks for steps until the node stops.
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

    /// One step, and how long to rest after it.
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
            // Some more of it is to go.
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

    /// What has to be kept; nothing while everything is. Time is the log's, so that no clock that
    /// jumps can take a year away.
    fn retention(&self) -> Option<Retention> {
        let view = self.published.view();
        let (_, policy) = view.policy()?;
        let from = policy.journal_days.kept_from(view.moment())?;
        let newest = CheckpointCopy::newest(&self.checkpoints).ok()??;
        Some(Retention { from, behind: newest.revision() })
    }

    /// Sends an order and waits for its result. `None` means that it failed, which is recorded.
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
