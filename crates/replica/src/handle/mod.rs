//! The replica handle: the public API of this crate.

mod backup;
pub(crate) mod inner;
mod measurements;
pub(crate) mod open;
pub(crate) mod peer_handler;
pub(crate) mod start;
mod time;

use crate::agreement::PeerCompatibility;
use crate::backup::CheckpointBackup;
use crate::codec;
use crate::error::{
    CheckpointError, MembershipError, PeerError, ProposeError, RaiseLevelError, ReadError,
    StartError, WatchError,
};
use crate::handle::inner::Inner;
use crate::history::{
    AuditTrailKey, EventPage, HistoryError, HistoryPage, HistoryQuery, HistoryToken, Tree,
};
use crate::journal::leaves::LeafBatches;
use crate::limits::{CALL_BYTES_MAX, CALL_COMMANDS_MAX, NO_QUORUM_RETRY_DELAY};
use crate::maintenance::integrity::IntegrityReport;
use crate::member::{Member, MemberLevel, NodeId};
use crate::membership::{Change, levels};
use crate::raft::load_progress::LoadProgress;
use crate::raft::submission::Priority;
use crate::read::Consistency;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailures;
use crate::runtime::dependencies::{Dependencies, PeerCall};
use crate::settings::Settings;
use crate::status::Status;
use crate::views::watch::Watch;
use bytes::Bytes;
use ledger::model::{Author, FeatureLevel, PersonId, ReferralId, RequestId, Revision};
use ledger::{Applied, Command, Outcome, View};
use std::sync::Arc;
use std::time::Duration;

/// A node's replica of the state. It is cheap to clone, and all clones share the same replica.
#[derive(Clone)]
pub struct Replica {
    inner: Arc<Inner>,
}

/// The timeout for draining pending commands at shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(8);
/// The timeout for a requested checkpoint.
const CHECKPOINT_TIMEOUT: Duration = Duration::from_secs(300);
/// How long a backup waits for the history index to reach the checkpoint's revision. After this
/// timeout, the backup is made without the state of the journal's Merkle tree, so a cluster
/// restored from it starts a new, empty tree.
const HISTORY_TIMEOUT: Duration = Duration::from_secs(5);
/// The polling interval while waiting for the history index.
const HISTORY_POLL_INTERVAL: Duration = Duration::from_millis(100);

impl Replica {
    /// Starts a replica from the data on its disk.
    ///
    /// # Errors
    /// Fails if that data cannot be used.
    pub async fn start(settings: Settings, dependencies: Dependencies) -> Result<Self, StartError> {
        Self::start_with_progress(settings, dependencies, &LoadProgress::default()).await
    }

    /// Like [`Replica::start`], and reports how much of its checkpoint the node has loaded.
    ///
    /// # Errors
    /// Same as [`Replica::start`].
    pub async fn start_with_progress(
        settings: Settings,
        dependencies: Dependencies,
        progress: &LoadProgress,
    ) -> Result<Self, StartError> {
        let inner = start::start(settings, dependencies, progress).await?;
        Ok(Self { inner: Arc::new(inner) })
    }

    /// Proposes commands and waits for their outcomes, which are returned in order. Can be called
    /// on any node, not only the leader. The commands of one call stay together and in order. If
    /// any command is [urgent](View::is_urgent), the whole call is queued ahead of non-urgent
    /// calls.
    ///
    /// # Errors
    /// Fails if the outcomes are not available. The error tells whether the commands may have been
    /// applied.
    pub async fn propose(
        &self,
        commands: Vec<Command>,
        deadline: Instant,
    ) -> Result<Vec<Applied>, ProposeError> {
        let has_urgent = |view: &View| commands.iter().any(|command| view.is_urgent(command));
        let priority = Priority::urgent_if(self.with_latest_view(has_urgent));
        self.propose_with_priority(commands, priority, deadline).await
    }

