//! Sends the texts to on-call staff, regulators and ambulance crews.
//!
//! The ledger says which text is due. The leader sends it only after its own `StartText` has been
//! applied, so a text is never sent twice. If the leader dies in between, the next one marks the
//! result as unknown, and the alert goes on to the next phone. Quiet hours and patients' opt-outs
//! do not apply.

use super::callbacks::commit;
use super::transfer_links::{ALERT_PAGE, CREW_PAGE, alert_token, crew_token};
use super::transport::send_excluding;
use crate::state::GatewayState;
use api::free_text::Decryptor;
use futures::channel::mpsc::{UnboundedSender, unbounded};
use futures::{FutureExt, StreamExt};
use i18n::Language;
use ledger::model::{Medium, ReceiptStatus, ReferralId, TextKind, TextStatus, TransferText};
use ledger::operations::{RecordTextStatus, StartText};
use ledger::{Command, Operation, Outcome, View};
use notifications::wording::{Patient, TransferNews, Wording};
use notifications::{Messenger, OutgoingMessage};
use replica::Instant;
use std::sync::Arc;
use workers::limits::{MESSAGE_BATCH, MESSAGE_POLL_INTERVAL};
use workers::messages::report_failure;

/// The start of these messages' IDs.
pub(super) const ID_PREFIX: &str = "transfer-";

/// How long a text may be without a result. It is well within the minute that a ward has for a red
/// patient. A later result still counts.
const RESULT_TIMEOUT_SECONDS: u64 = 15;

/// A text that this node may send, with its message unless that could not be written.
type Started = (StartText, Option<OutgoingMessage>);

/// Sends the due texts whenever this node is the leader, forever.
pub(super) async fn run(gateway: &GatewayState, messenger: &Arc<Messenger>) {
    let (started, to_send) = unbounded();
    let sending = to_send.for_each_concurrent(None, |text| send(gateway, messenger, text)).boxed();
    let starting = async {
        loop {
            tokio::time::sleep(MESSAGE_POLL_INTERVAL).await;
            if gateway.replica.runs_workers() {
                start_due(gateway, messenger, &started).await;
                time_out(gateway).await;
            }
        }
    };
    tokio::join!(starting, sending);
}

async fn start_due(gateway: &GatewayState, messenger: &Messenger, out: &UnboundedSender<Started>) {
    let due: Vec<Started> = gateway.replica.with_latest_view(|view| {
        let now = gateway.now(view);
        let texts = view.texted_referrals().filter_map(|(referral, record)| {
            let topic = view.due_text(referral, now)?;
            let text = StartText { referral, number: record.next_text_number(), topic };
            let message = compose(gateway, messenger, view, &text);
            Some((text, message))
        });
        texts.take(MESSAGE_BATCH).collect()
    });
    if due.is_empty() {
        return;
    }

    let operations = due.iter().map(|(text, _)| Operation::StartText(text.clone()));
    let commands = operations.map(Command::without_request_id).collect();
    let deadline = Instant::now() + gateway.settings.deadline_default;
    match gateway.replica.propose(commands, deadline).await {
        Ok(results) => {
            for (text, applied) in due.into_iter().zip(results) {
                if matches!(applied.outcome, Outcome::Done(_)) {
                    out.unbounded_send(text).expect("the receiver lives as long as this task");
                }
            }
        }
        Err(error) => workers::report_proposal(&gateway.replica, super::TASK_NAME, &error),
    }
}

/// Marks the texts whose result is overdue.
async fn time_out(gateway: &GatewayState) {
    let operations: Vec<_> = gateway.replica.with_latest_view(|view| {
        let now = gateway.now(view);
        let is_overdue = |text: &&TransferText| {
            text.status == TextStatus::Sending
                && now.seconds_since(text.started) >= RESULT_TIMEOUT_SECONDS
        };
        let overdue = view.texted_referrals().flat_map(|(id, referral)| {
            let texts = referral.texts().iter().filter(is_overdue);
            texts.map(move |text| record(id, text.number, TextStatus::Unknown))
        });
        overdue.take(MESSAGE_BATCH).collect()
    });
    gateway.propose_for_worker(super::TASK_NAME, operations).await;
}

/// Writes a text. Returns `None` if this node lacks the key for its link or its number.
fn compose(
    gateway: &GatewayState,
    messenger: &Messenger,
    view: &View,
    text: &StartText,
) -> Option<OutgoingMessage> {
    let StartText { referral: id, number, ref topic } = *text;
    let referral = view.referral(id)?;
    let keys = gateway.settings.identity_keys.get()?;
    let (to, page) = match (&topic.phone, topic.kind) {
        (Some(phone), TextKind::Regulator) => {
            (phone.number.to_string(), format!("desk/regulation?id={}", id.0))
        }
        (Some(phone), TextKind::StandDown) => (phone.number.to_string(), String::new()),
        (Some(phone), _) => {
            (phone.number.to_string(), format!("{ALERT_PAGE}/{}", alert_token(&keys, id, number)))
        }
        (None, _) => {
            let crew = referral.crew()?;
            let (_, phone) = gateway.decrypt_text(crew.phone.ciphertext()?)?;
            (phone, format!("{CREW_PAGE}/{}", crew_token(&keys, id, crew)))
        }
    };

    let language = Language::default();
    let hospital = topic.bed.and_then(|bed| view.facility(view.service(bed.ward)?.facility));
    let alerted = topic.bed.into_iter().flat_map(|bed| view.alerted_patients(id, referral, bed));
    let levels: Vec<_> = alerted.filter_map(|(_, patient)| patient.urgency()).collect();
    let news = TransferNews {
        kind: topic.kind,
        number: id.0,
        triage: levels.iter().copied().chain(referral.urgency()).min()?,
        patients: levels.len(),
        hospital: hospital.map(|hospital| &*hospital.profile.name),
        link: &messenger.page_link(&page, language),
    };
    let Wording { text, template } =
        messenger.writer(language, Medium::Phone, Patient::Reader).transfer(news);

    // A restored cluster may reuse a text's number, so the ID also covers its topic.
    let id = format!("{ID_PREFIX}{}-{number}-{:08x}", id.0, ledger::record_hash(0, topic) as u32);
    Some(OutgoingMessage { id, to, kind: OutgoingMessage::TRANSFER, language, text, template })
}

async fn send(gateway: &GatewayState, messenger: &Arc<Messenger>, (text, message): Started) {
    let result = match message {
        Some(message) => send_excluding(messenger, Medium::Phone, message, 0)
            .await
            .map_err(|error| error.detail().to_owned()),
        None => Err("this node lacks the identity key for a transfer's text".to_owned()),
    };
    if let Err(detail) = &result {
        report_failure(&gateway.replica, Medium::Phone, detail);
    }

    let status = if result.is_ok() { TextStatus::Accepted } else { TextStatus::Failed };
    commit(gateway, Command::without_request_id(record(text.referral, text.number, status))).await;
}

/// Returns the operation that records a provider's receipt for a referral's text.
pub(super) fn receipt((referral, number): (u64, u32), status: ReceiptStatus) -> Operation {
    let status = match status {
        ReceiptStatus::Accepted => TextStatus::Accepted,
        ReceiptStatus::Delivered => TextStatus::Delivered,
        ReceiptStatus::Undelivered | ReceiptStatus::ProviderFault => TextStatus::Failed,
    };
    record(ReferralId(referral), number, status)
}

const fn record(referral: ReferralId, number: u32, status: TextStatus) -> Operation {
    Operation::RecordTextStatus(RecordTextStatus { referral, number, status })
}
