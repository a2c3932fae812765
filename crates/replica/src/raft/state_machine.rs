//! The raft state machine: applies entries to the ledger, extends the journal's chain, publishes
//! the state, and responds to waiting callers.

use crate::checkpoint::values::LostValues;
use crate::codec;
use crate::journal::{self, Page};
use crate::peers::digests::Digests;
use crate::raft::checkpoint_worker;
use crate::raft::config::{Entry, LogId, RaftTypes, StoredMembership, storage_error};
use crate::raft::pending::PendingProposals;
use crate::raft::snapshot::{
    CheckpointBuilder, CheckpointMetaMessage, Meta, Snapshot, SnapshotHandle,
};
use crate::raft::submission::Submission;
use crate::runtime::fatal::Fatal;
use crate::views::published::{LastApplied, PublishedState};
use futures::{Stream, TryStreamExt};
use ledger::model::FeatureLevel;
use ledger::{Applied, Event, Ledger};
use openraft::EntryPayload;
use openraft::storage::{EntryResponder, RaftStateMachine};
use std::io;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::Arc;
use store::checkpoint::CheckpointReader;
use tokio::sync::{Notify, mpsc, oneshot, watch};

/// The components that the state machine uses.
#[derive(Clone)]
pub(crate) struct StateMachineContext {
    /// The highest feature level that this node supports.
    pub level: FeatureLevel,
    pub published: Arc<PublishedState>,
    pub digests: Arc<Digests>,
    pub pending: Arc<PendingProposals>,
    pub journal: mpsc::Sender<journal::Request>,
    pub checkpoint_worker: mpsc::Sender<checkpoint_worker::Request>,
    pub checkpoints: CheckpointReader,
    /// The last entry that a durable checkpoint covers.
    pub checkpointed_index: Arc<watch::Sender<u64>>,
    pub log_growth: Arc<LogGrowth>,
    pub on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
}

/// The amount of log applied since the last checkpoint, with a notifier for changes.
#[derive(Default)]
pub(crate) struct LogGrowth {
    pub bytes: std::sync::atomic::AtomicU64,
    pub entries: std::sync::atomic::AtomicU64,
    pub changed: Notify,
}

/// Applies committed entries to the published state.
pub(crate) struct StateMachine {
    context: StateMachineContext,
    last_applied: Option<LogId>,
    membership: StoredMembership,
}

/// The number of commands applied before yielding to other tasks.
const COMMANDS_PER_YIELD: usize = 1_024;

/// The submissions that were proposed together in one entry, and their results. The results are
/// sent once the new log position is published.
type Responses = (Vec<Submission>, Vec<Applied>);

impl StateMachine {
    /// Creates the state machine for the published state at the given log position.
    pub fn new(context: StateMachineContext, meta: &Meta) -> Self {
        let membership = meta.last_membership.clone();
        Self { context, last_applied: meta.last_log_id, membership }
    }

    /// Applies one entry. Returns its number of commands, and the responses for any waiting
    /// callers.
    async fn apply_entry(&mut self, entry: Entry) -> io::Result<(usize, Option<Responses>)> {
        let responses = match entry.payload {
            EntryPayload::Blank => (0, None),
            EntryPayload::Membership(membership) => {
                self.membership = StoredMembership::new(Some(entry.log_id), membership);
                (0, None)
            }
            EntryPayload::Normal(proposal) => {
                let (moment, commands) = codec::decode_entry(&proposal.entry)
                    .map_err(|error| self.fatal_error(&entry.log_id, &error.to_string()))?;
                crate::raft::level_check::check(&commands, self.context.level)
                    .map_err(|reason| self.fatal_error(&entry.log_id, &reason))?;
                let result = self.context.published.modify(|ledger| {
                    let mut events = Vec::with_capacity(commands.len());
                    let apply = || ledger.apply(moment, &commands, &mut events);
                    let applied = catch_unwind(AssertUnwindSafe(apply))
                        // Report the panic while the ledger's lock is still held, so that the node
                        // stops before a reader sees a partly applied entry.
                        .inspect_err(|panic| match panic.downcast_ref() {
                            Some(LostValues { reason }) => {
                                (self.context.on_fatal)(Fatal::Corrupt { reason: reason.clone() });
                            }
                            None => self.report_fatal(&entry.log_id, &panic_message(&**panic)),
                        })
                        .ok()?;
                    Some((applied, self.record_events(ledger, commands.len(), events)))
                });
                let (applied, pages) =
                    result.ok_or_else(|| storage_error("failed to apply an entry"))?;
                for page in pages {
                    let append = journal::Request::Append(page);
                    self.context.journal.send(append).await.map_err(storage_error)?;
                }
                self.context.log_growth.grow(proposal.entry.len() as u64);
                let group = self.context.pending.take_applied(&entry.log_id);
                (commands.len(), group.map(|group| (group, applied)))
            }
        };
        self.last_applied = Some(entry.log_id);
        Ok(responses)
    }

    /// Adds a log entry's events to the journal's hash chain and to the buffer that watchers read,
    /// so that a reader that sees a revision can also watch from it. Returns the events as batches
    /// to append to the journal.
    fn record_events(&self, ledger: &mut Ledger, commands: usize, events: Vec<Event>) -> Vec<Page> {
        let last = ledger.revision();
        let moment = ledger.moment();
        let chained = journal::split_and_chain_events(ledger, commands, events);
        let pages = chained
            .into_iter()
            .map(|(page, events)| {
                self.context.published.recent_events.push(&page, events.len(), moment);
                page
            })
            .collect();
        self.context.digests.record_entry_end(last, || ledger.digest());
        pages
    }

