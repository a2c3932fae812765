//! An in-memory buffer of recent events, for watchers.
//!
//! It shares the encoded events with the journal, and decodes an entry's events when the first
//! watcher reads them. So a node without watchers neither copies nor retains decoded events.

use crate::codec;
use crate::journal::Page;
use crate::settings::EventRingLimits;
use bytes::Bytes;
use ledger::Event;
use ledger::model::{Moment, Revision};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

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

/// The events of one log entry, as the ring stores them.
struct StoredBatch {
    last_revision: Revision,
    moment: Moment,
    event_count: usize,
    encoded: Bytes,
    decoded: OnceLock<Arc<[Event]>>,
}

impl StoredBatch {
    fn read(&self) -> EventBatch {
        let decode = || codec::decode_events(&self.encoded).expect("this node encoded the events");
        let events = Arc::clone(self.decoded.get_or_init(|| decode().into()));
        EventBatch { last_revision: self.last_revision, moment: self.moment, events }
    }
}

/// A ring buffer of recent events, limited by count and by bytes.
pub(crate) struct EventRing {
    limits: EventRingLimits,
    state: Mutex<RingState>,
}

struct RingState {
    batches: VecDeque<Arc<StoredBatch>>,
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

    /// Adds the next journal page, which has `event_count` events and the timestamp `moment`.
    pub fn push(&self, page: &Page, event_count: usize, moment: Moment) {
        let last_revision = Revision(page.last);
        let encoded = page.payload.clone();
        let mut state = self.lock();
        assert!(last_revision > state.newest, "revisions increase");
        state.newest = last_revision;
        state.events += event_count;
        state.bytes += encoded.len();
        let decoded = OnceLock::new();
        let batch = StoredBatch { last_revision, moment, event_count, encoded, decoded };
        state.batches.push_back(Arc::new(batch));
        // Entries without events use memory too, so the event limit also applies to the number of
        // entries.
        while state.events > self.limits.events
            || state.bytes > self.limits.bytes
            || state.batches.len() > self.limits.events
        {
            let Some(oldest) = state.batches.pop_front() else {
                break;
            };
            state.events -= oldest.event_count;
            state.bytes -= oldest.encoded.len();
            state.base_revision = oldest.last_revision;
        }
    }

    /// Clears the ring after the state was replaced by one at `revision`.
    pub fn reset(&self, revision: Revision) {
        let mut state = self.lock();
        state.batches.clear();
        state.events = 0;
        state.bytes = 0;
        state.base_revision = revision;
        state.newest = revision;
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
        let next = state.batches.partition_point(|batch| batch.last_revision <= revision);
        let next = state.batches.get(next).cloned();
        // Decode without the lock, which the state machine needs.
        drop(state);
        next.map_or(RingLookup::UpToDate, |batch| RingLookup::Next(batch.read()))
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
    use ledger::EventKind;
    use ledger::model::CommitmentId;

    /// Adds an entry that has `count` events at `revision`, and returns them.
    fn push(ring: &EventRing, revision: u64, count: u64) -> Vec<Event> {
        let moment = Moment::from_seconds(revision);
        let event = |id| Event {
            revision: Revision(revision),
            moment,
            facility: None,
            author: None,
            caller_facility: None,
            policy: None,
            kind: EventKind::Overdue { commitment: CommitmentId(id) },
        };
        let events: Vec<_> = (0..count).map(event).collect();
        let page = Page { first: revision, last: revision, payload: codec::encode_events(&events) };
        ring.push(&page, events.len(), moment);
        events
    }

    fn next_events(ring: &EventRing, after: u64) -> Option<Arc<[Event]>> {
        let RingLookup::Next(batch) = ring.batch_after(Revision(after)) else { return None };
        Some(batch.events)
    }

    #[test]
    fn watchers_share_the_decoded_events() {
        let ring = EventRing::new(EventRingLimits::default(), Revision(10));
        let events = push(&ring, 11, 3);
        let [first, second] = [10, 10].map(|after| next_events(&ring, after).unwrap());
        assert_eq!(*first, events);
        assert!(Arc::ptr_eq(&first, &second));
    }

    #[test]
    fn oldest_entry_is_evicted_beyond_either_limit() {
        let by_events = EventRingLimits { events: 30, bytes: 10_000 };
        for limits in [by_events, EventRingLimits { events: 1_000, bytes: 200 }] {
            let ring = EventRing::new(limits, Revision(10));
            push(&ring, 11, 16);
            assert!(next_events(&ring, 10).is_some(), "{limits:?}");
            push(&ring, 12, 16);
            assert!(next_events(&ring, 10).is_none(), "{limits:?}");
            assert!(next_events(&ring, 11).is_some(), "{limits:?}");
        }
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
        push(&ring, 12, 0);
        push(&ring, 15, 0);
        assert_eq!(
            (text(10), text(11), text(12)),
            ("next 12".into(), "next 12".into(), "next 15".into())
        );
        push(&ring, 16, 0);
        assert_eq!(
            (text(10), text(12), text(16)),
            ("gone 12".into(), "next 15".into(), "nothing".into())
        );
        ring.reset(Revision(40));
        assert_eq!((text(16), ring.newest()), ("gone 40".into(), Revision(40)));
    }
}
