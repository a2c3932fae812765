//! Indexes the journal incrementally.

use super::error::HistoryError;
use super::lookup::BatchLocation;
use super::pruned_prefix::PrunedPrefix;
use super::tree::TreeState;
use super::{AuditTrailKey, History, key};
use crate::codec::{decode_events, encode_events};
use ledger::model::{Moment, Revision};
use ledger::{Event, EventKind};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;
use store::StoreError;
use store::index::{Change, Index, IndexError, IndexedPosition, Row, Span};
use store::journal::{Batch, JournalReader, next_chain_head};

/// The rate limit for an index that is catching up, so that it does not starve other work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct IndexingRate {
    /// The average number of events to index per second.
    pub events_per_second: u32,
    /// One indexing step ends once the number of events plus the number of journal batches that it
    /// has read reaches this limit. A batch is never split between steps.
    pub events_per_step: usize,
}

impl Default for IndexingRate {
    fn default() -> Self {
        Self { events_per_second: 500_000, events_per_step: 1_024 }
    }
}

impl IndexingRate {
    /// Returns the time to sleep after a step of this many events.
    #[must_use]
    pub fn sleep_after(&self, events: usize) -> Duration {
        let events = u32::try_from(events).unwrap_or(u32::MAX);
        Duration::from_secs(1) * events / self.events_per_second.max(1)
    }
}

/// The result of one indexing step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepResult {
    /// The number of events indexed.
    pub events: usize,
    /// The revision that the index has reached.
    pub revision: u64,
    /// The number of revisions by which the index lags the journal's durable end.
    pub revisions_behind: u64,
    /// Whether the index was discarded and is being rebuilt.
    pub rebuilt: bool,
}

/// Reads new journal batches and adds their events to the history index, one step at a time. The
/// caller sleeps between steps as [`IndexingRate`] specifies, and waits for new entries once the
/// index has caught up.
pub struct JournalFollower {
    pub(super) history: Arc<History>,
    pub(super) rate: IndexingRate,
    /// A buffer for one step's index changes; it is empty between steps. It is reused, because
    /// having the OS zero such a large allocation for each step would cost as much as the step
    /// itself.
    changes: Vec<Change>,
    /// The gap that is being filled, and its rows that have not been stored yet.
    pub(super) repair: Option<(Span, PendingChanges)>,
}

impl JournalFollower {
    /// Creates the follower that indexes the journal into `history`. Each `History` must have only
    /// one follower.
    #[must_use]
    pub const fn new(history: Arc<History>, rate: IndexingRate) -> Self {
        Self { history, rate, changes: Vec::new(), repair: None }
    }

