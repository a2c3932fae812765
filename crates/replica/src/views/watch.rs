//! Watching what happens from a revision on: first from the journal, if it is long past, then from
//! the ring. A reader that is too slow is cut, with the revision to resume from.

use crate::error::WatchError;
use crate::limits::WATCHERS_MAX;
use crate::views::published::Published;
use crate::views::recall::{Recalled, Wanted};
use crate::views::ring::{Found, Happenings};
use ledger::model::Revision;
use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};
use store::journal::{Batches, JournalReader};
use tokio::sync::{mpsc, oneshot, watch};

/// Where watches begin.
#[derive(Clone)]
pub(crate) struct Watchtower {
    published: Arc<Published>,
    journal: JournalReader,
    recall: mpsc::Sender<Wanted>,
    seats: Arc<AtomicUsize>,
    stopping: watch::Receiver<bool>,
}

/// What happens after a revision, entry by entry, without a gap.
pub struct Watch {
    tower: Watchtower,
    positions: watch::Receiver<crate::views::published::Position>,
    after: Revision,
    /// The journal, while the ring does not reach back far enough.
    past: Past,
    /// Whether the ring was reached: whoever falls out of it again was too slow.
    present: bool,
    _seat: Seat,
}

/// What was read of the journal for one watch.
#[derive(Default)]
struct Past {
    /// Entries that are yet to be told.
    entries: VecDeque<Happenings>,
    /// Where to go on after them.
    rest: Option<Batches>,
    /// More of them are being read. It stays here when whoever watches turns to something else.
    coming: Option<oneshot::Receiver<Option<Recalled>>>,
}

struct Seat(Arc<AtomicUsize>);

impl Drop for Seat {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

impl Watchtower {
    pub fn new(
        published: Arc<Published>,
        journal: JournalReader,
        recall: mpsc::Sender<Wanted>,
        stopping: watch::Receiver<bool>,
    ) -> Self {
        Self { published, journal, recall, seats: Arc::default(), stopping }
    }

    /// Begins to watch what happens after a revision.
    ///
    /// # Errors
    /// When that is not here any more, not here yet, or too many watch.
    pub fn watch(&self, after: Revision) -> Result<Watch, WatchError> {
        let seats = self.seats.fetch_add(1, Ordering::Relaxed);
        let seat = Seat(self.seats.clone());
        if seats >= WATCHERS_MAX {
            return Err(WatchError::TooMany);
        }
        let positions = self.published.positions();
        let newest = self.published.ring.newest();
        if after > newest {
            return Err(WatchError::Ahead { newest });
        }
        // Whoever saw another incarnation may have seen what never happened here.
        let restored = self.published.tell(|view| view.restorations().last().copied());
        if let Some(restored) = restored.filter(|restored| after.0 + 1 < restored.first) {
            return Err(WatchError::Compacted { first: Revision(restored.first) });
        }
        let present = match self.published.ring.after(after) {
            Found::Gone(before) => self.leads_here(after, before).map(|()| false)?,
            Found::Next(_) | Found::Nothing => true,
        };
        let past = Past::default();
        Ok(Watch { tower: self.clone(), positions, after, past, present, _seat: seat })
    }

    /// Whether the journal still has what came after a revision, up to where the ring begins.
    fn leads_here(&self, after: Revision, before: Revision) -> Result<(), WatchError> {
        let kept = Revision(self.journal.beginning().base.revision);
        if kept > after {
            return Err(WatchError::Compacted { first: kept.next() });
        }
        let leads = self.journal.end().revision > after.0;
        leads.then_some(()).ok_or(WatchError::Compacted { first: before.next() })
    }
}

impl Watch {
    /// What happens next; waits for it.
    ///
    /// # Errors
    /// When the reader was too slow, or this node stops.
    pub async fn next(&mut self) -> Result<Happenings, WatchError> {
        loop {
            if *self.tower.stopping.borrow() {
                return Err(WatchError::Stopping);
            }
            // Seen before looking, so that nothing that comes meanwhile is slept through.
            self.positions.borrow_and_update();
            if let Some(next) = self.look().await? {
                self.after = next.through;
                return Ok(next);
            }
            tokio::select! {
                changed = self.positions.changed() => {
                    if changed.is_err() {
                        return Err(WatchError::Stopping);
                    }
                }
                changed = self.tower.stopping.changed() => {
                    if changed.is_err() {
                        return Err(WatchError::Stopping);
                    }
                }
            }
        }
    }

    async fn look(&mut self) -> Result<Option<Happenings>, WatchError> {
        match self.tower.published.ring.after(self.after) {
            Found::Nothing => Ok(None),
            Found::Next(next) => {
                self.past = Past::default();
                self.present = true;
                Ok(Some(from(next, self.after)))
            }
            Found::Gone(_) if self.present => Err(WatchError::Slow { resume: self.after }),
            Found::Gone(before) => self.recall(before).await.map(Some),
        }
    }

    /// The next entry from the journal.
    async fn recall(&mut self, before: Revision) -> Result<Happenings, WatchError> {
        let past = &mut self.past;
        loop {
            if let Some(next) = past.entries.pop_front() {
                return Ok(from(next, self.after));
            }
            let Some(coming) = &mut past.coming else {
                let line = self.tower.recall.reserve().await.map_err(|_| WatchError::Stopping)?;
                let (told, coming) = oneshot::channel();
                line.send(Wanted { after: self.after, rest: past.rest.take(), told });
                past.coming = Some(coming);
                continue;
            };
            let recalled = coming.await.map_err(|_| WatchError::Stopping)?;
            past.coming = None;
            let Recalled { entries, rest } =
                recalled.ok_or(WatchError::Compacted { first: before.next() })?;
            (past.entries, past.rest) = (entries, Some(rest));
        }
    }
}

/// What of an entry is later than a revision inside it.
fn from(mut happenings: Happenings, after: Revision) -> Happenings {
    let told = happenings.events.partition_point(|event| event.revision <= after);
    if told > 0 {
        happenings.events = happenings.events[told..].into();
    }
    happenings
}
