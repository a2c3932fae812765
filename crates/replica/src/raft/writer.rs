//! The log's single writer. It takes all queued requests, writes them in order, syncs once, and
//! then completes them in order. Votes take the same path. No request is completed before the sync
//! that covers it has returned.

use crate::raft::config::Types;
use crate::runtime::background::{Announcements, Worker};
use crate::runtime::fatal::Fatal;
use openraft::storage::LogFlushed;
use std::io;
use std::sync::Arc;
use store::StoreError;
use store::log::{Log, Payload};
use tokio::sync::oneshot;

/// A request to the log writer.
pub(crate) enum Order {
    /// Append entries.
    Append {
        /// The first entry's index.
        first: u64,
        /// The encoded entries.
        entries: Vec<Payload>,
        /// The committed mark, if it has changed.
        committed: Option<Payload>,
        /// The callback to run once the entries are durable.
        flushed: LogFlushed<Types>,
    },
    /// Replace the vote.
    Vote(Payload, Done),
    /// Remove entries from this index on.
    Truncate(u64, Done),
    /// Purge entries up to this index. The payload is the purge mark.
    Purge(u64, Payload, Done),
    /// Sync and respond. This is the last request before the process exits.
    Finish(Done),
}

/// The channel for a request's result.
pub(crate) type Done = oneshot::Sender<Result<(), String>>;

pub(crate) struct Writer {
    log: Log,
    fatal: Arc<dyn Fn(Fatal) + Send + Sync>,
    /// The first failure. Every later request fails too, because the disk's content is unknown.
    failed: Option<String>,
}

/// The work to do once a batch of requests is written.
#[derive(Default)]
struct After {
    waiting: Vec<Waiting>,
    reclaim: bool,
}

enum Waiting {
    Flushed(LogFlushed<Types>),
    Done(Done),
}

impl Writer {
    pub fn new(log: Log, fatal: Arc<dyn Fn(Fatal) + Send + Sync>) -> Self {
        Self { log, fatal, failed: None }
    }

    fn carry_out(&mut self, order: Order, after: &mut After) -> Result<(), StoreError> {
        match order {
            Order::Append { first, entries, committed, flushed } => {
                after.waiting.push(Waiting::Flushed(flushed));
                if let Some(committed) = committed {
                    self.log.save_committed(&committed)?;
                }
                self.log.append(first, &entries)?;
            }
            Order::Vote(vote, done) => {
                after.waiting.push(Waiting::Done(done));
                self.log.save_vote(&vote)?;
            }
            Order::Truncate(index, done) => {
                after.waiting.push(Waiting::Done(done));
                self.log.truncate_from(index)?;
            }
            Order::Purge(index, mark, done) => {
                after.waiting.push(Waiting::Done(done));
                self.log.purge_to(index, &mark)?;
                after.reclaim = true;
            }
            Order::Finish(done) => after.waiting.push(Waiting::Done(done)),
        }
        Ok(())
    }

    fn write(&mut self, orders: Vec<Order>, after: &mut After) -> Result<(), StoreError> {
        let mut result = Ok(());
        for order in orders {
            // After a failure, only collect the remaining callbacks, so that every caller gets the
            // error.
            match &result {
                Ok(()) => result = self.carry_out(order, after),
                Err(_) => after.waiting.push(order.waiting()),
            }
        }
        result?;
        self.log.sync()?;
        if after.reclaim {
            // The purge mark is now durable, so the purged bytes may be deleted.
            self.log.reclaim()?;
        }
        Ok(())
    }
}

impl Order {
    fn waiting(self) -> Waiting {
        match self {
            Self::Append { flushed, .. } => Waiting::Flushed(flushed),
            Self::Vote(_, done)
            | Self::Truncate(_, done)
            | Self::Purge(_, _, done)
            | Self::Finish(done) => Waiting::Done(done),
        }
    }
}

impl Worker for Writer {
    type Order = Order;

    fn work(&mut self, orders: Vec<Order>, announcements: &mut Announcements) {
        let mut after = After::default();
        if self.failed.is_some() {
            after.waiting.extend(orders.into_iter().map(Order::waiting));
        } else if let Err(error) = self.write(orders, &mut after) {
            let reason = error.to_string();
            tracing::error!(%reason, "raft log: write failed");
            self.failed = Some(reason.clone());
            (self.fatal)(Fatal::Disk { reason });
        }
        let result = match &self.failed {
            Some(reason) => Err(reason.clone()),
            None => Ok(()),
        };
        for one in after.waiting {
            let result = result.clone();
            announcements.push(move || one.tell(result));
        }
    }
}

impl Waiting {
    fn tell(self, result: Result<(), String>) {
        match self {
            Self::Flushed(flushed) => flushed.log_io_completed(result.map_err(io::Error::other)),
            // The caller may be gone. The request has been performed regardless.
            Self::Done(done) => drop(done.send(result)),
        }
    }
}
