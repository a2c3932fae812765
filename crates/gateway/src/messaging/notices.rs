//! Sends the messages about medicines and results. Their records say which message is owed, so
//! they need no planner.

use super::recipient::Recipient;
use super::transport::send_notification;
use crate::limits::{ACCEPTANCE_WAIT, NOTICE_SWEEP_BATCH};
use crate::message_sweeps::IdleCount;
use crate::state::GatewayState;
use api::time;
use api::v1::{self, DeliveryStatus};
use ledger::model::{
    Audience, FacilityId, Medium, Moment, Notice, NoticeFollowUp, PersonId, Provider,
    ReceiptStatus, Receipts,
};
use ledger::{Operation, View};
use notifications::backoff::Backoff;
use notifications::channels::DeliveryError;
use notifications::timing::parse_zone_or_default;
use notifications::wording::{Patient, Wording, Writer};
use notifications::{Messenger, OutgoingMessage};
use replica::{Consistency, Instant};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use workers::limits::{
    MESSAGE_POLL_INTERVAL, MESSAGE_QUEUE_MAX, MESSAGE_SWEEP_PAUSE, MESSAGES_IN_FLIGHT_MAX,
    PHONE_FALLBACK_SECONDS, THROTTLING_MAX,
};
use workers::messages::plan::must_repeat;
use workers::messages::report_failure;

/// A table whose records each hold their latest message.
pub(super) trait Source {
    /// The kind of its messages.
    const KIND: &str;
    /// The start of its messages' IDs.
    const ID_PREFIX: &str;

    /// Iterates over the IDs of all records.
    fn ids_from(view: &View, from: u64) -> impl Iterator<Item = u64>;

    /// Iterates over the IDs of the records whose message is pending.
    fn unsent_from(view: &View, from: u64) -> impl Iterator<Item = u64>;

    /// Returns a record's message, if it is pending or may be repeated.
    fn latest(view: &View, id: u64, now: Moment) -> Option<LatestNotice>;

    /// Writes a record's message; `None` if there is nothing to say any more.
    fn write(gateway: &GatewayState, view: &View, id: u64, writer: Writer<'_>) -> Option<Wording>;

    /// Returns the operation that records an attempt's result.
    fn record(notice: LatestNotice, attempt: Attempt, audience: Audience) -> Operation;
}

/// The latest message about a record.
#[derive(Clone, Copy)]
pub(super) struct LatestNotice {
    /// The record's ID.
    pub id: u64,
    /// The message's number among those about the record.
    pub number: u16,
    pub person: PersonId,
    pub status: Notice,
    /// The recipient of the last attempt.
    pub audience: Option<Audience>,
    /// When a former recipient last lost the right to this message.
    pub revoked: Option<Moment>,
    /// The facility whose quiet hours apply, if any do.
    pub quiet_at: Option<FacilityId>,
}

impl LatestNotice {
    /// Whether the message is unsent, or must be repeated for another recipient.
    fn is_owed(&self, gateway: &GatewayState, view: &View) -> bool {
        let last = self.audience.unwrap_or(Audience { revoked: None, media: u8::MAX });
        let media = || self.current_audience(gateway, view).media;
        self.status == Notice::Pending
            || must_repeat(last, self.status != Notice::Failed, self.revoked, media)
    }

    fn current_audience(&self, gateway: &GatewayState, view: &View) -> Audience {
        let media = Recipient::media_for(gateway, view, self.person, gateway.now(view));
        Audience { revoked: self.revoked, media }
    }

    const fn retry_key(&self) -> RetryKey {
        (self.id, self.number, self.revoked)
    }
}

/// Identifies one message to one recipient.
type RetryKey = (u64, u16, Option<Moment>);

/// The backoff of each failed message, so that it delays no other.
type Retries = BTreeMap<RetryKey, Backoff>;

/// How an attempt to send a message ended.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Attempt {
    /// A provider accepted it, and will send a receipt.
    Accepted,
    /// It reached the phone, or a channel without receipts accepted it.
    Delivered,
    /// It was rejected for good, or has no recipient.
    Rejected,
    /// It only has to wait for a rate limit.
    Throttled,
    /// It may succeed after a backoff.
    Failed,
}

impl Attempt {
    pub const fn is_sent(self) -> bool {
        matches!(self, Self::Accepted | Self::Delivered)
    }
}

/// Returns the status of an undelivered message, and whether staff should telephone its patient.
pub(super) fn undelivered(
    gateway: &GatewayState,
    view: &View,
    person: PersonId,
    notice: Notice,
    follow_up: NoticeFollowUp,
) -> (v1::Delivery, bool) {
    let now = gateway.now(view);
    let age = now.seconds_since(follow_up.queued);
    let (status, needs_call) = if follow_up.called.is_some() {
        (DeliveryStatus::Called, false)
    } else if Recipient::for_patient(gateway, view, person, now).is_none() {
        (DeliveryStatus::NoContact, true)
    } else if notice == Notice::Pending {
        (DeliveryStatus::Pending, age >= PHONE_FALLBACK_SECONDS)
    } else if follow_up.awaits_receipt {
        let messenger = gateway.settings.messenger.borrow();
        let providers = messenger.as_ref().map(|it| &it.providers);
        let is_overdue = providers.is_none_or(|it| it.is_receipt_overdue(Receipts::default(), age));
        (DeliveryStatus::Accepted, is_overdue)
    } else {
        (DeliveryStatus::Failed, true)
    };

    let update_time = time::timestamp(follow_up.called.unwrap_or(follow_up.queued));
    (v1::Delivery { status: status.into(), update_time, ..Default::default() }, needs_call)
}

