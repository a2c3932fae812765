//! An in-memory buffer of recent events, for watchers.

use crate::settings::RingBounds;
use ledger::Event;
use ledger::model::{Moment, Revision};
use std::collections::VecDeque;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

/// The events of one log entry.
#[derive(Clone, Debug)]
pub struct Happenings {
    /// The last revision that this batch covers, even if that revision has no events.
    pub through: Revision,
    /// The entry's timestamp.
    pub moment: Moment,
    /// The events, in order.
    pub events: Arc<[Event]>,
}

/// A ring buffer of recent events, limited by count and by bytes.
pub(crate) struct Ring {
    bounds: RingBounds,
    state: Mutex<State>,
}

struct State {
    batches: VecDeque<(Happenings, usize)>,
    events: usize,
    bytes: usize,
    /// The revision just before the first buffered one.
    before: Revision,
    newest: Revision,
}

/// The result of a lookup in the ring.
pub(crate) enum Found {
    /// The next entry's events.
    Next(Happenings),
    /// There are no later entries.
    Nothing,
    /// The next entry was evicted. The buffer starts after this revision.
    Gone(Revision),
}

impl Ring {
    /// Creates an empty ring for a state at `revision`.
    pub fn new(bounds: RingBounds, revision: Revision) -> Self {
        let state = State {
            batches: VecDeque::new(),
            events: 0,
            bytes: 0,
            before: revision,
            newest: revision,
        };
        Self { bounds, state: Mutex::new(state) }
    }

    /// Adds the next entry's events. `bytes` is their encoded size.
    pub fn push(&self, happenings: Happenings, bytes: usize) {
        let mut state = self.lock();
        assert!(happenings.through > state.newest, "revisions increase");
        state.newest = happenings.through;
        state.events += happenings.events.len();
        state.bytes += bytes;
        state.batches.push_back((happenings, bytes));
        // Entries without events use memory too, so each counts as one.
        while state.events > self.bounds.events
            || state.bytes > self.bounds.bytes
            || state.batches.len() > self.bounds.events
        {
            let Some((oldest, bytes)) = state.batches.pop_front() else {
                break;
            };
            state.events -= oldest.events.len();
            state.bytes -= bytes;
            state.before = oldest.through;
        }
    }

    /// Clears the ring after the state was replaced by one at `revision`.
    pub fn reset(&self, revision: Revision) {
        let mut state = self.lock();
        state.batches.clear();
        (state.events, state.bytes) = (0, 0);
        (state.before, state.newest) = (revision, revision);
    }

    /// Returns the first entry after a revision.
    pub fn after(&self, revision: Revision) -> Found {
        let state = self.lock();
        if revision >= state.newest {
            return Found::Nothing;
        }
        if revision < state.before {
            return Found::Gone(state.before);
        }
        let next = state.batches.partition_point(|(batch, _)| batch.through <= revision);
        match state.batches.get(next) {
            Some((batch, _)) => Found::Next(batch.clone()),
            None => Found::Nothing,
        }
    }

    /// Returns the newest revision in the ring.
    pub fn newest(&self) -> Revision {
        self.lock().newest
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn happenings(through: u64) -> Happenings {
        let moment = Moment::from_seconds(through);
        Happenings { through: Revision(through), moment, events: Arc::new([]) }
    }

    #[test]
    fn lookup_returns_next_entry_or_reports_eviction() {
        let ring = Ring::new(RingBounds { events: 2, bytes: 100 }, Revision(10));
        let text = |revision| match ring.after(Revision(revision)) {
            Found::Next(next) => format!("next {}", next.through),
            Found::Nothing => String::from("nothing"),
            Found::Gone(before) => format!("gone {before}"),
        };
        assert_eq!((text(10), text(9)), ("nothing".into(), "gone 10".into()));
        ring.push(happenings(12), 10);
        ring.push(happenings(15), 10);
        assert_eq!(
            (text(10), text(11), text(12)),
            ("next 12".into(), "next 12".into(), "next 15".into())
        );
        ring.push(happenings(16), 10);
        assert_eq!(
            (text(10), text(12), text(16)),
            ("gone 12".into(), "next 15".into(), "nothing".into())
        );
        ring.push(happenings(17), 95);
        assert_eq!((text(15), text(16)), ("gone 16".into(), "next 17".into()));
        ring.reset(Revision(40));
        assert_eq!((text(17), ring.newest()), ("gone 40".into(), Revision(40)));
    }
}