    /// Like [`Self::propose`], but with a given priority.
    ///
    /// # Errors
    /// As for [`Self::propose`].
    pub async fn propose_with_priority(
        &self,
        commands: Vec<Command>,
        priority: Priority,
        deadline: Instant,
    ) -> Result<Vec<Applied>, ProposeError> {
        let current_level = self.inner.core.published.position().level;
        if let Some(level) = crate::raft::level_check::missing_level(&commands, current_level) {
            self.check_level(level, deadline).await?;
        }
        let has_request_ids = commands.iter().all(|c| c.request != RequestId::Natural);
        let commands = codec::encode_commands(&commands);
        let bytes = commands.iter().map(Bytes::len).sum();
        let count = commands.len();
        if count == 0 || count > CALL_COMMANDS_MAX || bytes > CALL_BYTES_MAX {
            let count_max = CALL_COMMANDS_MAX;
            let bytes_bound = CALL_BYTES_MAX;
            return Err(ProposeError::InvalidCallSize { count, count_max, bytes, bytes_bound });
        }
        self.inner.submit(commands, has_request_ids, false, priority, deadline).await
    }

    /// Checks that the cluster has reached a feature level. Uses a linearizable read, because the
    /// level may have been raised by an entry that this node has not applied yet.
    async fn check_level(
        &self,
        level: FeatureLevel,
        deadline: Instant,
    ) -> Result<(), ProposeError> {
        match self.read(Consistency::Linearizable, deadline).await {
            Ok(view) if view.level() >= level => Ok(()),
            Ok(_) => Err(ProposeError::FeatureLevelTooLow { level }),
            Err(_) => Err(ProposeError::NoQuorum { retry_after: NO_QUORUM_RETRY_DELAY }),
        }
    }

    /// Queries every member for the feature level that it supports.
    pub async fn member_levels(&self) -> Vec<MemberLevel> {
        levels::query_members(&self.inner.core).await
    }

    /// Raises the cluster's feature level to [`FeatureLevel::OLDEST_SERVED`], provided that every
    /// member supports it.
    ///
    /// # Errors
    /// Same as [`Self::raise_level`].
    pub async fn raise_to_oldest_served(&self, deadline: Instant) -> Result<(), RaiseLevelError> {
        levels::check_members(&self.member_levels().await, FeatureLevel::OLDEST_SERVED)?;
        self.commit_level(FeatureLevel::OLDEST_SERVED, Some(Author::CLUSTER), deadline).await
    }

    /// Raises the cluster's feature level to the highest level that any member supports, provided
    /// that every member supports it. Returns the resulting level.
    ///
    /// # Errors
    /// Lists the members that do not support that level, or gives the reason why the change failed.
    /// The call can be retried.
    pub async fn raise_level(
        &self,
        author: Option<Author>,
        deadline: Instant,
    ) -> Result<FeatureLevel, RaiseLevelError> {
        let level = levels::common_level(&self.member_levels().await)?;
        self.commit_level(level, author, deadline).await?;
        Ok(level)
    }

    async fn commit_level(
        &self,
        level: FeatureLevel,
        author: Option<Author>,
        deadline: Instant,
    ) -> Result<(), RaiseLevelError> {
        let raised =
            self.propose(vec![levels::raise_level_command(level, author)], deadline).await?;
        match raised.into_iter().next().map(|applied| applied.outcome) {
            Some(Outcome::Rejected(rejection)) => Err(RaiseLevelError::Rejected(rejection)),
            _ => Ok(()),
        }
    }

    /// Returns whether the cluster has reached [`FeatureLevel::OLDEST_SERVED`], as far as this node
    /// knows.
    #[must_use]
    pub fn is_level_served(&self) -> bool {
        self.inner.core.published.position().level >= FeatureLevel::OLDEST_SERVED
    }

    /// Returns whether this node should do the leader's background work, which waits for a level
    /// that is served.
    #[must_use]
    pub fn runs_workers(&self) -> bool {
        self.is_leader() && self.is_level_served()
    }

    /// Returns whether this node is the leader, and knows the time. It is cheaper than
    /// [`Replica::status`].
    #[must_use]
    pub fn is_leader(&self) -> bool {
        let has_role = self.inner.core.metrics.borrow().state.is_leader();
        has_role && self.time().trusted.is_some()
    }

    /// Returns this node's newest view (a read-only snapshot of the ledger), which may be stale.
    #[must_use]
    pub fn view(&self) -> Arc<View> {
        self.inner.core.published.view()
    }

