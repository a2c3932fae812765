//! A replica: the handle through which everything of this crate is asked.

pub(crate) mod answer;
pub(crate) mod inner;
pub(crate) mod open;
pub(crate) mod start;

use crate::backup::CheckpointCopy;
use crate::codec;
use crate::core::AgreedClock;
use crate::error::{
    CheckpointError, MembershipError, PeerError, ProposeError, RaiseError, ReadError, StartError,
    WatchError,
};
use crate::handle::inner::Inner;
use crate::history::{
    EventPage, HistoryError, HistoryPage, HistoryQuery, HistoryToken, Trail, Tree,
};
use crate::journal::leaves::Leaves;
use crate::limits::{CALL_BYTES_MAX, CALL_COMMANDS_MAX, NO_QUORUM_RETRY};
use crate::maintenance::soundness::Soundness;
use crate::member::MemberLevel;
use crate::member::{Member, NodeId};
use crate::membership::Change;
use crate::membership::levels;
use crate::read::Consistency;
use crate::runtime::Instant;
use crate::runtime::background::failures::TaskFailures;
use crate::runtime::clock::Clock;
use crate::runtime::parts::{Parts, PeerCall};
use crate::settings::Settings;
use crate::status::Status;
use crate::views::watch::Watch;
use bytes::Bytes;
use ledger::model::{Author, FeatureLevel, PersonId, ReferralId, RequestId, Revision};
use ledger::{Applied, Command, Outcome, View};
use std::sync::Arc;
use std::time::Duration;

/// A node's replica of the state. Cheap to clone; all clones are the same replica.
#[derive(Clone)]
pub struct Replica {
    inner: Arc<Inner>,
}

/// How long a stop may take in all.
const STOP: Duration = Duration::from_secs(8);
/// How long a checkpoint that was asked for may take.
const CHECKPOINT: Duration = Duration::from_secs(300);
/// How long a copy waits for the history, without which the tree over a restored journal would
/// begin anew.
const HISTORY: Duration = Duration::from_secs(5);
/// How often it looks.
const HISTORY_LOOK: Duration = Duration::from_millis(100);

impl Replica {
    /// Starts a replica from what is on its disk.
    ///
    /// # Errors
    /// When that cannot be used.
    pub async fn start(settings: Settings, parts: Parts) -> Result<Self, StartError> {
        let inner = start::start(settings, parts).await?;
        Ok(Self { inner: Arc::new(inner) })
    }

    /// Proposes commands, on whichever node, and waits for their outcomes, in their order. The
    /// commands of one call stay together and in order.
    ///
    /// # Errors
    /// When their outcomes cannot be told; the error says whether they may have been carried out.
    pub async fn propose(
        &self,
        commands: Vec<Command>,
        until: Instant,
    ) -> Result<Vec<Applied>, ProposeError> {
        let in_force = self.inner.core.published.position().level;
        if let Some(level) = crate::raft::level_check::waited_for(&commands, in_force) {
            self.check_level(level, until).await?;
        }
        let identified = commands.iter().all(|c| c.request != RequestId::Natural);
        let commands = codec::encode_commands(&commands);
        let bytes = commands.iter().map(Bytes::len).sum();
        let given = commands.len();
        if given == 0 || given > CALL_COMMANDS_MAX || bytes > CALL_BYTES_MAX {
            let (bound, bytes_bound) = (CALL_COMMANDS_MAX, CALL_BYTES_MAX);
            return Err(ProposeError::Size { given, bound, bytes, bytes_bound });
        }
        self.inner.submit(commands, identified, false, until).await
    }

    /// Whether a level is in force, though this node may not have seen it raised yet.
    async fn check_level(&self, level: FeatureLevel, until: Instant) -> Result<(), ProposeError> {
        match self.read(Consistency::Linearizable, until).await {
            Ok(view) if view.level() >= level => Ok(()),
            Ok(_) => Err(ProposeError::Level { level }),
            Err(_) => Err(ProposeError::NoQuorum { retry_after: NO_QUORUM_RETRY }),
        }
    }

    /// What each member's program knows of feature levels: all are asked.
    pub async fn member_levels(&self) -> Vec<MemberLevel> {
        levels::ask(&self.inner.core).await
    }

