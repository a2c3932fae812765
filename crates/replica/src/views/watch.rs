//! Streams events after a given revision: from the journal if they are old, then from the ring
//! buffer. A slow consumer is disconnected and gets the revision to resume from.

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

/// Creates watches and limits their number.
#[derive(Clone)]
pub(crate) struct Watchtower {
    published: Arc<Published>,
    journal: JournalReader,
    recall: mpsc::Sender<Wanted>,
    seats: Arc<AtomicUsize>,
    stopping: watch::Receiver<bool>,
}

/// A gap-free stream of the events after a revision, entry by entry.
pub struct Watch {
    tower: Watchtower,
    positions: watch::Receiver<crate::views::published::Position>,
    after: Revision,
    /// Catch-up from the journal, used while the ring buffer does not reach back far enough.
    past: Past,
    /// Whether the watch has reached the ring buffer. Falling behind it after that means the
    /// consumer is too slow.
    present: bool,
    _seat: Seat,
}

/// The state of one watch's catch-up from the journal.
#[derive(Default)]
struct Past {
    /// Entries not yet delivered.
    entries: VecDeque<Happenings>,
    /// The position to continue reading from.
    rest: Option<Batches>,
    /// A read in progress. Stored here so that it survives cancellation of the caller's future.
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

    /// Starts watching the events after a revision.
    ///
    /// # Errors
    /// If the revision is compacted or not yet reached, or there are too many watches.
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
        // A client of an earlier incarnation may have seen events that were lost in the restore.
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

    /// Checks that the journal covers the gap between a revision and the start of the ring buffer.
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
    /// Waits for the next entry's events.
    ///
    /// # Errors
    /// If the consumer was too slow, or this node is stopping.
    pub async fn next(&mut self) -> Result<Happenings, WatchError> {
        loop {
            if *self.tower.stopping.borrow() {
                return Err(WatchError::Stopping);
            }
            // Mark as seen before polling, so that a concurrent update is not missed.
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

    /// Returns the next entry from the journal.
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

/// Returns the entry without its events up to and including revision `after`.
fn from(mut happenings: Happenings, after: Revision) -> Happenings {
    let told = happenings.events.partition_point(|event| event.revision <= after);
    if told > 0 {
        happenings.events = happenings.events[told..].into();
    }
    happenings
}
