//! The raft state machine: applies entries to the ledger, extends the journal's chain, publishes
//! the state, and responds to waiting callers.

use crate::codec;
use crate::journal::{self, Page};
use crate::peers::digests::Digests;
use crate::raft::checkpoint_worker;
use crate::raft::config::{Entry, LogId, RaftStorageError, StoredMembership, Types, machine_error};
use crate::raft::snapshot::{AboutWord, Builder, Meta, SnapshotHandle};
use crate::raft::submission::Submission;
use crate::raft::waiting::Waiting;
use crate::runtime::fatal::Fatal;
use crate::views::published::{Last, Published};
use crate::views::ring::Happenings;
use ledger::model::{FeatureLevel, Revision};
use ledger::{Applied, Event, Ledger};
use openraft::EntryPayload;
use openraft::storage::{RaftStateMachine, Snapshot};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use store::checkpoint::CheckpointReader;
use tokio::sync::{Notify, mpsc, oneshot, watch};

/// The components that the state machine uses.
#[derive(Clone)]
pub(crate) struct Surroundings {
    /// The highest feature level that this node supports.
    pub level: FeatureLevel,
    pub published: Arc<Published>,
    pub digests: Arc<Digests>,
    pub waiting: Arc<Waiting>,
    pub journal: mpsc::Sender<journal::Order>,
    pub checkpoint_worker: mpsc::Sender<checkpoint_worker::Order>,
    pub checkpoints: CheckpointReader,
    /// The last entry that a durable checkpoint covers.
    pub covered: Arc<watch::Sender<u64>>,
    pub growth: Arc<Growth>,
    pub fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
}

/// The amount of log applied since the last checkpoint, with a notifier for changes.
#[derive(Default)]
pub(crate) struct Growth {
    pub bytes: std::sync::atomic::AtomicU64,
    pub entries: std::sync::atomic::AtomicU64,
    pub changed: Notify,
}

/// Applies committed entries to the published state.
pub(crate) struct Machine {
    around: Surroundings,
    last_applied: Option<LogId>,
    membership: StoredMembership,
}

/// The number of commands applied before yielding to other tasks.
const COMMANDS_PER_TURN: usize = 1_024;

/// A group's submissions and their results, sent once the new position is published.
type Told = (Vec<Submission>, Vec<Applied>);

impl Machine {
    /// Creates the state machine for the published state at the given log position.
    pub fn new(around: Surroundings, meta: &Meta) -> Self {
        let membership = meta.last_membership.clone();
        Self { around, last_applied: meta.last_log_id, membership }
    }

    /// Applies one entry. Returns its number of commands, and the responses for any waiting
    /// callers.
    async fn apply_entry(
        &mut self,
        entry: Entry,
    ) -> Result<(usize, Option<Told>), RaftStorageError> {
        let told = match entry.payload {
            EntryPayload::Blank => (0, None),
            EntryPayload::Membership(membership) => {
                self.membership = StoredMembership::new(Some(entry.log_id), membership);
                (0, None)
            }
            EntryPayload::Normal(proposal) => {
                let (moment, commands) = codec::decode_entry(&proposal.entry)
                    .map_err(|error| self.stop(&entry.log_id, &error.to_string()))?;
                crate::raft::level_check::check(&commands, self.around.level)
                    .map_err(|reason| self.stop(&entry.log_id, &reason))?;
                let carried_out = self.around.published.change(|ledger| {
                    let mut events = Vec::with_capacity(commands.len());
                    let apply = || ledger.apply(moment, &commands, &mut events);
                    let applied = catch_unwind(AssertUnwindSafe(apply))
                        // Report inside the lock, so that the node stops before a reader sees
                        // partly applied state.
                        .inspect_err(|panic| self.end(&entry.log_id, &said(&**panic)))
                        .ok()?;
                    Some((applied, self.record(ledger, commands.len(), events)))
                });
                let (applied, pages) =
                    carried_out.ok_or_else(|| machine_error("failed to apply an entry"))?;
                for page in pages {
                    let append = journal::Order::Append(page);
                    self.around.journal.send(append).await.map_err(machine_error)?;
                }
                self.around.growth.grow(proposal.entry.len() as u64);
                let group = self.around.waiting.applied(&entry.log_id);
                (commands.len(), group.map(|group| (group, applied)))
            }
        };
        self.last_applied = Some(entry.log_id);
        Ok(told)
    }

    /// Adds an entry's events to the journal's chain and to the watch buffer, and returns their
    /// pages. A reader that sees a revision can then watch from it.
    fn record(&self, ledger: &mut Ledger, commands: usize, events: Vec<Event>) -> Vec<Page> {
        let (last, moment) = (ledger.revision(), ledger.moment());
        let chained = journal::chained(ledger, commands, events);
        let pages = chained.into_iter().map(|(page, events)| {
            let through = Revision(page.last);
            let happenings = Happenings { through, moment, events: events.into() };
            self.around.published.ring.push(happenings, page.payload.len());
            page
        });
        let pages = pages.collect();
        self.around.digests.ended(last, || ledger.digest());
        pages
    }

