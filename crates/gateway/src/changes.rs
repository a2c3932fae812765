//! Notifies open web pages that a resource changed. A notification carries no data: each page
//! fetches the resource again with its own permissions. One watch on the replica serves all
//! subscribers, and runs only while there are any.

use crate::bookings::live::live_commitments;
use crate::limits::{BED_ALERT_INTERVAL, READINESS_INTERVAL};
use crate::state::GatewayState;
use api::convert::referral_message;
use api::names;
use futures::FutureExt;
use futures::stream::{self, BoxStream, StreamExt};
use ledger::model::{AttachmentId, AttachmentParent, CommitmentId, FacilityId, Moment, Prehashed};
use ledger::{CareChange, Event, EventKind, View};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;
use tokio::sync::watch;
use tokio::time::Instant;

/// The subscribers, by resource name.
type Subscribers = BTreeMap<String, watch::Sender<()>>;

/// For each ward: the hash of its board, the time of its last report, its available beds and its
/// number of live commitments.
type WardVersions = BTreeMap<String, (Option<u64>, Moment, u32, usize)>;

/// Change notifications from one node.
#[derive(Clone)]
pub struct ChangeNotifier {
    gateway: Arc<GatewayState>,
    /// The subscribers. The [`ChangeNotifier::follow`] task runs exactly while there are any.
    subscribers: Arc<Mutex<Subscribers>>,
}

impl ChangeNotifier {
    pub(crate) fn new(gateway: Arc<GatewayState>) -> Self {
        Self { gateway, subscribers: Arc::default() }
    }

    /// Returns a stream that yields after each change to the resource `name`: `facilities/{clues}`,
    /// `bookings/{id}`, `referrals/{id}` or a facility's outgoing referrals,
    /// `facilities/{clues}/referrals`; or a ward's beds, `facilities/{clues}/services/{code}`.
    /// Changes may be coalesced. The stream ends when the node stops or is drained. Returns `None`
    /// if too many streams are open.
    #[must_use]
    pub fn subscribe(&self, name: String) -> Option<BoxStream<'static, ()>> {
        let permit = self.gateway.admission.stream_permit().ok()?;
        let mut subscribers = self.subscribers();
        if subscribers.is_empty() {
            tokio::spawn(self.clone().supervise(self.watch()).boxed());
        }
        let changed = subscribers.entry(name).or_default().subscribe();
        let changes = stream::unfold((changed, permit), |(mut changed, permit)| async move {
            changed.changed().await.ok().map(|()| ((), (changed, permit)))
        });
        Some(changes.boxed())
    }

    /// Returns how old this node's data may be, or `None` if it has never heard from a quorum.
    /// While that age grows, the lack of notifications does not mean that nothing changed.
    #[must_use]
    pub fn staleness(&self) -> Option<Duration> {
        self.gateway.replica.staleness()
    }

    fn subscribers(&self) -> MutexGuard<'_, Subscribers> {
        self.subscribers.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn watch(&self) -> Option<replica::Watch> {
        self.gateway
            .replica
            .watch(self.gateway.replica.with_latest_view(|view| view.revision()))
            .ok()
    }

    /// Runs [`ChangeNotifier::follow`]. If it panics, ends all notification streams, so that the
    /// web pages reconnect.
    async fn supervise(self, watch: Option<replica::Watch>) {
        let follow = self.clone().follow(watch);
        if self.gateway.replica.failures().catch_panic_async("live-pages", follow).await.is_none() {
            self.subscribers().clear();
        }
    }

    /// Watches the replica's events and notifies the subscribers of each changed resource. If the
    /// watch fails, all streams end, and their pages reconnect and reload.
    async fn follow(self, mut watch: Option<replica::Watch>) {
        let mut next_check = Instant::now() + READINESS_INTERVAL;
        let mut wards = WardVersions::new();
        let mut next_alert_check = Instant::now();
        let mut alerts = BTreeSet::new();
        let mut offline = BTreeSet::new();
        let ledger = self.gateway.replica.ledger_guard();
        let is_open = || {
            ledger.is_valid()
                && !*self.gateway.closing.borrow()
                && !self.gateway.replica.is_drained()
        };
        while let Some(watch) = watch.as_mut()
            && is_open()
        {
            let mut changed: Vec<String> = match tokio::time::timeout_at(next_check, watch.next())
                .await
            {
                Ok(Ok(batch)) => self.gateway.replica.with_latest_view(|view| {
                    batch.events.iter().flat_map(|event| changed_resources(view, event)).collect()
                }),
                Ok(Err(_)) => break,
                Err(_) => Vec::new(),
            };
            let is_check_due = Instant::now() >= next_check;
            if is_check_due {
                changed.extend(self.changed_wards(&mut wards));
            }
            if Instant::now() >= next_alert_check {
                next_alert_check = Instant::now() + BED_ALERT_INTERVAL;
                changed.extend(self.changed_alerts(&mut alerts));
                changed.extend(self.changed_destinations(&mut offline));
            }
            let mut subscribers = self.subscribers();
            changed
                .iter()
                .filter_map(|name| subscribers.get(name))
                .for_each(|sender| sender.send_replace(()));
            if is_check_due {
                next_check = Instant::now() + READINESS_INTERVAL;
                subscribers.retain(|_, sender| !sender.is_closed());
                if subscribers.is_empty() {
                    return;
                }
            }
        }
        self.subscribers().clear();
    }

    /// Returns the bookings and desks whose beds have gained or lost an alert, and updates
    /// `alerts`. If the sender's facility is unknown, returns all subscribed desks.
    fn changed_alerts(&self, alerts: &mut BTreeSet<CommitmentId>) -> BTreeSet<String> {
        let view = self.gateway.replica.view();
        let previous =
            std::mem::replace(alerts, view.direct_beds_with_alerts().into_iter().collect());
        let mut changed = BTreeSet::new();
        let mut has_unknown_sender = false;
        for id in alerts.symmetric_difference(&previous) {
            let sender = view.author_facility(*id).map(|it| names::facility_name(&view, it));
            has_unknown_sender |= sender.is_none();
            changed.extend(sender.map(|name| format!("{name}/referrals")));
            changed.insert(names::booking_name(*id));
        }
        if has_unknown_sender {
            changed.extend(
                self.subscribers().keys().filter(|name| name.ends_with("/referrals")).cloned(),
            );
        }
        changed
    }

    /// Returns the referrals, and their desks, whose destination has gone offline or come back, and
    /// updates `offline`.
    fn changed_destinations(&self, offline: &mut BTreeSet<FacilityId>) -> Vec<String> {
        let view = self.gateway.replica.view();
        let all = view.presences().map(|(id, _)| id);
        let current = all.filter(|id| view.offline_since(*id).is_some()).collect();
        let previous = std::mem::replace(offline, current);

        let facilities = offline.symmetric_difference(&previous);
        let bookings = facilities.flat_map(|facility| live_commitments(&view, *facility));
        let mut changed = Vec::new();
        for id in bookings.filter_map(|booking| view.commitment(booking)?.referral()) {
            let origin = view
                .referral(id)
                .and_then(|referral| referral.origin)
                .map(|it| names::facility_name(&view, view.surviving_facility(it)));
            changed.extend(origin.map(|name| format!("{name}/referrals")));
            changed.push(names::referral_name(id));
        }
        changed
    }

    /// Returns the subscribed wards that differ from `versions`, and updates `versions`. Wards are
    /// polled, because a change to a bed board emits no event.
    fn changed_wards(&self, versions: &mut WardVersions) -> Vec<String> {
        let wards: Vec<_> =
            self.subscribers().keys().filter(|name| name.contains("/services/")).cloned().collect();
        let version = |name: String| {
            let version = self.gateway.replica.with_latest_view(|view| {
                let ward = view.service(names::service(view, "", &name).ok()?)?.ward.as_ref()?;
                let board = ward.board.as_ref().map(Prehashed::hash);
                Some((board, ward.last_heard, ward.available(), ward.live.len()))
            });
            Some((name, version?))
        };
        let previous = std::mem::replace(versions, wards.into_iter().filter_map(version).collect());
        let changed = versions.iter().filter(|(name, now)| previous.get(*name) != Some(now));
        changed.map(|(name, _)| name.clone()).collect()
    }
}

