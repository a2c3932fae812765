//! Connects the message worker to this node's keys, mail server and SMS gateway.

use super::pickups::Pickups;
use super::recipient::Recipient;
use super::results::Results;
use super::{links, notices, opt_outs, transfers};
use crate::details::zone::patient_zone;
use crate::state::GatewayState;
use api::v1::MessageKind;
use ledger::View;
use ledger::model::{Medium, Moment, PatientMessage, Provider, Topic};
use notifications::channels::DeliveryError;
use notifications::timing::Timing;
use notifications::wording::{Announcement, Patient, Wording};
use notifications::{Messenger, OutgoingMessage};
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;
use workers::messages::visit::Visit;
use workers::messages::{Backlog, Transport, series};

/// Runs the message worker until its task is aborted. Whenever a configuration reload changes the
/// SMS or e-mail channels, the worker discards its state and starts again.
pub(super) async fn run(gateway: Arc<GatewayState>) {
    let node = gateway.worker_node();
    let mut updates = gateway.settings.messenger.clone();
    loop {
        let messenger = updates.borrow_and_update().clone();
        let work = async {
            let Some(messenger) = &messenger else { return std::future::pending().await };
            let channels =
                Channels { gateway: Arc::clone(&gateway), messenger: Arc::clone(messenger) };
            let appointments = workers::messages::run(&node, Arc::new(channels));
            let sweeps = &gateway.settings.message_sweeps;
            let pickups = notices::run::<Pickups>(&gateway, messenger, &sweeps.prescription_lines);
            let results = notices::run::<Results>(&gateway, messenger, &sweeps.results);
            let texts = transfers::Texts { gateway: &gateway, messenger };
            tokio::join!(workers::transfers::run(&node, &texts), appointments, pickups, results);
        };
        tokio::select! {
            () = work => return,
            Ok(()) = updates.changed() => {}
        }
    }
}

/// The configured channels.
struct Channels {
    gateway: Arc<GatewayState>,
    messenger: Arc<Messenger>,
}

impl Transport for Channels {
    type Message = OutgoingMessage;

    fn timing(&self) -> Timing<'_> {
        self.messenger.timing()
    }

    fn cluster_timeout(&self) -> Duration {
        self.gateway.settings.deadline_default
    }

    fn sweep_pause(&self) -> Duration {
        self.gateway.settings.message_sweeps.pause
    }

    fn media(&self, view: &View, visit: &Visit<'_>, now: Moment) -> u8 {
        Recipient::for_visit(&self.gateway, view, visit, None, now).map_or(0, |it| it.media)
    }

    fn compose(
        &self,
        view: &View,
        visit: &Visit<'_>,
        message: PatientMessage,
        medium: Medium,
        now: Moment,
    ) -> Option<OutgoingMessage> {
        let recipient = Recipient::for_visit(&self.gateway, view, visit, None, now)?;
        let previous = visit.replaced_booking().and_then(|id| Visit::for_commitment(view, id));
        let zone_of = |visit: &Visit<'_>| patient_zone(&self.gateway, view, visit);
        let known = match &previous {
            Some(previous) if message.sequence == 1 || message.topic == Topic::Moved => {
                Some((previous.start, zone_of(previous)))
            }
            _ => None,
        };
        let keys = self.gateway.settings.identity_keys.get()?;
        let token = links::token(&keys, visit, message.links_revoked, Some(&recipient));
        let cancelled = series::cancelled_run(view, visit, now);
        let is_carrier = cancelled.len() > 1 && cancelled.last() == Some(&(visit.start, visit.id));
        let announcement = Announcement {
            topic: message.topic,
            number: visit.id.0,
            start: visit.start,
            mode: visit.mode,
            zone: zone_of(visit),
            place: visit.profile.into(),
            telephone: visit.profile.telephone.as_deref().unwrap_or_default(),
            deadline: visit.booking.deadline,
            previous: known,
            needs_preparation: !view.preparation(visit.id).is_empty(),
            is_elsewhere: !visit.mode.is_from_home()
                && previous.is_some_and(|previous| previous.facility != visit.facility),
            cancelled_series: is_carrier.then(|| (cancelled[0].0, cancelled.len())),
            link: &self.messenger.link(&token, recipient.language()),
        };
        let name = recipient.patient_name(&self.gateway, view, visit.person);
        let patient = name.as_deref().map_or(Patient::Reader, Patient::Relative);
        let writer = self.messenger.writer(recipient.language(), medium, patient);
        let Wording { text, template } = writer.appointment(&announcement);
        // A restored cluster may reuse a sequence number, so the ID also covers the content.
        let content = (message.topic, message.facts_hash, message.lead_hours);
        let content =
            ledger::record_hash(message.links_revoked.map_or(0, Moment::micros), &content) as u32;
        Some(OutgoingMessage {
            id: format!("{}-{}-{content:08x}", visit.id.0, message.sequence),
            to: recipient.address(medium)?.to_owned(),
            kind: kind_and_name(message.topic).1,
            language: recipient.language(),
            text,
            template,
        })
    }

    fn concurrency(&self, medium: Medium) -> usize {
        match medium {
            Medium::Mail => workers::limits::MESSAGES_IN_FLIGHT_MAX,
            Medium::Phone => self.messenger.providers.phone_concurrency(),
        }
    }

    async fn send(
        &self,
        medium: Medium,
        message: OutgoingMessage,
        excluded: u8,
    ) -> Result<Provider, DeliveryError> {
        send_notification(&self.gateway, &self.messenger, medium, message, excluded).await
    }

    fn publish_backlog(&self, backlog: Backlog) {
        self.gateway.monitor.messages_pending.store(backlog.pending, Relaxed);
        self.gateway.monitor.messages_overdue.store(backlog.overdue, Relaxed);
        self.gateway.settings.message_sweeps.bookings.record_sweep(backlog.pending == 0);
    }
}

