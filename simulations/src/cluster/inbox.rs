//! A fake mail server and SMS gateway, which record the messages to patients. Their faults follow
//! from counters and IDs, so they draw no random numbers.

use calendar::QuietHours;
use ledger::View;
use ledger::model::{CommitmentId, Medium, Moment, PatientMessage, Provider};
use notifications::channels::DeliveryError;
use notifications::timing::Timing;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicU64};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;
use workers::messages::Transport;
use workers::messages::visit::Visit;

/// The receiver's response time. A leader that dies meanwhile leaves a delivery unrecorded.
const RESPONSE_TIME: Duration = Duration::from_millis(200);

/// A message that a node sent.
#[derive(Clone, Copy, Debug)]
pub struct SentMessage {
    /// The visit's first booking.
    pub booking: CommitmentId,
    /// The content.
    pub message: PatientMessage,
    /// The revision from which the node composed it.
    pub revision: u64,
}

/// The receiver of all nodes' messages.
#[derive(Default)]
pub struct Inbox {
    is_open: AtomicBool,
    attempts: AtomicU64,
    received: Mutex<Vec<SentMessage>>,
}

impl Inbox {
    /// Sets whether nodes run the message worker. Open the inbox before they start.
    pub fn set_open(&self, is_open: bool) {
        self.is_open.store(is_open, Relaxed);
    }

    /// Waits until the inbox is closed.
    pub async fn closed(&self) {
        while self.is_open.load(Relaxed) {
            tokio::time::sleep(Duration::from_secs(1)).await;
        }
    }

    /// Returns the accepted messages, oldest first.
    pub fn received(&self) -> Vec<SentMessage> {
        self.received.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }
}

impl Transport for Inbox {
    type Message = SentMessage;

    fn timing(&self) -> Timing<'_> {
        Timing { reminder_hours: &[48, 3], quiet: QuietHours::default() }
    }

    fn cluster_timeout(&self) -> Duration {
        Duration::from_secs(2)
    }

    /// A patient has no address, an e-mail address, a phone, or both.
    fn media(&self, _: &View, visit: &Visit<'_>, _: Moment) -> u8 {
        (visit.person.0.get() % 4) as u8
    }

    fn compose(
        &self,
        view: &View,
        visit: &Visit<'_>,
        message: PatientMessage,
        _: Medium,
        _: Moment,
    ) -> Option<SentMessage> {
        Some(SentMessage { booking: visit.id, message, revision: view.revision().0 })
    }

    async fn send(
        &self,
        medium: Medium,
        sent: SentMessage,
        _: u8,
    ) -> Result<Provider, DeliveryError> {
        if sent.booking.0.is_multiple_of(5) {
            return Err(DeliveryError::Rejected { detail: String::new() });
        }
        self.received.lock().unwrap_or_else(PoisonError::into_inner).push(sent);
        tokio::time::sleep(RESPONSE_TIME).await;
        if self.attempts.fetch_add(1, Relaxed) % 7 == 6 {
            let detail = String::from("the response was lost");
            return Err(DeliveryError::Deferred { detail, misconfigured: false });
        }
        Ok(if medium == Medium::Mail { Provider::Smtp } else { Provider::Webhook })
    }
}
