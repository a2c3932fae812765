//! An in-memory buffer of recent events, for watchers.

use crate::settings::EventRingLimits;
use ledger::Event;
use ledger::model::{Moment, Revision};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The events of one log entry.
#[derive(Clone, Debug)]
pub struct EventBatch {
    /// The last revision that this batch covers, even if that revision has no events.
    pub last_revision: Revision,
    /// The entry's timestamp.
    pub moment: Moment,
    /// The events, in order.
    pub events: Arc<[Event]>,
}

/// A ring buffer of recent events, limited by count and by bytes.
pub(crate) struct EventRing {
    limits: EventRingLimits,
    state: Mutex<RingState>,
}

struct RingState {
    batches: VecDeque<(EventBatch, usize)>,
    events: usize,
    bytes: usize,
    /// The revision just before the first buffered one.
    base_revision: Revision,
    newest: Revision,
}

/// The result of a lookup in the ring.
pub(crate) enum RingLookup {
    /// The events of the next log entry after the requested revision.
    Next(EventBatch),
    /// There are no later entries.
    UpToDate,
    /// The events right after the requested revision were evicted from the buffer. The value is the
    /// revision after which the buffer now starts.
    Evicted(Revision),
}

impl EventRing {
    /// Creates an empty ring for a state at `revision`.
    pub fn new(limits: EventRingLimits, revision: Revision) -> Self {
        let state = RingState {
            batches: VecDeque::new(),
            events: 0,
            bytes: 0,
            base_revision: revision,
            newest: revision,
        };
        Self { limits, state: Mutex::new(state) }
    }

    /// Adds the next entry's events. `bytes` is their encoded size.
    pub fn push(&self, batch: EventBatch, bytes: usize) {
        let mut state = self.lock();
        assert!(batch.last_revision > state.newest, "revisions increase");
        state.newest = batch.last_revision;
        state.events += batch.events.len();
        state.bytes += bytes;
        state.batches.push_back((batch, bytes));
        // Entries without events use memory too, so the event limit also applies to the number of
        // entries.
        while state.events > self.limits.events
            || state.bytes > self.limits.bytes
            || state.batches.len() > self.limits.events
        {
            let Some((oldest, bytes)) = state.batches.pop_front() else {
                break;
            };
            state.events -= oldest.events.len();
            state.bytes -= bytes;
            state.base_revision = oldest.last_revision;
        }
    }

    /// Clears the ring after the state was replaced by one at `revision`.
    pub fn reset(&self, revision: Revision) {
        let mut state = self.lock();
        state.batches.clear();
        (state.events, state.bytes) = (0, 0);
        (state.base_revision, state.newest) = (revision, revision);
    }

    /// Returns the first entry after a revision.
    pub fn batch_after(&self, revision: Revision) -> RingLookup {
        let state = self.lock();
        if revision >= state.newest {
            return RingLookup::UpToDate;
        }
        if revision < state.base_revision {
            return RingLookup::Evicted(state.base_revision);
        }
        let next = state.batches.partition_point(|(batch, _)| batch.last_revision <= revision);
        match state.batches.get(next) {
            Some((batch, _)) => RingLookup::Next(batch.clone()),
            None => RingLookup::UpToDate,
        }
    }

    /// Returns the newest revision in the ring.
    pub fn newest(&self) -> Revision {
        self.lock().newest
    }

    fn lock(&self) -> MutexGuard<'_, RingState> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn empty_batch(through: u64) -> EventBatch {
        let moment = Moment::from_seconds(through);
        EventBatch { last_revision: Revision(through), moment, events: Arc::new([]) }
    }

    #[test]
    fn lookup_returns_next_entry_or_reports_eviction() {
        let ring = EventRing::new(EventRingLimits { events: 2, bytes: 100 }, Revision(10));
        let text = |revision| match ring.batch_after(Revision(revision)) {
            RingLookup::Next(next) => format!("next {}", next.last_revision),
            RingLookup::UpToDate => String::from("nothing"),
            RingLookup::Evicted(before) => format!("gone {before}"),
        };
        assert_eq!((text(10), text(9)), ("nothing".into(), "gone 10".into()));
        ring.push(empty_batch(12), 10);
        ring.push(empty_batch(15), 10);
        assert_eq!(
            (text(10), text(11), text(12)),
            ("next 12".into(), "next 12".into(), "next 15".into())
        );
        ring.push(empty_batch(16), 10);
        assert_eq!(
            (text(10), text(12), text(16)),
            ("gone 12".into(), "next 15".into(), "nothing".into())
        );
        ring.push(empty_batch(17), 95);
        assert_eq!((text(15), text(16)), ("gone 16".into(), "next 17".into()));
        ring.reset(Revision(40));
        assert_eq!((text(17), ring.newest()), ("gone 40".into(), Revision(40)));
    }
}
