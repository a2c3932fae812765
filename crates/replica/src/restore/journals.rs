//! Recovers from surviving journals: the events after the recovered state, and the history before
//! it.

use super::logs::catch_panic;
use super::{OpenedSource, Recovery, RecoveryError, decode_error};
use crate::codec;
use crate::journal::Page;
use bytes::Bytes;
use ledger::limits::COMMANDS_PER_ENTRY_MAX;
use ledger::model::{Moment, Revision};
use ledger::{EventKind, Journal, LaterChanges, Ledger};
use store::journal::{Batch, JournalEnd, JournalReader, next_chain_head};

/// Returns the revision and hash chain head at which a ledger's journal ends.
pub(super) fn journal_end_of(ledger: &Ledger) -> JournalEnd {
    JournalEnd { revision: ledger.revision().0, head: ledger.journal().head }
}

/// Returns whether a journal's chain includes this revision and head.
fn chain_includes(journal: &JournalReader, position: JournalEnd) -> bool {
    journal.head_at(position.revision) == Some(position.head)
}

/// Returns whether a journal batch's timestamp is after `moment`. Each restore writes one batch
/// without events, and so without a timestamp, to cover the revisions that it skips. Such a batch
/// always counts as after `moment`, because it marks the end of an incarnation.
fn is_batch_after(batch: &Batch, moment: Moment) -> bool {
    let events = codec::decode_events(&batch.payload).unwrap_or_default();
    batch.last - batch.first >= COMMANDS_PER_ENTRY_MAX as u64
        || events.first().is_some_and(|event| event.moment > moment)
}

impl Recovery {
    /// Selects, among the recovery sources, the journal that reaches furthest back before the
    /// checkpoint. A partly downloaded backup comes first: it ends up with the whole history, and
    /// spares copying years of journal before the cluster serves.
    pub(super) fn select_longest_journal(&mut self, opened: &[OpenedSource]) {
        let histories = opened.iter().filter_map(|source| {
            let journal = source.journal.as_ref()?;
            let start = journal.beginning();
            let is_partly_downloaded = source.taken.is_some() && start.is_backfilling();
            let rank = (!is_partly_downloaded, start.base.revision);
            chain_includes(journal, self.journal_base).then_some((rank, journal))
        });
        self.history = histories.min_by_key(|(rank, _)| *rank).map(|(_, journal)| journal.clone());
        self.report.is_history_deferred =
            self.history.as_ref().is_some_and(|journal| journal.beginning().is_backfilling());
        self.report.has_history = self.history.is_some() || self.journal_base.revision == 0;
    }

    /// Replays the most advanced journal that continues the recovered state, up to the time
    /// `until`.
    pub(super) fn replay_journal(
        &mut self,
        opened: &[OpenedSource],
        until: Moment,
    ) -> Result<(), RecoveryError> {
        let journals =
            opened.iter().filter_map(|source| Some((&source.name, source.journal.as_ref()?)));
        let position = journal_end_of(&self.ledger);
        let further = journals
            .filter(|(_, journal)| journal.end().revision > position.revision)
            .filter(|(_, journal)| chain_includes(journal, position));
        let Some((name, journal)) = further.max_by_key(|(_, journal)| journal.end().revision)
        else {
            return Ok(());
        };
        for batch in journal.read_from(position.revision + 1) {
            let replayed = match batch {
                Ok(batch) if until != Moment::MAX && is_batch_after(&batch, until) => break,
                Ok(batch) => self.replay_batch(name, batch)?,
                Err(error) => Err(error.describe()),
            };
            if let Err(problem) = replayed {
                self.report.problems.push(format!("{name}/journal: {problem}"));
                break;
            }
        }
        self.report.journal_revisions = self.ledger.revision().0 - position.revision;
        Ok(())
    }

    /// Replays one journal batch if it is the next in the hash chain. If the batch is not replayed,
    /// the inner `Err` gives the reason.
    fn replay_batch(
        &mut self,
        name: &str,
        batch: Batch,
    ) -> Result<Result<(), String>, RecoveryError> {
        let revision = self.ledger.revision().0;
        let journal = self.ledger.journal();
        let Batch { first, last, head, payload } = batch;
        if first != revision + 1 || next_chain_head(&journal.head, first, last, &payload) != head {
            return Ok(Err(format!("revision {first} does not follow {revision}")));
        }
        let events = codec::decode_events(&payload).map_err(|error| decode_error(name, &error))?;
        let mut ledger = self.ledger.clone();
        let Some(unreplayed) = catch_panic(|| ledger.replay(&events, Revision(last))) else {
            return Ok(Err(format!("revision {first} cannot be replayed")));
        };
        let is_grant = |kind: &EventKind| matches!(kind, EventKind::Granted { .. });
        let lost = unreplayed.iter().filter(|event| !is_grant(&event.kind));
        self.report.lost_events += lost.count() as u64;
        self.unreplayed
            .extend(unreplayed.into_iter().filter(|it| LaterChanges::is_change(it)).cloned());
        let about_bookings = events.iter().filter(|it| LaterChanges::is_about_booking(it));
        self.booking_events.extend(about_bookings.cloned());
        ledger.set_journal_head(Journal { events: journal.events + events.len() as u64, head });
        self.ledger = ledger;
        self.pages.push(Page { first, last, payload: Bytes::from_owner(payload) });
        Ok(Ok(()))
    }
}