/// Sends a message at once, through the first provider that accepts it.
pub(super) async fn send_blocking(
    messenger: &Arc<Messenger>,
    medium: Medium,
    message: OutgoingMessage,
) -> Result<(), DeliveryError> {
    send_excluding(messenger, medium, message, 0).await.map(drop)
}

/// As [`send_blocking`], but skips the providers in the bit mask `excluded`.
pub(super) async fn send_excluding(
    messenger: &Arc<Messenger>,
    medium: Medium,
    message: OutgoingMessage,
    excluded: u8,
) -> Result<Provider, DeliveryError> {
    let messenger = Arc::clone(messenger);
    on_own_thread(move || messenger.providers.send(medium, &message, excluded)).await?
}

/// As [`send_excluding`], but records an opt-out that a provider reports, so that it binds all.
pub(super) async fn send_notification(
    gateway: &GatewayState,
    messenger: &Arc<Messenger>,
    medium: Medium,
    message: OutgoingMessage,
    excluded: u8,
) -> Result<Provider, DeliveryError> {
    let id = message.id.clone();
    let to = message.to.clone();
    let result = send_excluding(messenger, medium, message, excluded).await;

    if matches!(result, Err(DeliveryError::OptedOut { .. })) {
        opt_outs::put_reported(gateway, &to, &id).await;
    }
    result
}

/// Runs a request on a thread of its own. The runtime does not wait for that thread, so a provider
/// that hangs cannot delay a shutdown.
pub(crate) async fn on_own_thread<T: Send + 'static>(
    request: impl FnOnce() -> T + Send + 'static,
) -> Result<T, DeliveryError> {
    let (sender, result) = tokio::sync::oneshot::channel();
    let thread = std::thread::Builder::new().name("message-sender".to_owned());
    let started = thread.spawn(move || drop(sender.send(request())));
    let unavailable =
        |detail| DeliveryError::Unavailable { detail, misconfigured: false, retry_after: None };
    started.map_err(|error| unavailable(error.to_string()))?;
    result.await.map_err(|error| unavailable(error.to_string()))
}

/// Returns the API's `MessageKind` for a message topic, and the name sent to the SMS gateway.
pub(crate) const fn kind_and_name(topic: Topic) -> (MessageKind, &'static str) {
    match topic {
        Topic::Booked => (MessageKind::Confirmation, "confirmation"),
        Topic::Reminder => (MessageKind::Reminder, "reminder"),
        Topic::Offer => (MessageKind::Offer, OutgoingMessage::OFFER),
        Topic::Moved | Topic::Closed | Topic::Reconfirmed => (MessageKind::Change, "change"),
        Topic::Cancelled | Topic::OfferWithdrawn => (MessageKind::Cancellation, "cancellation"),
    }
}
