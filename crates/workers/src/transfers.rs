//! The leader's worker that texts on-call staff, regulators and ambulance crews.
//!
//! The ledger says which texts are owed. This worker joins those for one phone into one SMS, and
//! sends it only after its own `StartText` has been applied. If the leader dies in between, the
//! next one marks the result as unknown, and the ledger then owes the text again.

use crate::limits::{
    MESSAGE_BATCH, MESSAGE_POLL_INTERVAL, PROPOSAL_TIMEOUT, TEXT_FAILURE_GAP_SECONDS,
    TEXT_GAP_SECONDS, TEXT_RESULT_SECONDS,
};
use crate::messages::{TASK_NAME, report_failure};
use crate::node::Node;
use futures::channel::mpsc::{UnboundedSender, unbounded};
use futures::{FutureExt, StreamExt};
use ledger::limits::{SHARED_TEXT_REFERRALS_MAX, TEXT_VALID_SECONDS};
use ledger::model::{
    Feature, Medium, Moment, OwedText, Provider, ReferralId, TextAudience, TextRoute, TextStatus,
    TransferText,
};
use ledger::operations::{RecordTextStatus, SharedText, StartText};
use ledger::{Command, Operation, Outcome, View};
use replica::{Consistency, Instant};
use std::collections::{BTreeMap, BTreeSet};

/// How texts reach phones: everything that needs a node's settings, keys or network.
pub trait TextTransport: Sync {
    /// An SMS with its number.
    type Message: Send;

    /// Writes the SMS of a referral's text.
    ///
    /// # Errors
    /// Returns the reason if this node cannot.
    fn compose(
        &self,
        view: &View,
        id: ReferralId,
        text: &TransferText,
    ) -> Result<Self::Message, String>;

    /// Sends an SMS through the first provider that accepts it, of those that follow `after`.
    /// Returns that provider, or the reason why none did.
    fn send(
        &self,
        message: Self::Message,
        after: Option<Provider>,
    ) -> impl Future<Output = Result<TextRoute, String>> + Send;
}

/// An SMS that is due.
struct Attempt {
    start: StartText,
    /// The provider that did not deliver the previous one.
    after: Option<Provider>,
}

/// Sends the due texts whenever this node is the leader, forever.
pub async fn run(node: &Node, transport: &impl TextTransport) {
    let (started, to_send) = unbounded();
    // Boxed, because the compiler cannot prove that the nested future is `Send`.
    let sending = to_send
        .for_each_concurrent(None, |(attempt, message)| send(node, transport, attempt, message))
        .boxed();
    let starting = async {
        loop {
            tokio::time::sleep(MESSAGE_POLL_INTERVAL).await;
            if node.replica.runs_workers() {
                start_due(node, transport, &started).await;
                time_out(node).await;
            }
        }
    };
    tokio::join!(starting, sending);
}

/// Returns the operation that records a text's status.
#[must_use]
pub fn record_status(
    view: &View,
    (referral, number): (ReferralId, u32),
    status: TextStatus,
    route: Option<TextRoute>,
) -> Operation {
    let route = route.filter(|_| view.level().supports(Feature::PersistentAlerts));
    Operation::RecordTextStatus(RecordTextStatus { referral, number, status, route })
}

async fn start_due<T: TextTransport>(
    node: &Node,
    transport: &T,
    output: &UnboundedSender<(Attempt, Result<T::Message, String>)>,
) {
    let view = node.replica.view();
    let attempts = plan(&view, node.now(&view));
    if attempts.is_empty() {
        return;
    }

    let operations = attempts.iter().map(|attempt| Operation::StartText(attempt.start.clone()));
    let commands = operations.map(Command::without_request_id).collect();
    let Some(results) = node.propose(TASK_NAME, commands).await else { return };
    let Some(last) = results.iter().map(|applied| applied.revision).max() else { return };
    let deadline = Instant::now() + PROPOSAL_TIMEOUT;
    // A text that is not sent now times out, and is owed again.
    let Ok(view) = node.replica.read(Consistency::AtLeast(last), deadline).await else { return };

    for (attempt, applied) in attempts.into_iter().zip(results) {
        let id = attempt.start.referral;
        if matches!(applied.outcome, Outcome::Done(_))
            && let Some(text) = view.referral(id).and_then(|it| it.text(attempt.start.number))
        {
            let message = transport.compose(&view, id, text);
            _ = output.unbounded_send((attempt, message));
        }
    }
}

