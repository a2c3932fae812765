//! The log's single writer. It takes all queued requests, writes them in order, syncs once, and
//! then completes them in order. Votes take the same path. No request is completed before the sync
//! that covers it has returned.

use crate::histogram::DurationHistogram;
use crate::runtime::background::{Completions, Worker};
use crate::runtime::clock::Clock;
use crate::runtime::fatal::Fatal;
use std::sync::Arc;
use store::StoreError;
use store::log::{Log, Payload};
use tokio::sync::oneshot;

/// A request to the log writer.
pub(crate) enum Request {
    /// Append entries.
    Append {
        /// The first entry's index.
        first: u64,
        /// The encoded entries.
        entries: Vec<Payload>,
        /// The encoded ID of the last committed entry, if it has changed.
        committed: Option<Payload>,
        /// Called with the result once the entries are durable.
        done: Callback,
    },
    /// Replace the vote.
    Vote(Payload, ReplySender),
    /// Remove entries from this index on.
    Truncate(u64, ReplySender),
    /// Purge entries up to this index. The payload is the encoded log ID of the last purged entry.
    Purge(u64, Payload, ReplySender),
    /// Sync and respond. This is the last request before the process exits.
    Finish(ReplySender),
}

/// The channel for a request's result.
pub(crate) type ReplySender = oneshot::Sender<Result<(), String>>;

/// A function that receives a request's result.
pub(crate) type Callback = Box<dyn FnOnce(Result<(), String>) + Send>;

fn reply_to(sender: ReplySender) -> Callback {
    // The caller may be gone. The request has been performed regardless.
    Box::new(move |result| drop(sender.send(result)))
}

pub(crate) struct LogWriter {
    log: Log,
    on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
    /// The first failure. Every later request fails too, because the disk's content is unknown.
    first_failure: Option<String>,
    /// The clock that times each sync, and the histogram that counts them.
    sync_timer: Option<(Arc<dyn Clock>, Arc<DurationHistogram>)>,
}

/// The work to do once a batch of requests is written.
#[derive(Default)]
struct BatchState {
    replies: Vec<Callback>,
    needs_reclaim: bool,
}

impl LogWriter {
    pub fn new(log: Log, on_fatal: Arc<dyn Fn(Fatal) + Send + Sync>) -> Self {
        Self { log, on_fatal, first_failure: None, sync_timer: None }
    }

    /// Makes the writer record how long each sync takes.
    pub fn with_sync_timer(self, clock: Arc<dyn Clock>, syncs: Arc<DurationHistogram>) -> Self {
        Self { sync_timer: Some((clock, syncs)), ..self }
    }

    fn sync(&mut self) -> Result<(), StoreError> {
        let Some((clock, syncs)) = &self.sync_timer else { return self.log.sync() };
        let start = clock.monotonic();
        self.log.sync()?;
        syncs.record(clock.monotonic().saturating_sub(start));
        Ok(())
    }

    fn handle(&mut self, request: Request, batch: &mut BatchState) -> Result<(), StoreError> {
        match request {
            Request::Append { first, entries, committed, done } => {
                batch.replies.push(done);
                if let Some(committed) = committed {
                    self.log.save_committed(&committed)?;
                }
                self.log.append(first, &entries)?;
            }
            Request::Vote(vote, done) => {
                batch.replies.push(reply_to(done));
                self.log.save_vote(&vote)?;
            }
            Request::Truncate(index, done) => {
                batch.replies.push(reply_to(done));
                self.log.truncate_from(index)?;
            }
            Request::Purge(index, mark, done) => {
                batch.replies.push(reply_to(done));
                self.log.purge_to(index, &mark)?;
                batch.needs_reclaim = true;
            }
            Request::Finish(done) => batch.replies.push(reply_to(done)),
        }
        Ok(())
    }

    fn write(&mut self, requests: Vec<Request>, batch: &mut BatchState) -> Result<(), StoreError> {
        let mut result = Ok(());
        for request in requests {
            // After a failure, only collect the remaining replies, so that every caller gets the
            // error.
            match &result {
                Ok(()) => result = self.handle(request, batch),
                Err(_) => batch.replies.push(request.into_reply()),
            }
        }
        result?;
        self.sync()?;
        if batch.needs_reclaim {
            // The record of the purge is now durable, so the purged entries may be deleted from
            // disk.
            self.log.reclaim()?;
        }
        Ok(())
    }
}

impl Request {
    fn into_reply(self) -> Callback {
        match self {
            Self::Append { done, .. } => done,
            Self::Vote(_, done)
            | Self::Truncate(_, done)
            | Self::Purge(_, _, done)
            | Self::Finish(done) => reply_to(done),
        }
    }
}

impl Worker for LogWriter {
    type Request = Request;

    fn work(&mut self, requests: Vec<Request>, completions: &mut Completions) {
        let mut batch = BatchState::default();
        if self.first_failure.is_some() {
            batch.replies.extend(requests.into_iter().map(Request::into_reply));
        } else if let Err(error) = self.write(requests, &mut batch) {
            let reason = error.to_string();
            tracing::error!(%reason, "raft log: write failed");
            self.first_failure = Some(reason.clone());
            (self.on_fatal)(Fatal::DiskFailed { reason });
        }
        let result = match &self.first_failure {
            Some(reason) => Err(reason.clone()),
            None => Ok(()),
        };
        for done in batch.replies {
            let result = result.clone();
            completions.push(move || done(result));
        }
    }
}