    /// Calls `read` with this node's newest ledger state, which may be stale. No log entries are
    /// applied while `read` runs, so use [`Replica::view`] for anything but a quick lookup. Holding
    /// a view does not block log entries, but forces the ledger to copy any data that it changes
    /// while the view is held.
    pub fn with_latest_view<T>(&self, read: impl FnOnce(&View) -> T) -> T {
        self.inner.core.published.with_ledger(read)
    }

    /// Returns a guard for work that reads patients' records through [`Self::view`] or
    /// [`Self::with_latest_view`]. Those give an [unloaded](View::unloaded) ledger while a follower
    /// installs a checkpoint.
    #[must_use]
    pub fn ledger_guard(&self) -> crate::views::guard::LedgerGuard {
        self.inner.core.published.guard()
    }

    /// Returns a view with the requested consistency.
    ///
    /// # Errors
    /// Fails if none is available before the deadline.
    pub async fn read(
        &self,
        consistency: Consistency,
        deadline: Instant,
    ) -> Result<Arc<View>, ReadError> {
        self.inner.reader.read(consistency, deadline).await
    }

    /// Watches the events after a revision.
    ///
    /// # Errors
    /// Fails if they are no longer retained, or this node has not reached the revision.
    pub fn watch(&self, after: Revision) -> Result<Watch, WatchError> {
        if self.inner.core.gate.is_stopping() {
            return Err(WatchError::Stopping);
        }
        self.inner.watches.watch(after)
    }

    /// Bootstraps a cluster with these members, which must include this node.
    ///
    /// # Errors
    /// Fails if a member is not eligible, or the cluster is already initialised.
    pub async fn initialize(&self, members: Vec<Member>) -> Result<(), MembershipError> {
        self.inner.membership_manager.initialize(members).await
    }

    /// Adds a node. It first catches up as a learner, then becomes a voter.
    ///
    /// # Errors
    /// Fails if the node's identity does not match, or the change times out. The call can be
    /// retried.
    pub async fn join(&self, member: Member) -> Result<(), MembershipError> {
        self.inner.membership_manager.change(Change::Join(member)).await
    }

    /// Adds a node to replace one that is permanently gone.
    ///
    /// # Errors
    /// Same as [`Replica::join`].
    pub async fn replace(&self, dead: NodeId, new: Member) -> Result<(), MembershipError> {
        self.inner.membership_manager.change(Change::Replace(dead, new)).await
    }

    /// Removes a node.
    ///
    /// # Errors
    /// Fails if it is not a member, the remaining voters would have no quorum, or the change times
    /// out. The call can be retried.
    pub async fn remove(&self, id: NodeId) -> Result<(), MembershipError> {
        self.inner.membership_manager.change(Change::Remove(id)).await
    }

    /// Adds a read replica: a member that receives the log but does not vote.
    ///
    /// # Errors
    /// Same as [`Replica::join`]. Also fails if the node is a voter.
    pub async fn add_read_replica(&self, member: Member) -> Result<(), MembershipError> {
        self.inner.membership_manager.change(Change::AddReadReplica(member)).await
    }

    /// Makes a read replica a voter, once it has caught up.
    ///
    /// # Errors
    /// Fails if it does not respond, or the new set of voters would have no quorum.
    pub async fn promote(&self, id: NodeId) -> Result<(), MembershipError> {
        self.inner.membership_manager.change(Change::Promote(id)).await
    }

    /// Drains a member: it still votes, but leads only if no other voter can. The drained state is
    /// stored in the raft membership, so it lasts until [`Replica::undrain`].
    ///
    /// # Errors
    /// Fails if the cluster would have no quorum without its drained members.
    pub async fn drain(&self, id: NodeId) -> Result<(), MembershipError> {
        self.inner.membership_manager.change(Change::Drain(id)).await
    }

    /// Returns a drained member to service.
    ///
    /// # Errors
    /// Fails if it is not a member, or there is no quorum.
    pub async fn undrain(&self, id: NodeId) -> Result<(), MembershipError> {
        self.inner.membership_manager.change(Change::Undrain(id)).await
    }

    /// Returns whether an operator has drained this node; see [`Replica::drain`].
    #[must_use]
    pub fn is_drained(&self) -> bool {
        self.inner.core.gate.is_drained()
    }

    /// Waits until this node is drained.
    pub async fn wait_until_drained(&self) {
        self.inner.core.gate.wait_until_drained().await;
    }

