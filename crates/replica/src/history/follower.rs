//! Indexes the journal incrementally.

use super::error::HistoryError;
use super::stump::Stump;
use super::tree::Trunk;
use super::{History, Trail, key, trail};
use crate::codec::{decode_events, encode_events};
use ledger::model::{Moment, Revision};
use ledger::{Event, Happening};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use store::StoreError;
use store::index::{Change, Index, IndexError, Mark};
use store::journal::{Batch, JournalReader, chain};

/// The rate limit for an index that is catching up, so that it does not starve other work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pace {
    /// The average number of events to index per second.
    pub events_per_second: u32,
    /// The number of events plus entries after which a step ends. An entry's events are never
    /// split.
    pub events_per_step: usize,
}

impl Default for Pace {
    fn default() -> Self {
        Self { events_per_second: 20_000, events_per_step: 1_024 }
    }
}

impl Pace {
    /// Returns the time to sleep after a step of this many events.
    #[must_use]
    pub fn rest(&self, events: usize) -> Duration {
        let events = u32::try_from(events).unwrap_or(u32::MAX);
        Duration::from_secs(1) * events / self.events_per_second.max(1)
    }
}

/// The result of one indexing step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Step {
    /// The number of events indexed.
    pub events: usize,
    /// The revision that the index has reached.
    pub revision: u64,
    /// The number of revisions by which the index lags the journal's durable end.
    pub behind: u64,
    /// Whether the index was discarded and is being rebuilt.
    pub renewed: bool,
}

/// Indexes the journal step by step. Its driver sleeps between steps as [`Pace`] specifies, and
/// waits for new entries once it has caught up.
pub struct Follower {
    pub(super) history: Arc<History>,
    pub(super) pace: Pace,
    /// A buffer that is empty between steps. It is reused, because having the OS zero such a large
    /// allocation for each step would cost as much as the step itself.
    changes: Vec<Change>,
}

impl Follower {
    /// Creates the follower of a history. Each history must have only one.
    #[must_use]
    pub const fn new(history: Arc<History>, pace: Pace) -> Self {
        Self { history, pace, changes: Vec::new() }
    }

    /// Indexes some events, or prepares the index for that. Discards an index that is unusable or
    /// does not match the journal.
    ///
    /// # Errors
    /// Fails if the journal cannot be read or an index operation fails. The next step retries.
    pub fn step(&mut self, journal: &JournalReader) -> Result<Step, HistoryError> {
        if self.history.suspect.load(Ordering::Relaxed) {
            tracing::warn!("history: index is unreadable; rebuilding it");
            return self.rebuild(journal);
        }
        match self.advance(journal) {
            Ok(Some(step)) => Ok(step),
            Ok(None) => self.rebuild(journal),
            Err(HistoryError::Index(error @ IndexError::Unusable { .. })) => {
                tracing::warn!(%error, "history: index is unusable; rebuilding it");
                self.rebuild(journal)
            }
            Err(HistoryError::Index(error @ IndexError::Store(StoreError::Full { .. }))) => {
                // After a failed write, sled writes nothing more even if space is freed, and its
                // memory may be ahead of its files.
                self.history.close();
                Err(error.into())
            }
            Err(error) => Err(error),
        }
    }

    /// Discards the index. The following steps rebuild it from the journal's start.
    ///
    /// # Errors
    /// Fails if a new index cannot be created.
    pub fn rebuild(&mut self, journal: &JournalReader) -> Result<Step, HistoryError> {
        self.history.replace(|room| Ok(room.renew()?))?;
        let behind = journal.end().revision;
        Ok(Step { events: 0, revision: 0, behind, renewed: true })
    }

    /// Performs one step. Returns `None` if the index does not match the journal.
    fn advance(&mut self, journal: &JournalReader) -> Result<Option<Step>, HistoryError> {
        if self.history.index().is_none() {
            self.history.replace(|room| Ok(room.open()?))?;
        }
        let history = Arc::clone(&self.history);
        let index = history.index();
        let index = index.as_deref().ok_or(HistoryError::NotReady)?;
        let mark = index.mark()?;
        let end = journal.end();
        let stump = Stump::read(index)?;
        // The index must be pruned before the journal. If the journal's note cannot be decoded,
        // there is no state to rebuild from.
        let begun = Stump::decode(&journal.beginning().note);
        if begun.as_ref().is_some_and(|begun| begun.mark.revision > stump.mark.revision) {
            return match begun.filter(|_| mark == Mark::GENESIS) {
                Some(begun) => Self::begin(index, &begun, end.revision).map(Some),
                None => Ok(None),
            };
        }
        let filled = trail::fill_in(index, journal, self.pace.events_per_step)?;
        let unfilled = mark.revision.saturating_sub(trail::complete(index)?);
        if end.revision <= mark.revision {
            // After a restart, the journal may still be catching up to the index's mark.
            let agrees = end.revision < mark.revision || end.head == mark.head;
            let step =
                Step { events: filled, revision: mark.revision, behind: unfilled, renewed: false };
            return Ok(agrees.then_some(step));
        }
        let Some(trunk) = Trunk::read(index, mark)? else {
            return Ok(None);
        };
        let Some(mut taken) = self.take(journal, mark, trunk)? else {
            return Ok(None);
        };
        taken.changes.extend((unfilled == 0).then(|| trail::note(taken.mark.revision)));
        index.apply_batch(&taken.changes, taken.mark)?;
        taken.changes.clear();
        self.changes = taken.changes;
        let (events, revision) = (taken.events + filled, taken.mark.revision);
        let behind = end.revision.saturating_sub(revision).max(unfilled);
        Ok(Some(Step { events, revision, behind, renewed: false }))
    }

