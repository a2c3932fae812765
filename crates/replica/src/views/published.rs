//! The replicated state that this node exposes to readers: the newest view, its position, and
//! recent events.

use crate::limits::LEDGER_RELEASE_TIMEOUT;
use crate::runtime::Instant;
use crate::settings::EventRingLimits;
use crate::views::guard::LedgerGuard;
use crate::views::ring::EventRing;
use ledger::model::{FeatureLevel, Moment, Revision};
use ledger::{Ledger, View};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;

/// How often [`PublishedState::unload`] checks whether the readers have released the old ledger.
const RELEASE_POLL_INTERVAL: Duration = Duration::from_millis(10);

/// The position of the last applied entry. Zero before the first.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct LastApplied {
    /// The entry's index.
    pub index: u64,
    /// The term of the leader that created the entry.
    pub term: u64,
}

/// The position of the applied state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct AppliedPosition {
    /// The last applied entry's index.
    pub index: u64,
    /// The term of the last applied entry.
    pub term: u64,
    /// The revision of the last applied command.
    pub revision: Revision,
    /// The timestamp of the last applied entry.
    pub moment: Moment,
    /// The time at which the next timer expires.
    pub next_timer_due: Option<Moment>,
    /// The current feature level.
    pub level: FeatureLevel,
}

impl AppliedPosition {
    fn new(ledger: &Ledger, LastApplied { index, term }: LastApplied) -> Self {
        Self {
            index,
            term,
            revision: ledger.revision(),
            moment: ledger.moment(),
            next_timer_due: ledger.next_timer_deadline(),
            level: ledger.level(),
        }
    }
}

/// The state that readers see.
pub(crate) struct PublishedState {
    state: Mutex<LedgerWithCachedView>,
    position: watch::Sender<AppliedPosition>,
    /// The buffer of recent events.
    pub recent_events: EventRing,
    freshness: Mutex<Freshness>,
    /// Set from just before the ledger is unloaded until its successor is published.
    is_loading: watch::Sender<bool>,
}

/// The replicated state, and a cached view if one was requested since the last change.
///
/// Views share records with the state, so while a view exists, the state must copy each record that
/// it modifies. Views are therefore created on demand, and a follower without readers copies
/// nothing.
struct LedgerWithCachedView {
    ledger: Ledger,
    view: Option<Arc<View>>,
}

/// Tracks how up to date this node's state is: when a quorum last confirmed the leader, and which
/// entries were committed by then.
#[derive(Clone, Copy, Debug, Default)]
struct Freshness {
    /// The latest time at which this state is known to have included everything committed.
    fresh_at: Option<Instant>,
    /// A newer confirmation of leadership that cannot be used yet: its time, and the commit index
    /// that this node must apply before `fresh_at` can advance to that time.
    pending: Option<(Instant, u64)>,
    /// The highest commit index that a leader has confirmed.
    committed: u64,
}

impl PublishedState {
    /// Publishes a node's initial state.
    pub fn new(ledger: Ledger, last: LastApplied, bounds: EventRingLimits) -> Self {
        let recent_events = EventRing::new(bounds, ledger.revision());
        Self {
            position: watch::Sender::new(AppliedPosition::new(&ledger, last)),
            state: Mutex::new(LedgerWithCachedView { ledger, view: None }),
            recent_events,
            freshness: Mutex::default(),
            is_loading: watch::Sender::new(false),
        }
    }

    /// Returns the newest view. Blocks while an entry is being applied.
    pub fn view(&self) -> Arc<View> {
        let LedgerWithCachedView { ledger, view } = &mut *self.lock();
        Arc::clone(view.get_or_insert_with(|| Arc::new(ledger.clone())))
    }

    /// Calls `read` with the ledger while holding its lock. This is cheaper than taking a view,
    /// because the ledger must copy each record that it modifies while a view exists.
    pub fn with_ledger<T>(&self, read: impl FnOnce(&Ledger) -> T) -> T {
        read(&self.lock().ledger)
    }

    /// Modifies the state atomically. Only the state machine calls this.
    pub fn modify<T>(&self, change: impl FnOnce(&mut Ledger) -> T) -> T {
        let LedgerWithCachedView { ledger, view } = &mut *self.lock();
        *view = None;
        change(ledger)
    }

    /// Replaces the ledger with its [stand-in](Ledger::unloaded), to make room for a checkpoint's.
    /// Returns the old ledger once its readers have released it, so that the caller chooses the
    /// thread that frees it.
    pub async fn unload(&self) -> Arc<View> {
        self.is_loading.send_replace(true);
        let old = self.view();
        self.modify(|ledger| *ledger = old.unloaded());

        let deadline = Instant::now() + LEDGER_RELEASE_TIMEOUT;
        while Arc::strong_count(&old) > 1 {
            if Instant::now() >= deadline {
                tracing::warn!("checkpoint: a reader still holds the old ledger in memory");
                break;
            }
            tokio::time::sleep(RELEASE_POLL_INTERVAL).await;
        }
        old
    }

    /// Publishes a checkpoint's ledger in place of the unloaded one.
    pub fn load(&self, ledger: Ledger) {
        let stand_in = self.modify(|own| {
            self.recent_events.reset(ledger.revision());
            std::mem::replace(own, ledger)
        });
        self.is_loading.send_replace(false);

        // Free the old catalogue outside the lock.
        drop(stand_in);
    }

