//! What this node shows of the replicated state: the newest view, where it stands, and what
//! happened lately.

use crate::runtime::Instant;
use crate::settings::RingBounds;
use crate::views::ring::Ring;
use ledger::model::{FeatureLevel, Moment, Revision};
use ledger::{Ledger, View};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;

/// The last applied entry; nothing before the first.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Last {
    /// Its index.
    pub index: u64,
    /// The term of the leader that put it there.
    pub term: u64,
}

/// Where the state stands.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Position {
    /// The last applied entry's index.
    pub index: u64,
    /// The term of the leader that put it there.
    pub term: u64,
    /// The last applied command.
    pub revision: Revision,
    /// The last entry's moment.
    pub moment: Moment,
    /// When something falls due next.
    pub due: Option<Moment>,
    /// The feature level in force.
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

/// What is published.
pub(crate) struct Published {
    state: Mutex<State>,
    position: watch::Sender<Position>,
    /// The recent past.
    pub ring: Ring,
    contact: Mutex<Contact>,
}

/// The replicated state, and its picture if somebody has asked for one since it last changed.
///
/// Pictures share their records with the state, which has to copy what it changes as long as one is
/// held. So they are made when they are asked for, and followers, whom nobody asks, copy nothing.
struct State {
    ledger: Ledger,
    view: Option<Arc<View>>,
}

/// When a leader was last confirmed, and what was committed by then.
#[derive(Clone, Copy, Debug, Default)]
struct Contact {
    /// The state here is not older than what was committed then.
    fresh: Option<Instant>,
    /// A later confirmation, and up to where one must have applied for it to count.
    pending: Option<(Instant, u64)>,
}

impl Published {
    /// Publishes the state a node begins with.
    pub fn new(ledger: Ledger, last: Last, bounds: RingBounds) -> Self {
        let ring = Ring::new(bounds, ledger.revision());
        Self {
            position: watch::Sender::new(Position::of(&ledger, last)),
            state: Mutex::new(State { ledger, view: None }),
            ring,
            contact: Mutex::default(),
        }
    }

    /// The newest view. Waits while an entry is being applied.
    pub fn view(&self) -> Arc<View> {
        let State { ledger, view } = &mut *self.lock();
        Arc::clone(view.get_or_insert_with(|| Arc::new(ledger.clone())))
    }

    /// What somebody wants to know of the state at once. Cheaper than a view, which is copied from.
    pub fn tell<T>(&self, of: impl FnOnce(&Ledger) -> T) -> T {
        of(&self.lock().ledger)
    }

    /// Changes the state, for the one who applies what was agreed on: nobody sees it in between.
    pub fn change<T>(&self, change: impl FnOnce(&mut Ledger) -> T) -> T {
        let State { ledger, view } = &mut *self.lock();
        *view = None;
        change(ledger)
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Where it stands.
    pub fn position(&self) -> Position {
        *self.position.borrow()
    }

    /// Tells when it stands elsewhere.
    pub fn positions(&self) -> watch::Receiver<Position> {
        self.position.subscribe()
    }

    /// Tells those who wait that everything up to this entry was applied.
    pub fn moved(&self, last: Last) {
        let position = Position::of(&self.lock().ledger, last);
        self.position.send_replace(position);
        let mut contact = self.contact.lock().unwrap_or_else(PoisonError::into_inner);
        contact.settle(position.index);
    }

    /// A quorum has confirmed, after `began`, that this entry is the last that was committed then.
    pub fn confirmed(&self, began: Instant, committed: u64) {
        let applied = self.position().index;
        let mut contact = self.contact.lock().unwrap_or_else(PoisonError::into_inner);
        // An unsettled earlier one stays: replacing it for ever would never settle anything.
        contact.pending.get_or_insert((began, committed));
        contact.settle(applied);
        if applied >= committed {
            contact.fresh = contact.fresh.max(Some(began));
        }
    }

    /// How old the view may be; none when no leader was ever confirmed.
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
    async fn a_view_is_as_fresh_as_the_confirmation_it_has_caught_up_with() {
        let bounds = RingBounds::default();
        let published = Published::new(Ledger::new(1), Last::default(), bounds);
        let start = Instant::now();
        let at = |seconds| start + Duration::from_secs(seconds);
        assert_eq!(published.age(at(0)), None);
        published.confirmed(at(1), 0);
        assert_eq!(published.age(at(2)), Some(Duration::from_secs(1)));
        // Behind: 5 are committed, and nothing is applied.
        published.confirmed(at(3), 5);
        published.confirmed(at(4), 9);
        assert_eq!(published.age(at(4)), Some(Duration::from_secs(3)));
        published.moved(Last { index: 5, term: 1 });
        assert_eq!(published.age(at(4)), Some(Duration::from_secs(1)));
        published.confirmed(at(5), 5);
        assert_eq!(published.age(at(5)), Some(Duration::ZERO));
    }
}