    /// Publishes the new position, then sends the results to the waiting callers.
    fn respond(&self, responses: Vec<Responses>) {
        self.context.published.notify_applied(to_last_applied(self.last_applied));
        // Respond only now, so that a caller can read its own write on this node.
        for (group, mut applied) in responses {
            // Go through the submissions in reverse, so that each one's results are split off the
            // end and no other results are moved.
            for submission in group.into_iter().rev() {
                let own = applied.split_off(applied.len() - submission.commands.len());
                submission.respond(Ok(own));
            }
        }
    }

    fn fatal_error(&self, at: &LogId, reason: &str) -> io::Error {
        self.report_fatal(at, reason);
        storage_error(reason)
    }

    /// Stops this node because it cannot apply an entry.
    fn report_fatal(&self, at: &LogId, reason: &str) {
        tracing::error!(index = at.index, reason, "state machine: failed to apply an entry");
        (self.context.on_fatal)(Fatal::ApplyFailed { index: at.index, reason: reason.to_owned() });
    }
}

impl LogGrowth {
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
pub(crate) fn to_last_applied(applied: Option<LogId>) -> LastApplied {
    applied.map_or_else(LastApplied::default, |id| LastApplied {
        index: id.index,
        term: id.leader_id.term,
    })
}

/// Returns a panic's message.
fn panic_message(panic: &(dyn std::any::Any + Send)) -> String {
    let text = panic.downcast_ref::<&str>().map(|text| (*text).to_owned());
    text.or_else(|| panic.downcast_ref::<String>().cloned())
        .unwrap_or_else(|| String::from("an assertion failed"))
}

impl RaftStateMachine<RaftTypes> for StateMachine {
    type SnapshotData = SnapshotHandle;
    type SnapshotBuilder = CheckpointBuilder;

    async fn applied_state(&mut self) -> io::Result<(Option<LogId>, StoredMembership)> {
        Ok((self.last_applied, self.membership.clone()))
    }

    async fn apply<S>(&mut self, mut entries: S) -> io::Result<()>
    where
        S: Stream<Item = io::Result<EntryResponder<RaftTypes>>> + Unpin + Send,
    {
        if self.context.pending.is_empty() {
            // No caller is waiting for this node to apply entries, so yield first to let this
            // follower's append response reach the leader. The leader's callers are waiting for
            // that response.
            tokio::task::yield_now().await;
        }
        let mut responses = Vec::new();
        let mut responders = Vec::new();
        let mut since_yield = 0;
        while let Some((entry, responder)) = entries.try_next().await? {
            let (commands, waiting) = self.apply_entry(entry).await?;
            responses.extend(waiting);
            responders.extend(responder);
            since_yield += commands;
            if since_yield > COMMANDS_PER_YIELD {
                since_yield = 0;
                self.respond(std::mem::take(&mut responses));
                tokio::task::yield_now().await;
            }
        }
        self.respond(responses);
        for responder in responders {
            responder.send(());
        }
        Ok(())
    }

    async fn get_snapshot_builder(&mut self) -> CheckpointBuilder {
        self.context.log_growth.reset();
        CheckpointBuilder {
            view: self.context.published.view(),
            published: self.context.published.clone(),
            last_applied: self.last_applied,
            membership: self.membership.clone(),
            journal: self.context.journal.clone(),
            checkpoint_worker: self.context.checkpoint_worker.clone(),
            checkpointed_index: self.context.checkpointed_index.clone(),
        }
    }

    async fn install_snapshot(&mut self, meta: &Meta, snapshot: SnapshotHandle) -> io::Result<()> {
        let SnapshotHandle::Received(manifest) = snapshot else {
            return Err(storage_error("cannot install a checkpoint that was not received"));
        };

        // Raft has accepted the checkpoint, so no entry will be applied to the old ledger again.
        tracing::info!("checkpoint: loading the leader's; this node serves no calls meanwhile");
        let old_ledger = self.context.published.unload().await;
        let (done, response) = oneshot::channel();
        let request = checkpoint_worker::Request::Install(manifest, old_ledger, done);
        self.context.checkpoint_worker.send(request).await.map_err(storage_error)?;
        let ledger = response.await.map_err(storage_error)?.map_err(storage_error)?;

        let revision = ledger.revision();
        self.context.published.load(*ledger);
        self.last_applied = meta.last_log_id;
        self.membership = meta.last_membership.clone();
        self.context.log_growth.reset();
        self.context.digests.reset(revision);
        self.respond(Vec::new());
        let index = to_last_applied(meta.last_log_id).index;
        self.context.pending.on_checkpoint_install(index);
        // Guard G2: the checkpoint is now durable, so the log may be purged up to it.
        self.context.checkpointed_index.send_replace(index);
        tracing::info!(index, revision = revision.0, "checkpoint installed from the leader");
        Ok(())
    }

    async fn get_current_snapshot(&mut self) -> io::Result<Option<Snapshot>> {
        let Some(checkpoint) = self.context.checkpoints.latest() else {
            return Ok(None);
        };
        let meta = CheckpointMetaMessage::from_checkpoint(&checkpoint)
            .and_then(|metadata| metadata.meta())
            .map_err(storage_error)?;
        let snapshot = SnapshotHandle::Stored(checkpoint);
        Ok(Some(Snapshot { meta, snapshot }))
    }
}