    /// Returns whether this node is loading a checkpoint in place of its ledger.
    pub fn is_loading(&self) -> bool {
        *self.is_loading.borrow()
    }

    /// Waits until this node has a complete ledger.
    pub async fn wait_until_loaded(&self) {
        drop(self.is_loading.subscribe().wait_for(|is_loading| !is_loading).await);
    }

    /// Returns a guard for work that needs the complete ledger.
    pub fn guard(&self) -> LedgerGuard {
        LedgerGuard::new(self.is_loading.subscribe())
    }

    fn lock(&self) -> MutexGuard<'_, LedgerWithCachedView> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the current position.
    pub fn position(&self) -> AppliedPosition {
        *self.position.borrow()
    }

    /// Subscribes to changes of the position.
    pub fn subscribe(&self) -> watch::Receiver<AppliedPosition> {
        self.position.subscribe()
    }

    /// Notifies waiters that all entries up to `last` have been applied.
    pub fn notify_applied(&self, last: LastApplied) {
        let position = AppliedPosition::new(&self.lock().ledger, last);
        self.position.send_replace(position);
        let mut freshness = self.freshness.lock().unwrap_or_else(PoisonError::into_inner);
        freshness.resolve_pending(position.index);
    }

    /// Records that a quorum confirmed, at some time after `began`, that `committed` was the index
    /// of the last committed entry.
    pub fn record_confirmation(&self, began: Instant, committed: u64) {
        let applied = self.position().index;
        let mut freshness = self.freshness.lock().unwrap_or_else(PoisonError::into_inner);
        freshness.committed = freshness.committed.max(committed);
        // If an earlier confirmation is still waiting for its commit index to be applied, keep it.
        // If each new confirmation replaced it, a node that always lags would never reach the
        // pending index, and its view would never count as fresh.
        freshness.pending.get_or_insert((began, committed));
        freshness.resolve_pending(applied);
        if applied >= committed {
            freshness.fresh_at = freshness.fresh_at.max(Some(began));
        }
    }

    /// Returns the last entry that this node knows to be committed.
    pub fn committed_index(&self) -> u64 {
        let confirmed = self.freshness.lock().unwrap_or_else(PoisonError::into_inner).committed;
        confirmed.max(self.position().index)
    }

    /// Returns an upper bound on how out of date this node's state is, or `None` if a leader has
    /// never confirmed that the state was current.
    pub fn staleness(&self, now: Instant) -> Option<Duration> {
        let freshness = self.freshness.lock().unwrap_or_else(PoisonError::into_inner);
        freshness.fresh_at.map(|fresh_at| now.saturating_duration_since(fresh_at))
    }
}

impl Freshness {
    fn resolve_pending(&mut self, applied: u64) {
        if let Some((at, committed)) = self.pending
            && applied >= committed
        {
            self.fresh_at = self.fresh_at.max(Some(at));
            self.pending = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn staleness_counts_from_last_applied_leader_confirmation() {
        let bounds = EventRingLimits::default();
        let published = PublishedState::new(Ledger::new(1), LastApplied::default(), bounds);
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        assert_eq!(published.staleness(at(0)), None);
        published.record_confirmation(at(1), 0);
        assert_eq!(published.staleness(at(2)), Some(Duration::from_secs(1)));
        // The node lags: 5 entries are committed, and none is applied.
        published.record_confirmation(at(3), 5);
        published.record_confirmation(at(4), 9);
        assert_eq!(published.staleness(at(4)), Some(Duration::from_secs(3)));
        published.notify_applied(LastApplied { index: 5, term: 1 });
        assert_eq!(published.staleness(at(4)), Some(Duration::from_secs(1)));
        published.record_confirmation(at(5), 5);
        assert_eq!(published.staleness(at(5)), Some(Duration::ZERO));
    }

    fn published() -> PublishedState {
        let mut country = crate::fixture::SyntheticCountry::new(8);
        country.book(50);
        PublishedState::new(country.ledger, LastApplied::default(), EventRingLimits::default())
    }

    #[tokio::test(start_paused = true)]
    async fn unloading_cancels_readers_and_leaves_no_copy_of_the_bookings() {
        let published = published();
        let guard = published.guard();
        let view = published.view();
        let reader = guard.run(async move {
            std::future::pending::<()>().await;
            view.revision()
        });

        let (old, read) = tokio::join!(published.unload(), reader);

        assert_eq!(read, None);
        assert_eq!(Arc::strong_count(&old), 1);
        assert!(old.live_commitment_count() > 0);
        assert_eq!(published.view().live_commitment_count(), 0);
        assert_eq!(published.view().digest(), old.digest());
    }

    #[tokio::test(start_paused = true)]
    async fn only_a_guard_taken_after_the_load_runs_work() {
        let published = published();
        let before = published.guard();
        let old = published.unload().await;
        assert_eq!(published.guard().run(async {}).await, None);

        published.load(Ledger::clone(&old));

        assert_eq!(before.run(async {}).await, None);
        assert_eq!(published.guard().run(async {}).await, Some(()));
    }

    #[tokio::test(start_paused = true)]
    async fn result_is_discarded_if_the_ledger_was_unloaded_meanwhile() {
        let published = published();

        assert!(published.guard().run(published.unload()).await.is_none());
    }
}
