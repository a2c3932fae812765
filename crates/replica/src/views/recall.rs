//! Catch-up for watchers that start from an old revision. One thread reads the journal for each of
//! them in turn, so that it blocks neither request handling nor consensus.

use crate::codec;
use crate::limits::{RECALLED_BYTES, RECALLED_ENTRIES};
use crate::runtime::background::{Announcements, Worker};
use crate::views::ring::Happenings;
use ledger::model::Revision;
use std::collections::VecDeque;
use store::journal::{Batches, JournalReader};
use tokio::sync::oneshot;

/// The worker that reads the journal for watchers.
pub(crate) struct Recaller(pub JournalReader);

/// A request for the events after a revision.
pub(crate) struct Wanted {
    pub after: Revision,
    /// The iterator left from this watcher's previous request, if any.
    pub rest: Option<Batches>,
    /// The response channel. It gets `None` if the journal does not continue from that revision.
    pub told: oneshot::Sender<Option<Recalled>>,
}

/// The next entries, at least one, and the iterator from which to continue.
pub(crate) struct Recalled {
    pub entries: VecDeque<Happenings>,
    pub rest: Batches,
}

impl Worker for Recaller {
    type Order = Wanted;

    fn work(&mut self, orders: Vec<Wanted>, announcements: &mut Announcements) {
        for Wanted { after, rest, told } in orders {
            if told.is_closed() {
                continue;
            }
            let recalled = rest.and_then(|rest| recall(rest, after));
            // The journal may have grown since the iterator was created.
            let recalled = recalled.or_else(|| recall(self.0.read_from(after.next().0), after));
            announcements.push(move || drop(told.send(recalled)));
        }
    }
}

fn recall(mut rest: Batches, after: Revision) -> Option<Recalled> {
    let (mut entries, mut bytes, mut told) = (VecDeque::new(), 0, after);
    while entries.len() < RECALLED_ENTRIES && bytes < RECALLED_BYTES {
        let Some(Ok(batch)) = rest.next() else { break };
        // Entries that were pruned meanwhile must not look like a period without events.
        if batch.first > told.next().0 {
            break;
        }
        let Ok(events) = codec::decode_events(&batch.payload) else { break };
        let moment = events.last().map_or_else(Default::default, |event| event.moment);
        (bytes, told) = (bytes + batch.payload.len(), Revision(batch.last));
        entries.push_back(Happenings { through: told, moment, events: events.into() });
    }
    (!entries.is_empty()).then_some(Recalled { entries, rest })
}