/// Sends the pending messages whenever this node is the leader, forever.
pub(super) async fn run<S: Source>(
    gateway: &GatewayState,
    messenger: &Arc<Messenger>,
    sweeps: &IdleCount,
) {
    let mut unsent_from = 0;
    let mut sweep_from = 0;
    let mut retries = Retries::new();
    loop {
        tokio::time::sleep(MESSAGE_POLL_INTERVAL).await;
        if !gateway.replica.runs_workers() {
            retries.clear();
            continue;
        }

        let due = gateway.replica.with_latest_view(|view| {
            let is_due = |id| is_due::<S>(gateway, view, messenger, &retries, id);
            let mut due = next_due(S::unsent_from(view, unsent_from), is_due, &mut unsent_from);
            due.extend(next_due(S::ids_from(view, sweep_from), is_due, &mut sweep_from));
            due
        });
        sweeps.record_sweep(due.is_empty());
        if due.is_empty() {
            continue;
        }

        let operations = send_all::<S>(gateway, messenger, due, &mut retries).await;
        if operations.is_empty() {
            tokio::time::sleep(MESSAGE_SWEEP_PAUSE).await;
        } else {
            gateway.propose_for_worker(super::TASK_NAME, operations).await;
        }
    }
}

/// Returns the next records whose message may be sent now, and advances the scan's position.
fn next_due(
    ids: impl Iterator<Item = u64>,
    is_due: impl Fn(u64) -> bool,
    from: &mut u64,
) -> BTreeSet<u64> {
    let mut due = BTreeSet::new();
    *from = 0;
    for (scanned, id) in ids.enumerate() {
        if due.len() == MESSAGES_IN_FLIGHT_MAX || scanned == NOTICE_SWEEP_BATCH {
            *from = id;
            break;
        }
        if is_due(id) {
            due.insert(id);
        }
    }
    due
}

fn is_due<S: Source>(
    gateway: &GatewayState,
    view: &View,
    messenger: &Messenger,
    retries: &Retries,
    id: u64,
) -> bool {
    let now = gateway.now(view);
    let Some(notice) = S::latest(view, id, now) else { return false };
    let retry_at = retries.get(&notice.retry_key()).and_then(|it| it.next_attempt_at(now));
    if retry_at.is_some() || !notice.is_owed(gateway, view) {
        return false;
    }

    let facility = notice.quiet_at.and_then(|id| view.facility(id));
    facility.is_none_or(|it| !messenger.quiet.covers(parse_zone_or_default(&it.profile.zone), now))
}

/// Sends the messages of these records, and returns the results to commit.
async fn send_all<S: Source>(
    gateway: &GatewayState,
    messenger: &Arc<Messenger>,
    ids: BTreeSet<u64>,
    retries: &mut Retries,
) -> Vec<Operation> {
    let Some(view) = read(gateway).await else { return Vec::new() };
    let mut attempts = Vec::new();
    for id in ids {
        if let Some(notice) = S::latest(&view, id, gateway.now(&view))
            && notice.is_owed(gateway, &view)
        {
            let audience = notice.current_audience(gateway, &view);
            let messages = compose::<S>(gateway, messenger, &view, notice);
            attempts.push(async move {
                (notice, audience, send(gateway, messenger, messages, 0).await)
            });
        }
    }
    drop(view);

    let mut operations = Vec::new();
    for (notice, audience, attempt) in futures::future::join_all(attempts).await {
        let delivered = attempt.is_sent();
        if delivered || attempt == Attempt::Rejected {
            operations.push(S::record(notice, attempt, audience));
        }

        // A faulty provider may accept and lose each repetition, so those back off too.
        let is_repetition = delivered && notice.status == Notice::Failed;
        if attempt == Attempt::Failed || is_repetition {
            if retries.len() >= MESSAGE_QUEUE_MAX {
                retries.pop_first();
            }
            let backoff = retries.entry(notice.retry_key()).or_default();
            backoff.record_failure(gateway.clock.now(), is_repetition, None);
        } else if attempt != Attempt::Throttled {
            retries.remove(&notice.retry_key());
        }
    }
    operations
}

/// Reads linearizably, so that a partitioned leader cannot send from outdated state.
async fn read(gateway: &GatewayState) -> Option<Arc<View>> {
    let deadline = Instant::now() + gateway.settings.deadline_default;
    gateway.replica.read(Consistency::Linearizable, deadline).await.ok()
}