    /// Publishes the new position, then sends the results to the waiting callers.
    fn tell(&self, told: Vec<Told>) {
        self.around.published.moved(last(self.last_applied));
        // Respond only now, so that a caller can read its own write on this node.
        for (group, mut applied) in told {
            // Go from the end, so that splitting off each part moves no other results.
            for submission in group.into_iter().rev() {
                let own = applied.split_off(applied.len() - submission.commands.len());
                submission.tell(Ok(own));
            }
        }
    }

    fn stop(&self, at: &LogId, reason: &str) -> RaftStorageError {
        self.end(at, reason);
        machine_error(reason)
    }

    /// Stops this node because it cannot apply an entry.
    fn end(&self, at: &LogId, reason: &str) {
        tracing::error!(index = at.index, reason, "state machine: failed to apply an entry");
        (self.around.fatal)(Fatal::Apply { index: at.index, reason: reason.to_owned() });
    }
}

impl Growth {
    fn grow(&self, bytes: u64) {
        let relaxed = std::sync::atomic::Ordering::Relaxed;
        self.bytes.fetch_add(bytes, relaxed);
        self.entries.fetch_add(1, relaxed);
        self.changed.notify_one();
    }

    /// Resets the counters when a checkpoint starts.
    pub fn reset(&self) {
        let relaxed = std::sync::atomic::Ordering::Relaxed;
        self.bytes.store(0, relaxed);
        self.entries.store(0, relaxed);
    }
}

/// Converts the last applied log ID to a type that does not depend on openraft.
pub(crate) fn last(applied: Option<LogId>) -> Last {
    applied.map_or_else(Last::default, |id| Last { index: id.index, term: id.leader_id.term })
}

/// Returns a panic's message.
fn said(panic: &(dyn std::any::Any + Send)) -> String {
    let text = panic.downcast_ref::<&str>().map(|text| (*text).to_owned());
    text.or_else(|| panic.downcast_ref::<String>().cloned())
        .unwrap_or_else(|| String::from("an assertion failed"))
}

impl RaftStateMachine<Types> for Machine {
    type SnapshotBuilder = Builder;

    async fn applied_state(
        &mut self,
    ) -> Result<(Option<LogId>, StoredMembership), RaftStorageError> {
        Ok((self.last_applied, self.membership.clone()))
    }

    async fn apply<I>(&mut self, entries: I) -> Result<Vec<()>, RaftStorageError>
    where
        I: IntoIterator<Item = Entry> + Send,
        I::IntoIter: Send,
    {
        if self.around.waiting.is_empty() {
            // Let the response to the leader go first. Its callers wait for that, while none waits
            // for this.
            tokio::task::yield_now().await;
        }
        let mut told = Vec::new();
        let (mut count, mut turn) = (0, 0);
        for entry in entries {
            let (commands, waiting) = self.apply_entry(entry).await?;
            told.extend(waiting);
            count += 1;
            turn += commands;
            if turn > COMMANDS_PER_TURN {
                turn = 0;
                self.tell(std::mem::take(&mut told));
                tokio::task::yield_now().await;
            }
        }
        self.tell(told);
        Ok(vec![(); count])
    }

    async fn get_snapshot_builder(&mut self) -> Builder {
        self.around.growth.reset();
        Builder {
            view: self.around.published.view(),
            last_applied: self.last_applied,
            membership: self.membership.clone(),
            journal: self.around.journal.clone(),
            checkpoint_worker: self.around.checkpoint_worker.clone(),
            covered: self.around.covered.clone(),
        }
    }

    async fn begin_receiving_snapshot(&mut self) -> Result<Box<SnapshotHandle>, RaftStorageError> {
        Ok(Box::new(SnapshotHandle::Nothing))
    }

    async fn install_snapshot(
        &mut self,
        meta: &Meta,
        snapshot: Box<SnapshotHandle>,
    ) -> Result<(), RaftStorageError> {
        let SnapshotHandle::Received(manifest, ledger) = *snapshot else {
            return Err(machine_error("cannot install a checkpoint that was not received"));
        };
        let (done, answer) = oneshot::channel();
        self.around
            .checkpoint_worker
            .send(checkpoint_worker::Order::Finish(manifest, done))
            .await
            .map_err(machine_error)?;
        answer.await.map_err(machine_error)?.map_err(machine_error)?;
        let revision = ledger.revision();
        let former = self.around.published.change(|own| {
            self.around.published.ring.reset(revision);
            std::mem::replace(own, *ledger)
        });
        // Dropping the old ledger is slow, so do it outside the lock.
        drop(former);
        self.last_applied = meta.last_log_id;
        self.membership = meta.last_membership.clone();
        self.around.growth.reset();
        self.around.digests.reset(revision);
        self.tell(Vec::new());
        let index = last(meta.last_log_id).index;
        self.around.waiting.jumped(index);
        // Guard G2: the checkpoint is now durable, so the log may be purged up to it.
        self.around.covered.send_replace(index);
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> Result<Option<Snapshot<Types>>, RaftStorageError> {
        let Some(checkpoint) = self.around.checkpoints.latest() else {
            return Ok(None);
        };
        let meta = AboutWord::of(&checkpoint).map_err(machine_error)?.meta();
        let snapshot = Box::new(SnapshotHandle::Stored(checkpoint));
        Ok(Some(Snapshot { meta, snapshot }))
    }
}