    /// Puts the highest feature level in force that a member knows, once all of them know it. The
    /// level that is in force then.
    ///
    /// # Errors
    /// Who does not know it, or why it was not raised. It may be asked again.
    pub async fn raise_level(
        &self,
        author: Option<Author>,
        until: Instant,
    ) -> Result<FeatureLevel, RaiseError> {
        let level = levels::common(&self.member_levels().await)?;
        let raised = self.propose(vec![levels::raise(level, author)], until).await?;
        match raised.into_iter().next().map(|applied| applied.outcome) {
            Some(Outcome::Refused(refusal)) => Err(RaiseError::Refused(refusal)),
            _ => Ok(level),
        }
    }

    /// The newest view published here, possibly behind.
    #[must_use]
    pub fn view(&self) -> Arc<View> {
        self.inner.core.published.view()
    }

    /// Looks something up in the newest state here, possibly behind. What is applied waits
    /// meanwhile: whoever needs more than a moment takes a view, and the ledger copies for them.
    pub fn look_up<T>(&self, what: impl FnOnce(&View) -> T) -> T {
        self.inner.core.published.tell(what)
    }

    /// The view as it is asked for.
    ///
    /// # Errors
    /// When there is none in time.
    pub async fn read(&self, want: Consistency, until: Instant) -> Result<Arc<View>, ReadError> {
        self.inner.reader.read(want, until).await
    }

    /// Watches what happens after a revision.
    ///
    /// # Errors
    /// When that is no longer here or not here yet.
    pub fn watch(&self, after: Revision) -> Result<Watch, WatchError> {
        if self.inner.core.gate.is_stopping() {
            return Err(WatchError::Stopping);
        }
        self.inner.tower.watch(after)
    }

    /// Founds a cluster of these members, this node among them.
    ///
    /// # Errors
    /// When one of them cannot be in it, or it has begun already.
    pub async fn initialize(&self, members: Vec<Member>) -> Result<(), MembershipError> {
        self.inner.registrar.initialize(members).await
    }

    /// Lets a node in: first it catches up, then it votes.
    ///
    /// # Errors
    /// When it is not who it should be, or the change did not end in time; it may be asked again.
    pub async fn join(&self, member: Member) -> Result<(), MembershipError> {
        self.inner.registrar.change(Change::Join(member)).await
    }

    /// Lets a node in, in the place of one that is gone for good.
    ///
    /// # Errors
    /// As [`Replica::join`].
    pub async fn replace(&self, dead: NodeId, new: Member) -> Result<(), MembershipError> {
        self.inner.registrar.change(Change::Replace(dead, new)).await
    }

    /// Lets a node go.
    ///
    /// # Errors
    /// When it is no member, or the change did not end in time; it may be asked again.
    pub async fn remove(&self, id: NodeId) -> Result<(), MembershipError> {
        self.inner.registrar.change(Change::Remove(id)).await
    }

    /// Answers another node's call.
    ///
    /// # Errors
    /// When it comes from another cluster, cannot be read, or cannot be answered now.
    pub async fn answer(&self, call: PeerCall, body: Bytes) -> Result<Bytes, PeerError> {
        self.inner.answer(call, body).await
    }

    /// Up to where the history has taken in what happened; none while it is not open.
    #[must_use]
    pub fn history_revision(&self) -> Option<Revision> {
        self.inner.history.revision().ok()
    }

    /// A page of the history of bookings, as far as this node has taken it in; the page names the
    /// revision.
    ///
    /// # Errors
    /// When it is not open, or the page's token is another query's.
    pub fn history(&self, query: &HistoryQuery) -> Result<HistoryPage, HistoryError> {
        self.inner.history.query(query)
    }

    /// Everything that names a person, newest first, a page at a time; `also` are the numbers of
    /// those who were found to be them.
    ///
    /// # Errors
    /// As [`Replica::history`].
    pub fn seen(
        &self,
        person: PersonId,
        also: &[PersonId],
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        self.inner.history.seen(person, also, after, limit)
    }

    /// The events of a trail up to revision `last`, newest first, a page at a time.
    ///
    /// # Errors
    /// As [`Replica::history`].
    pub fn trail(
        &self,
        trail: Trail,
        last: Revision,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        self.inner.history.trail(trail, last, after, limit)
    }

    /// What happened to a referral, oldest first, a page at a time.
    ///
    /// # Errors
    /// As [`Replica::history`].
    pub fn referral(
        &self,
        referral: ReferralId,
        after: Option<&HistoryToken>,
        limit: usize,
    ) -> Result<EventPage, HistoryError> {
        self.inner.history.referral(referral, after, limit)
    }

