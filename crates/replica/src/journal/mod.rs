//! The journal's single writer. Applying log entries waits for the writer only if the writer's
//! queue is full. A checkpoint waits until the journal is durable up to the checkpoint's revision.

pub(crate) mod leaves;

use crate::codec;
use crate::limits::{JOURNAL_BATCH_BYTES, JOURNAL_WRITE_INTERVAL};
use crate::runtime::background::{Completions, Worker};
use crate::runtime::fatal::Fatal;
use bytes::Bytes;
use ledger::{Event, Ledger};
use std::sync::Arc;
use std::time::Duration;
use store::StoreError;
use store::journal::{BackfillStep, Batch, Head, Journal, JournalStart, next_chain_head};
use tokio::sync::oneshot;

/// A request to the journal writer.
pub(crate) enum Request {
    /// Append the events of an entry.
    Append(Page),
    /// Sync the journal to disk, and respond with its last revision and the head of its hash chain.
    Sync(oneshot::Sender<Result<(u64, Head), String>>),
    /// Sync without responding.
    BackgroundSync,
    /// Prune the oldest segments through this revision, and store the given summary of the pruned
    /// batches.
    Remove(u64, Vec<u8>),
    /// Discard the whole journal and continue from this starting point, which was received from
    /// another node.
    Reset(JournalStart),
    /// Extend the journal backwards after a restore, and respond with the result.
    Backfill(Box<BackfillStep>, oneshot::Sender<Result<(), StoreError>>),
}

/// One journal batch: the events of one log entry, or part of them if there are very many.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Page {
    /// The page's first revision.
    pub first: u64,
    /// The page's last revision.
    pub last: u64,
    /// The encoded events.
    pub payload: Bytes,
}

impl From<Batch> for Page {
    fn from(batch: Batch) -> Self {
        Self { first: batch.first, last: batch.last, payload: Bytes::from_owner(batch.payload) }
    }
}

impl Page {
    /// Splits an entry's events into pages of at most `bytes_max` bytes; usually there is one.
    /// Splits fall between revisions and are the same on every node. The events of one revision
    /// always stay together.
    pub fn split(
        first: u64,
        last: u64,
        mut events: Vec<Event>,
        bytes_max: usize,
    ) -> Vec<(Self, Vec<Event>)> {
        let payload = codec::encode_events(&events);
        let middle = events.get(events.len() / 2).map_or(first, |event| event.revision.0);
        if payload.len() <= bytes_max || first == last {
            return vec![(Self { first, last, payload }, events)];
        }
        let next = middle.clamp(first + 1, last);
        let later = events.split_off(events.partition_point(|event| event.revision.0 < next));
        let mut pages = Self::split(first, next - 1, events, bytes_max);
        pages.extend(Self::split(next, last, later, bytes_max));
        pages
    }
}

/// Splits the events of the log entry just applied into pages, and extends the ledger's hash chain
/// with those pages. `commands` is the number of commands in that entry.
pub(crate) fn split_and_chain_events(
    ledger: &mut Ledger,
    commands: usize,
    events: Vec<Event>,
) -> Vec<(Page, Vec<Event>)> {
    let last = ledger.revision().0;
    let first = last + 1 - commands as u64;
    let pages = Page::split(first, last, events, JOURNAL_BATCH_BYTES);
    for (page, events) in &pages {
        let before = ledger.journal();
        let head = next_chain_head(&before.head, page.first, page.last, &page.payload);
        ledger.set_journal_head(ledger::Journal {
            events: before.events + events.len() as u64,
            head,
        });
    }
    pages
}

pub(crate) struct JournalWriter {
    journal: Journal,
    on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
    first_failure: Option<String>,
}

impl JournalWriter {
    pub fn new(journal: Journal, on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>) -> Self {
        Self { journal, on_fatal, first_failure: None }
    }

    /// Appends a page, unless the journal already has it. A node that fetched the journal from a
    /// peer computes the same pages again when it applies those entries.
    fn append(&mut self, page: &Page) -> Result<(), StoreError> {
        if page.last > self.journal.end().revision {
            self.journal.append(page.first, page.last, &page.payload)?;
        }
        Ok(())
    }