/// Returns the resources that an event changes. Events that only record a read change no resource;
/// otherwise loading a page would trigger its own reload.
fn changed_resources(view: &View, event: &Event) -> Vec<String> {
    if matches!(event.kind, EventKind::Disclosed { .. } | EventKind::Denied { .. }) {
        return Vec::new();
    }
    let facility = |id| names::facility_name(view, view.surviving_facility(id));
    let mut changed: Vec<String> = event.facility.map(facility).into_iter().collect();
    changed.extend(event.kind.commitment().map(names::booking_name));
    if matches!(event.kind, EventKind::Suspended { .. } | EventKind::Resumed { .. }) {
        changed.push(names::ALL_SUSPENSIONS.to_owned());
    }
    if let EventKind::Care(care) = &event.kind
        && matches!(care.change, CareChange::AttachmentAdded | CareChange::AttachmentRemoved)
        && let Some(attachment) = view.attachments().get(AttachmentId(care.number))
        && let AttachmentParent::ToReferral { referral } = attachment.parent
    {
        changed.push(names::referral_name(referral));
    }
    if let EventKind::Referral { referral, .. } = event.kind {
        changed.push(format!("referrals/{}", referral.0));
        let record = view.referral(referral);
        let origin = record.and_then(|record| record.origin);
        changed.extend(origin.map(|origin| format!("{}/referrals", facility(origin))));
        // Also notify the facilities that were asked for a place or that expect the patient,
        // because their pages show the referral too.
        let asked = record
            .into_iter()
            .flat_map(|record| record.open_offers())
            .filter_map(|offer| Some(view.service(offer.service)?.facility));
        let receiver = record.and_then(|record| referral_message::receiving_facility(view, record));
        changed.extend(asked.chain(receiver).map(facility));
    }
    changed
}
