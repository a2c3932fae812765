//! The replicated state that this node exposes to readers: the newest view, its position, and
//! recent events.

use crate::runtime::Instant;
use crate::settings::RingBounds;
use crate::views::ring::Ring;
use ledger::model::{FeatureLevel, Moment, Revision};
use ledger::{Ledger, View};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;

/// The position of the last applied entry. Zero before the first.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Last {
    /// The entry's index.
    pub index: u64,
    /// The term of the leader that created the entry.
    pub term: u64,
}

/// The position of the applied state.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Position {
    /// The last applied entry's index.
    pub index: u64,
    /// The term of the last applied entry.
    pub term: u64,
    /// The revision of the last applied command.
    pub revision: Revision,
    /// The timestamp of the last applied entry.
    pub moment: Moment,
    /// The time at which the next timer expires.
    pub due: Option<Moment>,
    /// The current feature level.
    pub level: FeatureLevel,
}

impl Position {
    fn of(ledger: &Ledger, Last { index, term }: Last) -> Self {
        Self {
            index,
            term,
            revision: ledger.revision(),
            moment: ledger.moment(),
            due: ledger.next_due(),
            level: ledger.level(),
        }
    }
}

/// The state that readers see.
pub(crate) struct Published {
    state: Mutex<State>,
    position: watch::Sender<Position>,
    /// The buffer of recent events.
    pub ring: Ring,
    contact: Mutex<Contact>,
}

/// The replicated state, and a cached view if one was requested since the last change.
///
/// Views share records with the state, which must copy what it modifies while one is held. So views
/// are created on demand, and a follower without readers copies nothing.
struct State {
    ledger: Ledger,
    view: Option<Arc<View>>,
}

/// Tracks the view's freshness: when a leader was last confirmed, and what was committed by then.
#[derive(Clone, Copy, Debug, Default)]
struct Contact {
    /// The latest time at which this state is known to have included everything committed.
    fresh: Option<Instant>,
    /// A later confirmation, with the index that must be applied before it counts.
    pending: Option<(Instant, u64)>,
}

impl Published {
    /// Publishes a node's initial state.
    pub fn new(ledger: Ledger, last: Last, bounds: RingBounds) -> Self {
        let ring = Ring::new(bounds, ledger.revision());
        Self {
            position: watch::Sender::new(Position::of(&ledger, last)),
            state: Mutex::new(State { ledger, view: None }),
            ring,
            contact: Mutex::default(),
        }
    }

    /// Returns the newest view. Blocks while an entry is being applied.
    pub fn view(&self) -> Arc<View> {
        let State { ledger, view } = &mut *self.lock();
        Arc::clone(view.get_or_insert_with(|| Arc::new(ledger.clone())))
    }

    /// Reads the state under its lock. Cheaper than a view, which forces later writes to copy.
    pub fn tell<T>(&self, of: impl FnOnce(&Ledger) -> T) -> T {
        of(&self.lock().ledger)
    }

    /// Modifies the state atomically. Only the state machine calls this.
    pub fn change<T>(&self, change: impl FnOnce(&mut Ledger) -> T) -> T {
        let State { ledger, view } = &mut *self.lock();
        *view = None;
        change(ledger)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns the current position.
    pub fn position(&self) -> Position {
        *self.position.borrow()
    }

    /// Subscribes to changes of the position.
    pub fn positions(&self) -> watch::Receiver<Position> {
        self.position.subscribe()
    }

    /// Notifies waiters that all entries up to `last` have been applied.
    pub fn moved(&self, last: Last) {
        let position = Position::of(&self.lock().ledger, last);
        self.position.send_replace(position);
        let mut contact = self.contact.lock().unwrap_or_else(PoisonError::into_inner);
        contact.settle(position.index);
    }

    /// Records that a quorum confirmed, after `began`, that `committed` was the last committed
    /// entry.
    pub fn confirmed(&self, began: Instant, committed: u64) {
        let applied = self.position().index;
        let mut contact = self.contact.lock().unwrap_or_else(PoisonError::into_inner);
        // Keep an earlier pending confirmation. If it were always replaced, a lagging node would
        // never complete one.
        contact.pending.get_or_insert((began, committed));
        contact.settle(applied);
        if applied >= committed {
            contact.fresh = contact.fresh.max(Some(began));
        }
    }

    /// Returns the view's maximum staleness, or `None` if no leader was ever confirmed.
    pub fn age(&self, now: Instant) -> Option<Duration> {
        let contact = self.contact.lock().unwrap_or_else(PoisonError::into_inner);
        contact.fresh.map(|fresh| now.saturating_duration_since(fresh))
    }
}

impl Contact {
    fn settle(&mut self, applied: u64) {
        if let Some((at, committed)) = self.pending
            && applied >= committed
        {
            self.fresh = self.fresh.max(Some(at));
            self.pending = None;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn view_age_is_that_of_the_last_applied_confirmation() {
        let bounds = RingBounds::default();
        let published = Published::new(Ledger::new(1), Last::default(), bounds);
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        assert_eq!(published.age(at(0)), None);
        published.confirmed(at(1), 0);
        assert_eq!(published.age(at(2)), Some(Duration::from_secs(1)));
        // The node lags: 5 entries are committed, and none is applied.
        published.confirmed(at(3), 5);
        published.confirmed(at(4), 9);
        assert_eq!(published.age(at(4)), Some(Duration::from_secs(3)));
        published.moved(Last { index: 5, term: 1 });
        assert_eq!(published.age(at(4)), Some(Duration::from_secs(1)));
        published.confirmed(at(5), 5);
        assert_eq!(published.age(at(5)), Some(Duration::ZERO));
    }
}