    /// Initialises an empty index at the journal's start.
    fn begin(index: &dyn Index, stump: &Stump, end: u64) -> Result<Step, HistoryError> {
        index.apply_batch(&[stump.change(), Trunk::on(stump).change()], stump.mark)?;
        let revision = stump.mark.revision;
        let behind = end.saturating_sub(revision);
        Ok(Step { events: 0, revision, behind, renewed: false })
    }

    /// Reads batches after the mark. Returns `None` if the journal does not continue from it.
    fn take(
        &mut self,
        journal: &JournalReader,
        mark: Mark,
        trunk: Trunk,
    ) -> Result<Option<Taken>, HistoryError> {
        let changes = std::mem::take(&mut self.changes);
        let mut taken = Taken { changes, events: 0, batches: 0, mark, trunk };
        for batch in journal.read_from(mark.revision + 1) {
            let batch = batch?;
            if taken.batches == 0 && !continues(&batch, mark) {
                let begins_later = batch.first > mark.revision + 1;
                if begins_later && mark == Mark::GENESIS {
                    let (first, revision) = (batch.first, mark.revision);
                    return Err(HistoryError::JournalBegins { first, revision });
                }
                return Ok(None);
            }
            taken.add(&batch)?;
            if taken.events + taken.batches >= self.pace.events_per_step {
                break;
            }
        }
        taken.changes.push(taken.trunk.change());
        Ok((taken.batches > 0).then_some(taken))
    }
}

/// Returns whether a batch continues the hash chain from the mark, which shows that the mark is on
/// the chain.
fn continues(batch: &Batch, mark: Mark) -> bool {
    batch.first == mark.revision + 1
        && chain(&mark.head, batch.first, batch.last, &batch.payload) == batch.head
}

/// The index changes collected in one step.
struct Taken {
    changes: Vec<Change>,
    events: usize,
    /// The number of batches read. They count as work too, because most reports change nothing and
    /// give batches without events.
    batches: usize,
    mark: Mark,
    trunk: Trunk,
}

impl Taken {
    fn add(&mut self, batch: &Batch) -> Result<(), HistoryError> {
        let events = decode_events(&batch.payload)
            .map_err(|source| HistoryError::Unreadable { revision: batch.first, source })?;
        for (event, place) in placed(&events) {
            self.changes.extend(keys(event, place).map(|(key, has_value)| {
                let value = if has_value { value_of(event) } else { Vec::new() };
                Change::Put { key, value }
            }));
        }
        let moment = events.last().map(|event| event.moment);
        self.changes.push(self.trunk.grow(batch, events.len() as u64, moment));
        self.events += events.len();
        self.batches += 1;
        self.mark = Mark { revision: batch.last, head: batch.head };
        Ok(())
    }
}

/// Returns a batch's events, each with its index among the events of its revision.
pub(super) fn placed(events: &[Event]) -> impl Iterator<Item = (&Event, u32)> {
    let (mut revision, mut place) = (Revision::ZERO, 0);
    events.iter().map(move |event| {
        place = if event.revision == revision { place + 1 } else { 0 };
        revision = event.revision;
        (event, place)
    })
}

pub(super) fn value_of(event: &Event) -> Vec<u8> {
    encode_events(std::slice::from_ref(event)).to_vec()
}

/// Returns an event's index keys, each with whether the event is stored as its value.
pub(super) fn keys(event: &Event, place: u32) -> impl Iterator<Item = (Vec<u8>, bool)> {
    let seen = event.happening.person().map(|who| (key::seen(who, event.revision, place), true));
    // A merge is also indexed under the surviving person, which leads to the ID that has the
    // remaining events.
    let merged = match event.happening {
        Happening::PersonsMerged { into, .. } => Some(into),
        _ => None,
    };
    let merged = merged.map(|into| (key::seen(into, event.revision, place), true));
    let commitment = event.happening.commitment();
    let own = commitment.map(|id| (key::event(id, event.revision, place), true));
    let referral = match event.happening {
        Happening::Referral { referral, .. } => Some(referral),
        _ => None,
    };
    let story = referral.map(|id| (key::referral(id, event.revision, place), true));
    let (mut of_person, mut of_facility) = (None, None);
    if let (Some(id), Happening::Granted { person, start, .. }) = (commitment, &event.happening) {
        of_person = person.map(|person| (key::person(person, event.revision, id), false));
        let when = if *start == Moment::ZERO { event.moment } else { *start };
        of_facility = event.facility.map(|at| (key::facility(at, when, id), false));
    }
    let trails = Trail::of(event).map(move |one| (key::trail(one, event.revision, place), true));
    [seen, merged, own, story, of_person, of_facility].into_iter().flatten().chain(trails)
}