    /// Makes a voter the leader. Without an ID, the leader picks another voter that is fit to lead.
    ///
    /// # Errors
    /// Fails if no such voter can lead, or it was not elected. The call can be retried.
    pub async fn transfer_leadership(&self, to: Option<NodeId>) -> Result<(), MembershipError> {
        self.inner.membership_manager.change(Change::TransferLeadership(to)).await
    }

    /// Handles a call from another node.
    ///
    /// # Errors
    /// Fails if the call comes from another cluster, is malformed, or cannot be handled right now.
    pub async fn handle_peer_call(&self, call: PeerCall, body: Bytes) -> Result<Bytes, PeerError> {
        self.inner.handle_peer_call(call, body).await
    }

    /// Returns the revision that the history index has reached, or `None` while it is not open.
    #[must_use]
    pub fn history_revision(&self) -> Option<Revision> {
        self.inner.history.revision()
    }

    /// Starts a sync of the journal if its readers do not see `revision` yet, so that a query need
    /// not wait for the periodic one. It does nothing while the journal's writer has a backlog.
    pub fn hasten_journal(&self, revision: Revision) {
        let queue = &self.inner.journal;
        let is_idle = queue.capacity() == queue.max_capacity();
        if is_idle && self.inner.readers.journal.end().revision < revision.0 {
            // If the queue has filled or closed meanwhile, the query waits or fails by itself.
            drop(queue.try_send(crate::journal::Request::BackgroundSync));
        }
    }

    /// Briefly gives the history index more CPU, because a query is waiting for it.
    pub fn prioritize_indexing(&self) {
        self.inner.history.set_awaited();
    }

    /// Returns a page of booking history, up to the revision that this node has indexed. The page
    /// states which revision that is.
    ///
    /// # Errors
    /// Fails if the index is not open, or the page token belongs to another query.
    pub fn history(&self, query: &HistoryQuery) -> Result<HistoryPage, HistoryError> {
        let mut page = self.inner.history.query(query)?;
        self.with_latest_view(|view| page.remove_undone_events(view));
        Ok(page)
    }

    /// Returns a page of the events about a person, newest first. `merged_ids` lists the IDs of
    /// duplicate person records that were merged into this person; their events are included.
    ///
    /// # Errors
    /// Same as [`Replica::history`].
    pub fn person_events(
        &self,
        person: PersonId,
        merged_ids: &[PersonId],
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        self.inner.history.person_events(person, merged_ids, after, limit)
    }

    /// Returns a page of an audit trail's events up to revision `last`, newest first.
    ///
    /// # Errors
    /// Same as [`Replica::history`].
    pub fn audit_trail_events(
        &self,
        trail: AuditTrailKey,
        last: Revision,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        self.inner.history.audit_trail_events(trail, last, after, limit)
    }

    /// Returns a page of a referral's events, oldest first.
    ///
    /// # Errors
    /// Same as [`Replica::history`].
    pub fn referral_events(
        &self,
        referral: ReferralId,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        self.inner.history.referral_events(referral, after, limit)
    }

