//! Recovers from surviving journals: the events after the recovered state, and the history before
//! it.

use super::{Opened, Recovery, RecoveryError, logs::attempt, unread};
use crate::codec;
use crate::journal::Page;
use bytes::Bytes;
use ledger::model::Revision;
use ledger::{Happening, Journal, Ledger};
use store::journal::{Batch, JournalEnd, JournalReader, chain};

/// Returns the end of a ledger's journal.
pub(super) fn end_of(ledger: &Ledger) -> JournalEnd {
    JournalEnd { revision: ledger.revision().0, head: ledger.journal().head }
}

/// Returns whether a journal's chain includes this revision and head.
fn passes(journal: &JournalReader, here: JournalEnd) -> bool {
    if journal.beginning().base == here {
        return true;
    }
    let batch = journal.read_from(here.revision).next();
    here.revision > 0
        && batch.is_some_and(|batch| {
            batch.is_ok_and(|batch| (batch.last, batch.head) == (here.revision, here.head))
        })
}

impl Recovery {
    /// Replays the most advanced journal that continues the recovered state. Also selects the
    /// journal with the longest history before the checkpoint.
    pub(super) fn redo(&mut self, opened: &[Opened]) -> Result<(), RecoveryError> {
        let journals = || opened.iter().filter_map(|one| Some((&one.name, one.journal.as_ref()?)));
        let histories = journals().filter(|(_, journal)| passes(journal, self.base));
        let longest = histories.min_by_key(|(_, journal)| journal.beginning().base.revision);
        self.history = longest.map(|(_, journal)| journal.clone());
        self.found.has_history = self.history.is_some() || self.base.revision == 0;

        let here = end_of(&self.ledger);
        let further = journals().filter(|(_, journal)| journal.end().revision > here.revision);
        let further = further.filter(|(_, journal)| passes(journal, here));
        let Some((name, journal)) = further.max_by_key(|(_, journal)| journal.end().revision)
        else {
            return Ok(());
        };
        for batch in journal.read_from(here.revision + 1) {
            let taken = match batch {
                Ok(batch) => self.take(name, batch)?,
                Err(error) => Err(error.finding()),
            };
            if let Err(problem) = taken {
                self.found.problems.push(format!("{name}/journal: {problem}"));
                break;
            }
        }
        self.found.journal_revisions = self.ledger.revision().0 - here.revision;
        Ok(())
    }

    /// Replays one batch if it is the next in the chain. The inner error gives the reason why not.
    fn take(&mut self, name: &str, batch: Batch) -> Result<Result<(), String>, RecoveryError> {
        let (revision, journal) = (self.ledger.revision().0, self.ledger.journal());
        let Batch { first, last, head, payload } = batch;
        if first != revision + 1 || chain(&journal.head, first, last, &payload) != head {
            return Ok(Err(format!("revision {first} does not follow {revision}")));
        }
        let events = codec::decode_events(&payload).map_err(|error| unread(name, &error))?;
        let mut ledger = self.ledger.clone();
        let Some(left) = attempt(|| ledger.redo(&events, Revision(last))) else {
            return Ok(Err(format!("revision {first} cannot be replayed")));
        };
        for event in left {
            match event.happening {
                Happening::Granted { commitment, .. } => {
                    self.found.lost_commitments.push(commitment);
                }
                _ => self.found.lost_events += 1,
            }
        }
        ledger.seal(Journal { events: journal.events + events.len() as u64, head });
        self.ledger = ledger;
        self.pages.push(Page { first, last, payload: Bytes::from_owner(payload) });
        Ok(Ok(()))
    }
}
