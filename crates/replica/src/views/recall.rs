//! What whoever watches from long ago is told comes from the journal. One thread reads it, some for
//! each in turn, so that neither what is served nor agreement waits for it.

use crate::codec;
use crate::limits::{RECALLED_BYTES, RECALLED_ENTRIES};
use crate::runtime::background::{Announcements, Worker};
use crate::views::ring::Happenings;
use ledger::model::Revision;
use std::collections::VecDeque;
use store::journal::{Batches, JournalReader};
use tokio::sync::oneshot;

/// Reads the journal for those who watch.
pub(crate) struct Recaller(pub JournalReader);

/// Somebody wants to know what came after a revision.
pub(crate) struct Wanted {
    pub after: Revision,
    /// Where reading for them stopped, if it has begun.
    pub rest: Option<Batches>,
    /// None when the journal does not go on from there.
    pub told: oneshot::Sender<Option<Recalled>>,
}

/// The next entries, at least one, and where to go on.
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
            // The journal may have grown since it was opened.
            let recalled = recalled.or_else(|| recall(self.0.read_from(after.next().0), after));
            announcements.push(move || drop(told.send(recalled)));
        }
    }
}

fn recall(mut rest: Batches, after: Revision) -> Option<Recalled> {
    let (mut entries, mut bytes, mut told) = (VecDeque::new(), 0, after);
    while entries.len() < RECALLED_ENTRIES && bytes < RECALLED_BYTES {
        let Some(Ok(batch)) = rest.next() else { break };
        // What was compacted meanwhile must not look as if nothing had happened.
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
