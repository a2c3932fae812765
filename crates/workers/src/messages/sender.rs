//! Sends queued messages by one medium (phone or e-mail). Each medium has its own queue and
//! backoff, so an outage of one does not delay the other.
//!
//! Three stages run concurrently: preparing messages, sending them, and committing their results.

use super::queue::{Priority, Queue};
use super::visit::Visit;
use super::{TASK_NAME, Transport, plan};
use crate::limits::{
    MESSAGE_BATCH, MESSAGE_POLL_INTERVAL, MESSAGE_QUEUE_MAX, MESSAGE_SWEEP_PAUSE, THROTTLING_MAX,
};
use crate::node::Node;
use futures::channel::mpsc::{UnboundedReceiver, UnboundedSender, unbounded};
use futures::{FutureExt, StreamExt};
use ledger::model::{CommitmentId, Medium, Provider, ReceiptStatus};
use ledger::operations::{RecordDelivery, RecordReceipt};
use ledger::{Command, Operation, View};
use notifications::backoff::Backoff;
use notifications::channels::{DeliveryError, redact};
use replica::{Consistency, Instant, Replica};
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::Notify;

/// Sends messages to patients by one medium (phone or e-mail). Its queue is only a cache of the
/// replicated state.
pub(super) struct Sender<'a, T> {
    node: &'a Node,
    transport: &'a T,
    medium: Medium,
    state: Mutex<State>,
    /// Signals a new message, or room to send one.
    wake: Notify,
}

#[derive(Default)]
struct State {
    queue: Queue,
    /// The backoff after an outage, which pauses all messages of this medium.
    backoff: Backoff,
    /// The number of pauses so far. The attempts that were in flight together cause only one.
    pauses: u64,
    /// The retry backoff of each message that failed individually, keyed by visit and message
    /// sequence number.
    deferred: BTreeMap<(CommitmentId, u32), Backoff>,
}

/// One attempt to send a message.
#[derive(Clone, Copy)]
struct Attempt {
    commitment: CommitmentId,
    sequence: u32,
    priority: Priority,
    /// The providers that have given up on the message.
    excluded: u8,
    /// The value of [`State::pauses`] when the attempt started.
    pauses: u64,
}

/// An attempt with its message; `None` if the recipient's address has been removed since.
type Prepared<M> = (Attempt, Option<M>);

/// An attempt with the provider that accepted its message; `None` if all rejected it.
type Completed = (Attempt, Option<Provider>);