/// The texts that can share one SMS.
#[derive(Default)]
struct Group<'a> {
    owed: Vec<(ReferralId, OwedText)>,
    /// The latest such SMS, if it is recent.
    previous: Option<&'a TransferText>,
}

impl Group<'_> {
    /// Whether the phone must wait, so that many patients do not flood it.
    fn is_paused(&self, now: Moment) -> bool {
        self.previous.is_some_and(|previous| {
            let gap = match previous.status {
                TextStatus::Failed if previous.provider_to_skip().is_some() => 0,
                TextStatus::Failed => TEXT_FAILURE_GAP_SECONDS,
                _ => TEXT_GAP_SECONDS,
            };
            now.seconds_since(previous.started) < gap
        })
    }
}

/// Returns the SMS that are due. One patient's takes along all others that are owed to its phone,
/// so their reminders then come together.
fn plan(view: &View, now: Moment) -> Vec<Attempt> {
    let mut shared = BTreeMap::<TextAudience, Group<'_>>::new();
    let mut groups = Vec::new();
    for (id, referral) in view.texted_referrals() {
        let is_recent = |text: &&TransferText| now.seconds_since(text.started) < TEXT_VALID_SECONDS;
        for text in referral.texts().iter().rev().take_while(is_recent) {
            if let Some(audience) = view.audience(&text.topic) {
                let previous = &mut shared.entry(audience).or_default().previous;
                *previous = previous.filter(|it| it.sms >= text.sms).or(Some(text));
            }
        }

        for owed in view.owed_texts(id, now) {
            if let Some(audience) = view.audience(&owed.topic) {
                shared.entry(audience).or_default().owed.push((id, owed));
            } else {
                let previous = referral.texts().iter().rfind(|text| text.topic == owed.topic);
                groups.push(Group { owed: vec![(id, owed)], previous });
            }
        }
    }
    groups.extend(shared.into_values().filter(|group| !group.is_paused(now)));

    // A text changes the number of its referrals' next one, so each waits for the next round.
    let mut texted = BTreeSet::new();
    let attempts = groups.into_iter().filter_map(|Group { owed, previous }| {
        let (first, text) =
            owed.iter().find(|(id, text)| text.due <= now && !texted.contains(id))?;
        let others = owed.iter().map(|(id, _)| *id).filter(|id| id != first);
        let referrals: Vec<_> = others.take(SHARED_TEXT_REFERRALS_MAX).collect();
        texted.extend(owed.iter().map(|(id, _)| *id));

        let start = StartText {
            referral: *first,
            number: view.referral(*first)?.next_text_number(),
            topic: text.topic.clone(),
            shared: (!referrals.is_empty()).then_some(SharedText { referrals }),
        };
        Some(Attempt { start, after: previous.and_then(TransferText::provider_to_skip) })
    });
    attempts.take(MESSAGE_BATCH).collect()
}

/// Marks the texts whose result is overdue.
async fn time_out(node: &Node) {
    let view = node.replica.view();
    let now = node.now(&view);
    let is_overdue = |text: &&TransferText| {
        text.status == TextStatus::Sending && now.seconds_since(text.started) >= TEXT_RESULT_SECONDS
    };

    let commands: Vec<_> = view
        .texted_referrals()
        .flat_map(|(id, referral)| {
            referral.texts().iter().filter(is_overdue).map(move |text| (id, text.number))
        })
        .take(MESSAGE_BATCH)
        .map(|text| {
            Command::without_request_id(record_status(&view, text, TextStatus::Unknown, None))
        })
        .collect();
    if !commands.is_empty() {
        node.propose(TASK_NAME, commands).await;
    }
}

async fn send<T: TextTransport>(
    node: &Node,
    transport: &T,
    attempt: Attempt,
    message: Result<T::Message, String>,
) {
    let result = match message {
        Ok(message) => transport.send(message, attempt.after).await,
        Err(reason) => Err(reason),
    };
    if let Err(reason) = &result {
        report_failure(&node.replica, Medium::Phone, reason);
    }

    let text = (attempt.start.referral, attempt.start.number);
    let status = if result.is_ok() { TextStatus::Accepted } else { TextStatus::Failed };
    let operation = record_status(&node.replica.view(), text, status, result.ok());
    let command = Command::without_request_id(operation);
    while node.propose(TASK_NAME, vec![command.clone()]).await.is_none() {
        tokio::time::sleep(MESSAGE_POLL_INTERVAL).await;
    }
}
