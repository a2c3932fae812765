//! The leader's worker that queues messages to patients. It checks each booking that a new event
//! mentions. It also sweeps (scans) all bookings periodically, to find due reminders, closed slots
//! and work that an earlier leader left unfinished.

use super::backlog::Backlog;
use super::queue::Priority;
use super::sender::Sender;
use super::visit::Visit;
use super::{TASK_NAME, Transport, plan};
use crate::limits::{MESSAGE_BATCH, MESSAGE_POLL_INTERVAL, MESSAGE_SWEEP_BATCH};
use crate::node::Node;
use ledger::model::{CommitmentId, Medium, Moment, PatientMessage, Topic};
use ledger::operations::QueueMessage;
use ledger::{Command, Operation, View};
use notifications::timing::Timing;
use replica::{Instant, Watch};
use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

/// Queues and sends messages whenever this node is the leader, until the future is dropped.
pub async fn run<T: Transport>(node: &Node, transport: Arc<T>) {
    let senders = Medium::ALL.map(|medium| Sender::new(node, &*transport, medium));
    let sending = futures::future::join_all(senders.iter().map(Sender::run));
    tokio::join!(queue_messages(node, &transport, &senders), sending);
}

async fn queue_messages<T: Transport>(node: &Node, transport: &Arc<T>, senders: &[Sender<'_, T>]) {
    let mut candidates = Candidates::default();
    loop {
        if !node.replica.runs_workers() {
            candidates = Candidates::default();
            senders.iter().for_each(Sender::clear);
            transport.publish_backlog(Backlog::default());
            tokio::time::sleep(MESSAGE_POLL_INTERVAL).await;
            continue;
        }
        let changed = candidates.collect_changed(node).await;
        let sweeps_from = candidates.sweep_position();
        if changed.is_empty() && sweeps_from.is_none() {
            continue;
        }
        let view = node.replica.view();
        let now = node.now(&view);
        let shared = Arc::clone(transport);
        let scan = move || scan(&view, &*shared, changed, sweeps_from, now);
        let ScanResult { due, unsent, sweep_end, backlog } = node.executor.run(scan).await;
        if sweeps_from.is_some() {
            candidates.advance_sweep(sweep_end, transport.sweep_pause());
            candidates.backlog += backlog;
            if sweep_end.is_none() {
                transport.publish_backlog(std::mem::take(&mut candidates.backlog));
            }
        }
        for batch in due.chunks(MESSAGE_BATCH) {
            let operations = batch.iter().cloned().map(Operation::QueueMessage);
            let commands = operations.map(Command::without_request_id).collect();
            node.propose_within(TASK_NAME, commands, transport.cluster_timeout()).await;
            for QueueMessage { commitment, message } in batch {
                for sender in senders {
                    sender.try_enqueue(*commitment, message.media, message.topic.into());
                }
            }
        }
        for (id, media, priority) in unsent {
            senders.iter().for_each(|sender| sender.try_enqueue(id, media, priority));
        }
    }
}

/// The two sources of bookings that may need a message: new events, and a sweep of all bookings.
#[derive(Default)]
struct Candidates {
    watch: Option<Watch>,
    /// The ID at which the sweep continues.
    sweep_from: u64,
    /// When the next sweep (scan of all bookings) starts; set when a sweep finishes.
    paused_until: Option<Instant>,
    /// The unsent messages that the current sweep has found so far.
    backlog: Backlog,
}

impl Candidates {
    /// Collects the holds and bookings that new events mention during one `MESSAGE_POLL_INTERVAL`.
    /// Any that are missed are found later by the sweep of all bookings.
    async fn collect_changed(&mut self, node: &Node) -> BTreeSet<CommitmentId> {
        let mut changed = BTreeSet::new();
        let until = Instant::now() + MESSAGE_POLL_INTERVAL;
        let revision = || node.replica.with_latest_view(View::revision);
        self.watch = self.watch.take().or_else(|| node.replica.watch(revision()).ok());
        while let Some(watch) = &mut self.watch
            && Instant::now() < until
        {
            match tokio::time::timeout_at(until, watch.next()).await {
                Ok(Ok(batch)) => {
                    changed.extend(batch.events.iter().filter_map(|event| event.kind.commitment()));
                }
                Ok(Err(_)) => self.watch = None,
                Err(_) => break,
            }
        }
        tokio::time::sleep_until(until).await;
        changed
    }

    fn sweep_position(&self) -> Option<CommitmentId> {
        let is_due = self.paused_until.is_none_or(|until| until <= Instant::now());
        is_due.then_some(CommitmentId(self.sweep_from))
    }

    fn advance_sweep(&mut self, next: Option<CommitmentId>, pause: Duration) {
        self.sweep_from = next.map_or(0, |id| id.0);
        self.paused_until = next.is_none().then(|| Instant::now() + pause);
    }
}

/// The work found by checking a batch of bookings for messages to send.
struct ScanResult {
    /// The messages to queue.
    due: Vec<QueueMessage>,
    /// The visits whose queued message can be sent, each with the bit set of media (phone, e-mail)
    /// by which it has not been sent yet.
    unsent: Vec<(CommitmentId, u8, Priority)>,
    /// The booking at which the sweep of all bookings continues; `None` if it reached the end.
    sweep_end: Option<CommitmentId>,
    /// The unsent messages of the bookings that were swept.
    backlog: Backlog,
}

fn scan(
    view: &View,
    transport: &impl Transport,
    mut ids: BTreeSet<CommitmentId>,
    sweeps_from: Option<CommitmentId>,
    now: Moment,
) -> ScanResult {
    let timing = transport.timing();
    let mut swept = sweeps_from.into_iter().flat_map(|from| view.commitments_from(from));
    ids.extend(swept.by_ref().take(MESSAGE_SWEEP_BATCH).map(|(id, _)| id));
    let sweep_end = swept.next().map(|(id, _)| id);
    let is_swept =
        |id| sweeps_from.is_some_and(|from| from <= id) && sweep_end.is_none_or(|end| id < end);
    let mut due = Vec::new();
    let mut unsent = Vec::new();
    let mut backlog = Backlog::default();
    for id in &ids {
        // Handle each visit only once: skip a visit's later bookings if its first booking is also
        // in `ids`.
        let visit =
            Visit::for_commitment(view, *id).filter(|it| it.id == *id || !ids.contains(&it.id));
        let Some(visit) = visit else { continue };
        let media = || transport.media(view, &visit, now);
        if let Some(message) = message_to_queue(view, &visit, timing, &media, now) {
            due.push(QueueMessage { commitment: visit.id, message });
        } else if let Some(delivery) = plan::sendable_message(view, &visit, timing, &media, now) {
            unsent.push((visit.id, delivery.pending, delivery.message.topic.into()));
            if is_swept(visit.id) && visit.id == *id {
                backlog.count(&delivery, now);
            }
        }
    }
    due.sort_by_key(|queued| Priority::from(queued.message.topic));
    ScanResult { due, unsent, sweep_end, backlog }
}

/// Returns the message that is due, with the media (phone, e-mail) that can reach the patient. If
/// no medium can, the message is queued only if it announces a change or follows an earlier
/// message, so that staff are asked again to telephone the patient.
fn message_to_queue(
    view: &View,
    visit: &Visit<'_>,
    timing: Timing<'_>,
    media: &dyn Fn() -> u8,
    now: Moment,
) -> Option<PatientMessage> {
    let message = plan::due_message(view, visit, timing, media, now)?;
    let is_change = matches!(message.topic, Topic::Closed | Topic::Moved)
        || (message.topic == Topic::Cancelled && visit.booking.series().is_some())
        || visit.booking.cancelled_visit().is_some();
    (message.media != 0 || is_change || message.sequence > 1).then_some(message)
}