    /// Calls `read` with the journal's Merkle tree, as indexed so far.
    ///
    /// # Errors
    /// Same as [`Replica::history`], or the error that `read` returns.
    pub fn with_merkle_tree<T>(
        &self,
        read: impl FnOnce(&Tree<'_>) -> Result<T, HistoryError>,
    ) -> Result<T, HistoryError> {
        self.inner.history.with_merkle_tree(read)
    }

    /// Returns the first revision that the journal retains.
    #[must_use]
    pub fn first_retained(&self) -> Revision {
        Revision(self.inner.readers.journal.beginning().base.revision + 1)
    }

    /// Iterates over the journal's durable batches (the leaves of its Merkle tree), from the one
    /// that contains revision `from` to the current end. Starts at the first retained batch if
    /// `from` was pruned.
    #[must_use]
    pub fn journal_leaves(&self, from: Revision) -> LeafBatches {
        LeafBatches::new(&self.inner.readers.journal, from)
    }

    /// Takes a checkpoint and waits until it is durable.
    ///
    /// # Errors
    /// Fails if it does not finish in time.
    pub async fn checkpoint_now(&self) -> Result<(), CheckpointError> {
        let wanted = self.inner.core.published.position().index;
        let mut covered = self.inner.checkpointed_index.clone();
        if *covered.borrow() >= wanted {
            return Ok(());
        }
        let triggered = self.inner.core.raft.trigger().snapshot().await;
        triggered.map_err(|_| CheckpointError::Stopping)?;
        let durable = covered.wait_for(|covered| *covered >= wanted);
        match tokio::time::timeout(CHECKPOINT_TIMEOUT, durable).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) => Err(CheckpointError::Stopping),
            Err(_) => Err(CheckpointError::TimedOut),
        }
    }

    /// Returns this node's newest checkpoint for export, if there is one.
    ///
    /// # Errors
    /// Fails if its metadata cannot be decoded.
    pub fn newest_checkpoint(&self) -> Result<Option<CheckpointBackup>, String> {
        CheckpointBackup::newest(&self.inner.readers.checkpoints)
    }

    /// Returns the newest checkpoint as a standalone backup. It includes the cluster ID and, if the
    /// history index reaches the checkpoint's revision in time, the state of the journal's Merkle
    /// tree.
    ///
    /// # Errors
    /// Same as [`Replica::newest_checkpoint`].
    pub async fn backup_checkpoint(&self) -> Result<Option<CheckpointBackup>, String> {
        let Some(newest) = self.newest_checkpoint()? else { return Ok(None) };
        let deadline = Instant::now() + HISTORY_TIMEOUT;
        let revision = newest.revision();
        // Read on a blocking thread, because the index blocks while the indexer writes a batch.
        let read_note = || {
            let history = self.inner.history.clone();
            tokio::task::spawn_blocking(move || history.pruned_summary_at(revision))
        };
        let mut note = read_note().await.map_err(|error| error.to_string())?;
        while note.is_none() && Instant::now() < deadline {
            tokio::time::sleep(HISTORY_POLL_INTERVAL).await;
            note = read_note().await.map_err(|error| error.to_string())?;
        }
        let core = &self.inner.core;
        let keys = core.agreement.identity_keys();
        newest.with_cluster_info(core.cluster_identity.cluster, note, &keys).map(Some)
    }

    /// Returns the configuration and identity key fingerprints that must match those of the peers.
    #[must_use]
    pub fn agreement(&self) -> &PeerCompatibility {
        &self.inner.core.agreement
    }

    /// Checks the integrity of the state in memory and on disk. Reads everything on the calling
    /// thread, which takes minutes for years of journal.
    #[must_use]
    pub fn check_integrity(&self) -> IntegrityReport {
        self.inner.readers.check(&self.view())
    }

    /// Sets whether this node is a preferred leader. A leader that is not hands over to one that
    /// is, once that node has been ready for [`crate::limits::PREFERRED_LEADER_DELAY`].
    pub fn set_preferred_leader(&self, is_preferred: bool) {
        self.inner.gossip.is_preferred.store(is_preferred, std::sync::atomic::Ordering::Relaxed);
    }

    /// Transfers leadership to another node, if this one leads. Returns true if it is no longer the
    /// leader.
    pub async fn step_down(&self) -> bool {
        self.inner.leadership_transfer.transfer().await
    }

    /// Shuts down gracefully: stops accepting commands, transfers leadership, waits for pending
    /// commands, and syncs.
    pub async fn stop(&self) {
        if self.inner.core.gate.begin_stopping() {
            if tokio::time::timeout(SHUTDOWN_TIMEOUT, self.inner.drain()).await.is_err() {
                tracing::warn!("timed out waiting for pending commands during shutdown");
            }
            self.inner.shutdown().await;
        }
    }

    /// Returns the status of this node and of its cluster, as this node sees them.
    #[must_use]
    pub fn status(&self) -> Status {
        self.inner.status()
    }

    /// Returns the failures of background tasks on this node and its peers.
    #[must_use]
    pub fn failures(&self) -> &TaskFailures {
        self.inner.core.tasks.failures()
    }

    /// Returns the time since this node's ledger state was last confirmed to be up to date. This is
    /// the same value as [`Status::staleness`], without building the whole status, for callers that
    /// check it on every request.
    #[must_use]
    pub fn staleness(&self) -> Option<Duration> {
        self.inner.core.published.staleness(Instant::now())
    }
}