    /// Performs one indexing step: indexes the next events of the journal, or first opens or
    /// initialises the index. Discards an index that is unusable or does not match the journal.
    ///
    /// # Errors
    /// Fails if the journal cannot be read or an index operation fails. The next step retries.
    pub fn step(&mut self, journal: &JournalReader) -> Result<StepResult, HistoryError> {
        self.history.set_journal(journal);
        if self.history.needs_rebuild.load(Ordering::Relaxed) {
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
            Err(HistoryError::Index(error @ IndexError::Store(StoreError::DiskFull { .. }))) => {
                // Close the index, so that the next step reopens it. That also frees the space of
                // its unfinished merges.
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
    pub fn rebuild(&mut self, journal: &JournalReader) -> Result<StepResult, HistoryError> {
        self.repair = None;
        self.history.replace(|storage| Ok(storage.recreate()?))?;
        let revisions_behind = journal.end().revision;
        Ok(StepResult { events: 0, revision: 0, revisions_behind, rebuilt: true })
    }

    /// Performs one indexing step, opening the index first if needed. Returns `None` if the index
    /// does not match the journal.
    fn advance(&mut self, journal: &JournalReader) -> Result<Option<StepResult>, HistoryError> {
        if self.history.index().is_none() {
            self.history.replace(|storage| Ok(storage.open()?))?;
        }
        let history = Arc::clone(&self.history);
        let index = history.index();
        let index = index.as_deref().ok_or(HistoryError::NotReady)?;
        let mark = index.mark()?;
        let end = journal.end();
        let pruned = PrunedPrefix::read(index)?;
        // The index is normally pruned before the journal. If the journal has been pruned further,
        // an empty index is initialised from the journal's note (the summary of its pruned
        // batches), and any other index must be rebuilt. If the note cannot be decoded, there is no
        // state to rebuild from, so the index is kept.
        let journal_start = PrunedPrefix::decode(&journal.beginning().note);
        if let Some(journal_start) = &journal_start
            && journal_start.mark.revision > pruned.mark.revision
        {
            if mark != IndexedPosition::GENESIS {
                return Ok(None);
            }
            return self.initialise(index, journal_start, end.revision).map(Some);
        }
        let Some(tree) = TreeState::read(index, mark)? else {
            return Ok(None);
        };
        if end.revision <= mark.revision {
            // After a restart, the journal may end before the last indexed revision until the log
            // has been replayed. That is not a mismatch, so compare the chain heads only when the
            // revisions are equal.
            let matches_journal = end.revision < mark.revision || end.head == mark.head;
            let step = StepResult {
                events: 0,
                revision: mark.revision,
                revisions_behind: 0,
                rebuilt: false,
            };
            return Ok(matches_journal.then_some(step));
        }
        let changes = std::mem::take(&mut self.changes);
        let mut pending = PendingChanges { changes, mark, tree };
        let Some(events) = pending.read(journal, u64::MAX, self.rate.events_per_step)? else {
            return Ok(None);
        };
        pending.changes.push(pending.tree.to_change());
        index.apply_batch(&pending.changes, pending.mark)?;
        history.set_revision(Some(pending.mark.revision));
        pending.changes.clear();
        self.changes = pending.changes;
        let revision = pending.mark.revision;
        let revisions_behind = end.revision.saturating_sub(revision);
        Ok(Some(StepResult { events, revision, revisions_behind, rebuilt: false }))
    }

    /// Initialises an empty index at the journal's start.
    fn initialise(
        &self,
        index: &dyn Index,
        pruned: &PrunedPrefix,
        end: u64,
    ) -> Result<StepResult, HistoryError> {
        let mut changes = pruned.to_changes();
        changes.push(TreeState::from_pruned_prefix(pruned).to_change());
        index.apply_batch(&changes, pruned.mark)?;
        let revision = pruned.mark.revision;
        self.history.set_revision(Some(revision));
        let revisions_behind = end.saturating_sub(revision);
        Ok(StepResult { events: 0, revision, revisions_behind, rebuilt: false })
    }
}

/// Returns whether `batch` continues the hash chain from `mark`, the last indexed position. If it
/// does, the index matches the journal up to that position.
fn continues_chain(batch: &Batch, mark: IndexedPosition) -> bool {
    batch.first == mark.revision + 1
        && next_chain_head(&mark.head, batch.first, batch.last, &batch.payload) == batch.head
}

/// Index changes that have not been stored yet, and the journal position after them.
pub(super) struct PendingChanges {
    pub changes: Vec<Change>,
    pub mark: IndexedPosition,
    pub tree: TreeState,
}

impl PendingChanges {
    /// Adds the next batches, until it reaches revision `through` or has read `work_max` events and
    /// batches. Batches count, because most bed reports change nothing and so have no events.
    /// Returns the number of events, or `None` if the journal does not continue from `self.mark`.
    pub fn read(
        &mut self,
        journal: &JournalReader,
        through: u64,
        work_max: usize,
    ) -> Result<Option<usize>, HistoryError> {
        let mark = self.mark;
        let mut events = 0;
        let mut batch_count = 0;
        let mut batches = journal.read_from(mark.revision + 1);
        while let Some(batch) = batches.next().transpose()? {
            if batch_count == 0 && !continues_chain(&batch, mark) {
                let begins_later = batch.first > mark.revision + 1;
                if begins_later && mark == IndexedPosition::GENESIS {
                    let first = batch.first;
                    let revision = mark.revision;
                    return Err(HistoryError::JournalStartsTooLate { first, revision });
                }
                return Ok(None);
            }
            events += self.add(&batch, batches.last_offset())?;
            batch_count += 1;
            if batch.last >= through || events + batch_count >= work_max {
                break;
            }
        }
        Ok((batch_count > 0).then_some(events))
    }

    /// Adds the batch at `offset` of its segment, and returns the number of its events.
    fn add(&mut self, batch: &Batch, offset: u64) -> Result<usize, HistoryError> {
        let events = decode_events(&batch.payload)
            .map_err(|source| HistoryError::Unreadable { revision: batch.first, source })?;
        for (event, ordinal) in with_ordinals(&events) {
            // An access log searches all of a person's bookings for corrections. Copying these rare
            // events spares it from reading all the others from the journal.
            let is_copied = matches!(event.kind, EventKind::Corrected { .. });
            self.changes.extend(index_keys(event, ordinal).map(|key| {
                let value = if is_copied { encode_index_value(event) } else { Vec::new() };
                Change::Add(Row { key, revision: batch.last, value })
            }));
        }
        let moment = events.last().map(|event| event.moment);
        self.changes.push(BatchLocation { offset, leaf: self.tree.size() }.to_change(batch));
        self.changes.push(self.tree.append(batch, events.len() as u64, moment));
        self.mark = IndexedPosition { revision: batch.last, head: batch.head };
        Ok(events.len())
    }
}

/// Returns a batch's events, each with its index among the events of its revision.
pub(super) fn with_ordinals(events: &[Event]) -> impl Iterator<Item = (&Event, u32)> {
    let mut revision = Revision::ZERO;
    let mut ordinal = 0;
    events.iter().map(move |event| {
        ordinal = if event.revision == revision { ordinal + 1 } else { 0 };
        revision = event.revision;
        (event, ordinal)
    })
}

pub(super) fn encode_index_value(event: &Event) -> Vec<u8> {
    encode_events(std::slice::from_ref(event)).to_vec()
}

/// Returns the index keys of an event.
pub(super) fn index_keys(event: &Event, ordinal: u32) -> impl Iterator<Item = Vec<u8>> {
    let person_key =
        event.kind.person().map(|person| key::person_event_key(person, event.revision, ordinal));
    // A merge event is also indexed under the surviving person, so that a reader of that person's
    // history learns the duplicate's ID, under which the duplicate's events are stored.
    let merged = match event.kind {
        EventKind::PersonsMerged { into, .. } => Some(into),
        EventKind::IdentificationUndone { from, .. } => Some(from),
        _ => None,
    };
    let merged = merged.map(|into| key::person_event_key(into, event.revision, ordinal));
    let commitment = event.kind.commitment();
    let commitment_key =
        commitment.map(|id| key::commitment_event_key(id, event.revision, ordinal));
    let referral = match event.kind {
        EventKind::Referral { referral, .. } => Some(referral),
        _ => None,
    };
    let referral_key = referral.map(|id| key::referral_event_key(id, event.revision, ordinal));
    let mut of_person = None;
    let mut of_facility = None;
    if let (Some(id), EventKind::Granted { person, start, .. }) = (commitment, &event.kind) {
        of_person = person.map(|person| key::person_booking_key(person, event.revision, id));
        let when = if *start == Moment::ZERO { event.moment } else { *start };
        of_facility = event.facility.map(|at| key::facility_booking_key(at, when, id));
    }
    if let EventKind::BookingReassigned { commitment, person } = event.kind {
        of_person = Some(key::person_booking_key(person, event.revision, commitment));
    }
    let trails = AuditTrailKey::for_event(event)
        .map(move |trail| key::trail_event_key(trail, event.revision, ordinal));
    [person_key, merged, commitment_key, referral_key, of_person, of_facility]
        .into_iter()
        .flatten()
        .chain(trails)
}