/// Returns the message for each medium that reaches the patient.
fn compose<S: Source>(
    gateway: &GatewayState,
    messenger: &Messenger,
    view: &View,
    notice: LatestNotice,
) -> Vec<(Medium, OutgoingMessage)> {
    let LatestNotice { id, number, person, revoked, .. } = notice;
    let Some(recipient) = Recipient::for_patient(gateway, view, person, gateway.now(view)) else {
        return Vec::new();
    };
    let language = recipient.language();
    let name = recipient.patient_name(gateway, view, person);
    let patient = name.as_deref().map_or(Patient::Reader, Patient::Relative);

    let messages = Medium::ALL.into_iter().filter_map(|medium| {
        let to = recipient.address(medium)?.to_owned();
        let writer = messenger.writer(language, medium, patient);
        let Wording { text, template } = S::write(gateway, view, id, writer)?;
        // A restored cluster may reuse a message's number, so the ID also covers the content.
        let content = ledger::record_hash(revoked.map_or(0, Moment::micros), text.as_bytes());
        let id = format!("{}{id}-{number}-{:08x}", S::ID_PREFIX, content as u32);
        Some((medium, OutgoingMessage { id, to, kind: S::KIND, language, text, template }))
    });
    messages.collect()
}

/// Sends one record's messages, without the providers in the bit mask `excluded`.
async fn send(
    gateway: &GatewayState,
    messenger: &Arc<Messenger>,
    messages: Vec<(Medium, OutgoingMessage)>,
    excluded: u8,
) -> Attempt {
    let mut receipts = Receipts::default();
    let mut attempt = Attempt::Rejected;
    for (medium, message) in messages {
        match send_notification(gateway, messenger, medium, message, excluded).await {
            Ok(provider) => receipts.accepted |= provider as u8,
            Err(DeliveryError::Rejected { .. } | DeliveryError::OptedOut { .. }) => {}
            Err(DeliveryError::Unavailable {
                misconfigured: false,
                retry_after: Some(wait),
                ..
            }) if wait <= THROTTLING_MAX => attempt = Attempt::Throttled,
            Err(error) => {
                report_failure(&gateway.replica, medium, error.detail());
                attempt = Attempt::Failed;
            }
        }
    }

    if receipts.accepted == 0 {
        attempt
    } else if messenger.providers.is_receipt_overdue(receipts, u64::MAX) {
        Attempt::Accepted
    } else {
        Attempt::Delivered
    }
}

/// Returns a record's message number `number` once its sending is recorded, unless it was replaced.
async fn sent_notice<S: Source>(
    gateway: &GatewayState,
    (id, number): (u64, u32),
) -> Option<(Arc<View>, LatestNotice)> {
    // A receipt can overtake the acceptance, whose commit would then hide it.
    let deadline = Instant::now() + ACCEPTANCE_WAIT;
    let is_in_flight = |view: &View| {
        let notice = S::latest(view, id, gateway.now(view));
        notice.is_some_and(|it| u32::from(it.number) == number && it.is_owed(gateway, view))
    };
    while Instant::now() < deadline && gateway.replica.with_latest_view(is_in_flight) {
        tokio::time::sleep(MESSAGE_POLL_INTERVAL).await;
    }

    let view = read(gateway).await?;
    let notice = S::latest(&view, id, gateway.now(&view))?;
    (u32::from(notice.number) == number && notice.status != Notice::None).then_some((view, notice))
}

/// Returns the operation that records that a record's message reached the phone.
pub(super) async fn confirm<S: Source>(
    gateway: &GatewayState,
    message: (u64, u32),
) -> Option<Operation> {
    let (_, notice) = sent_notice::<S>(gateway, message).await?;
    Some(S::record(notice, Attempt::Delivered, notice.audience?))
}

/// Sends a record's message through the providers after the one that gave up on it. Returns the
/// failure to commit if none accepts it and the patient has no e-mail address.
pub(super) async fn resend<S: Source>(
    gateway: &GatewayState,
    messenger: &Arc<Messenger>,
    message: (u64, u32),
    failed: Provider,
    status: ReceiptStatus,
) -> Option<Operation> {
    let (view, notice) = sent_notice::<S>(gateway, message).await?;

    let providers = messenger.providers.of(Medium::Phone).map(|route| route.provider());
    let later: u8 = providers.skip_while(|it| *it != failed).skip(1).map(|it| it as u8).sum();
    let mut messages = compose::<S>(gateway, messenger, &view, notice);
    messages.retain(|(medium, _)| *medium == Medium::Phone);
    let attempt = send(gateway, messenger, messages, !later).await;

    let mut audience = notice.current_audience(gateway, &view);
    if attempt.is_sent() || audience.media & Medium::Mail as u8 != 0 {
        return None;
    }
    if status == ReceiptStatus::ProviderFault || attempt != Attempt::Rejected {
        // The number is not to blame. Recording it as untried makes the leader repeat the message.
        audience.media = 0;
    }
    Some(S::record(notice, Attempt::Rejected, audience))
}