impl<'a, T: Transport> Sender<'a, T> {
    pub fn new(node: &'a Node, transport: &'a T, medium: Medium) -> Self {
        Self { node, transport, medium, state: Mutex::default(), wake: Notify::new() }
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Queues a visit if the bit set `media` includes this sender's medium. If the queue is full or
    /// the send fails, the worker's next scan of all bookings offers the visit again.
    pub fn try_enqueue(&self, id: CommitmentId, media: u8, priority: Priority) {
        if media & self.medium as u8 != 0 {
            self.state().queue.push(id, priority);
            self.wake.notify_one();
        }
    }

    /// Discards the queue and the backoff state. Called when this node is not the leader.
    pub fn clear(&self) {
        let mut state = self.state();
        state.queue.clear();
        state.deferred.clear();
        state.backoff = Backoff::default();
    }

    /// Sends the queued messages, forever.
    pub async fn run(&self) {
        // The queue's limit on messages in flight bounds both channels.
        let (prepared, to_send) = unbounded::<Prepared<T::Message>>();
        let (completed, to_commit) = unbounded();
        // Boxed, because the compiler cannot prove that the nested future is `Send`.
        let sending =
            to_send.for_each_concurrent(None, |prepared| self.send(prepared, &completed)).boxed();
        futures::future::join3(self.prepare_all(prepared), sending, self.commit_all(to_commit))
            .await;
    }

    async fn prepare_all(&self, output: UnboundedSender<Prepared<T::Message>>) {
        loop {
            let ids = self.take_batch();
            if ids.is_empty() {
                _ = tokio::time::timeout(MESSAGE_POLL_INTERVAL, self.wake.notified()).await;
                continue;
            }
            // Read linearizably, so that a partitioned leader cannot send from outdated state.
            let deadline = Instant::now() + self.transport.cluster_timeout();
            let view = self.node.replica.read(Consistency::Linearizable, deadline).await.ok();
            for id in ids {
                match view.as_ref().and_then(|view| self.prepare(view, id)) {
                    Some(prepared) => _ = output.unbounded_send(prepared),
                    None => self.finish(id),
                }
            }
        }
    }

    fn take_batch(&self) -> Vec<CommitmentId> {
        let mut state = self.state();
        if state.backoff.next_attempt_at(self.node.clock.now()).is_some() {
            return Vec::new();
        }
        state.queue.take(self.transport.concurrency(self.medium))
    }

    fn finish(&self, id: CommitmentId) {
        self.state().queue.finish(id);
        self.wake.notify_one();
    }

    /// Returns the attempt to make for a visit, if its message is pending and not backing off.
    fn prepare(&self, view: &View, id: CommitmentId) -> Option<Prepared<T::Message>> {
        let visit = Visit::for_commitment(view, id)?;
        let now = self.node.now(view);
        let media = || self.transport.media(view, &visit, now);
        let delivery = plan::sendable_message(view, &visit, self.transport.timing(), &media, now)?;
        let sequence = delivery.message.sequence;
        let backoff = self.state().deferred.get(&(id, sequence)).copied().unwrap_or_default();
        if !delivery.is_pending(self.medium) || backoff.next_attempt_at(now).is_some() {
            return None;
        }
        let attempt = Attempt {
            commitment: id,
            sequence,
            priority: delivery.message.topic.into(),
            excluded: delivery.receipts.unwrap_or_default().undelivered,
            pauses: self.state().pauses,
        };
        Some((attempt, self.transport.compose(view, &visit, delivery.message, self.medium, now)))
    }

    async fn send(&self, prepared: Prepared<T::Message>, output: &UnboundedSender<Completed>) {
        let (attempt, message) = prepared;
        let result = match message {
            Some(message) => self.transport.send(self.medium, message, attempt.excluded).await,
            None => Err(DeliveryError::Rejected { detail: String::new() }),
        };
        match result {
            Ok(_) | Err(DeliveryError::Rejected { .. } | DeliveryError::OptedOut { .. }) => {
                self.reset_backoff(attempt);
                _ = output.unbounded_send((attempt, result.ok()));
                return;
            }
            Err(DeliveryError::Deferred { detail, misconfigured }) => {
                self.defer(attempt, &detail, misconfigured);
            }
            Err(DeliveryError::Unavailable { detail, misconfigured, retry_after }) => {
                self.pause(attempt, &detail, misconfigured, retry_after);
            }
        }
        self.finish(attempt.commitment);
    }

    fn reset_backoff(&self, attempt: Attempt) {
        let mut state = self.state();
        state.deferred.remove(&(attempt.commitment, attempt.sequence));
        if attempt.pauses == state.pauses {
            state.backoff = Backoff::default();
        }
    }

    fn defer(&self, attempt: Attempt, detail: &str, misconfigured: bool) {
        let mut state = self.state();
        if state.deferred.len() >= MESSAGE_QUEUE_MAX {
            state.deferred.pop_first();
        }
        let backoff = state.deferred.entry((attempt.commitment, attempt.sequence)).or_default();
        backoff.record_failure(self.node.clock.now(), misconfigured, None);
        report_failure(&self.node.replica, self.medium, detail);
    }

    /// Pauses the whole medium, and queues the message again.
    fn pause(
        &self,
        attempt: Attempt,
        detail: &str,
        misconfigured: bool,
        retry_after: Option<Duration>,
    ) {
        let mut state = self.state();
        state.queue.push(attempt.commitment, attempt.priority);
        if attempt.pauses != state.pauses {
            return;
        }
        state.pauses += 1;
        if !misconfigured && retry_after.is_some_and(|wait| wait <= THROTTLING_MAX) {
            state.backoff = Backoff::default();
        } else {
            report_failure(&self.node.replica, self.medium, detail);
        }
        let wait = retry_after.unwrap_or(MESSAGE_SWEEP_PAUSE).max(Duration::from_secs(1));
        state.backoff.record_failure(self.node.clock.now(), misconfigured, Some(wait));
    }

    async fn commit_all(&self, input: UnboundedReceiver<Completed>) {
        let mut batches = input.ready_chunks(MESSAGE_BATCH);
        while let Some(batch) = batches.next().await {
            let commands = self.result_commands(&batch);
            self.node.propose_within(TASK_NAME, commands, self.transport.cluster_timeout()).await;
            for (attempt, _) in batch {
                self.finish(attempt.commitment);
            }
        }
    }

    fn result_commands(&self, batch: &[Completed]) -> Vec<Command> {
        let operation = |&(attempt, provider): &Completed| match provider {
            Some(provider) => Operation::RecordReceipt(RecordReceipt {
                commitment: attempt.commitment,
                sequence: attempt.sequence,
                provider,
                status: ReceiptStatus::Accepted,
            }),
            None => Operation::RecordDelivery(RecordDelivery {
                commitment: attempt.commitment,
                sequence: attempt.sequence,
                medium: self.medium,
                accepted: false,
            }),
        };
        batch.iter().map(operation).map(Command::without_request_id).collect()
    }
}

/// Shows a failure in the node's log and status, without any address that it quotes.
pub fn report_failure(replica: &Replica, medium: Medium, detail: &str) {
    let setting = match medium {
        Medium::Mail => "messages.smtp",
        Medium::Phone => "messages.gateway",
    };
    replica.failures().record(TASK_NAME, setting, &redact(detail));
}