    /// Reads the tree over the journal, as far as the history has taken it in.
    ///
    /// # Errors
    /// As [`Replica::history`], or the reader's.
    pub fn tree<T>(
        &self,
        read: impl FnOnce(&Tree<'_>) -> Result<T, HistoryError>,
    ) -> Result<T, HistoryError> {
        self.inner.history.tree(read)
    }

    /// The first revision that the journal keeps.
    #[must_use]
    pub fn first_kept(&self) -> Revision {
        Revision(self.inner.kept.journal.beginning().base.revision + 1)
    }

    /// The journal's durable batches from the one that holds this revision on, up to where it ends
    /// now; from the first one kept where that one is not.
    #[must_use]
    pub fn leaves(&self, from: Revision) -> Leaves {
        Leaves::new(&self.inner.kept.journal, from)
    }

    /// Takes a checkpoint and waits until it is durable.
    ///
    /// # Errors
    /// When it is not complete in time.
    pub async fn checkpoint_now(&self) -> Result<(), CheckpointError> {
        let wanted = self.inner.core.published.position().index;
        let mut covered = self.inner.covered.clone();
        if *covered.borrow() >= wanted {
            return Ok(());
        }
        let taken = self.inner.core.raft.trigger().snapshot().await;
        taken.map_err(|_| CheckpointError::Stopping)?;
        let durable = covered.wait_for(|covered| *covered >= wanted);
        match tokio::time::timeout(CHECKPOINT, durable).await {
            Ok(Ok(_)) => Ok(()),
            Ok(Err(_)) => Err(CheckpointError::Stopping),
            Err(_) => Err(CheckpointError::Late),
        }
    }

    /// The newest checkpoint of this node, to be given away; none before the first.
    ///
    /// # Errors
    /// What it says of itself cannot be read.
    pub fn newest_checkpoint(&self) -> Result<Option<CheckpointCopy>, String> {
        CheckpointCopy::newest(&self.inner.kept.checkpoints)
    }

    /// The same, to be kept apart from any node: it says whose it is, and where the tree over the
    /// journal stands, as soon as the history has come so far.
    ///
    /// # Errors
    /// As [`Replica::newest_checkpoint`].
    pub async fn checkpoint_to_keep(&self) -> Result<Option<CheckpointCopy>, String> {
        let Some(newest) = self.newest_checkpoint()? else { return Ok(None) };
        let until = Instant::now() + HISTORY;
        let mut note = self.inner.history.note_behind(newest.revision());
        while note.is_none() && Instant::now() < until {
            tokio::time::sleep(HISTORY_LOOK).await;
            note = self.inner.history.note_behind(newest.revision());
        }
        let core = &self.inner.core;
        newest.signed(core.pact.cluster, note, &core.identity_keys).map(Some)
    }

    /// Looks whether what is here, in memory and on disk, is what was agreed and written. Reads
    /// everything, on the thread that asks: minutes for the journal of years.
    #[must_use]
    pub fn look_through(&self) -> Soundness {
        self.inner.kept.look(&self.view())
    }

    /// Gives leadership to another node, if this one leads. True when it does not lead any more.
    pub async fn step_down(&self) -> bool {
        self.inner.handover.give().await
    }

    /// Stops as planned: takes nothing more, lets another lead, has everything that waits here
    /// carried out, and syncs.
    pub async fn stop(&self) {
        if self.inner.core.gate.begin_stopping() {
            if tokio::time::timeout(STOP, self.inner.wind_up()).await.is_err() {
                tracing::warn!("timed out waiting for pending commands during shutdown");
            }
            self.inner.end().await;
        }
    }

    /// How this node sees itself and its cluster.
    #[must_use]
    pub fn status(&self) -> Status {
        self.inner.status()
    }

    /// The failures of background tasks on this node and its peers.
    #[must_use]
    pub fn failures(&self) -> &TaskFailures {
        self.inner.core.tasks.failures()
    }

    /// The cluster's time: a clock of this machine that is far off misleads nobody who goes by it.
    #[must_use]
    pub fn clock(&self) -> Arc<dyn Clock> {
        let (clocks, metrics) = (self.inner.core.clocks.clone(), self.inner.core.metrics.clone());
        Arc::new(AgreedClock { clocks, metrics })
    }

    /// How long ago this node last heard that its picture is current, as [`Status::age`] says: that
    /// alone, for those who ask at every call.
    #[must_use]
    pub fn age(&self) -> Option<Duration> {
        self.inner.core.published.age(Instant::now())
    }
}