    /// Prunes expired segments. A full disk only postpones this, and duplicate requests are
    /// ignored.
    fn prune_segments(&mut self, through: u64, note: Vec<u8>) -> Result<(), StoreError> {
        match self.journal.remove_through(through, note) {
            Ok(()) => {
                tracing::info!(through, "journal: pruned the oldest segments");
                Ok(())
            }
            Err(StoreError::OutOfOrder { .. }) => Ok(()),
            Err(error @ StoreError::DiskFull { .. }) => {
                tracing::warn!(%error, "journal: failed to prune the oldest segments; will retry");
                Ok(())
            }
            Err(error) => Err(error),
        }
    }

    fn handle(
        &mut self,
        request: Request,
        completions: &mut Completions,
    ) -> Result<(), StoreError> {
        match request {
            Request::Append(page) => self.append(&page)?,
            Request::BackgroundSync => self.journal.sync()?,
            Request::Remove(through, note) => self.prune_segments(through, note)?,
            Request::Reset(beginning) => {
                tracing::info!(
                    revision = beginning.base.revision,
                    "journal: resetting to the start of the leader's journal"
                );
                self.journal.reset_to(beginning)?;
            }
            Request::Backfill(step, done) => match self.journal.commit_backfill(*step) {
                Err(error @ StoreError::SyncFailed { .. }) => return Err(error),
                result => completions.push(move || drop(done.send(result))),
            },
            Request::Sync(done) => {
                let synced = self.journal.sync();
                let end = self.journal.end();
                let result = match &synced {
                    Ok(()) => Ok((end.revision, end.head)),
                    Err(error) => Err(error.to_string()),
                };
                completions.push(move || drop(done.send(result)));
                synced?;
            }
        }
        Ok(())
    }
}

impl Worker for JournalWriter {
    type Request = Request;

    const BATCH_INTERVAL: Duration = JOURNAL_WRITE_INTERVAL;

    fn work(&mut self, requests: Vec<Request>, completions: &mut Completions) {
        for request in requests {
            if let Some(reason) = self.first_failure.clone() {
                if let Request::Sync(done) = request {
                    completions.push(move || drop(done.send(Err(reason))));
                }
                continue;
            }
            if let Err(error) = self.handle(request, completions) {
                let reason = error.to_string();
                tracing::error!(%reason, "journal: write failed");
                self.first_failure = Some(reason.clone());
                (self.on_fatal)(Fatal::DiskFailed { reason });
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use ledger::EventKind;
    use ledger::model::{CommitmentId, Moment, Revision};

    #[test]
    fn large_entry_is_split_between_revisions() {
        let event = |(revision, at): (u64, u64)| Event {
            revision: Revision(revision),
            moment: Moment::from_seconds(1),
            facility: None,
            author: None,
            caller_facility: None,
            policy: None,
            kind: EventKind::Overdue { commitment: CommitmentId(at) },
        };
        // Some revisions have no events, and one has very many.
        let at = [(5, 1), (5, 2), (7, 3), (8, 90), (9, 4), (12, 5)];
        let events: Vec<Event> = at
            .iter()
            .flat_map(|(revision, many)| (0..*many).map(|at| (*revision, at)))
            .map(event)
            .collect();
        let whole = Page::split(5, 13, events.clone(), usize::MAX);
        assert_eq!(whole.len(), 1);
        let bytes_max = whole[0].0.payload.len() / 4;
        let pages = Page::split(5, 13, events.clone(), bytes_max);
        assert!(pages.len() > 2);
        let mut next = 5;
        for (page, events) in &pages {
            assert_eq!(page.first, next);
            next = page.last + 1;
            let within = |event: &Event| (page.first..=page.last).contains(&event.revision.0);
            assert!(events.iter().all(within));
            assert!(page.payload.len() <= bytes_max || page.first == page.last, "{page:?}");
            assert_eq!(codec::decode_events(&page.payload).as_ref(), Ok(events));
        }
        assert_eq!(next, 14);
        let parted: Vec<Event> = pages.into_iter().flat_map(|(_, events)| events).collect();
        assert_eq!(parted, events);
    }
}
